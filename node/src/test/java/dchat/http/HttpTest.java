package dchat.http;

import static dchat.http.HttpFixture.NODE0;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture.Reply;
import dchat.storage.NewData;
import dchat.storage.NodeData;
import java.nio.file.Path;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A test against a node's HTTP interface. The node is closed after each test. */
public abstract class HttpTest {
  /** Shared by all these tests, because its start takes longer than most of them. */
  static final ActorTestKit KIT = HttpFixture.kit();

  @TempDir protected Path folder;
  public HttpFixture node;

  /** Starts the node. If it ran already, it restarts with its data. */
  public HttpFixture start(String... settings) throws Exception {
    closeNode();
    node = new HttpFixture(KIT, openData(), folder, settings);
    return node;
  }

  NodeData openData() throws Exception {
    return NewData.in(folder);
  }

  @AfterEach
  void closeNode() {
    if (node != null) {
      node.close();
      node = null;
    }
  }

  static void assertProblem(Reply reply, int status, String code, String field) {
    assertProblem(reply, status, code);
    assertThat(reply.json().path("field").asText()).isEqualTo(field);
  }

  static void assertProblem(Reply reply, int status, String code) {
    assertThat(reply.body()).contains("\"code\":\"" + code + "\"");
    assertThat(reply.status()).isEqualTo(status);
    assertThat(reply.header("Content-Type")).hasValue("application/problem+json");
    assertThat(reply.json().path("status").asInt()).isEqualTo(status);
    assertThat(reply.json().path("type").asText()).isEqualTo("urn:dchat:problem:" + code);
    assertThat(reply.json().path("title").asText()).isNotBlank();
    assertThat(reply.json().path("detail").asText()).isNotBlank();
    assertThat(reply.header("X-DChat-Node")).hasValue(NODE0.id().value());
    assertThat(reply.header("X-DChat-Term")).isPresent();
    assertThat(reply.header("X-DChat-Applied-Index")).isPresent();
  }
}
