package dchat.client.tui.update;

import dchat.client.tui.input.Form;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Optional;

/** Handles what nodes say about registered names: the reader's own, and those for /users. */
final class FoundNames {
  private FoundNames() {}

  static Step onNames(Model model, Msg.NamesFound found) {
    if (found.why() == Cmd.Why.LIST) {
      return Step.of(list(model, found));
    }
    boolean required = model.identity().locked().equals(Optional.of(Identity.Why.REQUIRED));
    boolean stillMe =
        (required || model.identity() instanceof Identity.Guest)
            && model.me().filter(found.prefix()::equals).isPresent();
    Optional<Boolean> registered =
        found.names().map(all -> all.stream().anyMatch(found.prefix()::equalsIgnoreCase));
    boolean ended = model.identity().locked().equals(Optional.of(Identity.Why.ENDED));
    if (ended
        && model.me().filter(found.prefix()::equals).isPresent()
        && registered.equals(Optional.of(false))) {
      boolean asks = model.pane().mode() instanceof Mode.Asking(Form.SignIn signIn, Secret typed);
      Identity.Why why = Identity.Why.DELETED;
      return Step.of(
          (asks ? Prompts.back(model) : model)
              .identity(new Identity.Locked(why, false))
              .warning(why.words() + ". " + SessionEnd.remedy(why)));
    }
    if (!stillMe) {
      return Step.of(model);
    }
    if (registered.equals(Optional.of(false))) {
      // Nobody owns the name, so its messages from earlier are the reader's.
      return welcome(model.back(found.prefix()), found, required);
    }
    if (registered.orElse(false)) {
      return Step.of(registered(model, found.prefix()));
    }
    return welcome(model, found, required);
  }

  private static Step welcome(Model model, Msg.NamesFound found, boolean required) {
    return Step.of(
        found.why() == Cmd.Why.WELCOME
            ? model.note(
                required
                    ? found.prefix()
                        + " isn't registered yet: /register "
                        + found.prefix()
                        + " CODE, with the code of your invitation"
                    : "you are "
                        + found.prefix()
                        + ", a guest. /register reserves your name and lets you send direct"
                        + " messages")
            : model);
  }

  private static Model list(Model model, Msg.NamesFound found) {
    if (found.names().isEmpty()) {
      return model.error("no node answers");
    }
    List<String> names = found.names().get();
    return model.note(
        names.isEmpty()
            ? "no registered name begins with " + found.prefix()
            : "registered: " + String.join(", ", names));
  }

  private static Model registered(Model model, String name) {
    return model
        .identity(new Identity.Locked(Identity.Why.REGISTERED, true))
        .note(
            name
                + " is registered. If that is you, enter the password; if not, Esc and /name"
                + " another");
  }
}
