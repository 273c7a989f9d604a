package dchat.http.endpoint.account;

import static dchat.http.api.Futures.await;

import dchat.chat.account.Account;
import dchat.chat.account.Session;
import dchat.chat.command.Role;
import dchat.http.api.Request;
import dchat.http.message.ProblemType;
import dchat.service.Caller;
import dchat.service.Services;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Makes sure that a stolen session can't delete an account or set its password. People prove
 * themselves with their password. Those without one type their account's name in its place, and
 * must have signed in a moment ago.
 */
record Reauthentication(Services services, Executor blocking) {
  private static final Duration RECENT = Duration.ofMinutes(10);

  static Session sessionOf(Caller member) {
    return member.account().sessions().stream()
        .filter(session -> session.index() == member.session().session())
        .findAny()
        .orElseThrow();
  }

  /** Returns the account with the index of its password, or fails with the reason. */
  Account confirm(Request request, Caller member, String given) {
    return confirm(request, member, given, hasPassword(member));
  }

  /**
   * The same before a new password. Only owners get a first one in this way, because it lets people
   * in whom the provider isn't asked about. A paired device can't, because its code may be phished.
   */
  Account confirmForNewPassword(Request request, Caller member, String given) {
    boolean has = hasPassword(member);
    if (!has && services.moderation().role(member.id()) != Role.OWNER) {
      throw ProblemType.PASSWORDS_OFF.exception(
          "Your account has no password here. Change it where you sign in.");
    }
    if (!has && sessionOf(member).isPaired()) {
      throw ProblemType.SIGN_IN_TOO_OLD.exception(
          "A device that was signed in with a code can't set the first password. Sign"
              + " in with single sign-on in a browser, and set it there.");
    }
    return confirm(request, member, given, has);
  }

  private boolean hasPassword(Caller member) {
    return await(
        CompletableFuture.supplyAsync(
            () -> services.history().password(member.id()).isPresent(), blocking));
  }

  private Account confirm(Request request, Caller member, String given, boolean hasPassword) {
    boolean isName = given.strip().equalsIgnoreCase(member.name());
    if (hasPassword && (!isName || services.moderation().mayUsePassword(member.id()))) {
      return await(services.authenticator().confirm(request.addressName(), member, given));
    }
    if (!isName) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          "Your account has no password. To confirm, enter its name: " + member.name());
    }
    if (!isRecent(sessionOf(member))) {
      throw ProblemType.SIGN_IN_TOO_OLD.exception(
          "To confirm that it is you, sign in again with single sign-on. Then repeat this within"
              + " ten minutes.");
    }
    return member.account();
  }

  /** A session from a code inherits its expiry, which therefore tells when the person signed in. */
  private boolean isRecent(Session session) {
    long now = services.clock().millis();
    long signedInAt =
        session.expiresAtMillis() - services.accountSettings().sessionTotal().toMillis();
    return now - session.createdAtMillis() < RECENT.toMillis()
        && Math.abs(now - signedInAt) < RECENT.toMillis();
  }
}
