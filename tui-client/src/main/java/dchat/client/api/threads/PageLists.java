package dchat.client.api.threads;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.transport.Json;
import java.time.Instant;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the lists of pages that can take several requests. They stay JSON, so that scripts get all
 * fields.
 */
public record PageLists(Function<Call<Reply>, Outcome<Reply>> send) {
  /** The most pages that a node lists or takes at once. */
  private static final int MAX = 500;

  /** Reads the pages that are calling the reader, as a {@link PageCalls.Open}. */
  public Outcome<Reply> mine() {
    return get("/v1/pages?called=true&limit=" + MAX);
  }

  /** Reads the reader's open pages and then the newest others, as a {@link PageCalls.Open}. */
  public Outcome<Reply> open() {
    return newest()
        .flatMap(
            all ->
                (hasMore(all) ? mine() : new Outcome.Done<>(all))
                    .map(
                        own ->
                            list(
                                Stream.of(pages(own, true), pages(all, true), pages(all, false))
                                    .flatMap(some -> some)
                                    .distinct(),
                                hasMore(all))));
  }

  /** Reads all pages that have started since then, as a {@link PageCalls.History}. */
  public Outcome<Reply> since(Instant start) {
    String path = "/v1/pages/history?limit=" + MAX + "&since=" + start;
    Stream.Builder<JsonNode> all = Stream.builder();
    Outcome<Reply> outcome = get(path);
    while (outcome instanceof Outcome.Done(Reply reply)) {
      JsonNode pages = reply.body().path("pages");
      pages.forEach(all);
      if (!hasMore(reply)) {
        return new Outcome.Done<>(list(all.build(), false));
      }
      outcome = get(path + "&before=" + pages.path(pages.size() - 1).path("id").asLong());
    }
    return outcome;
  }

  private Outcome<Reply> newest() {
    return get("/v1/pages?limit=" + MAX);
  }

  private Outcome<Reply> get(String path) {
    return send.apply(Call.of("GET", path));
  }

  private static Stream<JsonNode> pages(Reply list, boolean mine) {
    return list.body().path("pages").valueStream().filter(p -> p.path("mine").asBoolean() == mine);
  }

  private static boolean hasMore(Reply list) {
    return list.body().path("more").asBoolean();
  }

  private static Reply list(Stream<JsonNode> pages, boolean more) {
    ObjectNode body = Json.object();
    pages.forEach(body.putArray("pages")::add);
    return new Reply(body.put("more", more), false);
  }
}
