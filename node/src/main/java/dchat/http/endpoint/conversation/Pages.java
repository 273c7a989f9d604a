package dchat.http.endpoint.conversation;

import dchat.chat.Page;
import dchat.chat.event.ChatEvent;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import dchat.chat.message.ConversationHistory.PageRequest.Direction;
import dchat.chat.message.ConversationHistory.Version;
import dchat.http.api.Consistency;
import dchat.http.api.Request;
import dchat.http.message.Json;
import dchat.http.message.LongAnswer;
import dchat.http.message.Numbers;
import dchat.http.message.QueryParameters;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Pages of a conversation, in both directions. A cursor marks a position between two messages and
 * stays valid when messages are posted or deleted. It is opaque to clients.
 */
final class Pages {
  private static final int DEFAULT_LIMIT = 50;
  private static final int MAX_LIMIT = 200;

  /** The parameter and the mark of pinned messages. */
  private static final String PINNED = "pinned";

  private static final String THREADS = "threads";

  private static final int VERSIONS_AT_A_TIME = 500;

  private Pages() {}

  static QueryParameters parameters(Request request) {
    return request.parameters("before", "after", "limit", PINNED, THREADS, Consistency.PARAMETER);
  }

  /** Returns whether to leave out replies. A list of pinned messages has them in any case. */
  static boolean areCollapsed(QueryParameters parameters) {
    Optional<String> threads = parameters.text(THREADS);
    if (!threads.orElse("collapsed").equals("collapsed")) {
      throw QueryParameters.invalid(
          THREADS, THREADS + " must be collapsed, or absent for all messages.");
    }
    return threads.isPresent() && parameters.text(PINNED).isEmpty();
  }

  /** Returns the requested page. Without a cursor, it starts at the newest message. */
  static PageRequest requested(QueryParameters parameters) {
    Optional<Long> before = index(parameters, "before");
    Optional<Long> after = index(parameters, "after");
    if (before.isPresent() && after.isPresent()) {
      throw QueryParameters.invalid("after", "Use before or after, not both.");
    }
    return new PageRequest(
        after.or(() -> before).orElse(Long.MAX_VALUE),
        after.isPresent() ? Direction.AFTER : Direction.BEFORE,
        parameters.number("limit", 1, MAX_LIMIT, DEFAULT_LIMIT),
        parameters.text(PINNED).map(Pages::pinned).orElse(""));
  }

  private static String pinned(String value) {
    if (!value.equals("true")) {
      throw QueryParameters.invalid(PINNED, PINNED + " must be true, or absent for all messages.");
    }
    return PINNED;
  }

  /**
   * A page. For older messages, clients send {@code prev} as {@code before}; for newer ones,
   * including future ones, they send {@code next} as {@code after}. {@code more} shows whether
   * there are more messages now in the requested direction.
   */
  record Answer(List<ChatEvent> messages, boolean more, Optional<String> prev, String next) {}

  static Answer answer(PageRequest request, Page<ChatEvent> page) {
    List<ChatEvent> messages = page.items();
    boolean empty = messages.isEmpty();
    boolean older = request.direction() == Direction.AFTER || page.more();
    long newest =
        !empty
            ? messages.getLast().index()
            : request.index() == Long.MAX_VALUE ? 0 : request.index();
    return new Answer(
        messages,
        page.more(),
        older && !empty ? Optional.of(cursor(messages.getFirst().index())) : Optional.empty(),
        cursor(newest));
  }

  /** Returns all texts that a message has had, the oldest first. */
  static CompletionStage<HttpResponse> versions(
      ConversationHistory history, ConversationHistory.Edited message, Executor blocking) {
    return new LongAnswer(blocking)
        .<Version>with(
            "versions",
            last ->
                history.versions(message, last.map(Version::until).orElse(0L), VERSIONS_AT_A_TIME),
            version ->
                Json.object().put("text", version.text()).put("at", Json.time(version.atMillis())))
        .response();
  }

  static String cursor(long index) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(("m" + index).getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns the cursor in this parameter, if there is one. */
  static Optional<Long> index(QueryParameters parameters, String parameter) {
    return parameters.text(parameter).map(cursor -> index(parameter, cursor));
  }

  /** Also accepts a log index, so that clients can open a conversation at any message. */
  private static long index(String parameter, String cursor) {
    Optional<Long> plain = Numbers.nonNegative(cursor);
    if (plain.isPresent()) {
      return plain.get();
    }
    try {
      String decoded = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.US_ASCII);
      Optional<Long> index =
          decoded.startsWith("m") ? Numbers.nonNegative(decoded.substring(1)) : Optional.empty();
      if (index.isPresent()) {
        return index.get();
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw QueryParameters.invalid(
        parameter, parameter + " must be a log index or a cursor from an earlier page.");
  }
}
