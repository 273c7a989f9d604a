package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.Origin;
import dchat.chat.command.Restriction;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.RemoveFromRoom;
import dchat.process.CapturedLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only its members learn that a private room exists and read its messages. */
class PrivateRoomsTest extends HttpTest {
  private static final List<String> PEOPLE = List.of("olga", "mona", "ann", "bob", "cat");
  private static final int ROOMS = 6;

  /** A message in each private room. */
  private final Map<String, String> messages = new HashMap<>();

  /** Everything that can be read, except the event stream. "ROOM" stands for each private room. */
  private static final List<String> PATHS =
      List.of(
          "/messages",
          "/messages?after=3",
          "/messages?room=ROOM",
          "/metrics",
          "/v1/cluster",
          "/v1/rooms",
          "/v1/rooms/ROOM/messages",
          "/v1/rooms/ROOM/members",
          "/v1/rooms/ROOM/messages/MESSAGE/versions",
          "/v1/accounts/me",
          "/v1/accounts/OTHER/export",
          "/v1/sessions",
          "/v1/invitations",
          "/v1/unread",
          "/v1/dms",
          "/v1/users/active",
          "/v1/search?q=secret",
          "/v1/search?q=secret&room=ROOM",
          "/v1/reports",
          "/v1/restrictions",
          "/v1/audit?limit=1000",
          "/v1/deleted-rooms",
          "/v1/policy");

  @Tag("gate")
  @ParameterizedTest
  @ValueSource(longs = {2, 3})
  @ResourceLock("dchat.audit")
  void the_same_holds_for_other_members(long seed) throws Exception {
    nobody_learns_of_a_room_they_do_not_belong_to(seed);
  }

  @Tag("gate")
  @ParameterizedTest
  @ValueSource(longs = 1)
  @ResourceLock("dchat.audit")
  void nobody_learns_of_a_room_they_do_not_belong_to(long seed) throws Exception {
    start();
    var chat = new PopulatedChat(node);
    PEOPLE.forEach(chat::join);
    chat.promote("mona", Role.MODERATOR);
    Map<String, Set<String>> members;
    try (var log = new CapturedLog("dchat.audit")) {
      members = createRooms(chat, new Random(seed));
      assertThat(log.lines()).anyMatch(line -> line.contains("in a private room"));
      assertThat(log.lines()).noneMatch(line -> line.contains("hidden"));
    }
    node.awaitIndexed();

    List<String> readers = new ArrayList<>(PEOPLE);
    readers.addAll(List.of("guest", "administrator"));
    for (String reader : readers) {
      for (String room : members.keySet()) {
        boolean belongs = members.get(room).contains(reader);
        for (String path : PATHS) {
          String filled =
              path.replace("ROOM", room)
                  .replace("MESSAGE", messages.get(room))
                  .replace("OTHER", reader.equals("ann") ? "bob" : "ann");
          String answer = chat.ask(reader, "GET", filled, "").body();
          // A refusal may repeat the requested name.
          // The name of a room that was public isn't secret.
          boolean mayBeNamed = path.contains("ROOM") || room.startsWith("former");
          String revealed = mayBeNamed ? "in " + room : room;
          if (path.equals("/v1/reports")) {
            // Moderators see the reported message, which names the room here.
            revealed = '"' + room + '"';
          }
          // Administrators can export everything, because they can also read backups.
          boolean complete = reader.equals("administrator") && path.endsWith("/export");
          if (!belongs && !complete) {
            assertThat(answer).as("%s reads %s", reader, path).doesNotContain(revealed);
          }
        }
        if (belongs) {
          assertThat(chat.ask(reader, "GET", "/v1/rooms", "").body()).contains(room);
          assertThat(chat.ask(reader, "GET", "/v1/search?q=secret", "").body())
              .contains("in " + room);
        }
      }
    }
  }

  /** Creates rooms, adds and removes members, and returns the members of each room at the end. */
  private Map<String, Set<String>> createRooms(PopulatedChat chat, Random random) {
    Map<String, Set<String>> members = new HashMap<>();
    for (int i = 0; i < ROOMS; i++) {
      boolean always = random.nextBoolean();
      String room = (always ? "hidden" : "former") + i + "x";
      String owner = PEOPLE.get(random.nextInt(PEOPLE.size()));
      if (always) {
        chat.createPrivateRoom(owner, room);
        messages.put(room, chat.post(owner, room, "a secret in " + room));
      } else {
        // Messages from before the room became private have to be hidden, too.
        chat.createRoom(owner, room);
        messages.put(room, chat.post(owner, room, "a secret in " + room));
        chat.makePrivate(owner, room);
      }
      Set<String> inside = new HashSet<>(Set.of(owner));
      var origin = Origin.member(chat.session(owner), "");
      for (String other : PEOPLE) {
        if (!other.equals(owner) && random.nextInt(3) == 0) {
          chat.apply(new AddToRoom(origin, room, chat.account(other)));
          chat.post(other, room, "another secret in " + room);
          if (random.nextBoolean()) {
            chat.apply(new RemoveFromRoom(origin, room, chat.account(other)));
          } else {
            inside.add(other);
          }
        }
      }
      chat.ask(
          owner,
          "PUT",
          "/v1/reports/" + chat.id(),
          "{\"room\":\"%s\",\"message\":\"%s\",\"reason\":\"in %s\"}"
              .formatted(room, messages.get(room), room));
      members.put(room, inside);
    }
    return members;
  }

  @Test
  void a_deleted_private_room_is_visible_only_to_its_members() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    PEOPLE.forEach(chat::join);
    chat.promote("mona", Role.MODERATOR);
    chat.createPrivateRoom("olga", "plans");
    chat.post("olga", "plans", "a secret");
    chat.ask("olga", "DELETE", "/v1/rooms/plans", "");

    for (String path : List.of("/v1/deleted-rooms", "/v1/audit", "/v1/accounts/olga/export")) {
      assertThat(chat.ask("mona", "GET", path, "").body()).doesNotContain("plans", "secret");
    }
    assertThat(chat.ask("olga", "GET", "/v1/deleted-rooms", "").body()).contains("plans");
    assertThat(chat.ask("mona", "POST", "/v1/rooms/plans/restore", "{}").status()).isEqualTo(404);
    assertThat(chat.ask("olga", "POST", "/v1/rooms/plans/restore", "{}").status()).isEqualTo(200);
    assertThat(chat.ask("olga", "GET", "/v1/search?q=nothing", "").status()).isEqualTo(200);
  }

  @Test
  void a_room_that_cannot_become_private_again_says_what_to_do_instead() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    PEOPLE.forEach(chat::join);
    chat.createRoom("ann", "plans");
    chat.makePrivate("ann", "plans");
    chat.post("ann", "plans", "a secret");
    String path = "/v1/rooms/plans";
    assertThat(chat.ask("ann", "PATCH", path, "{\"private\":false}").status()).isEqualTo(200);

    HttpFixture.Reply refused = chat.ask("ann", "PATCH", path, "{\"private\":true}");

    assertProblem(refused, 409, "room-protected");
    assertThat(refused.json().path("detail").asText())
        .contains("was private before", "Create a new private room");
  }

  @Test
  void creating_a_room_with_the_name_of_an_invisible_one_is_refused() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    PEOPLE.forEach(chat::join);
    chat.createPrivateRoom("ann", "plans");

    assertProblem(chat.ask("bob", "PUT", "/v1/rooms/plans", ""), 409, "room-exists");
    assertThat(chat.ask("ann", "PUT", "/v1/rooms/plans", "").status()).isEqualTo(200);
  }

  @Test
  void a_room_can_be_private_from_its_first_moment() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    PEOPLE.forEach(chat::join);
    String hidden = "{\"private\":true}";
    try (EventReader guest = node.events("/v1/events?after=" + node.chat.lastAppliedIndex())) {
      assertThat(chat.ask("ann", "PUT", "/v1/rooms/plans", hidden).status()).isEqualTo(201);
      chat.post("ann", "general", "end");
      assertThat(read(guest)).containsExactly("end");
    }
    assertThat(chat.ask("ann", "PUT", "/v1/rooms/plans", hidden).status()).isEqualTo(200);
    assertThat(chat.ask("ann", "GET", "/v1/rooms", "").body()).contains("plans");
    assertThat(chat.ask("bob", "GET", "/v1/rooms", "").body()).doesNotContain("plans");

    chat.createRoom("ann", "news");
    assertProblem(chat.ask("ann", "PUT", "/v1/rooms/news", hidden), 409, "room-exists");
    assertProblem(chat.ask("ann", "DELETE", "/v1/rooms/news/members/bob", ""), 409, "room-public");
  }

  /** The row that admitted the member stays, because it also holds the marker. */
  @Test
  void a_read_marker_gives_a_removed_member_no_access() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    PEOPLE.forEach(chat::join);
    chat.createPrivateRoom("ann", "plans");
    String room = "/v1/rooms/plans";
    assertThat(chat.ask("ann", "PUT", room + "/members/bob", "").status()).isLessThan(300);
    chat.post("ann", "plans", "secret");
    String marker = "{\"index\":" + node.chat.lastAppliedIndex() + "}";
    assertThat(chat.ask("bob", "PUT", room + "/read-marker", marker).status()).isEqualTo(200);
    List<String> paths = List.of(room + "/messages", "/v1/events?after=0&follow=false");
    paths.forEach(path -> assertThat(chat.ask("bob", "GET", path, "").body()).contains("secret"));

    assertThat(chat.ask("ann", "DELETE", room + "/members/bob", "").status()).isEqualTo(200);

    for (String path : paths) {
      assertThat(chat.ask("bob", "GET", path, "").body()).as(path).doesNotContain("secret");
    }
  }

  @Test
  void a_snapshot_has_the_settings_of_the_rooms() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    PEOPLE.forEach(chat::join);
    chat.createPrivateRoom("ann", "plans");
    try (EventReader ann = node.events("/v1/events", "Authorization", "Bearer token-ann")) {
      assertThat(ann.nextChange().data().path("rooms").toString())
          .contains("\"owner\":\"ann\",\"private\":true");
    }
  }

  @Test
  void only_members_get_the_events_of_a_private_room_live_and_resumed() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    PEOPLE.forEach(chat::join);
    long start = node.chat.lastAppliedIndex();
    String resume = "/v1/events?after=" + start;
    try (EventReader ann = node.events(resume, "Authorization", "Bearer token-ann");
        EventReader bob = node.events(resume, "Authorization", "Bearer token-bob");
        EventReader guest = node.events(resume)) {
      chat.createRoom("ann", "plans");
      chat.makePrivate("ann", "plans");
      chat.post("ann", "plans", "first");
      chat.apply(
          new AddToRoom(Origin.member(chat.session("ann"), ""), "plans", chat.account("bob")));
      chat.post("ann", "plans", "second");
      chat.post("ann", "general", "end");

      assertThat(read(ann)).endsWith("room_change", "first", "second", "end");
      // Whether they see the room appear depends on how long it was public.
      assertThat(read(bob))
          .doesNotContain("first")
          .endsWith("room_delete", "room_add", "second", "end");
      assertThat(read(guest)).doesNotContain("first", "second").endsWith("room_delete", "end");
    }
    // A resumed stream has what is visible now. So bob also gets the first message, and the guest
    // never learns about the room.
    try (EventReader bob = node.events(resume, "Authorization", "Bearer token-bob");
        EventReader guest = node.events(resume)) {
      assertThat(read(bob)).contains("second", "end");
      assertThat(read(guest)).doesNotContain("first", "second").endsWith("end");
    }
  }

  private static List<String> read(EventReader events) throws Exception {
    List<String> seen = new ArrayList<>();
    while (!seen.contains("end")) {
      EventReader.Event event = events.nextChange();
      seen.add(event.type().equals("chat") ? event.data().path("text").asText() : event.type());
    }
    return seen;
  }

  @Test
  void a_stream_that_does_not_follow_ends_after_the_last_event_that_its_reader_may_see()
      throws Exception {
    var chat = new PopulatedChat(start());
    PEOPLE.forEach(chat::join);
    chat.createPrivateRoom("ann", "plans");
    String resume = "/v1/events?follow=false&after=" + node.chat.lastAppliedIndex();
    List<String> all = new ArrayList<>();
    for (int i = 0; i < 70; i++) {
      chat.post("ann", "general", "public " + i);
      chat.post("ann", "plans", "private " + i);
      all.addAll(List.of("public " + i, "private " + i));
    }
    all.add("end");
    String last = "event: end\ndata: {\"cursor\":" + node.chat.lastAppliedIndex() + "}\n\n";

    try (EventReader ann = node.events(resume, "Authorization", "Bearer token-ann")) {
      assertThat(read(ann)).isEqualTo(all);
    }
    assertThat(chat.ask("bob", "GET", resume, "").body())
        .contains("public 69")
        .doesNotContain("private")
        .endsWith(last);
    assertThat(chat.ask("ann", "GET", "/v1/events?follow=false", "").body())
        .contains("event: snapshot", "private 69")
        .endsWith(last);
    assertThat(chat.ask("ann", "GET", "/v1/events?follow=no", "").code())
        .isEqualTo("invalid-parameter");
  }

  @Test
  void a_ban_ends_the_session_at_once() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    PEOPLE.forEach(chat::join);
    try (EventReader ann = node.events("/v1/events", "Authorization", "Bearer token-ann")) {
      assertThat(ann.nextChange().type()).isEqualTo("snapshot");
      chat.restrict("ann", Restriction.Kind.BAN);
      EventReader.Event last = ann.nextChange();
      assertThat(last.type()).isEqualTo("session-ended");
      assertThat(last.data().path("code").asText()).isEqualTo("banned");
    }
    assertThat(chat.ask("ann", "GET", "/v1/rooms", "").code()).isEqualTo("banned");
  }

  @Test
  void a_room_with_other_capitals_is_suggested_only_to_those_who_see_it() throws Exception {
    var team = new PopulatedChat(start());
    team.join("olga");
    team.join("ann");
    team.createRoom("ann", "ops");
    team.createPrivateRoom("ann", "plans");

    String post = "{\"type\":\"chat\",\"user\":\"gus\",\"room\":\"%s\",\"text\":\"hi\"}";
    assertThat(unknownRoom(team.ask("guest", "POST", "/chat", post.formatted("OPS"))))
        .isEqualTo("There is no room OPS. Did you mean ops?");
    assertThat(unknownRoom(team.ask("guest", "POST", "/chat", post.formatted("PLANS"))))
        .isEqualTo("There is no room PLANS.");
    for (String[] request :
        new String[][] {
          {"PUT", "/v1/rooms/PLANS/messages/m1", "{\"text\":\"hi\"}"},
          {"PUT", "/v1/rooms/PLANS/typing", ""},
          {"GET", "/v1/rooms/PLANS/messages", ""},
          {"GET", "/messages?room=PLANS", ""}
        }) {
      assertThat(unknownRoom(team.ask("ann", request[0], request[1], request[2])))
          .isEqualTo("There is no room PLANS. Did you mean plans?");
      assertThat(unknownRoom(team.ask("olga", request[0], request[1], request[2])))
          .isEqualTo("There is no room PLANS.");
    }
  }

  private static String unknownRoom(HttpFixture.Reply reply) {
    assertThat(reply.code()).as(reply.body()).isEqualTo("unknown-room");
    return reply.json().path("detail").asText();
  }
}
