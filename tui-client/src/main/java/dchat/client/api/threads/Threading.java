package dchat.client.api.threads;

import java.util.Optional;

/**
 * A message's place in a thread.
 *
 * @param root present on a reply and on its deletion
 * @param summary present on a root, and on the deletion of a direct message that stays as a root
 */
public record Threading(Optional<ThreadRoot> root, Optional<ThreadSummary> summary) {
  public static final Threading NONE = new Threading(Optional.empty(), Optional.empty());

  /** Returns the page of the thread, for a reply as for a root. */
  public Optional<PageStatus> page() {
    return root.map(ThreadRoot::summary).or(() -> summary).flatMap(ThreadSummary::page);
  }

  /** Returns the place of a reply. */
  public static Threading replyTo(ThreadRoot root) {
    return new Threading(Optional.of(root), Optional.empty());
  }

  /** Returns the place of a root. */
  public static Threading rootWith(ThreadSummary summary) {
    return new Threading(Optional.empty(), Optional.of(summary));
  }
}
