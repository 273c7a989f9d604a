package dchat.http.leak;

import static dchat.http.leak.LeakModel.ACCOUNTS;
import static dchat.http.leak.LeakModel.OWNER;

import dchat.http.PlainClient.Answer;
import dchat.http.leak.LeakModel.Kind;
import dchat.http.leak.LeakModel.Message;
import dchat.http.leak.LeakModel.Place;
import dchat.http.leak.LeakModel.Way;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What all random commands share: choosing who does what, and sending it. The model follows a
 * command if the node accepts it, except if it would show a text to more people and its sender had
 * no right to that.
 */
abstract class LeakCommands {
  /** Most commands go to this room, because a leak needs several in the same place. */
  static final String BUSY_ROOM = "busy";

  /** With this length, no age is ever near a whole number of days. */
  static final Duration DAY = Duration.ofHours(27);

  /**
   * One kind of step.
   *
   * @param weight how often it is chosen
   * @param isOptional whether half of the histories leave it out, so that others come more often
   */
  record Action(String name, int weight, boolean isOptional, Runnable run) {}

  final LeakRun run;
  final LeakModel model;
  final LeakNode node;

  LeakCommands(LeakRun run) {
    this.run = run;
    model = run.model;
    node = run.node;
  }

  abstract List<Action> actions();

  LeakDice dice() {
    return run.dice();
  }

  /** Returns an id that only this step uses. */
  String id(String prefix) {
    return prefix + run.step();
  }

  String marker(char suffix) {
    return id(LeakModel.PREFIX) + suffix;
  }

  /** Sends a request, changes the model if it is accepted, and checks the response. */
  boolean send(String person, String method, String path, String json, Consumer<Answer> accepted) {
    String body = json.replace('\'', '"');
    Answer reply = node.ask(person, method, path, body);
    boolean isAccepted = reply.status() / 100 == 2;
    String request = (method + " " + path + " " + body).strip();
    run.happened(
        "%s %s -> %s"
            .formatted(
                person,
                request,
                isAccepted ? "@" + node.index() : reply.json().path("code").asText()));
    if (isAccepted) {
      accepted.accept(reply);
    }
    run.checkResponse("the response to a write", Way.ORDINARY, person, request, reply, List.of());
    return isAccepted;
  }

  boolean send(String person, String method, String path, String json) {
    return send(person, method, path, json, reply -> {});
  }

  /** Mostly returns somebody who fits, and sometimes anybody, to see the refusal. */
  String somebody(Predicate<String> fits) {
    String anybody = dice().of(ACCOUNTS);
    Optional<String> fitting = dice().any(ACCOUNTS.stream().filter(model::isLetIn).filter(fits));
    return dice().percent(90) ? fitting.orElse(anybody) : anybody;
  }

  String readerOf(Place place) {
    return somebody(person -> model.enters(person, place));
  }

  String moderatorOf(Place room) {
    return somebody(person -> model.enters(person, room) && model.moderates(person));
  }

  String anybodyButTheOwner() {
    return dice().any(ACCOUNTS.stream().filter(name -> !name.equals(OWNER))).orElseThrow();
  }

  /** A deleted room is never chosen, because its name may lead to another one. */
  Optional<Place> place(Predicate<Place> fits) {
    List<Place> places = model.places.stream().filter(fits.and(one -> !one.isDeleted)).toList();
    Optional<Place> any = dice().any(places.stream());
    return dice().percent(run.isInPast() ? 95 : 55)
        ? places.stream().filter(one -> one.key.equals(BUSY_ROOM)).findAny().or(() -> any)
        : any;
  }

  Optional<Place> room() {
    return place(one -> !one.isDirect);
  }

  /** Sometimes returns a message that no longer exists. */
  Optional<Message> messageOf(Place place, Predicate<Message> fits) {
    boolean mustExist = dice().percent(90);
    return dice().any(model.messagesOf(place).filter(fits).filter(m -> m.exists() || !mustExist));
  }

  Optional<Message> message(Predicate<Message> fits) {
    return place(one -> model.messagesOf(one).anyMatch(fits)).flatMap(one -> messageOf(one, fits));
  }

  static String path(Message message, String person) {
    return message.place.path(person) + "/messages/" + message.id;
  }

  Place addRoom(String key, String name, String creator, boolean isPrivate) {
    var room = new Place(key, false);
    room.name = name;
    room.id = node.index();
    room.isPrivate = isPrivate;
    room.wasPublic = !isPrivate;
    room.insiders.add(creator);
    room.joined.add(creator);
    if (model.limited.contains(creator)) {
      run.findings.add("a limited account creates a room", name);
    }
    model.places.add(room);
    return room;
  }

  Place conversation(Stream<String> people) {
    List<String> sorted = people.distinct().sorted().toList();
    String key = String.join(",", sorted);
    return model.places.stream()
        .filter(place -> place.key.equals(key))
        .findAny()
        .orElseGet(
            () -> {
              var place = new Place(key, true);
              place.isPrivate = true;
              place.members.addAll(sorted);
              model.places.add(place);
              return place;
            });
  }

  /** Adds the message that the node has just accepted. */
  Message addMessage(String id, Place place, String author, String marker, long at) {
    var message = new Message(id, place, author, at);
    message.index = node.indexOfText();
    message.witnesses.addAll(LeakModel.PEOPLE);
    model.addVersion(message, marker);
    model.messages.add(message);
    return message;
  }

  void addTopic(Place room, String author, String marker) {
    model.topicsOf(room).forEach(topic -> topic.remove("that was replaced"));
    model.write(marker, Kind.TOPIC, author, room);
  }

  /** Erasure goes by a time that has lasted an hour, so it takes two clean-ups. */
  void passDay() {
    Duration lag = Duration.ofHours(2);
    run.happened("%d hours pass, with clean-ups".formatted(DAY.toHours()));
    long before = node.index();
    node.cleanUp(DAY.minus(lag));
    model.expire(node.now());
    node.cleanUp(lag);
    for (long id : node.roomsOfStoppedHooks(before)) {
      model.places.stream().filter(room -> room.id == id).forEach(Place::countNotice);
    }
  }
}
