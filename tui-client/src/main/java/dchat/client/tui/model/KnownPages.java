package dchat.client.tui.model;

import dchat.client.api.threads.OpenPages;
import java.time.Instant;

/**
 * The open pages, as a node has last listed them.
 *
 * @param isStale whether something may have changed them since the last request
 * @param notBefore the earliest time for the next request
 */
public record KnownPages(OpenPages open, boolean isStale, boolean isAsking, Instant notBefore) {
  static final KnownPages NONE = new KnownPages(OpenPages.NONE, false, false, Instant.EPOCH);
}
