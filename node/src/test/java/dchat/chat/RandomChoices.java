package dchat.chat;

import dchat.chat.account.Account;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.DirectMessage;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.Room;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses people, rooms and messages that mostly exist and fit together. Throws {@link
 * NoSuchElementException} if the chat has nothing of the wanted kind yet.
 */
final class RandomChoices {
  private static final long DAY = 24L * 60 * 60_000;

  /** The commands that have had an effect. */
  final List<LogCommand> history = new ArrayList<>();

  /** Whether a command continues the one before, by the same person and about the same thing. */
  boolean continues;

  /** Whether commands may repeat or be unstorable. Each of those makes its batch go one by one. */
  boolean rough;

  int roomNames = 8;

  /** Whether the account or webhook with this name is never chosen. */
  Predicate<String> isLeftAlone = name -> false;

  private final Random random;
  private final ChatFixture replica;
  private final ChatStateMachine chat;
  private final TreeMap<Long, Room> everyRoom = new TreeMap<>();
  private long nowMillis;
  private long uncountedMillis;
  private int ids;

  /** The entries that have posted or edited a text with mentions. */
  final List<Written> mentioning = new ArrayList<>();

  /** Accounts that were linked to the provider, each with the link's version at that time. */
  final List<Linked> linked = new ArrayList<>();

  /** The indexes at which reminders have fired. */
  final List<Long> reminders = new ArrayList<>();

  record Linked(long account, long version) {}

  record Written(Conversation where, long index, long author) {}

  RandomChoices(Random random, ChatFixture replica) {
    this.random = random;
    this.replica = replica;
    chat = replica.chat;
  }

  void timePassed(long millis, long untilMillis) {
    uncountedMillis += millis;
    nowMillis = untilMillis;
  }

  void roomsSeen() {
    view().rooms().values().forEach(room -> everyRoom.put(room.createdIndex(), room));
  }

  long now() {
    return nowMillis;
  }

  /** Returns the time since the last call. */
  long lap() {
    long passed = uncountedMillis;
    uncountedMillis = 0;
    return passed;
  }

  ChatView view() {
    return chat.view();
  }

  /** Reads what the view doesn't have, with {@link ChatFixture#rows}. */
  List<String> rows(String table) {
    try {
      return replica.rows(table);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  boolean flag() {
    return random.nextBoolean();
  }

  private boolean isWild() {
    return !continues && below(12) == 0;
  }

  <T> Optional<T> rarely(T value) {
    return !continues && below(4) == 0 ? Optional.of(value) : Optional.empty();
  }

  @SafeVarargs
  final <T> T oneOf(T... values) {
    return values[below(values.length)];
  }

  <T> T any(Stream<T> values) {
    List<T> all = values.toList();
    return all.isEmpty() ? all.getFirst() : all.get(below(all.size()));
  }

  /** Prefers the last few, because commands that follow each other are likely to share a batch. */
  <T> T recent(List<T> values) {
    return any(values.reversed().stream().limit(continues ? 1 : oneOf(1, 3, 30)));
  }

  <T> T earlier(Class<T> kind) {
    return recent(history.stream().filter(kind::isInstance).map(kind::cast).toList());
  }

  String newId() {
    return "id" + (rough && below(20) == 0 ? below(ids + 1) : ++ids);
  }

  long index() {
    return 1 + random.nextLong(view().appliedIndex() + 1);
  }

  long duration() {
    return oneOf(10_000L, DAY, 30 * DAY, 900 * DAY, 900 * DAY);
  }

  String text() {
    return oneOf("hi", "hi there", "Grüße 🎉", "it's 100% 'so'\n\\") + below(3);
  }

  // --- people

  /** Accounts, guests and webhooks draw from the same few names, so that they collide. */
  String name() {
    return oneOf("user", "user", "User") + below(16);
  }

  Stream<Account> accounts() {
    return chat.accounts().beginningWith("").filter(account -> !isLeftAlone.test(account.name()));
  }

  Account account() {
    return any(accounts());
  }

  /** Also returns accounts that are deleted or have never existed. */
  long accountId() {
    return isWild() ? index() : account().id();
  }

  /** Returns the first bot, or any account if there is none. */
  long botId() {
    return accounts()
        .map(Account::id)
        .filter(id -> chat.view().moderation().role(id) == Role.BOT)
        .findFirst()
        .orElseGet(this::accountId);
  }

  Account account(long id) {
    return chat.accounts().withId(id).orElseThrow();
  }

  Stream<SessionRef> sessions() {
    return accounts()
        .flatMap(
            a -> a.sessions().stream().map(session -> new SessionRef(a.id(), session.index())));
  }

  private SessionRef session(Predicate<Long> fits) {
    return any(sessions().filter(session -> isWild() || fits.test(session.account())));
  }

  SessionRef session() {
    return below(50) == 0 ? new SessionRef(accountId(), index()) : any(sessions());
  }

  SessionRef sessionOf(long account) {
    return session(id -> id == account);
  }

  SessionRef sessionIn(Room room) {
    return session(id -> room.isVisibleTo(OptionalLong.of(id)));
  }

  SessionRef ownerOf(Room room) {
    OptionalLong owner = room.owner().map(Room.Owner::account).orElseGet(OptionalLong::empty);
    return (continues || below(4) > 0) && owner.isPresent()
        ? sessionOf(owner.getAsLong())
        : session(id -> view().moderation().role(id) == Role.OWNER);
  }

  Origin by(SessionRef session) {
    return Origin.member(session, "10.0.0.2");
  }

  Origin governing(Room room) {
    return below(5) == 0 ? People.ADMINISTRATOR : by(ownerOf(room));
  }

  Origin by(Role role) {
    return flag()
        ? People.ADMINISTRATOR
        : by(session(id -> view().moderation().role(id).includes(role)));
  }

  // --- rooms and messages

  String roomName() {
    return (isWild() ? "Room" : "room") + below(roomNames);
  }

  private Stream<Room> rooms() {
    return view().rooms().values().stream().sorted(Comparator.comparingLong(Room::createdIndex));
  }

  Room room() {
    return recent(rooms().toList());
  }

  Room privateRoom() {
    return any(rooms().filter(Room::isPrivate));
  }

  Room deletedRoom() {
    List<Long> present = rooms().map(Room::createdIndex).toList();
    return recent(
        everyRoom.values().stream().filter(r -> !present.contains(r.createdIndex())).toList());
  }

  /** A message, with the session of somebody who can probably read it. */
  record Posted(String id, SessionRef reader, Conversation where) {
    String room() {
      return where.room().orElseThrow();
    }

    long partner() {
      return Optional.of(where)
          .filter(Conversation.With.class::isInstance)
          .map(direct -> ((Conversation.With) direct).partner())
          .orElseThrow();
    }
  }

  /** Returns a message as its author sees it, or as a member does if a guest wrote it. */
  Posted message() {
    LogCommand post =
        recent(
            history.stream()
                .filter(
                    command ->
                        command instanceof Chat
                            || command instanceof AsMember member
                                && member.command() instanceof Chat
                            || command instanceof DirectMessage
                            || command instanceof PostFiles
                            || command instanceof ImportMessage)
                .toList());
    SessionRef reader = post.sender().map(by -> sessionOf(by.account())).orElseGet(this::session);
    return switch (post) {
      case Chat said -> new Posted(said.id(), reader, said.where().orElseThrow());
      case AsMember said -> new Posted(said.command().id(), reader, said.where().orElseThrow());
      case DirectMessage sent -> new Posted(sent.id(), reader, sent.where().orElseThrow());
      case PostFiles sent -> new Posted(sent.id(), reader, sent.conversation());
      case ImportMessage old -> new Posted(old.id(), reader, new Conversation.InRoom(old.room()));
      default -> throw new AssertionError(post);
    };
  }

  Conversation conversation() {
    return switch (below(7)) {
      case 0 -> group();
      case 1, 2 -> with(accountId());
      default -> new Conversation.InRoom(room().name());
    };
  }

  /** Events repeat the name, and a node only proposes the one that the account has. */
  private Conversation.With with(long account) {
    String name = chat.accounts().withId(account).map(Account::name).orElse("nobody");
    return new Conversation.With(account, name);
  }

  /** Draws from few accounts, so that groups get several messages. */
  Conversation.Group group() {
    long first = any(accounts().limit(3)).id();
    long second =
        isWild() ? first + 1 : any(accounts().limit(3).filter(other -> other.id() != first)).id();
    return new Conversation.Group(List.of(with(first), with(second)));
  }
}
