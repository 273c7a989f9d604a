package dchat.chat.message;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.Place;
import dchat.chat.event.ChatEvent;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Stores the messages that DChat itself writes in rooms. No mute or slow mode can stop them. */
public final class ClusterPosts {
  private ClusterPosts() {}

  /** Stores a message whose id begins with {@code kind}. */
  public static void post(
      CommandBatch batch, String kind, String text, List<String> marks, Place place, Moment now)
      throws SQLException {
    // With the time in it, nobody can use the id beforehand.
    String id = kind + "-" + now.index() + "-" + now.atMillis();
    long sender = batch.tables().accounts().clusterSender(now.index());
    batch.remember(id, now.index());
    var marked =
        new MessageDetails(Optional.empty(), OptionalLong.empty(), Map.of(), List.of(), marks);
    batch.addEvent(
        ChatEvent.fromCluster(id, place.where(), text, marked, now),
        place,
        Optional.of(new SessionRef(sender, 0)));
    for (String mark : marks) {
      batch.tables().mark(now.index(), mark);
    }
  }

  /** Returns a duration for such a message. */
  public static String inWords(long millis) {
    long seconds = Math.max(0, millis) / 1_000;
    if (seconds < 120) {
      return seconds + " seconds";
    }
    return seconds < 7_200 ? seconds / 60 + " minutes" : seconds / 3_600 + " hours";
  }
}
