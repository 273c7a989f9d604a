package dchat.node;

import dchat.process.Await;
import dchat.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitialMembersTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path data;
  private final List<Integer> ports = FreePorts.take(3);
  private final HttpClient http = HttpClient.newHttpClient();

  @Tag("gate")
  @Test
  void later_starts_ignore_other_nodes_that_were_added_to_the_configuration() {
    String added = "127.0.0.1:" + ports.get(2);
    startAndStop("", "");
    startAndStop("node1=" + added, "");
    startAndStop(added, "");
    startAndStop("", added);
  }

  private void startAndStop(String peers, String join) {
    Map<String, ?> others = Map.of("dchat.node.peers", peers, "dchat.node.join", join);
    Node node = Node.start(LocalNode.settings(data, ports.get(0), ports.get(1), others));
    try {
      Await.until("ready with peers='%s' join='%s'".formatted(peers, join), TIMEOUT, this::isReady);
    } finally {
      node.stop(new StopReason.Asked("test"));
      node.awaitEnd();
    }
  }

  private boolean isReady() {
    URI url = URI.create("http://127.0.0.1:" + ports.getFirst() + "/ready");
    try {
      return http.send(HttpRequest.newBuilder(url).build(), BodyHandlers.discarding()).statusCode()
          == 200;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
