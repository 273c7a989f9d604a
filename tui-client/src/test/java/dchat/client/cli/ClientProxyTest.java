package dchat.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
@Tag("network")
class ClientProxyTest {
  @TempDir private Path home;

  @Test
  void a_command_asks_the_proxy_for_a_name_that_it_cannot_resolve() throws Exception {
    try (var proxy = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"))) {
      proxy.setSoTimeout(120_000);
      var command =
          new ProcessBuilder(
              ProcessHandle.current().info().command().orElseThrow(),
              "-XX:TieredStopAtLevel=1",
              "-Djdk.net.hosts.file=" + Files.createFile(home.resolve("hosts")),
              "-cp",
              System.getProperty("java.class.path"),
              Main.class.getName(),
              "send",
              "general",
              "hi",
              "--node",
              "https://chat.test");
      command.environment().clear();
      command.environment().put("HOME", home.toString());
      command
          .environment()
          .put("HTTPS_PROXY", "http://ann:p%40ss@127.0.0.1:" + proxy.getLocalPort());
      Process client = command.start();
      try (Socket connection = proxy.accept()) {
        var request = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));

        assertThat(request.lines().takeWhile(line -> !line.isEmpty()))
            .contains(
                "CONNECT chat.test:443 HTTP/1.1",
                "Proxy-Authorization: Basic "
                    + Base64.getEncoder().encodeToString("ann:p@ss".getBytes(UTF_8)));
      } finally {
        client.destroyForcibly().waitFor();
      }
    }
  }
}
