package dchat.node.setup;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A reverse proxy that serves the chat's name, and its configuration. It connects to the nodes over
 * TLS, so the same lines work when further servers join.
 *
 * <p>The lines come from the resources in {@code proxies}, whose words in capitals are filled in
 * here. All four append to {@code X-Forwarded-For}. The node reads it from the end, and stops at
 * the first address that it doesn't trust, so only a visitor who arrives from a trusted address can
 * forge it.
 *
 * @param address from which it connects, or a network
 * @param port at which people reach it
 */
record SetupProxy(Kind kind, String address, int port) {

  /** The proxies whose lines are known. */
  enum Kind {
    CADDY("/etc/caddy/Caddyfile"),
    NGINX("/etc/nginx/conf.d/dchat.conf"),
    HAPROXY("/etc/haproxy/haproxy.cfg"),
    APACHE("/etc/apache2/sites-enabled/dchat.conf");

    private final String file;

    Kind(String file) {
      this.file = file;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the options that put another machine behind this proxy. */
  String options() {
    return " --proxy %s --proxy-address %s".formatted(kind, address)
        + (port == SetupName.HTTPS ? "" : " --proxy-port " + port);
  }

  /** Returns the proxy's configuration for these nodes, with an explanation. */
  String instructions(String host, List<URI> nodes, Path ca) {
    String intro =
        nodes.size() > 1
            ? "They replace those printed earlier, and must list every server."
            : "You can add your own, such as for compression.";
    return """
    Put these lines into %s on %s, and reload the proxy.
    %s

    %s
    %s%s must resolve to the proxy. If that runs on another machine, copy %s there.
    """
        .formatted(
            kind.file,
            address.contains("/") ? "the proxy's machine" : address,
            intro,
            lines(host, nodes, ca, ProxyMachine.of(this)).indent(2),
            kind == Kind.CADDY ? "" : template(kind + "-limit.txt") + "\n",
            host,
            ca);
  }

  String lines(String host, List<URI> nodes, Path ca, ProxyMachine machine) {
    List<String> servers = nodes.stream().map(URI::getAuthority).distinct().sorted().toList();
    String site =
        switch (kind) {
          case CADDY -> caddy(servers, machine.isAtLeast(2, 8, 0));
          case NGINX -> nginx(servers, machine.isAtLeast(1, 25, 1));
          case HAPROXY -> haproxy(servers);
          case APACHE ->
              template("apache.conf")
                  .replace(
                      "$SERVERS",
                      each(servers, "    BalancerMember https://%s connectiontimeout=1 retry=5"));
        };
    // A proxy on another port may be there because another program has ports 80 and 443.
    boolean needsRedirect = port == SetupName.HTTPS && kind != Kind.CADDY;
    String all = site + (needsRedirect ? template(kind + "-port-80.conf") : "");
    String note =
        all.contains("[::]")
            ? "# Without IPv6, or if your other sites listen only on IPv4, delete the lines with"
                + " [::].\n"
            : "";
    return (machine.hasIpv6() ? note + all : all.replaceAll(".*\\[::].*\n", ""))
        .replace("$NAME", host)
        .replace("$PORT", String.valueOf(port))
        .replace("$CA", ca.toString());
  }

  private static String caddy(List<String> servers, boolean isRecent) {
    String trust =
        isRecent
            ? "# Before Caddy 2.8, write: tls_trusted_ca_certs \"$CA\"\n    tls_trust_pool file"
            : "# From Caddy 2.8 on, write: tls_trust_pool file \"$CA\"\n    tls_trusted_ca_certs";
    return template("caddy.conf")
        .replace(
            "$ROUTES",
            template(servers.size() > 1 ? "caddy-several.conf" : "caddy-one.conf").stripTrailing())
        .replace("$SERVERS", each(servers, "  to https://%s"))
        .replace("$TRUST", trust + " \"$CA\"");
  }

  private static String nginx(List<String> servers, boolean isRecent) {
    return template("nginx.conf")
        .replace("$SERVERS", each(servers, "  server %s;"))
        .replace("$OLD_HTTP2", isRecent ? "" : " http2")
        .replace(
            "$HTTP2",
            isRecent
                ? "http2 on;  # Before nginx 1.25.1, write \"ssl http2\" above instead."
                : "# From nginx 1.25.1 on, remove http2 above, and write: http2 on;");
  }

  private static String haproxy(List<String> servers) {
    String server = "  server %2$s %1$s";
    String ready = " check on-marked-down shutdown-sessions on-marked-up shutdown-backup-sessions";
    return template("haproxy.conf")
        .replace(
            "$ROUTES",
            servers.size() > 1 ? template("haproxy-several.conf").stripTrailing() : "$SERVERS")
        .replace("$READY", each(servers, server + ready))
        .replace("$BACKUPS", each(servers, "  server %2$s_live %1$s backup track dchat_live/%2$s"))
        .replace("$SERVERS", each(servers, server));
  }

  private static String template(String name) {
    try (InputStream file = SetupProxy.class.getResourceAsStream("proxies/" + name)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The format takes a server's address with its port, and a name made from both. */
  private static String each(List<String> servers, String format) {
    return servers.stream()
        .map(server -> format.formatted(server, server.replaceAll("\\W+", "_")))
        .collect(Collectors.joining("\n"));
  }
}
