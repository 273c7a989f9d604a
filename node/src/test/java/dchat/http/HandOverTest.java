package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.http.events.ReconnectSpread;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What clients see of a node that stops on purpose. */
@Tag("gate")
class HandOverTest extends HttpTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private Socket connect() throws IOException {
    var socket = new Socket("127.0.0.1", node.server.address().getPort());
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    return socket;
  }

  @Test
  void few_streams_do_not_delay_a_stop() throws Exception {
    try (EventReader stream = start().events("/v1/events")) {
      stream.nextCluster();
      assertThat(node.server.handOver(TIMEOUT)).isDone();
    }
  }

  @Test
  void a_crowd_cannot_return_but_its_requests_are_answered() throws Exception {
    start();
    List<EventReader> crowd = new ArrayList<>();
    try (Socket open = connect()) {
      for (int i = 0; i < ReconnectSpread.CROWD; i++) {
        crowd.add(node.events("/v1/events"));
        crowd.getLast().nextCluster();
      }
      assertThat(node.server.handOver(Duration.ofMillis(200))).succeedsWithin(TIMEOUT);
      EventReader reader = crowd.getLast();
      EventReader.Event last = reader.nextCluster();
      for (var event = reader.next(); event.isPresent(); event = reader.next()) {
        last = event.get();
      }
      assertThat(last.data().fieldNames())
          .toIterable()
          .contains("leader")
          .doesNotContain("reconnectSpreadMillis");
      assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
      for (String path : List.of("/v1/rooms", "/v1/events")) {
        String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
        open.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      }
      assertThat(new String(open.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .containsSubsequence("200 OK", "503 Service", "Connection: close", "is stopping");
    } finally {
      for (EventReader stream : crowd) {
        stream.close();
      }
    }
  }
}
