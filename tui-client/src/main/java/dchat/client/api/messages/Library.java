package dchat.client.api.messages;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.Session;
import dchat.client.api.accounts.ActivePeople;
import dchat.client.api.accounts.DisplayName;
import dchat.client.api.transport.Json;
import dchat.client.api.transport.Paging;
import dchat.client.api.transport.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Searches for messages and people, and reads older messages. Uses the session if there is one. */
public final class Library {
  /** The maximum number of results. To find older messages, add another word. */
  private static final int MOST_FOUND = 50;

  private static final int PAGE_LINES = 100;

  private final ClusterClient cluster;

  public Library(ClusterClient cluster) {
    this.cluster = cluster;
  }

  /** Finds messages with these words, newest first, on the first node that answers. */
  public SearchOutcome search(String words) {
    return switch (ask(
        "/v1/search?limit=" + MOST_FOUND + "&q=" + Request.encoded(words), "messages")) {
      case Outcome.Done(JsonNode body, boolean replayed) ->
          new SearchOutcome.Found(messages(body), Json.optionalInstant(body, "missingSince"));
      case Outcome.Failed failed -> new SearchOutcome.Failed(failed.detail());
    };
  }

  /**
   * Finds registered names with this prefix of at least two characters. Returns empty if no node
   * answers.
   */
  public Optional<List<String>> names(String prefix) {
    return ask("/v1/accounts?limit=50&prefix=" + Request.encoded(prefix), "names", Optional.empty())
        .answer()
        .map(body -> Json.texts(body.path("names")));
  }

  /** Notifies the others in a conversation that {@code user} is typing. Ignores failures. */
  public void typing(String user, ConversationId conversation) {
    Request request =
        new Request("PUT", conversation.path() + "/typing").json(Map.of("user", user));
    cluster.askAnyNode(request.as(cluster.session()));
  }

  /** Returns who is online, or empty if no node answers. */
  public Optional<ActivePeople> people() {
    return ask("/v1/users/active", "connected").answer().map(Json::people);
  }

  /** Returns all display names by account, or empty if no node answers. */
  public Optional<Map<String, DisplayName>> displayNames() {
    return ask("/v1/people", "people").answer().map(Json::displayNames);
  }

  /** Reads a part of a conversation. */
  public PartOutcome read(ConversationId conversation, Part part) {
    String path = conversation.path() + "/messages?limit=" + PAGE_LINES;
    return switch (part) {
      case Part.Newest() -> page(askForMessages(path), false);
      case Part.Before(long index) -> page(askForMessages(path + "&before=" + index), false);
      case Part.After(long index) -> page(askForMessages(path + "&after=" + index), true);
      case Part.Around(long index) -> around(conversation, index);
      case Part.Flagged(String flag) ->
          page(Paging.messages(path + "&" + flag + "=true", this::askForMessages), false);
    };
  }

  /** Reads the newest messages of a conversation as the node sends them. */
  public Outcome newest(ConversationId conversation, int limit) {
    return askForMessages(conversation.path() + "/messages?limit=" + limit);
  }

  private PartOutcome around(ConversationId conversation, long index) {
    PartOutcome before = read(conversation, new Part.Before(index + 1));
    if (!(before instanceof PartOutcome.Page earlier)) {
      return before;
    }
    PartOutcome after = read(conversation, new Part.After(index));
    if (!(after instanceof PartOutcome.Page later)) {
      return after;
    }
    List<ChatEvent> lines = new ArrayList<>(earlier.lines());
    lines.addAll(later.lines());
    return new PartOutcome.Page(lines, earlier.older(), later.newer());
  }

  private PartOutcome page(Outcome outcome, boolean after) {
    return switch (outcome) {
      case Outcome.Done(JsonNode body, boolean replayed) -> {
        // Whether there are more in the requested direction.
        boolean more = body.path("more").asBoolean();
        yield new PartOutcome.Page(messages(body), after || more, after && more);
      }
      case Outcome.Failed failed ->
          new PartOutcome.Failed(failed instanceof Outcome.Rejected, failed.detail());
    };
  }

  private List<ChatEvent> messages(JsonNode body) {
    return Json.events(body.path("messages"), cluster.session().map(Session::name).orElse(""));
  }

  private Outcome askForMessages(String path) {
    return ask(path, "messages");
  }

  private Outcome ask(String path, String array) {
    return ask(path, array, cluster.session());
  }

  /**
   * Asks a node that isn't behind the event stream, because the stream doesn't send its events
   * again. If there is none, asks any other.
   *
   * @param array the field that a valid answer must contain
   */
  private Outcome ask(String path, String array, Optional<Session> session) {
    Supplier<Request> request =
        () -> new Request("GET", path).as(session).expecting(body -> body.path(array).isArray());
    long seen = cluster.seen();
    if (seen > 0) {
      Outcome fresh =
          cluster.askAnyNode(request.get().header("X-DChat-Min-Index", Long.toString(seen)));
      if (!(fresh instanceof Outcome.NoLeader)) {
        return fresh;
      }
    }
    return cluster.askAnyNode(request.get());
  }
}
