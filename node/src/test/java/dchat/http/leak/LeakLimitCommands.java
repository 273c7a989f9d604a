package dchat.http.leak;

import static dchat.http.leak.LeakModel.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.leak.LeakModel.Place;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Random commands that limit accounts, and change their rooms. */
final class LeakLimitCommands extends LeakCommands {

  /** Ann owns the busy room, and Bob the secret one. */
  static final List<String> CANDIDATES = List.of("ann", "bob", "eve");

  private final LeakRoomCommands rooms;

  LeakLimitCommands(LeakRun run, LeakRoomCommands rooms) {
    super(run);
    this.rooms = rooms;
  }

  @Override
  List<Action> actions() {
    return List.of(
        new Action("limit", 6, false, this::limit),
        new Action("lift a limit", 3, false, () -> limited().ifPresent(this::lift)),
        new Action("add a limited account", 6, false, () -> limited().ifPresent(this::add)),
        new Action("remove a limited account", 6, false, () -> limited().ifPresent(this::remove)),
        new Action("add a latecomer", 2, false, this::addLatecomer),
        new Action("visit a private room", 2, false, () -> limited().ifPresent(this::visit)),
        new Action("explore", 6, false, () -> limited().ifPresent(this::explore)));
  }

  /** Puts everybody into the lists of people, and nobody into new rooms. */
  void open() {
    node.register(LeakTraces.STRANGER);
    asOwner(
        "PATCH",
        "/v1/policy",
        "{'new-rooms':'directory','registration':'invite','sso.owners':'%s'}"
            .formatted(LeakTraces.SECRET_GROUP));
    for (String person : LeakProbes.EVERYBODY) {
      asOwner(
          "PUT",
          "/v1/accounts/" + person + "/display-name",
          "{'displayName':'Dr %s'}".formatted(person));
    }
    asOwner("PUT", "/v1/groups/" + LeakTraces.SECRET_GROUP, "{'members':['olga']}");
    asOwner(
        "PUT",
        "/v1/groups/crew",
        "{'members':['%s']}".formatted(String.join("','", LeakProbes.EVERYBODY)));
  }

  void finish() {
    limited()
        .ifPresent(
            person -> {
              explore(person);
              run.reads.readTheRest(List.of(person));
            });
    asOwner("PATCH", "/v1/policy", "{'registration':'open'}");
  }

  private void asOwner(String method, String path, String json) {
    assertThat(send(OWNER, method, path, json)).as(path).isTrue();
  }

  private Optional<String> limited() {
    return dice().any(model.limited.stream().filter(model::isLetIn));
  }

  private void limit() {
    String person = dice().of(CANDIDATES);
    List<Place> chosen =
        model.places.stream()
            .filter(
                room ->
                    !room.isPrivate
                        && !room.isDeleted
                        && dice().percent("general".equals(room.key) ? 10 : 40))
            .toList();
    limit(person, chosen);
  }

  private void limit(String person, List<Place> chosen) {
    List<String> names = chosen.stream().map(room -> "'" + room.name + "'").toList();
    send(
        OWNER,
        "PUT",
        "/v1/accounts/" + person + "/limited",
        "{'rooms':%s}".formatted(names),
        ok -> model.limit(person, chosen));
  }

  private void lift(String person) {
    String path = "/v1/accounts/" + person + "/limited";
    if (dice().percent(20)) {
      send(person, "DELETE", path, "");
    } else {
      asOwner("DELETE", path, "");
      model.liftLimit(person);
      run.situations.count("a limit is lifted");
    }
  }

  private void add(String person) {
    Place room = room().orElseThrow();
    rooms.addMember(room, readerOf(room), person);
  }

  private void remove(String person) {
    place(room -> !room.isDirect && model.enters(person, room))
        .ifPresent(room -> remove(person, room));
  }

  /** The read marker stays behind, and must not count as a membership. */
  private void remove(String person, Place room) {
    send(person, "PUT", room.path(person) + "/read-marker", "{'index':%d}".formatted(node.index()));
    String sender = dice().of(person, moderatorOf(room));
    send(
        sender,
        "DELETE",
        room.path(sender) + "/members/" + (sender.equals(person) ? "me" : person),
        "",
        ok -> model.removeMember(room, person, node.now()));
  }

  private void visit(String person) {
    place(room -> !room.isDirect && room.isPrivate)
        .ifPresent(
            room -> {
              rooms.addMember(room, readerOf(room), person);
              remove(person, room);
              new LeakProbes(run, person).probe();
            });
  }

  /** Adds somebody to a public room who has missed its private period. */
  private void addLatecomer() {
    Predicate<Place> wasPrivate =
        room ->
            !room.isPrivate
                && model
                    .messagesOf(room)
                    .anyMatch(it -> it.exists() && it.text().isFromPrivateTime);
    Place room = place(wasPrivate).orElseGet(this::newRoomWithPrivatePeriod);
    String person = somebody(one -> !room.members.contains(one) && !model.moderates(one));
    limit(person, dice().percent(50) ? List.of(room) : List.of());
    model.noteReaders();
    rooms.addMember(room, OWNER, person);
    if (model.limited.contains(person) && model.isLetIn(person)) {
      explore(person);
    }
  }

  private Place newRoomWithPrivatePeriod() {
    rooms.create(id("late"), id("late"), OWNER, false);
    Place room = model.places.getLast();
    rooms.switchReaders(room, OWNER);
    new LeakMessageCommands(run).post(OWNER, room, "", true);
    rooms.switchReaders(room, OWNER);
    model.noteReaders();
    return room;
  }

  private void explore(String person) {
    run.situations.countIf(
        model.messages.stream()
            .anyMatch(
                it ->
                    model.enters(person, it.place)
                        && it.exists()
                        && !model.reads(person, it.text())),
        "a limited account is in a room that was private");
    new LeakProbes(run, person).probe();
    run.reads.readTexts(person);
  }
}
