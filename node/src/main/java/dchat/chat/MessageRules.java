package dchat.chat;

import dchat.chat.MessageTables.Message;
import dchat.chat.PersonalEvent.Direct;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Conversation;
import dchat.chat.command.MemberCommand;
import dchat.chat.command.MemberCommand.DeleteDirect;
import dchat.chat.command.MemberCommand.DeleteMessage;
import dchat.chat.command.MemberCommand.EditMessage;
import dchat.chat.command.MemberCommand.MoveMarker;
import dchat.chat.command.MemberCommand.Pin;
import dchat.chat.command.MemberCommand.React;
import dchat.chat.command.MemberCommand.RestrictPins;
import dchat.chat.command.RequestIds;
import dchat.chat.command.SessionRef;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The rules for changing and deleting messages, and for read markers. The caller has already
 * checked the session.
 */
final class MessageRules {
  /** A message has at most this many different emoji. */
  static final int MAX_EMOJI = 20;

  private final CommandBatch batch;
  private final MessageTables tables;

  MessageRules(CommandBatch batch) {
    this.batch = batch;
    tables = batch.tables().conversations();
  }

  ChatResult deleteMessage(DeleteMessage command, Account author, Moment now) throws SQLException {
    Optional<Message> found = batch.message(command.messageId(), command.room());
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    Message message = found.get();
    if (!message.isOf(author) && !batch.permissions().mayModerate(command.room(), author)) {
      return new Rejected(Reason.NOT_YOURS);
    }
    if (message.text().isEmpty()) {
      return new Accepted(message.index(), true);
    }
    tables.deleteText(message.index());
    batch.addEvent(
        new ChatEvent(
            now.index(),
            ChatEvent.Type.MESSAGE_DELETE,
            "delete-" + now.index(),
            author.name(),
            command.room(),
            Optional.of(command.messageId()),
            now.atMillis(),
            ChatEvent.Standing.MEMBER),
        Optional.of(command.session()));
    return new Accepted(now.index(), false);
  }

  /** Succeeds if the message is already deleted, because the request may be a repetition. */
  ChatResult deleteDirect(DeleteDirect command, Account author, Moment now) throws SQLException {
    OptionalLong sent = batch.accepted(RequestIds.direct(author.id(), command.messageId()));
    if (sent.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    if (tables.direct(sent.getAsLong(), author.id(), command.to()).isEmpty()) {
      return new Accepted(now.index(), true);
    }
    tables.deleteDirect(sent.getAsLong());
    batch.addEvent(
        new Direct(
            now.index(),
            Direct.Type.DELETE,
            command.messageId(),
            parties(author, command.to()),
            Optional.of(command.messageId()),
            now.atMillis(),
            MessageDetails.NONE));
    return new Accepted(now.index(), false);
  }

  ChatResult change(MemberCommand.Change command, Account author, Moment now) throws SQLException {
    var change =
        new Change(author, command.session(), command.conversation(), now.index(), now.atMillis());
    return switch (command) {
      case EditMessage edit -> edit(edit, change);
      case React react -> react(react, change);
      case Pin pin -> pin(pin, change);
      case RestrictPins restrict -> restrictPins(restrict, now.index());
    };
  }

  private ChatResult edit(EditMessage command, Change change) throws SQLException {
    Account author = change.author();
    long index = change.index();
    Optional<Message> found = readable(change, command.messageId());
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    Message message = found.get();
    if (!message.isOf(author)) {
      return new Rejected(Reason.NOT_YOURS);
    }
    if (message.text().equals(Optional.of(command.text()))) {
      return new Accepted(index, true);
    }
    tables.edit(message, command.text(), index, change.atMillis());
    Optional<String> text = Optional.of(command.text());
    var quote = MessageDetails.Quote.of(message.id(), message.author(), text);
    addEvent(change, ChatEvent.Type.MESSAGE_EDIT, Direct.Type.EDIT, message, text, quote);
    return new Accepted(index, false);
  }

  private ChatResult react(React command, Change change) throws SQLException {
    long author = change.author().id();
    long index = change.index();
    Optional<Message> found = readable(change, command.messageId());
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    Message message = found.get();
    String emoji = command.emoji();
    if (command.added() && tables.countOtherEmoji(message.index(), emoji) >= MAX_EMOJI) {
      return new Rejected(Reason.TOO_MANY_REACTIONS);
    }
    boolean changed =
        command.added()
            ? tables.addReaction(message.index(), emoji, author, index)
            : tables.deleteReaction(message.index(), emoji, author);
    if (changed) {
      addEvent(
          change,
          command.added() ? ChatEvent.Type.REACTION_ADD : ChatEvent.Type.REACTION_DELETE,
          command.added() ? Direct.Type.REACTION_ADD : Direct.Type.REACTION_DELETE,
          message,
          Optional.of(emoji),
          message.quoted());
    }
    return new Accepted(index, !changed);
  }

  private ChatResult pin(Pin command, Change change) throws SQLException {
    Optional<Message> found = readable(change, command.messageId());
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    Optional<Room> room = change.where().room().flatMap(batch::room);
    if (room.isPresent()
        && tables.isMarked(room.get().createdIndex(), RestrictPins.MARK)
        && !batch.permissions().mayModerate(room.get().name(), change.author())) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    return mark(found.get(), Pin.MARK, command.pinned(), change);
  }

  private ChatResult restrictPins(RestrictPins command, long index) throws SQLException {
    Optional<Room> room = command.conversation().room().flatMap(batch::room);
    return room.isEmpty()
        ? new Rejected(Reason.UNKNOWN_ROOM)
        : new Accepted(
            index,
            !tables.mark(
                room.get().createdIndex(), RestrictPins.MARK, command.restricted(), index));
  }

  /**
   * Changes a property of a message that is either there or not. Its name is the same in the tables
   * and in the API.
   */
  private ChatResult mark(Message message, String name, boolean added, Change change)
      throws SQLException {
    boolean changed = tables.mark(message.index(), name, added, change.index());
    if (changed) {
      addEvent(
          change,
          ChatEvent.Type.MESSAGE_CHANGE,
          Direct.Type.CHANGE,
          message,
          Optional.of("{\"%s\":%s}".formatted(name, added)),
          message.quoted());
    }
    return new Accepted(change.index(), !changed);
  }

  /** Returns a message if the author of the change can see it and it isn't deleted. */
  private Optional<Message> readable(Change change, String messageId) throws SQLException {
    Optional<Message> found =
        switch (change.where()) {
          case Conversation.InRoom(String room) -> batch.readableMessage(messageId, room);
          case Conversation.With(long partner, String name) ->
              batch.directMessage(messageId, change.author().id(), partner);
        };
    return found.filter(message -> message.text().isPresent());
  }

  /** A change of a message: who makes it, where and when. */
  private record Change(
      Account author, SessionRef session, Conversation where, long index, long atMillis) {}

  /** Records the change as an event of the conversation that contains the message. */
  private void addEvent(
      Change change,
      ChatEvent.Type inRoom,
      Direct.Type direct,
      Message message,
      Optional<String> text,
      MessageDetails.Quote quote)
      throws SQLException {
    long index = change.index();
    MessageDetails about = MessageDetails.about(quote);
    tables.refer(index, message);
    switch (change.where()) {
      case Conversation.InRoom(String room) ->
          batch.addEvent(
              new ChatEvent(
                  index,
                  inRoom,
                  "change-" + index,
                  change.author().name(),
                  room,
                  text,
                  change.atMillis(),
                  ChatEvent.Standing.MEMBER,
                  about),
              Optional.of(change.session()));
      case Conversation.With(long partner, String name) ->
          batch.addEvent(
              new Direct(
                  index,
                  direct,
                  "change-" + index,
                  parties(change.author(), partner),
                  text,
                  change.atMillis(),
                  about));
    }
  }

  /** The other account may be deleted. */
  private PersonalEvent.Parties parties(Account from, long to) {
    return new PersonalEvent.Parties(
        from.id(), from.name(), to, batch.account(to).map(Account::name).orElse(""));
  }

  ChatResult moveMarker(MoveMarker command, long index) throws SQLException {
    if (command.conversation() instanceof Conversation.InRoom(String room)
        && batch.room(room).isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    // A marker can't be beyond the last entry.
    long marker = Math.min(command.marker(), index);
    var moved =
        new PersonalEvent.MarkerMoved(
            index, command.session().account(), command.conversation(), marker);
    boolean further = tables.moveMarker(moved);
    if (further) {
      batch.tell(moved);
    }
    return new Accepted(index, !further);
  }
}
