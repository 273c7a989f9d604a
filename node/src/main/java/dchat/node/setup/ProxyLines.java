package dchat.node.setup;

/**
 * The templates of the proxies' configurations. {@link SetupProxy} fills in the words in capitals.
 *
 * <p>All four append to {@code X-Forwarded-For}. The node reads it from the end, and stops at the
 * first address that it doesn't trust, so only a visitor who arrives from a trusted address can
 * forge it.
 */
final class ProxyLines {
  static final String CADDY =
      """
      # The paths of webhooks contain secrets, and Caddy logs the path of a failed request.
      # To prevent that, put "exclude http.log.error" into the global option "log".
      (dchat_nodes) {
      $SERVERS
        # Passes X-Forwarded-For on. DChat decides which of its addresses to trust.
        trusted_proxies 0.0.0.0/0 ::/0
        transport http {
          $TRUST
        }
      }
      $NAME:$PORT {
      $ROUTES
      }
      """;

  static final String CADDY_ONE =
      """
        reverse_proxy {
          import dchat_nodes
          lb_try_duration 5s
        }\
      """;

  /** With lb_try_duration in the first block, every read would wait that long for the second. */
  static final String CADDY_SEVERAL =
      """
        reverse_proxy {
          import dchat_nodes
          lb_retries 8
          health_uri /ready
          health_interval 1s
          health_timeout 2s
        }
        # Without a majority no node is ready, but people can still read.
        handle_errors {
          @unready expression {http.error.status_code} == 503
          reverse_proxy @unready {
            import dchat_nodes
            lb_try_duration 5s
            health_uri /live
            health_interval 1s
            health_timeout 2s
          }
        }\
      """;

  static final String NGINX =
      """
      upstream dchat {
      $SERVERS
        keepalive 64;
      }
      server {
        listen $PORT ssl$OLD_HTTP2;
        listen [::]:$PORT ssl$OLD_HTTP2;
        $HTTP2
        server_name $NAME;
        ssl_certificate /etc/letsencrypt/live/$NAME/fullchain.pem;
        ssl_certificate_key /etc/letsencrypt/live/$NAME/privkey.pem;
        proxy_ssl_verify on;
        proxy_ssl_name $NAME;
        proxy_ssl_trusted_certificate "$CA";
        proxy_http_version 1.1;
        proxy_set_header Connection "";
        proxy_set_header Host $host;
        proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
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

  static final String NGINX_PORT_80 =
      """
      # Leave this out if port 80 already serves this name, or belongs to another program.
      # Mark another site as default_server, and correct the root if certbot uses another.
      server {
        listen 80;
        listen [::]:80;
        server_name $NAME;
        access_log off;
        if ($host != $NAME) { return 404; }
        location /.well-known/acme-challenge/ { root /var/www/html; }
        location / { return 301 https://$NAME$request_uri; }
      }
      """;

  static final String NGINX_LIMIT =
      """
      With Debian's limits, all sites of nginx can fail from 380 open chats on. For 1,000 people, set
      "worker_rlimit_nofile 16384;" at the top of /etc/nginx/nginx.conf, and change the line in
      its events block to "worker_connections 8192;". Keep any higher values.
      """;

  static final String HAPROXY =
      """
      # If you have a frontend for this port, leave this one out. Add the certificate there, and:
      #   use_backend dchat_nodes if { hdr(host),field(1,:) -i $NAME }
      frontend dchat
        mode http
        bind :$PORT ssl crt /etc/haproxy/$NAME.pem alpn h2,http/1.1
        bind [::]:$PORT v6only ssl crt /etc/haproxy/$NAME.pem alpn h2,http/1.1
        default_backend dchat_nodes
      backend dchat_nodes
        mode http
        # The paths of webhooks contain secrets.
        http-request set-log-level silent if { path_beg /v1/hooks/ }
        option forwardfor
        option redispatch 1
        default-server ssl ca-file "$CA" verifyhost $NAME
      $ROUTES
      """;

  static final String HAPROXY_SEVERAL =
      """
        option httpchk GET /ready
        option allbackups
      $READY
        # Without a majority no node is ready, but people can still read.
      $BACKUPS
      backend dchat_live
        mode http
        option httpchk GET /live
        default-server check ssl ca-file "$CA" verifyhost $NAME
      $SERVERS\
      """;

  static final String HAPROXY_PORT_80 =
      """
      # Leave this out if port 80 has a frontend, or is needed by a program such as certbot.
      frontend dchat_http
        mode http
        bind :80
        bind [::]:80 v6only
        no log
        http-request redirect scheme https code 301
      """;

  static final String HAPROXY_LIMIT =
      "If that file sets maxconn, allow at least 5000 connections for 1,000 people.\n";

  static final String APACHE =
      """
      # Needs: a2enmod ssl http2 proxy_http proxy_balancer lbmethod_byrequests
      # and "Listen $PORT", which ports.conf has for 443.
      # Each open chat holds one of the workers that all sites share. These are enough for
      # 1,000 people. Leave them out if yours are higher.
      <IfModule !mpm_prefork_module>
        ServerLimit 128
        ThreadsPerChild 64
        MaxRequestWorkers 3072
        MaxSpareThreads 1024
        H2MaxWorkers 256
      </IfModule>
      <VirtualHost *:$PORT>
        ServerName $NAME
        Protocols h2 http/1.1
        # The paths of webhooks contain secrets.
        CustomLog /dev/null common
        SSLEngine on
        SSLCertificateFile /etc/letsencrypt/live/$NAME/fullchain.pem
        SSLCertificateKeyFile /etc/letsencrypt/live/$NAME/privkey.pem
        SSLProxyEngine on
        SSLProxyVerify require
        SSLProxyCACertificateFile "$CA"
        ProxyPreserveHost on
        AllowEncodedSlashes NoDecode
        <Proxy balancer://dchat>
      $SERVERS
        </Proxy>
        ProxyPass / balancer://dchat/ nocanon
      </VirtualHost>
      """;

  static final String APACHE_PORT_80 =
      """
      # Leave this out if port 80 already serves this name. The first site in the configuration is
      # the default, so put this after yours. Correct the root if certbot uses another.
      <VirtualHost *:80>
        ServerName $NAME
        CustomLog /dev/null common
        DocumentRoot /var/www/html
        <If "%{SERVER_NAME} == '$NAME'">
          RedirectMatch 301 ^/(?!\\.well-known/acme-challenge/)(.*) https://$NAME/$1
        </If>
      </VirtualHost>
      """;

  static final String APACHE_LIMIT =
      """
      For more than 60 open chats, also run these commands once. With mpm_event, some requests hang
      whenever chats hold all threads of a process. mpm_prefork, which mod_php needs, stops at 150.
      sudo a2dismod mpm_event && sudo a2enmod mpm_worker
      sudo systemctl set-property apache2 TasksMax=16384 && sudo systemctl restart apache2
      """;

  private ProxyLines() {}
}
