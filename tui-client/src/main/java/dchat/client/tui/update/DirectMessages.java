package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.messages.Command;
import dchat.client.text.AccountText;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Step;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Direct messages, and commands about people. */
final class DirectMessages {
  private static final int ACCOUNTS_LISTED = 100;

  private final Supplier<String> newId;

  DirectMessages(Supplier<String> newId) {
    this.newId = newId;
  }

  /** Returns why a message can't be sent there, or empty if it can be sent or can wait. */
  static Optional<String> obstacle(Model model, ConversationId conversation) {
    Optional<String> gone = Rooms.obstacle(model, conversation);
    if (gone.isPresent()) {
      return gone;
    }
    if (conversation.isDirect() && model.identity() instanceof Identity.Guest) {
      return Optional.of("direct messages need an account: /login or /register");
    }
    return Optional.empty();
  }

  /** {@code /dm NAME}, or {@code /dm NAME text}. */
  Step openOrSay(Model model, String argument) {
    return argument.contains(" ") ? say(model, argument) : Step.of(open(model, argument));
  }

  private static Model open(Model model, String argument) {
    String person = known(model, bare(argument));
    ConversationId conversation = ConversationId.direct(person);
    if (!Names.isValid(person)) {
      return model.error("add a name: /dm NAME; /who and /users find names");
    }
    Optional<String> obstacle = obstacle(model, conversation);
    if (obstacle.isPresent()) {
      return model.error(obstacle.get());
    }
    return Rooms.enter(model.chat(model.chat().withRoom(conversation)), conversation);
  }

  /** {@code /ignore NAME}: the direct messages of a person don't ring and aren't counted. */
  static Model ignore(Model model, String argument) {
    String person = known(model, bare(argument));
    return Names.isValid(person)
        ? Preferences.mute(model, ConversationId.direct(person), true)
        : model.error("add a name: /ignore NAME silences direct messages");
  }

  /** {@code /msg NAME text}. */
  Step say(Model model, String argument) {
    String[] parts = argument.split("\\s+", 2);
    String person = known(model, bare(parts[0]));
    ConversationId conversation = ConversationId.direct(person);
    if (parts.length < 2 || !Names.isValid(person)) {
      return Step.of(model.error("add a name and a message: /msg NAME text"));
    }
    return obstacle(model, conversation)
        .map(why -> Step.of(model.error(why)))
        .orElseGet(() -> Outgoing.say(model, newId.get(), conversation, parts[1]));
  }

  /** {@code /users}. Moderators can list everybody; others get to know that from the answer. */
  static Step find(Model model, String argument) {
    String prefix = bare(argument);
    if (prefix.length() > 1 && Names.isValid(prefix)) {
      return Step.of(model, new Cmd.FindNames(prefix, Cmd.Why.LIST));
    }
    return prefix.isEmpty() && model.identity() instanceof Identity.Member
        ? Step.of(
            model,
            new Cmd.Ask(
                new ApiAction<>(AccountCalls.list("", "", ACCOUNTS_LISTED), AccountText::list)))
        : Step.of(model.error("add at least two characters: /users al"));
  }

  /** {@code /unread}. */
  static String unread(Model model) {
    Chat chat = model.chat();
    String all =
        model.listing().unread().stream()
            .map(name -> name.label() + " " + chat.room(name).unread())
            .collect(Collectors.joining(", "));
    return all.isEmpty() ? "no unread messages" : "unread: " + all + "; F4 goes there";
  }

  /** {@code /del}: asks whether to delete the reader's last message here. */
  Step askToTakeBack(Model model) {
    if (!(model.identity() instanceof Identity.Member)) {
      return Step.of(model.error("sign in to delete messages"));
    }
    return model
        .chat()
        .currentRoom()
        .lastSaidBy(model.me().orElse(""))
        .map(line -> Step.of(askToTakeBack(model, line, newId.get())))
        .orElseGet(() -> Step.of(model.error("you have no message here")));
  }

  /** Asks whether to delete this message of the current conversation. */
  static Model askToTakeBack(Model model, Line line, String id) {
    ConversationId conversation = model.chat().current();
    String me = model.me().orElse("");
    Command command = Command.Change.delete(id, me, conversation, line.id());
    return Prompts.ask(model, new Question.TakeBack(command, line.text()));
  }

  /**
   * Returns the name as others write it. The cluster ignores case, but here each spelling would be
   * a separate conversation.
   */
  private static String known(Model model, String typed) {
    return model.chat().people().stream().filter(typed::equalsIgnoreCase).findFirst().orElse(typed);
  }

  private static String bare(String person) {
    return person.startsWith("@") ? person.substring(1) : person;
  }
}
