package dchat.chat;

import dchat.chat.MessageTables.Message;
import dchat.chat.PersonalEvent.Direct;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.MemberCommand.SendDirect;
import dchat.chat.command.ModerationCommand.Recover;
import dchat.chat.command.RequestIds;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** The rules for new messages, in rooms and between two people. */
final class PostingRules {
  private final CommandBatch batch;
  private final MessageTables tables;

  PostingRules(CommandBatch batch) {
    this.batch = batch;
    tables = batch.tables().conversations();
  }

  /** The files of a new message, and what distinguishes it from another one with the same id. */
  record Attached(List<SharedFile> files, String content, Optional<Reason> obstacle) {
    static Attached nothing(String content) {
      return new Attached(List.of(), content, Optional.empty());
    }
  }

  /**
   * @param session the sender's session; empty for a guest
   */
  ChatResult post(Chat message, Optional<SessionRef> session, Moment now) throws SQLException {
    return post(message, session, Attached.nothing(content(message)), now);
  }

  ChatResult post(Chat message, Optional<SessionRef> session, Attached attached, Moment now)
      throws SQLException {
    Optional<Message> answered = answeredBy(message);
    Optional<Reason> obstacle =
        batch
            .permissions()
            .refusal(message, session, now.atMillis())
            .or(() -> obstacle(message, answered));
    if (obstacle.isEmpty() && isTooSoon(message, session, now.atMillis())) {
      obstacle = Optional.of(Reason.SLOW_MODE);
    }
    return batch.once(
        message.id(),
        attached.content(),
        obstacle.or(attached::obstacle),
        now.index(),
        () -> add(message, session, details(answered, attached.files(), now), now));
  }

  /** Posts a message of a program without an account. It can be muted like a guest. */
  ChatResult postFromProgram(Chat message, Moment now) throws SQLException {
    return postFromProgram(message, List.of(), now);
  }

  /** The files aren't part of the content: a retry stores the same text in another file. */
  ChatResult postFromProgram(Chat message, List<SharedFile> files, Moment now) throws SQLException {
    var program = new Permissions.Person(message.user(), Optional.empty());
    return batch.once(
        message.id(),
        content(message),
        batch.permissions().restriction(program, Optional.of(message.room()), now.atMillis()),
        now.index(),
        () -> add(message, Optional.empty(), MessageDetails.NONE.with(files), now));
  }

  private Optional<Message> answeredBy(Chat message) throws SQLException {
    return message.replyTo().isPresent()
        ? batch.readableMessage(message.replyTo().get(), message.room())
        : Optional.empty();
  }

  private Optional<Reason> obstacle(Chat message, Optional<Message> answered) {
    return batch.hasRoom(message.room())
        ? obstacleToReply(message.replyTo(), answered)
        : Optional.of(Reason.UNKNOWN_ROOM);
  }

  private static Optional<Reason> obstacleToReply(
      Optional<String> replyTo, Optional<Message> answered) {
    return replyTo.isPresent() && answered.isEmpty()
        ? Optional.of(Reason.UNKNOWN_MESSAGE)
        : Optional.empty();
  }

  private boolean isTooSoon(Chat message, Optional<SessionRef> session, long atMillis)
      throws SQLException {
    long pauseMillis = 1_000L * batch.permissions().slowModeSeconds(message, session);
    if (pauseMillis == 0) {
      return false;
    }
    return batch.tables().rooms().hasPosted(message.room(), message.user(), atMillis - pauseMillis);
  }

  private void add(Chat message, Optional<SessionRef> session, MessageDetails details, Moment now)
      throws SQLException {
    batch.addEvent(
        new ChatEvent(
            now.index(),
            ChatEvent.Type.CHAT,
            message.id(),
            message.user(),
            message.room(),
            Optional.of(message.text()),
            now.atMillis(),
            ChatEvent.Standing.of(session),
            details),
        session);
  }

  /** Returns the details of a new message, and records which message it answers. */
  private MessageDetails details(Optional<Message> answered, List<SharedFile> files, Moment now)
      throws SQLException {
    if (answered.isEmpty()) {
      return MessageDetails.NONE.with(files);
    }
    tables.refer(now.index(), answered.get());
    return MessageDetails.about(answered.get().quoted()).with(files);
  }

  /**
   * Sends a direct message.
   *
   * @param refusal why the sender may not do that, for example because the session has ended
   */
  ChatResult send(SendDirect message, Optional<Reason> refusal, Moment now) throws SQLException {
    return send(message, refusal, Attached.nothing(content(message)), now);
  }

  ChatResult send(SendDirect message, Optional<Reason> refusal, Attached attached, Moment now)
      throws SQLException {
    long from = message.session().account();
    Optional<Account> to = batch.account(message.to());
    Optional<Message> answered =
        message.replyTo().isPresent()
            ? batch.directMessage(message.replyTo().get(), from, message.to())
            : Optional.empty();
    return batch.once(
        RequestIds.direct(from, message.id()),
        attached.content(),
        refusal
            .or(attached::obstacle)
            .or(() -> to.isEmpty() ? Optional.of(Reason.UNKNOWN_ACCOUNT) : Optional.empty())
            .or(() -> obstacleToReply(message.replyTo(), answered)),
        now.index(),
        () -> {
          String fromName = batch.account(from).orElseThrow().name();
          batch.addEvent(
              new Direct(
                  now.index(),
                  Direct.Type.MESSAGE,
                  message.id(),
                  new PersonalEvent.Parties(from, fromName, message.to(), to.orElseThrow().name()),
                  Optional.of(message.text()),
                  now.atMillis(),
                  details(answered, attached.files(), now)));
        });
  }

  /**
   * Posts a message of the past, whatever its author may do now. Only administrators may do that.
   */
  ChatResult recover(Actor actor, Recover command, Moment now) throws SQLException {
    if (actor.account().isPresent()) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    // Retention begins with a room's oldest message, and would wait for a time in the future.
    long latest = batch.hasVerifiedReplicas() ? now.atMillis() : Long.MAX_VALUE;
    var written = new Moment(now.index(), Math.min(command.writtenAtMillis(), latest));
    ChatResult result = recover(command, command.replyTo(), written);
    // The text is worth having even if the message that it answers is gone.
    return result instanceof Rejected && command.replyTo().isPresent()
        ? recover(command, Optional.empty(), written)
        : result;
  }

  private ChatResult recover(Recover command, Optional<String> replyTo, Moment written)
      throws SQLException {
    Optional<SessionRef> author =
        command.member()
            ? batch.accounts().named(command.user()).map(found -> new SessionRef(found.id(), 0))
            : Optional.empty();
    if (command.room().isPresent()) {
      var message =
          new Chat(command.id(), command.user(), command.text(), command.room().get(), replyTo);
      boolean roomFits = batch.room(message.room()).filter(room -> fits(room, command)).isPresent();
      Optional<Message> answered = answeredBy(message);
      return batch.once(
          message.id(),
          content(message),
          roomFits ? obstacleToReply(replyTo, answered) : Optional.of(Reason.UNKNOWN_ROOM),
          written.index(),
          () -> add(message, author, details(answered, List.of(), written), written));
    }
    Optional<Long> to = command.recipient().flatMap(batch.accounts()::named).map(Account::id);
    if (author.isEmpty() || to.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    var message = new SendDirect(command.id(), author.get(), to.get(), command.text(), replyTo);
    return send(message, Optional.empty(), written);
  }

  /** A room of the same name may belong to other people, who mustn't read a private message. */
  private boolean fits(Room room, Recover command) {
    if (!command.hidden()) {
      return !room.isPrivate();
    }
    List<Long> readers =
        command.readers().stream()
            .flatMap(name -> batch.accounts().named(name).stream())
            .map(Account::id)
            .toList();
    // A room without members is being imported, and may become public.
    return room.settings()
        .members()
        .filter(members -> !members.isEmpty() && readers.containsAll(members))
        .isPresent();
  }

  /**
   * Returns everything except the id. Doesn't depend on the encoding, because a retry may arrive
   * through a node with a different version. Unambiguous, because names contain no NUL and the text
   * comes last.
   */
  private static String content(Chat message) {
    String kind = message.replyTo().map(id -> "reply\0" + id + '\0').orElse("chat\0");
    return kind + message.user() + '\0' + message.room() + '\0' + message.text();
  }

  private static String content(SendDirect message) {
    String kind = message.replyTo().map(id -> "reply\0" + id + '\0').orElse("dm\0");
    return kind + message.to() + '\0' + message.text();
  }
}
