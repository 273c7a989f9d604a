package dchat.client.bench;

import dchat.time.TimeOrderedIds;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the bodies of {@code POST /chat}. Thread-safe. */
final class Messages {
  private static final List<String> WORDS =
      List.of(
          ("the new rooms are up and nobody noticed that leader went away for a moment while we"
                  + " talked about lunch")
              .split(" "));

  private final LoadPlan plan;
  private final List<String> texts;
  private final List<String> rooms;
  private final TimeOrderedIds ids = new TimeOrderedIds(InstantSource.system());

  Messages(LoadPlan plan) {
    this.plan = plan;
    texts =
        IntStream.range(0, WORDS.size()).mapToObj(first -> text(plan.textBytes(), first)).toList();
    rooms = IntStream.rangeClosed(1, plan.rooms()).mapToObj(LoadPlan::room).toList();
  }

  /**
   * Returns {@code length} bytes of words that start at a different word for each {@code first}.
   */
  static String text(int length, int first) {
    StringBuilder text = new StringBuilder();
    for (int i = first; text.length() < length; i++) {
      text.append(WORDS.get(i % WORDS.size())).append(' ');
    }
    text.setLength(length);
    // Avoid blank texts, which nodes refuse.
    text.setCharAt(length - 1, '.');
    return text.toString();
  }

  /** Returns new messages of a client: one command, or an array. */
  String next(int client) {
    if (plan.linesPerRequest() == 1) {
      return command(client, client);
    }
    return IntStream.range(client, client + plan.linesPerRequest())
        .mapToObj(text -> command(client, text))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private String command(int client, int text) {
    return "{\"type\":\"chat\",\"id\":\""
        + ids.next()
        + "\",\"user\":\"bench"
        + client
        + "\",\"room\":\""
        + rooms.get(ThreadLocalRandom.current().nextInt(rooms.size()))
        + "\",\"text\":\""
        + texts.get(text % texts.size())
        + "\"}";
  }
}
