package dchat.client.tui.model;

import dchat.client.api.messages.SearchResults;
import dchat.client.api.rooms.Activity;
import dchat.client.api.threads.FollowedThreads;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node has sent of a list.
 *
 * @param older the cursor for the next page; empty after the last one
 * @param missingSince messages from this time on can't be found yet
 * @param stoppedEarly whether a search stopped before its last page was full
 */
public record Loaded(
    List<Entry> entries,
    Optional<String> older,
    Optional<Instant> missingSince,
    boolean stoppedEarly,
    int pages) {
  public static final Loaded NONE = of(Stream.empty());

  /** Returns a list that has no further page. */
  public static Loaded of(Stream<Entry> entries) {
    return of(entries, Optional.empty());
  }

  private static Loaded of(Stream<Entry> entries, Optional<Long> before) {
    return new Loaded(entries.toList(), before.map(String::valueOf), Optional.empty(), false, 1);
  }

  public static Loaded of(Activity page) {
    return of(
        page.items().stream().map(Entry.Called::new),
        page.more() ? Optional.of(page.items().getLast().index()) : Optional.empty());
  }

  public static Loaded of(FollowedThreads page) {
    return of(page.items().stream().map(Loaded::entry), page.older().stream().boxed().findAny());
  }

  public static Loaded of(SearchResults page) {
    Stream<Entry> hits =
        page.lines().stream()
            .map(hit -> new Entry.Found(hit, Optional.ofNullable(page.matches().get(hit.index()))));
    return new Loaded(hits.toList(), page.older(), page.missingSince(), page.stoppedEarly(), 1);
  }

  private static Entry entry(FollowedThreads.Item item) {
    String unread = item.unread() == 0 ? "" : item.unread() + (item.orMore() ? "+" : "") + " new";
    String mentions = item.mentions() == 0 ? "" : " " + item.mentions() + "!";
    return new Entry.Followed(
        ThreadTarget.of(item.root()),
        Optional.of(Line.of(item.root())),
        item.unread() > 0 || item.mentions() > 0,
        (unread + mentions).strip());
  }

  /** Adds another answer to a list that has no pages. */
  public Loaded and(Loaded more) {
    return of(Stream.concat(entries.stream(), more.entries.stream()).distinct());
  }

  /** Adds the next page. */
  public Loaded followedBy(Loaded next) {
    List<Entry> all = Stream.concat(entries.stream(), next.entries.stream()).toList();
    return new Loaded(all, next.older, next.missingSince, next.stoppedEarly, pages + 1);
  }
}
