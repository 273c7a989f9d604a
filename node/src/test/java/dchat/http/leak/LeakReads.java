package dchat.http.leak;

import static dchat.http.leak.LeakModel.ACCOUNTS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.http.PlainClient.Answer;
import dchat.http.leak.LeakModel.Kind;
import dchat.http.leak.LeakModel.Message;
import dchat.http.leak.LeakModel.Place;
import dchat.http.leak.LeakModel.Report;
import dchat.http.leak.LeakModel.Text;
import dchat.http.leak.LeakModel.Way;
import dchat.http.web.OpenApiEndpoint;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/** Calls the GET routes of {@code openapi.yaml}, and knows what each of them must show. */
final class LeakReads {
  /** The routes that aren't called, and why. */
  static final Map<String, String> LEFT_OUT =
      Map.of(
          "/openapi.yaml", "a file that never changes",
          "/mail/{token}", "needs the token from a mail, and shows only an account's name",
          "/v1/cluster/backup", "contains all conversations, and only administrators get it",
          "/v1/cluster/settings", "contains only configuration",
          "/v1/device-codes/{code}", "describes a device that waits to sign in");

  static final List<String> ROUTES = routes();

  /** These show moderators more than others, but nothing of rooms that they aren't in. */
  static final List<String> OF_MODERATORS =
      List.of(
          "/v1/audit",
          "/v1/hooks",
          "/v1/restrictions",
          "/v1/files",
          "/v1/reports",
          "/v1/deleted-rooms",
          "/v1/rooms/{room}/members",
          "/v1/rooms/{room}/preview",
          "/v1/rooms/{room}/pinning",
          "/v1/policy/preview",
          "/v1/accounts/{name}/holdings",
          "/v1/accounts/{name}/preview",
          "/v1/accounts/{name}/export");

  /** Each reader calls these. Any other route is called once in a history. */
  private static final List<String> WITH_TEXTS =
      List.of(
          "/messages",
          "/v1/events",
          "/v1/rooms",
          "/v1/deleted-rooms",
          "/v1/dms",
          "/v1/unread",
          "/v1/threads",
          "/v1/activity",
          "/v1/saved",
          "/v1/pages",
          "/v1/pages/history",
          "/v1/search",
          "/v1/reports",
          "/v1/rooms/{room}",
          "/v1/files/{id}",
          "/v1/files/{id}/preview",
          "/v1/accounts/{name}/export");

  private static final Map<String, List<String>> OPTIONS =
      Map.of(
          "/v1/rooms", List.of("", "", "?archived=true"),
          "/v1/threads", List.of("", "", "?unread=true"),
          "/v1/unread", List.of("", "?scope=joined"),
          "/v1/activity", List.of("", "", "?unread=true"),
          "/v1/accounts/{name}/preview", List.of("?action=ban"),
          "/v1/rooms/{room}/preview", List.of("?retention=1d"),
          "/v1/policy/preview", List.of("?retention=1d"));

  private final LeakRun run;
  private final LeakModel model;
  private final Set<String> answered = new HashSet<>();

  LeakReads(LeakRun run) {
    this.run = run;
    model = run.model;
  }

  private static List<String> routes() {
    JsonNode description =
        new ObjectMapper().valueToTree(new Yaml().<Object>load(OpenApiEndpoint.text()));
    return description.path("paths").properties().stream()
        .filter(path -> path.getValue().has("get"))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the routes that have answered somebody with 200. */
  Set<String> answered() {
    return answered;
  }

  private static boolean hasTexts(String route) {
    return WITH_TEXTS.contains(route) || route.contains("/messages");
  }

  void read(String route, String reader) {
    new Visit(route, reader, Optional.empty()).call();
  }

  /** Calls the routes that could show this text. */
  void lookFor(String reader, Text text) {
    text.message
        .map(Message::texts)
        .orElseGet(() -> Stream.of(text))
        .flatMap(part -> model.objection(reader, part.marker, Way.ORDINARY).stream())
        .forEach(run.situations::count);
    ROUTES.stream()
        .filter(
            route ->
                hasTexts(route) && !route.startsWith(text.place.isDirect ? "/v1/rooms" : "/v1/dms"))
        .forEach(route -> new Visit(route, reader, text.message).call());
  }

  void readTexts(String reader) {
    model.texts.keySet().stream()
        .flatMap(marker -> model.objection(reader, marker, Way.ORDINARY).stream())
        .distinct()
        .forEach(run.situations::count);
    ROUTES.stream().filter(LeakReads::hasTexts).forEach(route -> read(route, reader));
  }

  void readTheRest(List<String> readers) {
    for (String route : ROUTES) {
      if (!hasTexts(route) && !LEFT_OUT.containsKey(route)) {
        read(route, run.dice().of(readers));
      }
    }
  }

  /** One reader at one route. */
  private final class Visit {
    private final String route;
    private final String reader;
    private final LeakDice dice = run.dice();
    private final Optional<Message> wanted;

    Visit(String route, String reader, Optional<Message> wanted) {
      this.wanted = wanted;
      this.route = route;
      this.reader = reader;
    }

    void call() {
      switch (route) {
        case "/messages" -> publicEvents();
        case "/v1/events" -> events();
        case "/v1/search" -> search();
        case "/v1/reports" -> reports();
        case "/v1/accounts/{name}/export" -> export();
        case "/v1/files/{id}", "/v1/files/{id}/preview" ->
            message(one -> !one.attached.isEmpty()).ifPresent(this::file);
        case "/v1/messages/{index}" ->
            message(any -> true)
                .ifPresent(one -> get("/v1/messages/" + one.index, Stream.of(one.text())));
        case "/v1/rooms/{room}" -> {
          Place any = dice.any(places()).orElseThrow();
          Stream<Place> known = places().filter(room -> model.finds(reader, room)).limit(1);
          Stream.concat(Stream.of(any), known)
              .distinct()
              .forEach(room -> get(room.path(reader), model.topicsOf(room)));
        }
        case "/v1/rooms/{room}/messages", "/v1/dms/{user}/messages" -> pages();
        case "/v1/rooms/{room}/messages/{id}/replies", "/v1/dms/{user}/messages/{id}/replies" ->
            message(this::isHere, one -> model.repliesTo(one).findAny().isPresent())
                .ifPresent(this::replies);
        case "/v1/rooms/{room}/messages/{id}/versions", "/v1/dms/{user}/messages/{id}/versions" ->
            message(this::isHere, one -> one.versions.size() > 1).ifPresent(this::versions);
        default -> other();
      }
    }

    /** A new route lands here. If it never answers with 200, a test asks for a case above. */
    private void other() {
      Optional<Message> message = message(this::isHere);
      String path =
          route
                  .replaceFirst(
                      "/v1/(rooms/\\{room}|dms/\\{user})",
                      message.map(one -> one.place.path(reader)).orElse("/v1/rooms/general"))
                  .replace("/imports/{id}", "/imports/slack")
                  .replace("{id}", message.map(one -> one.id).orElse("none"))
                  .replace("{index}", message.map(one -> "" + one.index).orElse("1"))
                  .replace("{name}", dice.of(ACCOUNTS))
                  .replaceAll("\\{\\w+}", "unknown")
              + dice.of(OPTIONS.getOrDefault(route, List.of("")));
      get(path, Stream.empty());
    }

    private boolean isHere(Message message) {
      return message.place.isDirect == route.startsWith("/v1/dms");
    }

    private Stream<Place> places() {
      return model.places.stream().filter(place -> place.isDirect == route.startsWith("/v1/dms"));
    }

    private Optional<Message> message(Predicate<Message> fits) {
      boolean readable = dice.percent(40);
      return message(fits, one -> readable == model.reads(reader, one.text()));
    }

    private Optional<Message> message(Predicate<Message> fits, Predicate<Message> isBetter) {
      List<Message> fitting = model.messages.stream().filter(fits).toList();
      Optional<Message> any = dice.any(fitting.stream());
      Optional<Message> better = dice.any(fitting.stream().filter(isBetter));
      return wanted
          .filter(fits)
          .filter(one -> isBetter.test(one) || dice.percent(50))
          .or(() -> better)
          .or(() -> any);
    }

    private void pages() {
      for (Place place : places().toList()) {
        if (model.messagesOf(place).findAny().isPresent() && model.finds(reader, place)) {
          get(place.path(reader) + "/messages?limit=200", shown(model.messagesOf(place)));
        }
      }
      message(this::isHere)
          .ifPresent(
              one -> {
                String path = one.place.path(reader) + "/messages?";
                get(path + "pinned=true", Stream.empty());
                get(path + "threads=collapsed", Stream.empty());
                JsonNode page = get(path + "limit=3", Way.ORDINARY, List.of()).json();
                if (page.hasNonNull("prev")) {
                  get(
                      path + dice.of("before=", "after=") + page.path("prev").asText(),
                      Stream.empty());
                }
              });
    }

    private Stream<Text> shown(Stream<Message> messages) {
      return messages
          .flatMap(one -> Stream.concat(Stream.of(one.text()), one.attached.stream()))
          .filter(text -> text.kind != Kind.FILE_CONTENT && text.kind != Kind.FILE_PREVIEW);
    }

    private void replies(Message root) {
      boolean isFound = model.finds(reader, root.place) && model.isOwed(reader, root.text());
      get(
          LeakCommands.path(root, reader) + "/replies",
          shown(model.repliesTo(root).filter(any -> isFound)));
    }

    private void versions(Message message) {
      boolean isOwed =
          reader.equals(message.author)
              && model.finds(reader, message.place)
              && model.isOwed(reader, message.text());
      get(
          LeakCommands.path(message, reader) + "/versions",
          Way.VERSIONS,
          isOwed ? message.versions : List.of());
    }

    /** A message and its file have the number of their step. */
    private void file(Message message) {
      boolean isPreview = route.endsWith("/preview");
      get(
          route.replace("{id}", "f" + message.id.substring(1)),
          message.attached.stream().filter(text -> isPreview == (text.kind == Kind.FILE_PREVIEW)));
    }

    private void publicEvents() {
      message(this::isHere)
          .ifPresent(one -> get("/messages?limit=1000&room=" + one.place.name, Stream.empty()));
      get(
          "/messages?limit=1000",
          model.isLetIn(reader) && !model.limited.contains(reader)
              ? LeakStreams.owed(model, LeakModel.GUEST, 0).stream()
              : Stream.empty());
    }

    private void events() {
      String path = "/v1/events?follow=false";
      get(
          path
              + (dice.percent(30)
                  ? "&scope=joined&also=" + dice.any(places()).orElseThrow().name
                  : ""),
          Stream.empty());
      long any = dice.below((int) run.node.index());
      long after = dice.percent(50) ? 0 : any;
      get(path + "&after=" + after, LeakStreams.owed(model, reader, after).stream());
      message(one -> true).ifPresent(one -> selectedEvents(path + "&after=" + after, after, one));
    }

    private void selectedEvents(String path, long after, Message message) {
      Place place = message.place;
      get(path + "&thread=" + message.index, Stream.empty());
      // Erasure replaces a participant's name, so the former one selects nothing.
      boolean isNamed =
          !place.isDirect || place.members.stream().noneMatch(model.erasedPeople::contains);
      get(
          path + place.path(reader).replace("/v1/rooms/", "&room=").replace("/v1/dms/", "&dm="),
          LeakStreams.owed(model, reader, after).stream()
              .filter(text -> isNamed && text.place == place));
    }

    /** Finding a message by a hidden word would confirm a guess. */
    private void search() {
      get(
          "/v1/search?limit=50&q=" + LeakModel.PREFIX,
          run.isIndexed() && model.messages.size() <= 50
              ? shown(model.messages.stream())
              : Stream.empty());
      message(any -> run.isIndexed())
          .ifPresent(
              one -> {
                String place = one.place.isDirect ? "@" + one.author : one.place.name;
                for (String filter :
                    List.of("in:" + place, dice.of("from:" + one.author, "has:file"))) {
                  get(
                      "/v1/search?limit=50&q=" + dice.of("", LeakModel.PREFIX + "+") + filter,
                      Stream.empty());
                }
              });
      dice.any(model.texts.values().stream().filter(text -> !model.reads(reader, text)))
          .ifPresent(
              hidden -> {
                Answer reply = get("/v1/search?q=" + hidden, Way.ORDINARY, List.of());
                if (reply.json().findValue("id") != null) {
                  run.findings.add(
                      "a search finds a message by a hidden word",
                      "%s looks for %s: %s".formatted(reader, hidden, reply.body()));
                }
              });
    }

    private void reports() {
      get(
          route,
          Way.REPORTS,
          model.reports.stream()
              .filter(report -> !model.isWithheld(report))
              .map(Report::text)
              .filter(text -> text.gone.isEmpty() && !text.author.equals(reader))
              .filter(text -> model.moderates(reader) && model.isLetIn(reader))
              .toList());
    }

    private void export() {
      String other =
          message(one -> ACCOUNTS.contains(one.author))
              .map(one -> one.author)
              .orElse(dice.of(ACCOUNTS));
      boolean isOwn = ACCOUNTS.contains(reader) && !(dice.percent(70) && model.moderates(reader));
      String person = isOwn ? reader : other;
      boolean isComplete = isOwn && model.isLetIn(reader) || reader.equals(LeakModel.ADMINISTRATOR);
      boolean isLimited = model.limited.contains(reader);
      get(
          "/v1/accounts/" + person + "/export",
          Way.EXPORT,
          model.messages.stream()
              .filter(message -> isComplete && message.author.equals(person) && message.exists())
              .filter(message -> !isLimited || isExportedWithLimit(message))
              .flatMap(message -> message.versions.stream())
              .toList());
    }

    private boolean isExportedWithLimit(Message message) {
      boolean isOwed = model.isOwed(reader, message.text());
      run.situations.count(
          "a limited account exports its data with "
              + (isOwed ? "a visible" : "a lost")
              + " message");
      return isOwed;
    }

    private void get(String path, Stream<Text> contents) {
      get(path, Way.ORDINARY, contents.filter(text -> model.isOwed(reader, text)).toList());
    }

    private Answer get(String path, Way way, List<Text> owed) {
      Answer reply = run.node.ask(reader, "GET", path, "");
      if (reply.status() == 200) {
        answered.add(route);
      }
      run.checkResponse("GET " + route, way, reader, "GET " + path, reply, owed);
      for (String trace : new LeakTraces(model, reader).inResponse(route, path, reply)) {
        run.findings.add(
            "GET " + route + " shows " + trace, reader + " " + path + ": " + reply.body());
      }
      return reply;
    }
  }
}
