package dchat.client.tui.update;

import dchat.client.api.common.Outcome;
import dchat.client.tui.input.Form;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Optional;

/** Asks which names are registered: the reader's own, and those for /users. */
public final class FoundNames {
  private FoundNames() {}

  /** Finds out whether the reader's name is registered. */
  public static Cmd.Query<List<String>> check(String name) {
    return own(name, false);
  }

  /** Does the same for a name that was just entered, and explains what a guest can do. */
  static Cmd.Query<List<String>> welcome(String name) {
    return own(name, true);
  }

  /** Shows the names that begin with a prefix. */
  static Cmd.Query<List<String>> list(String prefix) {
    return new Cmd.Query<>(
        new Request.Names(prefix),
        (model, outcome) ->
            Step.of(
                outcome
                    .answer()
                    .map(
                        names ->
                            model.note(
                                names.isEmpty()
                                    ? "no registered name begins with " + prefix
                                    : "registered: " + String.join(", ", names)))
                    .orElseGet(() -> model.error("no node answers"))));
  }

  private static Cmd.Query<List<String>> own(String name, boolean isNew) {
    return new Cmd.Query<>(
        new Request.Names(name),
        (model, outcome) ->
            Step.of(
                model.me().equals(Optional.of(name)) ? onOwn(model, name, outcome, isNew) : model));
  }

  private static Model onOwn(Model model, String name, Outcome<List<String>> found, boolean isNew) {
    Optional<Boolean> registered =
        found.answer().map(all -> all.stream().anyMatch(name::equalsIgnoreCase));
    boolean isFree = registered.equals(Optional.of(false));
    if (isFree && model.identity().locked().equals(Optional.of(Identity.Why.ENDED))) {
      boolean asks = model.pane().mode() instanceof Mode.Asking(Form.SignIn signIn, Secret typed);
      Identity.Why why = Identity.Why.DELETED;
      return (asks ? Prompts.back(model) : model)
          .identity(new Identity.Locked(why, false))
          .warning(why.words() + ". " + SessionEnd.remedy(why));
    }
    boolean required = model.identity().locked().equals(Optional.of(Identity.Why.REQUIRED));
    if (!required && !(model.identity() instanceof Identity.Guest)) {
      return model;
    }
    if (registered.orElse(false)) {
      return model
          .identity(new Identity.Locked(Identity.Why.REGISTERED, true))
          .note(
              name
                  + " is registered. If that is you, enter the password; if not, Esc and /name"
                  + " another");
    }
    // A chat without guests refuses the lookup, possibly before it refuses the stream.
    if (isNew && (found.isRejected("sign-in-required") || required && registered.isEmpty())) {
      return model
          .identity(new Identity.Locked(Identity.Why.REQUIRED, true))
          .note(
              "if %s is your account, enter its password; if you are new, Esc and /register %s CODE"
                  .formatted(name, name));
    }
    // If nobody owns the name, its messages from earlier are the reader's.
    Model seated = isFree ? model.back(name) : model;
    String welcome =
        required
            ? "%s isn't registered yet: /register %s CODE, with the code of your invitation"
                .formatted(name, name)
            : "you are %s, a guest. /register reserves your name and lets you send direct messages"
                .formatted(name);
    return isNew ? seated.note(welcome) : seated;
  }
}
