package dchat.node.setup;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import dchat.acme.AcmeSettings;
import dchat.http.api.HttpSettings;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import dchat.node.config.ShellWords;
import dchat.node.config.StartException.BadSettings;
import dchat.node.setup.SetupFiles.Content;
import dchat.node.setup.SetupFiles.Reader;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The public names of one machine, and where their certificate comes from.
 *
 * @param host the name that people use. It leads to all machines
 * @param nodeHost the name that leads to this machine only, or {@link #OFF}; empty for the default
 * @param files the certificate for them. With {@code acme}, it is used until the first order
 *     succeeds. Without both, the node's own certificate includes the names
 * @param proxy that serves the name with its own certificate. The three others are then empty
 */
record SetupName(
    String host,
    Optional<String> nodeHost,
    Optional<TlsFiles> files,
    Optional<Acme> acme,
    Optional<SetupProxy> proxy) {
  static final String CONFIG = "name.conf";
  static final String OFF = "off";
  static final int HTTPS = 443;

  private static final String CERTIFICATE = "name.pem";
  private static final String KEY = "name-key.pem";
  private static final String ACME_CA = "acme-ca.pem";
  private static final String INCLUDE = "include required(\"" + CONFIG + "\")\n";

  /**
   * A CA whose terms the administrator has accepted.
   *
   * @param ca the certificates to trust at its URL
   */
  record Acme(URI directory, Optional<Path> ca) {}

  /**
   * The settings of the machine on which the names' configuration depends.
   *
   * @param hasMoved whether the port is no longer that of the main configuration
   * @param formerPort where the node listened before; 0 for none
   * @param folder of the configuration
   * @param data the node's data folder
   */
  record Machine(int port, boolean hasMoved, int formerPort, Path folder, Path data) {}

  /** Returns the names that a node has, if it has any. */
  static Optional<SetupName> of(NodeSettings settings) {
    HttpSettings http = settings.clients();
    String tls = "dchat.http.public-tls";
    try {
      Optional<TlsFiles> files = TlsFiles.pair(settings.config().getConfig(tls), tls);
      Optional<Acme> acme =
          AcmeSettings.from(settings.config())
              .map(known -> new Acme(known.directory(), known.ca()));
      Optional<String> own =
          Optional.of(http.nodeHost()).filter(name -> !name.isEmpty()).map(HttpSettings::hostOf);
      return http.publicHost()
          .map(
              common -> {
                Optional<SetupProxy> proxy = proxy(settings.config(), common);
                return new SetupName(
                    HttpSettings.hostOf(common),
                    own.filter(any -> proxy.isEmpty()),
                    files,
                    acme,
                    proxy);
              });
    } catch (IllegalArgumentException e) {
      throw new BadSettings(e.getMessage(), e);
    }
  }

  private static Optional<SetupProxy> proxy(Config config, String authority) {
    int port = URI.create("//" + authority).getPort();
    String address = config.getString("dchat.http.proxy.address");
    return ProxyOptions.kind(config.getString("dchat.http.proxy.kind"))
        .map(kind -> new SetupProxy(kind, address, port < 0 ? HTTPS : port));
  }

  /** Returns the name that leads to the node with this id, if it can have one. */
  Optional<String> nodeHost(String id) {
    return nodeHost
        .or(() -> HttpSettings.defaultNodeHost(id, host))
        .filter(name -> !name.equals(OFF) && proxy.isEmpty());
  }

  /** Returns whether the certificate comes from another CA than the cluster's. */
  boolean isTrusted() {
    return files.isPresent() || acme.isPresent() || proxy.isPresent();
  }

  /** Commands on the servers and other nodes would get the public certificate, and refuse it. */
  void refuseAsAddress(String id, String address) {
    if (acme.isPresent()
        && Stream.concat(Stream.of(host), nodeHost(id).stream())
            .anyMatch(address::equalsIgnoreCase)) {
      throw new BadSettings(
          "%s is this node's address in the cluster, so it can't be a public name, too. Choose another one with --node-name, or use an IP address with --address."
              .formatted(address));
    }
  }

  /** The node listens on all addresses, so it can't share a port with a proxy on its machine. */
  void refuseProxyPort(int port, String address) {
    if (proxy.filter(own -> own.port() == port && own.address().equals(address)).isPresent()) {
      throw new BadSettings("The proxy needs port " + port + ". Choose another with --http-port.");
    }
  }

  /** Returns the names that the node's own certificate has to include. */
  List<String> forOwnCertificate(String id) {
    return files.isPresent()
        ? List.of()
        : Stream.concat(Stream.of(host), nodeHost(id).stream()).toList();
  }

  /**
   * Returns the options that give another machine the same name, and the port if it is never typed.
   */
  String options(int port) {
    String source =
        acme.map(
                ca ->
                    (ca.directory().toString().equals(AcmeSettings.LETS_ENCRYPT)
                            ? " --acme"
                            : " --acme-url " + ShellWords.quoted(ca.directory().toString()))
                        + ca.ca().map(file -> " --acme-ca " + ShellWords.quoted(file)).orElse("")
                        + " --accept-terms")
            .or(
                () ->
                    files.map(
                        pair ->
                            " --certificate %s --key %s"
                                .formatted(
                                    ShellWords.quoted(pair.certificate()),
                                    ShellWords.quoted(pair.key()))))
            .orElse("");
    boolean needsPort = acme.isPresent() ? port != HTTPS : port == HTTPS;
    return (needsPort ? " --http-port " + port : "")
        + " --name "
        + host
        + nodeHost.filter(OFF::equals).map(off -> " --node-name off").orElse("")
        + source
        + proxy.map(SetupProxy::options).orElse("");
  }

  /** Returns the address that people open. */
  String url(int port) {
    return "https://" + authority(port);
  }

  private String authority(int port) {
    return authority(host, proxy.map(SetupProxy::port).orElse(port));
  }

  private static String authority(String name, int port) {
    return port == HTTPS || name.equals(OFF) ? name : name + ":" + port;
  }

  /** Returns a node's configuration with this name's included. */
  static String included(String config) {
    return config.contains(INCLUDE) ? config : config + "\n" + INCLUDE;
  }

  /** Returns the files to write beside the node's configuration. */
  Map<String, Content> contents(Machine machine) {
    Map<String, Content> contents = new LinkedHashMap<>();
    files.ifPresent(
        pair -> {
          contents.put(KEY, new Content(Reader.THE_SERVICE, read(pair.key())));
          contents.put(CERTIFICATE, new Content(Reader.EVERYBODY, read(pair.certificate())));
        });
    acme.flatMap(Acme::ca)
        .ifPresent(file -> contents.put(ACME_CA, new Content(Reader.EVERYBODY, read(file))));
    contents.put(CONFIG, new Content(Reader.EVERYBODY, config(machine)));
    return contents;
  }

  static NodeSettings settings(Path config) {
    // DCHAT_ADMIN_TOKEN is meant for this command, and would contradict the node's token file.
    Config noToken = ConfigFactory.parseMap(Map.of("dchat.http.admin-token", ""));
    return NodeSettings.from(NodeConfig.load(Optional.of(config), noToken));
  }

  private static String read(Path file) {
    try {
      // Only comments can contain other characters.
      return Files.readString(file, StandardCharsets.ISO_8859_1).replaceAll("[^\\p{ASCII}]", "?");
    } catch (IOException e) {
      throw new BadSettings("can't read " + file + ": " + SetupFiles.reason(e), e);
    }
  }

  /** Adds nothing to what earlier versions wrote unless asked to, because a change restarts. */
  private String config(Machine machine) {
    var more = new StringBuilder();
    nodeHost.ifPresent(own -> more.append(line("node-host", authority(own, machine.port()))));
    if (proxy.isPresent()) {
      more.append(line("node-host", OFF));
      more.append(line("proxy.kind", proxy.get().kind()));
      more.append(line("proxy.address", proxy.get().address()));
    }
    if (machine.hasMoved()) {
      boolean isTaken = proxy.filter(own -> own.port() == machine.formerPort()).isPresent();
      more.append("  port = %d\n".formatted(machine.port()));
      more.append("  # For older links and webhooks. Set it to 0 when nothing uses it any more.\n");
      more.append("  former-port = %d\n".formatted(isTaken ? 0 : machine.formerPort()));
    }
    if (files.isPresent()) {
      more.append("  public-tls {\n");
      more.append("  " + line("certificate", machine.folder().resolve(CERTIFICATE)));
      more.append("  " + line("key", machine.folder().resolve(KEY)));
      more.append("  }\n");
    }
    if (acme.isPresent()) {
      Path keys = machine.data().resolveSibling(machine.data().getFileName() + "-acme");
      more.append(line("acme.url", acme.get().directory()));
      more.append("  acme.accept-terms = yes\n");
      more.append(line("acme.folder", keys));
      acme.get()
          .ca()
          .ifPresent(any -> more.append(line("acme.ca", machine.folder().resolve(ACME_CA))));
    }
    return """
    # The name that people use for the chat, written by 'dchat setup --name'.
    dchat.http {
      public-host = "%s"
      public-scheme = https
      # The name leads to any node, so a redirect to it wouldn't find the leader.
      not-leader = forward
    %s}
    """
        .formatted(authority(machine.port()), more);
  }

  private static String line(String key, Object value) {
    return "  %s = %s\n".formatted(key, ConfigUtil.quoteString(value.toString()));
  }

  /**
   * Returns what makes the name lead to a node: DNS records, or the proxy's configuration.
   *
   * @param others the URLs of the other members
   */
  String instructions(String id, URI own, List<URI> others, Path folder) {
    List<URI> all = Stream.concat(Stream.of(own), others.stream()).toList();
    return proxy
        .map(used -> used.instructions(host, all, folder.resolve(SetupPlan.AUTHORITY)))
        .orElseGet(() -> records(id, own.getHost()));
  }

  /** Returns the DNS records that the node with this id and address needs, with an explanation. */
  String records(String id, String address) {
    String value = address.matches("[0-9.]+") ? address : "<the address of " + address + ">";
    var text = new StringBuilder("Create these DNS records for this machine");
    text.append(acme.isPresent() ? ", with its public address if it has another one:" : ":");
    text.append("\n\n");
    Stream.concat(Stream.of(host), nodeHost(id).stream())
        .forEach(name -> text.append("  %s.  300  A  %s\n".formatted(name, value)));
    if (acme.isPresent()) {
      text.append("\nOpen its port 80 to the CA. The node gets its certificate as soon as all");
      text.append(
          " records lead to running nodes.\n'sudo dchat cluster health' reports any problems.\n");
    }
    return text.toString();
  }
}
