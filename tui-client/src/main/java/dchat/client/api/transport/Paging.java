package dchat.client.api.transport;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** Reads a list that nodes send in pages. Returns all pages as one answer, or the first failure. */
public final class Paging {
  private Paging() {}

  /**
   * Reads a list from its beginning to its end.
   *
   * @param get requests a path
   */
  public static Outcome<Reply> all(String path, Function<String, Outcome<Reply>> get) {
    return read(
        path,
        get,
        page -> cursor(page, "next", "after").or(() -> cursor(page, "prev", "before")),
        Paging::append);
  }

  /** Reads messages. The newest page comes first, but the oldest message stays in front. */
  public static Outcome<Reply> messages(String path, Function<String, Outcome<Reply>> get) {
    return read(
        path,
        get,
        page -> cursor(page, "prev", "before"),
        (newer, older) -> {
          older.withArrayProperty("messages").addAll(newer.withArrayProperty("messages"));
          return older.set("next", newer.get("next"));
        });
  }

  private static Outcome<Reply> read(
      String path,
      Function<String, Outcome<Reply>> get,
      Function<JsonNode, Optional<String>> rest,
      BinaryOperator<ObjectNode> join) {
    List<ObjectNode> pages = new ArrayList<>();
    Outcome<Reply> outcome = get.apply(path);
    while (outcome
        instanceof
        Outcome.Done(Reply(ObjectNode page, boolean replayed, var applied, var answeredBy))) {
      pages.add(page);
      Optional<String> cursor = rest.apply(page);
      if (cursor.isEmpty()) {
        return new Outcome.Done<>(new Reply(pages.stream().reduce(join).orElseThrow(), replayed));
      }
      outcome = get.apply(path + (path.contains("?") ? "&" : "?") + cursor.get());
    }
    return outcome;
  }

  private static Optional<String> cursor(JsonNode page, String field, String parameter) {
    return Json.optional(page, field).map(cursor -> parameter + "=" + Request.encoded(cursor));
  }

  /** Makes each list longer, and takes the other fields from the later page. */
  private static ObjectNode append(ObjectNode all, ObjectNode later) {
    later.forEachEntry(
        (name, value) -> {
          if (all.get(name) instanceof ArrayNode list) {
            value.forEach(list::add);
          } else {
            all.set(name, value);
          }
        });
    return all;
  }
}
