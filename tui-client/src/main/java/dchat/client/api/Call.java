package dchat.client.api;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import java.util.Optional;

/**
 * A call of the HTTP API, which {@link ClusterClient#call} sends. Each feature has a class that
 * creates its calls, such as {@code RoomCalls}.
 *
 * @param answer a record whose components are fields of the answer, or {@link Reply}
 */
public record Call<T>(
    String method,
    String path,
    Optional<JsonNode> body,
    Pages pages,
    Class<T> answer,
    boolean isOnce) {
  /** How much of a list to read. */
  public enum Pages {
    FIRST,
    ALL,
    /** All pages of messages, which nodes send newest first. */
    ALL_MESSAGES
  }

  public static <T> Call<T> get(String path, Class<T> answer) {
    return new Call<>("GET", path, Optional.empty(), Pages.FIRST, answer, false);
  }

  public static Call<Reply> of(String method, String path) {
    return new Call<>(method, path, Optional.empty(), Pages.FIRST, Reply.class, false);
  }

  public static Call<Reply> of(String method, String path, JsonNode body) {
    return new Call<>(method, path, Optional.of(body), Pages.FIRST, Reply.class, false);
  }

  /** Returns the same call with another type of answer. */
  public <U> Call<U> returning(Class<U> type) {
    return new Call<>(method, path, body, pages, type, isOnce);
  }

  /** Returns a call that reads these pages and joins them. */
  public Call<T> reading(Pages wanted) {
    return new Call<>(method, path, body, wanted, answer, isOnce);
  }

  /** Returns a call that waits for one node's answer, because a retry would repeat its effect. */
  public Call<T> once() {
    return new Call<>(method, path, body, pages, answer, true);
  }

  /** Converts a reply to the answer of this call. */
  public Outcome<T> read(Reply reply) {
    return reply.as(answer);
  }
}
