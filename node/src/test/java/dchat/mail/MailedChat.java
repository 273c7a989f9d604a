package dchat.mail;

import static dchat.chat.People.ADMINISTRATOR;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MailCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.Origin;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.snapshot.Backup;
import dchat.chat.snapshot.BackupFile;
import dchat.chat.snapshot.RestoredAccess;
import dchat.raft.log.LogEntry;
import dchat.service.MailOutcomes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;

/** The real state machine with a leader's outbox, on a clock and threads that the test drives. */
final class MailedChat implements AutoCloseable {
  static final String ORIGIN = "https://chat.example.org";
  static final Duration SESSION = Duration.ofDays(3);
  static final Conversation GENERAL = new Conversation.InRoom("general");

  /** What the leader's threads have yet to run. */
  final Queue<Runnable> tasks = new ArrayDeque<>();

  long now = ChatFixture.T0;
  final InstantSource clock = () -> Instant.ofEpochMilli(now);
  ChatFixture node;
  Outbox outbox;
  MailOutcomes outcomes;

  private final Path folder;
  private final Map<String, SessionRef> sessions = new HashMap<>();
  private int ids;

  MailedChat(Path folder) {
    this(folder, new ChatFixture(folder.resolve("first")));
  }

  MailedChat(Path folder, ChatFixture node) {
    this.folder = folder;
    this.node = node;
    accepted(new FoundPolicy(Map.of("rooms.max-per-person", "9999"), LogCommand.LATEST_FORMAT));
  }

  /** Replaces the leader by one that knows only the tables. */
  void elect(Mailer mailer, Supplier<Set<Long>> connected) {
    tasks.clear();
    outcomes = new MailOutcomes(clock);
    var chat =
        new DueMails.Chat(node.queries, node.chat::view, node.chat.accounts(), connected, clock);
    outbox = new Outbox(new DueMails(chat, ORIGIN), mailer, outcomes, clock, tasks::add);
  }

  void look() {
    outbox.look(command -> apply(command) instanceof Accepted);
  }

  void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  void restore() throws IOException {
    Path file = folder.resolve(id() + ".backup");
    try (Backup backup = new Backup(node.chat.openSnapshot(), "local", "node0", "5", 7);
        OutputStream out = Files.newOutputStream(file)) {
      for (var next = backup.next(); next.isPresent(); next = backup.next()) {
        out.write(next.get());
      }
    }
    node.close();
    node = new ChatFixture(folder.resolve(id()));
    node.chat.restore(BackupFile.check(file), RestoredAccess.Tokens.END);
  }

  String id() {
    return "id" + ++ids;
  }

  long index() {
    return node.chat.lastAppliedIndex();
  }

  void register(String name) {
    accepted(new AccountCommand.Register(id(), name, "phc"));
  }

  long account(String name) {
    return node.chat.accounts().named(name).orElseThrow().id();
  }

  /** Signs in if the last session has ended. */
  SessionRef session(String name) {
    SessionRef last = sessions.get(name);
    boolean lasts =
        last != null && node.chat.accounts().named(name).orElseThrow().isSession(last, now);
    return lasts ? last : signIn(name);
  }

  SessionRef signIn(String name) {
    var account = node.chat.accounts().named(name).orElseThrow();
    long millis = SESSION.toMillis();
    var logIn =
        new AccountCommand.LogIn(
            id(),
            account.id(),
            account.passwordIndex(),
            id(),
            false,
            millis,
            millis,
            Optional.empty());
    long index = accepted(new AccountCommand.SignIn(logIn, "test", "10.0.0.2"));
    sessions.put(name, new SessionRef(account.id(), index));
    return sessions.get(name);
  }

  Origin by(String name) {
    return Origin.member(session(name), "10.0.0.2");
  }

  /** Sets and confirms {@code NAME@example.org}. */
  void giveAddress(String name) {
    long since = accepted(new MailCommand.SetAddress(session(name), name + "@example.org", id()));
    accepted(new MailCommand.ConfirmAddress(account(name), since));
  }

  void putOnCall(List<String> names) {
    accepted(
        new PeopleCommand.SetGroup(
            ADMINISTRATOR, "oncall", names.stream().map(this::account).toList()));
    accepted(new PagingCommand.SetPaging(ADMINISTRATOR, "oncall", 120, Optional.empty()));
  }

  Conversation with(String name) {
    return new Conversation.With(account(name), name);
  }

  LogCommand post(String id, String name, String room) {
    return new AsMember(session(name), new ChatCommand.Chat(id, name, "secret text", room));
  }

  LogCommand direct(String id, String from, String to) {
    return new MessageCommand.SendDirect(id, session(from), account(to), "secret text");
  }

  LogCommand read(String name, Conversation where) {
    return new MessageCommand.MoveMarker(session(name), where, index());
  }

  /** Lets a message mention an account, {@code channel} or {@code oncall}. */
  LogCommand naming(String name, LogCommand message) {
    List<Long> accounts = node.chat.accounts().named(name).stream().map(it -> it.id()).toList();
    List<String> groups = name.equals("oncall") ? List.of(name) : List.of();
    return new Mentioning(
        new Mentions(List.of(name), accounts, groups, List.of(), name.equals("channel")),
        message.encoded());
  }

  ChatResult apply(LogCommand command) {
    return applyAll(List.of(command)).getFirst();
  }

  List<ChatResult> applyAll(List<LogCommand> commands) {
    List<LogEntry> entries = new ArrayList<>();
    long index = index();
    for (LogCommand command : commands) {
      entries.add(new LogEntry(++index, 1, now, LogEntry.Kind.COMMAND, command.encoded()));
    }
    return node.apply(entries);
  }

  long accepted(LogCommand command) {
    ChatResult result = apply(command);
    assertThat(result).as("%s", command).isInstanceOf(Accepted.class);
    return ((Accepted) result).index();
  }

  @Override
  public void close() {
    node.close();
  }
}
