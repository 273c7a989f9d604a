package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Survey;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.CommandAccess;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.Usage;
import dchat.client.tui.view.Timeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The table of slash commands. Parsing, completion and the help all come from it. */
final class SlashCommands {
  /** Runs a command with the text that follows its name. */
  private interface Handler {
    Step run(Model model, String argument);
  }

  private final Supplier<String> newId;
  private final List<Usage> usages = new ArrayList<>();
  private final Map<String, Handler> handlers = new HashMap<>();

  SlashCommands(Supplier<String> newId, Picker picker) {
    this.newId = newId;
    addAttention(picker);
    addThreads(picker);
    addConversations(new RoomCommands(newId), new DirectMessages(newId), picker);
    addClient();
    addPeople(new Moderation(newId), picker);
    // What people know from IRC.
    Map.of(
            "/query", "/dm", "/names", "/who", "/part", "/close", "/nick", "/name", "/j", "/join",
            "/buffer", "/room")
        .forEach((alias, name) -> handlers.put(alias, handlers.get(name)));
    handlers.put("/away", member((m, a) -> Statuses.command(m, a.isEmpty() ? "-" : a)));
  }

  private void addAttention(Picker picker) {
    add(
        "/activity [unread] [N]",
        "list mentions and replies (F3); go to number N",
        (m, a) -> Lists.command(m, a, Source.Activity::new, picker));
    add("/unread", "list the conversations with unread messages", note(ReadCommands::list));
    add("/next", "go to the next unread (F4)", (m, a) -> ReadCommands.next(m, picker));
    add(
        "/more",
        "go to the first unread message here (Alt-u)",
        local(
            (m, a) ->
                picker.hasScreen() ? ReadCommands.firstNew(m, picker) : ReadCommands.more(m)));
    add(
        "/return",
        "go back to where you were before a jump (Alt-r)",
        local((m, a) -> Scrolling.back(m)));
    add("/read [all]", "mark this conversation as read, or all", ReadCommands::read);
    add("/rooms [TEXT]", "show the directory of rooms", Lists::directory);
    add("/join [ROOM]", "join a room and go there", OwnRooms::join);
    add("/room ROOM", "only go there; also by number: /room 2 or /2", RoomCommands::go);
    add(
        "/leave [ROOM]",
        "leave this room or thread",
        threadOr((m, a) -> ThreadPanes.follow(m, false), onRoom(OwnRooms::leave)));
    add(
        "/close [ROOM]",
        "take this conversation off the list; close a thread",
        threadOr(
            local((m, a) -> ThreadPanes.close(m)),
            onRoom((m, id) -> Step.of(Rooms.close(m, id)).then(OwnRooms::moveToAccount))));
    add(
        "/star [ROOM]",
        "put this conversation at the top of the list",
        onRoom((m, id) -> OwnRooms.star(m, id, true)));
    add("/unstar [ROOM]", "undo that", onRoom((m, id) -> OwnRooms.star(m, id, false)));
    add(
        "/notify [LEVEL]",
        "what rings here: all, mentions, muted, nothing",
        exceptPages(Notifications::level));
    add(
        "/mute [NAME]",
        "show only mentions and replies here; mute NAME",
        muteOr(true, restrict("mute")));
    add("/unmute [NAME]", "undo that", muteOr(false, lift("mute")));
    add(
        "/pause [END or off]",
        "pause notifications: /pause 2h, /pause 9:00",
        exceptPages(Notifications::pause));
    add(
        "/quiet [HOURS or off]",
        "quiet hours: /quiet daily 22:00-7:00",
        exceptPages(QuietCommand::run));
    add(
        "/email [ADDRESS or off]",
        "get an e-mail when no device can notify you",
        member(EmailCommand::run));
    add(
        "/take [ID or all]",
        "take a page, which ends its rounds; or all of yours",
        member((m, a) -> PageCommands.take(m, a, picker)));
    add("/pages", "list the pages that nobody has taken", member(PageCommands::list));
  }

  private void addThreads(Picker picker) {
    add(
        "/thread [LINK or NAME]",
        "open or start the thread of a message (^T)",
        (m, a) -> ThreadPanes.command(m, a, picker));
    add(
        "/also",
        "also send the next reply to the room (Alt-s)",
        local((m, a) -> ThreadPanes.toggleAlso(m)));
    add("/follow", "follow the open thread", (m, a) -> ThreadPanes.follow(m, true));
    add("/unfollow", "leave it", (m, a) -> ThreadPanes.follow(m, false));
    add(
        "/threads [unread] [N]",
        "list followed threads (F2); open number N",
        (m, a) -> Lists.command(m, a, Source.Threads::new, picker));
  }

  private void addConversations(RoomCommands rooms, DirectMessages directs, Picker picker) {
    add("/create NEW", "create a public room", rooms::create);
    add("/rename NEW", "rename this room", inRoom(member(RoomCommands::rename)));
    add("/archive", "make this room read-only and hide it", inRoom(member(RoomCommands::archive)));
    add("/unarchive [ROOM]", "reopen an archived room", member(RoomCommands::unarchive));
    add("/archived", "list the archived rooms", (m, a) -> RoomCommands.listArchived(m));
    add("/delete-room [ROOM]", "delete a room for everyone", RoomCommands::askToDelete);
    add("/topic [TEXT]", "set the room's topic; - clears it", inRoom(rooms::topic));
    add("/dm NAMES", "open direct messages: /dm bob,carl", directs::openOrSay);
    add("/msg NAMES TEXT", "send one message to people, or to a #room", directs::say);
    add("/ignore NAME", "silence someone's direct messages", DirectMessages::ignore);
    add("/me TEXT", "describe an action", inRoom(this::act));
    add(
        "/who",
        "who is online, or in this group",
        local((m, a) -> Statuses.ofAll(m.note(Rooms.who(m)))));
    add("/members", "who is in this room; * marks who is online", inRoom(member(People::members)));
    add("/whois [NAME]", "show someone's account, role, status and groups", People::whois);
    add("/users PREFIX", "find registered names", DirectMessages::find);
    add("/search [WORDS]", "find messages; also from: in: has:file on:", Lists::search);
    add(
        "/upload FILE [-- TEXT]",
        "send files, with a caption",
        inRoom((m, a) -> Attachments.upload(m, newId.get(), a)));
    add(
        "/save [FILE]",
        "save the last file of this conversation",
        (m, a) -> Attachments.save(m, a, picker));
    add(
        "/view [FILE]",
        "show the beginning of the last text file",
        (m, a) -> Attachments.view(m, a, picker));
    add("/pins [WHO]", "list pins; let moderators or members pin here", RoomCommands::pins);
    add(
        "/open LINK",
        "go to a message, by its link or number",
        (m, a) -> MessageLinks.open(m, a, picker));
    add(
        "/link [NAME]",
        "copy the link of the highlighted or last message",
        (m, a) -> MessageLinks.copy(m, a, picker));
    add(
        "/forward [COMMENT]",
        "forward that message to another conversation",
        local((m, a) -> Forwarding.offer(m, a, picker)));
    add(
        "/saved [add or remove]",
        "list the messages saved for later",
        member((m, a) -> SavedMessages.command(m, a, picker)));
    add(
        "/remind [WHEN]",
        "be reminded of a message: 20m, fri 14:00, off",
        member((m, a) -> Reminders.command(m, a, picker)));
    add(
        "/del",
        "delete your highlighted or last message",
        inRoom((m, a) -> directs.askToTakeBack(m, picker)));
    add("/retry [all]", "send a rejected message again", Waiting::retry);
    add("/now", "send messages without waiting for an upload", (m, a) -> Waiting.now(m));
    add("/edit", "edit a waiting message", (m, a) -> Waiting.edit(m, picker));
    add("/drop [all]", "discard a waiting message", Waiting::drop);
  }

  private void addClient() {
    add("/login [NAME [CODE]]", "sign in; with a code, choose a new password", SigningIn::login);
    add("/register [NAME [CODE]]", "register, with an invitation's code", SigningIn::register);
    add("/pair [CODE]", "sign in with a link; with a code, sign in another device", Pairing::pair);
    add("/logout", "sign out", (m, a) -> SigningIn.logout(m));
    add("/devices [ID]", "list your devices; sign one out", member(Moderation::devices));
    add("/passwd", "change your password", (m, a) -> SigningIn.changePassword(m));
    add(
        "/2fa [on|off|codes]",
        "two-factor authentication; owners: remove NAME",
        member(SecondFactor::command));
    add("/delete-account", "delete your account", (m, a) -> SigningIn.deleteAccount(m));
    add("/name NAME", "change the name that others see", People::rename);
    add(
        "/status [END] [TEXT]",
        "set your status: /status 3d on holiday",
        member(Statuses::command));
    add(
        "/cluster",
        "show the nodes",
        (m, a) -> Step.of(m.mode(new Mode.ClusterView()), new Cmd.Poll()));
    add("/node [NODE]", "connect to a node", SlashCommands::node);
    add(
        "/reconnect",
        "use the next node",
        (m, a) -> Step.of(m, new Cmd.Reconnect(Optional.empty())));

    add("/theme [THEME]", "choose colours", Preferences::theme);
    add("/set [KEY VALUE]", "show or change settings", Preferences::set);
    add("/help [WORD]", "show this page, or matching commands", local(this::help));
    add("/quit", "leave", (m, a) -> Leaving.leaveUnlessPending(m));
  }

  private void addPeople(Moderation moderation, Picker picker) {
    people(
        "/report NAME [REASON]",
        "report a message",
        inRoom(member((m, a) -> moderation.report(m, a, picker))));
    people(
        "/invite [N or NAMES]",
        "invite N people; add people to this room",
        member(Moderation::invite));
    people("/uninvite NAME", "remove someone from this room", member(RoomMembers::remove));
    people(
        "/private", "make this room private", inRoom(member((m, a) -> Moderation.makePrivate(m))));
    people(
        "/default on|off",
        "let people start in this room, or not",
        inRoom(member(OwnRooms::setDefault)));
    people("/slow N", "allow one message in N seconds", inRoom(member(Moderation::slow)));
    people(
        "/posting [WHO]",
        "who posts here: everybody, or only NAMES",
        inRoom(member(Posting::command)));
    people("/ban NAME", "ban someone: add [here] [1h] [REASON]", restrict("ban"));
    people("/kick NAME", "the same for a kick; /mute NAME for a mute", restrict("kick"));
    people("/unban NAME [here]", "end a ban; /unmute NAME ends a mute", lift("ban"));
    people("/reports [ID]", "list reports; close one", member(Moderation::reports));
    people("/reset NAME", "help with a lost password", member(Moderation::reset));
    people(
        "/deactivate NAME",
        "end the access of someone who has left",
        member(Moderation::deactivate));
    people("/reactivate NAME", "let them sign in again", member(Moderation::reactivate));
    people("/holdings NAME", "list their devices, bots and webhooks", member(Moderation::holdings));
    people("/restore [DELETED]", "restore a deleted room", member(Moderation::restore));
    people(
        "/group [GROUP]",
        "list groups; set, add, remove, delete, paging",
        member(GroupCommand::run));
    people("/health", "show what needs attention", member(Moderation::health));
    people("/audit", "show who did what", member(Moderation::audit));
    people("/mod [NAME [ROLE]]", "list bans and mutes; change a role", member(Moderation::mod));
    people(
        "/policy [KEY=VALUE...]",
        "show or change the rules of this chat",
        (m, a) -> a.isEmpty() ? Moderation.policy(m, a) : member(Moderation::policy).run(m, a));
  }

  private void add(String syntax, String help, Handler handler) {
    add("COMMANDS", syntax, help, handler);
  }

  private void people(String syntax, String help, Handler handler) {
    add("PEOPLE", syntax, help, handler);
  }

  private void add(String section, String syntax, String help, Handler handler) {
    String name = syntax.split(" ")[0];
    usages.add(new Usage(section, name, syntax, help));
    handlers.put(
        name,
        (m, a) ->
            CommandAccess.allows(m, name)
                ? checked(syntax, help, handler).run(m, a)
                : Step.of(m.error("limited accounts can't use " + name)));
  }

  /** Refuses an argument for which the syntax has no place. */
  private static Handler checked(String syntax, String help, Handler handler) {
    boolean takesAll = syntax.endsWith(" [all]");
    Predicate<String> fits = a -> takesAll ? "all".equalsIgnoreCase(a) : syntax.contains(" ");
    return (m, a) ->
        a.isEmpty() || fits.test(a)
            ? handler.run(m, takesAll ? a.toLowerCase(Locale.ROOT) : a)
            : Step.of(m.error("unexpected \"%s\"; use %s (%s)".formatted(a, syntax, help)));
  }

  static boolean actsOnMessage(String command) {
    return command.matches(
        "(?s)/(thread|link|forward|remind|saved|save|view|del|report|take)(\\s.*)?");
  }

  /** Returns whether a command keeps the scroll position, because it may lead elsewhere. */
  static boolean navigates(String command) {
    return command.matches(
        "(?s)/(\\d+|room|buffer|rooms|j|join|create|dm|query|close|part|leave|logout|quit"
            + "|next|more|return|open|search|activity|threads|pins|saved)(\\s.*)?");
  }

  /** Returns all commands, those of the surrounding program first. */
  List<Usage> usages(Model model) {
    Stream<Usage> extras =
        model.extras().stream()
            .map(e -> new Usage("THIS CLUSTER", "/" + e.name(), e.usage(), e.help()));
    Stream<Usage> allowed =
        usages.stream()
            .filter(one -> CommandAccess.allows(model, one.name()))
            .filter(one -> model.ui().role().hasMail() || !EmailCommand.NAME.equals(one.name()));
    return Stream.concat(extras, allowed).toList();
  }

  Model help(Model model) {
    return model.mode(new Mode.Help(usages(model), 0));
  }

  private Model help(Model model, String word) {
    if (word.isEmpty()) {
      return help(model);
    }
    List<String> found =
        usages(model).stream()
            .map(one -> one.syntax() + ": " + one.help())
            .filter(line -> line.toLowerCase(Locale.ROOT).contains(word.toLowerCase(Locale.ROOT)))
            .toList();
    return found.isEmpty()
        ? model.error("no command matches; /help lists all")
        : Actions.show(model, found);
  }

  /** Runs a command. Returns empty if there is none of that name. */
  Optional<Step> run(Model model, String text) {
    String[] parts = text.strip().split("\\s+", 2);
    String name = parts[0].substring(1);
    String argument = parts.length > 1 ? parts[1].strip() : "";
    if (name.matches("\\d{1,4}")) {
      return Optional.of(
          checked(parts[0], "go to that room", (m, a) -> RoomCommands.go(m, name))
              .run(model, argument));
    }
    // The demo's /pause takes a node, and the chat's own /pause a duration.
    boolean isForANode = !model.extras().isEmpty() && argument.matches("leader|node\\d+");
    return Optional.ofNullable(handlers.get(parts[0]))
        .filter(handler -> !(name.equals("pause") && isForANode))
        .map(handler -> handler.run(model, argument))
        .or(() -> extra(model, text));
  }

  /** Runs a command of the surrounding program, such as the demo. These need no name. */
  static Optional<Step> extra(Model model, String text) {
    String[] parts = (text.strip() + " ").split("\\s+", 2);
    return model.extras().stream()
        .filter(extra -> parts[0].equals("/" + extra.name()))
        .findFirst()
        .map(extra -> Step.of(model, new Cmd.Extra(extra.name(), parts[1].strip())));
  }

  private static Handler local(BiFunction<Model, String, Model> change) {
    return (model, argument) -> Step.of(change.apply(model, argument));
  }

  private static Handler note(Function<Model, String> text) {
    return (model, argument) -> Step.of(model.note(text.apply(model)));
  }

  /** Refuses a command that acts in the current room if that room is gone. */
  private static Handler inRoom(Handler handler) {
    return (model, argument) ->
        Rooms.obstacle(model, model.chat().current())
            .map(why -> Step.of(model.error(why)))
            .orElseGet(() -> handler.run(model, argument));
  }

  /** Runs a command on the conversation that it names, or otherwise on the open one. */
  private static Handler onRoom(BiFunction<Model, ConversationId, Step> action) {
    return (m, a) ->
        (a.isEmpty() ? Optional.of(m.chat().current()) : RoomCommands.listed(m, a))
            .map(id -> action.apply(m, id))
            .orElseGet(() -> Step.of(m.error("there is no conversation " + a)));
  }

  private static Handler threadOr(Handler inThread, Handler otherwise) {
    return (m, a) -> (m.chat().place().isThread() && a.isEmpty() ? inThread : otherwise).run(m, a);
  }

  private static Handler member(Handler handler) {
    return (model, argument) ->
        model.identity() instanceof Identity.Member
            ? handler.run(model, argument)
            : Step.of(model.error("sign in first: /login or /register"));
  }

  /** Reminds those who are on call that a setting doesn't apply to pages. */
  private static Handler exceptPages(Handler handler) {
    String note = "you are on call: pages ring at every level, in pauses and in quiet hours";
    return (m, a) ->
        handler.run(
            m.me().filter(m.chat().presence().mentionable()::isOnCall).isPresent()
                ? m.note(note)
                : m,
            a);
  }

  /** With "here" among its arguments, a command acts in the current room. */
  private static Handler here(Handler handler) {
    return (m, a) ->
        (List.of(a.split("\\s+")).contains("here") ? inRoom(handler) : handler).run(m, a);
  }

  private static Handler restrict(String kind) {
    return here(member((m, a) -> Moderation.restrict(m, kind, a)));
  }

  private static Handler lift(String kind) {
    return here(member((m, a) -> Moderation.lift(m, kind, a)));
  }

  /** Without a name, {@code /mute} and {@code /unmute} are about the reader's notifications. */
  private static Handler muteOr(boolean muted, Handler withName) {
    return (m, a) ->
        a.isEmpty() ? Notifications.mute(m, m.chat().current(), muted) : withName.run(m, a);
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
                Outgoing.sayHere(
                    Seen.leaving(model, false),
                    newId.get(),
                    Timeline.action(model.me(), what),
                    Optional.empty()));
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
        .flatMap(m -> model.link().survey().flatMap(answers -> answers.url(m)).stream())
        .findFirst()
        .map(url -> Step.of(model, new Cmd.Reconnect(Optional.of(url))))
        .orElseGet(
            () -> Step.of(model.error("no member " + wanted + " is known; /node lists all")));
  }
}
