package dchat.client.api.transport;

import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The failed attempts of one {@link Delivery}, which determine its outcome if it gives up. */
final class Setbacks {
  static final String NO_LEADER = "no leader elected";

  private final Map<URI, String> unreached = new LinkedHashMap<>();
  private boolean isElecting;
  private String last = "";

  void electing(URI node) {
    unreached.remove(node);
    isElecting = true;
  }

  /** Notes that the cluster has, or may have, a leader. */
  void electionIsOver() {
    isElecting = false;
  }

  /** Returns the failure in words. */
  String notThere(URI node, String reason) {
    // Keep the reason of an earlier attempt, because the last one had little time.
    unreached.merge(
        node, reason, (known, next) -> next.equals(Sender.NO_CONNECTION) ? known : next);
    last = Failures.show(node) + " " + reason;
    return last;
  }

  /**
   * Notes that a node has no room. The outcome names that beside the nodes that weren't reached.
   */
  void full(URI node, String detail) {
    unreached.put(node, "is busy: " + detail);
    last = detail;
  }

  String last() {
    return last;
  }

  void retrying(String reason) {
    last = reason;
  }

  Outcome<Reply> outcome(boolean mayHaveHappened) {
    if (mayHaveHappened) {
      return new Outcome.Unknown<>(last);
    }
    String each =
        unreached.entrySet().stream()
            .map(failure -> Failures.show(failure.getKey()) + " " + failure.getValue())
            .collect(Collectors.joining(", "));
    if (isElecting) {
      return new Outcome.Unavailable<>(NO_LEADER + (each.isEmpty() ? "" : "; " + each));
    }
    String reason = last.isEmpty() ? NO_LEADER : last;
    return new Outcome.Unavailable<>(each.isEmpty() ? reason : each);
  }
}
