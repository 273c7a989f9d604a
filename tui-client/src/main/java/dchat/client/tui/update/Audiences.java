package dchat.client.tui.update;

import dchat.client.api.common.Outcome;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.Command;
import dchat.client.text.Formats;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Link;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.Transient;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.outbox.Review;
import dchat.client.unicode.Sanitizer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Asks the sender before a message pages a group, or it or an edit notifies many people. Meanwhile
 * it waits in the outbox, so it is stored and later messages don't overtake it. A mention that
 * won't reach its person only causes a warning.
 */
final class Audiences {
  /** Longer than the request tries to get an answer. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** A question waits for a pause, so that it doesn't take keys that belong to the next message. */
  private static final Duration TYPING_PAUSE = Duration.ofSeconds(1);

  /** The sender is asked above this number of people. */
  private static final int FEW = 20;

  private static final int MAX_NAMES = 5;

  private Audiences() {}

  /** Returns whether a command whose turn has come can be sent without further steps. */
  static boolean isCleared(Model model, Pending pending) {
    return pending.review() == Review.DONE
        || pending.mayBeCommitted()
        || !(model.identity() instanceof Identity.Member)
        || !text(pending.command()).contains("@");
  }

  /** Takes the next step for a command whose turn has come, but which isn't cleared. */
  static Step advance(Model model, Pending pending) {
    Command command = pending.command();
    return switch (pending.review()) {
      // A running check is due again after a failure or its timeout.
      case DUE, RUNNING ->
          Step.of(
              change(
                  model,
                  command.id(),
                  p -> p.review(Review.RUNNING).delayed(p.waitingFor(), model.now().plus(TIMEOUT))),
              Cmd.Query.of(
                  model,
                  new Request.Reach(command.conversation(), text(command)),
                  (m, outcome) -> onOutcome(m, command.id(), outcome).then(Outgoing::pump)));
      case QUESTION, PAGE_QUESTION, DONE -> Step.of(model);
    };
  }

  /** Only a node knows whom a text reaches, so the check is repeated until one answers. */
  private static Step onOutcome(Model model, String id, Outcome<Audience> outcome) {
    Optional<Pending> waiting =
        model.outbox().find(id).filter(p -> p.review() == Review.RUNNING && !p.isRejected());
    if (waiting.isEmpty()) {
      return Step.of(model);
    }
    return switch (outcome) {
      case Outcome.Done(Audience audience) -> onAnswer(model, waiting.get().command(), audience);
      // The check knows only the room's name, which may have changed since the message was stored.
      case Outcome.Rejected(String code, String detail)
          when code.equals("unknown-room")
              && waiting.get().command() instanceof Command.Say say
              && say.conversationId().isPresent() ->
          Outgoing.rejected(model, waiting.get(), Command.Say.CONVERSATION_CHANGED, detail);
      case Outcome.Rejected(String code, String detail) ->
          Outgoing.rejected(model, waiting.get(), code, detail);
      case Outcome.Failed<Audience> failed ->
          Step.of(change(model, id, p -> p.delayed(failed.detail(), model.now().plus(Link.RETRY))));
    };
  }

  private static Step onAnswer(Model model, Command command, Audience audience) {
    Optional<String> page = paging(command, audience.pages(), audience.called());
    Optional<String> warning =
        Stream.of(warning(command, audience), page)
            .flatMap(Optional::stream)
            .reduce((first, second) -> first + ". " + second);
    Review question = page.isPresent() ? Review.PAGE_QUESTION : Review.QUESTION;
    Review next = warning.isPresent() ? question : Review.DONE;
    Model warned =
        AwayNotes.mentioned(
            warnOfUnreached(model, command, audience), command.conversation(), audience);
    return Step.of(
        change(
            warned, command.id(), p -> p.review(next).delayed(warning.orElse(""), Instant.EPOCH)));
  }

  private static Optional<String> warning(Command command, Audience audience) {
    return audience.notified() > FEW
        ? Optional.of(
            "notifies "
                + Formats.count(audience.notified(), "person", "people")
                + " in "
                + command.conversation().label())
        : Optional.empty();
  }

  /** The node answers as for a new message, but an edit never pages. */
  private static Optional<String> paging(
      Command command, List<String> groups, List<String> called) {
    return command instanceof Command.Say && !groups.isEmpty()
        ? Optional.of("This pages @" + String.join(" and @", groups) + calls(called))
        : Optional.empty();
  }

  private static String calls(List<String> names) {
    return names.isEmpty() ? ", but nobody will be called" : " and calls " + shortened(names);
  }

  static String shortened(List<String> names) {
    int shown = Math.min(names.size(), MAX_NAMES);
    String rest = shown < names.size() ? " and " + (names.size() - shown) + " more" : "";
    return String.join(", ", names.subList(0, shown)) + rest;
  }

  private static Model warnOfUnreached(Model model, Command command, Audience audience) {
    List<String> parts = new ArrayList<>();
    if (!audience.unreachable().isEmpty()) {
      String where =
          (command.conversation().isDirect() ? "your messages to " : "")
              + command.conversation().label();
      parts.add(
          String.join(", ", audience.unreachable())
              + " can't read "
              + where
              + " and won't be notified");
    }
    for (Audience.Misnamed name : audience.misnamed()) {
      parts.add("to notify " + name.typed() + ", write @" + String.join(" or @", name.accounts()));
    }
    return parts.isEmpty() ? model : model.warning(Sanitizer.line(String.join("; ", parts)));
  }

  /** Opens the next question, also again if something else has closed it without an answer. */
  static Model askWhenDue(Model model) {
    boolean isFree =
        model.pane().mode() instanceof Mode.Typing
            && model.identity() instanceof Identity.Member
            && (model.pane().editor().isEmpty()
                || model.ui().touched().plus(TYPING_PAUSE).isBefore(model.now()));
    return model.outbox().pending().stream()
        .filter(pending -> isFree && isAsked(pending))
        .findFirst()
        .map(pending -> Prompts.ask(model, new Question.Notify(pending.id(), pending.waitingFor())))
        .orElse(model);
  }

  private static boolean isAsked(Pending pending) {
    return (pending.review() == Review.QUESTION || pending.review() == Review.PAGE_QUESTION)
        && !pending.isRejected();
  }

  static Step agreed(Model model, String id) {
    return Outgoing.pump(
        change(model, id, p -> isAsked(p) ? p.review(Review.DONE).delayed("", Instant.EPOCH) : p));
  }

  /** Keeps the message like a rejected one, so that the sender can edit, send or drop it. */
  static Model refused(Model model, String id) {
    // A page needs a yes, because a later /retry may be meant for another message.
    boolean pages =
        model.outbox().find(id).filter(p -> p.review() == Review.PAGE_QUESTION).isPresent();
    Review next = pages ? Review.DUE : Review.DONE;
    String retry = pages ? "asks again" : "sends it";
    return Transient.HELD_BACK.show(
        change(model, id, p -> isAsked(p) ? p.review(next).rejected(p.waitingFor()) : p),
        "not sent: /edit changes it, /retry " + retry + ", /drop discards it");
  }

  private static Model change(Model model, String id, UnaryOperator<Pending> change) {
    return model.outbox(model.outbox().update(id, change));
  }

  private static String text(Command command) {
    return switch (command) {
      case Command.Say say -> say.text();
      case Command.Change change -> change.body().getOrDefault("text", "");
      case Command.AddRoom _ -> "";
    };
  }
}
