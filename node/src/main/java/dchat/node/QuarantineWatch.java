package dchat.node;

import dchat.raft.Quarantines;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.remote.artery.QuarantinedEvent;

/**
 * Lifts Pekko's quarantines. On a very busy machine, Pekko may quarantine a healthy peer: a
 * handshake that takes too long looks like a broken connection.
 */
final class QuarantineWatch {
  static final String NAME = "quarantine-watch";

  private QuarantineWatch() {}

  static Behavior<QuarantinedEvent> create() {
    return Behaviors.setup(
        context -> {
          var system = context.getSystem();
          system
              .eventStream()
              .tell(new EventStream.Subscribe<>(QuarantinedEvent.class, context.getSelf()));
          return Behaviors.receiveMessage(
              event -> {
                Quarantines.lift(system, event.uniqueAddress());
                return Behaviors.same();
              });
        });
  }
}
