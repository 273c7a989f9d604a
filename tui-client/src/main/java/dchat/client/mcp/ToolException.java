package dchat.client.mcp;

import dchat.client.api.common.Outcome;

/** A failed tool call. The message tells the assistant what to do. */
final class ToolException extends RuntimeException {
  static final String SIGN_IN =
      "Ask the user to run 'dchat login NAME' with the same --node, then try again.";

  ToolException(String message) {
    super(message);
  }

  static void require(boolean condition, String message) {
    if (!condition) {
      throw new ToolException(message);
    }
  }

  static <T> T unwrap(Outcome<T> outcome) {
    boolean signedOut = outcome.isRejected("session-ended", "session-superseded");
    require(!signedOut, "The session has expired or was revoked. " + SIGN_IN);
    return switch (outcome) {
      case Outcome.Done<T>(T value) -> value;
      case Outcome.Rejected<T> rejected -> throw new ToolException(rejected.detail());
      case Outcome.Failed<T> failed ->
          throw new ToolException("No answer (" + failed.detail() + "). Repeat the same call.");
    };
  }
}
