package dchat.client.api.accounts;

import dchat.client.api.Outcome;
import dchat.client.api.Session;

/** The result of signing in. */
public sealed interface SignInOutcome {
  record SignedIn(Session session) implements SignInOutcome {}

  /** Another device is signed in. Its session ends only with {@code takeover}. */
  record Elsewhere() implements SignInOutcome {}

  /** The cluster refused, for example because of a wrong password or too many attempts. */
  record Refused(String code, String detail) implements SignInOutcome {}

  /** No node could answer. It is safe to try again. */
  record Failed(String detail) implements SignInOutcome {}

  /** Returns what it means if signing in, or the step before it, has failed. */
  static SignInOutcome of(Outcome.Failed failed) {
    if (failed instanceof Outcome.Rejected(String code, String detail)) {
      return code.equals("already-logged-in") ? new Elsewhere() : new Refused(code, detail);
    }
    return new Failed(failed.detail());
  }
}
