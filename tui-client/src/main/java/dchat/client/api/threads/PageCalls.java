package dchat.client.api.threads;

import static dchat.client.api.transport.Json.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import java.util.List;
import java.util.Optional;

/** Lists and takes pages. */
public final class PageCalls {
  /** The most pages that nodes list or take at once. */
  public static final int MAX_PAGES = 500;

  private PageCalls() {}

  /** Reads the newest {@link OpenPages}, or those below an id. */
  public static Call<Reply> list(Optional<Long> before) {
    String cursor = before.map(id -> "&before=" + id).orElse("");
    return Call.of("GET", "/v1/pages?limit=" + MAX_PAGES + cursor);
  }

  /** Takes pages. Safe to repeat. */
  public static Call<Reply> take(List<Long> ids) {
    return Call.of("POST", "/v1/pages/take", pages(ids));
  }

  /** Reads the answer of {@link #take}. It lacks the pages that are over. */
  public static List<PageStatus> taken(Reply reply) {
    return reply
        .body()
        .path("pages")
        .valueStream()
        .flatMap(p -> PageStatus.of(p).stream())
        .toList();
  }

  /** Returns the answer for no pages, which nodes don't accept. */
  public static Reply nothingTaken() {
    return new Reply(pages(List.of()), false);
  }

  private static ObjectNode pages(List<Long> ids) {
    ObjectNode body = object();
    ids.forEach(body.putArray("pages")::add);
    return body;
  }
}
