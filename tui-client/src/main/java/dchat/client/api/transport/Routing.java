package dchat.client.api.transport;

import java.net.URI;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Decides where and how the attempts of one {@link Delivery} are sent. A command has no event
 * stream, and uses {@link ToLeader}. The terminal chat uses {@link ViaStream}.
 */
sealed interface Routing permits ToLeader, ViaStream {
  static Routing of(Transport transport, Request request, Sender sender) {
    return transport
        .home()
        .<Routing>map(home -> new ViaStream(transport, home, request, sender))
        .orElseGet(() -> new ToLeader(transport, request, sender));
  }

  /** Updates the nodes to try, before each attempt. Never leaves the round empty. */
  void plan(Deque<URI> round);

  /** Returns the nodes to ask once each, for a request that needs no leader. */
  List<URI> readers();

  /**
   * Makes one attempt.
   *
   * @param left of the delivery's time
   */
  Answer ask(URI node, Duration left) throws InterruptedException;

  /** Returns whether nodes are asked to forward the request instead of redirecting it. */
  boolean forwards();

  /** Asks nodes to forward the request, because redirects lead nowhere. */
  void askToForward();

  /** Returns whether to stop following redirects to a leader that couldn't be reached. */
  boolean givesUpOn(URI leader, String failure, Duration elapsed);

  void redirected(URI leader);

  /** Notes a failed attempt, and returns a node that is known to be better, if there is one. */
  Optional<URI> failed(URI node);

  /** Adjusts the next pause of the delivery's backoff. */
  Duration pause(Duration proposed, Duration elapsed);

  /** Returns whether a second copy may take effect, whatever the answers say. */
  boolean wasCopied();
}
