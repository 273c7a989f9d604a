package dchat.client.bench;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** Finds nodes that may be killed. */
@FunctionalInterface
public interface Victims {
  /** One node. */
  interface Victim {
    /** Kills the process, like a power failure. */
    void kill() throws InterruptedException;

    /** Starts the node again and waits until it is ready and has caught up. */
    void revive() throws IOException, InterruptedException;
  }

  /** Returns the node at that address, if it may be killed. */
  Optional<Victim> at(URI url);

  /** Returns the CPU time that the running nodes have used so far, if it is known. */
  default Optional<Duration> cpuTime() {
    return Optional.empty();
  }

  /** For clusters in which nothing may be killed. */
  static Victims none() {
    return url -> Optional.empty();
  }
}
