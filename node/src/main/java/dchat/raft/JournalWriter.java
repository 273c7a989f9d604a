package dchat.raft;

import dchat.raft.log.Journal;
import dchat.raft.log.JournalEvent;
import dchat.raft.log.LogEntry;
import dchat.raft.log.PersistentState;
import dchat.storage.RootCause;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Writes to the {@link Journal} and notices when a write fails or hangs. {@link Recovering} then
 * reads the journal again. Used only by the {@link RaftActor}, on its thread.
 */
final class JournalWriter {
  /** After this many slow writes in a row, the disk itself is slow. */
  private static final int MAX_OUTRUN_WRITES = 10;

  private final ActorContext<RaftActor.Command> context;
  private final RaftActor.Setup setup;
  private final Replica replica;
  private final ActorRef<Journal.Reply> replyTo;
  private ActorRef<Journal.Command> journal;
  private int starts;

  /**
   * Whether the current journal has a write in progress. The next fields describe the last write.
   */
  private boolean writing;

  private int writtenEntries;
  private long writtenBytes;
  private long writeBegunNanos;

  /**
   * Ticks since the write began. Unlike the clock, they don't advance while the process is paused.
   */
  private int ticksWaited;

  /** Consecutive slow writes whose entries a majority stored much faster. */
  private int outrunWrites;

  /**
   * Whether the current journal must stop because its write hangs. It ends when the write returns.
   */
  private boolean givenUp;

  /**
   * @param replyTo forwards the journal's replies to the actor
   */
  JournalWriter(
      ActorContext<RaftActor.Command> context,
      RaftActor.Setup setup,
      Replica replica,
      ActorRef<Journal.Reply> replyTo) {
    this.context = context;
    this.setup = setup;
    this.replica = replica;
    this.replyTo = replyTo;
    this.journal = spawn();
  }

  /** Starts a new journal after a failure. */
  void restart() {
    journal = spawn();
  }

  private ActorRef<Journal.Command> spawn() {
    writing = false;
    givenUp = false;
    replica.diskHealth().slow(false);
    ActorRef<Journal.Command> started =
        context.spawn(
            Behaviors.supervise(setup.journal().apply(replyTo))
                .onFailure(SupervisorStrategy.stop().withLoggingEnabled(false)),
            "journal-" + ++starts,
            DispatcherSelector.fromConfig(setup.settings().journalDispatcher()));
    context.watch(started);
    return started;
  }

  /** Returns whether {@code ended} is the current journal rather than one that failed earlier. */
  boolean uses(ActorRef<Void> ended) {
    return ended.equals(journal);
  }

  /** Starts the next write, if there is something to write and no write in progress. */
  void write() {
    replica.persistent().nextWrite().ifPresent(this::write);
  }

  private void write(PersistentState.Write write) {
    writtenEntries = 0;
    writtenBytes = 0;
    for (JournalEvent event : write.events()) {
      if (event instanceof JournalEvent.Appended(var entries)) {
        writtenEntries += entries.size();
        writtenBytes += entries.stream().mapToLong(LogEntry::sizeBytes).sum();
      }
    }
    writeBegunNanos = replica.nanos();
    ticksWaited = 0;
    writing = true;
    journal.tell(new Journal.Write(write.number(), write.events()));
  }

  /** Returns whether a write is in progress. {@link #onTick} measures its duration. */
  boolean isWriting() {
    return writing && !givenUp;
  }

  /**
   * Records the completion of a write.
   *
   * @return whether more is durable than before; late completions from an earlier journal are
   *     ignored
   */
  boolean completed(long number, Role role) {
    Duration took = Duration.ofNanos(replica.nanos() - writeBegunNanos);
    boolean wasOutrun =
        took.compareTo(setup.settings().heartbeatInterval()) > 0 && role.isOutrun(took);
    if (!replica.persistent().completed(number)) {
      return false;
    }
    writing = false;
    outrunWrites = wasOutrun ? outrunWrites + 1 : 0;
    replica.diskHealth().slow(false);
    // A pause of the process says nothing about the disk.
    Duration ticked = setup.settings().heartbeatInterval().multipliedBy(ticksWaited + 1L);
    replica.diskHealth().writeTimeIs(Collections.min(List.of(took, ticked)));
    replica.delays().written(writtenBytes, replica.diskHealth().writeTime());
    setup.meter().journalWritten(writtenEntries, took.toNanos());
    return true;
  }

  /**
   * Treats a disk that doesn't respond as failed: this node can't answer its clients, so it must
   * not lead. The journal is read again if the write returns after all.
   *
   * @return the role to continue with
   */
  Role onTick(Role role) {
    if (!isWriting()) {
      return role;
    }
    RaftSettings settings = setup.settings();
    Duration before = settings.heartbeatInterval().multipliedBy(ticksWaited);
    Duration waited = settings.heartbeatInterval().multipliedBy(++ticksWaited);
    if (before.compareTo(replica.diskHealth().writeTime()) > 0) {
      replica.diskHealth().writeTimeIs(before);
    }
    Duration patience = settings.electionTimeoutMax();
    if (waited.dividedBy(patience) > before.dividedBy(patience)) {
      replica.diskHealth().slow(true);
      transferIfOutrun(role, waited);
    } else if (outrunWrites >= MAX_OUTRUN_WRITES) {
      // During a write, because only the voters with fast disks have its entries by now.
      transferIfOutrun(role, waited);
    }
    if (waited.compareTo(settings.journalWriteTimeout()) <= 0) {
      return role;
    }
    givenUp = true;
    context.stop(journal);
    return failed(RootCause.NO_ANSWER);
  }

  /** Called again after every election timeout, because a transfer can fail. */
  private void transferIfOutrun(Role role, Duration waited) {
    if (role.isOutrun(waited)) {
      context
          .getLog()
          .warn(
              "{} transfers leadership: its disk has been writing for {} ms, while a majority"
                  + " stored the same entries much faster",
              setup.self(),
              waited.toMillis());
      outrunWrites = 0;
      role.handOver();
    }
  }

  /**
   * The current journal has ended.
   *
   * @return the role to continue with
   */
  Role onEnded(Optional<Throwable> cause) {
    return failed(
        cause.map(RootCause::describe).orElse(givenUp ? RootCause.NO_ANSWER : "it stopped"));
  }

  /** The last write may or may not be on disk. Only reading the journal again can tell. */
  private Role failed(String reason) {
    replica.diskHealth().begin(DiskHealth.Kind.JOURNAL, reason);
    replica.leaderUnknown("the journal failed");
    return new Recovering(replica, "its journal failed");
  }
}
