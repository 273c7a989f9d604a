package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.messages.Command;
import dchat.client.text.AccountText;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Direct messages, and commands about people. */
final class DirectMessages {
  private static final int ACCOUNTS_LISTED = 100;

  private final Supplier<String> newId;

  DirectMessages(Supplier<String> newId) {
    this.newId = newId;
  }

  /** Returns why a message can't be sent there, or empty if it can be sent or can wait. */
  static Optional<String> obstacle(Model model, ConversationId conversation) {
    Optional<String> gone =
        Rooms.obstacle(model, conversation)
            .or(
                () ->
                    RoomLookup.readOnly(model, conversation)
                        .or(() -> Posting.obstacle(model, conversation))
                        .map(why -> why + ". Your text stays here"));
    if (gone.isPresent()) {
      return gone;
    }
    if (conversation.key().equals("@dchat")) {
      return Optional.of("the cluster posts here but can't read replies; /health shows its state");
    }
    if (conversation.isDirect() && model.identity() instanceof Identity.Guest) {
      return Optional.of("direct messages need an account: /login or /register");
    }
    return Optional.empty();
  }

  /**
   * {@code /dm NAMES}, or {@code /dm NAMES text}. Only commas make a group, because a word after a
   * blank is the text.
   */
  Step openOrSay(Model model, String argument) {
    if (argument.startsWith("#")) {
      String room = argument.split("\\s+", 2)[0];
      return Step.of(model.error("/dm is for people; /msg " + room + " TEXT posts in that room"));
    }
    String names = argument.replaceAll("\\s*+,\\s*", ",");
    if (!names.contains(" ")) {
      return Step.of(open(model, names));
    }
    List<String> words =
        Stream.of(argument.split("\\s+")).map(word -> known(model, bare(word))).toList();
    boolean mayMeanGroup = model.chat().people().containsAll(words);
    return say(model, argument)
        .then(
            m ->
                Step.of(
                    mayMeanGroup
                        ? m.note(
                            "this is a message; commas make a group: /dm "
                                + String.join(",", words))
                        : m));
  }

  private static Model open(Model model, String names) {
    ConversationId.Direct conversation = with(model, names);
    if (!conversation.isValid()) {
      return model.error(
          invalid(
              conversation, "add a name: /dm NAME or /dm bob,carl; /who and /users find names"));
    }
    Optional<String> obstacle = obstacle(model, conversation);
    if (obstacle.isPresent()) {
      return model.error(obstacle.get());
    }
    return Statuses.opened(
        Rooms.enter(model.chat(model.chat().withRoom(conversation)), conversation), conversation);
  }

  /** {@code /ignore NAME}: the direct messages of a person don't ring and aren't counted. */
  static Step ignore(Model model, String argument) {
    String person = known(model, bare(argument));
    return Names.isValid(person)
        ? Notifications.mute(model, ConversationId.direct(person), true)
        : Step.of(model.error("add a name: /ignore NAME silences direct messages"));
  }

  /** {@code /msg NAME text}, or {@code /msg #room text}. */
  Step say(Model model, String argument) {
    String[] parts = argument.split("\\s+", 2);
    if (parts.length == 2 && parts[0].startsWith("#")) {
      return model
          .chat()
          .roomNamed(parts[0].substring(1))
          .map(room -> say(model, room, parts[1]))
          .orElseGet(
              () ->
                  Step.of(
                      model.error(
                          "there is no room " + parts[0] + " on your list; /rooms shows all")));
    }
    ConversationId.Direct conversation = with(model, parts[0]);
    if (parts.length < 2 || !conversation.isValid()) {
      return Step.of(
          model.error(invalid(conversation, "add a name and a message: /msg NAME text")));
    }
    return say(model, conversation, parts[1]);
  }

  private Step say(Model model, ConversationId conversation, String text) {
    boolean isElsewhere = !conversation.isDirect() && !model.chat().isOpen(conversation);
    Model told = isElsewhere ? model.note("sending to " + conversation.label()) : model;
    return obstacle(model, conversation)
        .map(why -> Step.of(model.error(why)))
        .orElseGet(() -> Outgoing.say(told, newId.get(), conversation, text));
  }

  /** Returns the conversation with the people in a list such as {@code bob,@carl}. */
  private static ConversationId.Direct with(Model model, String names) {
    List<String> people =
        Stream.of(names.split(",", -1)).map(name -> known(model, bare(name))).toList();
    return new ConversationId.Direct(people).seenBy(model.me().orElse(""));
  }

  private static String invalid(ConversationId.Direct conversation, String usage) {
    return conversation.others().size() > ConversationId.Direct.MAX_OTHERS
        ? "direct messages are for you and up to eight others; /create and /private make a room for"
            + " more"
        : usage;
  }

  /** {@code /users}. Moderators can list everybody; others get to know that from the answer. */
  static Step find(Model model, String argument) {
    String prefix = bare(argument);
    if (prefix.length() > 1 && Names.isValid(prefix)) {
      return Step.of(model, FoundNames.list(prefix));
    }
    return prefix.isEmpty() && model.identity() instanceof Identity.Member
        ? Actions.ask(
            model, new ApiAction<>(AccountCalls.list("", "", ACCOUNTS_LISTED), AccountText::list))
        : Step.of(model.error("add at least two characters: /users al"));
  }

  /** {@code /del}: asks whether to delete one of the reader's messages. */
  Step askToTakeBack(Model model, Picker picker) {
    if (!(model.identity() instanceof Identity.Member)) {
      return Step.of(model.error("sign in to delete messages"));
    }
    return picker
        .target(model, model.me().orElse(""))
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
  static String known(Model model, String typed) {
    return model.chat().people().stream().filter(typed::equalsIgnoreCase).findFirst().orElse(typed);
  }

  static String bare(String person) {
    return person.startsWith("@") ? person.substring(1) : person;
  }
}
