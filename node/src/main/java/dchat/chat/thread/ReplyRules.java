package dchat.chat.thread;

import dchat.chat.CommandBatch;
import dchat.chat.conversation.Place;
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
   * Finds the root of the thread that the message with this id begins or is in, even if it is
   * deleted.
   *
   * @param account the sender's, to tell messages with the same id in a direct conversation apart
   */
  Optional<Message> root(String id, Place place, long account) throws SQLException {
    Optional<Message> named = batch.message(id, place, account);
    Optional<ThreadTables.Position> position =
        named.isPresent() ? tables.position(named.get().index()) : Optional.empty();
    return position.isPresent()
        ? batch.tables().messages().find(position.get().root(), place)
        : named;
  }

  /**
   * The same if the thread takes replies. A root that only former members may read doesn't, because
   * each reply quotes it.
   */
  public Optional<Message> openRoot(String id, Optional<Place> place, long account)
      throws SQLException {
    Optional<Message> root = place.isPresent() ? root(id, place.get(), account) : Optional.empty();
    return root.isPresent() && isOpen(root.get(), place.get()) ? root : Optional.empty();
  }

  /** Returns whether a root takes replies. */
  public boolean isOpen(Message root, Place place) throws SQLException {
    return !batch.tables().rooms().isSecret(place, root.index())
        && (root.text().isPresent() || tables.hasReplies(root.index()));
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
    Optional<Message> found = batch.tables().messages().find(root, added.place());
    if (found.isPresent()) {
      announce(added, found.get(), false);
    }
  }

  private void announce(CommandBatch.Added added, Message root, boolean threadOnly)
      throws SQLException {
    ThreadSummary summary = tables.summary(root.index(), added.event().index());
    batch.replaceLast(
        added.event().with(new Threading.Within(root.index(), root.quoted(), threadOnly, summary)));
  }
}
