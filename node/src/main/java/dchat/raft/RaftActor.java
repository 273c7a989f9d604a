package dchat.raft;

import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.Timing;
import dchat.raft.cluster.Warning;
import dchat.raft.log.Journal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Runs consensus for one replica. Passes each message to the current role, which returns the role
 * to continue with. Afterwards it flushes the results: a write to the journal, entries to apply, a
 * new status.
 *
 * <p>This isn't a persistent actor, because those don't handle messages while they write: with a
 * slow disk, heartbeats would stop and the node would look dead.
 */
public final class RaftActor extends AbstractMatchingBehavior<RaftActor.Command> {

  /** A larger command is refused. With its message's other fields, it has to fit into 256 KiB. */
  public static final int MAX_COMMAND_BYTES = 240 * 1024;

  /** All messages of a RaftActor. */
  public sealed interface Command permits PeerMessage, Request, Internal {}

  /** Requests from the rest of the node. */
  public sealed interface Request extends Command {}

  /**
   * Requests that a command be committed.
   *
   * @param command encoded for the {@link StateMachine}
   * @param forward whether a follower forwards it to the leader, or answers {@link NotLeader}
   */
  public record Propose(byte[] command, boolean forward, ActorRef<ProposeReply> replyTo)
      implements Request {}

  /**
   * Requests that several commands be committed in this order. As long as this node leads, no other
   * command comes between them. Each has its own outcome.
   *
   * @param forward as in {@link Propose}
   */
  public record ProposeAll(
      List<byte[]> commands, boolean forward, ActorRef<ProposeAllReply> replyTo)
      implements Request {}

  /** The outcomes of a {@link ProposeAll}, in the same order. */
  public record ProposeAllReply(List<ProposeReply> replies) {}

  /** Requests the members and how far each has replicated the log. */
  public record GetClusterView(ActorRef<ClusterView> replyTo) implements Request {}

  /**
   * Asks when a read of this node's state is linearizable: as fresh as anything acknowledged before
   * this message.
   */
  public record ReadIndex(ActorRef<ReadReply> replyTo) implements Request {}

  /** Asks when this node has applied {@code index}. */
  public record AwaitApplied(long index, ActorRef<ReadReply> replyTo) implements Request {}

  /**
   * Asks the leader to transfer its leadership.
   *
   * @param to the successor; if empty, the most up-to-date voter, and of those a fast one
   */
  public record TransferLeadership(Optional<NodeId> to, ActorRef<AdminReply> replyTo)
      implements Request {}

  /**
   * Requests a new member. It starts as a learner and becomes a voter when it has caught up, or it
   * stays an observer.
   *
   * @param withoutData whether the node itself reports that its journal is empty
   */
  public record AddMember(
      NodeId id,
      String raftAddress,
      Optional<String> clientUrl,
      boolean observer,
      boolean withoutData,
      ActorRef<AdminReply> replyTo)
      implements Request {}

  /** Requests the removal of a member, which may be the leader itself. */
  public record RemoveMember(NodeId id, ActorRef<AdminReply> replyTo) implements Request {}

  /**
   * Requests that the cluster continue without this node's data. The node takes part as before
   * until it is {@link Member#retired}. Answered at once, with {@link Done} if that is committed;
   * repeat it until then.
   */
  public record Retire(ActorRef<AdminReply> replyTo) implements Request {}

  /**
   * Requests that the first entry be compacted, so that peers without data get a snapshot from this
   * node instead of its whole log.
   */
  public record DiscardLogStart() implements Request {}

  /** Whether a read may continue. */
  public sealed interface ReadReply {}

  /** The state is fresh enough. Read now. */
  public record ReadReady(long appliedIndex) implements ReadReply {}

  /** The read can't be as fresh as requested. */
  public record ReadRefused(ReadRefusal why, String reason) implements ReadReply {}

  /** Why a read can't continue. */
  public enum ReadRefusal {
    /** No leader with a majority has confirmed from which index on the read is fresh. */
    NOT_CONFIRMED,
    /** This node hasn't applied that index in time. */
    BEHIND
  }

  /** The outcome of a change to the cluster itself. */
  public sealed interface AdminReply {}

  /**
   * The change is in effect, perhaps since before the request.
   *
   * @param leader the new leader, after a transfer
   */
  public record Done(String what, Optional<NodeId> leader) implements AdminReply {
    /** The text for an {@link AddMember} that has changed nothing. */
    public static final String ALREADY_MEMBER = "is already a member";
  }

  /** It wasn't done. */
  public record Refused(Refusal why, String reason) implements AdminReply {}

  /** Why a change to the cluster wasn't made. */
  public enum Refusal {
    /** Another change has to commit first. Safe to try again. */
    CHANGE_UNDER_WAY,
    MEMBER_EXISTS,
    LAST_VOTER,
    /** Only voters can lead. */
    NOT_A_VOTER,
    TRANSFER_FAILED,
    /** The change was started and may or may not take effect. */
    OUTCOME_UNKNOWN
  }

  /** The outcome of a proposal. */
  public sealed interface ProposeReply {}

  /**
   * Committed and applied on this node (or on the leader, if it was forwarded).
   *
   * @param result the state machine's result
   */
  public record Committed(long index, byte[] result) implements ProposeReply {}

  /** Not proposed, because this node isn't the leader. Safe to send again, here or elsewhere. */
  public record NotLeader(Optional<Member> leader) implements ProposeReply, AdminReply {}

  /**
   * Not proposed, because too many commands are in flight, a member is catching up, or this one
   * exceeds {@link #MAX_COMMAND_BYTES}. Safe to send again.
   */
  public record Overloaded(String reason) implements ProposeReply {}

  /**
   * Not proposed, because a member can't apply this kind of command yet. Safe to send again when
   * all members have been upgraded.
   */
  public record UpgradeUnderWay(String reason) implements ProposeReply {}

  /** Proposed, but this node no longer learns whether it is committed. */
  public record OutcomeUnknown(String reason) implements ProposeReply {}

  /**
   * The cluster as this node sees it.
   *
   * @param peers what the leader knows about each other member; empty on other nodes
   * @param warnings what needs an administrator's attention
   * @param timing empty if consensus didn't answer
   */
  public record ClusterView(
      RaftStatus status,
      List<PeerProgress> peers,
      List<Warning> warnings,
      Optional<Timing> timing) {

    /** A view without warnings and timing. */
    public ClusterView(RaftStatus status, List<PeerProgress> peers) {
      this(status, peers, List.of(), Optional.empty());
    }
  }

  /**
   * How far a peer has replicated the log, as far as its leader knows.
   *
   * @param matchIndex the index up to which the peer's log is known to be durable
   * @param lastContactMillis milliseconds since its last answer in this term; empty if there was
   *     none
   */
  public record PeerProgress(NodeId id, long matchIndex, Optional<Long> lastContactMillis) {}

  /** Messages from this actor's children and timers. */
  sealed interface Internal extends Command
      permits Applier.Report,
          Replicator.DescribeSnapshot,
          Replicator.Failed,
          ElectionTimeout,
          LeaderEnded,
          FromJournal,
          Reminder {}

  /** The timeout at this share of its range has passed, unless the timer was restarted since. */
  record ElectionTimeout(double share) implements Internal {}

  /** The process of that term's leader seems to have ended. */
  record LeaderEnded(NodeId leader, long term) implements Internal {}

  private record FromJournal(Journal.Reply reply) implements Internal {}

  private enum Reminder implements Internal {
    TICK,
    RESTART_JOURNAL,
    /** Arrives after all messages that were waiting when it was sent. */
    FLUSH,
    BATCHING_DELAY_OVER
  }

  /**
   * The parts of one replica.
   *
   * @param disk random, made together with the data folder; a node that returns without its data
   *     has another one
   * @param dataFolder names the data in messages for administrators
   * @param raftAddress where peers reach this node, {@code host:port}
   * @param clientUrl where clients reach this node
   * @param configuredAddresses where the configuration says that other nodes are; used for members
   *     that aren't heard from the log's address
   * @param bootstrap the members before the log contains any
   * @param joinPoint for a node that joined a running cluster without data
   * @param journal creates the journal, which replies to the given reference
   * @param monotonicNanos a clock that never jumps, in nanoseconds
   * @param clock for the time of entries
   * @param onStatus receives every change of status, on the actor's thread
   * @param meter receives durations
   */
  public record Setup(
      RaftSettings settings,
      NodeId self,
      String cluster,
      String disk,
      String dataFolder,
      String raftAddress,
      String clientUrl,
      Map<NodeId, String> configuredAddresses,
      Membership bootstrap,
      Optional<JoinPosition> joinPoint,
      Function<ActorRef<Journal.Reply>, Behavior<Journal.Command>> journal,
      StateMachine stateMachine,
      PeerTransport transport,
      LongSupplier monotonicNanos,
      AgreedClock clock,
      RandomGenerator random,
      Consumer<RaftStatus> onStatus,
      RaftMeter meter,
      LogSpace logSpace) {}

  public static Behavior<Command> create(Setup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new RaftActor(context, timers, setup)));
  }

  private final Setup setup;
  private final TimerScheduler<Command> timers;
  private final Replica replica;
  private final OtherChats otherChats;
  private final Copies copies;
  private final NoLeaderWarning noLeaderWarning;
  private final JournalWriter journalWriter;
  private final ApplyScheduler applyScheduler;
  private final CatchUp catchUp = new CatchUp();
  private Role role;
  private Optional<RaftStatus> published = Optional.empty();
  private boolean flushing;
  private boolean delaying;

  private RaftActor(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
    super(context);
    context.setLoggerName(RaftActor.class);
    this.setup = setup;
    this.timers = timers;
    ActorRef<ElectionTimer.Command> electionTimer =
        context.spawn(
            ElectionTimer.create(setup.random(), context.getSelf()),
            "election-timer",
            DispatcherSelector.sameAsParent());
    ActorRef<Applier.Command> applier =
        context.spawn(
            Applier.create(
                setup.stateMachine(),
                setup.settings(),
                setup.monotonicNanos(),
                setup.meter(),
                context.getSelf()),
            "applier",
            DispatcherSelector.fromConfig(setup.settings().blockingDispatcher()));
    this.replica = new Replica(context, setup, electionTimer, applier);
    context.watch(applier);
    this.otherChats = new OtherChats(replica, setup.dataFolder(), context.getLog());
    this.copies = new Copies(replica, context.getLog());
    this.noLeaderWarning = new NoLeaderWarning(replica, context.getLog());
    this.role = new Recovering(replica, "reading its journal");
    ActorRef<Journal.Reply> replies = context.messageAdapter(Journal.Reply.class, FromJournal::new);
    this.journalWriter = new JournalWriter(context, setup, replica, replies);
    this.applyScheduler = new ApplyScheduler(replica, setup.stateMachine());
    tickIfNeeded();
    publishStatus();
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case PeerMessage message -> onPeerMessage(setup.transport().inCurrentForm(message));
      case Propose(var bytes, var forward, var replyTo) ->
          role.propose(bytes, forward, replyTo::tell);
      case ProposeAll(var commands, var forward, var replyTo) -> {
        var outcomes =
            new BatchReplies(
                commands.size(), replies -> replyTo.tell(new ProposeAllReply(replies)));
        for (int i = 0; i < commands.size(); i++) {
          role.propose(commands.get(i), forward, outcomes.of(i));
        }
      }
      case ReadIndex(var replyTo) -> role.onReadIndex(replyTo::tell);
      case AwaitApplied(var index, var replyTo) ->
          replica.appliedReads().await(index, replyTo::tell);
      case TransferLeadership request -> role.onTransfer(request);
      case AddMember request -> role.onAddMember(request);
      case RemoveMember request -> role.onRemoveMember(request);
      case Retire(var replyTo) -> replyTo.tell(role.retire());
      case DiscardLogStart() -> applyScheduler.discardLogStart(role);
      case FromJournal(Journal.Recovered contents) -> become(role.onJournalRead(contents));
      case FromJournal(Journal.Durable(var number)) -> {
        if (journalWriter.completed(number, role)) {
          replica.voting().sendDurableVote();
          become(role.onDurable());
        }
      }
      case Replicator.DescribeSnapshot request -> role.onDescribeSnapshot(request);
      case Replicator.Failed failure -> role.onReplicatorFailed(failure);
      case Applier.Report report -> become(applyScheduler.onReport(report, role));
      case ElectionTimeout(var share) -> {
        if (replica.isOver(share)) {
          become(role.onElectionTimeout());
        }
      }
      case LeaderEnded(var leader, var term) -> {
        if (term == replica.term() && replica.leader().equals(Optional.of(leader))) {
          become(role.onLeaderEnded());
        }
      }
      case Reminder.TICK -> {
        replica.delays().onTick();
        replica.onTick();
        become(journalWriter.onTick(role));
        become(role.onTick());
        replica.applyWatchdog().onTick(role);
        noLeaderWarning.onTick(role);
        replica.timeouts().onTick(role);
        if (!needsTicks()) {
          timers.cancel(Reminder.TICK);
        }
      }
      case Reminder.RESTART_JOURNAL -> journalWriter.restart();
      case GetClusterView(var replyTo) -> replyTo.tell(view());
      case Reminder.FLUSH -> flush();
      case Reminder.BATCHING_DELAY_OVER -> {
        delaying = false;
        role.sendHeldBack();
      }
    }
    applyScheduler.applyCommitted(role);
    flushSoon();
    delayForBatching();
    // Not on a tick, because an idle follower has none.
    otherChats.expireClaim();
    tickIfNeeded();
    publishStatus();
    return Behaviors.same();
  }

  /** An idle follower has hardly any ticks, because they would be most of the CPU time it uses. */
  private void tickIfNeeded() {
    if (!timers.isTimerActive(Reminder.TICK) && needsTicks()) {
      replica.delays().ticksBegan();
      timers.startTimerWithFixedDelay(Reminder.TICK, setup.settings().heartbeatInterval());
    }
  }

  private boolean needsTicks() {
    boolean followsLeader = role instanceof Follower && replica.leader().isPresent();
    return !followsLeader
        || replica.hasWaitingRequests()
        || journalWriter.isWriting()
        || replica.applyWatchdog().needsTicks()
        || replica.delays().needsTicks();
  }

  /**
   * Flushes the results of all waiting messages together. So many proposals share one write and one
   * AppendEntries per peer, while a single proposal isn't delayed.
   */
  private void flushSoon() {
    boolean due =
        role.hasToFlush()
            || replica.persistent().mayWrite()
            || replica.leaderRequests().hasCommandsToSend();
    if (due && !flushing) {
      flushing = true;
      getContext().getSelf().tell(Reminder.FLUSH);
    }
  }

  private void flush() {
    flushing = false;
    role.flush();
    replica.leaderRequests().sendCommands();
    journalWriter.write();
  }

  /** Delays work that no client is waiting for, because more may arrive and share its cost. */
  private void delayForBatching() {
    if (!delaying && (role.holdsBack() || applyScheduler.mayApply(role))) {
      delaying = true;
      timers.startSingleTimer(Reminder.BATCHING_DELAY_OVER, setup.settings().batchingDelay());
    }
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof Terminated terminated) {
      onTerminated(terminated);
    }
    return Behaviors.same();
  }

  private void onTerminated(Terminated terminated) {
    if (terminated.getRef().equals(replica.applier())) {
      // The applier survives disk failures, so it has a bug. Without an applier, this node can't
      // continue.
      throw new IllegalStateException("the applier failed", causeOf(terminated).orElse(null));
    }
    if (journalWriter.uses(terminated.getRef())) {
      onJournalEnded(causeOf(terminated));
    }
  }

  private void onJournalEnded(Optional<Throwable> cause) {
    become(journalWriter.onEnded(cause));
    timers.startSingleTimer(Reminder.RESTART_JOURNAL, setup.settings().recoveryBackoff());
    publishStatus();
  }

  private static Optional<Throwable> causeOf(Terminated terminated) {
    return terminated instanceof ChildFailed failed
        ? Optional.of(failed.getCause())
        : Optional.empty();
  }

  private void onPeerMessage(PeerMessage message) {
    boolean ofThisCluster = message.cluster().equals(setup.cluster());
    if (!ofThisCluster) {
      noLeaderWarning.onOtherCluster(message);
    }
    boolean ownEcho = message.from().equals(setup.self());
    if (ofThisCluster && !ownEcho && message instanceof PeerMessage.PingOrPong ping) {
      setup.transport().heard(message);
      noLeaderWarning.onPeerMessage(message);
      replica.timeouts().onPing(ping, role);
      return;
    }
    boolean ofThisChat = ofThisCluster && !ownEcho && !otherChats.isFromAnother(message);
    // Until the journal is read, the recorded addresses aren't known.
    if (ofThisChat
        && (role instanceof Recovering || copies.admit(message))
        && replica.versions().admit(message)) {
      setup.transport().heard(message);
      noLeaderWarning.onPeerMessage(message);
      become(role.onPeerMessage(message));
      replica.timeouts().onPeerMessage(message, role);
      if (replica.contradictionOf(message).isEmpty()) {
        catchUp.onPeerMessage(message);
      }
    }
  }

  // --- role and status

  private void become(Role next) {
    if (next != role) {
      role.leave();
      boolean worthLogging = next.name() != role.name();
      role = next;
      if (worthLogging) {
        getContext()
            .getLog()
            .info(
                "{} became {} for term {} ({})",
                setup.self(),
                next.name(),
                replica.term(),
                next.reason());
      }
    }
  }

  private ClusterView view() {
    RaftStatus status = status();
    String lateness = status.lateness().map(" "::concat).orElse("");
    List<Warning> warnings =
        Stream.of(
                copies.warnings().stream().map(Warning.Kind.COPY::of),
                replica.versions().refusal().map(Warning.Kind.VERSION::of).stream(),
                role.warnings().stream().map(Warning.Kind.UPGRADE::of),
                replica
                    .comparison()
                    .warning()
                    .map(text -> Warning.Kind.SLOW.of(text + lateness))
                    .stream())
            .flatMap(some -> some)
            .toList();
    return new ClusterView(
        status, role.progress(), warnings, Optional.of(replica.timeouts().timing()));
  }

  private RaftStatus status() {
    return new RaftStatus(
        setup.self(),
        role.name(),
        replica.term(),
        replica.leaderMember(),
        replica.log().lastIndex(),
        replica.commitIndex(),
        catchUp.committed(replica.heardCommitIndex()),
        replica.appliedIndex(),
        replica.directory().completedMembership(),
        replica.voting().isAdmitted(),
        replica.voting().isRemoved(),
        replica
            .diskHealth()
            .worst()
            .or(copies::trouble)
            .or(otherChats::trouble)
            .or(() -> replica.leader().isEmpty() ? replica.versions().refusal() : Optional.empty())
            .or(noLeaderWarning::trouble)
            .or(replica.standstill()::trouble),
        otherChats.hasWrongChat() ? RaftStatus.Progress.DIVERGED : progress(),
        noLeaderWarning.cause());
  }

  /** A slow leader isn't late, because all clients wait for it wherever they are. */
  private RaftStatus.Progress progress() {
    RaftStatus.Progress progress = catchUp.update(replica);
    boolean isLate = role instanceof Follower && replica.comparison().isLate();
    return isLate && !progress.isCatchingUp() ? RaftStatus.Progress.LATE : progress;
  }

  private void publishStatus() {
    RaftStatus now = status();
    replica.comparison().update(now);
    if (!published.equals(Optional.of(now))) {
      published = Optional.of(now);
      setup.onStatus().accept(now);
    }
  }
}
