package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.accounts.ProfileCalls.Status;
import dchat.client.text.TypedTime;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;
import dchat.client.tui.text.Paragraph;
import dchat.client.tui.view.InputHint;
import dchat.client.unicode.Sanitizer;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Sets the reader's status, and reports that of the people to whom the reader writes. */
final class Statuses {
  private static final String USAGE =
      "/status TEXT sets it, and /status - clears it. To let it expire, begin with 30m, 2h, 3d,"
          + " 17:00 or a date: /status 2027-01-04 on holiday";

  private Statuses() {}

  /** {@code /status}. */
  static Step command(Model model, String argument) {
    if (argument.isEmpty()) {
      String mine = InputHint.status(model, model.me().orElse("")).orElse("you have no status");
      return Step.of(model.note(mine + "; " + USAGE));
    }
    if ("-".equals(argument)) {
      return Actions.ask(model, ApiAction.of(ProfileCalls.clearStatus(), "your status is cleared"));
    }
    String[] words = argument.split("\\s+", 2);
    if (!TypedTime.isMeant(words[0])) {
      return set(model, new Status(argument, Optional.empty()));
    }
    Optional<Instant> until = TypedTime.end(words[0], model.now().atZone(ZoneId.systemDefault()));
    if (until.isEmpty()) {
      return Step.of(
          model.error(
              TypedTime.question(words[0]).orElse(words[0] + " isn't a time in the future")));
    }
    return words.length == 1
        ? Step.of(model.error("add a text: /status " + words[0] + " in a meeting"))
        : set(model, new Status(words[1], until));
  }

  private static Step set(Model model, Status status) {
    return Actions.ask(
        model,
        ApiAction.of(
            ProfileCalls.setStatus(status.text(), status.until()),
            "your status: " + InputHint.describe(status)));
  }

  /** Reports the status of the other people in a direct conversation. */
  static Model opened(Model model, ConversationId conversation) {
    return report(model, InputHint.partners(conversation).stream());
  }

  /** Reports the status of those whom a message names, or who get it in another conversation. */
  static Model written(Model model, ConversationId conversation, String text) {
    List<String> elsewhere =
        conversation.equals(model.chat().current()) ? List.of() : InputHint.partners(conversation);
    return report(
        model, Stream.concat(elsewhere.stream(), Paragraph.names(Sanitizer.text(text)).stream()));
  }

  private static Model report(Model model, Stream<String> names) {
    List<String> notices =
        names
            .filter(name -> !DirectMessages.bare(name).equalsIgnoreCase(model.me().orElse("")))
            .flatMap(name -> InputHint.status(model, name).stream())
            .distinct()
            .toList();
    Model told = model;
    for (String notice : notices) {
      told = told.note(notice);
    }
    return told;
  }

  /** Reports everybody's status for {@code /who}, because those who are away matter most. */
  static Model ofAll(Model model) {
    return report(
        model, model.chat().presence().mentionable().statuses().keySet().stream().sorted());
  }
}
