package dchat.chat.event;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.conversation.Room;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** However the messages are found, they are the newest ones of the reader's rooms. */
class NewestLinesTest {
  private static final int ROOMS = 100;
  private static final int MAX = 20;
  private static final int MAX_PER_ROOM = 3;

  @TempDir Path folder;

  @Test
  void the_lines_are_right_whether_the_rooms_are_busy_or_quiet() {
    var random = new Random(1);
    try (var node = new ChatFixture(folder)) {
      node.commit(
          IntStream.range(0, ROOMS)
              .mapToObj(i -> new ChatCommand.RoomAdd("r" + i, "ann", "room" + i))
              .toArray(LogCommand[]::new));
      // The fewer rooms get the newest messages, the less those help.
      for (int busy : List.of(ROOMS, 10, 2)) {
        node.commit(
            IntStream.range(0, 200)
                .mapToObj(
                    i ->
                        new ChatCommand.Chat(
                            busy + "-" + i, "ann", "hi", "room" + random.nextInt(busy)))
                .toArray(LogCommand[]::new));
        for (int first : List.of(0, 5, 60)) {
          List<Room> rooms =
              IntStream.range(first, ROOMS)
                  .mapToObj(i -> node.chat.view().room("room" + i).orElseThrow())
                  .toList();
          List<ChatEvent> found =
              node.queries
                  .reading()
                  .withHandle(handle -> new NewestLines(handle, MAX, MAX_PER_ROOM).in(rooms, 0));
          assertThat(found).as("%d busy, from room %d", busy, first).isEqualTo(newest(node, rooms));
        }
      }
    }
  }

  private static List<ChatEvent> newest(ChatFixture node, List<Room> rooms) {
    List<String> names = rooms.stream().map(Room::name).toList();
    Map<String, Integer> counts = new HashMap<>();
    return node.chatEvents.reversed().stream()
        .filter(event -> event.type() == ChatEvent.Type.CHAT && names.contains(event.room()))
        .filter(event -> counts.merge(event.room(), 1, Integer::sum) <= MAX_PER_ROOM)
        .limit(MAX)
        .toList()
        .reversed();
  }
}
