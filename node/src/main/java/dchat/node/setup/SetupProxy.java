package dchat.node.setup;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A reverse proxy that serves the chat's name, and its configuration. It connects to the nodes over
 * TLS, so the same lines work when further servers join.
 *
 * @param address from which it connects, or a network
 * @param port at which people reach it
 */
record SetupProxy(Kind kind, String address, int port) {

  /** The proxies whose lines are known. */
  enum Kind {
    CADDY("/etc/caddy/Caddyfile", "", ""),
    NGINX("/etc/nginx/conf.d/dchat.conf", ProxyLines.NGINX_PORT_80, ProxyLines.NGINX_LIMIT),
    HAPROXY("/etc/haproxy/haproxy.cfg", ProxyLines.HAPROXY_PORT_80, ProxyLines.HAPROXY_LIMIT),
    APACHE(
        "/etc/apache2/sites-enabled/dchat.conf",
        ProxyLines.APACHE_PORT_80,
        ProxyLines.APACHE_LIMIT);

    private final String file;
    private final String redirect;
    private final String limit;

    Kind(String file, String redirect, String limit) {
      this.file = file;
      this.redirect = redirect;
      this.limit = limit;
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
            kind.limit.isEmpty() ? "" : kind.limit + "\n",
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
              ProxyLines.APACHE.replace(
                  "$SERVERS",
                  each(servers, "    BalancerMember https://%s connectiontimeout=1 retry=5"));
        };
    // A proxy on another port may be there because another program has ports 80 and 443.
    String all = site + (port == SetupName.HTTPS ? kind.redirect : "");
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
    return ProxyLines.CADDY
        .replace("$ROUTES", servers.size() > 1 ? ProxyLines.CADDY_SEVERAL : ProxyLines.CADDY_ONE)
        .replace("$SERVERS", each(servers, "  to https://%s"))
        .replace("$TRUST", trust + " \"$CA\"");
  }

  private static String nginx(List<String> servers, boolean isRecent) {
    return ProxyLines.NGINX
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
    return ProxyLines.HAPROXY
        .replace("$ROUTES", servers.size() > 1 ? ProxyLines.HAPROXY_SEVERAL : "$SERVERS")
        .replace("$READY", each(servers, server + ready))
        .replace("$BACKUPS", each(servers, "  server %2$s_live %1$s backup track dchat_live/%2$s"))
        .replace("$SERVERS", each(servers, server));
  }

  /** The format takes a server's address with its port, and a name made from both. */
  private static String each(List<String> servers, String format) {
    return servers.stream()
        .map(server -> format.formatted(server, server.replaceAll("\\W+", "_")))
        .collect(Collectors.joining("\n"));
  }
}
