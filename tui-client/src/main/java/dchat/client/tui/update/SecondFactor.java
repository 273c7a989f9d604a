package dchat.client.tui.update;

import dchat.client.api.Names;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.accounts.TwoFactor;
import dchat.client.api.accounts.TwoFactor.RecoveryCodes;
import dchat.client.api.accounts.TwoFactor.Setup;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.text.TwoFactorText;
import dchat.client.tui.input.Challenge;
import dchat.client.tui.input.Challenge.Attempt;
import dchat.client.tui.input.Challenge.Change;
import dchat.client.tui.input.Form;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.AccountRequest;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks for the codes of two-factor authentication, and turns it on and off. */
final class SecondFactor {
  private static final String CHECKING = "checking ...";

  private final Supplier<String> newId;

  SecondFactor(Supplier<String> newId) {
    this.newId = newId;
  }

  /** {@code /2fa}. */
  static Step command(Model model, String argument) {
    String[] words = argument.split("\\s+", 2);
    String rest = words.length > 1 ? DirectMessages.bare(words[1]) : "";
    return switch (words[0].toLowerCase(Locale.ROOT) + (rest.isEmpty() ? "" : " NAME")) {
      case "" -> Actions.ask(model, new ApiAction<>(TwoFactor.state(), SecondFactor::describe));
      case "on" -> askPassword(model, Change.SET_UP);
      case "codes" -> askPassword(model, Change.NEW_CODES);
      case "off" -> askPassword(model, Change.TURN_OFF);
      case String verb when verb.equals("remove NAME") && Names.isValid(rest) ->
          Actions.confirm(
              model,
              List.of(
                  "whoever has the password of %s can then sign in; make sure that it is really %s who is asking"
                      .formatted(rest, rest)),
              ApiAction.of(TwoFactor.remove(rest), "the second factor of " + rest + " is removed"));
      default -> Step.of(model.error("/2fa on, /2fa off, /2fa codes; owners: /2fa remove NAME"));
    };
  }

  private static List<String> describe(TwoFactor.State state) {
    String required = state.required() ? " (this chat requires it)" : "";
    return state.enabled()
        ? List.of(
            "two-factor authentication is on"
                + required
                + "; recovery codes left: "
                + state.recoveryCodesLeft(),
            "/2fa codes replaces them, /2fa on changes the app, /2fa off turns it off")
        : List.of("two-factor authentication is off" + required + "; /2fa on turns it on");
  }

  private static Step askPassword(Model model, Change change) {
    return Step.of(open(model, new Form.TwoFactorPassword(change)));
  }

  /** Goes on with a sign-in for which the password isn't enough. */
  static Step continueSignIn(Model model, Msg.SignInEnded ended) {
    String name = ended.name();
    Secret password = ended.password();
    Function<Optional<Setup>, Challenge> signIn =
        setup -> new Challenge.SignIn(name, password, false, setup);
    if (ended.outcome().isRejected(TwoFactor.CODE_REQUIRED)) {
      return Step.of(askCode(model, signIn.apply(Optional.empty())));
    }
    return Step.of(
        SigningIn.checking(model.note(TwoFactorText.REQUIRED)),
        query(
            new AccountRequest.RequiredSetup(name, password),
            (m, outcome) ->
                Step.of(
                    switch (outcome) {
                      case Outcome.Done(Setup setup) ->
                          askCode(m, signIn.apply(Optional.of(setup)));
                      case Outcome.Failed<?> failed ->
                          m.error("not signed in, try /login again: " + failed.detail());
                    })));
  }

  /** Handles the password for a change. Only a first secret needs no code. */
  Step submitPassword(Model model, Change change, Secret password) {
    var allow = new Challenge.Allow(change, password);
    return change == Change.SET_UP
        ? send(model, allow, new Attempt(Secret.EMPTY, newId.get()))
        : Step.of(askCode(model, allow));
  }

  /**
   * Handles a code. An unanswered attempt goes first: it may have succeeded, and then only its
   * repetition gets the recovery codes.
   */
  Step submitCode(Model model, Form.Code form, Secret code) {
    var fresh = new Attempt(code, newId.get());
    Attempt first = form.unanswered().orElse(fresh);
    Optional<Attempt> next = Optional.of(fresh).filter(any -> !first.code().equals(code));
    return send(model.note(CHECKING), form.challenge(), first, next);
  }

  /** Ends the session on the other device. Its refusal hasn't used up the code. */
  Step takeOver(Model model, Challenge.SignIn refused, Secret code) {
    var again = new Challenge.SignIn(refused.name(), refused.password(), true, refused.setup());
    return send(model, again, new Attempt(code, newId.get()));
  }

  private static Step send(Model model, Challenge challenge, Attempt attempt) {
    return send(model.note(CHECKING), challenge, attempt, Optional.empty());
  }

  private static Step send(
      Model model, Challenge challenge, Attempt attempt, Optional<Attempt> next) {
    var sender = new Sender(model, challenge, attempt, next);
    return switch (challenge) {
      case Challenge.SignIn signIn ->
          sender.send(
              new AccountRequest.SignInWithCode(signIn, attempt),
              (m, done) -> signedIn(m, done, signIn, attempt.code()));
      case Challenge.Confirm _ ->
          sender.asMember(
              session -> new AccountRequest.ConfirmSetup(session, attempt),
              SecondFactor::showCodes);
      case Challenge.Allow(Change change, Secret password) ->
          switch (change) {
            case SET_UP ->
                sender.asMember(
                    session -> new AccountRequest.BeginSetup(session, password, attempt),
                    (m, setup) -> Step.of(askCode(m, new Challenge.Confirm(setup))));
            case NEW_CODES ->
                sender.asMember(
                    session -> new AccountRequest.NewCodes(session, password, attempt),
                    SecondFactor::showCodes);
            case TURN_OFF ->
                sender.asMember(
                    session -> new AccountRequest.TurnOff(session, password, attempt),
                    (m, reply) -> Step.of(m.note("two-factor authentication is off")));
          };
    };
  }

  /**
   * Sends one attempt, and asks again if another may succeed.
   *
   * @param next the attempt to send if this one is refused
   */
  private record Sender(
      Model asking, Challenge challenge, Attempt attempt, Optional<Attempt> next) {
    <T> Step asMember(
        Function<Session, AccountRequest<T>> request, BiFunction<Model, T, Step> done) {
      return asking
          .identity()
          .signedIn()
          .map(session -> send(request.apply(session), done))
          .orElseGet(() -> Step.of(asking.error("your session has ended; /login signs in again")));
    }

    <T> Step send(AccountRequest<T> request, BiFunction<Model, T, Step> done) {
      return Step.of(
          SigningIn.checking(asking),
          query(
              request,
              (model, outcome) ->
                  switch (outcome) {
                    case Outcome.Done(T answer) -> done.apply(model, answer);
                    case Outcome.Rejected<T> _ when next.isPresent() ->
                        SecondFactor.send(model, challenge, next.get(), Optional.empty());
                    case Outcome.Failed<T> failed -> Step.of(failed(model, failed));
                  }));
    }

    private Model failed(Model model, Outcome.Failed<?> outcome) {
      if (outcome.isRejected(TwoFactor.CODE_REQUIRED)) {
        return askCode(model, challenge);
      }
      if (outcome.isRejected(Accounts.SIGNED_IN_ELSEWHERE)
          && challenge instanceof Challenge.SignIn signIn) {
        return Prompts.ask(
            Prompts.back(model), new Question.TakeOverWithCode(signIn, attempt.code()));
      }
      if (outcome.isRejected(TwoFactor.REQUIRED) && challenge instanceof Challenge.Allow) {
        return model.error(TwoFactorText.REQUIRED + ", so it stays on");
      }
      boolean isUnanswered = !(outcome instanceof Outcome.Rejected);
      String problem = (isUnanswered ? "no answer, try again: " : "") + outcome.detail();
      if (attempt.code().isEmpty() || !isUnanswered && !TwoFactor.wantsAnotherCode(outcome)) {
        return model.error(problem);
      }
      return open(
          model.error(problem),
          new Form.Code(challenge, problem, Optional.of(attempt).filter(any -> isUnanswered)));
    }
  }

  /** Returns a query that asks the reader before it uses an unencrypted connection. */
  private static <T> Cmd query(
      AccountRequest<T> request, BiFunction<Model, Outcome<T>, Step> then) {
    return new Cmd.Query<>(
        new Request.Proven<>(request),
        (model, outcome) ->
            SigningIn.checked(
                model,
                outcome instanceof Outcome.Done,
                m ->
                    outcome instanceof Outcome.Rejected<T>(String code, String node)
                            && code.equals(Accounts.UNENCRYPTED)
                        ? Step.of(
                            SigningIn.onExposed(m, new Msg.Exposed(query(request, then), node)))
                        : then.apply(m, outcome)));
  }

  private static Step signedIn(
      Model model, Accounts.SignedIn done, Challenge.SignIn who, Secret code) {
    Model clean = SigningIn.withoutPassword(SigningIn.withoutPassword(model, who.password()), code);
    boolean missedCodes = who.setup().isPresent() && done.newCodes().isEmpty();
    return SigningIn.signedIn(clean, done.session())
        .then(m -> Step.of(TwoFactorText.fewCodes(done.codesLeft()).map(m::warning).orElse(m)))
        .then(m -> Step.of(missedCodes ? m.warning(TwoFactorText.MISSED_CODES) : m))
        .then(m -> done.newCodes().map(codes -> showCodes(m, codes)).orElse(Step.of(m)));
  }

  private static Step showCodes(Model model, RecoveryCodes codes) {
    return Step.of(
        open(model.note("two-factor authentication is on"), new Form.SaveCodes(codes, false)));
  }

  /**
   * Handles a key on the page with recovery codes. Only Esc closes it, because they are lost then.
   */
  static Step onSaving(Model model, Form.SaveCodes page, Key key) {
    if (key.name() == Key.Name.ESCAPE) {
      return Step.of(Prompts.back(model));
    }
    return key.isPlainChar() && key.text().equalsIgnoreCase("c")
        ? Step.of(
            open(model, new Form.SaveCodes(page.codes(), true)),
            new Cmd.CopySecret(new Secret(String.join("\n", page.codes().recoveryCodes()))))
        : Step.of(model);
  }

  private static Model askCode(Model model, Challenge challenge) {
    return open(model, new Form.Code(challenge, "", Optional.empty()));
  }

  private static Model open(Model model, Form form) {
    return Prompts.back(model).mode(new Mode.Asking(form, Secret.EMPTY));
  }
}
