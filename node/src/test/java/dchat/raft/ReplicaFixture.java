package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.Findings;
import dchat.raft.log.Journal;
import dchat.raft.log.LogEntry;
import dchat.raft.log.RaftLog;
import dchat.raft.log.SnapshotMeta;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A real RaftActor named "self". The test simulates its peers "a" to "d" and its journal, completes
 * its writes, and advances its clock.
 */
public final class ReplicaFixture {
  public static final NodeId SELF = new NodeId("self");
  public static final NodeId A = new NodeId("a");
  public static final NodeId B = new NodeId("b");
  static final String CLUSTER = "test";
  static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);

  /** How long a test waits in real time. Other test classes share the cores. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  record Sent(NodeId to, PeerMessage message) {}

  /** The seed of the next replica, because a restarted node must use different random numbers. */
  private static final AtomicLong runs = new AtomicLong();

  /** Makes the journal fail like a full disk. */
  private static final Journal.Command CRASH = new Journal.Write(-1, List.of());

  private final ActorTestKit testKit;
  final ManualClock clock;
  final TestProbe<Sent> sent;
  final TestProbe<Journal.Command> journal;
  final AtomicReference<ActorRef<Journal.Reply>> journalReplies = new AtomicReference<>();
  final AtomicReference<ActorRef<Journal.Command>> journalActor = new AtomicReference<>();
  final AtomicReference<RaftStatus> status = new AtomicReference<>();
  final Set<NodeId> askedForData = ConcurrentHashMap.newKeySet();
  final Set<String> askedAt = ConcurrentHashMap.newKeySet();
  final Map<NodeId, PeerMessage.Ping> pings = new ConcurrentHashMap<>();
  final RecordingStateMachine stateMachine = new RecordingStateMachine();
  final RecordingMeter meter = new RecordingMeter();
  volatile long logLimit = Long.MAX_VALUE;
  volatile long reportedLogBytes;
  private final AtomicReference<Gate> busy = new AtomicReference<>();
  final Failpoints failpoints;
  final Membership membership;
  private final Optional<JoinPosition> joinPoint;
  private final String settingsOverrides;
  final ActorRef<RaftActor.Command> raft;

  /** Creates a replica in a cluster of three with these contents of its journal. */
  ReplicaFixture(
      ActorTestKit testKit, ManualClock clock, long term, NodeId votedFor, LogEntry... log) {
    this(testKit, clock, membershipOf(SELF, A, B), term, votedFor, log);
  }

  ReplicaFixture(
      ActorTestKit testKit,
      ManualClock clock,
      Membership membership,
      long term,
      NodeId votedFor,
      LogEntry... log) {
    this(testKit, clock, membership, new Failpoints());
    recoverFrom(term, votedFor, log);
  }

  /** Creates a replica whose journal hasn't been read yet. */
  ReplicaFixture(
      ActorTestKit testKit, ManualClock clock, Membership membership, Failpoints failpoints) {
    this(testKit, clock, membership, Optional.empty(), failpoints);
  }

  ReplicaFixture(
      ActorTestKit testKit,
      ManualClock clock,
      Membership membership,
      Optional<JoinPosition> joinPoint,
      Failpoints failpoints) {
    this(testKit, clock, membership, joinPoint, failpoints, "");
  }

  /**
   * @param settingsOverrides overrides the defaults of {@code dchat.raft}, as HOCON
   */
  ReplicaFixture(
      ActorTestKit testKit,
      ManualClock clock,
      Membership membership,
      Optional<JoinPosition> joinPoint,
      Failpoints failpoints,
      String settingsOverrides) {
    this.settingsOverrides = settingsOverrides;
    this.testKit = testKit;
    this.clock = clock;
    this.membership = membership;
    this.joinPoint = joinPoint;
    this.failpoints = failpoints;
    sent = testKit.createTestProbe();
    journal = testKit.createTestProbe();
    raft = testKit.spawn(RaftActor.create(setup()));
    awaitStatus(s -> journalReplies.get() != null);
  }

  /** Reports the journal's contents to the replica and waits until it has recovered. */
  void recoverFrom(long term, NodeId votedFor, LogEntry... log) {
    reportRecovered(term, votedFor, log);
    awaitStatus(s -> s.role() == RaftStatus.Role.FOLLOWER);
  }

  /** Recovers the replica after a failure of its journal, and completes its test write. */
  void recoverAgainFrom(long term, NodeId votedFor, LogEntry... log) {
    restartJournal();
    reportRecovered(term, votedFor, log);
    makeDurable();
    awaitStatus(s -> s.role() == RaftStatus.Role.FOLLOWER);
  }

  /** Advances the clock until the replica opens its failed journal again. */
  void restartJournal() {
    journalActor.set(null);
    awaitStatus(
        status -> {
          if (journalActor.get() == null) {
            clock.advance(settings().recoveryBackoff());
          }
          return journalActor.get() != null;
        });
  }

  void reportRecovered(long term, NodeId votedFor, LogEntry... log) {
    reportRecovered(Findings.NONE, term, votedFor, log);
  }

  void reportRecovered(Findings findings, long term, NodeId votedFor, LogEntry... log) {
    RaftLog recovered = new RaftLog(membership);
    recovered.append(List.of(log));
    journalReplies
        .get()
        .tell(new Journal.Recovered(term, Optional.ofNullable(votedFor), recovered, findings));
  }

  RaftSettings settings() {
    return RaftSettings.from(
        ConfigFactory.parseString(settingsOverrides)
            .withFallback(ConfigFactory.load().getConfig("dchat.raft")));
  }

  private RaftActor.Setup setup() {
    return new RaftActor.Setup(
        settings(),
        SELF,
        CLUSTER,
        "disk-of-self",
        "data",
        "self:1",
        "http://self",
        Map.of(),
        membership,
        joinPoint,
        replyTo -> {
          journalReplies.set(replyTo);
          return Behaviors.setup(
              context -> {
                journalActor.set(context.getSelf());
                return Behaviors.receiveMessage(
                    command -> {
                      if (command == CRASH) {
                        throw new Failpoints.DiskError();
                      }
                      journal.ref().tell(command);
                      return Behaviors.same();
                    });
              });
        },
        new FaultyStateMachine(stateMachine, failpoints),
        this::onSend,
        clock,
        new AgreedClock(() -> Instant.ofEpochMilli(1_000), clock),
        new Random(runs.incrementAndGet()),
        status::set,
        meter,
        new LogSpace() {
          @Override
          public void use(long bytes) {
            reportedLogBytes = bytes;
          }

          @Override
          public long limit() {
            return logLimit;
          }
        });
  }

  private void onSend(Member to, PeerMessage message) {
    if (message instanceof PeerMessage.ReadIndexRequest question && question.requestId() == 0) {
      // A replica without data asks this at its start.
      askedForData.add(to.id());
      askedAt.add(to.raftAddress());
      return;
    }
    if (message instanceof PeerMessage.Ping ping) {
      pings.put(to.id(), ping);
      return;
    }
    sent.ref().tell(new Sent(to.id(), message));
    if (message instanceof PeerMessage.PreVoteReply) {
      Gate gate = busy.getAndSet(null);
      if (gate != null) {
        gate.hold();
      }
    }
  }

  /** Runs the action while the replica's thread is busy with a message. */
  void whileBusy(Runnable action) {
    Gate gate = new Gate(new CountDownLatch(1), new CountDownLatch(1));
    busy.set(gate);
    preVoteRequest(B, 0, 0, 0);
    gate.awaitHeld();
    action.run();
    gate.released().countDown();
  }

  private record Gate(CountDownLatch held, CountDownLatch released) {
    void hold() {
      held.countDown();
      await(released);
    }

    void awaitHeld() {
      await(held);
    }

    private static void await(CountDownLatch latch) {
      try {
        assertThat(latch.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  public static Membership membershipOf(NodeId... ids) {
    return new Membership(
        Arrays.stream(ids)
            .map(id -> Member.voter(id, id + ":1").withClientUrl("http://" + id))
            .toList());
  }

  public static LogEntry entry(long index, long term) {
    return entry(index, term, "i" + index + "t" + term);
  }

  public static LogEntry entry(long index, long term, String command) {
    return new LogEntry(
        index, term, 0, LogEntry.Kind.COMMAND, command.getBytes(StandardCharsets.UTF_8));
  }

  public void awaitStatus(Predicate<RaftStatus> condition) {
    testKit
        .createTestProbe()
        .awaitAssert(
            PATIENCE,
            Duration.ofMillis(2),
            () -> {
              assertThat(status.get()).isNotNull();
              assertThat(condition.test(status.get())).as("status %s", status.get()).isTrue();
              return null;
            });
  }

  /** Returns the next write that the replica sends to its journal. */
  Journal.Write expectWrite() {
    return journal.expectMessageClass(Journal.Write.class);
  }

  void durable(Journal.Write write) {
    journalReplies.get().tell(new Journal.Durable(write.number()));
  }

  void failJournal() {
    journalActor.get().tell(CRASH);
  }

  /** Completes the next write. */
  public Journal.Write makeDurable() {
    Journal.Write write = expectWrite();
    durable(write);
    return write;
  }

  /** Returns the next message of this type to this node. Skips all other messages. */
  public <M extends PeerMessage> M expect(Class<M> type, NodeId to) {
    return type.cast(
        sent.fishForMessage(
                PATIENCE,
                s ->
                    type.isInstance(s.message()) && s.to().equals(to)
                        ? FishingOutcomes.complete()
                        : FishingOutcomes.continueAndIgnore())
            .getLast()
            .message());
  }

  /**
   * Waits until the replica has handled all messages, and checks that it has sent none of this
   * type.
   */
  public void expectNone(Class<? extends PeerMessage> type) {
    settle();
    Sent marker =
        new Sent(
            SELF,
            new PeerMessage.VoteReply(
                new PeerMessage.Header(
                    "marker",
                    SELF,
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()),
                false));
    sent.ref().tell(marker);
    for (Sent next = sent.receiveMessage(); next != marker; next = sent.receiveMessage()) {
      assertThat(next.message()).isNotInstanceOf(type);
    }
  }

  /** Waits until the replica has handled all messages and their consequences. */
  public RaftActor.ClusterView settle() {
    askView();
    // Results are flushed after the first request, so a second one is needed.
    return askView();
  }

  private RaftActor.ClusterView askView() {
    TestProbe<RaftActor.ClusterView> probe = testKit.createTestProbe();
    raft.tell(new RaftActor.GetClusterView(probe.ref()));
    return probe.receiveMessage();
  }

  /** Waits until the replica's actor has failed. */
  void expectStopped() {
    testKit.createTestProbe().expectTerminated(raft);
  }

  /** Describes a peer as nodes before 0.3.0 do. */
  static PeerMessage.Header header(NodeId from, long term) {
    return new PeerMessage.Header(
        CLUSTER,
        from,
        term,
        Optional.of(from + ":1"),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  void tell(PeerMessage message) {
    raft.tell(message);
  }

  public void preVoteRequest(NodeId from, long electionTerm, long lastIndex, long lastTerm) {
    tell(
        new PeerMessage.PreVoteRequest(
            header(from, electionTerm - 1), electionTerm, lastIndex, lastTerm));
  }

  public void voteRequest(NodeId from, long term, long lastIndex, long lastTerm) {
    tell(new PeerMessage.VoteRequest(header(from, term), lastIndex, lastTerm, false));
  }

  void voteRequestOfTransfer(NodeId from, long term, long lastIndex, long lastTerm) {
    tell(new PeerMessage.VoteRequest(header(from, term), lastIndex, lastTerm, true));
  }

  void voteReply(NodeId from, long term, boolean granted) {
    tell(new PeerMessage.VoteReply(header(from, term), granted));
  }

  public void appendEntries(
      NodeId leader, long term, long prevIndex, long prevTerm, long commit, LogEntry... entries) {
    tell(
        new PeerMessage.AppendEntries(
            header(leader, term),
            prevIndex,
            prevTerm,
            0,
            List.of(entries),
            0,
            commit,
            0,
            "http://" + leader,
            0,
            Optional.empty()));
  }

  /** Reports that the leader's process seems to have ended. */
  void leaderEnded(NodeId leader, long term) {
    raft.tell(new RaftActor.LeaderEnded(leader, term));
  }

  void commitAdvanced(NodeId leader, long term, long commit) {
    tell(new PeerMessage.CommitAdvanced(header(leader, term), commit));
  }

  void accepted(NodeId from, long term, long matchIndex) {
    accepted(from, term, matchIndex, 0);
  }

  void accepted(NodeId from, long term, long matchIndex, long readRound) {
    accepted(from, term, matchIndex, readRound, 0);
  }

  void accepted(NodeId from, long term, long matchIndex, long readRound, int commandFormat) {
    tell(
        new PeerMessage.AppendAccepted(
            header(from, term),
            matchIndex,
            matchIndex,
            readRound,
            "http://" + from,
            commandFormat));
  }

  /** Returns the chunks of leader A's snapshot up to this entry. */
  List<PeerMessage.InstallSnapshot> snapshotFromA(long lastIndex, long term) {
    RecordingStateMachine leaderState = new RecordingStateMachine();
    for (long index = 1; index <= lastIndex; index++) {
      leaderState.apply(List.of(entry(index, term)));
    }
    List<PeerMessage.InstallSnapshot> chunks = new ArrayList<>();
    try (StateMachine.SnapshotReader snapshot = leaderState.openSnapshot()) {
      var next = snapshot.nextChunk(Integer.MAX_VALUE);
      while (next.isPresent()) {
        byte[] data = next.get();
        next = snapshot.nextChunk(Integer.MAX_VALUE);
        chunks.add(
            new PeerMessage.InstallSnapshot(
                header(A, term),
                new SnapshotMeta(lastIndex, term, 0, membership, 0),
                1,
                chunks.size(),
                data,
                next.isEmpty(),
                "http://a"));
      }
    }
    return chunks;
  }

  /** Lets the election timeout pass. */
  public void timeout() {
    advance(ELECTION_TIMEOUT);
  }

  /** Lets time pass, and waits until the replica has what its election timer says about it. */
  void advance(Duration time) {
    settle();
    awaitTimer();
    clock.advance(time);
    awaitTimer();
  }

  /** An actor answers this question after all messages before it. */
  private void awaitTimer() {
    Adapter.toClassic(testKit.system())
        .actorSelection(raft.path().child("election-timer"))
        .resolveOne(Duration.ofSeconds(10))
        // A replica that has stopped has none.
        .exceptionally(missing -> null)
        .toCompletableFuture()
        .join();
  }

  /**
   * Lets election timeouts pass until the replica campaigns. One isn't enough if the clock moved
   * while the timer was starting again.
   */
  void awaitCampaign() {
    awaitStatus(
        status -> {
          if (status.role() == RaftStatus.Role.FOLLOWER) {
            timeout();
          }
          return status.role() == RaftStatus.Role.PRE_CANDIDATE;
        });
  }

  /** Makes the replica campaign. Its own vote is durable, and no other vote has arrived. */
  void becomeCandidate() {
    timeout();
    PeerMessage.PreVoteRequest request = expect(PeerMessage.PreVoteRequest.class, A);
    tell(new PeerMessage.PreVoteReply(header(A, request.term()), request.electionTerm(), true));
    makeDurable();
    expect(PeerMessage.VoteRequest.class, A);
  }

  /** Makes the replica leader with A's vote. Its no-op isn't durable yet. */
  long becomeLeader() {
    becomeCandidate();
    long term = settle().status().term();
    voteReply(A, term, true);
    awaitStatus(RaftStatus::isLeader);
    return term;
  }

  TestProbe<RaftActor.ProposeReply> propose(String command) {
    TestProbe<RaftActor.ProposeReply> probe = testKit.createTestProbe();
    raft.tell(new RaftActor.Propose(command.getBytes(StandardCharsets.UTF_8), false, probe.ref()));
    return probe;
  }

  /** Proposes a command that a follower forwards to its leader. */
  TestProbe<RaftActor.ProposeReply> forward(String command) {
    TestProbe<RaftActor.ProposeReply> probe = testKit.createTestProbe();
    raft.tell(new RaftActor.Propose(command.getBytes(StandardCharsets.UTF_8), true, probe.ref()));
    return probe;
  }

  /** Proposes several commands at once, which a follower forwards to its leader. */
  TestProbe<RaftActor.ProposeAllReply> forwardAll(String... commands) {
    TestProbe<RaftActor.ProposeAllReply> probe = testKit.createTestProbe();
    List<byte[]> bytes =
        Stream.of(commands).map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
    raft.tell(new RaftActor.ProposeAll(bytes, true, probe.ref()));
    return probe;
  }

  TestProbe<RaftActor.ReadReply> read() {
    TestProbe<RaftActor.ReadReply> probe = testKit.createTestProbe();
    raft.tell(new RaftActor.ReadIndex(probe.ref()));
    return probe;
  }

  TestProbe<RaftActor.ReadReply> awaitApplied(long index) {
    TestProbe<RaftActor.ReadReply> probe = testKit.createTestProbe();
    raft.tell(new RaftActor.AwaitApplied(index, probe.ref()));
    return probe;
  }

  TestProbe<RaftActor.AdminReply> addMember(NodeId id, boolean withoutData) {
    return add(id, id + ":1", false, withoutData);
  }

  TestProbe<RaftActor.AdminReply> addObserver(NodeId id, String address) {
    return add(id, address, true, true);
  }

  private TestProbe<RaftActor.AdminReply> add(
      NodeId id, String address, boolean observer, boolean withoutData) {
    TestProbe<RaftActor.AdminReply> probe = testKit.createTestProbe();
    raft.tell(
        new RaftActor.AddMember(
            id, address, Optional.of("http://" + id), observer, withoutData, probe.ref()));
    return probe;
  }

  TestProbe<RaftActor.AdminReply> removeMember(NodeId id) {
    TestProbe<RaftActor.AdminReply> probe = testKit.createTestProbe();
    raft.tell(new RaftActor.RemoveMember(id, probe.ref()));
    return probe;
  }

  TestProbe<RaftActor.AdminReply> transferTo(NodeId to) {
    TestProbe<RaftActor.AdminReply> probe = testKit.createTestProbe();
    raft.tell(new RaftActor.TransferLeadership(Optional.ofNullable(to), probe.ref()));
    return probe;
  }

  TestProbe<SnapshotSender.Command> snapshotSenderProbe() {
    return testKit.createTestProbe();
  }

  /** Makes the replica leader and commits and applies its no-op. Returns the term. */
  long becomeLeaderWithCommit() {
    long term = becomeLeader();
    makeDurable();
    long noOp = settle().status().lastLogIndex();
    accepted(A, term, noOp);
    awaitStatus(s -> s.appliedIndex() == noOp);
    return term;
  }

  /** Commits another command on this replica and A. */
  long commitAnother(long term) {
    propose("another");
    makeDurable();
    long index = settle().status().lastLogIndex();
    accepted(A, term, index);
    awaitStatus(s -> s.commitIndex() == index);
    return index;
  }

  /** Returns the next AppendEntries to that peer with this entry. */
  PeerMessage.AppendEntries expectEntry(NodeId to, long index) {
    PeerMessage.AppendEntries append = expect(PeerMessage.AppendEntries.class, to);
    while (append.entries().stream().noneMatch(entry -> entry.index() == index)) {
      append = expect(PeerMessage.AppendEntries.class, to);
    }
    return append;
  }

  /** Returns the next AppendEntries to that peer with at least this read round. */
  PeerMessage.AppendEntries expectRound(NodeId to, long round) {
    PeerMessage.AppendEntries append = expect(PeerMessage.AppendEntries.class, to);
    while (append.readRound() < round) {
      append = expect(PeerMessage.AppendEntries.class, to);
    }
    return append;
  }

  /** Waits until the replica has stopped by itself. */
  void awaitStopped() {
    testKit.createTestProbe().expectTerminated(raft, PATIENCE);
  }

  void stop() {
    failpoints.disarm();
    testKit.stop(raft);
  }
}
