package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.cluster.ClusterStatus;
import dchat.client.api.cluster.Survey;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.Part;
import dchat.client.text.Loss;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.PeopleRequest;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The slash commands. */
final class SlashCommands {
  private static final List<String> NAMES =
      List.of(
          "/help",
          "/join",
          "/room",
          "/close",
          "/leave",
          "/create",
          "/delete-room",
          "/topic",
          "/rooms",
          "/dm",
          "/msg",
          "/me",
          "/who",
          "/users",
          "/unread",
          "/search",
          "/pins",
          "/upload",
          "/save",
          "/del",
          "/retry",
          "/edit",
          "/drop",
          "/login",
          "/register",
          "/logout",
          "/passwd",
          "/delete-account",
          "/name",
          "/cluster",
          "/node",
          "/reconnect",
          "/notify",
          "/theme",
          "/set",
          "/quit");

  /** What people know from IRC. */
  private static final Map<String, String> ALIASES =
      Map.of(
          "/query", "/dm",
          "/names", "/who",
          "/part", "/close",
          "/nick", "/name",
          "/whois", "/users");

  /** These act in the current room, even without "here" as an argument. */
  private static final Set<String> IN_ROOM =
      Set.of("/upload", "/topic", "/me", "/del", "/leave", "/private", "/slow", "/report");

  private final Supplier<String> newId;
  private final DirectMessages directs;
  private final Moderation moderation;

  SlashCommands(Supplier<String> newId) {
    this.newId = newId;
    this.directs = new DirectMessages(newId);
    this.moderation = new Moderation(newId);
  }

  /** Returns all commands, for completion. */
  List<String> names(Model model) {
    List<String> names = new ArrayList<>(NAMES);
    names.addAll(Moderation.NAMES);
    model.extras().forEach(extra -> names.add("/" + extra.name()));
    return names;
  }

  boolean knows(Model model, String text) {
    String name = text.strip().split("\\s+", 2)[0];
    return names(model).contains(name)
        || ALIASES.containsKey(name)
        || List.of("/away", "/ignore").contains(name)
        || name.matches("/\\d{1,4}");
  }

  /** Runs a known command. */
  Step run(Model model, String text) {
    String[] parts = text.strip().split("\\s+", 2);
    parts[0] = ALIASES.getOrDefault(parts[0], parts[0]);
    String argument = parts.length > 1 ? parts[1].strip() : "";
    boolean here =
        Moderation.NAMES.contains(parts[0]) && List.of(argument.split("\\s+")).contains("here");
    boolean inRoom = here || IN_ROOM.contains(parts[0]);
    Optional<String> gone = Rooms.obstacle(model, model.chat().current());
    if (inRoom && gone.isPresent()) {
      return Step.of(model.error(gone.get()));
    }
    if (argument.isEmpty() && (parts[0].equals("/mute") || parts[0].equals("/unmute"))) {
      return Step.of(Preferences.mute(model, model.chat().current(), parts[0].equals("/mute")));
    }
    if (Moderation.NAMES.contains(parts[0])) {
      return moderation.run(model, parts[0], argument);
    }
    return switch (parts[0]) {
      case "/help" -> Step.of(model.mode(new Mode.Help(0)));
      case "/join", "/room" -> Step.of(join(model, argument));
      case "/close" -> Step.of(Rooms.close(model));
      case "/leave" -> Moderation.leave(model);
      case "/create" -> create(model, argument);
      case "/delete-room" ->
          askToDelete(model, argument.isEmpty() ? model.chat().current().key() : argument);
      case "/topic" -> topic(model, argument);
      case "/rooms" ->
          Step.of(model.note("rooms: #" + String.join(" #", model.chat().roomNames())));
      case "/dm" ->
          argument.contains(" ")
              ? directs.say(model, argument)
              : Step.of(DirectMessages.open(model, argument));
      case "/ignore" -> Step.of(DirectMessages.ignore(model, argument));
      case "/away" ->
          Step.of(model.note("others see who is here; you needn't say that you are away"));
      case "/msg" -> directs.say(model, argument);
      case "/me" -> act(model, argument);
      case "/users" -> DirectMessages.find(model, argument);
      case "/unread" -> Step.of(model.note(DirectMessages.unread(model)));
      case "/del" -> directs.askToTakeBack(model);
      case "/login" -> SigningIn.login(model, argument);
      case "/register" -> SigningIn.register(model, argument);
      case "/logout" -> SigningIn.logout(model);
      case "/passwd" -> SigningIn.changePassword(model);
      case "/delete-account" -> SigningIn.deleteAccount(model);
      case "/notify" -> Preferences.bell(model, argument);
      case "/theme" -> Preferences.theme(model, argument);
      case "/set" -> Preferences.set(model, argument);
      case "/who" -> Step.of(model.note(Rooms.who(model)));
      case "/search" -> search(model, argument);
      case "/upload" -> Attachments.upload(model, newId.get(), argument);
      case "/save" -> Attachments.save(model, argument);
      case "/pins" -> pins(model, argument);
      case "/cluster" -> Step.of(model.mode(new Mode.ClusterView()), new Cmd.Poll());
      case "/node" -> node(model, argument);
      case "/reconnect" -> Step.of(model, new Cmd.Reconnect(Optional.empty()));
      case "/retry" -> Outgoing.pump(model.outbox(model.outbox().retryRejected()));
      case "/edit" -> Waiting.edit(model);
      case "/drop" -> Waiting.drop(model, argument);
      case "/name" -> rename(model, argument);
      case "/quit" -> Leaving.leaveUnlessPending(model);
      default ->
          parts[0].matches("/\\d{1,4}")
              ? Step.of(join(model, parts[0].substring(1)))
              : Step.of(model, new Cmd.Extra(parts[0].substring(1), argument));
    };
  }

  Step create(Model model, String argument) {
    String room = bare(argument);
    if (!Names.isValid(room)) {
      return Step.of(
          model.error("a room's name has 1 to 32 letters, digits, dots, dashes, underscores"));
    }
    Optional<ConversationId> known = model.chat().roomNamed(room);
    if (known.isPresent()) {
      return Step.of(Rooms.enter(model, known.get()).note(known.get().label() + " already exists"));
    }
    return Outgoing.add(
        model, new Command.AddRoom(newId.get(), model.me().orElse(""), ConversationId.room(room)));
  }

  /** Asks whether to delete a room for everybody. */
  static Step askToDelete(Model model, String argument) {
    ConversationId room =
        model.chat().roomNamed(bare(argument)).orElse(ConversationId.parse(argument));
    if (room.isDirect()) {
      return Step.of(model.error("only rooms can be deleted"));
    }
    if (room.equals(ConversationId.GENERAL)) {
      return Step.of(model.error("#general can't be deleted"));
    }
    if (!model.chat().has(room) || model.chat().room(room).gone().isPresent()) {
      return Step.of(model.error("there is no room " + room.label()));
    }
    Model asked = Prompts.ask(model, new Question.DeleteRoom(room));
    return model.identity() instanceof Identity.Member
        ? Step.of(asked, new Cmd.Count(PeopleRequest.previewRoom(room.name()), Loss.ROOM))
        : Step.of(asked);
  }

  Step delete(Model model, ConversationId room) {
    return Outgoing.add(model, Command.Change.deleteRoom(newId.get(), model.me().orElse(""), room));
  }

  private static Model join(Model model, String argument) {
    String room = bare(argument);
    ConversationId meant = model.chat().roomNamed(room).orElse(ConversationId.parse(room));
    if (model.chat().has(meant)) {
      return Rooms.enter(model, meant);
    }
    if (room.matches("\\d{1,4}")) {
      int number = Integer.parseInt(room);
      return model
          .listing()
          .numbered(number)
          .map(name -> Rooms.enter(model, name))
          .orElseGet(() -> model.error("there is no room number " + number));
    }
    return model.error(
        room.isEmpty()
            ? "add a room; /rooms lists them"
            : "there is no room #" + room + "; /create " + room + " makes it");
  }

  private Step topic(Model model, String topic) {
    ConversationId room = model.chat().current();
    if (room.isDirect()) {
      return Step.of(model.error("only rooms have topics"));
    }
    if (topic.isEmpty()) {
      String known = model.chat().currentRoom().topic();
      return Step.of(model.note(known.isEmpty() ? room.label() + " has no topic" : known));
    }
    if (model.identity() instanceof Identity.Guest) {
      return Step.of(model.error("sign in to set a topic"));
    }
    return Outgoing.add(
        model, Command.Change.topic(newId.get(), model.me().orElse(""), room, topic));
  }

  /** Lists the pinned messages, or decides who may pin. */
  private static Step pins(Model model, String who) {
    ConversationId conversation = model.chat().current();
    if (who.isEmpty()) {
      return Step.of(model, new Cmd.GetPart(conversation, new Part.Flagged("pinned")));
    }
    if (!(model.identity() instanceof Identity.Member)) {
      return Step.of(model.error("sign in first: /login or /register"));
    }
    if (conversation.isDirect()) {
      return Step.of(model.error("only rooms can restrict pinning"));
    }
    return PeopleRequest.pinning(conversation.name(), who)
        .map(request -> Step.of(model, new Cmd.Ask(request)))
        .orElseGet(
            () ->
                Step.of(
                    model.error(
                        "/pins moderators restricts pinning; /pins members allows it again")));
  }

  /** Sends an action as text, which is also readable in clients without this convention. */
  private Step act(Model model, String what) {
    ConversationId conversation = model.chat().current();
    if (what.isEmpty()) {
      return Step.of(model.error("add an action: /me waves"));
    }
    return DirectMessages.obstacle(model, conversation)
        .map(why -> Step.of(model.error(why)))
        .orElseGet(
            () ->
                Outgoing.say(model, newId.get(), conversation, Timeline.action(model.me(), what)));
  }

  /** {@code /node}: shows the serving node, or switches to another one. */
  private static Step node(Model model, String wanted) {
    List<ClusterStatus.Member> members =
        model.link().survey().flatMap(Survey::best).stream()
            .flatMap(best -> best.status().members().stream())
            .toList();
    if (wanted.isEmpty()) {
      String others = String.join(", ", members.stream().map(ClusterStatus.Member::id).toList());
      return Step.of(
          model.note(
              "served by " + model.link().node().orElse("no node") + "; members: " + others));
    }
    return members.stream()
        .filter(m -> m.id().equals(wanted))
        .flatMap(m -> m.http().stream())
        .findFirst()
        .map(url -> Step.of(model, new Cmd.Reconnect(Optional.of(url))))
        .orElseGet(
            () -> Step.of(model.error("no member " + wanted + " is known; /node lists all")));
  }

  private static Step search(Model model, String words) {
    return words.isEmpty()
        ? Step.of(model.error("add words to search for: /search red fish"))
        : Step.of(model.mode(new Mode.Search(words, Optional.empty(), 0)), new Cmd.Search(words));
  }

  /** Guests choose the name under which they write. Members have an account for that. */
  private static Step rename(Model model, String name) {
    if (model.identity() instanceof Identity.Member) {
      return name.isEmpty()
          ? Step.of(
              model.note(
                  "others see you as %s; /name and a new name changes that, /name - removes it"
                      .formatted(model.chat().displayNames().of(model.me().orElse("")))))
          : Step.of(
              model,
              new Cmd.Ask(
                  PeopleRequest.displayName(
                      "me", Optional.of(name).filter(given -> !given.equals("-")))));
    }
    if (!Names.isValid(name)) {
      return Step.of(model.error("a name has 1 to 32 letters, digits, dots, dashes, underscores"));
    }
    Model seat = SigningIn.seat(model, name);
    Step renamed =
        Step.of(
            seat.identity(new Identity.Guest()),
            new Cmd.Remember(name),
            new Cmd.Recall(name),
            new Cmd.FindNames(name, Cmd.Why.WELCOME));
    // What the reader sees may depend on the name. The stream also waits if the cluster has refused
    // it.
    return model.identity() instanceof Identity.Locked
        ? renamed.then(m -> Step.of(m, new Cmd.Use(name, Optional.empty())))
        : renamed;
  }

  private static String bare(String room) {
    return room.startsWith("#") ? room.substring(1) : room;
  }
}
