package dchat.chat.command;

import java.util.List;
import java.util.Optional;

/**
 * Commands about accounts and sessions, and those that need a session. They contain hashes, never
 * passwords or tokens.
 */
public sealed interface MemberCommand extends LogCommand {

  /** A command that needs a session. */
  sealed interface InSession extends MemberCommand {
    SessionRef session();

    @Override
    default Optional<SessionRef> sender() {
      return Optional.of(session());
    }
  }

  /** A command about a message, or all messages, of a conversation. */
  sealed interface InConversation extends InSession {
    Conversation conversation();

    @Override
    default Optional<Conversation> where() {
      return Optional.of(conversation());
    }
  }

  /** A change that someone else may undo, so a late repetition must have no effect. */
  sealed interface Change extends InConversation {}

  /** A new message in a direct conversation. */
  sealed interface DirectMessage extends InConversation {
    String id();

    Optional<String> replyTo();

    /** Returns the command of the oldest format that can say this. */
    static DirectMessage of(
        String id, SessionRef session, Conversation where, String text, Optional<String> replyTo) {
      return switch (where) {
        case Conversation.With(long to, String name) ->
            new SendDirect(id, session, to, text, replyTo);
        case Conversation.Group group -> new SendToGroup(id, session, group, text, replyTo);
        case Conversation.InRoom room -> throw new IllegalArgumentException("a room");
      };
    }
  }

  /** A command that guests can send too, sent by a signed-in user under the account's name. */
  record AsMember(SessionRef session, ChatCommand command) implements InSession {
    @Override
    public Optional<Conversation> where() {
      return command.where();
    }

    @Override
    public Need needs() {
      return command.needs();
    }

    @Override
    public String text() {
      return command.text();
    }
  }

  /**
   * Creates an account.
   *
   * @param id the request's id; the same id with the same name and password is a repetition
   * @param phc the password's hash in PHC format
   */
  @Stored(name = "register", format = 2)
  record Register(String id, String name, String phc) implements MemberCommand, ByNode {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public Register {
      if (!ChatSyntax.isId(id) || !ChatSyntax.isName(name)) {
        throw new IllegalArgumentException("id or name isn't valid");
      }
    }
  }

  /**
   * Starts a session.
   *
   * @param id the request's id; a repetition replaces the session it started before, because the
   *     client may never have received the token
   * @param passwordIndex identifies the password that was checked
   * @param tokenHash SHA-256 of the token in hexadecimal digits
   * @param takeover whether to end another session
   * @param newPhc the same password hashed with the current parameters, if the stored hash uses
   *     different ones
   */
  @Stored(name = "log_in", format = 2)
  record LogIn(
      String id,
      long account,
      long passwordIndex,
      String tokenHash,
      boolean takeover,
      long idleMillis,
      long totalMillis,
      Optional<String> newPhc)
      implements MemberCommand, ByNode {}

  /** Ends the session. */
  @Stored(name = "log_out", format = 2)
  record LogOut(SessionRef session) implements InSession {}

  /** Records that a session is in use. */
  @Stored(name = "keep_alive", format = 2)
  record KeepAlive(SessionRef session) implements InSession {}

  /** Records a wrong password for an account. */
  @Stored(name = "password_failed", format = 2)
  record PasswordFailed(long account) implements MemberCommand, ByNode {}

  /**
   * Sets a new password, ends all sessions and starts a new one, so that anyone who knew the old
   * password or token is signed out.
   *
   * @param passwordIndex identifies the old password that was checked
   * @param tokenHash as in {@link LogIn}; empty if an earlier version wrote the command, which
   *     keeps the old session
   */
  @Stored(name = "change_password", format = 2)
  record ChangePassword(
      String id,
      SessionRef session,
      long passwordIndex,
      String phc,
      @Stored(name = "change_password", format = 3) Optional<String> tokenHash)
      implements InSession {}

  /**
   * Deletes an account and its session. Its messages stay.
   *
   * @param passwordIndex identifies the password that was checked
   */
  @Stored(name = "delete_account", format = 2)
  record DeleteAccount(SessionRef session, long passwordIndex) implements InSession {}

  /** Sets a room's topic. */
  @Stored(name = "set_topic", format = 2)
  record SetTopic(String id, SessionRef session, String room, String topic) implements InSession {
    @Override
    public Optional<Conversation> where() {
      return Optional.of(new Conversation.InRoom(room));
    }

    @Override
    public Need needs() {
      return Need.CHANGE_ROOM;
    }

    @Override
    public String text() {
      return topic;
    }
  }

  /** Deletes one of this account's messages in a room. */
  @Stored(name = "delete_message", format = 2)
  record DeleteMessage(SessionRef session, String room, String messageId) implements InSession {
    @Override
    public Optional<Conversation> where() {
      return Optional.of(new Conversation.InRoom(room));
    }

    @Override
    public Need needs() {
      return Need.READ;
    }
  }

  /**
   * Sends a direct message.
   *
   * @param id the message's id; the same id from the same sender is a repetition
   * @param to the receiver's account
   * @param replyTo id of the message in the same conversation that this one answers
   */
  @Stored(name = "send_direct", format = 2)
  record SendDirect(
      String id,
      SessionRef session,
      long to,
      String text,
      @Stored(name = "reply_direct", format = 5) Optional<String> replyTo)
      implements DirectMessage {

    /** Creates a message that isn't a reply. */
    public SendDirect(String id, SessionRef session, long to, String text) {
      this(id, session, to, text, Optional.empty());
    }

    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public SendDirect {
      if (!ChatSyntax.isId(id) || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("id or text isn't valid");
      }
    }

    @Override
    public Conversation conversation() {
      return new Conversation.With(to, "");
    }
  }

  /** The same as {@link SendDirect}, to several people. */
  @Stored(name = "send_to_group", format = VERIFIED_REPLICAS)
  record SendToGroup(
      String id,
      SessionRef session,
      Conversation.Group conversation,
      String text,
      Optional<String> replyTo)
      implements DirectMessage {

    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public SendToGroup {
      if (!ChatSyntax.isId(id) || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("id or text isn't valid");
      }
    }
  }

  /** Deletes one of this account's direct messages. */
  @Stored(name = "delete_direct", format = 2)
  record DeleteDirect(SessionRef session, long to, String messageId) implements InSession {}

  /** Deletes one of this account's messages in a group. */
  @Stored(name = "delete_in_group", format = VERIFIED_REPLICAS)
  record DeleteInGroup(SessionRef session, Conversation.Group conversation, String messageId)
      implements InSession {}

  /** Replaces the text of one of this account's messages. */
  @Stored(name = "edit_message", format = 5)
  record EditMessage(SessionRef session, Conversation conversation, String messageId, String text)
      implements Change {
    /**
     * @throws IllegalArgumentException if the text isn't valid
     */
    public EditMessage {
      if (text.isEmpty() || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("text is empty or has forbidden characters");
      }
    }
  }

  /**
   * Adds a reaction of this account to a message, or removes it.
   *
   * @param added whether to add it
   */
  @Stored(name = "react", format = 5)
  record React(
      SessionRef session, Conversation conversation, String messageId, String emoji, boolean added)
      implements Change {
    /**
     * @throws IllegalArgumentException if the emoji can't be one
     */
    public React {
      if (!ChatSyntax.canBeEmoji(emoji)) {
        throw new IllegalArgumentException("not an emoji");
      }
    }
  }

  /** Announces a file, whose parts follow. It is erased after a day without a message. */
  @Stored(name = "add_file", format = 7)
  record AddFile(SessionRef session, SharedFile file) implements InSession {
    /** Without the permission to write, nobody needs a file here. */
    @Override
    public Need needs() {
      return Need.WRITE;
    }
  }

  /**
   * Stores a part of a file. Parts may arrive in any order and more than once.
   *
   * @param file the id
   * @param number from 0
   */
  @Stored(name = "add_file_part", format = 7)
  record AddFilePart(SessionRef session, String file, long number, byte[] bytes)
      implements InSession {}

  /**
   * Posts a message with files that this account has stored.
   *
   * @param files their ids, in the order in which people see them
   * @param text may be empty
   * @param replyTo as in {@link ChatCommand.Chat} and {@link SendDirect}
   */
  @Stored(name = "post_files", format = 7)
  record PostFiles(
      SessionRef session,
      String id,
      Conversation conversation,
      List<String> files,
      String text,
      Optional<String> replyTo)
      implements InConversation {
    public static final int MAX_FILES = 10;

    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public PostFiles {
      if (!ChatSyntax.isId(id) || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("id or text isn't valid");
      }
      if (files.isEmpty()
          || files.size() > MAX_FILES
          || !files.stream().allMatch(ChatSyntax::isId)) {
        throw new IllegalArgumentException("no files, too many, or an id isn't valid");
      }
      files = List.copyOf(files);
    }
  }

  /**
   * Gives an account a picture, or removes it.
   *
   * @param account this account; moderators may also remove the pictures of others
   * @param file the id of a picture that this account has stored; empty to remove the present one
   */
  @Stored(name = "set_picture", format = 7)
  record SetPicture(SessionRef session, long account, Optional<String> file) implements InSession {
    /**
     * @throws IllegalArgumentException if the id isn't valid
     */
    public SetPicture {
      if (!file.map(ChatSyntax::isId).orElse(true)) {
        throw new IllegalArgumentException("the id of the file isn't valid");
      }
    }
  }

  /**
   * Pins a message for everyone in the conversation.
   *
   * @param pinned false to unpin it
   */
  @Stored(name = "pin", format = 7)
  record Pin(SessionRef session, Conversation conversation, String messageId, boolean pinned)
      implements Change {
    /** The mark of a pinned message, in the tables and in the API. */
    public static final String MARK = "pinned";
  }

  /**
   * Decides who may pin messages in a room.
   *
   * @param restricted whether only its owner and moderators may
   */
  @Stored(name = "restrict_pins", format = 7)
  record RestrictPins(SessionRef session, Conversation conversation, boolean restricted)
      implements Change {
    /** The mark of a room in which only the owner and moderators pin messages. */
    public static final String MARK = "pins-restricted";

    @Override
    public Need needs() {
      return Need.CHANGE_ROOM;
    }
  }

  /**
   * Lets this session's device get notifications while the chat is closed there.
   *
   * @param muted conversations that are silent on this device, such as {@code #ops} or {@code @bob}
   * @param address at the push service of the browser; empty to get none any longer
   * @param key the browser's public key, and {@code secret} its secret, for encryption
   */
  @Stored(name = "set_push", format = 7)
  record SetPush(SessionRef session, List<String> muted, String address, String key, String secret)
      implements InSession {
    public static final int MAX_MUTED = 1_000;

    /**
     * @throws IllegalArgumentException if too many conversations are muted
     */
    public SetPush {
      if (muted.size() > MAX_MUTED) {
        throw new IllegalArgumentException("too many muted conversations");
      }
      muted = List.copyOf(muted);
    }
  }

  /** Marks a conversation as read up to this index. Markers never move back. */
  record MoveMarker(SessionRef session, Conversation conversation, long marker)
      implements InConversation {
    @Override
    public Need needs() {
      return Need.READ;
    }
  }

  /**
   * Moves the markers of many people, each as if it had come alone. Rejected if at least one of
   * them was, but the others are moved.
   *
   * @param moves at most one per account, because a person's events are told apart by their index
   */
  @Stored(name = "move_markers", format = 7)
  record MoveMarkers(List<MoveMarker> moves) implements MemberCommand, ByNode {
    /**
     * @throws IllegalArgumentException if there is no marker, or an account has several
     */
    public MoveMarkers {
      if (moves.isEmpty()
          || moves.stream().map(move -> move.session().account()).distinct().count()
              < moves.size()) {
        throw new IllegalArgumentException("no marker, or several of one account");
      }
      moves = List.copyOf(moves);
    }
  }
}
