package dchat.client.cli.common;

import dchat.client.api.Trust;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The CAs to trust. */
public final class TrustOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description =
          "CA certificates (PEM) that sign the nodes' certificates. With this option, addresses"
              + " without a scheme use https. Default: $DCHAT_CA, or Java's own CAs.")
  private Optional<Path> ca = Optional.empty();

  /** Returns the CAs to trust, or empty for Java's own. */
  public Optional<SSLContext> context() {
    return file().map(this::trust);
  }

  /** Returns the scheme for addresses without one. */
  String scheme() {
    return file().isPresent() ? "https" : "http";
  }

  private Optional<Path> file() {
    return ca.or(
        () ->
            Optional.ofNullable(System.getenv("DCHAT_CA"))
                .filter(file -> !file.isBlank())
                .map(Path::of));
  }

  private SSLContext trust(Path file) {
    try {
      return Trust.in(file);
    } catch (IOException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage());
    }
  }
}
