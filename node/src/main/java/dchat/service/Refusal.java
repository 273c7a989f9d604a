package dchat.service;

import java.time.Duration;
import java.util.Optional;

/**
 * Why a service refuses a request. Independent of protocols: each front end translates it for its
 * clients. Services throw it or complete their futures with it. Refusals are normal, so they have
 * no stack trace.
 */
public final class Refusal extends RuntimeException {

  /** The kinds of refusals. */
  public enum Reason {
    SIGN_IN_REQUIRED,
    SESSION_ENDED,
    /** The account was deactivated, its password was reset, or its provider refuses it. */
    SESSION_REVOKED,
    /** Another device took over the session. */
    SESSION_SUPERSEDED,
    BAD_CREDENTIALS,
    BANNED,
    TOO_MANY_COMMANDS,
    TOO_MANY_ATTEMPTS,
    PASSWORD_LENGTH,
    COMMON_PASSWORD,
    /** A string has a character that a database can't store. */
    FORBIDDEN_CHARACTER,
    /** A string is too long to be stored. */
    TOO_LONG,
    /** A command is too large to be sent to other nodes, or a list exceeds its sender's limit. */
    TOO_LARGE,
    OVERLOADED,
    /** No leader with a majority could confirm that a read is fresh. */
    NO_QUORUM,
    /** This node hasn't applied the requested index in time. */
    BEHIND,
    /** A command is committed, but this node hasn't applied it in time. */
    NOT_APPLIED
  }

  /** For the devices of a deactivated account, and for its attempts to sign in. */
  public static final String ACCOUNT_IS_DEACTIVATED =
      "Your account is deactivated. If that is a mistake, ask an owner of the chat.";

  private final Reason reason;
  private final transient Optional<Duration> retryAfter;
  private final transient Optional<String> field;

  Refusal(Reason reason, String detail) {
    this(reason, detail, Optional.empty());
  }

  /**
   * @param detail one or two sentences for the user
   * @param retryAfter how long to wait before the same request may succeed
   */
  Refusal(Reason reason, String detail, Optional<Duration> retryAfter) {
    this(reason, detail, retryAfter, Optional.empty());
  }

  private Refusal(
      Reason reason, String detail, Optional<Duration> retryAfter, Optional<String> field) {
    super(detail, null, false, false);
    this.field = field;
    this.reason = reason;
    this.retryAfter = retryAfter;
  }

  static Refusal ofField(Reason reason, String field, String detail) {
    return new Refusal(reason, detail, Optional.empty(), Optional.of(field));
  }

  /** Returns the field that is wrong, if the refusal is about one. */
  public Optional<String> field() {
    return field;
  }

  public Reason reason() {
    return reason;
  }

  public Optional<Duration> retryAfter() {
    return retryAfter;
  }
}
