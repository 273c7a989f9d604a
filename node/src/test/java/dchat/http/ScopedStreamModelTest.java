package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.event.EventFeed.Batch;
import dchat.chat.event.StreamScope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares a stream with {@code scope=joined} with the filtered stream of all rooms, live and
 * resumed, while people act at random.
 */
@Timeout(120)
@Tag("gate")
class ScopedStreamModelTest extends HttpTest {
  private static final int STEPS = 150;
  private static final int STEPS_PER_RESUMPTION = 25;
  private static final int BATCH = 7;
  private static final int NAMES = 6;
  private static final String ALSO = "room0";
  private static final List<String> TEXTS = List.of("hello", "hello", "@ann look", "@channel news");
  private static final Pattern SCOPED =
      Pattern.compile("event: (chat|message_edit|reaction_add|reaction_delete)\n");
  private static final Pattern MESSAGE = Pattern.compile("\"(?:id|message)\":\"(x\\d+)\"");

  private final List<String> messages = new ArrayList<>();
  private PopulatedChat chat;
  private Person olga;
  private Person ann;
  private Random random;

  /** A stream that reads whatever is there when asked. */
  private final class Reader {
    private final StreamScope scope;
    private long cursor;

    Reader(StreamScope scope, long cursor) {
      this.scope = scope;
      this.cursor = cursor;
    }

    List<String> news() {
      List<String> frames = new ArrayList<>();
      Batch<ByteString> batch;
      do {
        batch = node.feed.poll(cursor, BATCH, scope).join();
        batch.frames().forEach(frame -> frames.add(frame.utf8String()));
        cursor = batch.cursor();
      } while (!batch.frames().isEmpty());
      return frames;
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 4096", "3, 2"})
  void the_scoped_stream_is_the_filtered_full_one(long seed, int ringEvents) throws Exception {
    random = new Random(seed);
    chat = new PopulatedChat(start("events.ring-events = " + ringEvents));
    olga = chat.person("olga");
    ann = chat.person("ann");
    for (int i = 0; i < NAMES - 2; i++) {
      chat.createRoom("olga", "room" + i);
    }
    Reader full = new Reader(all(), node.feed.last());
    Reader scoped = new Reader(joined(), node.feed.last());
    int leftOut = 0;
    for (int step = 1; step <= STEPS; step++) {
      act();
      List<String> news = full.news();
      List<String> expected = filtered(news);
      assertThat(scoped.news()).as("step %d", step).containsExactlyElementsOf(expected);
      leftOut += news.size() - expected.size();
      if (step % STEPS_PER_RESUMPTION == 0) {
        long after = random.nextLong(full.cursor);
        assertThat(new Reader(joined(), after).news())
            .as("resumed after %d at step %d", after, step)
            .containsExactlyElementsOf(filtered(new Reader(all(), after).news()));
      }
    }
    assertThat(leftOut).isPositive();
  }

  private StreamScope all() {
    return StreamScope.all(OptionalLong.of(chat.account("ann")));
  }

  private StreamScope joined() {
    return StreamScope.joined(chat.account("ann"), List.of(ALSO));
  }

  /** Sends one request. Many are refused, which changes nothing. */
  private void act() {
    String name = "room" + random.nextInt(NAMES);
    String room = "/v1/rooms/" + name;
    String text = TEXTS.get(random.nextInt(TEXTS.size()));
    String message =
        messages.isEmpty()
            ? room + "/messages/none"
            : messages.get(Math.max(0, messages.size() - 1 - random.nextInt(NAMES)));
    switch (random.nextInt(24)) {
      case 0, 1 -> ann.put(room + "/members/me", "");
      case 2, 3, 4 -> ann.delete(room + "/members/me");
      case 5 -> olga.put(room + "/members/ann", "");
      case 6 -> olga.put(room, "{\"private\":" + random.nextBoolean() + "}");
      case 7 -> olga.patch(room, "{\"default\":" + random.nextBoolean() + "}");
      case 8 -> olga.patch(room, "{\"name\":\"room" + random.nextInt(NAMES) + "\"}");
      case 9 -> olga.patch(room, "{\"private\":" + (random.nextInt(3) == 0) + "}");
      case 10 -> olga.delete(random.nextInt(4) == 0 ? room : message);
      case 11, 12, 13 -> olga.patch(message, "{\"text\":\"" + text + "\"}");
      case 14, 15 -> olga.put(message + "/reactions/%F0%9F%91%8D", "");
      case 16 -> olga.write("/v1/dms/ann", chat.id(), text);
      default -> {
        String id = chat.id();
        olga.write(room, id, text);
        messages.add(room + "/messages/" + id);
      }
    }
  }

  /** Keeps the frames that belong into the scoped stream, by the rooms that ann follows now. */
  private List<String> filtered(List<String> frames) {
    Set<String> followed = frames.isEmpty() ? Set.of() : followedMessages();
    return frames.stream()
        .filter(
            frame ->
                !SCOPED.matcher(frame).find()
                    || frame.contains("\"cause\"")
                    || MESSAGE
                        .matcher(frame)
                        .results()
                        .anyMatch(id -> followed.contains(id.group(1))))
        .toList();
  }

  /** Returns ids of messages, because the names of rooms change. */
  private Set<String> followedMessages() {
    List<String> rooms = new ArrayList<>(List.of(ALSO));
    for (JsonNode room : ann.get("/v1/rooms?unread=false").json().path("rooms")) {
      if (room.path("joined").asBoolean()) {
        rooms.add(room.path("name").asText());
      }
    }
    Set<String> ids = new HashSet<>();
    for (String room : rooms) {
      ids.addAll(
          ann.get("/v1/rooms/" + room + "/messages?limit=100").json().findValuesAsText("id"));
    }
    return ids;
  }
}
