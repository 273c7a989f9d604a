package dchat.client.tui.update;

import dchat.client.api.accounts.DeviceCodes;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.text.CodeText;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;

/** Signs in with a link and a code, and approves the codes of other devices. */
final class Pairing {
  private Pairing() {}

  /** {@code /pair}. */
  static Step pair(Model model, String code) {
    boolean signedIn = model.identity().signedIn().isPresent();
    if (code.isEmpty()) {
      return signedIn && !model.identity().expiresSoon()
          ? Step.of(
              model.error("you are signed in; /pair CODE signs in the device that shows CODE"))
          : Step.of(model, new Cmd.ShowCode());
    }
    if (!signedIn) {
      return Step.of(model.error("enter the code where you are signed in; /pair shows one here"));
    }
    return Actions.weigh(
        model,
        new ApiAction<>(DeviceCodes.waiting(code), CodeText::warnings),
        ApiAction.of(DeviceCodes.approve(code), CodeText.APPROVED));
  }

  static Step onEnded(Model model, Outcome<Session> outcome) {
    return switch (outcome) {
      case Outcome.Done(Session session) ->
          SigningIn.signedIn(
              model.pane().mode() instanceof Mode.Asking ? Prompts.back(model) : model, session);
      case Outcome.Failed<?> failed ->
          Step.of(model.error("not signed in, try /pair again: " + failed.detail()));
    };
  }
}
