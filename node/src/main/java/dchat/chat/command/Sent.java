package dchat.chat.command;

import java.util.Optional;

/**
 * The sender of a command, and what it concerns. Each {@link LogCommand} implements one of these
 * interfaces or their methods, so that limits and permissions apply to it without knowing its
 * feature.
 */
public interface Sent {

  /** What a member must be allowed to do in the conversation that a command concerns. */
  enum Need {
    /** Nothing. */
    SESSION,
    /** To see the room. */
    READ,
    /** To write there. */
    WRITE,
    /** To create the room. */
    ADD_ROOM,
    /** To write there and to change the room. */
    CHANGE_ROOM
  }

  /** Returns the sender's session. Guests, administrators and nodes have none. */
  Optional<SessionRef> sender();

  /** Returns the conversation that the command concerns, if it's about one. */
  default Optional<Conversation> where() {
    return Optional.empty();
  }

  /** Returns what the sender must be allowed to do there. */
  default Need needs() {
    return where().isPresent() ? Need.WRITE : Need.SESSION;
  }

  /** Returns what the sender has written. Its length is limited. */
  default String text() {
    return "";
  }

  /**
   * A command that a node sends, or a request to sign in. {@code SignInLimits} counts those, and
   * nobody has a session yet.
   */
  interface ByNode extends Sent {
    @Override
    default Optional<SessionRef> sender() {
      return Optional.empty();
    }
  }

  /** A command that adds something to another one, and has its sender and permissions. */
  interface Wrapper extends Sent {
    /** Decodes the other command. */
    LogCommand wrapped();

    @Override
    default Optional<SessionRef> sender() {
      return wrapped().sender();
    }

    @Override
    default Optional<Conversation> where() {
      return wrapped().where();
    }

    @Override
    default Need needs() {
      return wrapped().needs();
    }

    @Override
    default String text() {
      return wrapped().text();
    }
  }

  /** A command that needs a session. */
  interface InSession extends Sent {
    SessionRef session();

    @Override
    default Optional<SessionRef> sender() {
      return Optional.of(session());
    }
  }

  /** A command about a message, or all messages, of a conversation. */
  interface InConversation extends InSession {
    Conversation conversation();

    @Override
    default Optional<Conversation> where() {
      return Optional.of(conversation());
    }
  }

  /** A command of a member or an administrator. */
  interface By extends Sent {
    Origin origin();

    @Override
    default Optional<SessionRef> sender() {
      return origin().session();
    }

    /** Returns the role without which the command is refused. Its rule may ask for more. */
    default Role lowestRole() {
      return Role.MEMBER;
    }
  }

  /** A command that a limited account may send, too. All others of {@link By} are refused. */
  interface ByAnyAccount extends By {}

  /** A command of a moderator, an owner or an administrator. */
  interface ByModerator extends By {
    @Override
    default Role lowestRole() {
      return Role.MODERATOR;
    }
  }

  /** A command of an owner or an administrator. */
  interface ByOwner extends By {
    @Override
    default Role lowestRole() {
      return Role.OWNER;
    }
  }
}
