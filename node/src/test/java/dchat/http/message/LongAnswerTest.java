package dchat.http.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dchat.chat.Page;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class LongAnswerTest {
  private static final ActorTestKit KIT = ActorTestKit.create();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  /** In memory, this list would never end. */
  @Test
  void an_endless_list_is_sent_in_parts() throws Exception {
    HttpResponse response =
        get(
            answer()
                .<Integer>with(
                    "numbers",
                    last -> new Page<>(List.of(last.orElse(0) + 1), true),
                    IntNode::valueOf));
    ByteString begin =
        response
            .entity()
            .getDataBytes()
            .take(3)
            .runFold(ByteString.emptyByteString(), ByteString::concat, KIT.system())
            .toCompletableFuture()
            .get(10, TimeUnit.SECONDS);
    assertThat(begin.utf8String()).startsWith("{\"numbers\":[1,2,3,4,").contains(",20000,");
  }

  @Test
  void a_short_answer_is_whole() throws Exception {
    HttpResponse response =
        get(
            answer()
                .with(Json.object().put("name", "ann"))
                .<String>with("none", last -> new Page<>(List.of(), false), TextNode::valueOf)
                .<String>with(
                    "texts",
                    last ->
                        last.isEmpty()
                            ? new Page<>(List.of("a", "b"), true)
                            : new Page<>(List.of("c"), false),
                    TextNode::valueOf));
    assertThat(response.entity().isStrict()).isTrue();
    assertThat(
            response
                .entity()
                .toStrict(1000, KIT.system())
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS)
                .getData()
                .utf8String())
        .isEqualTo("{\"name\":\"ann\",\"none\":[],\"texts\":[\"a\",\"b\",\"c\"]}");
  }

  private static LongAnswer answer() {
    return new LongAnswer(ForkJoinPool.commonPool());
  }

  private static HttpResponse get(LongAnswer answer) throws Exception {
    return answer.response().toCompletableFuture().get(10, TimeUnit.SECONDS);
  }
}
