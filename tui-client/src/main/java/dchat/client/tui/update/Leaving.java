package dchat.client.tui.update;

import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Gaze;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.Transient;
import dchat.client.tui.model.Ui;

/** Ends the chat, after a warning if something would be lost. */
final class Leaving {
  private Leaving() {}

  /** Leaves at the second attempt. */
  static Step leave(Model model) {
    if (wantsToLeave(model)) {
      return quit(model);
    }
    return Step.of(
        Transient.LEAVING.show(model, leaving(model) + "^C again leaves").ui(asked(model)));
  }

  /** Leaves at once, unless something would be lost. */
  static Step leaveUnlessPending(Model model) {
    boolean losesNothing = model.everything().endangered() == 0 && model.loss().isEmpty();
    if (losesNothing || wantsToLeave(model)) {
      return quit(model);
    }
    String warning = leaving(model) + "repeat to leave anyway";
    return Step.of(Transient.LEAVING_WITH_LOSS.show(model, warning).ui(asked(model)));
  }

  /** The key that quits must not read the messages above the screen. */
  private static Step quit(Model model) {
    return Step.of(model.ui(model.ui().gaze(Gaze.AWAY)), new Cmd.Quit());
  }

  private static Ui asked(Model model) {
    return model.ui().quitAsked(model.now());
  }

  private static boolean wantsToLeave(Model model) {
    return model.ui().isQuitting(model.now());
  }

  private static String leaving(Model model) {
    String loss = model.loss().map(words -> words + "; ").orElse("");
    int lost = model.everything().endangered();
    if (lost == 0) {
      return Outgoing.farewell(model).map(kept -> kept + "; ").orElse("") + loss;
    }
    return lost + (lost == 1 ? " message isn't" : " messages aren't") + " committed yet; " + loss;
  }
}
