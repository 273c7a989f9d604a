package dchat.http.endpoint;

import dchat.chat.command.ChatSyntax;
import dchat.chat.command.ModerationCommand.AddHook.Target;
import dchat.http.api.AllowedTargets;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemException;
import dchat.http.message.ProblemType;
import java.net.URI;
import java.util.Optional;

/** The program to which a new webhook sends messages, if it has one. */
final class HookTarget {
  private static final int MAX_URL_LENGTH = 2_000;
  private static final int MAX_WORD_LENGTH = 64;

  private HookTarget() {}

  /**
   * @throws ProblemException if only one of the fields is there, or a value isn't valid or allowed
   */
  static Optional<Target> in(JsonFields fields, AllowedTargets allowed) {
    if (!fields.has("to") && !fields.has("word")) {
      return Optional.empty();
    }
    String url = url("to", fields.required("to").strip(), allowed);
    return Optional.of(new Target(url, fields.text("word", MAX_WORD_LENGTH).strip()));
  }

  /** Checks the URL of a program to which nodes send something. */
  static String url(String field, String text, AllowedTargets allowed) {
    // Java takes a lone surrogate in a URL, and fails later when it encodes it.
    if (ChatSyntax.forbiddenCharacter(text).isPresent()) {
      throw invalid(field, field + " isn't a URL.");
    }
    URI url;
    try {
      url = URI.create(text);
    } catch (IllegalArgumentException e) {
      throw invalid(field, field + " isn't a URL.");
    }
    boolean isHttp =
        "https".equalsIgnoreCase(url.getScheme()) || "http".equalsIgnoreCase(url.getScheme());
    if (!isHttp || url.getHost() == null || text.length() > MAX_URL_LENGTH) {
      throw invalid(field, field + " must be a URL such as https://ci.example.org/deploy.");
    }
    if (url.getRawUserInfo() != null || url.getRawFragment() != null) {
      throw invalid(field, field + " must be a URL without a password and without #.");
    }
    allowed
        .refusal(url)
        .ifPresent(
            why -> {
              throw invalid(field, why + ".");
            });
    return url.toASCIIString();
  }

  private static ProblemException invalid(String field, String detail) {
    return ProblemType.INVALID_ADDRESS.exception(field, detail);
  }
}
