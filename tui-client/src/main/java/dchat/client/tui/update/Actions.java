package dchat.client.tui.update;

import dchat.client.api.Call;
import dchat.client.api.common.Outcome;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.unicode.Sanitizer;
import java.util.List;
import java.util.function.BiFunction;

/** Sends the calls that the reader has asked for, and shows their answers. */
final class Actions {
  private Actions() {}

  /** Sends a call and shows its answer. */
  static Step ask(Model model, ApiAction<?> action) {
    return showing(model, action);
  }

  private static <T> Step showing(Model model, ApiAction<T> action) {
    return send(model, action.call(), (m, answer) -> Step.of(show(m, action.text().apply(answer))));
  }

  /**
   * Sends a change, but asks the reader first if its preview has any warnings. A reader who has
   * gone on typing isn't asked, because the next keys aren't meant as an answer.
   */
  static <T> Step weigh(Model model, ApiAction<T> preview, ApiAction<?> change) {
    return weigh(model, preview, new Question.GoOn(change));
  }

  static <T> Step weigh(Model model, ApiAction<T> preview, Question.GoOn question) {
    String request = question.change().call().toString();
    return send(
        Moves.await(model, request),
        preview.call(),
        (m, answer) -> {
          List<String> warnings = preview.text().apply(answer);
          return warnings.isEmpty() || Moves.isAwaited(m, request)
              ? confirm(m, warnings, question)
              : error(
                  m, "nothing was changed, because you moved on; repeat the command to confirm");
        });
  }

  /** Sends a change, but asks the reader first if there are warnings. */
  static Step confirm(Model model, List<String> warnings, ApiAction<?> change) {
    return confirm(model, warnings, new Question.GoOn(change));
  }

  private static Step confirm(Model model, List<String> warnings, Question.GoOn question) {
    return warnings.isEmpty()
        ? ask(model, question.change())
        : Step.of(Prompts.ask(show(model, warnings), question));
  }

  /** Skips a question that is only for people, because a pipe's next line isn't an answer. */
  static Step goOnInScript(Model model) {
    return model.pane().mode() instanceof Mode.Confirming(Question.GoOn question, _)
            && question.isOnlyForPeople()
        ? ask(Prompts.back(model), question.change())
        : Step.of(model);
  }

  /** Shows an answer if there is one, and ignores failures. */
  static <T> Step mention(Model model, ApiAction<T> action) {
    return Step.of(
        model,
        Cmd.Query.of(
            model,
            new Request.Action<>(action.call()),
            (m, outcome) ->
                Step.of(show(m, outcome.answer().map(action.text()).orElse(List.of())))));
  }

  /** Sends a call and goes on with its answer, or shows why there is none. */
  static <T> Step send(Model model, Call<T> call, BiFunction<Model, T, Step> then) {
    return send(model, new Request.Action<>(call), then);
  }

  static <T> Step send(Model model, Request<T> request, BiFunction<Model, T, Step> then) {
    return Step.of(
        model,
        Cmd.Query.of(
            model,
            request,
            (m, outcome) ->
                switch (outcome) {
                  case Outcome.Done(T answer) -> then.apply(m, answer);
                  case Outcome.Rejected(String _, String detail) -> error(m, detail);
                  case Outcome.Unknown(String detail) ->
                      error(m, "it isn't known whether this took effect: " + detail);
                  case Outcome.Unavailable(String detail) ->
                      error(m, "nothing was changed: " + detail);
                }));
  }

  private static Step error(Model model, String text) {
    return Step.of(model.error(Sanitizer.line(text)));
  }

  static Model show(Model model, List<String> lines) {
    Model shown = model;
    for (String line : lines) {
      shown = shown.note(Sanitizer.line(line));
    }
    return shown;
  }
}
