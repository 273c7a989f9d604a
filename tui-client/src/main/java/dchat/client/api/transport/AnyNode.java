package dchat.client.api.transport;

import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Timings;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Sends a request that changes nothing and needs no leader. */
public final class AnyNode {
  private AnyNode() {}

  /** Asks each node once, until one has a definite answer. Starts over only if a node was full. */
  public static Outcome<Reply> ask(Transport transport, Request request) {
    try {
      var full =
          new FullNodes(
              request.is(Request.Trait.OPTIONAL) ? Duration.ZERO : Timings.REQUEST_TIMEOUT);
      Outcome<Reply> outcome;
      do {
        outcome = askEach(transport, request, full);
      } while (outcome instanceof Outcome.Unavailable && full.awaitRoom());
      return outcome;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Outcome.Unavailable<>("interrupted");
    }
  }

  private static Outcome<Reply> askEach(Transport transport, Request request, FullNodes full)
      throws InterruptedException {
    var sender = new Sender(transport, request, request.chat());
    Routing routing = Routing.of(transport, request, sender);
    Deque<URI> round = new ArrayDeque<>(routing.readers());
    long began = System.nanoTime();
    String reason = "the node is busy";
    while (!round.isEmpty()) {
      URI node = round.remove();
      Duration left = Timings.REQUEST_TIMEOUT.minusNanos(System.nanoTime() - began);
      switch (routing.ask(node, Durations.longer(left, sender.timeout(node)))) {
        case Answer.Certain(Outcome<Reply> outcome) -> {
          return outcome;
        }
        case Answer.AdminTokenRequired required -> {
          return required.refusal();
        }
        case Answer.Busy busy when busy.status() < 500 -> {
          return new Outcome.Rejected<>("http-" + busy.status(), busy.detail());
        }
        case Answer.Busy busy -> {
          reason = busy.detail();
          if (busy.isFull()) {
            full.add(node, busy.pause());
          }
        }
        case Answer.Redirect _ -> reason = Failures.show(node) + " redirects";
        case Answer.Electing() -> reason = Setbacks.NO_LEADER;
        case Answer.NotThere(String why) -> reason = Failures.show(node) + " " + why;
        case Answer.Unknown(String why) -> reason = Failures.show(node) + ": " + why;
      }
      routing.failed(node).ifPresent(round::addFirst);
    }
    return new Outcome.Unavailable<>(reason);
  }
}
