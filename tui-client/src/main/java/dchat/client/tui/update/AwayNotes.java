package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.Audience;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.Transient;
import dchat.client.tui.view.InputHint;
import java.util.List;
import java.util.Optional;

/** Tells the writer about people who have no session and no e-mail address. */
final class AwayNotes {
  private AwayNotes() {}

  /** Follows a mention. A direct conversation has its own line. */
  static Model mentioned(Model model, ConversationId conversation, Audience audience) {
    return line(audience).filter(any -> !conversation.isDirect()).map(model::note).orElse(model);
  }

  /** Asks when a direct conversation is opened, and again when one of its people comes or goes. */
  static Step follow(Model before, Model model) {
    ConversationId open = model.chat().current();
    boolean isSame =
        open.equals(before.chat().current()) && absent(before, open).equals(absent(model, open));
    if (isSame || !open.isDirect() || !model.link().isConnected()) {
      return Step.of(model);
    }
    return ask(Transient.AWAY.remove(model), open);
  }

  /** Follows a message to a direct conversation that isn't open. */
  static Step written(Model model, ConversationId conversation) {
    return conversation.equals(model.chat().current()) ? Step.of(model) : ask(model, conversation);
  }

  private static Step ask(Model model, ConversationId conversation) {
    if (absent(model, conversation).isEmpty()) {
      return Step.of(model);
    }
    ConversationId open = model.chat().current();
    return Step.of(
        model,
        Cmd.Query.of(
            model,
            new Request.Away(conversation),
            (m, outcome) ->
                Step.of(
                    outcome
                        .answer()
                        .flatMap(AwayNotes::line)
                        .filter(any -> open.equals(m.chat().current()))
                        .map(line -> Transient.AWAY.show(m, line))
                        .orElse(m))));
  }

  /** Returns the people of a direct conversation who are known not to be connected. */
  private static List<String> absent(Model model, ConversationId conversation) {
    boolean canAsk = model.identity() instanceof Identity.Member && model.link().isConnected();
    return InputHint.partners(conversation).stream()
        .filter(name -> canAsk && !model.chat().presence().connected().containsKey(name))
        .toList();
  }

  private static Optional<String> line(Audience audience) {
    List<String> names = audience.away().stream().map(name -> "@" + name).toList();
    String verb = names.size() == 1 ? " is" : " are";
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(Audiences.shortened(names) + verb + " signed out and won't be notified");
  }
}
