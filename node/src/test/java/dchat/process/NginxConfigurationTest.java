package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs nginx with the configuration of {@code conf/balanced} in front of three simple servers. */
@Tag("gate")
class NginxConfigurationTest {
  private final List<HttpServer> nodes = new ArrayList<>();
  private final List<Process> running = new ArrayList<>();
  private final HttpClient http = HttpClient.newHttpClient();
  @TempDir private Path folder;

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : running) {
      process.destroy();
      process.waitFor();
    }
    nodes.forEach(node -> node.stop(0));
    http.close();
  }

  /** Every node has only the scripts of its own version. */
  @Test
  void during_an_upgrade_scripts_come_from_a_node_that_has_them() throws Exception {
    int port = start();
    for (int i = 0; i < 9; i++) {
      assertThat(get(port, "/web/2/app.js")).isEqualTo(200);
      assertThat(get(port, "/web/1/app.js")).isEqualTo(200);
    }
    assertThat(get(port, "/web/3/app.js")).isEqualTo(404);
  }

  @Test
  void the_secret_of_a_webhook_is_not_logged_when_nodes_are_down() throws Exception {
    int port = start();
    nodes.forEach(node -> node.stop(0));
    assertThat(get(port, "/v1/hooks/alerts/SECRET")).isEqualTo(502);
    assertThat(get(port, "/v1/rooms")).isEqualTo(502);
    assertThat(folder.resolve("error.log"))
        .content()
        .contains("/v1/rooms")
        .doesNotContain("SECRET");
  }

  @Test
  void a_webhook_passes_a_node_that_waits_for_its_repair() throws Exception {
    int port = start();
    nodes
        .getFirst()
        .createContext(
            "/v1/hooks/",
            exchange -> {
              exchange.sendResponseHeaders(503, -1);
              exchange.close();
            });
    for (int i = 0; i < 3; i++) {
      assertThat(get(port, "/v1/hooks/alerts/SECRET")).as("another node's answer").isEqualTo(404);
    }
  }

  @Test
  void the_list_of_webhooks_is_not_redirected() throws Exception {
    assertThat(get(start(), "/v1/hooks")).as("the node's answer").isEqualTo(404);
  }

  private int get(int port, String path) throws IOException, InterruptedException {
    return http.send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
            BodyHandlers.discarding())
        .statusCode();
  }

  private int start() throws IOException {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(bin -> Files.isExecutable(Path.of(bin, "nginx"))),
        "nginx isn't on the path (apt-get install nginx-light)");
    String used = Files.readString(Path.of("..", "conf", "balanced", "nginx.conf"));
    for (int i = 0; i < 3; i++) {
      // One of the three nodes has been upgraded.
      String own = "/web/" + (i == 0 ? 2 : 1) + "/";
      HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
      node.createContext(
          "/",
          exchange -> {
            boolean has = exchange.getRequestURI().getPath().startsWith(own);
            exchange.sendResponseHeaders(has ? 200 : 404, -1);
            exchange.close();
          });
      node.start();
      nodes.add(node);
      used = used.replace("127.0.0.1:900" + i, "127.0.0.1:" + node.getAddress().getPort());
    }
    int port = FreePorts.one();
    Path file =
        Files.writeString(
            folder.resolve("nginx.conf"), used.replace("127.0.0.1:8080", "127.0.0.1:" + port));
    running.add(
        new ProcessBuilder(
                "nginx", "-p", folder.toString(), "-c", file.toString(), "-g", "daemon off;")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("nginx.out").toFile())
            .start());
    Await.until("nginx answers", Duration.ofSeconds(30), () -> answers(port));
    return port;
  }

  private boolean answers(int port) {
    try {
      return get(port, "/") > 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
