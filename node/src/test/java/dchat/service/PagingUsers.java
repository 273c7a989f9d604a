package dchat.service;

import static dchat.chat.People.ADMINISTRATOR;
import static dchat.service.PagingModel.FIRST;
import static dchat.service.PagingModel.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.attention.Cause;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.React;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.NamedThread;
import dchat.chat.command.Origin;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.command.ThreadRef;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.event.ChatEvent;
import dchat.chat.thread.Threading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Five people and a webhook, who act at random in a private room. One person is an outsider. */
final class PagingUsers {
  private static final String ROOM = "ops";
  private static final String HOOK = "the hash of a token";
  private static final long SESSION = Duration.ofDays(900).toMillis();
  private static final Mentions MENTION =
      new Mentions(List.of(FIRST), List.of(), List.of(FIRST), List.of(), false);

  /**
   * A command, with its meaning for the model.
   *
   * @param effect gets the new message, if the command has posted one
   */
  record Action(LogCommand command, Consumer<Optional<ChatEvent>> effect) {
    Action(LogCommand command, Runnable effect) {
      this(command, posted -> effect.run());
    }
  }

  private final Random random;
  private final PagingModel model;
  private final int intervalSeconds;
  private final List<SessionRef> people = new ArrayList<>();
  private final Map<Long, String> messageIds = new TreeMap<>();
  private int ids;

  PagingUsers(Random random, PagingModel model, int intervalSeconds) {
    this.random = random;
    this.model = model;
    this.intervalSeconds = intervalSeconds;
  }

  /**
   * @param commit returns the command's index
   */
  void setUp(ToLongFunction<LogCommand> commit) {
    commit.applyAsLong(new FoundPolicy(Map.of()));
    while (people.size() < 5) {
      long account =
          commit.applyAsLong(new AccountCommand.Register(id(), "user" + people.size(), "phc"));
      var logIn =
          new AccountCommand.LogIn(
              id(), account, account, id(), false, SESSION, SESSION, Optional.empty());
      people.add(
          new SessionRef(account, commit.applyAsLong(new AccountCommand.SignIn(logIn, "", ""))));
    }
    commit.applyAsLong(new RoomCommand.AddPrivateRoom(owner(), ROOM));
    for (SessionRef member : people.subList(0, 4)) {
      commit.applyAsLong(new RoomCommand.AddToRoom(owner(), ROOM, member.account()));
      model.readers.add(member.account());
    }
    commit.applyAsLong(new AddHook(owner(), id(), "alerts", ROOM, HOOK));
    for (Action action : List.of(shift(FIRST), shift(SECOND), turn(true))) {
      commit.applyAsLong(action.command());
      action.effect().accept(Optional.empty());
    }
  }

  /** Returns commands that follow each other in the log. */
  List<Action> next() {
    List<Long> threads = List.copyOf(model.open().keySet());
    return switch (random.nextInt(threads.isEmpty() ? 12 : 24)) {
      case 0 -> List.of(mention(Optional.empty()));
      case 1 -> Stream.generate(() -> mention(Optional.empty())).limit(random.nextInt(6)).toList();
      case 2, 3 ->
          List.of(mention(messageIds.values().stream().skip(random.nextInt(6)).findFirst()));
      case 4, 5, 6, 7, 8 -> List.of(alert(NamedThread.State.FIRING));
      case 9, 10 -> List.of(alert(NamedThread.State.RESOLVED));
      case 11 -> List.of(shift(oneOf(List.of(FIRST, SECOND))));
      case 12 -> List.of(delete(model.open().get(oneOf(threads))));
      case 13 ->
          random.nextBoolean()
              ? List.of(turn(false), mention(Optional.empty()), turn(true))
              : List.of(archive(true), archive(false));
      case 14, 15 -> List.of(react(oneOf(threads), oneOf(List.of("✅", "👍"))));
      case 16, 17, 18 -> List.of(take(oneOf(threads)));
      default -> List.of();
    };
  }

  Action take(long thread) {
    SessionRef taker = oneOf(people);
    long page = model.open().get(thread);
    return new Action(
        new PagingCommand.TakePages(Origin.member(taker, ""), List.of(page)),
        () -> model.take(thread, Optional.of(page), taker.account()));
  }

  private Action react(long thread, String emoji) {
    SessionRef by = oneOf(people);
    return new Action(
        new React(by, new Conversation.InRoom(ROOM), messageIds.get(thread), emoji, true),
        () -> {
          if ("✅".equals(emoji)) {
            model.take(thread, Optional.empty(), by.account());
          }
        });
  }

  private Action mention(Optional<String> root) {
    SessionRef by = oneOf(people.subList(0, 4));
    String name = "user" + people.indexOf(by);
    LogCommand post = new AsMember(by, new ChatCommand.Chat(id(), name, "@oncall", ROOM));
    return mentioning(
        root.<LogCommand>map(id -> new InThread(new ThreadRef(id, false), post.encoded()))
            .orElse(post),
        thread -> model.mention(thread, by.account()));
  }

  private Action alert(NamedThread.State state) {
    var named =
        new NamedThread(
            "alert" + random.nextInt(3), Optional.empty(), Optional.of(state), List.of(), false);
    var post =
        new PostByHook(
            HOOK,
            id(),
            Optional.empty(),
            "@oncall",
            PostByHook.Delivery.of(id()),
            Optional.empty(),
            Optional.empty(),
            Optional.of(named));
    return mentioning(
        post,
        thread -> {
          if (named.fires()) {
            return model.fire(thread);
          }
          model.resolve(thread);
          return Set.of();
        });
  }

  private Action mentioning(LogCommand post, Function<Long, Set<Long>> expectedCalls) {
    return new Action(
        new Mentioning(MENTION, post.encoded()),
        posted -> {
          ChatEvent message = posted.orElseThrow();
          messageIds.put(message.index(), message.id());
          assertThat(calledBy(message))
              .as("those whom a message calls")
              .isEqualTo(expectedCalls.apply(threadOf(message)));
        });
  }

  private Action delete(long message) {
    return new Action(
        new DeleteMessage(people.getFirst(), ROOM, messageIds.get(message)),
        () -> model.delete(message));
  }

  private Action shift(String group) {
    List<Long> members =
        people.stream().filter(any -> random.nextInt(5) < 2).map(SessionRef::account).toList();
    return new Action(
        new SetGroup(ADMINISTRATOR, group, members),
        () -> model.groups.put(group, Set.copyOf(members)));
  }

  private Action turn(boolean on) {
    return new Action(
        on
            ? new PagingCommand.SetPaging(
                ADMINISTRATOR, FIRST, intervalSeconds, Optional.of(SECOND))
            : new PagingCommand.StopPaging(ADMINISTRATOR, FIRST),
        () -> model.turn(on));
  }

  private Action archive(boolean archived) {
    return new Action(
        new RoomCommand.ChangeRoom(
            owner(),
            ROOM,
            Optional.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(archived)),
        model::archive);
  }

  static long threadOf(ChatEvent message) {
    return message.details().threading() instanceof Threading.Within reply
        ? reply.root()
        : message.index();
  }

  static Set<Long> calledBy(ChatEvent message) {
    Map<Long, Cause> reached = message.details().mentioned().reached();
    return reached.keySet().stream()
        .filter(account -> reached.get(account) == Cause.PAGE)
        .collect(Collectors.toSet());
  }

  private Origin owner() {
    return Origin.member(people.getFirst(), "");
  }

  private String id() {
    return "id" + ++ids;
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
