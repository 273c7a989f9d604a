package dchat.client.cli.accounts;

import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ExitCode;
import java.security.SecureRandom;
import java.util.Base64;
import picocli.CommandLine.Model.CommandSpec;

/** Creates secrets that the cluster knows only as a hash. */
final class Secrets {
  private static final int BYTES = 32;

  private Secrets() {}

  static String next() {
    byte[] secret = new byte[BYTES];
    new SecureRandom().nextBytes(secret);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
  }

  /** Prints advice on standard error, so that a script gets only the secret. Returns success. */
  static int explain(CommandSpec spec, String note) {
    Answers.note(spec, note);
    return ExitCode.OK;
  }
}
