package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** People don't lose a file when nodes are killed while they send it. */
@Timeout(300)
@Tag("processes")
@Tag("extended")
@Tag("operations")
class UploadTest {
  private static final int MIB = 1 << 20;

  @RegisterExtension final ProcessCluster cluster = new ProcessCluster(3);

  private String token = "";

  /** Runs this when the client has read so much of the file. */
  private static BodyPublisher body(byte[] content, int after, Runnable accident) {
    return BodyPublishers.ofInputStream(
        () ->
            new ByteArrayInputStream(content) {
              private boolean happened;

              @Override
              public synchronized int read(byte[] into, int offset, int length) {
                if (!happened && pos >= after) {
                  happened = true;
                  accident.run();
                }
                return super.read(into, offset, length);
              }
            });
  }

  private Optional<HttpResponse<byte[]>> send(
      NodeProcess node, String method, String path, BodyPublisher body) {
    try {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(node.uri(path)).timeout(Duration.ofMinutes(2));
      if (!token.isEmpty()) {
        request.header("Authorization", "Bearer " + token);
      }
      return Optional.of(
          cluster
              .http()
              .send(request.method(method, body).build(), HttpResponse.BodyHandlers.ofByteArray()));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Repeats a request until its outcome is known. Nodes may be electing a leader. */
  private HttpResponse<byte[]> sendSurely(
      NodeProcess node, String method, String path, String body) {
    return Await.value(
        method + " " + path,
        ProcessCluster.TIMEOUT,
        () ->
            send(node, method, path, BodyPublishers.ofString(body))
                .filter(answer -> answer.statusCode() < 500));
  }

  private void signIn(NodeProcess node) {
    String ann = "{\"name\":\"ann\",\"password\":\"correct horse battery\"}";
    // After an unknown outcome, the name may be taken.
    assertThat(sendSurely(node, "POST", "/v1/accounts", ann).statusCode()).isIn(201, 409);
    String session =
        new String(
            sendSurely(node, "POST", "/v1/session", ann).body(),
            java.nio.charset.StandardCharsets.UTF_8);
    token = session.replaceFirst(".*\"token\":\"([^\"]+)\".*", "$1").strip();
  }

  @Test
  void a_file_arrives_once_although_the_leader_and_then_the_clients_own_node_are_killed() {
    cluster.startAll();
    NodeProcess leader = cluster.awaitLeader();
    NodeProcess own = cluster.nodesExcept(leader).getFirst();
    signIn(own);
    byte[] content = new byte[25 * MIB];
    new Random(1).nextBytes(content);
    String path = "/v1/files/f1?name=a.bin&size=" + content.length;

    HttpResponse<byte[]> sent =
        send(own, "PUT", path, body(content, 5 * MIB, leader::kill)).orElseThrow();
    assertThat(sent.statusCode()).as(new String(sent.body())).isEqualTo(200);

    cluster.startAll();
    String second = path.replace("f1", "f2");
    assertThat(send(own, "PUT", second, body(content, 5 * MIB, own::kill))).isEmpty();
    NodeProcess other = cluster.nodesExcept(own, cluster.awaitLeader()).getFirst();
    assertThat(send(other, "PUT", second, body(content, content.length, () -> {})).orElseThrow())
        .extracting(HttpResponse::statusCode)
        .isEqualTo(200);

    cluster.startAll();
    String message = "{\"files\":[\"f1\",\"f2\"]}";
    assertThat(sendSurely(other, "PUT", "/v1/rooms/general/messages/m1", message).statusCode())
        .isIn(200, 201);
    for (NodeProcess node : cluster.nodes()) {
      for (String file : new String[] {"f1", "f2"}) {
        Await.until(
            node.id() + " has the whole file",
            ProcessCluster.TIMEOUT,
            () ->
                send(node, "GET", "/v1/files/" + file, BodyPublishers.noBody())
                    .filter(found -> java.util.Arrays.equals(found.body(), content))
                    .isPresent());
      }
    }
  }
}
