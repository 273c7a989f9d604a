package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.attention.Cause;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.SessionRef;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PersonalEvent;
import dchat.chat.thread.Threading;
import dchat.presence.Presence;
import dchat.raft.log.LogEntry;
import dchat.sim.Situations;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One history of three replicas, each with the real state machine and timer. A list stands in for
 * Raft: it commits the leader's proposals, and loses, delays or repeats those of other nodes.
 */
final class PagingRun implements AutoCloseable {
  static final long TICK = DueTimer.EVERY.toMillis();
  static final long MINUTE = 60_000;
  static final long HOUR = 60 * MINUTE;
  private static final long SESSION = Duration.ofDays(900).toMillis();

  /** Those who use the chat in a history, and judge what they see. */
  interface Cast {
    void setUp();

    Runnable timer(Node node);

    /** Called once in each second in which the cluster runs. */
    void act();

    /**
     * Judges the entry for a timer's proposal.
     *
     * @param isStale whether the time has leapt since the proposal
     */
    void proposed(Entry entry, boolean isStale);

    /** Called after an outage of the whole cluster, or a jump of all clocks. */
    void leapt(long millis);

    /** Fails if something is missing that was due by this time. */
    void requireUpTo(long time);

    /** Called after the last second. */
    default void finish() {}
  }

  /**
   * An applied command.
   *
   * @param took whether it had an effect
   */
  record Entry(long index, long at, boolean took, Optional<ChatEvent> posted) {
    String text() {
      return posted.flatMap(ChatEvent::text).orElse("");
    }

    long thread() {
      return threadOf(posted.orElseThrow());
    }

    Set<Long> called() {
      Map<Long, Cause> reached =
          posted.map(message -> message.details().mentioned().reached()).orElse(Map.of());
      return reached.keySet().stream()
          .filter(account -> reached.get(account) == Cause.PAGE)
          .collect(Collectors.toSet());
    }
  }

  private record Proposal(LogCommand command, int leaps) {}

  final Random random;
  final Situations situations;
  private final List<Node> nodes = new ArrayList<>();
  private final List<LogEntry> log = new ArrayList<>();
  private final List<String> history = new ArrayList<>();

  /** Proposals that failed for their timer, and may still be committed. */
  private final List<Proposal> late = new ArrayList<>();

  private Cast cast;
  private Node leader;
  private boolean hasMajority = true;
  private long clock = ChatFixture.T0;
  private long elapsed;
  private int leaps;
  private int ids;
  private boolean hasJumpedBack;

  /** What a timer gets from its node. */
  final class Node implements InstantSource {
    final ChatFixture replica;
    private final List<Proposal> proposed = new ArrayList<>();
    private CompletableFuture<Boolean> outcome = new CompletableFuture<>();
    private Runnable timer;
    private long clockError;
    private long disturbedAt;

    /** How much longer it believes that it leads, while it is cut off. */
    private int isolatedTicks;

    private Node(Path folder) {
      replica = new ChatFixture(folder);
    }

    boolean leads() {
      return hasMajority && (this == leader || isolatedTicks > 0);
    }

    boolean knowsLeader() {
      return hasMajority;
    }

    @Override
    public Instant instant() {
      return Instant.ofEpochMilli(clock + clockError);
    }

    CompletionStage<?> submit(LogCommand command) {
      proposed.add(new Proposal(command, leaps));
      return outcome;
    }

    /** Gives the timer an outcome for its proposals, and returns them. */
    private List<Proposal> answer() {
      List<Proposal> answered = List.copyOf(proposed);
      CompletableFuture<Boolean> done = outcome;
      proposed.clear();
      outcome = new CompletableFuture<>();
      done.complete(true);
      return answered;
    }

    private void abandonProposals() {
      for (Proposal proposal : answer()) {
        int copies = random.nextInt(3);
        situations.count("a proposal is " + List.of("lost", "late", "repeated").get(copies));
        late.addAll(Collections.nCopies(copies, proposal));
      }
    }

    private List<ChatResult> catchUp() {
      int from = (int) replica.chat.lastAppliedIndex();
      return from < log.size() ? replica.apply(log.subList(from, log.size())) : List.of();
    }
  }

  private PagingRun(long seed, Path folder, Situations situations) {
    this.situations = situations;
    random = new Random(new Random(seed).nextLong());
    while (nodes.size() < 3) {
      nodes.add(new Node(folder.resolve("node" + nodes.size())));
    }
    leader = nodes.getFirst();
  }

  /**
   * Plays one history for each seed.
   *
   * @param seconds its length, without leaps. It has about eight faults, and more that strike a
   *     proposal.
   */
  static Situations search(
      Path folder, long first, long seeds, int seconds, Function<PagingRun, Cast> casting) {
    var situations = new Situations();
    for (long seed = first; seed < first + seeds; seed++) {
      try (var run = new PagingRun(seed, folder.resolve("seed" + seed), situations)) {
        try {
          run.play(casting.apply(run), seconds);
        } catch (AssertionError | RuntimeException e) {
          throw new AssertionError(
              "-Ddchat.paging.first=%d -Ddchat.paging.seeds=1: %s%nThe log, newest first:%n%s"
                  .formatted(seed, e.getMessage(), String.join("\n", run.history.reversed())),
              e);
        }
      }
    }
    return situations;
  }

  private void play(Cast players, int seconds) {
    cast = players;
    commit(new FoundPolicy(Map.of()));
    cast.setUp();
    nodes.forEach(node -> node.timer = cast.timer(node));
    int calmTicks = 0;
    for (int second = 0; second < seconds; second++) {
      tick();
      calmTicks++;
      if (random.nextInt(leader.proposed.isEmpty() ? seconds / 8 : 6) == 0) {
        calmTicks = 0;
        injectFault();
      }
      commitInAnyOrder();
      if (calmTicks > 1 && leader.clockError >= 0) {
        cast.requireUpTo(clock - TICK);
      }
    }
    cast.finish();
    nodes.forEach(Node::catchUp);
    for (Node node : nodes) {
      assertThat(node.replica.events).isEqualTo(leader.replica.events);
    }
  }

  private void tick() {
    long millis = TICK + random.nextInt(20);
    clock += millis;
    elapsed += millis;
    nodes.forEach(node -> node.timer.run());
  }

  private void injectFault() {
    switch (random.nextInt(9)) {
      case 0, 1 -> {
        note("the leader dies");
        situations.countIf(!leader.proposed.isEmpty(), "the leader dies with a proposal");
        restart(leader);
        elect();
      }
      case 2, 3 -> {
        note("the leader is cut off");
        leader.isolatedTicks = 1 + random.nextInt(30);
        elect();
      }
      case 4 -> leader.abandonProposals();
      case 5 -> {
        long millis = 20_000 + random.nextLong(oneOf(List.of(20 * MINUTE, 2 * HOUR)));
        nodes.forEach(this::restart);
        clock += millis;
        elapsed += millis;
        leapt("all nodes stop", millis);
      }
      case 6 -> loseMajority(20 + random.nextInt(70));
      case 7 -> jump(oneOf(List.of(-HOUR, -90_000L, -5_000L, 5_000L, 90_000L, HOUR)));
      default -> {
        Node node = oneOf(nodes);
        node.clockError = oneOf(List.of(-5_000L, 0L, 5_000L, HOUR));
        node.disturbedAt = elapsed;
        note("the clock of node %d is off by %d".formatted(nodes.indexOf(node), node.clockError));
      }
    }
  }

  private void loseMajority(int seconds) {
    hasMajority = false;
    nodes.forEach(Node::abandonProposals);
    for (int second = 0; second < seconds; second++) {
      tick();
    }
    hasMajority = true;
    leapt("the majority is lost", seconds * TICK);
  }

  /**
   * A second long jump back could stop the chat's time, which the models lack. See PageRulesTest.
   */
  private void jump(long wanted) {
    boolean isLongBack = wanted < -MINUTE;
    long millis = isLongBack && hasJumpedBack ? -wanted : wanted;
    hasJumpedBack |= isLongBack;
    clock += millis;
    leapt("the clocks jump", millis);
  }

  /** Skips a time in which nobody uses the chat. */
  void idle(long millis) {
    clock += millis;
    elapsed += millis;
    leapt("the chat is idle", millis);
  }

  private void leapt(String why, long millis) {
    note(why + " for " + millis + " ms");
    situations.count(why);
    leaps++;
    nodes.forEach(node -> node.disturbedAt = elapsed);
    cast.leapt(millis);
  }

  private void restart(Node node) {
    node.abandonProposals();
    node.isolatedTicks = 0;
    node.disturbedAt = elapsed;
    node.replica.reopen();
    node.timer = cast.timer(node);
  }

  /** The new leader's timer may run before that node has applied the log. */
  private void elect() {
    leader = nodes.get((nodes.indexOf(leader) + 1 + random.nextInt(2)) % nodes.size());
    note("node " + nodes.indexOf(leader) + " leads");
    leader.isolatedTicks = 0;
    leader.timer.run();
    leader.catchUp();
  }

  private void commitInAnyOrder() {
    List<Proposal> proposals = new ArrayList<>(leader.answer());
    if (!late.isEmpty() && random.nextInt(3) == 0) {
      proposals.add(late.remove(random.nextInt(late.size())));
    }
    List<Runnable> arriving = new ArrayList<>(List.of(cast::act));
    for (Proposal proposal : proposals) {
      arriving.add(() -> cast.proposed(commit(proposal.command()), proposal.leaps() < leaps));
    }
    Collections.shuffle(arriving, random);
    arriving.forEach(Runnable::run);
    for (Node node : nodes) {
      if (node.isolatedTicks > 0 && --node.isolatedTicks % 5 == 0) {
        situations.countIf(!node.proposed.isEmpty(), "a deposed leader proposes");
        node.abandonProposals();
      }
    }
  }

  /** Lets the leader add a command's mentions, and apply it. */
  Entry commit(LogCommand command) {
    ChatFixture replica = leader.replica;
    byte[] payload =
        new MentionResolver(replica.chat::view, replica.chat.accounts(), new Presence(leader))
            .addTo(command)
            .orElse(command)
            .encoded();
    long index = log.size() + 1;
    int before = replica.events.size();
    log.add(new LogEntry(index, 1, clock, LogEntry.Kind.COMMAND, payload));
    ChatResult result = leader.catchUp().getLast();
    Optional<ChatEvent> posted =
        replica.events.stream()
            .skip(before)
            .map(event -> event instanceof PersonalEvent.Addressed to ? to.event() : event)
            .filter(event -> event instanceof ChatEvent it && it.type() == ChatEvent.Type.CHAT)
            .map(ChatEvent.class::cast)
            .findFirst();
    var entry =
        new Entry(index, clock, result instanceof ChatResult.Accepted it && !it.replayed(), posted);
    note(
        posted.isPresent()
            ? "%d: '%.60s' in thread %d calls %s"
                .formatted(index, entry.text().replace('\n', ' '), entry.thread(), entry.called())
            : "%d: %.150s, %s".formatted(index, command, result));
    return entry;
  }

  SessionRef register(String name) {
    long account = commit(new AccountCommand.Register(id(), name, "phc")).index();
    var logIn =
        new AccountCommand.LogIn(
            id(), account, account, id(), false, SESSION, SESSION, Optional.empty());
    return new SessionRef(account, commit(new AccountCommand.SignIn(logIn, "", "")).index());
  }

  /** Adds a line to the history that a failure shows. */
  void note(String line) {
    history.add("at %d ms, %s".formatted(clock - ChatFixture.T0, line));
  }

  /** Returns the leader's replica, which has applied the whole log. */
  ChatFixture chat() {
    return leader.replica;
  }

  /** Returns the time that has really passed, whatever the cluster's clocks say. */
  long elapsed() {
    return elapsed;
  }

  /** Returns when the leader last started, was without a majority, or had its clock set. */
  long leaderDisturbedAt() {
    return leader.disturbedAt;
  }

  /** Returns when that last happened to any node. */
  long anyDisturbedAt() {
    return nodes.stream().mapToLong(node -> node.disturbedAt).max().orElseThrow();
  }

  /** Entries always have the right time here. */
  boolean leaderHasRightTime() {
    return leader.clockError == 0;
  }

  static long threadOf(ChatEvent message) {
    return message.details().threading() instanceof Threading.Within reply
        ? reply.root()
        : message.index();
  }

  String id() {
    return "id" + ++ids;
  }

  boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.replica.close());
  }
}
