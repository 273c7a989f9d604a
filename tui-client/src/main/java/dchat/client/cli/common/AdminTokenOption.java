package dchat.client.cli.common;

import dchat.client.local.PrivateFile;
import dchat.client.text.PipedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The admin token. It is never passed as an argument, because everyone on the machine can see
 * arguments.
 */
public final class AdminTokenOption {
  private static final String TOKEN = "DCHAT_ADMIN_TOKEN";
  private static final String TOKEN_FILE = "DCHAT_ADMIN_TOKEN_FILE";
  private static final int LONGEST_FILE = 4096;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--admin-token-file",
      paramLabel = "FILE",
      description =
          "File with the nodes' admin token. Default: the token in $DCHAT_ADMIN_TOKEN, or the file"
              + " in $DCHAT_ADMIN_TOKEN_FILE, or the data folder of a node on this machine.")
  private Optional<Path> file = Optional.empty();

  /** Empty if the user gave none. */
  public Optional<String> token() {
    if (file.isEmpty() && environment(TOKEN).isPresent()) {
      return environment(TOKEN).map(this::visible);
    }
    return file.or(() -> environment(TOKEN_FILE).map(Path::of)).map(this::read);
  }

  private String read(Path path) {
    try (InputStream file = Files.newInputStream(path)) {
      return visible(PipedText.read(file, LONGEST_FILE).orElse(""));
    } catch (IOException e) {
      throw wrong("can't read the admin token from " + path + ": " + PrivateFile.describe(e));
    }
  }

  private String visible(String token) {
    String stripped = token.strip();
    if (!stripped.matches("[!-~]+")) {
      throw wrong("the admin token must be one line of visible ASCII characters without spaces");
    }
    return stripped;
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  private static Optional<String> environment(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
  }
}
