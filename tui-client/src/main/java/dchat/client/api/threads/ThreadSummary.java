package dchat.client.api.threads;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a root shows about its thread. Nodes send whole summaries, so clients never count.
 *
 * @param replies without deleted ones
 * @param lastReply the log index of the newest reply, or 0 if there is none
 * @param repliedBy up to five names, the latest first
 * @param state empty unless the root is an alert
 * @param page present while a page waits, and after it was taken or went unanswered
 * @param version higher for a later summary of the same thread
 */
public record ThreadSummary(
    int replies,
    long lastReply,
    Optional<Instant> lastReplyAt,
    List<String> repliedBy,
    Optional<State> state,
    Optional<PageStatus> page,
    long version) {
  /** The summary of a message without a thread. */
  public static final ThreadSummary NONE =
      new ThreadSummary(0, 0, Optional.empty(), List.of(), Optional.empty(), Optional.empty(), 0);

  /** The present state of an alert. */
  public enum State {
    FIRING,
    RESOLVED
  }

  /** Copies the names. */
  public ThreadSummary {
    repliedBy = List.copyOf(repliedBy);
  }

  /** Returns this summary after its page was stopped. A page that was taken stays. */
  public ThreadSummary withoutOpenPage() {
    Optional<PageStatus> taken = page.filter(status -> status.state() == PageState.TAKEN);
    return new ThreadSummary(replies, lastReply, lastReplyAt, repliedBy, state, taken, version);
  }

  /** Returns the later of two summaries, because a page may arrive after a newer event. */
  public ThreadSummary updatedBy(ThreadSummary received) {
    return version > received.version ? this : received;
  }
}
