package dchat.http.message;

/** All errors of the API. The codes are stable, because clients rely on them. */
public enum ProblemType {
  MALFORMED_JSON(400, "malformed-json", "The body isn't a JSON object"),
  MISSING_FIELD(400, "missing-field", "A field is missing"),
  BLANK_FIELD(400, "blank-field", "A field is blank"),
  WRONG_FIELD_TYPE(400, "wrong-field-type", "A field has the wrong type"),
  DUPLICATE_FIELD(400, "duplicate-field", "A field occurs twice"),
  UNKNOWN_FIELD(400, "unknown-field", "Unknown field"),
  UNKNOWN_TYPE(400, "unknown-type", "Unknown type of command"),
  INVALID_NAME(400, "invalid-name", "A name isn't valid"),
  TOO_MANY_PARTICIPANTS(400, "too-many-participants", "Too many people for direct messages"),
  INVALID_ID(400, "invalid-id", "The id isn't valid"),
  INVALID_PARAMETER(400, "invalid-parameter", "A query parameter isn't valid"),
  INVALID_LAST_EVENT_ID(400, "invalid-last-event-id", "Last-Event-ID isn't valid"),
  INVALID_POLICY(400, "invalid-policy", "Unknown policy setting or value"),
  INVALID_MIN_INDEX(400, "invalid-min-index", "X-DChat-Min-Index isn't valid"),
  BAD_REQUEST(400, "bad-request", "The request can't be parsed"),
  SIGN_IN_REQUIRED(401, "sign-in-required", "Sign in first"),
  SESSION_ENDED(401, "session-ended", "The session has ended"),
  SESSION_SUPERSEDED(401, "session-superseded", "Another device took over the session"),
  BAD_CREDENTIALS(401, "bad-credentials", "Wrong name or password"),
  CODE_REQUIRED(401, "code-required", "This needs your two-factor code"),
  WRONG_CODE(401, "wrong-code", "Wrong code"),
  CODE_USED(401, "code-used", "The code was already used"),
  NAME_REGISTERED(401, "name-registered", "The name is registered"),
  SSO_FAILED(401, "sso-failed", "The provider's answer was refused"),
  ADMIN_TOKEN_REQUIRED(401, "admin-token-required", "This needs the admin token"),
  PASSWORDS_OFF(403, "passwords-off", "Passwords are turned off"),
  TWO_FACTOR_REQUIRED(403, "two-factor-required", "The policy requires a second factor"),
  SIGN_IN_TOO_OLD(403, "sign-in-too-old", "This needs a recent sign-in"),
  NOT_YOUR_NAME(403, "not-your-name", "The session belongs to another name"),
  NOT_YOURS(403, "not-yours", "The message belongs to someone else"),
  NOT_ALLOWED(403, "not-allowed", "Your role doesn't allow this"),
  BANNED(403, "banned", "You are banned"),
  MUTED(403, "muted", "You are muted"),
  DEACTIVATED(403, "deactivated", "Your account is deactivated"),
  LIMITED_ACCOUNT(403, "limited-account", "Not possible for a limited account"),
  POSTING_RESTRICTED(403, "posting-restricted", "Only some people may post in this room"),
  REGISTRATION_CLOSED(403, "registration-closed", "Registration is closed"),
  INVITATION_INVALID(403, "invitation-invalid", "A valid invitation is needed"),
  SSO_REFUSED(403, "sso-refused", "The provider doesn't accept you"),
  SSO_NOT_ADMITTED(403, "sso-not-admitted", "The policy doesn't admit you"),
  ADMIN_ONLY(403, "admin-only", "Only an administrator may do this"),
  FOREIGN_HOST(403, "foreign-host", "Unknown host name"),
  FOREIGN_ORIGIN(403, "foreign-origin", "Pages from other sites can't use the chat"),
  NOT_FOUND(404, "not-found", "Unknown path"),
  UNKNOWN_ROOM(404, "unknown-room", "Unknown room"),
  UNKNOWN_ACCOUNT(404, "unknown-account", "Unknown account"),
  UNKNOWN_MESSAGE(404, "unknown-message", "Unknown message"),
  UNKNOWN_THREAD(404, "unknown-thread", "Unknown thread"),
  UNKNOWN_FILE(404, "unknown-file", "Unknown file"),
  UNKNOWN_CODE(404, "unknown-code", "No device is waiting with this code"),
  UNKNOWN_HOOK(404, "unknown-hook", "Unknown webhook"),
  SSO_OFF(404, "sso-off", "Single sign-on isn't set up"),
  MAIL_OFF(404, "mail-off", "E-mail isn't set up"),
  UNKNOWN_GROUP(404, "unknown-group", "Unknown group"),
  UNKNOWN_PAGE(404, "unknown-page", "Unknown page"),
  METHOD_NOT_ALLOWED(405, "method-not-allowed", "The path doesn't support this method"),
  REDIRECTED_AS_GET(405, "redirected-as-get", "A redirected POST arrived as GET"),
  REQUEST_TIMEOUT(408, "request-timeout", "The body didn't arrive in time"),
  NAME_TAKEN(409, "name-taken", "The name is taken"),
  ALREADY_LOGGED_IN(409, "already-logged-in", "Another device is signed in"),
  TWO_FACTOR_OFF(409, "two-factor-off", "There is no secret for this code"),
  SSO_LINK_FIRST(409, "sso-link-first", "You may have an account already"),
  SSO_LINKED(409, "sso-linked", "There is another link"),
  ROOM_EXISTS(409, "room-exists", "The room already exists"),
  ROOM_ARCHIVED(409, "room-archived", "The room is archived"),
  CONVERSATION_CHANGED(409, "conversation-changed", "The conversation has changed"),
  ROOM_PUBLIC(409, "room-public", "The room isn't private"),
  ROOM_PROTECTED(409, "room-protected", "The room can't be changed like this"),
  ROOM_LIMIT(409, "room-limit", "There are too many rooms"),
  GROUP_LIMIT(409, "group-limit", "There are too many groups or members"),
  GROUP_IN_USE(409, "group-in-use", "A webhook or another group calls this group"),
  FILE_LIMIT(409, "file-limit", "You have sent too many files today"),
  ACCOUNT_DEACTIVATED(409, "account-deactivated", "The account is deactivated"),
  LAST_OWNER(409, "last-owner", "The last owner can't be removed"),
  CHANGE_UNDER_WAY(409, "change-under-way", "Another change of members is in progress"),
  MEMBER_EXISTS(409, "member-exists", "A member with this id or address exists"),
  LAST_VOTER(409, "last-voter", "The last voter can't be removed"),
  NOT_A_VOTER(409, "not-a-voter", "Only a voter can lead"),
  WRONG_TABLES(409, "wrong-tables", "The node's tables can't be trusted"),
  TOO_MANY_REACTIONS(409, "too-many-reactions", "The message has too many different emoji"),
  SAVED_LIMIT(409, "saved-limit", "Too many messages are saved"),
  CODE_EXPIRED(410, "code-expired", "The code has expired"),
  BODY_TOO_LARGE(413, "body-too-large", "The body is too large"),
  TEXT_TOO_LONG(413, "text-too-long", "The text is too long"),
  FILE_TOO_LARGE(413, "file-too-large", "The file is too large"),
  RANGE_NOT_SATISFIABLE(416, "range-not-satisfiable", "The range lies outside the file"),
  NOT_A_PICTURE(422, "not-a-picture", "The file isn't a small picture"),
  EMPTY_FILE(422, "empty-file", "The file is empty"),
  RESERVED_NAME(422, "reserved-name", "The name is reserved"),
  FORBIDDEN_CHARACTER(422, "forbidden-character", "The text contains a forbidden character"),
  NOT_AN_EMOJI(422, "not-an-emoji", "A reaction must be one emoji"),
  PASSWORD_LENGTH(422, "password-length", "The password is too short or too long"),
  COMMON_PASSWORD(422, "common-password", "The password is too common"),
  INVALID_ADDRESS(422, "invalid-address", "An address isn't valid"),
  ID_REUSED(422, "id-reused", "The id was used for another command"),
  TOO_MANY_ATTEMPTS(429, "too-many-attempts", "Too many attempts"),
  SLOW_MODE(429, "slow-mode", "The room is in slow mode"),
  TOO_MANY_COMMANDS(429, "too-many-commands", "Too many commands from one person"),
  TOO_MANY_REQUESTS(429, "too-many-requests", "Too many requests"),
  INTERNAL(500, "internal", "The node failed"),
  SSO_MISCONFIGURED(502, "sso-misconfigured", "Single sign-on is misconfigured"),
  SSO_UNAVAILABLE(503, "sso-unavailable", "The provider doesn't answer"),
  NOT_READY(503, "not-ready", "The node isn't ready"),
  OVERLOADED(503, "overloaded", "The node has too much to do"),
  NO_QUORUM(503, "no-quorum", "No majority can confirm the request"),
  BEHIND(503, "behind", "The node hasn't reached that index yet"),
  UPGRADE_UNDER_WAY(503, "upgrade-under-way", "Not all nodes have been upgraded"),
  TRANSFER_FAILED(503, "transfer-failed", "Leadership wasn't transferred"),
  UNAVAILABLE(503, "unavailable", "The node can't answer at the moment"),
  OUTCOME_UNKNOWN(504, "outcome-unknown", "The outcome is unknown"),
  STORAGE_FULL(507, "storage-full", "There is no room for files");

  final int status;
  final String code;
  final String title;

  ProblemType(int status, String code, String title) {
    this.status = status;
    this.code = code;
    this.title = title;
  }

  /** Returns the exception that ends a request with this problem. */
  public ProblemException exception(String detail) {
    return Problem.of(this, detail).asException();
  }

  /** The same for a problem with one field or parameter. */
  public ProblemException exception(String field, String detail) {
    return Problem.ofField(this, field, detail).asException();
  }

  public int status() {
    return status;
  }

  public String title() {
    return title;
  }

  public String code() {
    return code;
  }
}
