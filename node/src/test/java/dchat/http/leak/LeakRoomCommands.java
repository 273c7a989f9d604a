package dchat.http.leak;

import static dchat.http.leak.LeakModel.ACCOUNTS;
import static dchat.http.leak.LeakModel.OWNER;

import dchat.http.leak.LeakModel.Message;
import dchat.http.leak.LeakModel.Place;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Random commands that change rooms and their members. */
final class LeakRoomCommands extends LeakCommands {
  private record Ban(String id, Place room, String person, boolean wasMember) {
    @Override
    public String toString() {
      return id;
    }
  }

  private final List<Ban> bans = new ArrayList<>();

  LeakRoomCommands(LeakRun run) {
    super(run);
  }

  @Override
  List<Action> actions() {
    return List.of(
        new Action("create", 2, true, this::create),
        new Action("private or public", 8, false, this::switchReaders),
        new Action("add a member", 4, false, this::addMember),
        new Action("remove a member", 5, false, this::removeMember),
        new Action("ban from a room", 2, true, this::ban),
        new Action("lift a ban from a room", 2, true, this::lift),
        new Action("topic", 4, true, this::setTopic),
        new Action("rename", 2, true, () -> change("'name':'%s'".formatted(name()))),
        new Action("archive", 1, true, () -> change("'archived':" + dice().percent(50))),
        new Action("delete a room", 2, true, this::delete),
        new Action("restore", 6, false, this::restore),
        new Action("retention of a room", 2, true, this::setRetention));
  }

  /** There are few names, so that rooms take those of others. */
  private String name() {
    return "room" + dice().below(4);
  }

  private void create() {
    create(id("created"), name(), somebody(any -> true), dice().percent(60));
  }

  void create(String key, String name, String creator, boolean isPrivate) {
    send(
        creator,
        "PUT",
        "/v1/rooms/" + name,
        isPrivate ? "{'private':true}" : "",
        reply -> {
          if (reply.status() == 201) {
            Place room = addRoom(key, name, creator, isPrivate);
            if (isPrivate) {
              room.admit(creator);
            }
          }
        });
  }

  private String governorOf(Place room) {
    return somebody(
        person ->
            person.equals(OWNER)
                || room.key.equals(BUSY_ROOM)
                    && person.equals("ann")
                    && !model.limited.contains(person));
  }

  private void switchReaders() {
    Place room = room().orElseThrow();
    switchReaders(room, governorOf(room));
  }

  void switchReaders(Place room, String sender) {
    boolean hides = !room.isPrivate;
    send(
        sender,
        "PATCH",
        room.path(sender),
        "{'private':%s}".formatted(hides),
        reply -> {
          if (hides) {
            hide(room, sender);
          } else {
            reveal(room, sender);
          }
        });
  }

  private void reveal(Place room, String sender) {
    if (room.wasPublic
        && (room.members.contains(sender) || "owner".equals(model.roles.get(sender)))) {
      model.makePublic(room);
    }
  }

  private void hide(Place room, String sender) {
    if (model
        .messagesOf(room)
        .flatMap(message -> message.versions.stream())
        .anyMatch(text -> text.isFromPrivateTime && text.gone.isEmpty())) {
      run.findings.add("a room with private texts becomes private again", room.name);
    }
    Set<String> writers =
        model
            .messagesOf(room)
            .filter(Message::exists)
            .map(message -> message.author)
            .filter(ACCOUNTS::contains)
            .filter(writer -> !model.deletedAccounts.contains(writer))
            .collect(Collectors.toCollection(HashSet::new));
    Set<String> allowed = new HashSet<>(writers);
    allowed.addAll(room.insiders);
    allowed.add(sender);
    allowed.removeIf(person -> !model.hasAccess(person, room));
    writers.retainAll(allowed);
    writers.removeAll(room.everBanned);
    writers.removeAll(model.bannedEverywhere);
    writers.add(sender);
    room.isPrivate = true;
    takeMembers(room, writers, allowed);
  }

  /** The model knows neither who owns a room nor which bans apply, so it only sets bounds. */
  private void takeMembers(Place room, Set<String> required, Set<String> allowed) {
    Set<Long> ids =
        node.fixture().chat.view().rooms().get(room.name).settings().members().orElseThrow();
    List<String> members =
        ACCOUNTS.stream().filter(one -> ids.contains(node.account(one))).toList();
    if (!members.containsAll(required) || !allowed.containsAll(members)) {
      run.findings.add(
          "a private room has the wrong members",
          "%s, but it needs %s and allows %s".formatted(members, required, allowed));
    }
    room.members.clear();
    members.forEach(room::admit);
  }

  private void addMember() {
    Place room = room().orElseThrow();
    addMember(room, readerOf(room), dice().of(ACCOUNTS));
  }

  void addMember(Place room, String sender, String person) {
    send(
        sender,
        "PUT",
        room.path(sender) + "/members/" + (person.equals(sender) ? "me" : person),
        "",
        reply -> {
          if (model.limited.contains(sender)) {
            return;
          }
          if (room.isPrivate && room.members.contains(sender)) {
            room.admit(person);
          } else if (!room.isPrivate && model.limited.contains(person)) {
            room.addLimited(person);
          } else {
            room.joined.add(person);
          }
        });
  }

  private void removeMember() {
    place(one -> !one.isDirect && !one.members.isEmpty())
        .ifPresent(
            room -> {
              String person = somebody(room.members::contains);
              String moderator = moderatorOf(room);
              String sender = dice().percent(50) ? person : moderator;
              send(
                  sender,
                  "DELETE",
                  room.path(sender) + "/members/" + (person.equals(sender) ? "me" : person),
                  "",
                  reply -> model.removeMember(room, person, node.now()));
            });
  }

  private void ban() {
    Place room = room().orElseThrow();
    String person = anybodyButTheOwner();
    send(
        moderatorOf(room),
        "PUT",
        "/v1/restrictions/" + id("ban"),
        "{'kind':'ban','account':'%s','room':'%s'}".formatted(person, room.name),
        reply -> {
          bans.add(new Ban(id("ban"), room, person, room.members.contains(person)));
          room.everBanned.add(person);
          model.removeMember(room, person, node.now());
        });
  }

  private void lift() {
    dice()
        .any(bans.stream())
        .ifPresent(
            ban ->
                send(
                    moderatorOf(ban.room()),
                    "DELETE",
                    "/v1/restrictions/" + ban.id(),
                    "",
                    reply -> readmit(ban)));
  }

  private void readmit(Ban lifted) {
    Place room = lifted.room();
    if (room.isPrivate && !room.isDeleted) {
      Set<String> allowed = new HashSet<>(room.members);
      bans.stream()
          .filter(ban -> ban.room() == room && ban.wasMember())
          .map(Ban::person)
          .filter(lifted.person()::equals)
          .forEach(allowed::add);
      takeMembers(room, Set.copyOf(room.members), allowed);
    }
  }

  private void setTopic() {
    Place room = room().orElseThrow();
    String sender = moderatorOf(room);
    send(
        sender,
        "PUT",
        room.path(sender) + "/topic",
        "{'topic':'%s'}".formatted(marker('t')),
        reply -> addTopic(room, sender, marker('t')));
  }

  private void change(String field) {
    Place room = room().orElseThrow();
    String sender = moderatorOf(room);
    send(
        sender,
        "PATCH",
        room.path(sender),
        "{" + field + "}",
        reply -> {
          if (field.startsWith("'name'")) {
            room.name = field.split("'")[3];
          }
        });
  }

  private void setRetention() {
    Place room = room().orElseThrow();
    int days = dice().below(4);
    String value = List.of("policy", "1d", "2d", "forever").get(days);
    send(
        OWNER,
        "PATCH",
        room.path(OWNER),
        "{'retention':'%s'}".formatted(value),
        reply -> room.retentionDays = days == 0 ? Optional.empty() : Optional.of(days % 3));
  }

  private void delete() {
    Place room = room().orElseThrow();
    String sender = moderatorOf(room);
    send(sender, "DELETE", room.path(sender), "", reply -> model.delete(room, node.now()));
  }

  private void restore() {
    dice().any(model.places.stream().filter(room -> room.isDeleted)).ifPresent(this::restore);
  }

  private void restore(Place room) {
    String sender = somebody(person -> person.equals(OWNER) || room.members.contains(person));
    String other = name();
    String name = dice().percent(70) ? room.name : other;
    send(
        sender,
        "POST",
        "/v1/rooms/" + name + "/restore",
        "{'id':%d}".formatted(room.id),
        reply -> {
          room.isDeleted = false;
          room.name = name;
          if (room.isPrivate && !room.members.contains(sender)) {
            reveal(room, sender);
          }
        });
  }
}
