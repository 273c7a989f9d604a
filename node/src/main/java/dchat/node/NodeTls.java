package dchat.node;

import dchat.acme.AcmeSettings;
import dchat.node.config.NodeSettings;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StartException.InTheWay;
import dchat.node.setup.SetupRenewal;
import dchat.tls.Credentials;
import dchat.tls.TlsException;
import dchat.tls.TlsFiles;
import java.net.URI;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * A node's keys, for each of its encrypted ports.
 *
 * @param peers for connections between nodes; empty for plain TCP
 * @param clients for HTTPS; empty for plain HTTP
 * @param renewal of the certificates for peers
 * @param acme where the certificate for the public names comes from, if the node orders it
 */
public record NodeTls(
    Optional<Credentials> peers,
    Optional<Credentials> clients,
    Optional<SetupRenewal> renewal,
    Optional<AcmeSettings> acme) {

  /**
   * Renews the certificates if that is due, and reads them.
   *
   * @throws BadSettings if files can't be used; the message is one line that names the file
   * @throws InTheWay if the certificate for peers has expired or isn't valid yet
   */
  public static NodeTls load(NodeSettings settings, InstantSource clock) {
    Optional<SetupRenewal> renewal =
        settings
            .peerTls()
            .map(files -> new SetupRenewal(files.certificate().toAbsolutePath(), clock));
    renewal.ifPresent(SetupRenewal::renewIfDue);
    return read(settings, clock, renewal);
  }

  /** Does the same without renewing anything first. */
  static NodeTls read(NodeSettings settings, InstantSource clock, Optional<SetupRenewal> renewal) {
    try {
      Optional<Credentials> named = publicName(settings, clock);
      return new NodeTls(
          settings
              .peerTls()
              .map(
                  files ->
                      Credentials.load(
                          files, Credentials.Use.PEERS, settings.raft().host(), clock)),
          settings
              .clientTls()
              .map(
                  files ->
                      Credentials.load(
                          files,
                          Credentials.Use.CLIENTS,
                          URI.create(settings.clientUrl()).getHost(),
                          clock,
                          named)),
          renewal,
          acme(settings));
    } catch (TlsException | IllegalArgumentException e) {
      // The clock may be wrong at boot, and a timer renews certificates, so a later start may work.
      throw e instanceof TlsException.NotValidNow
          ? new InTheWay(e.getMessage(), e)
          : new BadSettings(e.getMessage(), e);
    }
  }

  private static Optional<AcmeSettings> acme(NodeSettings settings) {
    Optional<AcmeSettings> acme = AcmeSettings.from(settings.config());
    acme.ifPresent(any -> requirePublicHost(settings, "dchat.http.acme"));
    return acme;
  }

  private static void requirePublicHost(NodeSettings settings, String key) {
    if (settings.clientTls().isEmpty() || settings.clients().publicHost().isEmpty()) {
      throw new BadSettings(
          key + " needs dchat.http.public-host, and dchat.http.tls for the node's own address");
    }
  }

  /** Loads the certificate for the name that people use, if it isn't the node's own. */
  private static Optional<Credentials> publicName(NodeSettings settings, InstantSource clock) {
    String key = "dchat.http.public-tls";
    Optional<TlsFiles> files = TlsFiles.pair(settings.config().getConfig(key), key);
    files.ifPresent(any -> requirePublicHost(settings, key));
    return files.map(
        pair ->
            Credentials.load(
                pair,
                Credentials.Use.CLIENTS,
                URI.create("//" + settings.clients().publicHost().orElseThrow()).getHost(),
                clock));
  }

  /** Renews certificates and reads changed files again; see {@link Credentials#refresh}. */
  public void refresh() {
    renewal.ifPresent(SetupRenewal::renewIfDue);
    Stream.concat(peers.stream(), clients.stream()).forEach(Credentials::refresh);
  }

  /** Returns the CAs to trust in HTTPS requests to other nodes. Empty for Java's default CAs. */
  Optional<SSLContext> trust() {
    return clients.map(Credentials::clientContext);
  }
}
