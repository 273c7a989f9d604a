package dchat.http.endpoint.account;

import static dchat.http.api.Futures.await;

import dchat.chat.account.Account;
import dchat.chat.account.LinkQueries;
import dchat.chat.account.PasswordUse;
import dchat.chat.account.Session;
import dchat.chat.command.Role;
import dchat.http.api.Request;
import dchat.http.message.ProblemType;
import dchat.service.Caller;
import dchat.service.Services;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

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
    return confirm(request, member, given, passwordUse(member));
  }

  /** The same before a new password. A paired device can't set the first: codes can be phished. */
  Account confirmForNewPassword(Request request, Caller member, String given, PasswordUse use) {
    if (!use.exists()) {
      if (!use.isAllowed(services.moderation())) {
        throw ProblemType.PASSWORDS_OFF.exception(
            "Your account has no password here. Change it where you sign in.");
      }
      if (services.moderation().role(member.id()) != Role.OWNER && !isConfirmed(member)) {
        throw ProblemType.PASSWORDS_OFF.exception(
            "You can't set a password, because this chat can't check your access with the"
                + " provider. Ask your administrator.");
      }
      if (sessionOf(member).isPaired()) {
        throw ProblemType.SIGN_IN_TOO_OLD.exception(
            "A device that was signed in with a code can't set the first password. Sign"
                + " in with single sign-on in a browser, and set it there.");
      }
    }
    return confirm(request, member, given, use);
  }

  PasswordUse passwordUse(Caller member) {
    return read(links -> links.passwordUse(member.id()));
  }

  /** Without a refresh token, the password would still work after the person has left. */
  private boolean isConfirmed(Caller member) {
    return read(
        links ->
            links.of(member.id()).filter(link -> !link.sealed().isEmpty()).isPresent()
                && links.doubts().values().stream()
                    .noneMatch(doubt -> doubt.account() == member.id() && !doubt.vouched()));
  }

  private <T> T read(Function<LinkQueries, T> query) {
    return await(
        CompletableFuture.supplyAsync(
            () -> query.apply(new LinkQueries(services.history())), blocking));
  }

  private Account confirm(Request request, Caller member, String given, PasswordUse use) {
    boolean isName = given.strip().equalsIgnoreCase(member.name());
    if (use.exists() && (!isName || use.isAllowed(services.moderation()))) {
      return await(services.authenticator().confirm(request.addressName(), member, given));
    }
    if (!isName) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          "Your account has no password. To confirm, enter its name: " + member.name());
    }
    if (!isRecent(sessionOf(member))) {
      if (use.exists() && read(links -> links.of(member.id())).isEmpty()) {
        throw ProblemType.WRONG_FIELD_TYPE.exception(
            "Your account isn't linked to single sign-on. To confirm, enter its password.");
      }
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
