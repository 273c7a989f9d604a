package dchat.client.tui.model;

import dchat.client.api.accounts.Accounts;
import dchat.client.api.accounts.TwoFactor.RecoveryCodes;
import dchat.client.api.accounts.TwoFactor.Setup;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.local.Shell;
import dchat.client.tui.input.Challenge;
import dchat.client.tui.input.Challenge.Attempt;
import dchat.client.tui.input.Secret;
import java.util.List;

/**
 * A request with a password or a code of the second factor.
 *
 * @param <T> the type of the answer
 */
public sealed interface AccountRequest<T> {
  Outcome<T> send(Accounts accounts);

  private static Setup forThisTerminal(Setup setup) {
    return Shell.hasBlockCharacters() ? setup : new Setup(setup.secret(), List.of());
  }

  /** Signs in with both factors. */
  record SignInWithCode(Challenge.SignIn who, Attempt attempt)
      implements AccountRequest<Accounts.SignedIn> {
    @Override
    public Outcome<Accounts.SignedIn> send(Accounts accounts) {
      return accounts.signIn(
          who.name(),
          who.password().password(),
          attempt.code().text(),
          who.takeover(),
          attempt.key());
    }
  }

  /** Gets a secret for someone who can't sign in without one. */
  record RequiredSetup(String name, Secret password) implements AccountRequest<Setup> {
    @Override
    public Outcome<Setup> send(Accounts accounts) {
      return accounts
          .twoFactor()
          .beginRequired(name, password.password())
          .map(AccountRequest::forThisTerminal);
    }
  }

  /** Gets a new secret. */
  record BeginSetup(Session session, Secret password, Attempt attempt)
      implements AccountRequest<Setup> {
    @Override
    public Outcome<Setup> send(Accounts accounts) {
      return accounts
          .twoFactor()
          .begin(session, password.password(), attempt.code().text(), attempt.key())
          .map(AccountRequest::forThisTerminal);
    }
  }

  /** Turns on the new secret. */
  record ConfirmSetup(Session session, Attempt attempt) implements AccountRequest<RecoveryCodes> {
    @Override
    public Outcome<RecoveryCodes> send(Accounts accounts) {
      return accounts.twoFactor().confirm(session, attempt.code().text(), attempt.key());
    }
  }

  /** Replaces the recovery codes. */
  record NewCodes(Session session, Secret password, Attempt attempt)
      implements AccountRequest<RecoveryCodes> {
    @Override
    public Outcome<RecoveryCodes> send(Accounts accounts) {
      return accounts
          .twoFactor()
          .renew(session, password.password(), attempt.code().text(), attempt.key());
    }
  }

  /** Turns the second factor off. */
  record TurnOff(Session session, Secret password, Attempt attempt)
      implements AccountRequest<Reply> {
    @Override
    public Outcome<Reply> send(Accounts accounts) {
      return accounts
          .twoFactor()
          .turnOff(session, password.password(), attempt.code().text(), attempt.key());
    }
  }
}
