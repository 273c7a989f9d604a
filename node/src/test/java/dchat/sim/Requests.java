package dchat.sim;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends requests to actors and receives their replies in virtual time. Pekko's own ask pattern
 * completes on a thread of the common pool, which a simulated world must not use.
 */
final class Requests {
  private final Simulation simulation;

  Requests(Simulation simulation) {
    this.simulation = simulation;
  }

  /**
   * Sends a message that contains a reference for the reply.
   *
   * @param onReply called right after the step that sends the reply, or with an empty value after
   *     the timeout
   */
  <Q, A> void ask(
      ActorRef<Q> actor,
      Function<ActorRef<A>, Q> request,
      Duration timeout,
      Consumer<Optional<A>> onReply) {
    actor.tell(request.apply(new ReplyTo<>(timeout, onReply)));
  }

  /**
   * Ends with the reply or the timeout, whichever comes first. It isn't an actor, because starting
   * and stopping one costs as much as a commit.
   */
  private final class ReplyTo<A> implements ActorRef<A> {
    private static final long serialVersionUID = 1L;

    private final Consumer<Optional<A>> onReply;
    private final EventLoop.Timer timeout;

    private ReplyTo(Duration limit, Consumer<Optional<A>> onReply) {
      this.onReply = onReply;
      this.timeout = simulation.startTimer(limit.toNanos(), () -> onReply.accept(Optional.empty()));
    }

    @Override
    public void tell(A reply) {
      if (timeout.cancel()) {
        simulation.after(0, () -> onReply.accept(Optional.of(reply)));
      }
    }

    @Override
    public <U extends A> ActorRef<U> narrow() {
      return unsafeUpcast();
    }

    @SuppressWarnings("unchecked")
    @Override
    public <U> ActorRef<U> unsafeUpcast() {
      return (ActorRef<U>) this;
    }

    @Override
    public ActorPath path() {
      return simulation.world().pekko().deadLetters().path();
    }

    @Override
    public int compareTo(ActorRef<?> other) {
      return path().compareTo(other.path());
    }
  }
}
