package dchat.client.tui.update;

import dchat.client.api.common.Outcome;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Lets an answer move the keyboard only if no key was pressed since its request. Otherwise half a
 * sentence would end up in another conversation.
 */
final class Moves {
  private Moves() {}

  /** Records that the reader waits for something that moves the keyboard. */
  static Model await(Model model, String request) {
    return model.ui(model.ui().awaited(Optional.of(request)));
  }

  /** Records a key, which ends the wait. */
  static Model touched(Model model) {
    return model.ui(
        model.ui().touched(model.now()).awaited(Optional.empty()).chord(Optional.empty()));
  }

  static boolean isAwaited(Model model, String request) {
    return model.ui().awaited().equals(Optional.of(request)) && !Prompts.isAsking(model);
  }

  /** Sends a request whose answer opens something. A failure is always passed on. */
  static <T> Step ask(Model model, Request<T> request, BiFunction<Model, Outcome<T>, Step> then) {
    String name = request.toString();
    return Step.of(
        await(model, name),
        Cmd.Query.of(
            model,
            request,
            (m, outcome) ->
                outcome instanceof Outcome.Failed || isAwaited(m, name)
                    ? then.apply(m, outcome)
                    : Step.of(tooLate(m))));
  }

  static Model tooLate(Model model) {
    return model.note("not opened, because you moved on before the node answered");
  }
}
