package dchat.raft;

import java.time.Duration;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The randomised election timeout (paper, section 5.2). A leader sends thousands of messages a
 * second, so messages don't restart the timer. When it elapses, the replica checks whether a leader
 * has sent anything since, and if so lets the timer run on. What is drawn is a share of the range,
 * because the range may change while the timer runs.
 */
final class ElectionTimer extends AbstractMatchingBehavior<ElectionTimer.Command> {

  sealed interface Command {}

  /** Starts a new random timeout. */
  record Start(TimeoutRange range) implements Command {}

  /** Reports {@code share} again after {@code remaining}. */
  record RunOn(double share, Duration remaining) implements Command {}

  private record Elapsed(double share) implements Command {}

  static Behavior<Command> create(RandomGenerator random, ActorRef<RaftActor.Command> raft) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new ElectionTimer(context, random, timers, raft)));
  }

  private final RandomGenerator random;
  private final TimerScheduler<Command> timers;
  private final ActorRef<RaftActor.Command> raft;

  private ElectionTimer(
      ActorContext<Command> context,
      RandomGenerator random,
      TimerScheduler<Command> timers,
      ActorRef<RaftActor.Command> raft) {
    super(context);
    this.random = random;
    this.timers = timers;
    this.raft = raft;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Start(var range) -> {
        double share = random.nextDouble();
        run(share, range.at(share));
      }
      case RunOn(var share, var remaining) -> run(share, remaining);
      case Elapsed(var share) -> raft.tell(new RaftActor.ElectionTimeout(share));
    }
    return Behaviors.same();
  }

  private void run(double share, Duration remaining) {
    timers.startSingleTimer("election", new Elapsed(share), remaining);
  }
}
