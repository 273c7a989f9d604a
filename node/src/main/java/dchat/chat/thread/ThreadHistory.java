package dchat.chat.thread;

import dchat.chat.Page;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.Conversation;
import dchat.chat.command.RequestIds;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Reads the replies of a thread, and the threads that an account follows. Each result is
 * consistent. All methods block on the disk and may be called from any thread.
 */
public final class ThreadHistory {
  private final ReadOnlyJdbi reading;

  public ThreadHistory(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * A page of a thread.
   *
   * @param marker how far the reader has read the thread; 0 if never
   */
  public record Replies(ChatEvent root, Page<ChatEvent> page, long marker) {}

  /**
   * Returns replies of the thread that the message with this id begins or is in, newest last.
   *
   * @param account the reader's; empty for a guest
   * @return empty if the reader can't read such a message
   */
  public Optional<Replies> replies(
      OptionalLong account, Conversation where, String id, PageRequest request) {
    long me = account.orElse(0);
    return reading.inTransaction(
        handle ->
            Visibility.find(handle, where, me)
                .flatMap(
                    conversation ->
                        root(handle, conversation, requestIds(where, id, me), me)
                            .map(root -> replies(handle, conversation, root, me, request))));
  }

  private static List<String> requestIds(Conversation where, String id, long me) {
    return where.room().isPresent()
        ? List.of(id)
        : Stream.concat(Stream.of(me), where.partners().stream().map(Conversation.With::partner))
            .map(sender -> RequestIds.direct(sender, id))
            .toList();
  }

  /** Prefers the reader's own message, as the rules do. */
  private static Optional<ChatEvent> root(
      Handle handle, long conversation, List<String> requests, long me) {
    return handle
        .createQuery(
            EventRows.MESSAGES
                + " WHERE log_index = (SELECT coalesce(e.thread, e.log_index) FROM chat_accepted a"
                + " JOIN chat_event e ON e.log_index = a.log_index WHERE a.id IN (<requests>) AND"
                + " e.conversation + 0 = :id AND e.type = 'chat' ORDER BY e.account <> :me,"
                + " e.account LIMIT 1) AND "
                + Visibility.READABLE)
        .bindList("requests", requests)
        .bind("id", conversation)
        .bind("me", me)
        .map((row, context) -> EventRows.read(row))
        .findOne();
  }

  /**
   * Whoever may read a root may read its replies, see {@link ThreadTables#detachPrivateReplies}.
   */
  private static Replies replies(
      Handle handle, long conversation, ChatEvent root, long me, PageRequest request) {
    Query query =
        handle
            .createQuery(
                EventRows.PAGE
                    + " WHERE thread = :root AND type = 'chat' AND "
                    + Visibility.READABLE
                    + request.condition())
            .bind("me", me)
            .bind("id", conversation)
            .bind("root", root.index())
            .bind("index", request.index());
    Page<ChatEvent> page =
        PublicHistory.readPage(query, request.limit(), EventRows.pageReader(), ChatEvent::weight);
    long marker =
        handle
            .select(
                "SELECT marker FROM chat_follower WHERE root = ? AND account = ?", root.index(), me)
            .mapTo(Long.class)
            .findOne()
            .orElse(0L);
    return new Replies(
        withFollowing(handle, conversation, root, me), request.newestLast(page), marker);
  }

  /**
   * Tells whether the next reply to a message would reach the reader. Followers are stored with the
   * first reply, but not with a page's round or notice.
   */
  private static ChatEvent withFollowing(
      Handle handle, long conversation, ChatEvent root, long me) {
    Optional<Threading.Root> known =
        root.details().threading() instanceof Threading.Root thread
            ? Optional.of(thread)
            : Optional.empty();
    if (known.filter(Threading.Root::following).isPresent()) {
      return root;
    }
    long index = root.index();
    boolean following =
        handle
            .select(
                "SELECT 1 FROM chat_account a LEFT JOIN chat_follower f ON f.root = ? AND f.account"
                    + " = a.id WHERE a.id = ? AND (f.since IS NOT NULL OR coalesce(f.has_left, 0) ="
                    + " 0 AND a.id IN ("
                    + FollowerTables.STARTERS
                    + "))",
                index,
                me,
                index,
                index,
                conversation)
            .mapTo(Integer.class)
            .findOne()
            .isPresent();
    return root.with(
        new Threading.Root(
            known.map(Threading.Root::summary).orElse(ThreadSummary.empty(0)),
            following,
            known.filter(Threading.Root::hasNewReplies).isPresent()));
  }

  /**
   * Returns the threads with replies that an account follows, the latest reply first.
   *
   * @param before returns only those whose last reply is older than this index
   */
  public Page<UnreadThreads.Entry> followed(
      long account, long before, int limit, boolean onlyUnread) {
    return reading.inTransaction(
        handle -> {
          List<Long> roots =
              handle
                  .createQuery(
                      "SELECT t.root FROM "
                          + UnreadThreads.FOLLOWED
                          + " AND t.replies > 0 AND t.last_reply < :before"
                          + (onlyUnread ? " AND " + UnreadThreads.IS_UNREAD : "")
                          + " ORDER BY t.last_reply DESC LIMIT :max")
                  .bind("me", account)
                  .bind("before", before)
                  .bind("max", limit + 1)
                  .mapTo(Long.class)
                  .list();
          Page<Long> page = Page.of(roots, limit);
          return new Page<>(UnreadThreads.entries(handle, account, page.items()), page.more());
        });
  }
}
