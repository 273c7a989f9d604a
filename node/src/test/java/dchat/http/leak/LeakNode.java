package dchat.http.leak;

import dchat.chat.attention.Reminders;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MailCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.PushCommand;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.SessionRef;
import dchat.chat.paging.PageQueries;
import dchat.http.HttpFixture;
import dchat.http.PlainClient;
import dchat.http.PlainClient.Answer;
import dchat.raft.RaftActor;
import dchat.service.Tokens;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongConsumer;

/** The node of one history. Its sessions and its clock outlast a restart. */
final class LeakNode implements AutoCloseable {
  private static final long SESSION_MILLIS = Duration.ofDays(365).toMillis();

  /** Gets the root of each new round or notice of a page. */
  LongConsumer onRound = root -> {};

  private final Callable<HttpFixture> starter;
  private final Map<String, Long> accounts = new HashMap<>();
  private final Map<String, String> tokens = new HashMap<>();
  private HttpFixture fixture;
  private PlainClient client;
  private volatile long indexOfText;

  LeakNode(Callable<HttpFixture> starter) throws Exception {
    this.starter = starter;
    start();
    apply(
        new FoundPolicy(
            Map.of(
                "rooms.max-per-person",
                "99",
                "rooms.keep-deleted",
                LeakModel.DAYS_OF_DELETED_ROOMS + "d")));
    cleanUp(Duration.ZERO);
  }

  private void start() throws Exception {
    HttpFixture started = starter.call();
    started.raft = propose -> isInBackground(propose) ? Optional.empty() : commit(started, propose);
    fixture = started;
    client = new PlainClient(started.server.address());
    tokens.put(LeakModel.ADMINISTRATOR, started.adminToken.orElseThrow().text());
  }

  private Optional<RaftActor.ProposeReply> commit(HttpFixture to, RaftActor.Propose propose) {
    if (!LeakModel.markersIn(new String(propose.command(), StandardCharsets.UTF_8)).isEmpty()) {
      indexOfText = to.chat.lastAppliedIndex() + 1;
    }
    return to.commit(propose);
  }

  /** Nobody waits for these commands. They get lost, so that a seed always has the same log. */
  private static boolean isInBackground(RaftActor.Propose propose) {
    LogCommand command = CommandCodec.decode(propose.command());
    return command instanceof AccountCommand.KeepAlive
        || command instanceof ModerationCommand.Note note && !note.action().equals("export")
        || command instanceof PushCommand.RecordPush;
  }

  HttpFixture fixture() {
    return fixture;
  }

  long now() {
    return fixture.nowMillis;
  }

  long index() {
    return fixture.chat.lastAppliedIndex();
  }

  /** Returns the index of the latest command with a marker. A request may commit others, too. */
  long indexOfText() {
    return indexOfText;
  }

  long account(String name) {
    return accounts.get(name);
  }

  void register(String name) {
    accounts.put(name, apply(new AccountCommand.Register("new-" + name, name, "phc")).index());
    signIn(name);
  }

  void signIn(String name) {
    signIn(name, SESSION_MILLIS);
  }

  void signIn(String name, long sessionMillis) {
    String token = name + "-" + index();
    long account = account(name);
    var logIn =
        new AccountCommand.LogIn(
            token,
            account,
            account,
            Tokens.hash(token),
            false,
            sessionMillis,
            sessionMillis,
            Optional.empty());
    apply(new AccountCommand.SignIn(logIn, "test", "127.0.0.1"));
    tokens.put(name, token);
  }

  void setAddress(String name) {
    long account = account(name);
    long session =
        fixture.chat.accounts().withId(account).orElseThrow().sessions().getLast().index();
    apply(
        new MailCommand.SetAddress(
            new SessionRef(account, session), LeakModel.addressOf(name), LeakModel.MAIL_SECRET));
  }

  Answer ask(String person, String method, String path, String body) {
    return client.ask(method, path, Optional.ofNullable(tokens.get(person)), body);
  }

  /** Lets time pass, and posts the reminders and rounds that are due, as the leader would. */
  void advance(Duration time) {
    fixture.nowMillis += time.toMillis();
    fixture.logMillis = fixture.nowMillis;
    Reminders.nextDue(fixture.queries, 1_000).stream()
        .filter(at -> at <= now())
        .forEach(due -> apply(new AttentionCommand.FireReminder()));
    new PageQueries(fixture.queries)
        .nextDue(1_000).stream()
            .filter(due -> due.isDueAt(now()))
            .filter(due -> !apply(new PagingCommand.AdvancePage(due.root())).replayed())
            .forEach(due -> onRound.accept(due.root()));
  }

  /** Returns the ids of the pages that an account can take. */
  List<Long> openPages(String name) {
    return new PageQueries(fixture.queries)
        .open(account(name), false, Long.MAX_VALUE, 1_000).items().stream()
            .map(PageQueries.Open::id)
            .toList();
  }

  /** Returns the room of each notice after that index which says that a webhook has stopped. */
  List<Long> roomsOfStoppedHooks(long after) {
    String query = "SELECT conversation FROM chat_event WHERE log_index > ? AND id LIKE ?";
    return fixture
        .queries
        .reading()
        .withHandle(handle -> handle.select(query, after, "hook-stop-%").mapTo(Long.class).list());
  }

  /** Lets time pass, and erases all that is due, as the leader would. */
  void cleanUp(Duration passed) {
    advance(passed);
    var next = new CleanUp(LogCommand.LATEST_FORMAT, passed.toMillis());
    for (int steps = 0; !apply(next).replayed(); steps++) {
      if (steps > 1_000) {
        throw new AssertionError("the clean-up doesn't end");
      }
      next = new CleanUp();
    }
  }

  private ChatResult.Accepted apply(LogCommand command) {
    ChatResult result = CommandCodec.decodeResult(fixture.apply(command.encoded()));
    if (result instanceof ChatResult.Accepted accepted) {
      return accepted;
    }
    throw new AssertionError(command + ": " + result);
  }

  void restart() throws Exception {
    long now = now();
    close();
    start();
    fixture.nowMillis = now;
    fixture.logMillis = now;
  }

  @Override
  public void close() {
    client.close();
    fixture.close();
  }
}
