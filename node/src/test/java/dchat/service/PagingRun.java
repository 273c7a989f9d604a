package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.command.ChatResult;
import dchat.chat.command.LogCommand;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.PersonalEvent;
import dchat.raft.log.LogEntry;
import dchat.service.PagingUsers.Action;
import dchat.sim.Situations;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * One history of three replicas, each with the real state machine and timer. A list stands in for
 * Raft: it commits the leader's proposals, and loses, delays or repeats those of other nodes.
 */
final class PagingRun implements AutoCloseable {
  private static final int SECONDS = 300;
  private static final long TICK = DueTimer.EVERY.toMillis();
  private static final long HOUR = 3_600_000;

  private final Random random;
  private final Situations situations;
  private final PagingModel model;
  private final PagingUsers users;
  private final List<Node> nodes = new ArrayList<>();
  private final List<LogEntry> log = new ArrayList<>();
  private final List<Optional<Action>> actions = new ArrayList<>();
  private final List<String> history = new ArrayList<>();

  /** Proposals that failed for their timer, and may still be committed. */
  private final List<LogCommand> late = new ArrayList<>();

  private Node leader;
  private long clock = ChatFixture.T0;
  private int checked;
  private int calmTicks;
  private boolean hasJumpedBack;

  private final class Node {
    private final ChatFixture replica;
    private final List<LogCommand> proposed = new ArrayList<>();
    private CompletableFuture<Boolean> outcome = new CompletableFuture<>();
    private DueTimer timer;
    private long clockError;

    /** How much longer it believes that it leads, while it is cut off. */
    private int isolatedTicks;

    Node(Path folder) {
      replica = new ChatFixture(folder);
      startTimer();
    }

    void startTimer() {
      timer =
          new DueTimer(
              () -> this == leader || isolatedTicks > 0,
              () -> replica.chat.lastAppliedIndex(),
              replica.queries,
              () -> Instant.ofEpochMilli(clock + clockError),
              command -> {
                proposed.add(command);
                return outcome;
              });
    }

    /** Gives the timer an outcome for its proposals, and returns them. */
    List<LogCommand> answer() {
      List<LogCommand> answered = List.copyOf(proposed);
      proposed.clear();
      outcome.complete(true);
      outcome = new CompletableFuture<>();
      return answered;
    }

    void abandonProposals() {
      for (LogCommand command : answer()) {
        int copies = random.nextInt(3);
        situations.count("a proposal is " + List.of("lost", "late", "repeated").get(copies));
        late.addAll(Collections.nCopies(copies, command));
      }
    }

    void catchUp() {
      int from = (int) replica.chat.lastAppliedIndex();
      if (from < log.size()) {
        List<ChatResult> results = replica.apply(log.subList(from, log.size()));
        for (; checked < log.size(); checked++) {
          check(log.get(checked), results.get(checked - from), replica.events);
        }
      }
    }
  }

  PagingRun(long seed, Path folder, Situations situations) {
    this.situations = situations;
    random = new Random(new Random(seed).nextLong());
    int seconds = 10 + random.nextInt(6);
    model = new PagingModel(1_000L * seconds, situations);
    users = new PagingUsers(random, model, seconds);
    while (nodes.size() < 3) {
      nodes.add(new Node(folder.resolve("node" + nodes.size())));
    }
    leader = nodes.getFirst();
  }

  void play() {
    users.setUp(
        command -> {
          append(command, Optional.empty());
          return log.size();
        });
    leader.catchUp();
    for (int tick = 0; tick < SECONDS; tick++) {
      clock += TICK + random.nextInt(20);
      calmTicks++;
      nodes.forEach(node -> node.timer.run());
      // Most faults strike between a proposal and its commit.
      if (random.nextInt(leader.proposed.isEmpty() ? 40 : 6) == 0) {
        calmTicks = 0;
        injectFault();
      }
      commit();
      if (calmTicks > 1 && leader.clockError >= 0) {
        model.requireRoundsUpTo(clock - TICK);
      }
    }
    nodes.forEach(Node::catchUp);
    for (Node node : nodes) {
      assertThat(node.replica.events).isEqualTo(leader.replica.events);
    }
  }

  private void injectFault() {
    switch (random.nextInt(8)) {
      case 0, 1 -> {
        situations.countIf(!leader.proposed.isEmpty(), "the leader dies with a proposal");
        restart(leader);
        elect();
      }
      case 2, 3 -> {
        leader.isolatedTicks = 1 + random.nextInt(30);
        elect();
      }
      case 4 -> leader.abandonProposals();
      case 5 -> {
        nodes.forEach(this::restart);
        clock += random.nextLong(2 * HOUR);
      }
      case 6 -> jump(oneOf(List.of(-HOUR, -90_000L, -5_000L, 5_000L, 90_000L, HOUR)));
      default -> oneOf(nodes).clockError = oneOf(List.of(-5_000L, 0L, 5_000L, HOUR));
    }
  }

  /**
   * A second long jump back could stop the chat's time, which the model lacks. See PageRulesTest.
   */
  private void jump(long millis) {
    boolean isLongBack = millis < -60_000;
    clock += isLongBack && hasJumpedBack ? -millis : millis;
    hasJumpedBack |= isLongBack;
  }

  private void restart(Node node) {
    node.abandonProposals();
    node.isolatedTicks = 0;
    node.replica.reopen();
    node.startTimer();
  }

  /** The new leader's timer may run before that node has applied the log. */
  private void elect() {
    leader = nodes.get((nodes.indexOf(leader) + 1 + random.nextInt(2)) % nodes.size());
    leader.isolatedTicks = 0;
    leader.timer.run();
  }

  private void commit() {
    List<Runnable> arriving = new ArrayList<>();
    for (LogCommand command : leader.answer()) {
      arriving.add(() -> append(command, Optional.empty()));
    }
    if (!arriving.isEmpty() && !model.open().isEmpty() && random.nextInt(12) == 0) {
      Action answer = users.take(oneOf(List.copyOf(model.open().keySet())));
      arriving.add(() -> append(answer));
    }
    if (random.nextInt(5) == 0) {
      List<Action> next = users.next();
      arriving.add(() -> next.forEach(this::append));
    }
    if (!late.isEmpty() && random.nextInt(3) == 0) {
      LogCommand command = late.remove(random.nextInt(late.size()));
      arriving.add(() -> append(command, Optional.empty()));
    }
    Collections.shuffle(arriving, random);
    arriving.forEach(Runnable::run);
    leader.catchUp();
    for (Node node : nodes) {
      if (node.isolatedTicks > 0 && --node.isolatedTicks % 5 == 0) {
        situations.countIf(!node.proposed.isEmpty(), "a deposed leader proposes");
        node.abandonProposals();
      }
    }
  }

  private void append(Action action) {
    append(action.command(), Optional.of(action));
  }

  private void append(LogCommand command, Optional<Action> action) {
    log.add(new LogEntry(log.size() + 1, 1, clock, LogEntry.Kind.COMMAND, command.encoded()));
    actions.add(action);
  }

  /** Shows the model an entry, when the first replica has applied it. */
  private void check(LogEntry entry, ChatResult result, List<Event> events) {
    model.reach(entry.index(), entry.timestampMillis());
    Optional<ChatEvent> posted =
        events.stream()
            .filter(event -> event.index() == entry.index())
            .map(event -> event instanceof PersonalEvent.Addressed to ? to.event() : event)
            .filter(event -> event instanceof ChatEvent it && it.type() == ChatEvent.Type.CHAT)
            .map(ChatEvent.class::cast)
            .findFirst();
    history.add(
        "%d at %d ms: %s, %s"
            .formatted(
                entry.index(),
                entry.timestampMillis() - ChatFixture.T0,
                posted.map(PagingRun::describe).orElse("" + LogCommand.decode(entry.payload())),
                result));
    Optional<Action> action = actions.get(checked);
    if (action.isEmpty()) {
      posted.ifPresent(this::checkReply);
    } else if (result instanceof ChatResult.Accepted accepted && !accepted.replayed()) {
      action.get().effect().accept(posted);
    }
  }

  private void checkReply(ChatEvent reply) {
    long thread = PagingUsers.threadOf(reply);
    if (reply.details().marks().contains("round")) {
      model.round(thread, PagingUsers.calledBy(reply));
      return;
    }
    assertThat(reply.details().mentioned().reached()).as("those whom a notice reaches").isEmpty();
    if (reply.text().orElseThrow().startsWith("Nobody")) {
      model.giveUp(thread);
    }
  }

  /** Describes the entries that were checked, newest first. */
  String history() {
    return String.join("\n", history.reversed());
  }

  private static String describe(ChatEvent message) {
    return "'%s' by %s in thread %d calls %s"
        .formatted(
            message.text().orElse(""),
            message.user(),
            PagingUsers.threadOf(message),
            PagingUsers.calledBy(message));
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.replica.close());
  }
}
