package dchat.chat.message;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.Conversation;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.MessageCommand.Pin;
import dchat.chat.command.MessageCommand.React;
import dchat.chat.command.MessageCommand.RestrictPins;
import dchat.chat.command.RequestIds;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.PosterRules;
import dchat.chat.conversation.Room;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PersonalEvent;
import dchat.chat.message.MessageTables.Message;
import dchat.chat.moderation.AuditLog;
import dchat.chat.thread.ReplyRules;
import dchat.chat.thread.ThreadTables;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The rules for changing and deleting messages, and for read markers. The caller has already
 * checked the session.
 */
public class MessageRules {
  /** A message has at most this many different emoji. */
  public static final int MAX_EMOJI = 20;

  private final CommandBatch batch;
  private final MessageTables tables;

  public MessageRules(CommandBatch batch) {
    this.batch = batch;
    tables = batch.tables().messages();
  }

  /** Deletes the text of a message in a room. Its place in the history stays. */
  public ChatResult deleteMessage(DeleteMessage command, Account author, Moment now)
      throws SQLException {
    Optional<Room> room = batch.room(command.room());
    // Deleting shows nothing of a message, so authors and moderators needn't be able to read it.
    Optional<Message> found =
        room.isPresent()
            ? batch.messages().unchecked(Place.of(room.get()), command.messageId(), 0)
            : Optional.empty();
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    Message message = found.get();
    if (!message.isOf(author) && !batch.permissions().mayModerate(room.get(), author)) {
      return new Rejected(Reason.NOT_YOURS);
    }
    if (message.text().isEmpty()) {
      return new Accepted(message.index(), true);
    }
    if (!message.isOf(author)) {
      batch.audit(author, deletion(message, room.get()), now);
    }
    tables.deleteText(message.index());
    batch.tables().hooks().forgetThread(message.index());
    if (batch.tables().threads().summary(message.index(), 0).state().isPresent()) {
      batch.tables().threads().recount(message.index(), room.get().createdIndex(), now.index());
    }
    return deleted(new Change(author, Place.of(room.get()), message, now), rootOf(message));
  }

  /**
   * Only the room's former members may learn who wrote while it was private. The author's export
   * has the entry, so it mustn't show a name that the room got after they lost it.
   */
  private AuditLog.Act deletion(Message message, Room room) throws SQLException {
    boolean isSecret =
        room.isPrivate() || batch.tables().rooms().isSecret(Place.of(room), message.index());
    boolean isLost = message.account() != 0 && !Place.of(room).isReadBy(message.account());
    boolean isOwn =
        batch.ruleSet().auditsValues()
            && batch
                .tables()
                .accounts()
                .placeholder(ChatSyntax.CLUSTER_SENDER)
                .equals(Optional.of(message.account()));
    String account = isOwn ? ChatSyntax.CLUSTER_SENDER : batch.auditedName(message.account());
    return new AuditLog.Act(
        "delete-message",
        message.account(),
        message.account() == 0 ? "~" + message.author() : account,
        isLost ? tables.roomThen(message.index()) : room.name(),
        Optional.of(room).filter(any -> isSecret));
  }

  /** Succeeds if the message is already deleted, because the request may be a repetition. */
  public ChatResult deleteDirect(Conversation where, String messageId, Account author, Moment now)
      throws SQLException {
    OptionalLong sent = batch.accepted(RequestIds.direct(author.id(), messageId));
    if (sent.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    Optional<Place> place = batch.place(where, author.id());
    Optional<Message> message =
        place.isPresent() ? tables.find(sent.getAsLong(), place.get()) : Optional.empty();
    if (message.isEmpty() || message.get().text().isEmpty()) {
      return isElsewhere(sent.getAsLong())
          ? new Rejected(Reason.UNKNOWN_MESSAGE)
          : new Accepted(now.index(), true);
    }
    long index = message.get().index();
    Optional<Long> ownRoot = rootOf(message.get());
    boolean isRoot = batch.tables().threads().hasEvents(index);
    if (batch.ruleSet().keepsPlaceOfDeletedDirects()) {
      tables.deleteDirectText(index);
    } else if (isRoot) {
      tables.deleteDirectRoot(index);
    } else {
      tables.deleteDirect(index);
    }
    Optional<Long> root = isRoot ? Optional.of(index) : ownRoot;
    return deleted(new Change(author, place.get(), message.get(), now), root);
  }

  /** Returns whether another conversation has a message that the named one lacks. */
  protected boolean isElsewhere(long message) throws SQLException {
    return tables.isThere(message);
  }

  private Optional<Long> rootOf(Message reply) throws SQLException {
    return batch.tables().threads().position(reply.index()).map(ThreadTables.Position::root);
  }

  /**
   * @param root of the thread that the deletion concerns
   */
  private ChatResult deleted(Change change, Optional<Long> root) throws SQLException {
    addEvent(
        change,
        ChatEvent.Type.MESSAGE_DELETE,
        "delete-",
        change.message().id(),
        MessageDetails.NONE);
    if (root.isPresent()) {
      new ReplyRules(batch).deleted(root.get(), change.index());
    }
    return new Accepted(change.index(), false);
  }

  public ChatResult change(MessageCommand.Change command, Account author, Moment now)
      throws SQLException {
    return switch (command) {
      case EditMessage edit ->
          change(edit, edit.messageId(), author, now, change -> edit(edit, change));
      case React react ->
          change(react, react.messageId(), author, now, change -> react(react, change));
      case Pin pin -> change(pin, pin.messageId(), author, now, change -> pin(pin, change));
      case RestrictPins restrict -> restrictPins(restrict, author, now);
    };
  }

  /** A change of a message: who makes it, where and when. */
  private record Change(Account author, Place place, Message message, Moment now) {
    long index() {
      return now.index();
    }
  }

  private interface Rule {
    ChatResult apply(Change change) throws SQLException;
  }

  /** Runs a rule if the author of the change can see the message and it isn't deleted. */
  private ChatResult change(
      MessageCommand.Change command, String messageId, Account author, Moment now, Rule rule)
      throws SQLException {
    Optional<Place> place = batch.place(command.conversation(), author.id());
    Optional<Message> message = batch.messages().quotable(place, messageId, author.id());
    return message.isPresent()
        ? rule.apply(new Change(author, place.orElseThrow(), message.get(), now))
        : new Rejected(Reason.UNKNOWN_MESSAGE);
  }

  private ChatResult edit(EditMessage command, Change change) throws SQLException {
    Message message = change.message();
    if (!message.isOf(change.author())) {
      return new Rejected(Reason.NOT_YOURS);
    }
    Optional<String> text = Optional.of(command.text());
    if (message.text().equals(text)) {
      return new Accepted(change.index(), true);
    }
    if (isRestricted(change) && isInRoom(message)) {
      return new Rejected(Reason.POSTING_RESTRICTED);
    }
    tables.edit(message, command.text(), change.index(), change.now().atMillis());
    addEvent(
        change,
        ChatEvent.Type.MESSAGE_EDIT,
        command.text(),
        MessageDetails.Quote.of(message.id(), message.author(), text));
    return new Accepted(change.index(), false);
  }

  private ChatResult react(React command, Change change) throws SQLException {
    long author = change.author().id();
    Message message = change.message();
    String emoji = command.emoji();
    if (command.added() && tables.countOtherEmoji(message.index(), emoji) >= MAX_EMOJI) {
      return new Rejected(Reason.TOO_MANY_REACTIONS);
    }
    boolean changed =
        command.added()
            ? tables.addReaction(message.index(), emoji, author, change.index())
            : tables.deleteReaction(message.index(), emoji, author);
    if (changed) {
      addEvent(
          change,
          command.added() ? ChatEvent.Type.REACTION_ADD : ChatEvent.Type.REACTION_DELETE,
          emoji,
          message.quoted());
    }
    return new Accepted(change.index(), !changed);
  }

  private ChatResult pin(Pin command, Change change) throws SQLException {
    Optional<Room> room = change.place().where().room().flatMap(batch::room);
    if (room.isPresent()
        && tables.isMarked(room.get().createdIndex(), RestrictPins.MARK)
        && !batch.permissions().mayModerate(room.get(), change.author())) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    return isRestricted(change)
        ? new Rejected(Reason.POSTING_RESTRICTED)
        : mark(Pin.MARK, command.pinned(), change);
  }

  /** Returns whether the author of a change may not post in its room. */
  private boolean isRestricted(Change change) throws SQLException {
    Optional<Room> room = change.place().where().room().flatMap(batch::room);
    return room.isPresent()
        && new PosterRules(batch)
            .refusal(room.get(), Optional.of(change.author().id()))
            .isPresent();
  }

  private boolean isInRoom(Message message) throws SQLException {
    return batch
        .tables()
        .threads()
        .position(message.index())
        .filter(ThreadTables.Position::threadOnly)
        .isEmpty();
  }

  private ChatResult restrictPins(RestrictPins command, Account by, Moment now)
      throws SQLException {
    Optional<Room> room = command.conversation().room().flatMap(batch::room);
    if (room.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    boolean changed =
        tables.mark(
            room.get().createdIndex(), RestrictPins.MARK, command.restricted(), now.index());
    if (changed) {
      String change = room.get().name() + " pins-restricted=" + command.restricted();
      batch.audit(by, AuditLog.Act.of("room", change).in(room.get()), now);
    }
    return new Accepted(now.index(), !changed);
  }

  /**
   * Changes a property of a message that is either there or not. Its name is the same in the tables
   * and in the API.
   */
  private ChatResult mark(String name, boolean added, Change change) throws SQLException {
    boolean changed = tables.mark(change.message().index(), name, added, change.index());
    if (changed) {
      addEvent(
          change,
          ChatEvent.Type.MESSAGE_CHANGE,
          "{\"%s\":%s}".formatted(name, added),
          change.message().quoted());
    }
    return new Accepted(change.index(), !changed);
  }

  /** Records an event that refers to the message. */
  private void addEvent(Change change, ChatEvent.Type type, String text, MessageDetails.Quote quote)
      throws SQLException {
    tables.refer(change.index(), change.message().index());
    addEvent(change, type, "change-", text, MessageDetails.about(quote));
  }

  private void addEvent(
      Change change, ChatEvent.Type type, String idPrefix, String text, MessageDetails details)
      throws SQLException {
    batch.addEvent(
        new ChatEvent(
            change.index(),
            type,
            idPrefix + change.index(),
            change.author().name(),
            change.place().where(),
            Optional.of(text),
            change.now().atMillis(),
            ChatEvent.Standing.MEMBER,
            details),
        change.place(),
        Optional.of(new SessionRef(change.author().id(), 0)));
  }

  public ChatResult moveMarker(MoveMarker command, long index) throws SQLException {
    long account = command.session().account();
    Conversation where = command.conversation();
    Optional<Place> place = batch.placeToOpen(where, account, index);
    if (place.isEmpty()) {
      // A group without messages has nothing to read.
      return where.room().isPresent()
          ? new Rejected(Reason.UNKNOWN_ROOM)
          : new Accepted(index, true);
    }
    // A marker can't be beyond the last entry.
    var moved =
        new PersonalEvent.MarkerMoved(
            index, account, place.get().where(), Math.min(command.marker(), index));
    boolean further = batch.tables().memberships().moveMarker(place.get(), moved);
    if (further) {
      batch.tell(moved);
    }
    return new Accepted(index, !further);
  }
}
