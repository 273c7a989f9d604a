package dchat.client.api.threads;

import static dchat.client.api.transport.Json.object;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Lists and takes pages. */
public final class PageCalls {
  /** The waiting and unanswered pages that a person can read; see {@link PageLists}. */
  public record Open(List<Item> pages, boolean more) {
    /** Returns those for which it is the reader's turn. */
    public List<Item> calling() {
      return pages.stream().filter(Item::called).toList();
    }
  }

  /** An open page. */
  public record Item(
      long id,
      @JsonSetter(nulls = Nulls.FAIL) PageState state,
      boolean mine,
      boolean called,
      @JsonSetter(nulls = Nulls.FAIL) Message message) {}

  /** Pages in any state, newest first. */
  public record History(List<Past> pages) {}

  /**
   * A page with its times.
   *
   * @param takenBy empty unless it was taken, and if that account is gone
   */
  public record Past(
      long id,
      String state,
      List<String> groups,
      boolean mine,
      Instant startedAt,
      Optional<Instant> takenAt,
      Optional<String> takenBy,
      Optional<Instant> resolvedAt,
      @JsonSetter(nulls = Nulls.FAIL) Message message) {}

  /** The message that has paged. */
  public record Message(String room, String user, String text, Instant at) {}

  /** The answer of {@link #take}. It lacks the pages that are over. */
  public record Taken(List<PageStatus> pages) {}

  private PageCalls() {}

  /** Reads the page with this id or, if the reader can't see it, the one before. */
  public static Call<History> upTo(long id) {
    return Call.get("/v1/pages/history?limit=1&before=" + (id + 1), History.class);
  }

  /** Takes pages. Safe to repeat. */
  public static Call<Taken> take(List<Long> ids) {
    ObjectNode body = object();
    ids.forEach(body.putArray("pages")::add);
    return Call.of("POST", "/v1/pages/take", body).returning(Taken.class);
  }
}
