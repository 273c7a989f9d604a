package dchat.client.browser;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one of Debian's proxies, with a site's lines inside a minimal main configuration. */
final class ReverseProxy implements AutoCloseable {
  private static final String APACHE_MODULES =
      "mpm_event authz_core filter deflate ssl http2 slotmem_shm proxy proxy_http proxy_balancer"
          + " lbmethod_byrequests";

  enum Kind {
    CADDY,
    APACHE,
    HAPROXY,
    NGINX;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Process process;
  private final Path log;

  ReverseProxy(Kind kind, String site, boolean compresses, int port, Path parent)
      throws IOException {
    Path folder = Files.createTempDirectory(parent, kind.toString());
    log = folder.resolve("log");
    String file =
        Files.writeString(folder.resolve("conf"), configuration(kind, site, compresses, port))
            .toString();
    List<String> command =
        switch (kind) {
          case CADDY -> List.of("/usr/bin/caddy", "run", "--adapter=caddyfile", "--config", file);
          case APACHE ->
              List.of("/usr/sbin/apache2", "-d", "" + folder, "-f", file, "-DFOREGROUND");
          case HAPROXY -> List.of("/usr/sbin/haproxy", "-db", "-f", file);
          case NGINX -> List.of("/usr/sbin/nginx", "-p", "" + folder, "-c", file);
        };
    assumeTrue(Files.isExecutable(Path.of(command.getFirst())), "needs " + kind);
    // Apache signals its whole process group when it stops.
    var builder = new ProcessBuilder(Stream.concat(Stream.of("setsid"), command.stream()).toList());
    builder.environment().put("HOME", folder.toString());
    process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    eventually(
        DemoInBrowser.TIMEOUT, () -> assertThat(!process.isAlive() || listens(port)).isTrue());
    assertThat(process.isAlive()).as(log()).isTrue();
  }

  private static String configuration(Kind kind, String lines, boolean compresses, int port) {
    // These tests stay on 127.0.0.1. PrintedLinesTest covers IPv6.
    String site = lines.replaceAll(".*\\[::].*\n", "");
    return switch (kind) {
      case CADDY ->
          "{\nadmin off\nauto_https off\ndefault_bind 127.0.0.1\n}\n"
              + site.replaceFirst(
                  "reverse_proxy", (compresses ? "encode zstd gzip\n" : "") + "reverse_proxy");
      case APACHE ->
          Stream.of(APACHE_MODULES.split(" "))
                  .map("LoadModule %s_module /usr/lib/apache2/modules/mod_%1$s.so\n"::formatted)
                  .collect(Collectors.joining())
              + "ServerName localhost\nPidFile pid\nDefaultRuntimeDir .\nErrorLog log\n"
              + "User www-data\nGroup www-data\nListen 127.0.0.1:%d\n".formatted(port)
              + (compresses ? "SetOutputFilter DEFLATE\n" : "")
              + site;
      case HAPROXY ->
          "defaults\nmode http\ntimeout connect 5s\ntimeout client 50s\ntimeout server 50s\n"
              + (compresses ? "compression algo gzip\n" : "")
              + site.replace("bind :", "bind 127.0.0.1:");
      case NGINX ->
          """
          daemon off; pid pid; error_log stderr; user %s; events {}
          http {
            access_log off; client_body_temp_path body; proxy_temp_path proxy;
            fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
            %s
            %s
          }
          """
              .formatted(
                  System.getProperty("user.name"),
                  compresses ? "gzip on; gzip_types *;" : "",
                  site.replace("listen ", "listen 127.0.0.1:"));
    };
  }

  private static boolean listens(int port) {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  String log() throws IOException {
    return Files.readString(log);
  }

  /** Doesn't ask the proxy to stop, because it would wait for the event streams. */
  @Override
  public void close() {
    List<ProcessHandle> all =
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    all.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }
}
