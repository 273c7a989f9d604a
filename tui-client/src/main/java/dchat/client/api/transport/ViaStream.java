package dchat.client.api.transport;

import dchat.client.api.common.Timings;
import dchat.client.api.transport.RequestQueue.Lane;
import java.net.URI;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Routes a request of the terminal chat. It starts at the stream's node, and a message goes
 * straight to the leader once a redirect has named it. Each attempt waits in its node's queue, and
 * a late message gets a {@link Hedge}.
 */
final class ViaStream implements Routing {
  private final Transport transport;
  private final Home home;
  private final Request request;
  private final Sender sender;
  private final boolean isMessage;
  private final Hedge hedge;

  /** The one for which the round was planned. */
  private Leadership leadership;

  ViaStream(Transport transport, Home home, Request request, Sender sender) {
    this.transport = transport;
    this.home = home;
    this.request = request;
    this.sender = sender;
    isMessage = request.is(Request.Trait.MESSAGE);
    hedge = new Hedge(transport, home, request, sender);
    leadership = home.leadership();
  }

  @Override
  public void plan(Deque<URI> round) {
    if (round.isEmpty() || leadership.hasEnded()) {
      leadership = home.leadership();
      Optional<URI> leader =
          home.node().isEmpty()
              ? transport.addresses.leader()
              : leadership.url().filter(any -> isMessage && !forwards());
      round.clear();
      Stream.concat(leader.stream(), nodes()).distinct().forEach(round::add);
    }
  }

  @Override
  public List<URI> readers() {
    if (!request.is(Request.Trait.OPTIONAL)) {
      return nodes().distinct().toList();
    }
    return home.node().filter(any -> !home.isBusy()).stream().toList();
  }

  private Stream<URI> nodes() {
    return Stream.concat(
        home.node().stream().flatMap(own -> Stream.of(own, home.standbyFor(own))),
        transport.addresses.all().stream());
  }

  @Override
  public Answer ask(URI node, Duration left) throws InterruptedException {
    if (hedge.success().isPresent()) {
      return hedge.success().get();
    }
    Duration timeout = sender.timeout(node, left);
    if (!request.isOrdinary()) {
      // Uploads and other long requests would block the queue.
      return sender.send(node, timeout, forwards());
    }
    boolean isHedged = isMessage && home.node().isPresent();
    boolean isRedirected = isHedged && !home.isAt(node) && leadership.isAt(node);
    // The stream tells when its node or the leader fails, so they get time to be slow.
    CompletableFuture<Answer> attempt =
        submit(node, home.isAt(node) || isRedirected ? Timings.REQUEST_TIMEOUT : timeout);
    Duration limit = Durations.longer(left, timeout).plus(Sender.LAST_CHANCE);
    attempt.completeOnTimeout(
        new Answer.Unknown("no answer in time"), limit.toMillis(), TimeUnit.MILLISECONDS);
    Answer answer = isHedged ? hedge.race(node, leadership, attempt) : RequestQueue.await(attempt);
    if (isRedirected && answer instanceof Answer.Busy busy && busy.isNodeFailure()) {
      // A leader that has no room for clients may still have some for its followers.
      askToForward();
      return new Answer.NotThere(busy.detail());
    }
    return answer;
  }

  private CompletableFuture<Answer> submit(URI node, Duration timeout) {
    Leadership known = leadership;
    boolean forward = forwards();
    return home.submit(
        new Lane(node, isMessage),
        request,
        () -> {
          Answer answer = sender.send(node, timeout, forward);
          known.answered(node, answer);
          return answer;
        });
  }

  /**
   * After each election, redirects would make a whole crowd connect to the new leader. A late
   * message would only be redirected to the leader that hangs.
   */
  @Override
  public boolean forwards() {
    return leadership.isOutOfReach() || isMessage && home.isCrowded() || hedge.hasCopied();
  }

  @Override
  public void askToForward() {
    leadership.cannotReach();
  }

  /** If the leader has failed, the stream soon reports the next one, who is tried afresh. */
  @Override
  public boolean givesUpOn(URI leader, String failure, Duration elapsed) {
    return true;
  }

  @Override
  public void redirected(URI leader) {
    leadership.redirectedTo(leader);
  }

  @Override
  public Optional<URI> failed(URI node) {
    boolean wasOvertaken = leadership.isAt(node) && hedge.hasCopied();
    leadership.forget(node);
    if (home.node().isEmpty()) {
      transport.routes.doubt(node);
    }
    return home.node().filter(own -> wasOvertaken && !own.equals(node));
  }

  /** Stays short, because the queue has a backoff for each node. */
  @Override
  public Duration pause(Duration proposed, Duration elapsed) {
    return Durations.shorter(proposed, elapsed.dividedBy(10).plus(transport.settings.firstPause()));
  }

  @Override
  public boolean wasCopied() {
    return hedge.hasCopied();
  }
}
