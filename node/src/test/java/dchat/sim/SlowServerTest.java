package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.raft.LogLines;
import dchat.raft.PeerMessage;
import dchat.raft.RaftActor;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.Warning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One slow server is noticed, avoided and named, and nothing else is. All times are virtual. */
@Tag("simulation")
@Tag("gate")
class SlowServerTest {
  /** The promised minute, less the time that health and clients need. */
  private static final Duration PROMISE = Duration.ofSeconds(45);

  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final String NO_LONGER_LATE = "its delays no longer stand out";
  private static final Line LOCAL = Line.of(1, 1000);

  enum Fault {
    LINK("has a slow link"),
    PROCESS("gets too little processor time"),
    DISK("has a slow disk"),
    TABLES("has slow tables");

    private final String text;

    Fault(String text) {
      this.text = text;
    }
  }

  private final SimulatedSystem world = SimulatedSystem.start();
  private Sites sites;
  private SimulatedNode first;
  private SimulatedNode second;
  private SimulatedNode third;
  private long term;
  private boolean faultsLast = true;

  @AfterEach
  void close() {
    faultsLast = false;
    nodes().forEach(node -> node.state().afterEachBatch(() -> {}));
    sites.close();
    world.close();
  }

  @ParameterizedTest
  @CsvSource({"LINK,3", "PROCESS,3", "DISK,3", "TABLES,3", "LINK,5", "PROCESS,5", "TABLES,5"})
  void a_slow_leader_hands_over_once_and_is_named(Fault fault, int voters) {
    start(voters);
    write(second);
    inject(fault, first);

    sites.runFor(PROMISE);

    assertThat(sites.leader()).isNotSameAs(first);
    assertThat(warnings()).singleElement().asString().startsWith(first.id() + " " + fault.text);
    assertThat(writeTime(second)).isLessThan(Duration.ofMillis(20));
    term = sites.term();
    stays(() -> sites.term() == term && stale().isEmpty() && warnings().size() == 1);
  }

  @ParameterizedTest
  @CsvSource({"LINK,3", "PROCESS,3", "DISK,3", "TABLES,3", "LINK,5"})
  void a_stopping_leader_does_not_choose_a_slow_server(Fault fault, int voters) {
    start(voters);
    inject(fault, first);

    for (int stops = 0; stops < 3; stops++) {
      writeForAWhile();
      assertThat(transfer(Optional.empty())).isLessThan(Duration.ofMillis(20));
      assertThat(sites.leader()).isNotSameAs(first);
    }
  }

  @Test
  void a_stop_does_not_wait_for_a_fast_server_that_lacks_entries() {
    start(3);
    inject(Fault.TABLES, second);
    writeForAWhile();
    third.halt();
    writeTime(first);

    assertThat(transfer(Optional.empty())).isLessThan(Duration.ofMillis(20));
    assertThat(sites.leader()).isSameAs(second);
  }

  @Test
  void a_stop_does_not_wait_for_a_fast_server_whose_tables_hang() {
    start(3);
    inject(Fault.LINK, third);
    writeForAWhile();
    second.lockTables();
    writeTime(first);
    sites.runFor(Duration.ofMillis(1_600));

    transfer(Optional.empty());

    assertThat(sites.leader()).isSameAs(third);
  }

  @ParameterizedTest
  @EnumSource
  void a_slow_server_never_leads_for_a_minute_while_a_fast_majority_is_there(Fault fault) {
    start(3);
    write(second);
    inject(fault, first);

    for (int returns = 0; returns < 3; returns++) {
      sites.runFor(PROMISE);
      assertThat(sites.leader()).isNotSameAs(first);
      // A transfer to a slow disk may time out.
      for (int attempts = 0; !first.isLeader(); attempts++) {
        assertThat(attempts).isLessThan(20);
        transfer(Optional.of(first.id()));
        sites.runFor(SECOND);
      }
    }
  }

  @Test
  void a_slow_server_that_is_elected_after_a_kill_hands_over_again() {
    start(3);
    inject(Fault.TABLES, first);
    writeForAWhile();
    SimulatedNode killed = sites.leader();
    SimulatedNode other = killed == second ? third : second;
    killed.crash(false);
    // Only the slow node's requests for votes count.
    sites.setWire(
        message ->
            message instanceof PeerMessage.PreVoteRequest request
                    && request.from().equals(other.id())
                ? new PeerMessage.CommitAdvanced(message.header(), 0)
                : message);
    sites.await("the slow node leads", first::isLeader);
    killed.start();

    writeForAWhile();

    assertThat(sites.leader()).isNotSameAs(first);
  }

  @Test
  void a_failed_transfer_does_not_keep_a_server_in_charge_when_it_is_slow_again() {
    start(3);
    boolean[] hasFailed = {false};
    sites.setWire(
        message -> {
          hasFailed[0] |= message instanceof PeerMessage.TimeoutNow;
          return message instanceof PeerMessage.TimeoutNow
              ? new PeerMessage.CommitAdvanced(message.header(), 0)
              : message;
        });
    inject(Fault.LINK, first);
    sites.await("a transfer has failed", () -> hasFailed[0]);
    recover();
    sites.runFor(PROMISE);
    sites.setWire(message -> message);
    transfer(Optional.of(second.id()));
    sites.runFor(SECOND);
    transfer(Optional.of(first.id()));

    inject(Fault.LINK, first);
    sites.runFor(PROMISE);

    assertThat(sites.leader()).isNotSameAs(first);
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 900})
  void an_idle_leader_on_a_slow_link_hands_over(int roundTripMillis) {
    start(3);
    connect(first, Line.of(roundTripMillis, 100));
    sites.runFor(PROMISE);

    assertThat(sites.leader()).isNotSameAs(first);
  }

  @ParameterizedTest
  @EnumSource
  void a_slow_follower_is_named_until_it_recovers(Fault fault) {
    start(3);
    write(first);
    inject(fault, second);
    sites.runFor(PROMISE);
    assertThat(warnings()).singleElement().asString().startsWith(second.id() + " " + fault.text);

    recover();
    sites.runFor(PROMISE);

    assertThat(warnings()).isEmpty();
    assertThat(sites.term()).isEqualTo(term);
  }

  @ParameterizedTest
  @EnumSource
  void equal_slowness_changes_nothing(Fault fault) {
    start(3);
    write(second);
    nodes().forEach(node -> inject(fault, node));
    nothingHappens();
    recover();
    nothingHappens();
  }

  @ParameterizedTest
  @CsvSource({"3,DISK,500", "5,DISK,500", "3,TABLES,500", "3,DISK,8000"})
  void a_follower_that_is_seconds_late_says_so_without_flapping(
      int voters, Fault fault, int pauseMillis) {
    start(voters);
    sites.startWriters(first, 1, Duration.ofMillis(pauseMillis));
    slowDown(fault, second, 3_000);

    sites.runFor(PROMISE);
    stays(() -> stale().equals(List.of(second)));
    assertThat(warnings()).singleElement().asString().contains(fault.text, "seconds later");

    recover();
    sites.runFor(PROMISE);
    nothingHappens();
  }

  @Test
  @ResourceLock(LogLines.LOGGER)
  void a_node_logs_once_when_and_why_it_is_slow_and_late_and_when_that_ends() {
    start(3);
    write(first);
    try (LogLines log = LogLines.ofThisThread()) {
      slowDown(Fault.DISK, second, 3_000);
      sites.runFor(LONG);
      assertThat(log.containing("WARN " + second.id() + " has a slow disk: a write")).hasSize(1);
      assertThat(log.containing("WARN " + second.id() + " isn't ready")).hasSize(1);
      assertThat(log.containing("no longer")).isEmpty();

      recover();
      sites.runFor(PROMISE);
      assertThat(log.containing("no longer"))
          .containsExactlyInAnyOrder(
              "INFO " + second.id() + " is no longer reported as slow",
              "INFO " + second.id() + " no longer sends its clients away: " + NO_LONGER_LATE);
    }
  }

  @Test
  void a_late_follower_is_ready_again_once_it_is_needed() {
    start(3);
    write(first);
    slowDown(Fault.DISK, second, 3_000);
    sites.await("it is late", () -> stale().contains(second));

    third.crash(false);
    sites.runFor(Duration.ofSeconds(7));

    stays(() -> stale().isEmpty());
    assertThat(warnings()).singleElement().asString().startsWith(second.id() + " has a slow disk");
  }

  @Test
  @ResourceLock(LogLines.LOGGER)
  void two_late_followers_of_five_become_ready_once_when_they_are_needed() {
    start(5);
    write(first);
    slowDown(Fault.DISK, second, 2_000);
    sites.runFor(SECOND.multipliedBy(3));
    slowDown(Fault.DISK, third, 2_000);
    sites.runFor(PROMISE);
    assertThat(stale()).containsExactly(second, third);

    try (LogLines log = LogLines.ofThisThread()) {
      nodes().get(4).crash(false);
      sites.runFor(Duration.ofSeconds(7));
      stays(() -> stale().isEmpty());

      assertThat(log.containing("isn't ready")).isEmpty();
      assertThat(log.containing("no longer"))
          .hasSize(2)
          .allMatch(line -> line.endsWith("the cluster needs it"));
    }
  }

  @Test
  @ResourceLock(LogLines.LOGGER)
  void a_late_follower_claims_no_recovery_when_the_others_become_as_slow() {
    start(3);
    write(first);
    slowDown(Fault.DISK, second, 3_000);
    sites.await("it is late", () -> stale().contains(second));

    try (LogLines log = LogLines.ofThisThread()) {
      nodes().forEach(node -> slowDown(Fault.DISK, node, 3_000));
      sites.runFor(LONG);

      assertThat(stale()).isEmpty();
      assertThat(log.containing("recovered")).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void all_nodes_stay_ready_if_a_majority_is_seconds_late(boolean leaderToo) {
    start(3);
    write(first);
    nodes().stream()
        .filter(node -> leaderToo || node != first)
        .forEach(node -> slowDown(Fault.DISK, node, 3_000));

    stays(() -> stale().isEmpty() && sites.term() == term);
  }

  @Test
  void a_few_slow_seconds_are_forgotten_although_no_write_follows() {
    start(3);
    slowDown(Fault.TABLES, first, 350);
    for (int i = 0; i < 16; i++) {
      sites.write(first, 10, () -> {});
      sites.runFor(SECOND.dividedBy(2));
    }
    nothingHappens();
  }

  @ParameterizedTest
  @CsvSource({"80,95,18", "80,80,80", "170,160,18", "150,150,1", "18,280,280", "1,600,600"})
  void sites_keep_their_leader_and_their_health(int toSecond, int toThird, int between) {
    start(
        3,
        () -> {
          connect(first, second, Line.of(toSecond, 20));
          connect(first, third, Line.of(toThird, 20));
          connect(second, third, Line.of(between, 20));
        });
    write(second);
    nothingHappens();
  }

  @Test
  void a_distant_observer_stays_ready_but_one_with_a_slow_disk_does_not() {
    start(3);
    SimulatedNode observer = sites.cluster().notInstalled().getFirst();
    observer.install(first.status().orElseThrow().membership());
    connect(observer, Line.of(900, 20));
    observer.start();
    sites.add(observer, true);
    write(first);
    sites.runFor(PROMISE);
    nothingHappens();

    slowDown(Fault.DISK, observer, 3_000);
    sites.runFor(PROMISE);
    assertThat(stale()).containsExactly(observer);
  }

  @ParameterizedTest
  @CsvSource({"4,131072", "400,1000"})
  void a_leader_whose_links_are_full_of_its_own_entries_stays(int writers, int bytes) {
    start(3, () -> sites.setLines(Line.of(10, 2)));
    for (int i = 0; i < writers; i++) {
      keepWriting(bytes);
    }
    stays(() -> sites.term() == term && warnings().isEmpty());
  }

  @ParameterizedTest
  @EnumSource(names = {"LINK", "PROCESS", "TABLES"})
  void a_leader_that_a_backup_slows_down_stays(Fault fault) {
    start(3);
    write(second);
    first.state().setBeingBackedUp(true);
    inject(fault, first);
    nothingHappens();
  }

  @ParameterizedTest
  @CsvSource({"3,false", "5,false", "3,true"})
  void leadership_comes_to_rest_if_leading_makes_every_node_slow(int voters, boolean oneIsSlow) {
    start(voters);
    nodes().forEach(node -> stutter(node, () -> node.isLeader() || oneIsSlow && node == third));

    sites.runFor(Duration.ofMinutes(5));
    assertThat(sites.term() - term).isBetween(1L, (long) voters);
    term = sites.term();
    stays(() -> sites.term() == term);
  }

  @Test
  void failed_transfers_become_rarer_because_each_holds_up_writes() {
    start(3);
    Set<Long> attempts = new HashSet<>();
    long[] seconds = {0};
    sites.setWire(
        message -> {
          if (message instanceof PeerMessage.TimeoutNow) {
            attempts.add(seconds[0] / 10);
            return new PeerMessage.CommitAdvanced(message.header(), 0);
          }
          return message;
        });
    inject(Fault.LINK, first);
    for (; seconds[0] < 180; seconds[0]++) {
      sites.runFor(SECOND);
    }

    assertThat(attempts).hasSizeBetween(2, 6);
  }

  @Test
  void a_slow_leader_stays_if_the_only_other_voter_is_slow_in_another_way() {
    start(3);
    write(first);
    third.crash(false);
    slowDown(Fault.TABLES, first, 350);
    slowDown(Fault.DISK, second, 350);
    stays(() -> sites.term() == term);
  }

  @ParameterizedTest
  @EnumSource(names = {"LINK", "TABLES"})
  void peers_that_report_no_delays_do_not_count_as_fast(Fault fault) {
    start(3);
    sites.setWire(SlowServerTest::withoutDelays);
    write(second);
    inject(fault, first);
    slowDown(Fault.DISK, third, 3_000);
    nothingHappens();
  }

  private static PeerMessage withoutDelays(PeerMessage message) {
    return message instanceof PeerMessage.Pong pong
        ? new PeerMessage.Pong(
            pong.header(),
            pong.pingSentNanos(),
            pong.appliedIndex(),
            pong.applyMillis(),
            pong.writeMillis(),
            Optional.empty())
        : message;
  }

  private void start(int voters) {
    start(voters, () -> {});
  }

  /** Starts the nodes on the given lines, and lets the first one lead. */
  private void start(int voters, Runnable connect) {
    sites = new Sites(world, 1, LOCAL, ConfigFactory.load().getConfig("dchat.raft"), voters, 1);
    first = nodes().get(0);
    second = nodes().get(1);
    third = nodes().get(2);
    connect.run();
    sites.settle();
    sites.runFor(SECOND.multipliedBy(5));
    transfer(Optional.of(first.id()));
    sites.runFor(SECOND.multipliedBy(10));
    assertThat(sites.leader()).isSameAs(first);
    term = sites.term();
  }

  /** Returns how long the transfer took. Without a name, it is that of a stopping leader. */
  private Duration transfer(Optional<NodeId> to) {
    long began = sites.cluster().simulation().nowNanos();
    this.<RaftActor.AdminReply>ask(
        sites.leader(), replyTo -> new RaftActor.TransferLeadership(to, replyTo));
    return Duration.ofNanos(sites.cluster().simulation().nowNanos() - began);
  }

  /** Ends in a quiet moment, in which all nodes have all entries. */
  private void writeForAWhile() {
    for (int seconds = 0; seconds < PROMISE.toSeconds(); seconds++) {
      sites.write(first, 10, () -> {});
      sites.runFor(SECOND);
    }
    sites.runFor(SECOND.multipliedBy(3));
  }

  private List<SimulatedNode> nodes() {
    return sites.cluster().nodes();
  }

  private void write(SimulatedNode node) {
    sites.startWriters(node, 2, SECOND);
  }

  private void keepWriting(int bytes) {
    sites.write(first, bytes, () -> keepWriting(bytes));
  }

  private Duration writeTime(SimulatedNode node) {
    boolean[] isAnswered = {false};
    sites.write(node, 10, () -> isAnswered[0] = true);
    return sites.await("an answer", () -> isAnswered[0]);
  }

  /** None of these is bad enough for a timeout. */
  private void inject(Fault fault, SimulatedNode node) {
    switch (fault) {
      case LINK -> connect(node, Line.of(300, 100));
      case PROCESS -> stutter(node, () -> true);
      case DISK, TABLES -> slowDown(fault, node, 350);
    }
  }

  private void recover() {
    faultsLast = false;
    sites.setLines(LOCAL);
    nodes().forEach(node -> node.disk().setSpeed(Disk.Speed.fast()));
  }

  private void slowDown(Fault fault, SimulatedNode node, int millis) {
    long nanos = millis * 1_000_000L;
    if (fault == Fault.DISK) {
      node.disk().setSpeed(new Disk.Speed(nanos - nanos / 10, nanos, 0, 0, 0));
    } else {
      node.lockTables();
      node.state().afterEachBatch(node::lockTables);
      unlockAfter(node, nanos);
    }
  }

  private void unlockAfter(SimulatedNode node, long nanos) {
    Simulation simulation = sites.cluster().simulation();
    if (!faultsLast) {
      node.state().afterEachBatch(() -> {});
      node.unlockTables();
    } else if (node.status().filter(now -> now.commitIndex() > now.appliedIndex()).isPresent()) {
      simulation.after(nanos, node::unlockTables);
      simulation.after(nanos + 1_000_000, () -> unlockAfter(node, nanos));
    } else {
      simulation.after(10_000_000, () -> unlockAfter(node, nanos));
    }
  }

  /** Lets the process run for 50 ms in every 250. */
  private void stutter(SimulatedNode node, BooleanSupplier when) {
    Simulation simulation = sites.cluster().simulation();
    if (faultsLast) {
      if (when.getAsBoolean()) {
        node.halt();
        simulation.after(200_000_000, node::resume);
      }
      simulation.after(250_000_000, () -> stutter(node, when));
    }
  }

  private void connect(SimulatedNode node, Line line) {
    nodes().forEach(other -> connect(node, other, line));
  }

  private void connect(SimulatedNode one, SimulatedNode other, Line line) {
    sites.cluster().network().setLine(one.id().value(), other.id().value(), line);
    sites.cluster().network().setLine(other.id().value(), one.id().value(), line);
  }

  private void nothingHappens() {
    stays(() -> sites.term() == term && stale().isEmpty() && warnings().isEmpty());
  }

  private void stays(BooleanSupplier condition) {
    for (int seconds = 0; seconds < LONG.toSeconds(); seconds++) {
      if (!condition.getAsBoolean()) {
        throw new AssertionError(
            "after %d s: term %d (was %d), stale: %s, warnings: %s"
                .formatted(
                    seconds,
                    sites.term(),
                    term,
                    stale().stream().map(SimulatedNode::id).toList(),
                    warnings()));
      }
      sites.runFor(SECOND);
    }
  }

  private List<SimulatedNode> stale() {
    return nodes().stream()
        .filter(node -> node.status().filter(RaftStatus::isStale).isPresent())
        .toList();
  }

  private List<String> warnings() {
    return nodes().stream()
        .filter(SimulatedNode::isUp)
        .map(node -> ask(node, RaftActor.GetClusterView::new))
        .flatMap(view -> view.warnings().stream())
        .map(Warning::text)
        .toList();
  }

  private <R> R ask(SimulatedNode node, Function<ActorRef<R>, RaftActor.Command> request) {
    List<R> replies = new ArrayList<>();
    new Requests(sites.cluster().simulation())
        .<RaftActor.Command, R>ask(
            node.raft().orElseThrow(),
            request::apply,
            LONG,
            reply -> reply.ifPresent(replies::add));
    sites.await("an answer", () -> !replies.isEmpty());
    return replies.getFirst();
  }
}
