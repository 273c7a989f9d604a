package dchat.client.api.transport;

import dchat.client.api.ClientSettings;
import dchat.client.api.ClusterClient;
import dchat.client.api.Outcome;
import dchat.client.api.Reply;
import dchat.client.api.transport.RequestQueue.Lane;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One attempt of a {@link Delivery} in the terminal. It waits in its node's queue, and a late
 * message also goes to the standby, because a stream reveals a freeze slowly.
 */
final class QueuedAttempt {
  /** Enough for the election that follows if the late node is a frozen leader. */
  private static final int MAX_HEDGE_ATTEMPTS = 6;

  /** Sends the request to one node. */
  interface Sender {
    Answer send(URI node, Duration timeout) throws InterruptedException;
  }

  private final ClusterClient cluster;
  private final Home home;
  private final Request request;
  private final Sender sender;
  private final Function<URI, Duration> timeouts;
  private volatile boolean wasCopied;

  QueuedAttempt(
      ClusterClient cluster, Request request, Sender sender, Function<URI, Duration> timeouts) {
    this.cluster = cluster;
    this.home = cluster.home().orElseThrow();
    this.request = request;
    this.sender = sender;
    this.timeouts = timeouts;
  }

  /**
   * @param timeout applies to all nodes but the stream's
   * @param limit includes the time in the queue
   */
  Answer run(URI node, Duration timeout, Duration limit) throws InterruptedException {
    boolean isHome = home.node().equals(Optional.of(node));
    var lane = new Lane(Addresses.origin(node), request.is(Request.Trait.MESSAGE));
    CompletableFuture<Answer> answer = enqueue(lane, isHome ? Home.TIMEOUT : timeout);
    answer.completeOnTimeout(
        new Answer.Unknown("no answer in time"), limit.toMillis(), TimeUnit.MILLISECONDS);
    Optional<Thread> hedge =
        Optional.of(node)
            .filter(any -> isHome && lane.isForMessages())
            .map(late -> Thread.startVirtualThread(() -> hedge(late, answer)));
    try {
      return await(answer);
    } finally {
      hedge.ifPresent(Thread::interrupt);
    }
  }

  /** Returns whether a second copy may take effect, whatever the answer says. */
  boolean wasCopied() {
    return wasCopied;
  }

  private CompletableFuture<Answer> enqueue(Lane lane, Duration timeout) {
    URI node = lane.node();
    RequestQueue.Attempt attempt =
        () -> {
          Answer answer = sender.send(node, timeout);
          home.node().filter(node::equals).ifPresent(own -> home.answered(request, answer));
          return answer;
        };
    return home.queue.submit(lane, request, attempt);
  }

  private static Answer await(CompletableFuture<Answer> answer) throws InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } finally {
      answer.cancel(false);
    }
  }

  private void hedge(URI late, CompletableFuture<Answer> first) {
    ClientSettings settings = cluster.settings();
    var backoff = new Backoff(settings.firstPause(), settings.longestPause());
    try {
      Thread.sleep(RequestQueue.LATE);
      while (!home.hedges.tryNow()) {
        Thread.sleep(settings.firstPause());
      }
      URI standby = home.standbyFor(late);
      wasCopied = true;
      for (int i = 0; i < MAX_HEDGE_ATTEMPTS && !first.isDone(); i++) {
        boolean isOther = !standby.equals(late);
        Duration timeout =
            isOther && !cluster.addresses().isConnected(standby)
                ? timeouts.apply(standby)
                : Home.TIMEOUT;
        Answer second = await(enqueue(new Lane(standby, isOther), timeout));
        if (second instanceof Answer.Certain(Outcome.Done<Reply> done)) {
          home.hedges.reset();
          first.complete(second);
        }
        if (isOther && second instanceof Answer.NotThere) {
          // Behind a load balancer, the members' own URLs may be unreachable.
          standby = late;
        } else if (!(second instanceof Answer.Electing || second instanceof Answer.Unknown)) {
          return;
        }
        Thread.sleep(backoff.next());
      }
    } catch (InterruptedException e) {
      // The first copy has been answered.
    }
  }
}
