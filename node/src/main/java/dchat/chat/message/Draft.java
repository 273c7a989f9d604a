package dchat.chat.message;

import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Conversation;
import dchat.chat.command.MessageCommand.DirectMessage;
import dchat.chat.command.RequestIds;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.command.ThreadRef;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A new message, whichever command has brought it.
 *
 * @param user the author's name in a room; a direct message gets the name of its account
 * @param session empty for a guest or a program
 * @param text may be blank if there are uploads
 * @param replyTo the id of the message that it quotes
 * @param uploads the ids of the files that a person has named
 * @param files those that it gets
 */
public record Draft(
    String id,
    String user,
    Optional<SessionRef> session,
    Conversation where,
    String text,
    Optional<String> replyTo,
    Optional<ThreadRef> thread,
    List<String> uploads,
    List<AttachedFile> files) {

  /** Returns a message in a room. */
  public static Draft of(Chat message, Optional<SessionRef> session, Optional<ThreadRef> thread) {
    var room = new Conversation.InRoom(message.room());
    return new Draft(
        message.id(),
        message.user(),
        session,
        room,
        message.text(),
        message.replyTo(),
        thread,
        List.of(),
        List.of());
  }

  /** Returns a message in a direct conversation. */
  public static Draft of(DirectMessage message, Optional<ThreadRef> thread) {
    return new Draft(
        message.id(),
        "",
        message.sender(),
        message.conversation(),
        message.text(),
        message.replyTo(),
        thread,
        List.of(),
        List.of());
  }

  Draft with(List<SharedFile> attached) {
    List<AttachedFile> listed =
        attached.stream().map(file -> new AttachedFile(file, false)).toList();
    return new Draft(id, user, session, where, text, replyTo, thread, uploads, listed);
  }

  boolean isDirect() {
    return where.room().isEmpty();
  }

  /** Returns the author's account; 0 if there is none. */
  long account() {
    return session.map(SessionRef::account).orElse(0L);
  }

  /**
   * A message that has only files shows their names, so that search, quotes, notifications and
   * clients that know no files have something to show.
   */
  String shownText() {
    return text.isBlank() && !uploads.isEmpty()
        ? files.stream().map(AttachedFile::name).collect(Collectors.joining(", "))
        : text;
  }

  /** Returns the id under which it is accepted. */
  String requestId() {
    return isDirect() ? RequestIds.direct(account(), id) : id;
  }

  /**
   * Returns what distinguishes it from another message with the same id. The tables contain its
   * digest, and a retry may arrive through a node with a different version, so this must never
   * change. Unambiguous, because names contain no NUL and the text comes last. A program's files
   * aren't part of it: a retry stores the same text in another file.
   *
   * @param named its conversation, by any of its names
   */
  String content(Conversation named) {
    String head;
    if (uploads.isEmpty()) {
      String kind = replyTo.map(quoted -> "reply\0" + quoted).orElse(isDirect() ? "dm" : "chat");
      head = kind + '\0' + (isDirect() ? named.partnerIds() : user + '\0' + named.name());
    } else {
      head = String.join("\0", "files", String.join(" ", uploads), named.key(), replyTo.orElse(""));
    }
    return thread.map(in -> "thread\0" + in.rootId() + '\0' + in.alsoInRoom() + '\0').orElse("")
        + head
        + '\0'
        + text;
  }
}
