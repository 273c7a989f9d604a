package dchat.client.bench;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds nodes that may be killed. */
@FunctionalInterface
public interface Victims {
  /** One node. */
  interface Victim {
    String id();

    /** Kills the process, like a power failure. */
    void kill() throws InterruptedException;

    /** Sends SIGTERM, and waits until the process has exited. */
    void stop() throws IOException, InterruptedException;

    /** Starts the node again and waits until it is ready and has caught up. */
    void revive() throws IOException, InterruptedException;
  }

  /** Returns the node at that address, if it may be killed. */
  Optional<Victim> at(URI url);

  /**
   * What a node has used.
   *
   * @param cpu of all its processes, also the killed ones
   * @param residentBytes at the moment, if the system tells
   */
  record Usage(String node, Duration cpu, OptionalLong residentBytes) {
    Usage since(Usage before) {
      return new Usage(node, cpu.minus(before.cpu), residentBytes);
    }
  }

  /** Returns what each node has used so far, always in the same order. Empty if that is unknown. */
  default List<Usage> usage() {
    return List.of();
  }

  /** For clusters in which nothing may be killed. */
  static Victims none() {
    return url -> Optional.empty();
  }
}
