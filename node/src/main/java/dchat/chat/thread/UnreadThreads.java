package dchat.chat.thread;

import dchat.chat.attention.ActivityHistory;
import dchat.chat.attention.UnreadIndexes;
import dchat.chat.command.Conversation;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.EventRows;
import dchat.chat.message.ConversationHistory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.generic.GenericType;

/** Counts what is unread in an account's threads. */
public final class UnreadThreads {

  /** So many unread threads are listed with the unread counts. */
  private static final int MAX_LISTED = 100;

  /**
   * The threads {@code t} that {@code :me} follows as {@code f} and may read, in active
   * conversations {@code c}.
   */
  static final String FOLLOWED =
      "chat_follower f JOIN chat_thread t ON t.root = f.root JOIN chat_conversation c ON c.id ="
          + " t.conversation WHERE f.account = :me AND f.since IS NOT NULL AND c.state = 'active'"
          + " AND "
          + Visibility.readable("f.root");

  /** An edit in a room's private period can hide a reply that has reached a follower. */
  private static final String LAST_IS_READABLE = Visibility.readable("f.last_reply");

  /** Whether a thread of {@link #FOLLOWED} is unread. */
  static final String IS_UNREAD = "f.last_reply > f.marker AND " + LAST_IS_READABLE;

  /**
   * Those of {@link #FOLLOWED} whose {@code f.last_reply} is an item of the account's activity. A
   * reply that mentions the account is an item anyway.
   */
  public static final String ITEMS =
      FOLLOWED
          + " AND f.last_reply > 0 AND NOT EXISTS (SELECT 1 FROM chat_activity y WHERE y.message ="
          + " f.last_reply AND y.account = :me) AND "
          + LAST_IS_READABLE;

  private static final String REPLIES =
      """
      SELECT f.root, (SELECT string_agg(CAST(log_index AS TEXT), ',') FROM (
        SELECT e.log_index FROM chat_event e
        WHERE e.thread = f.root AND e.log_index > f.marker AND e.log_index <= f.last_reply
          AND e.type = 'chat' AND e.text IS NOT NULL AND e.account IS DISTINCT FROM :me AND %s
          AND %s
        ORDER BY e.log_index DESC LIMIT :most) AS unread) AS replies
      FROM chat_follower f WHERE f.root IN (<roots>) AND f.account = :me AND f.last_reply > f.marker
      """
          .formatted(Visibility.readableMessage("e"), ThreadColumns.isForFollowers("e"));

  private UnreadThreads() {}

  /**
   * A thread with its unread counts.
   *
   * @param where as the reader names it
   * @param unread at most {@link ConversationHistory#MAX_UNREAD}
   * @param mentions the unread items of activity that are only in this thread
   */
  public record Entry(
      ChatEvent root, Conversation where, int unread, int mentions, UnreadIndexes indexes) {}

  /**
   * The threads in which something is unread.
   *
   * @param newest the latest first
   * @param items the number of unread items of activity in all of them
   */
  public record Overview(List<Entry> newest, int items) {}

  private record Mentioned(long root, int items, long last, String list) {}

  public static Overview of(Handle handle, long account) {
    Map<Long, Mentioned> mentioned = mentioned(handle, account);
    Map<Long, Long> lastByRoot = new HashMap<>();
    mentioned.values().forEach(thread -> lastByRoot.put(thread.root(), thread.last()));
    handle
        .createQuery(
            "SELECT f.root, f.last_reply FROM "
                + FOLLOWED
                + " AND "
                + IS_UNREAD
                + " ORDER BY f.last_reply DESC LIMIT :max")
        .bind("me", account)
        .bind("max", MAX_LISTED)
        .map((row, context) -> Map.entry(row.getLong(1), row.getLong(2)))
        .forEach(thread -> lastByRoot.merge(thread.getKey(), thread.getValue(), Math::max));
    if (lastByRoot.isEmpty()) {
      return new Overview(List.of(), 0);
    }
    List<Long> roots =
        lastByRoot.keySet().stream()
            .sorted(Comparator.<Long, Long>comparing(lastByRoot::get).reversed())
            .limit(MAX_LISTED)
            .toList();
    return new Overview(
        entries(handle, account, roots, mentioned),
        countItems(handle, account) + mentioned.values().stream().mapToInt(Mentioned::items).sum());
  }

  /** Counts the unread ones among {@link #ITEMS}. */
  public static int countItems(Handle handle, long account) {
    return handle
        .createQuery("SELECT count(*) FROM " + ITEMS + " AND f.last_reply > f.marker")
        .bind("me", account)
        .mapTo(Integer.class)
        .one();
  }

  private static Map<Long, Mentioned> mentioned(Handle handle, long account) {
    return handle
        .createQuery(ActivityHistory.UNREAD_BY_THREAD)
        .bind("me", account)
        .bind("most", ConversationHistory.MAX_UNREAD)
        .map(
            (row, context) ->
                new Mentioned(row.getLong(2), row.getInt(3), row.getLong(5), row.getString(6)))
        .collect(Collectors.toMap(Mentioned::root, thread -> thread));
  }

  /** Reads roots that the account may read, in this order. */
  static List<Entry> entries(Handle handle, long account, List<Long> roots) {
    return roots.isEmpty()
        ? List.of()
        : entries(handle, account, roots, mentioned(handle, account));
  }

  private static List<Entry> entries(
      Handle handle, long account, List<Long> roots, Map<Long, Mentioned> mentioned) {
    Map<Long, String> replies =
        handle
            .createQuery(REPLIES)
            .bind("me", account)
            .bind("most", ConversationHistory.MAX_UNREAD)
            .bindList("roots", roots)
            .setMapKeyColumn("root")
            .setMapValueColumn("replies")
            .collectInto(new GenericType<Map<Long, String>>() {});
    record Found(ChatEvent root, Conversation where) {}
    Map<Long, Found> messages =
        handle
            .createQuery(
                EventRows.MESSAGES + " WHERE log_index IN (<roots>) AND " + Visibility.READABLE)
            .bind("me", account)
            .bindList("roots", roots)
            .map(
                (row, context) ->
                    new Found(EventRows.read(row), EventRows.conversation(row, account)))
            .collect(Collectors.toMap(found -> found.root().index(), found -> found));
    return roots.stream()
        .filter(messages::containsKey)
        .map(
            root -> {
              Mentioned mentions = mentioned.getOrDefault(root, new Mentioned(root, 0, 0, null));
              var indexes = UnreadIndexes.parse(replies.get(root), mentions.list());
              int unread = Math.max(indexes.messages().size(), indexes.mentions().size());
              Found found = messages.get(root);
              return new Entry(found.root(), found.where(), unread, mentions.items(), indexes);
            })
        .toList();
  }
}
