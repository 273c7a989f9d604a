package dchat.client.tui.model;

import dchat.client.tui.outbox.Pending;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a person has left behind here: unfinished input and messages that wait. Nobody else sees it,
 * and nothing of it is sent under another name. It is there again when they return.
 *
 * @param drafts by conversation or thread
 */
public record Desk(Map<Place, Drafts.Kept> drafts, List<Pending> pending) {
  static final Desk EMPTY = new Desk(Map.of(), List.of());

  public Desk {
    drafts = Map.copyOf(drafts);
    pending = List.copyOf(pending);
  }

  /** Adds what the same person has left later. */
  Desk and(Desk later) {
    Map<Place, Drafts.Kept> allDrafts = new HashMap<>(later.drafts);
    allDrafts.putAll(drafts);
    List<Pending> allPending = new ArrayList<>(pending);
    allPending.addAll(later.pending);
    return new Desk(allDrafts, allPending);
  }
}
