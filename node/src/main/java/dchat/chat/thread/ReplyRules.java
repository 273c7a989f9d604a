package dchat.chat.thread;

import dchat.chat.CommandBatch;
import dchat.chat.conversation.Place;
import dchat.chat.event.PersonalEvent;
import dchat.chat.message.MessageTables.Message;
import java.sql.SQLException;
import java.util.Optional;

/** The rules that put new messages into threads, and keep the summaries right. */
public final class ReplyRules {
  private final CommandBatch batch;
  private final ThreadTables tables;

  public ReplyRules(CommandBatch batch) {
    this.batch = batch;
    tables = batch.tables().threads();
  }

  /**
   * Returns the index of the root of the thread that the message with this id begins or is in.
   *
   * @param account the sender's, to tell messages with the same id in a direct conversation apart
   */
  Optional<Long> root(String id, Optional<Place> place, long account) throws SQLException {
    Optional<Long> named =
        place.isPresent() ? batch.messages().indexOf(place.get(), id, account) : Optional.empty();
    return named.isPresent()
        ? tables.position(named.get()).map(ThreadTables.Position::root).or(() -> named)
        : named;
  }

  /** Finds that root if the thread takes replies. */
  public Optional<Message> openRoot(String id, Optional<Place> place, long account)
      throws SQLException {
    Optional<Long> root = root(id, place, account);
    return root.isPresent() ? openRoot(root.get(), place.orElseThrow()) : Optional.empty();
  }

  /** A root that only former members may read takes no replies, because each reply quotes it. */
  public Optional<Message> openRoot(long index, Place place) throws SQLException {
    Optional<Message> root = batch.messages().shared(place, index);
    return root.isPresent() && (root.get().text().isPresent() || tables.hasReplies(index))
        ? root
        : Optional.empty();
  }

  /** Makes the message that was just stored a reply. */
  public void posted(Message root, boolean alsoInRoom, long index) throws SQLException {
    CommandBatch.Added added = batch.addedAt(index).orElseThrow();
    tables.attach(index, root.index(), alsoInRoom);
    tables.added(root.index(), added.place().id(), index);
    announce(added, root, !alsoInRoom);
  }

  /**
   * Updates a thread for the deletion that was just stored.
   *
   * @param root of the deleted reply, or the deleted root of a thread that stays
   */
  public void deleted(long root, long index) throws SQLException {
    CommandBatch.Added added = batch.addedAt(index).orElseThrow();
    tables.attach(index, root, true);
    tables.recount(root, added.place().id(), index);
    Optional<Message> found = batch.messages().shared(added.place(), root);
    if (found.isPresent()) {
      announce(added, found.get(), false);
    } else if (batch.messages().exists(added.place(), root)) {
      // Only some may read the root, so streams must read this event from the tables.
      batch.tell(new PersonalEvent.HistoryChanged(index, index));
    }
  }

  /** Gives the message that was just stored the present summary of its thread. */
  public void summaryChanged(long root, long index) throws SQLException {
    CommandBatch.Added added = batch.addedAt(index).orElseThrow();
    tables.touch(root, added.place().id(), index);
    ThreadSummary summary = tables.summary(root, index);
    Threading now =
        added.event().details().threading() instanceof Threading.Within reply
            ? new Threading.Within(root, reply.quote(), reply.threadOnly(), summary)
            : new Threading.Root(summary, false, false);
    batch.replaceLast(added.event().with(now));
  }

  private void announce(CommandBatch.Added added, Message root, boolean threadOnly)
      throws SQLException {
    ThreadSummary summary = tables.summary(root.index(), added.event().index());
    batch.replaceLast(
        added.event().with(new Threading.Within(root.index(), root.quoted(), threadOnly, summary)));
  }
}
