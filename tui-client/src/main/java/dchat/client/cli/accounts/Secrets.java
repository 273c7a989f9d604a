package dchat.client.cli.accounts;

import dchat.client.api.Outcome;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ExitCode;
import dchat.client.tui.model.PeopleRequest;
import dchat.client.unicode.Sanitizer;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** Creates and prints secrets that the cluster knows only as a hash. */
final class Secrets {
  private static final int BYTES = 32;

  private Secrets() {}

  static String next() {
    byte[] secret = new byte[BYTES];
    new SecureRandom().nextBytes(secret);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
  }

  /**
   * Sends a request and prints only the secret on standard output, so that a script can store it.
   *
   * @param notes the fields of the answer that may contain the secret, each with what people have
   *     to know about it, on standard error
   */
  static int print(
      CommandSpec spec, ApiOptions api, PeopleRequest request, Map<String, String> notes) {
    Outcome outcome = api.send(request);
    String field =
        outcome
            .answer()
            .flatMap(body -> notes.keySet().stream().filter(body::has).findFirst())
            .orElse("");
    int code = api.print(outcome, answer -> List.of(Sanitizer.line(answer.path(field).asText())));
    if (code == ExitCode.OK) {
      Answers.note(spec, notes.getOrDefault(field, ""));
    }
    return code;
  }
}
