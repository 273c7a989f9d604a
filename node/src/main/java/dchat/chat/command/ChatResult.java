package dchat.chat.command;

/** The outcome of a committed {@link ChatCommand}. The same on every replica. */
public sealed interface ChatResult {

  /**
   * The command took effect.
   *
   * @param index log index at which it took effect; for a repetition, the first one
   * @param replayed whether this was a repetition without another effect
   */
  record Accepted(long index, boolean replayed) implements ChatResult {}

  /** The command had no effect, and its id can be used again. */
  record Rejected(Reason reason) implements ChatResult {}

  /** Why a command was rejected. The codes are part of the API and of the stored format. */
  enum Reason {
    UNKNOWN_ROOM("unknown-room"),
    ROOM_EXISTS("room-exists"),
    ROOM_ARCHIVED("room-archived"),
    /** The name doesn't lead to the conversation that the sender means, or not for the sender. */
    CONVERSATION_CHANGED("conversation-changed"),
    /** {@code general} can't be deleted, renamed or archived. */
    ROOM_PROTECTED("room-protected"),
    /** The id belongs to an accepted command with different content. */
    ID_REUSED("id-reused"),
    /** The name belongs to an account, and only its owner may use it. */
    NAME_REGISTERED("name-registered"),
    NAME_TAKEN("name-taken"),
    /** The password was changed, or the account deleted, after it was checked. */
    BAD_CREDENTIALS("bad-credentials"),
    /** The policy allows passwords only for owners and bots. */
    PASSWORDS_OFF("passwords-off"),
    /** The account has a second factor, and the command has no code. */
    CODE_REQUIRED("code-required"),
    WRONG_CODE("wrong-code"),
    /** The code is right, but it or a later one has been accepted before. */
    CODE_USED("code-used"),
    /** There were too many wrong codes, so this one wasn't checked. */
    TOO_MANY_CODES("too-many-codes"),
    /** The account has asked for too many confirmations of e-mail addresses. */
    TOO_MANY_CONFIRMATIONS("too-many-confirmations"),
    /** The recipient of the account's last confirmation to this address has stopped them. */
    CONFIRMATIONS_STOPPED("confirmations-stopped"),
    /** The policy demands a second factor of this account. */
    TWO_FACTOR_REQUIRED("two-factor-required"),
    TWO_FACTOR_OFF("two-factor-off"),
    /** No secret waits for its first code. */
    NO_SECRET_OFFERED("no-secret-offered"),
    /** No device waits with this code. */
    UNKNOWN_CODE("unknown-code"),
    ALREADY_LOGGED_IN("already-logged-in"),
    /** The session has ended or expired, or its account is gone. */
    SESSION_ENDED("session-ended"),
    UNKNOWN_ACCOUNT("unknown-account"),
    UNKNOWN_MESSAGE("unknown-message"),
    /** The root is unknown, unreadable, in another conversation, or deleted without replies. */
    UNKNOWN_THREAD("unknown-thread"),
    /** Not all parts of a file are there, it belongs to someone else, or it has a message. */
    UNKNOWN_FILE("unknown-file"),
    /** There is no such webhook, or its token was renewed. */
    UNKNOWN_HOOK("unknown-hook"),
    UNKNOWN_GROUP("unknown-group"),
    /** The page is over, or the sender can't read its message. */
    UNKNOWN_PAGE("unknown-page"),
    /** There are too many groups, or the group would have too many members. */
    GROUP_LIMIT("group-limit"),
    /** A webhook or another group calls this group. */
    GROUP_IN_USE("group-in-use"),
    /** The group doesn't exist, or doesn't page. */
    NOT_PAGING("not-paging"),
    /** Another bot or webhook has the token that the client has chosen. */
    TOKEN_TAKEN("token-taken"),
    /** The message belongs to someone else. */
    NOT_YOURS("not-yours"),
    /** The message already has the maximum number of different emoji. */
    TOO_MANY_REACTIONS("too-many-reactions"),
    /** The sender has as many open reports of this message as one person may have. */
    TOO_MANY_REPORTS("too-many-reports"),
    /** The account has saved as many messages as it may. */
    SAVED_LIMIT("saved-limit"),
    /** The time of a new reminder isn't in the future. */
    TIME_PASSED("time-passed"),
    /** The sender's role doesn't allow this, or the room belongs to someone else. */
    NOT_ALLOWED("not-allowed"),
    /** The sender, or the account that would get a role or a room, is limited. */
    LIMITED_ACCOUNT("limited-account"),
    /** Guests may not do this. */
    SIGN_IN_REQUIRED("sign-in-required"),
    BANNED("banned"),
    MUTED("muted"),
    /** The account that wants to sign in is deactivated. */
    DEACTIVATED("deactivated"),
    /** The command concerns somebody else's account, which is deactivated. */
    ACCOUNT_DEACTIVATED("account-deactivated"),
    /** Only some may post in this room. */
    POSTING_RESTRICTED("posting-restricted"),
    /** The room is in slow mode, and the sender posted a moment ago. */
    SLOW_MODE("slow-mode"),
    ROOM_LIMIT("room-limit"),
    NAME_RESERVED("reserved-name"),
    REGISTRATION_CLOSED("registration-closed"),
    INVITATION_INVALID("invitation-invalid"),
    /** The person has no account, and neither the policy nor an invitation admits them. */
    SSO_NOT_ADMITTED("sso-not-admitted"),
    /** An account without a link may be the newcomer's. */
    SSO_LINK_FIRST("sso-link-first"),
    /** The account or the identity has another link. */
    SSO_LINKED("sso-linked"),
    /** The provider no longer accepts the person. */
    SSO_REFUSED("sso-refused"),
    /** There must be at least one owner, who can change the policy. */
    LAST_OWNER("last-owner"),
    /** This version can't read the command. */
    MALFORMED("malformed-command");

    private final String code;

    Reason(String code) {
      this.code = code;
    }

    public String code() {
      return code;
    }
  }
}
