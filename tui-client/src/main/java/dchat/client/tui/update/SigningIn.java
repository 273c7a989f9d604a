package dchat.client.tui.update;

import dchat.client.api.Names;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.accounts.Codes;
import dchat.client.api.accounts.TwoFactor;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.text.AccountText;
import dchat.client.tui.input.Challenge;
import dchat.client.tui.input.Enrolment;
import dchat.client.tui.input.Form;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Lines;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.PaneChanges;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.RoomChanges;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.Transient;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.view.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Registers, signs in and out, and changes names. */
final class SigningIn {
  private static final String SIGN_IN_FIRST = "this needs an account: /login or /register";

  /** Reasons that concern people who haven't signed in. */
  private static final Set<Identity.Why> OF_GUESTS =
      Set.of(Identity.Why.REGISTERED, Identity.Why.REQUIRED, Identity.Why.GUEST_BANNED);

  private final Supplier<String> newId;
  private final SecondFactor secondFactor;

  SigningIn(Supplier<String> newId) {
    this.newId = newId;
    secondFactor = new SecondFactor(newId);
  }

  /** {@code /login}. */
  static Step login(Model model, String argument) {
    String[] words = argument.split("\\s+", 2);
    String name = argument.isEmpty() ? model.me().orElse("") : words[0];
    if (!Names.isValid(name)) {
      return Step.of(model.error("add a name: /login NAME; /users PREFIX finds names"));
    }
    return Step.of(
        words.length == 1
            ? ask(model, new Form.SignIn(name))
            : choosePassword(model, name, Enrolment.reset(words[1])));
  }

  private static Model choosePassword(Model model, String name, Enrolment enrolment) {
    return ask(
        model.note("choose a password for " + name + ", 8 characters or more; Esc cancels"),
        new Form.Register(name, enrolment));
  }

  /** {@code /register}. */
  static Step register(Model model, String argument) {
    if (model.identity() instanceof Identity.Member) {
      return Step.of(model.error("you are signed in; /logout first"));
    }
    String[] words = argument.split("\\s+", 2);
    String name = argument.isEmpty() ? model.me().orElse("") : words[0];
    if (!Names.isValid(name)) {
      return Step.of(model.error("a name has 1 to 32 letters, digits, dots, dashes, underscores"));
    }
    return Step.of(
        choosePassword(model, name, Enrolment.register(words.length > 1 ? words[1] : "")));
  }

  /** {@code /logout}. */
  static Step logout(Model model) {
    return model
        .identity()
        .signedIn()
        .map(
            session ->
                new Step(
                    forget(model, Identity.Why.SIGNED_OUT),
                    List.of(
                        new Cmd.SignOut(session), new Cmd.Use(session.name(), Optional.empty()))))
        .orElseGet(() -> Step.of(model.error("you aren't signed in")));
  }

  private static Model forget(Model model, Identity.Why why) {
    return Transient.SIGNED_OUT.show(
        model.away().identity(new Identity.Locked(why, false)),
        "signed out; /login signs in again, /name NAME continues as a guest, /quit leaves");
  }

  /** {@code /passwd}. */
  static Step changePassword(Model model) {
    return model.identity() instanceof Identity.Member
        ? Actions.ask(
            ask(model, new Form.OldPassword()),
            new ApiAction<>(AccountCalls.devices(), AccountText::silencedDevices))
        : Step.of(model.error(SIGN_IN_FIRST));
  }

  /** {@code /delete-account}. */
  static Step deleteAccount(Model model) {
    return Step.of(
        model.identity() instanceof Identity.Member
            ? ask(
                model.note(
                    "this deletes your account, and you lose your direct messages; your other"
                        + " messages stay, marked. Esc cancels"),
                new Form.DeleteAccount())
            : model.error(SIGN_IN_FIRST));
  }

  private static Model ask(Model model, Form form) {
    return model.mode(new Mode.Asking(form, Secret.EMPTY));
  }

  static Model checking(Model model) {
    return ask(model, new Form.Checking());
  }

  /**
   * Handles the response to a password or code. Input since then is never sent by itself: it moves
   * to the prompt for a code, or into the draft after a success.
   */
  static Step checked(Model model, boolean isAccepted, Function<Model, Step> then) {
    return model.pane().mode() instanceof Mode.Asking(Form.Checking form, Secret ahead)
        ? then.apply(Prompts.back(model))
            .then(m -> Step.of(ahead.isEmpty() ? m : typedAhead(m, ahead, isAccepted)))
        : then.apply(model);
  }

  private static Model typedAhead(Model model, Secret ahead, boolean isAccepted) {
    return switch (model.pane().mode()) {
      case Mode.Asking(Form.Code form, Secret empty) -> model.mode(new Mode.Asking(form, ahead));
      case Mode.Typing typing when isAccepted ->
          Keys.edit(model, model.pane().editor().insert(ahead.text()));
      default -> model.note("what you typed while waiting was discarded");
    };
  }

  /** Handles an entered password. */
  Step submit(Model asking, Form form, Secret secret) {
    Model model = asking.mode(new Mode.Typing());
    return switch (form) {
      case Form.SignIn(String name) -> signIn(model, name, secret, false, Optional.empty());
      case Form.Register(String name, Enrolment enrolment) ->
          Step.of(ask(model, new Form.RegisterAgain(name, enrolment, secret)));
      case Form.RegisterAgain(String name, Enrolment enrolment, Secret first) ->
          first.equals(secret)
              ? signIn(model, name, secret, false, Optional.of(enrolment))
              : Step.of(ask(differ(model), new Form.Register(name, enrolment)));
      case Form.OldPassword old -> Step.of(ask(model, new Form.NewPassword(secret)));
      case Form.NewPassword(Secret old) ->
          Step.of(ask(model, new Form.NewPasswordAgain(old, secret)));
      case Form.NewPasswordAgain(Secret old, Secret first) ->
          first.equals(secret)
              ? change(model, old, secret)
              : Step.of(ask(differ(model), new Form.NewPassword(old)));
      case Form.DeleteAccount delete ->
          withSession(model, session -> new Cmd.DeleteAccount(session, secret));
      case Form.TwoFactorPassword(Challenge.Change change) ->
          secondFactor.submitPassword(model, change, secret);
      case Form.Code code -> secondFactor.submitCode(model, code, secret);
      case Form.Checking _, Form.SaveCodes _ -> Step.of(asking);
    };
  }

  private static Model differ(Model model) {
    return model.error("the passwords differ, try again");
  }

  private Step change(Model model, Secret old, Secret fresh) {
    return withSession(model, session -> new Cmd.ChangePassword(session, old, fresh, newId.get()));
  }

  private static Step withSession(Model model, Function<Session, Cmd> command) {
    return model
        .identity()
        .signedIn()
        .map(session -> Step.of(model, command.apply(session)))
        .orElseGet(() -> Step.of(model.error(SIGN_IN_FIRST)));
  }

  /** Ends the session on the other device. */
  Step takeOver(Model model, String name, Secret password) {
    return signIn(model, name, password, true, Optional.empty());
  }

  Step takeOver(Model model, Question.TakeOverWithCode question) {
    return secondFactor.takeOver(model, question.signIn(), question.code());
  }

  private Step signIn(
      Model model, String name, Secret password, boolean takeover, Optional<Enrolment> enrolment) {
    boolean register = enrolment.filter(e -> e.kind() == Enrolment.Kind.REGISTER).isPresent();
    return Step.of(
        checking(model)
            .note(
                takeover
                    ? "taking over from the other device ..."
                    : (register ? "registering " : "signing in as ") + name + " ..."),
        new Cmd.SignIn(name, password, takeover, enrolment, newId.get()));
  }

  static Step onEnded(Model model, Msg.SignInEnded ended) {
    return checked(model, ended.outcome() instanceof Outcome.Done, m -> finish(m, ended));
  }

  private static Step finish(Model model, Msg.SignInEnded ended) {
    return switch (ended.outcome()) {
      case Outcome.Done(Session session) ->
          signedIn(withoutPassword(model, ended.password()), session)
              .then(
                  m ->
                      ended.enrolment().isPresent()
                          ? Actions.ask(m, new ApiAction<>(AccountCalls.me(), AccountText::welcome))
                          : Step.of(m));
      case Outcome.Rejected(String code, String detail)
          when Accounts.SIGNED_IN_ELSEWHERE.equals(code) ->
          Step.of(elsewhere(model, ended));
      case Outcome.Rejected<?> rejected
          when rejected.isRejected(TwoFactor.CODE_REQUIRED, TwoFactor.REQUIRED) ->
          SecondFactor.continueSignIn(model, ended);
      case Outcome.Rejected(String code, String detail) ->
          Step.of(refused(model, ended, code, detail));
      case Outcome.Failed<?> failed ->
          Step.of(model.error("not signed in, try /login again: " + failed.detail()));
    };
  }

  /**
   * Removes waiting messages that equal the password, because it may have been typed as a message
   * by mistake.
   */
  static Model withoutPassword(Model model, Secret password) {
    List<String> lines =
        model.outbox().pending().stream()
            .filter(p -> Timeline.text(p.command()).strip().equals(password.text().strip()))
            .map(Pending::id)
            .toList();
    if (lines.isEmpty()) {
      return model;
    }
    Model clean = model.chat(PaneChanges.forgetting(model.chat(), password.text()));
    for (String id : lines) {
      clean = clean.outbox(clean.outbox().without(id));
    }
    return clean.note("a waiting message was your password, so it was deleted");
  }

  static Step signedIn(Model model, Session session) {
    String name = session.name();
    // The check of a new name can be answered between its registration and the sign-in.
    boolean isAskedAgain =
        model.pane().mode() instanceof Mode.Asking(Form.SignIn form, Secret typed)
            && typed.text().isEmpty();
    Model seat = seat(isAskedAgain ? Prompts.back(model) : model, name).back(name);
    Model member =
        seat.identity(new Identity.Member(session, model.now())).outbox(seat.outbox().hurry());
    List<Cmd> commands =
        List.of(
            new Cmd.Use(name, Optional.of(session)), new Cmd.Remember(name), new Cmd.Recall(name));
    // The notes about the demo's start would stand between its sample messages.
    return new Step(
        model.identity() instanceof Identity.Joining
            ? member.changeShown(room -> room.loaded(Lines::withoutNotes))
            : member.note("you are signed in as " + name),
        commands);
  }

  /**
   * Changes the reader's name. Guests take along what they have typed; an account's text waits
   * until its owner has signed in again.
   */
  static Model seat(Model model, String name) {
    boolean same = model.me().filter(name::equals).isPresent();
    boolean hasAccount =
        model.identity() instanceof Identity.Member
            || model.identity().locked().filter(why -> !OF_GUESTS.contains(why)).isPresent();
    return same ? model : hasAccount ? model.away().me(name) : model.renamed(name);
  }

  private static Model elsewhere(Model model, Msg.SignInEnded ended) {
    return model.pane().mode() instanceof Mode.Typing
        ? Prompts.ask(model, new Question.TakeOver(ended.name(), ended.password()))
        : model.error(ended.name() + " is signed in on another device; /login to take over");
  }

  /** Asks again if the reader can correct the mistake, unless they have continued typing. */
  private static Model refused(Model model, Msg.SignInEnded ended, String code, String detail) {
    String name = ended.name();
    Model told = model.error(detail);
    boolean free = isFree(model);
    return switch (code) {
      case "bad-credentials" -> free ? askAgain(model, told, ended) : told;
      case "password-length", "common-password" ->
          free
              ? ask(told, new Form.Register(name, ended.enrolment().orElse(Enrolment.register(""))))
              : told;
      case "registration-closed", "invitation-invalid" ->
          told.note("with the code of an invitation: /register " + name + " CODE");
      case "passwords-off" -> model.error("passwords are turned off here; /pair signs you in");
      case "name-taken" -> told.note("if it is yours: /login " + name);
      default -> told;
    };
  }

  /** People enter the code for a lost password where the password belongs. */
  private static Model askAgain(Model model, Model told, Msg.SignInEnded ended) {
    String given = ended.password().text();
    return ended.enrolment().isEmpty() && Codes.isOneTime(given)
        ? choosePassword(model, ended.name(), Enrolment.reset(given))
        : ask(told, new Form.SignIn(ended.name()));
  }

  static Model onExposed(Model model, Msg.Exposed exposed) {
    String node = exposed.node();
    Model told =
        model.warning(
            "the connection to "
                + node
                + " is not encrypted: others on the network could read your password. Addresses"
                + " that begin with https:// are safe");
    return model.pane().mode() instanceof Mode.Typing
        ? Prompts.ask(told, new Question.SendUnencrypted(exposed.command(), node))
        : told.note("the password was not sent; try again to be asked");
  }

  static Step onAccountChanged(Model model, Msg.AccountChanged changed) {
    String what =
        switch (changed.change()) {
          case PASSWORD -> "the password was changed";
          case DELETED -> "the account was deleted";
        };
    return switch (changed.outcome()) {
      case Outcome.Done(Reply c) ->
          switch (changed.change()) {
            case PASSWORD -> Step.of(model.note("password changed"));
            case DELETED -> deleted(model);
          };
      case Outcome.Rejected(String code, String detail) -> Step.of(model.error(detail));
      case Outcome.Unknown(String detail) ->
          Step.of(model.error("it isn't known whether " + what + ": " + detail));
      case Outcome.Unavailable(String detail) ->
          Step.of(model.error("nothing was changed, there is no leader: " + detail));
    };
  }

  private static Step deleted(Model model) {
    Model guest =
        model
            .identity(new Identity.Guest())
            .chat(
                RoomChanges.withoutDirects(
                    model.chat(), "is closed: you no longer have an account"));
    Model settled = Rooms.settle(model, guest, Optional.empty());
    return Step.of(
        settled.note("the account is deleted; you are a guest now"),
        new Cmd.Use(model.me().orElse(""), Optional.empty()));
  }

  /**
   * Opens the password prompt once the input is empty. Otherwise the password would be typed as a
   * message.
   */
  static Model askWhenDue(Model model) {
    boolean due =
        model.identity() instanceof Identity.Locked(Identity.Why why, boolean passwordDue)
            && passwordDue;
    if (!due || !isFree(model)) {
      return model;
    }
    Identity asked = new Identity.Locked(model.identity().locked().orElseThrow(), false);
    return ask(model.identity(asked), new Form.SignIn(model.me().orElse("")));
  }

  private static boolean isFree(Model model) {
    return model.pane().mode() instanceof Mode.Typing && model.pane().editor().isEmpty();
  }
}
