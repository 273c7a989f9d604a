package dchat.chat.account;

import dchat.chat.command.SessionRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A registered account.
 *
 * @param id log index at which it was created
 * @param name the name as registered
 * @param createdAtMillis milliseconds since 1970 by the leader's clock, like all times here
 * @param passwordIndex log index at which the current password was set
 * @param failures consecutive wrong passwords, counted across all nodes
 * @param lastFailureAtMillis time of the last wrong password
 * @param sessions all sessions, oldest first, even expired ones
 * @param ended the sessions that ended last, oldest first
 * @param displayName the name that others see, if the owner has given one
 */
public record Account(
    long id,
    String name,
    long createdAtMillis,
    long passwordIndex,
    int failures,
    long lastFailureAtMillis,
    List<Session> sessions,
    List<Session.Ended> ended,
    Optional<String> displayName) {

  /** The maximum number of devices that can be signed in. */
  static final int MAX_SESSIONS = 10;

  /**
   * How many ended sessions are kept, so that their devices can find out why they were signed out.
   */
  private static final int MAX_ENDED = 10;

  public Account {
    sessions = sessions.stream().sorted(Comparator.comparingLong(Session::index)).toList();
    ended = ended.stream().sorted(Comparator.comparingLong(Session.Ended::index)).toList();
  }

  static Account registered(long index, String name, long atMillis) {
    return new Account(index, name, atMillis, index, 0, 0, List.of(), List.of(), Optional.empty());
  }

  /**
   * Returns the key of a name. Names that differ only in case have the same key, so that people
   * can't impersonate each other.
   */
  public static String key(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  String key() {
    return key(name);
  }

  /** Returns the session if it is still valid at this time. */
  public Optional<Session> session(SessionRef ref, long atMillis) {
    return ref.account() == id
        ? sessions.stream()
            .filter(session -> session.index() == ref.session() && session.livesAt(atMillis))
            .findFirst()
        : Optional.empty();
  }

  /** Returns whether this is one of the account's sessions and still valid at this time. */
  public boolean isSession(SessionRef ref, long atMillis) {
    return session(ref, atMillis).isPresent();
  }

  /** Returns the session with this token, even if it has expired. */
  public Optional<Session> sessionWithToken(String tokenHash) {
    return sessions.stream().filter(s -> s.tokenHash().equals(tokenHash)).findFirst();
  }

  /** Returns the account with a new session, which ends the sessions that match. */
  Account with(Session next, Predicate<Session> superseded) {
    Account others = without(superseded, Session.End.SUPERSEDED);
    List<Session> all = new ArrayList<>(others.sessions);
    all.add(next);
    return new Account(
        id, name, createdAtMillis, passwordIndex, 0, 0, all, others.ended, displayName);
  }

  /** Returns the account without the sessions that match. */
  Account without(Predicate<Session> over, Session.End how) {
    List<Session.Ended> allEnded = new ArrayList<>(ended);
    for (Session session : sessions) {
      if (over.test(session)) {
        // Only one session without a device fits into the account's row.
        allEnded.removeIf(e -> !e.knowsDevice() && session.device().isEmpty());
        allEnded.add(
            new Session.Ended(
                session.tokenHash(), session.index(), how, session.device().isPresent()));
      }
    }
    int surplus = Math.max(0, allEnded.size() - MAX_ENDED);
    return new Account(
        id,
        name,
        createdAtMillis,
        passwordIndex,
        failures,
        lastFailureAtMillis,
        sessions.stream().filter(over.negate()).toList(),
        allEnded.stream()
            .sorted(Comparator.comparingLong(Session.Ended::index))
            .skip(surplus)
            .toList(),
        displayName);
  }

  public boolean hasExpiredSession(long atMillis) {
    return sessions.stream().anyMatch(session -> !session.livesAt(atMillis));
  }

  /** Forgets expired sessions with their devices and addresses. */
  public Account withoutExpiredSessions(long atMillis) {
    return with(sessions.stream().filter(session -> session.livesAt(atMillis)).toList());
  }

  Account usedAt(SessionRef ref, long millis) {
    return with(
        sessions.stream().map(s -> s.index() == ref.session() ? s.usedAt(millis) : s).toList());
  }

  private Account with(List<Session> present) {
    return new Account(
        id,
        name,
        createdAtMillis,
        passwordIndex,
        failures,
        lastFailureAtMillis,
        present,
        ended,
        displayName);
  }

  Account withPasswordOf(long index) {
    return new Account(
        id,
        name,
        createdAtMillis,
        index,
        failures,
        lastFailureAtMillis,
        sessions,
        ended,
        displayName);
  }

  Account withFailures(int count, long atMillis) {
    return new Account(
        id, name, createdAtMillis, passwordIndex, count, atMillis, sessions, ended, displayName);
  }

  Account withDisplayName(Optional<String> next) {
    return new Account(
        id,
        name,
        createdAtMillis,
        passwordIndex,
        failures,
        lastFailureAtMillis,
        sessions,
        ended,
        next);
  }
}
