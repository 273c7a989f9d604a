package dchat.chat.thread;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.attention.PreferenceChanges;
import dchat.chat.command.AttentionCommand.FollowThread;
import dchat.chat.command.AttentionCommand.ReadThread;
import dchat.chat.command.AttentionCommand.ReadThreads;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Sent;
import dchat.chat.conversation.Place;
import dchat.chat.mail.MailRules;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The rules for who follows a thread, and how far they have read it. The caller has checked the
 * session, and that the account can see the conversation.
 */
public class FollowerRules {
  private final CommandBatch batch;
  protected final FollowerTables tables;

  public FollowerRules(CommandBatch batch) {
    this.batch = batch;
    tables = batch.tables().threads().followers();
  }

  /**
   * Called after a reply was posted or edited, and its mentions were stored.
   *
   * @return the followers that it reaches, whether or not they may read it
   */
  public List<Long> written(CommandBatch.Added added, long reply, long root) throws SQLException {
    long index = added.event().index();
    tables.addMentioned(root, reply, index);
    if (reply == index) {
      tables.addStarters(starters(), root, added.place().id(), index - 1);
      tables.follow(root, added.author(), index);
      tables.deliver(root, reply, added.author());
    }
    return tables.reachedBy(reply);
  }

  /** Called after a message was recovered. A reply gives its thread followers, but isn't unread. */
  public void recovered(long message) throws SQLException {
    Optional<ThreadTables.Position> position = batch.tables().threads().position(message);
    if (position.isPresent()) {
      CommandBatch.Added added = batch.addedAt(message).orElseThrow();
      tables.addStarters(starters(), position.get().root(), added.place().id(), message);
      tables.followUnlessLeft(position.get().root(), added.author(), message);
    }
  }

  /** Returns the query for the accounts that follow a thread from its first reply on. */
  protected String starters() {
    return FollowerTables.STARTERS;
  }

  public ChatResult follow(FollowThread command, Moment now) throws SQLException {
    long account = command.session().account();
    OptionalLong root = root(command, command.messageId());
    if (root.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_THREAD);
    }
    return PreferenceChanges.accept(
        batch,
        command.following()
            ? tables.follow(root.getAsLong(), account, now.index())
            : tables.leave(root.getAsLong(), account, now.index()),
        account,
        now);
  }

  public ChatResult read(ReadThread command, Moment now) throws SQLException {
    long account = command.session().account();
    OptionalLong root = root(command, command.messageId());
    if (root.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_THREAD);
    }
    long marker = Math.min(command.marker(), now.index());
    boolean hadItems =
        batch.tables().activity().readThread(account, root.getAsLong(), marker, command.seen());
    boolean isChanged = tables.read(root.getAsLong(), account, marker) || hadItems;
    if (isChanged) {
      new MailRules(batch).readThread(account, now);
    }
    return PreferenceChanges.accept(batch, isChanged, account, now);
  }

  /** Returns false if nothing was unread. */
  public boolean readAll(ReadThreads command, Moment now) throws SQLException {
    long account = command.session().account();
    long marker = Math.min(command.marker(), now.index());
    boolean hadItems = batch.tables().activity().readThreads(account, marker);
    return tables.readAll(account, marker) || hadItems;
  }

  /** Returns false unless this index stands for an unread thread in the account's activity. */
  public boolean readItem(long account, long item) throws SQLException {
    return tables.readItem(account, item);
  }

  /** Only followed threads can be unread, so the account follows this one from now on. */
  public ChatResult markUnread(long account, long root, long reply, Moment now)
      throws SQLException {
    if (!batch.tables().messages().mayRead(root, account)) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    tables.follow(root, account, now.index());
    tables.unreadFrom(root, account, reply, now.index());
    batch.tables().activity().unreadInThread(account, root, reply);
    return PreferenceChanges.accept(batch, true, account, now);
  }

  private OptionalLong root(Sent.InConversation command, String id) throws SQLException {
    long account = command.session().account();
    Optional<Place> place = batch.place(command.conversation(), account);
    Optional<Long> root = new ReplyRules(batch).root(id, place, account);
    return root.isPresent()
            && batch.messages().exists(place.orElseThrow(), root.get())
            && batch.tables().messages().mayRead(root.get(), account)
        ? OptionalLong.of(root.get())
        : OptionalLong.empty();
  }
}
