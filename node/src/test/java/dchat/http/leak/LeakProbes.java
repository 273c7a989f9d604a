package dchat.http.leak;

import dchat.http.PlainClient.Answer;
import dchat.http.leak.LeakModel.Place;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A limited account looks for rooms and people that it must not know of. */
final class LeakProbes {

  static final List<String> EVERYBODY =
      Stream.concat(LeakModel.ACCOUNTS.stream(), Stream.of(LeakTraces.STRANGER)).toList();

  private static final String MISSING = "missing";

  private static final String ABOUT_ROOMS =
      """
      GET /v1/rooms/%s
      GET /v1/rooms/%S
      PUT /v1/rooms/%s
      GET /v1/rooms/%s/members
      PUT /v1/rooms/%s/members/me
      DELETE /v1/rooms/%s/members/me
      GET /v1/rooms/%s/pinning
      GET /v1/rooms/%s/messages
      PUT /v1/rooms/%s/messages/probe {"text":"hi"}
      PUT /v1/rooms/%s/typing
      PUT /v1/rooms/%s/star
      DELETE /v1/rooms/%s/messages/none
      PUT /v1/rooms/%s/messages/none/follow
      GET /v1/rooms/%s/messages/none/replies
      GET /v1/rooms/%s/messages/none/versions
      PUT /v1/rooms/%s/read-marker {"index":1}
      POST /v1/rooms/%s/audience {"text":"@channel"}
      GET /v1/search?q=in:%s
      GET /v1/search?q=in:%S
      """;

  private static final String ABOUT_PEOPLE =
      """
      GET /v1/dms/%s/messages
      GET /v1/dms/%s,zoe/messages
      PUT /v1/dms/%s/messages/probe {"text":"hi"}
      PUT /v1/dms/%s/typing
      GET /v1/accounts/%s/local-time
      DELETE /v1/accounts/%s/status
      GET /v1/accounts?prefix=%s
      GET /v1/search?q=in:@%s
      POST /v1/dms/SELF/audience {"text":"@%s"}
      POST /v1/dms/SELF/audience {"text":"@Dr %s"}
      """;

  private final LeakRun run;
  private final LeakModel model;
  private final String reader;

  LeakProbes(LeakRun run, String reader) {
    this.run = run;
    this.reader = reader;
    model = run.model;
  }

  void probe() {
    run.happened(reader + " looks for rooms and people");
    readLists();
    run.dice()
        .any(
            model.places.stream()
                .filter(room -> !room.isDirect && !room.isDeleted && !model.enters(reader, room)))
        .ifPresent(room -> compare("hidden room", ABOUT_ROOMS, room.name));
    run.dice().any(strangers()).ifPresent(person -> compare("stranger", ABOUT_PEOPLE, person));
    if (!model.mayKnow(reader, LeakTraces.STRANGER)) {
      compare("stranger", "GET /v1/search?q=from:%s", LeakTraces.STRANGER);
      mentionStranger();
    }
  }

  private Stream<String> strangers() {
    return EVERYBODY.stream().filter(person -> !model.mayKnow(reader, person));
  }

  private void readLists() {
    List<Runnable> connections =
        EVERYBODY.stream()
            .map(run.node::account)
            .map(run.node.fixture().services.presence()::enter)
            .toList();
    for (String request :
        List.of(
            "GET /v1/people",
            "GET /v1/accounts",
            "GET /v1/users/active",
            "GET /v1/groups",
            "POST /v1/dms/SELF/audience {\"text\":\"@crew\"}")) {
      Answer reply = ask(request);
      for (String person : EVERYBODY) {
        boolean isShown = reply.body().contains('"' + person + '"');
        // A former member's messages keep their "external" label. Nothing else may be shown.
        String label =
            "{\"name\":\"%s\",\"limited\":true,\"conversationIds\":[]}".formatted(person);
        String rest = readsMessageOf(person) ? reply.body().replace(label, "") : reply.body();
        if (rest.contains('"' + person + '"') && !model.mayKnow(reader, person)) {
          add(request + " shows a stranger", person, reply);
        } else if (!isShown && request.endsWith("/people") && model.mustKnow(reader, person)) {
          add(request + " lacks a colleague", person, reply);
        }
      }
      reply
          .json()
          .findValues("conversationIds")
          .forEach(ids -> ids.forEach(id -> checkRoom(id.asLong(), reply)));
    }
    connections.forEach(Runnable::run);
  }

  private boolean readsMessageOf(String person) {
    return model.messages.stream()
        .anyMatch(it -> it.author.equals(person) && it.exists() && model.reads(reader, it.text()));
  }

  private void checkRoom(long id, Answer reply) {
    if (model.places.stream()
        .noneMatch(room -> !room.isDirect && idOf(room) == id && model.enters(reader, room))) {
      add("a person's entry shows a hidden room", "room " + id, reply);
    }
  }

  private static long idOf(Place room) {
    return "general".equals(room.key) ? 0 : room.id;
  }

  /** What is hidden must get the same response as what doesn't exist. */
  private void compare(String what, String requests, String name) {
    run.situations.count("a limited account asks for a " + what);
    for (String request : requests.lines().filter(any -> run.dice().percent(50)).toList()) {
      Answer hidden = ask(request.formatted(name));
      String expected =
          ask(request.formatted(MISSING))
              .body()
              .replace(MISSING, name)
              .replace(MISSING.toUpperCase(Locale.ROOT), name.toUpperCase(Locale.ROOT));
      if (!hidden.body().equals(expected)) {
        add(request + " confirms a " + what, expected, hidden);
      }
    }
  }

  /** The note is deleted again, because the model doesn't have it. */
  private void mentionStranger() {
    String path = "/v1/dms/SELF/messages/note" + run.step();
    Answer sent =
        ask(
            "PUT %s {\"text\":\"@%s @%s\"}"
                .formatted(path, LeakTraces.STRANGER, LeakTraces.SECRET_GROUP));
    Answer note = run.node.ask(reader, "GET", "/v1/messages/" + sent.json().path("index"), "");
    run.situations.countIf(note.status() == 200, "a limited account mentions a stranger");
    if (note.json().has("mentions")) {
      add("a mention confirms a stranger or a group", path, note);
    }
    ask("DELETE " + path);
  }

  private Answer ask(String request) {
    String[] parts = request.replace("SELF", reader).split(" ", 3);
    Answer reply = run.node.ask(reader, parts[0], parts[1], parts.length == 3 ? parts[2] : "");
    run.checkResponse("a probe", LeakModel.Way.ORDINARY, reader, request, reply, List.of());
    return reply;
  }

  private void add(String kind, String detail, Answer reply) {
    run.findings.add(kind, "%s, %s: %s".formatted(reader, detail, reply.body()));
  }
}
