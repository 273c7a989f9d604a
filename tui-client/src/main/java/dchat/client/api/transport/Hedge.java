package dchat.client.api.transport;

import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Timings;
import dchat.client.api.transport.RequestQueue.Lane;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends copies of one late message, because a stream reveals a frozen node or a dead connection
 * only after seconds. Copies have the message's id, and ask for forwarding, since the leader may be
 * the node that hangs.
 */
final class Hedge {
  /** Enough for the election that follows if the late node is a frozen leader. */
  private static final int MAX_ATTEMPTS = 6;

  private final Transport transport;
  private final Home home;
  private final Request request;
  private final Sender sender;

  /** Outlasts an attempt, whose late answer may be only a redirect. */
  private final CompletableFuture<Answer> stored = new CompletableFuture<>();

  private volatile boolean hasCopied;

  Hedge(Transport transport, Home home, Request request, Sender sender) {
    this.transport = transport;
    this.home = home;
    this.request = request;
    this.sender = sender;
  }

  boolean hasCopied() {
    return hasCopied;
  }

  Optional<Answer> success() {
    return stored.isDone() ? Optional.of(stored.join()) : Optional.empty();
  }

  /** Returns an attempt's answer, or a copy's success. */
  Answer race(URI node, Leadership leadership, CompletableFuture<Answer> attempt)
      throws InterruptedException {
    boolean isHome = home.isAt(node);
    stored.thenAccept(
        copy -> {
          if (!attempt.isDone()) {
            home.hedges.reset();
            if (!isHome && leadership.isAt(node)) {
              leadership.cannotReach();
            }
            attempt.complete(copy);
          }
        });
    Thread copies =
        Thread.startVirtualThread(
            () -> {
              try {
                // An election is no reason to copy what the stream's own node is handling.
                awaitDelay(isHome ? new Leadership() : leadership, attempt);
                if (isHome) {
                  copyToStandby(node, attempt);
                } else {
                  copyToHome(attempt);
                }
              } catch (InterruptedException e) {
                // The attempt has ended.
              }
            });
    try {
      return RequestQueue.await(attempt);
    } finally {
      copies.interrupt();
    }
  }

  /** Waits until the attempt is late and a copy is allowed, or until that leader is replaced. */
  private void awaitDelay(Leadership watched, CompletableFuture<Answer> attempt)
      throws InterruptedException {
    long began = System.nanoTime();
    boolean isDeposed = watched.awaitEnd(Timings.HEDGE_DELAY);
    while (!isDeposed && !home.hedges.tryNow()) {
      isDeposed = watched.awaitEnd(transport.settings.firstPause());
    }
    hasCopied = true;
    // If the last copy didn't help either, the cluster is slow.
    if (!isDeposed && !home.hedges.isRepeating()) {
      Thread.startVirtualThread(() -> bypassDeadConnections(began, attempt));
    }
  }

  /** Whatever the stream's node answers, the delivery continues there instead of waiting. */
  private void copyToHome(CompletableFuture<Answer> attempt) throws InterruptedException {
    Optional<URI> own = home.node();
    if (own.isPresent()) {
      copy(new Lane(own.get(), true), Timings.REQUEST_TIMEOUT);
    }
    attempt.complete(new Answer.Unknown("hangs"));
  }

  private void copyToStandby(URI late, CompletableFuture<Answer> attempt)
      throws InterruptedException {
    ClientSettings settings = transport.settings;
    var backoff = new Backoff(settings.firstPause(), settings.longestPause());
    URI standby = home.standbyFor(late);
    for (int i = 0; i < MAX_ATTEMPTS && !attempt.isDone(); i++) {
      boolean isOther = !standby.equals(late);
      Duration timeout =
          isOther && !transport.addresses.isConnected(standby)
              ? sender.timeout(standby)
              : Timings.REQUEST_TIMEOUT;
      Answer answer = copy(new Lane(standby, isOther), timeout);
      if (isOther && answer instanceof Answer.NotThere) {
        // Behind a load balancer, the members' own URLs may be unreachable.
        standby = late;
      } else if (!(answer instanceof Answer.Electing || answer instanceof Answer.Unknown)) {
        return;
      }
      Thread.sleep(backoff.next());
    }
  }

  private Answer copy(Lane lane, Duration timeout) throws InterruptedException {
    return RequestQueue.await(
        home.submit(lane, request, () -> noted(sender.send(lane.node(), timeout, true))));
  }

  /** If the copy is late too, the network may have changed, or a balancer may have failed it. */
  private void bypassDeadConnections(long beganNanos, CompletableFuture<Answer> attempt) {
    try {
      Thread.sleep(Timings.LATE_REQUEST);
      Optional<URI> node = home.node();
      boolean mayHelp =
          node.filter(own -> home.isSilentSince(beganNanos) || home.standbyFor(own).equals(own))
              .isPresent();
      if (mayHelp && !attempt.isDone()) {
        noted(sender.forwardOnNewConnection(node.get(), Timings.REQUEST_TIMEOUT));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Answer noted(Answer copy) {
    if (copy instanceof Answer.Certain(Outcome.Done<Reply> _)) {
      stored.complete(copy);
    }
    return copy;
  }
}
