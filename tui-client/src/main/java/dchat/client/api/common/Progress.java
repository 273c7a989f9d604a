package dchat.client.api.common;

import java.net.URI;
import java.time.Duration;

/** Why a command has no outcome yet. */
public sealed interface Progress {
  /** The command is being sent to {@code node}. */
  record Asking(URI node) implements Progress {}

  /** {@code node} isn't the leader and has redirected the command to {@code leader}. */
  record Redirected(URI node, URI leader) implements Progress {}

  /** The nodes are electing a leader; {@code left} is the rest of the budget. */
  record Electing(Duration waited, Duration left) implements Progress {}

  /**
   * The last attempt failed. The next follows after {@code pause}.
   *
   * @param mayBeCommitted whether the command may have been executed already
   */
  record Retrying(String reason, Duration pause, boolean mayBeCommitted) implements Progress {}
}
