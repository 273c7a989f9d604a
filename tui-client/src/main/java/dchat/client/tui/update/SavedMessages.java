package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.SavedCalls;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import java.util.Optional;

/** Saves messages for later. */
final class SavedMessages {
  private SavedMessages() {}

  /** {@code /saved}. Its arguments serve the plain chat, which can't choose a message. */
  static Step command(Model model, String argument, Picker picker) {
    if (argument.isEmpty()) {
      return Lists.open(model, new Source.Saved(), "");
    }
    String[] words = argument.split("\\s+", 2);
    String which = words.length > 1 ? words[1] : "";
    boolean adds = "add".equals(words[0]);
    return MessageLink.parse(which)
        .or(
            () ->
                picker
                    .target(model, which)
                    .map(line -> new MessageLink(Optional.empty(), line.index())))
        .filter(link -> adds || "remove".equals(words[0]))
        .map(
            link ->
                Actions.send(
                    model,
                    new Request.Message(link),
                    (m, message) -> set(m, message.conversation(), message.id(), adds)))
        .orElseGet(
            () ->
                Step.of(
                    model.error(
                        "/saved add and /saved remove take a link, a message's number, or the"
                            + " name of somebody who has written here")));
  }

  static Step save(Model model, Line line) {
    return model.identity() instanceof Identity.Member
        ? set(model, model.chat().current(), line.id(), true)
        : Step.of(model.error("sign in to save messages: /login"));
  }

  static Step set(Model model, ConversationId conversation, String id, boolean saved) {
    String done = saved ? "saved for later; /saved lists it" : "no longer saved";
    return Actions.send(
        model,
        new Request.Api<>(SavedCalls.set(conversation, id, saved)),
        (m, reply) -> Lists.reload(m.note(done), Source.Saved.class));
  }
}
