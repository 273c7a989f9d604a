package dchat.chat;

import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.ChatCommand.RoomAdd;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.React;
import dchat.chat.command.NamedThread;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.PagingCommand.AdvancePage;
import dchat.chat.command.PagingCommand.SetPaging;
import dchat.chat.command.PagingCommand.StopPaging;
import dchat.chat.command.PagingCommand.TakePages;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.SessionRef;
import dchat.chat.command.ThreadRef;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.AlarmChange;
import dchat.chat.command.WebhookCommand.AllowLimitedCalls;
import dchat.chat.command.WebhookCommand.CheckSilence;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.RemoveHook;
import dchat.chat.command.WebhookCommand.SetHookAlarm;
import dchat.chat.command.WebhookCommand.SignOfLife;
import dchat.chat.conversation.Room;
import dchat.chat.webhook.Hook;
import dchat.chat.webhook.OversizedRequests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Random commands that start, continue and end pages. */
record RandomPaging(RandomCommands all, RandomChoices a) {
  /** A table with the state of each page. */
  static final String STATES =
      """
      (SELECT CASE WHEN resolved_at > 0 THEN 'resolved'
        WHEN state = 'waiting' AND rounds > 2 THEN 'escalated' ELSE state END FROM chat_page) AS states
      """;

  private static final String GROUP = "oncall";
  private static final String EXPECTED = "nightly";

  /** Any message of a thread with a page. */
  private record Paged(long page, long root, String id, Room room) {}

  void addAll() {
    all.add(1, SetPaging.class, () -> turnOn(group()));
    all.add(
        3,
        StopPaging.class,
        () -> a.any(a.rows("chat_paging").stream()),
        row -> new StopPaging(a.by(Role.MODERATOR), a.oneOf(row.split("\\|")[0], group())));
    all.add(1, TakePages.class, this::take);
    all.add(2, AdvancePage.class, this::advance);
    all.add(1, SetHookAlarm.class, this::setAlarm);
    all.add(1, SignOfLife.class, () -> new SignOfLife(hook().tokenHash()));
    all.add(2, CheckSilence.class, () -> new CheckSilence(hook().name()));
  }

  /** Starts a page, lets it wait for up to seven rounds, and ends it in some way. */
  List<Supplier<? extends LogCommand>> story() {
    List<Supplier<? extends LogCommand>> story = new ArrayList<>();
    if (a.rows("chat_paging WHERE name = 'oncall'").isEmpty()) {
      story.add(
          () -> new SetGroup(People.ADMINISTRATOR, GROUP, List.of(a.accountId(), a.accountId())));
      story.add(() -> turnOn(GROUP));
    }
    if (a.view().moderation().hooks().isEmpty()) {
      story.addAll(outgoing());
      story.add(all.example(AddHook.class));
    }
    if (a.below(4) == 0) {
      story.addAll(silence());
      return story;
    }
    if (a.below(4) == 0) {
      story.addAll(stopped());
      return story;
    }
    if (a.below(4) == 0) {
      story.addAll(Collections.<Supplier<LogCommand>>nCopies(3, this::oversized));
    }
    story.add(a.flag() ? this::mention : () -> alert(NamedThread.State.FIRING));
    story.addAll(Collections.<Supplier<LogCommand>>nCopies(a.oneOf(0, 1, 3, 8), this::advance));
    story.add(this::end);
    story.add(a.flag() ? this::advance : () -> alert(NamedThread.State.FIRING));
    return story;
  }

  /** Somebody pages in a new room, and deletes the message or archives the room after a round. */
  private List<Supplier<LogCommand>> stopped() {
    String room = "paged" + a.below(1_000_000);
    String id = a.newId();
    Supplier<Room> made = () -> a.view().room(room).orElseThrow();
    return List.of(
        () -> {
          SessionRef by = a.session();
          return new AsMember(by, new RoomAdd(a.newId(), a.account(by.account()).name(), room));
        },
        () -> {
          SessionRef by = a.ownerOf(made.get());
          return mentioning(
              new AsMember(by, new Chat(id, a.account(by.account()).name(), "help", room)));
        },
        this::advance,
        () ->
            a.flag()
                ? new DeleteMessage(a.ownerOf(made.get()), room, id)
                : change(made.get(), Optional.empty(), Optional.of(true)));
  }

  /** A webhook falls silent and is heard again. Then it frees its group for other stories. */
  private List<Supplier<LogCommand>> silence() {
    Supplier<LogCommand> check = () -> new CheckSilence(EXPECTED);
    return List.of(
        () ->
            new AddHook(
                People.ADMINISTRATOR,
                a.newId(),
                EXPECTED,
                "general",
                EXPECTED,
                Optional.empty(),
                Optional.of(paging(""))),
        () -> new SetHookAlarm(People.ADMINISTRATOR, EXPECTED, paging(GROUP)),
        check,
        this::advance,
        a.flag() ? this::end : this::take,
        check,
        () -> new SignOfLife(EXPECTED),
        () -> new SetHookAlarm(People.ADMINISTRATOR, EXPECTED, paging("")));
  }

  private static AlarmChange paging(String group) {
    return new AlarmChange(Optional.of(group), Optional.of(10L));
  }

  private SetHookAlarm setAlarm() {
    return new SetHookAlarm(
        a.by(Role.MODERATOR),
        hook().name(),
        new AlarmChange(
            a.oneOf(Optional.empty(), Optional.of(""), Optional.of(""), Optional.of(group())),
            a.oneOf(Optional.empty(), Optional.of(0L), Optional.of(10L), Optional.of(11L))));
  }

  private Hook hook() {
    return a.view().moderation().hooks().values().stream()
        .min(Comparator.comparing(Hook::key))
        .orElseThrow();
  }

  private LogCommand end() {
    Paged paged = paged();
    Room room = paged.room();
    var where = new Conversation.InRoom(room.name());
    return switch (a.below(9)) {
      case 0 -> take();
      case 1 -> new React(a.sessionIn(room), where, paged.id(), "✅", true);
      case 2, 3 -> new DeleteMessage(a.ownerOf(room), room.name(), paged.id());
      case 4 -> alert(NamedThread.State.RESOLVED);
      case 5 -> new StopPaging(People.ADMINISTRATOR, GROUP);
      case 6 -> change(room, Optional.of(!room.isPrivate()), Optional.empty());
      case 7 -> change(room, Optional.empty(), Optional.of(true));
      default -> advance();
    };
  }

  private ChangeRoom change(Room room, Optional<Boolean> hidden, Optional<Boolean> archived) {
    return new ChangeRoom(
        a.governing(room),
        room.name(),
        hidden,
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        archived);
  }

  private String group() {
    return a.any(a.view().moderation().groups().stream().sorted());
  }

  private SetPaging turnOn(String group) {
    return new SetPaging(
        a.by(Role.MODERATOR),
        group,
        a.continues ? PagingCommand.MIN_SECONDS : a.oneOf(10, 300),
        Optional.of(group()).filter(second -> !second.equals(group)));
  }

  private TakePages take() {
    Paged paged = paged();
    return new TakePages(a.by(a.sessionIn(paged.room())), List.of(paged.page(), a.index()));
  }

  private AdvancePage advance() {
    return new AdvancePage(paged().root());
  }

  private Mentioning mention() {
    if (a.flag()) {
      return mentioning(post(a.any(a.view().rooms().keySet().stream().sorted())));
    }
    RandomChoices.Posted root = a.message();
    return mentioning(
        new InThread(new ThreadRef(root.id(), a.flag()), post(root.room()).encoded()));
  }

  private AsMember post(String room) {
    SessionRef by = a.session();
    return new AsMember(by, new Chat(a.newId(), a.account(by.account()).name(), a.text(), room));
  }

  /** Among the other commands, AllowLimitedCalls rarely finds an outgoing webhook. */
  private List<Supplier<LogCommand>> outgoing() {
    var target = Optional.of(new AddHook.Target("https://ci.example.org", "hi"));
    return List.of(
        () -> new AddHook(People.ADMINISTRATOR, a.newId(), "out", Room.GENERAL, a.newId(), target),
        () -> new AllowLimitedCalls(People.ADMINISTRATOR, "out", true),
        () -> new RemoveHook(People.ADMINISTRATOR, "out"));
  }

  private PostByHook oversized() {
    return OversizedRequests.report(hook(), a.newId(), a.oneOf(2_000_000, 2_001_000, 3_000_000));
  }

  private Mentioning alert(NamedThread.State state) {
    Hook hook =
        a.view().moderation().hooks().values().stream()
            .min(Comparator.comparing(Hook::key))
            .orElseThrow();
    return mentioning(
        new PostByHook(
            hook.tokenHash(),
            a.newId(),
            Optional.empty(),
            a.text(),
            PostByHook.Delivery.of(a.newId()),
            Optional.empty(),
            Optional.empty(),
            Optional.of(
                new NamedThread("key0", Optional.empty(), Optional.of(state), List.of(), false))));
  }

  private static Mentioning mentioning(LogCommand post) {
    return new Mentioning(
        new Mentions(List.of(GROUP), List.of(), List.of(GROUP), List.of(), false), post.encoded());
  }

  private Paged paged() {
    String[] row =
        a.recent(
                a.rows(
                    """
                    (SELECT 1000000 + p.message AS position, p.message, p.root, m.id, m.conversation
                    FROM chat_page p JOIN chat_event m ON m.log_index = p.message) AS pages
                    """))
            .split("\\|");
    long room = Long.parseLong(row[4]);
    return new Paged(
        Long.parseLong(row[1]),
        Long.parseLong(row[2]),
        row[3],
        a.any(a.view().rooms().values().stream().filter(it -> it.createdIndex() == room)));
  }
}
