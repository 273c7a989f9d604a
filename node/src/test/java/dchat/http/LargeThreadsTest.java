package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A room has many threads, and the last one has as many replies. Ann follows them all. Prints how
 * long each page takes over HTTP.
 */
@Tag("benchmark")
@Timeout(300)
@Tag("extended")
@Tag("load")
class LargeThreadsTest extends HttpTest {
  private static final int COUNT = Boolean.getBoolean("dchat.benchmark") ? 10_000 : 400;
  private static final int BATCH = 200;
  private static final int ROUNDS = Boolean.getBoolean("dchat.benchmark") ? 30 : 1;
  private static final String ROOM = "/v1/rooms/general/messages";
  private static final String LONGEST = "t" + (COUNT - 1);

  private Person ann;

  @Test
  void pages_of_a_long_thread_and_of_a_room_with_many_threads_are_right() throws Exception {
    var chat = new PopulatedChat(start());
    ann = chat.person("ann");
    post(ann, i -> "\"id\":\"t%d\"".formatted(i));
    post(chat.person("bob"), i -> "\"id\":\"r%d\",\"thread\":\"t%d\"".formatted(i, i));
    post(chat.person("carl"), i -> "\"id\":\"l%d\",\"thread\":\"%s\"".formatted(i, LONGEST));

    JsonNode roots = timed(ROOM + "?threads=collapsed").path("messages");
    assertThat(roots).hasSize(50);
    assertThat(roots.get(49).path("replies").asInt()).isEqualTo(COUNT + 1);
    assertThat(timed(ROOM + "?threads=collapsed&before=" + COUNT / 2).findValuesAsText("replies"))
        .hasSize(50)
        .containsOnly("1");
    String replies = ROOM + "/" + LONGEST + "/replies";
    assertThat(timed(replies).at("/messages/49/id").asText()).isEqualTo("l" + (COUNT - 1));
    assertThat(timed(replies + "?after=0").at("/messages/0/id").asText())
        .isEqualTo("r" + (COUNT - 1));
    assertThat(timed(ROOM + "/t0/replies").path("messages")).hasSize(1);
    assertThat(timed("/v1/threads").at("/threads/0/orMore").asBoolean()).isTrue();
    assertThat(timed("/v1/activity").path("unread").asInt()).isEqualTo(COUNT);
    assertThat(timed("/v1/unread?scope=joined").path("threads")).hasSize(100);
  }

  private void post(Person author, IntFunction<String> fields) {
    String start =
        "{\"type\":\"chat\",\"room\":\"general\",\"text\":\"Is the disk full again?\",\"user\":\""
            + author.name()
            + "\",";
    for (int from = 0; from < COUNT; from += BATCH) {
      String list =
          IntStream.range(from, from + BATCH)
              .mapToObj(i -> start + fields.apply(i) + "}")
              .collect(Collectors.joining(",", "[", "]"));
      assertThat(author.ask("POST", "/chat", list).json().findValuesAsText("status"))
          .hasSize(BATCH)
          .containsOnly("ok");
    }
  }

  private JsonNode timed(String path) {
    long[] micros = new long[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
      long begun = System.nanoTime();
      assertThat(ann.get(path).status()).isEqualTo(200);
      micros[i] = (System.nanoTime() - begun) / 1_000;
    }
    Arrays.sort(micros);
    System.out.printf(
        "%s: median %d us, worst of %d %d us%n",
        path, micros[ROUNDS / 2], ROUNDS, micros[ROUNDS - 1]);
    return ann.get(path).json();
  }
}
