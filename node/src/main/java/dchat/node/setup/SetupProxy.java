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
  // The templates take the name, the port, the CA's file, the servers and the health check.

  private static final String CADDY_LINES =
      """
      # The paths of webhooks contain secrets, and Caddy logs the path of a failed request.
      # To prevent that, put "exclude http.log.error" into the global option "log".
      %1$s:%2$d {
        reverse_proxy {
      %4$s
          lb_try_duration 5s%5$s
          transport http {
            tls_trusted_ca_certs "%3$s"
          }
        }
      }
      """;

  private static final String NGINX_LINES =
      """
      upstream dchat {
      %4$s
        keepalive 64;
      }
      server {
        listen %2$d ssl http2;
        server_name %1$s;
        ssl_certificate /etc/letsencrypt/live/%1$s/fullchain.pem;
        ssl_certificate_key /etc/letsencrypt/live/%1$s/privkey.pem;
        proxy_ssl_verify on;
        proxy_ssl_name %1$s;
        proxy_ssl_trusted_certificate "%3$s";
        proxy_http_version 1.1;
        proxy_set_header Connection "";
        proxy_set_header Host $host;
        proxy_set_header X-Forwarded-For $remote_addr;
        proxy_connect_timeout 1s;
        proxy_request_buffering off;
        client_max_body_size 0;
        location / {
          proxy_pass https://dchat;
        }
        # The paths of webhooks contain secrets.
        location ~ ^/v1/hooks/ {
          access_log off;
          error_log /dev/null;
          proxy_pass https://dchat;
        }
      }
      """;

  private static final String HAPROXY_LINES =
      """
      # If you have a frontend for this port, leave this one out. Add the certificate there, and:
      #   use_backend dchat_nodes if { hdr(host),field(1,:) -i %1$s }
      frontend dchat
        mode http
        bind :%2$d ssl crt /etc/haproxy/%1$s.pem alpn h2,http/1.1
        default_backend dchat_nodes
      backend dchat_nodes
        mode http
        # The paths of webhooks contain secrets.
        http-request set-log-level silent if { path_beg /v1/hooks/ }
        option forwardfor
        option redispatch 1%5$s
        default-server ssl ca-file "%3$s" verifyhost %1$s
      %4$s
      """;

  private static final String APACHE_LINES =
      """
      # Needs: a2enmod ssl http2 proxy_http proxy_balancer lbmethod_byrequests
      # and "Listen %2$d", which ports.conf has for 443.
      <VirtualHost *:%2$d>
        ServerName %1$s
        Protocols h2 http/1.1
        # The paths of webhooks contain secrets.
        CustomLog /dev/null common
        SSLEngine on
        SSLCertificateFile /etc/letsencrypt/live/%1$s/fullchain.pem
        SSLCertificateKeyFile /etc/letsencrypt/live/%1$s/privkey.pem
        SSLProxyEngine on
        SSLProxyVerify require
        SSLProxyCACertificateFile "%3$s"
        ProxyPreserveHost on
        AllowEncodedSlashes NoDecode
        <Proxy balancer://dchat>
      %4$s
        </Proxy>
        ProxyPass / balancer://dchat/ nocanon
      </VirtualHost>
      """;

  /** The proxies whose lines are known. */
  enum Kind {
    CADDY(
        "/etc/caddy/Caddyfile",
        CADDY_LINES,
        "    to https://%s",
        "\n    health_uri /ready\n    health_interval 1s\n    health_timeout 2s"),
    NGINX("/etc/nginx/conf.d/dchat.conf", NGINX_LINES, "  server %s;", ""),
    HAPROXY(
        "/etc/haproxy/haproxy.cfg",
        HAPROXY_LINES,
        "  server %2$s %1$s",
        "\n  option httpchk GET /ready\n  default-server check on-marked-down shutdown-sessions"),
    APACHE(
        "/etc/apache2/sites-enabled/dchat.conf",
        APACHE_LINES,
        "    BalancerMember https://%s connectiontimeout=1 retry=5",
        "");

    private final String file;
    private final String template;
    private final String server;
    private final String check;

    Kind(String file, String template, String server, String check) {
      this.file = file;
      this.template = template;
      this.server = server;
      this.check = check;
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
    String servers =
        nodes.stream()
            .map(URI::getAuthority)
            .distinct()
            .sorted()
            .map(node -> kind.server.formatted(node, node.replaceAll("\\W+", "_")))
            .collect(Collectors.joining("\n"));
    // A check would only keep people from reading, if there is no other server to turn to.
    String check = nodes.size() > 1 ? kind.check : "";
    String intro =
        nodes.size() > 1
            ? "They replace those printed earlier, and must list every server."
            : "You can add your own, such as for compression.";
    return """
    Put these lines into %s on %s, and reload the proxy.
    %s

    %s
    %s must resolve to the proxy. If that runs on another machine, copy %s there.
    """
        .formatted(
            kind.file,
            address.contains("/") ? "the proxy's machine" : address,
            intro,
            kind.template.formatted(host, port, ca, servers, check).indent(2),
            host,
            ca);
  }
}
