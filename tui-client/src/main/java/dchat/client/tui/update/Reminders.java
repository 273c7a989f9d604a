package dchat.client.tui.update;

import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.SavedCalls;
import dchat.client.text.Formats;
import dchat.client.text.TypedTime;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** Sets the times of saved messages, and says when one has come. */
final class Reminders {
  private static final String USAGE =
      "add a time such as 20m, in 2 hours, 17:00, tomorrow 9:00, fri 14:00 or YYYY-MM-DD; off"
          + " removes it";

  /** In columns. */
  private static final int LONGEST_EXCERPT = 60;

  private Reminders() {}

  /** {@code /remind}. */
  static Step command(Model model, String typed, Picker picker) {
    return picker
        .target(model, "")
        .map(line -> set(model, line.index(), typed, model))
        .orElseGet(() -> Step.of(model.error("there is no message here to remind you of")));
  }

  /**
   * Sets or removes the time of the message at a log index.
   *
   * @param refused shows why the time is wrong, so that it can be corrected there
   */
  static Step set(Model model, long index, String typed, Model refused) {
    Optional<Instant> at = TypedTime.parse(typed, model.now().atZone(ZoneId.systemDefault()));
    if (at.isEmpty() && !"off".equalsIgnoreCase(typed.strip())) {
      return Step.of(refused.error(TypedTime.question(typed).orElse(USAGE)));
    }
    if (at.filter(time -> !time.isAfter(model.now())).isPresent()) {
      return Step.of(refused.error(Formats.time(at.get()) + " is in the past"));
    }
    return Actions.send(
        model,
        messageAt(index),
        (m, message) -> at.isPresent() ? store(m, message, at) : remove(m, message));
  }

  /** The call that removes a time would save a message that isn't saved. */
  private static Step remove(Model model, ChatEvent message) {
    return Actions.send(
        model,
        new Request.Saved(),
        (m, saved) ->
            saved.stream().anyMatch(one -> one.message().index() == message.index())
                ? store(m, message, Optional.empty())
                : Step.of(confirmed(m, message, Optional.empty())));
  }

  private static Model confirmed(Model model, ChatEvent message, Optional<Instant> at) {
    String done = at.map(time -> "reminder set for " + Formats.time(time)).orElse("no reminder");
    return model.noteAbout(message, Line.Kind.NOTE, done + ": " + excerpt(model, message));
  }

  private static Step store(Model model, ChatEvent message, Optional<Instant> at) {
    return Actions.send(
        model,
        new Request.Api<>(SavedCalls.remind(message.conversation(), message.id(), at)),
        (m, reply) -> Step.of(confirmed(m, message, at)));
  }

  /** The event has no text, which may be deleted by now. Activity has the reminder in any case. */
  static Step onDue(Model model, long index) {
    return Step.of(
        model,
        Cmd.Query.of(
            model,
            messageAt(index),
            (m, outcome) ->
                outcome.answer().map(message -> announce(m, message)).orElseGet(() -> Step.of(m))));
  }

  private static Step announce(Model model, ChatEvent message) {
    String words = "reminder: " + excerpt(model, message) + "; /activity lists it";
    return Notifications.onReminder(model.noteAbout(message, Line.Kind.WARNING, words), message);
  }

  private static Request.Message messageAt(long index) {
    return new Request.Message(new MessageLink(Optional.empty(), index));
  }

  private static String excerpt(Model model, ChatEvent message) {
    return "%s in %s: %s"
        .formatted(
            model.chat().displayNames().of(message.user()),
            message.conversation().label(),
            Grapheme.fit(Sanitizer.line(message.text()), LONGEST_EXCERPT));
  }
}
