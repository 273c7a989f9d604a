package dchat.client.tui.model;

import dchat.client.api.accounts.AccountCalls.Expiry;
import dchat.client.api.common.Session;
import java.time.Instant;
import java.util.Optional;

/** The reader's identity: guest, signed in, or locked. */
public sealed interface Identity {
  /** A guest, whose name anyone may use. */
  record Guest() implements Identity {}

  /** The demo is about to provide an account. Messages wait for it. */
  record Joining() implements Identity {}

  /**
   * Signed in.
   *
   * @param since when this client started using the session
   * @param expiry empty until a node has reported it
   * @param isWarned whether the reader has been warned of the expiry
   */
  record Member(Session session, Instant since, Optional<Expiry> expiry, boolean isWarned)
      implements Identity {
    public Member(Session session, Instant since) {
      this(session, since, Optional.empty(), false);
    }

    public Member expiry(Optional<Expiry> next, boolean warned) {
      return new Member(session, since, next, warned);
    }
  }

  /**
   * Nothing is sent until the reader signs in or chooses another name. Messages wait.
   *
   * @param passwordDue whether to ask for the password as soon as the input is empty
   */
  record Locked(Why why, boolean passwordDue) implements Identity {}

  /** The reasons for a lock. */
  enum Why {
    TAKEN_OVER("SESSION TAKEN OVER", "another device signed in with your name"),
    ENDED("SESSION ENDED", "your session has ended"),
    SIGNED_OUT("SIGNED OUT", "you signed out"),
    BANNED("BANNED", "a moderator has banned you"),
    /** Guests have no password, so the client tries again by itself. */
    GUEST_BANNED("BANNED", "a moderator has banned you"),
    DELETED("ACCOUNT DELETED", "your account was deleted"),
    REGISTERED("NAME IS REGISTERED", "this name is registered"),
    REQUIRED("NOT SIGNED IN", "sign in to read and write here");

    private final String title;
    private final String words;

    Why(String title, String words) {
      this.title = title;
      this.words = words;
    }

    /** Returns two or three words for the status line. */
    public String title() {
      return title;
    }

    /** Returns a sentence without its end. */
    public String words() {
      return words;
    }

    /** Returns the reason for the cluster's error code, or empty for other codes. */
    public static Optional<Why> of(String code) {
      return switch (code) {
        case "session-superseded" -> Optional.of(TAKEN_OVER);
        case "session-ended" -> Optional.of(ENDED);
        case "banned" -> Optional.of(BANNED);
        case "name-registered" -> Optional.of(REGISTERED);
        case "sign-in-required" -> Optional.of(REQUIRED);
        default -> Optional.empty();
      };
    }
  }

  default boolean maySend() {
    return this instanceof Guest || this instanceof Member;
  }

  default Optional<Session> signedIn() {
    return this instanceof Member member ? Optional.of(member.session()) : Optional.empty();
  }

  /** Returns whether the reader is signed in, but should sign in again. */
  default boolean expiresSoon() {
    return this instanceof Member member && member.isWarned();
  }

  default Optional<Why> locked() {
    return this instanceof Locked(Why why, boolean due) ? Optional.of(why) : Optional.empty();
  }
}
