package dchat.process;

import static java.util.Comparator.comparing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Sends each request to two nodes, and fails at the first difference between their answers. */
final class ComparedNodes {
  /** Times of this year aren't normalized. */
  static final long IMPORTED_AT = Instant.parse("2001-02-03T04:05:06Z").toEpochMilli();

  /** Few, so that they are soon replaced. */
  static final int EVENTS_IN_MEMORY = 32;

  private static final String PASSWORD = "correct horse battery";
  private static final int SHOWN_REQUESTS = 70;

  /** The fields that 0.3.0 lacks. Any other field that only one node sends is a difference. */
  private static final Set<String> NEW_FIELDS =
      Set.of(
          "matches",
          "sentence",
          "joined",
          "joinIndex",
          "unreadIndexes",
          "level",
          "groups",
          "new-rooms",
          "limited.add",
          "limited.passwords",
          "sso.name",
          "sso.admit-domains",
          "sso.admit-groups",
          "sso.owners",
          "sso.moderators",
          "sso.groups",
          "sso.groups-claim",
          "sso.scopes",
          "passwords",
          "two-factor",
          "subscriptions",
          "savedMessages",
          "takenPages",
          "session",
          "threads",
          "conversationId");

  /** Messages from before the upgrade mention nobody, so a migrated node has fewer of these. */
  private static final Set<String> ACTIVITY_FIELDS =
      Set.of("mentions", "firstMention", "mentionItems", "cause", "activity");

  record Answer(int status, JsonNode body) {
    boolean isSuccess() {
      return status < 300;
    }
  }

  /** A request that changes nothing, with the answer that it got from the expected node. */
  private record Read(String request, Function<ObservedNode, Answer> send, Answer answer) {}

  private final ObservedNode expected;
  private final ObservedNode actual;
  private final List<String> writes = new ArrayList<>();
  private final List<Read> readsSinceWrite = new ArrayList<>();
  private int firstCleanUpsLeft = 2;
  private int lastStep;
  private String lastMessage = "";

  ComparedNodes(ObservedNode expected, ObservedNode actual) {
    this.expected = expected;
    this.actual = actual;
  }

  /** Returns the number of the last accepted write. */
  int lastStep() {
    return lastStep;
  }

  /**
   * @param body JSON with single quotes
   */
  Answer write(String user, String method, String path, String body) {
    return write(user, method, path, body, node -> body);
  }

  private Answer write(
      String user, String method, String path, String shown, Function<ObservedNode, String> body) {
    int step = writes.size() + 1;
    String request = "@%d@ %s: %s %s %s".formatted(step, user, method, path, shown);
    Answer answer =
        compare(
            request,
            node -> {
              Answer own = node.send(user, method, path, body.apply(node).replace('\'', '"'));
              if (own.isSuccess()) {
                node.stepTaken(step, user, own);
              }
              if (own.body().has("token")) {
                node.useToken(
                    own.body().required("name").asText(), own.body().get("token").asText());
              }
              return own;
            });
    readsSinceWrite.clear();
    writes.add(request + " -> " + answer.status() + " " + answer.body().path("code").asText());
    if (answer.isSuccess()) {
      lastStep = step;
    }
    return answer;
  }

  Answer read(String user, String path) {
    return compare(user + ": GET " + path, node -> node.send(user, "GET", path, ""));
  }

  void readPages(String user, String path) {
    compare(user + ": all pages of " + path, node -> node.pages(user, path));
  }

  void register(String name) {
    if (write("", "POST", "/v1/accounts", credentials(name)).isSuccess()) {
      write("", "POST", "/v1/session", credentials(name));
    }
  }

  /** Nodes limit requests with ended sessions by time, so this user continues as a guest. */
  void forgetToken(String user) {
    expected.forgetToken(user);
    actual.forgetToken(user);
  }

  /** Each node makes its own code. */
  void resetPassword(String by, String name) {
    String account = "/v1/accounts/" + name;
    write(
        "",
        "PUT",
        account + "/password",
        "with a new code",
        node ->
            "{'resetCode':'%s','new':'%s'}"
                .formatted(
                    node.send(by, "POST", account + "/reset", "")
                        .body()
                        .path("code")
                        .asText("none"),
                    PASSWORD));
    write("", "POST", "/v1/session", credentials(name));
  }

  private static String credentials(String name) {
    return "{'name':'%s','password':'%s'}".formatted(name, PASSWORD);
  }

  /** Posts a message that everybody can read. Streams are compared up to it. */
  private void postLastMessage() {
    lastMessage = "last" + writes.size();
    write(RandomRequests.OWNER, "PUT", "/v1/rooms/general/messages/" + lastMessage, "{'text':'.'}");
  }

  /** Replaces the events in memory, so that all earlier ones are read from the database. */
  void replaceEventsInMemory() {
    for (int i = 0; i < EVENTS_IN_MEMORY; i++) {
      postLastMessage();
    }
  }

  void readEvents(String user, int afterStep) {
    String path = "/v1/events?after=@" + afterStep + "@";
    Function<ObservedNode, Answer> read =
        node -> node.events(user, path, event -> event.path("id").asText().equals(lastMessage));
    try {
      compare(user + ": GET " + path, read);
    } catch (AssertionError differs) {
      // A node's first clean-up, a minute after its start, drops the new messages from memory. Then
      // they haven't replaced the events that no table has.
      if (afterStep == 0 || firstCleanUpsLeft-- <= 0) {
        throw differs;
      }
      System.out.println("comparing again from the databases: " + user + ": GET " + path);
      replaceEventsInMemory();
      compare(user + ": GET " + path, read);
    }
  }

  void readSnapshot(String user) {
    compare(user + ": GET /v1/events", node -> node.events(user, "/v1/events", first -> true));
  }

  void awaitSearchIndexes() {
    expected.awaitSearchIndex();
    actual.awaitSearchIndex();
  }

  /** Checks that the expected node still gives the answers that it gave since the last write. */
  void repeatReads() {
    expected.awaitSearchIndex();
    for (Read read : readsSinceWrite) {
      requireEqual(
          read.request() + " (repeated)",
          comparable(expected, read.answer(), true),
          comparable(expected, read.send().apply(expected), true));
    }
  }

  private Answer compare(String request, Function<ObservedNode, Answer> send) {
    Answer wanted = send.apply(expected);
    Answer got = send.apply(actual);
    requireEqual(request, comparable(expected, wanted, false), comparable(actual, got, false));
    readsSinceWrite.add(new Read(request, send, wanted));
    return wanted;
  }

  private void requireEqual(String request, Answer wanted, Answer got) {
    Optional<String> difference =
        wanted.status() == got.status() && got.status() < 500
            ? difference("", wanted.body(), got.body())
            : Optional.of("expected %s%nbut got  %s".formatted(wanted, got));
    if (difference.isPresent()) {
      List<String> recent =
          writes.subList(Math.max(0, writes.size() - SHOWN_REQUESTS), writes.size());
      throw new AssertionError(
          "%s%n%s%nafter these, newest first:%n%s"
              .formatted(request, difference.get(), String.join("\n", recent.reversed())));
    }
  }

  /** Leaves out the sentence that explains a refusal to people. Programs go by its code. */
  private static Answer comparable(ObservedNode node, Answer answer, boolean keepsTimes) {
    JsonNode body = node.normalized("", answer.body(), keepsTimes);
    if (!answer.isSuccess() && body instanceof ObjectNode problem) {
      problem.remove("detail");
      if (problem.path("code").asText().equals("room-protected")) {
        // Its title in 0.3.0 speaks of deleting, whatever the request was.
        problem.remove("title");
      }
    }
    if (body.path("readMarkers") instanceof ArrayNode markers) {
      // In an export, 0.3.0 sorts them by the text of account ids, which differ between nodes.
      List<JsonNode> sorted = markers.valueStream().sorted(comparing(JsonNode::toString)).toList();
      markers.removeAll().addAll(sorted);
    }
    return new Answer(answer.status(), body);
  }

  /** Describes the innermost object or array that differs. */
  private static Optional<String> difference(String path, JsonNode wanted, JsonNode got) {
    if (wanted.equals(got)) {
      return Optional.empty();
    }
    if (wanted.isArray() && got.isArray()) {
      for (int i = 0; i < Math.max(wanted.size(), got.size()); i++) {
        Optional<String> inner = difference(path + "/" + i, wanted.path(i), got.path(i));
        if (inner.isPresent()) {
          return inner;
        }
      }
      return Optional.empty();
    }
    if (wanted.isObject() && got.isObject()) {
      Set<String> fields = new TreeSet<>();
      got.fieldNames().forEachRemaining(fields::add);
      fields.removeAll(NEW_FIELDS);
      if (got.path("code").asText().equals("session-ended")) {
        // Only here is the field new. Elsewhere it could reveal a moderator's words.
        fields.remove("reason");
      }
      wanted.fieldNames().forEachRemaining(fields::add);
      fields.removeAll(ACTIVITY_FIELDS);
      for (String field : fields) {
        JsonNode inWanted = wanted.path(field);
        Optional<String> inner = difference(path + "/" + field, inWanted, got.path(field));
        if (inner.isPresent()) {
          return inWanted.isContainerNode() ? inner : describe(path + "/" + field, wanted, got);
        }
      }
      return Optional.empty();
    }
    return describe(path, wanted, got);
  }

  private static Optional<String> describe(String path, JsonNode wanted, JsonNode got) {
    return Optional.of("differs at %s%nexpected %s%nbut got  %s".formatted(path, wanted, got));
  }
}
