package dchat.node.setup;

import com.typesafe.config.ConfigFactory;
import dchat.acme.AcmeClient;
import dchat.acme.AcmeSettings;
import dchat.node.config.StartException.BadSettings;
import dchat.service.OutboundProxy;
import dchat.tls.Credentials;
import dchat.tls.TlsException;
import dchat.tls.TlsFiles;
import java.net.IDN;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code dchat setup} about public names and their certificate. */
final class NameOptions {
  /** At least two labels, because browsers and authorities expect a domain. */
  private static final Pattern HOST =
      Pattern.compile("([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)+[a-z]([a-z0-9-]*[a-z0-9])?");

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = {
        "The name that people use for the chat, such as chat.example.org. It resolves to"
            + " all machines.",
        "This also works on a machine that is set up already."
      })
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--node-name",
      paramLabel = "NAME",
      description =
          "The name that resolves to this machine only, so that clients can switch to it, or 'off'."
              + " Default: ID.NAME.")
  private Optional<String> nodeName = Optional.empty();

  @Option(
      names = "--acme",
      description =
          "Get and renew the certificate for both names from Let's Encrypt. Uses ports 443 and 80."
              + " On its own, retries a failed order now.")
  private boolean acme;

  @Option(names = "--no-acme", description = "Stop ordering certificates.")
  private boolean stopsAcme;

  @Option(
      names = "--accept-terms",
      description = "With --acme: agree to the CA's terms of service without being asked.")
  private boolean acceptsTerms;

  @Option(
      names = "--acme-url",
      paramLabel = "URL",
      description = "Like --acme, with the directory of another CA.")
  private Optional<String> acmeUrl = Optional.empty();

  @Option(
      names = "--acme-ca",
      paramLabel = "FILE",
      description = "With --acme-url: the certificates (PEM) to trust at that URL.")
  private Optional<Path> acmeCa = Optional.empty();

  @Option(
      names = "--certificate",
      paramLabel = "FILE",
      description =
          "Instead of --acme: a certificate for both names, with intermediate ones, which browsers"
              + " trust.")
  private Optional<Path> certificate = Optional.empty();

  @Option(names = "--key", paramLabel = "FILE", description = "The key of that certificate.")
  private Optional<Path> key = Optional.empty();

  @Mixin private ProxyOptions proxy = new ProxyOptions();

  boolean areGiven() {
    return ordersCertificates()
        || proxy.areGiven()
        || acceptsTerms
        || stopsAcme
        || Stream.of(name, nodeName, acmeCa, certificate, key).anyMatch(Optional::isPresent);
  }

  boolean ordersCertificates() {
    return acme || acmeUrl.isPresent();
  }

  /**
   * Combines the options with what the machine has. What they don't mention stays, except for the
   * certificate and node name of a former name.
   *
   * @param address of this machine
   * @param ask returns the administrator's answer to a question, or an empty text
   * @throws BadSettings if they contradict each other, or a file can't be used
   */
  Optional<SetupName> over(
      Optional<SetupName> present, String address, InstantSource clock, UnaryOperator<String> ask) {
    refuseContradictions();
    Optional<String> common = name.map(NameOptions::host).or(() -> present.map(SetupName::host));
    if (common.isEmpty()) {
      if (areGiven()) {
        throw new BadSettings("--proxy, --certificate, --acme and --node-name need --name.");
      }
      return Optional.empty();
    }
    Optional<SetupProxy> front = proxy.over(present.flatMap(SetupName::proxy), address);
    if (front.isPresent()) {
      if (ordersCertificates() || certificate.isPresent() || nodeName.isPresent()) {
        throw new BadSettings(
            "Behind a proxy, nodes need no public certificate or name. Leave out --acme,"
                + " --certificate and --node-name, or use --proxy off.");
      }
      return common.map(
          host -> new SetupName(host, Optional.empty(), Optional.empty(), Optional.empty(), front));
    }
    Optional<SetupName> kept = present.filter(known -> known.host().equals(common.get()));
    Optional<String> own =
        nodeName
            .map(given -> given.strip().equals(SetupName.OFF) ? SetupName.OFF : host(given))
            .or(() -> kept.flatMap(SetupName::nodeHost))
            .or(() -> present.flatMap(SetupName::nodeHost).filter(SetupName.OFF::equals));
    if (own.equals(common)) {
      throw new BadSettings("--node-name must differ from --name, which resolves to all machines.");
    }
    Optional<SetupName.Acme> orders =
        ordersCertificates()
            ? Optional.of(authority(present.flatMap(SetupName::acme), clock, ask))
            : (certificate.isPresent() ? kept : present)
                .flatMap(SetupName::acme)
                .filter(earlier -> !stopsAcme);
    if (orders.isPresent() && certificate.isPresent()) {
      throw new BadSettings(
          "This node orders its own certificates. Delete the cron job or hook that runs this"
              + " command, or add --no-acme.");
    }
    Optional<TlsFiles> files =
        certificate
            .map(Path::toAbsolutePath)
            .map(file -> new TlsFiles(file, key.orElseThrow().toAbsolutePath(), Optional.empty()))
            .or(
                () ->
                    kept.flatMap(SetupName::files)
                        .filter(old -> isUsable(old, common.get(), clock)));
    if (files.isPresent() && orders.isEmpty()) {
      Stream.concat(common.stream(), own.filter(host -> !host.equals(SetupName.OFF)).stream())
          .forEach(host -> requireUsable(files.get(), host, clock));
    }
    return Optional.of(new SetupName(common.get(), own, files, orders, front));
  }

  private void refuseContradictions() {
    if (certificate.isPresent() != key.isPresent()) {
      throw new BadSettings("--certificate and --key must be used together.");
    }
    if ((certificate.isPresent() || stopsAcme) && ordersCertificates()) {
      throw new BadSettings("--acme can't be combined with --certificate or --no-acme.");
    }
    if (acceptsTerms && !ordersCertificates()) {
      throw new BadSettings("--accept-terms needs --acme.");
    }
    if (acmeCa.isPresent() && acmeUrl.isEmpty()) {
      throw new BadSettings("--acme-ca needs --acme-url.");
    }
  }

  private SetupName.Acme authority(
      Optional<SetupName.Acme> earlier, InstantSource clock, UnaryOperator<String> ask) {
    // --acme alone asks for another attempt, and must not switch to another CA.
    if (earlier.isPresent() && acmeUrl.isEmpty() && name.isEmpty() && !acceptsTerms) {
      return earlier.get();
    }
    try {
      URI directory =
          AcmeSettings.directory(acmeUrl.orElse(AcmeSettings.LETS_ENCRYPT), "--acme-url");
      Optional<SetupName.Acme> same = earlier.filter(known -> known.directory().equals(directory));
      Optional<Path> ca =
          acmeCa.map(Path::toAbsolutePath).or(() -> same.flatMap(SetupName.Acme::ca));
      ca.ifPresent(file -> Credentials.clientContext(file, clock));
      if (!acceptsTerms && same.isEmpty()) {
        requireConsent(directory, ca, ask);
      }
      return new SetupName.Acme(directory, ca);
    } catch (IllegalArgumentException | TlsException e) {
      throw new BadSettings(e.getMessage(), e);
    }
  }

  private static void requireConsent(URI directory, Optional<Path> ca, UnaryOperator<String> ask) {
    String terms;
    var proxy = OutboundProxy.from(ConfigFactory.load().getConfig("dchat.http"));
    try (var authority = new AcmeClient(directory, ca, proxy, Duration.ofSeconds(30))) {
      terms =
          "the terms of service of %s%s"
              .formatted(
                  directory.getHost(), authority.terms().map(url -> " (" + url + ")").orElse(""));
    }
    if (!ask.apply("Do you accept " + terms + "? yes or no").matches("(?i)y(es)?")) {
      throw new BadSettings("To accept " + terms + ", add --accept-terms.");
    }
  }

  private static boolean isUsable(TlsFiles files, String host, InstantSource clock) {
    try {
      requireUsable(files, host, clock);
      return true;
    } catch (BadSettings e) {
      return false;
    }
  }

  private static void requireUsable(TlsFiles files, String host, InstantSource clock) {
    try {
      Credentials.load(files, Credentials.Use.CLIENTS, host, clock).requireValid();
    } catch (TlsException e) {
      throw new BadSettings(e.getMessage(), e);
    }
  }

  /** Returns a name as DNS and certificates write it, also one with other letters. */
  private static String host(String typed) {
    try {
      String host = IDN.toASCII(typed.strip()).toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
      if (HOST.matcher(host).matches()) {
        return host;
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw new BadSettings(
        "'%s' isn't a host name such as chat.example.org. Leave out https:// and the port."
            .formatted(typed));
  }
}
