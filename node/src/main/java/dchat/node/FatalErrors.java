package dchat.node;

import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.event.Logging;

/**
 * Turns a fatal error on a Pekko thread into a {@link Crash}. Pekko's handler can't be replaced,
 * but it publishes the error before it exits. Loaded through {@code pekko.extensions}.
 */
public final class FatalErrors extends AbstractExtensionId<Extension> {
  @Override
  public Extension createExtension(ExtendedActorSystem system) {
    system.eventStream().subscribe(new Subscriber(), Logging.Error.class);
    return new Extension() {};
  }

  /** Unlike an actor, this kind of logger runs on the thread that has failed. */
  private static final class Subscriber extends Logging.StandardOutLogger {
    /** With the same path, Pekko would mistake it for its own logger. */
    @Override
    public ActorPath path() {
      return super.path().child("fatal-errors");
    }

    /** Only the handler sets the marker. Errors that were caught and logged don't end the node. */
    @Override
    public void error(Logging.Error event) {
      if (event instanceof Logging.LogEventWithMarker marked
          && marked.marker().name().equals("SECURITY")
          && event.cause() instanceof Error error) {
        Crash.exit(Thread.currentThread(), error);
      }
    }
  }
}
