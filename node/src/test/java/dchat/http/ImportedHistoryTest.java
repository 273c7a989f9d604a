package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.http.HttpFixture.Reply;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Importing threads, direct messages, memberships and archived rooms, over HTTP. */
@Tag("gate")
class ImportedHistoryTest extends HttpTest {
  private static final String OPS = "/v1/rooms/ops/messages";
  private static final String BOB = "{'id':'slack.U2','user':'bob','account':'bob'}";
  private static final String CAT = "{'id':'slack.U3','user':'cat','account':'cat'}";
  private static final String ABSENT = "{'id':'slack.U4','user':'dan'}";
  private static final String DAN = "{'id':'slack.U4','user':'dan','account':'dan'}";
  private static final String NOTHING_NEW = "\"added\":0,\"updated\":0";

  private Person owner;
  private Person bob;
  private Person cat;

  HttpFixture fixture() throws Exception {
    return start();
  }

  @BeforeEach
  void open() throws Exception {
    node = fixture();
    node.apply(new FoundPolicy(Map.of()).encoded());
    owner = Person.registered(node, "ann");
    bob = Person.registered(node, "bob");
    cat = Person.registered(node, "cat");
  }

  private static Reply ask(Person by, String method, String path, String body) {
    return by.ask(method, path, body.replace('\'', '"'));
  }

  private static String ok(Person by, String method, String path, String body) {
    Reply reply = ask(by, method, path, body);
    assertThat(reply.status()).as(reply.body()).isBetween(200, 201);
    return reply.body();
  }

  /** Its text is its id. */
  private static String message(String id, String user, String more) {
    return "{'id':'%s','user':'%s','account':'%<s','text':'%1$s','at':1%s}"
        .formatted(id, user, more);
  }

  private String importRoom(String room, String end, String... messages) {
    String path = "/v1/imports/slack." + room;
    ok(owner, "PUT", path, "{'room':'" + room + "'}");
    String counts = ok(owner, "POST", path + "/messages", "{'messages':" + List.of(messages) + "}");
    ok(owner, "POST", path + "/end", end);
    return counts;
  }

  private String change(String room, String body) {
    return ok(owner, "PATCH", "/v1/imports/slack." + room, body);
  }

  private String importDirect(List<String> participants, String... messages) {
    return ok(
        owner,
        "POST",
        "/v1/imports/slack/direct-messages",
        "{'end':true,'participants':" + participants + ",'messages':" + List.of(messages) + "}");
  }

  private static List<String> ids(Person reader, String path) {
    return each(reader.get(path).json().path("messages"), "id");
  }

  private static List<String> each(JsonNode list, String field) {
    return list.valueStream().map(one -> one.path(field).asText()).toList();
  }

  private static JsonNode root(Person reader, String messages, String id) {
    return reader.get(messages + "/" + id + "/replies").json().path("root");
  }

  private static List<String> followed(Person reader) {
    JsonNode threads = reader.get("/v1/threads").json().path("threads");
    return threads.valueStream().map(thread -> thread.at("/root/id").asText()).toList();
  }

  private static List<String> partners(Person reader) {
    return each(reader.get("/v1/unread").json().path("dms"), "user");
  }

  private static void assertNothingIsNew(Person reader) {
    JsonNode unread = reader.get("/v1/unread").json();
    assertThat(unread.findValues("unread")).allMatch(count -> count.asInt() == 0);
    assertThat(unread.path("threads")).isEmpty();
    assertThat(reader.get("/v1/activity").json().path("items")).isEmpty();
  }

  @Test
  void an_empty_preview_has_the_time_of_the_newest_imported_message() {
    importRoom("ops", "", message("m1", "bob", "9"), message("m2", "bob", "5"));
    ok(bob, "PUT", OPS + "/today", "{'text':'written here'}");
    assertThat(ok(owner, "POST", "/v1/imports/slack.ops/messages", "{'preview':true}"))
        .contains("\"newestAt\":19}");

    String withBob = "{'id':'P1','user':'bob','account':'bob'}";
    String withCat = "{'id':'P2','user':'cat','account':'cat'}";
    String withoutAccount = "{'id':'P3','user':'ann'}";
    String withAccount = "{'id':'P3','user':'ann','account':'ann'}";
    ok(bob, "PUT", "/v1/dms/cat/messages/here", "{'text':'so the import gets a second one'}");
    importDirect(List.of(withBob, withCat), message("d1", "bob", "1"));
    importDirect(List.of(withBob, withoutAccount), message("d2", "bob", "2"));
    importDirect(List.of(withBob, withCat, withoutAccount), message("d3", "bob", "3"));

    assertThat(previewOf(withBob, withCat)).contains("\"newestAt\":11}");
    assertThat(previewOf(withBob, withAccount)).contains("\"newestAt\":12}");
    assertThat(previewOf(withBob)).doesNotContain("newestAt");
    assertThat(previewOf(withBob, "{'id':'P4','user':'new'}")).doesNotContain("newestAt");
  }

  private String previewOf(String... participants) {
    String body = "{'preview':true,'participants':" + List.of(participants) + "}";
    return ok(owner, "POST", "/v1/imports/slack/direct-messages", body);
  }

  @Test
  void threads_arrive_read_and_their_authors_follow_them() {
    String[] messages = {
      message("root", "bob", ""),
      message("r1", "cat", ",'thread':'root'"),
      message("r2", "dan", ",'thread':'root','alsoInRoom':true"),
      message("o1", "cat", ",'thread':'lost'"),
      message("o2", "dan", ",'thread':'lost'")
    };
    importRoom("ops", "", messages);

    assertThat(ids(bob, OPS + "?threads=collapsed")).containsExactly("root", "r2", "o1");
    assertThat(ids(bob, OPS + "/o1/replies"))
        .as("the first reply is the root")
        .containsExactly("o2");
    assertThat(root(bob, OPS, "root").toString())
        .contains("\"replies\":2", "\"repliedBy\":[\"~dan\",\"cat\"]")
        .doesNotContain("newReplies");
    assertThat(followed(bob)).containsExactly("root");
    assertThat(followed(cat)).containsExactly("o1", "root");
    assertThat(followed(owner)).isEmpty();
    assertNothingIsNew(bob);
    assertNothingIsNew(cat);
    assertThat(importRoom("ops", "", messages)).contains(NOTHING_NEW);

    ok(owner, "PUT", OPS + "/live", "{'text':'new','thread':'root'}");
    assertThat(bob.get("/v1/unread").json().at("/threads/0/unread").asInt()).isEqualTo(1);
  }

  @Test
  void a_repetition_turns_quotes_into_threads_and_keeps_what_people_have_done() throws Exception {
    String quote = ",'replyTo':'root','reactions':[{'emoji':'👍','accounts':['bob']}]";
    List<String> quotes =
        List.of(
            message("root", "bob", ""),
            message("r1", "cat", quote),
            message("r2", "dan", quote),
            message("deleted", "cat", quote),
            message("discussed", "cat", quote));
    importRoom("ops", "", quotes.toArray(String[]::new));
    ok(cat, "DELETE", OPS + "/deleted", "");
    ok(bob, "DELETE", OPS + "/r1/reactions/%F0%9F%91%8D", "");
    ok(owner, "PUT", OPS + "/live", "{'text':'new','thread':'root'}");
    ok(owner, "PUT", OPS + "/aside", "{'text':'new','thread':'discussed'}");
    ok(cat, "DELETE", OPS + "/root/follow", "");
    Person dan = Person.registered(node, "dan");
    String[] replies =
        quotes.stream().map(each -> each.replace("replyTo", "thread")).toArray(String[]::new);

    // The import is killed before its end.
    ok(owner, "POST", "/v1/imports/slack.ops/messages", "{'messages':" + List.of(replies) + "}");
    assertThat(importRoom("ops", "", replies)).contains("\"added\":0,\"updated\":2");

    assertThat(ids(bob, OPS + "?threads=collapsed"))
        .containsExactly("root", "deleted", "discussed");
    JsonNode thread = bob.get(OPS + "/root/replies").json();
    assertThat(each(thread.path("messages"), "id")).containsExactly("r1", "r2", "live");
    assertThat(thread.at("/messages/0").toString()).doesNotContain("replyTo", "reactions");
    assertThat(thread.path("root").toString())
        .contains("\"replies\":3", "\"repliedBy\":[\"ann\",\"dan\",\"cat\"]");
    assertThat(followed(cat)).as("has left the other one").containsExactly("discussed");
    assertThat(followed(dan)).containsExactly("root");
    assertThat(bob.get("/v1/unread").json().at("/threads/0/unread").asInt()).isEqualTo(1);
    assertNothingIsNew(dan);
    assertThat(importRoom("ops", "", replies)).contains(NOTHING_NEW);
  }

  @Test
  void only_participants_read_direct_messages_and_their_files() {
    assertThat(owner.put("/v1/files/f1?name=secret.txt", "content").status()).isEqualTo(200);
    String[] messages = {
      message("secret1", "bob", ",'files':['f1']"), message("secret2", "cat", ",'thread':'secret1'")
    };
    importDirect(List.of(BOB, CAT), messages);
    importDirect(List.of(BOB), message("note", "bob", ""));

    assertThat(ids(cat, "/v1/dms/bob/messages?threads=collapsed")).containsExactly("secret1");
    assertThat(ids(bob, "/v1/dms/cat/messages/secret1/replies")).containsExactly("secret2");
    assertThat(ids(bob, "/v1/dms/bob/messages")).containsExactly("note");
    assertThat(partners(bob)).containsExactly("bob", "cat");
    assertThat(cat.get("/v1/files/f1").body()).isEqualTo("content");
    assertNothingIsNew(cat);
    assertThat(owner.get("/v1/files/f1").status()).isEqualTo(404);
    for (String path :
        List.of(
            "dms/bob/messages",
            "dms/bob,cat/messages",
            "accounts/ann/export",
            "accounts/bob/export")) {
      assertThat(ok(owner, "GET", "/v1/" + path, "")).doesNotContain("secret");
    }

    ok(cat, "DELETE", "/v1/dms/bob/messages/secret2", "");
    assertThat(importDirect(List.of(BOB, CAT), messages)).contains(NOTHING_NEW);
    assertThat(ids(bob, "/v1/dms/cat/messages")).containsExactly("secret1");
  }

  @Test
  void a_placeholder_stands_for_a_person_until_the_import_names_an_account() throws Exception {
    String[] pair = {message("m1", "dan", ""), message("m2", "dan", ",'thread':'m1'")};
    String group = message("g1", "dan", "");
    importDirect(List.of(BOB, ABSENT), pair);
    importDirect(List.of(BOB, CAT, ABSENT), group);
    assertThat(ids(bob, "/v1/dms/dan-imported/messages")).containsExactly("m1", "m2");
    ok(bob, "PUT", "/v1/dms/dan-imported/messages/m1/reactions/%F0%9F%91%8D", "");
    ok(cat, "PUT", "/v1/dms/bob,dan-imported/messages/live", "{'text':'new','thread':'g1'}");

    String taken = "{'name':'Dan-imported','password':'correct horse'}";
    assertThat(ask(cat, "POST", "/v1/accounts", taken).code()).isEqualTo("name-taken");
    Person dan = Person.registered(node, "dan");
    assertThat(partners(dan)).as("a name isn't enough").isEmpty();
    assertThat(ok(owner, "GET", "/v1/imports/slack/people", ""))
        .contains("\"newAccounts\":[\"dan\"]");
    ok(bob, "PUT", "/v1/dms/dan/messages/welcome", "{'text':'Welcome'}");
    assertThat(importDirect(List.of(BOB, DAN), pair)).contains("\"added\":0,\"updated\":2");
    importDirect(List.of(BOB, CAT, DAN), group);

    assertThat(ids(dan, "/v1/dms/bob/messages")).containsExactly("m1", "m2", "welcome");
    long welcome = dan.get("/v1/dms/bob/messages").json().at("/messages/2/index").asLong();
    assertThat(dan.get("/v1/unread?scope=joined").json().path("dms").toString())
        .as("reading begins after the imported messages")
        .contains("\"marker\":" + (welcome - 1));
    assertThat(root(dan, "/v1/dms/bob/messages", "m1").toString())
        .contains("\"repliedBy\":[\"dan\"]", "\"following\":true", "👍")
        .doesNotContain("dan-imported");
    assertThat(ids(dan, "/v1/dms/bob,cat/messages/g1/replies")).containsExactly("live");
    assertThat(partners(bob)).containsExactlyInAnyOrder("dan", "cat,dan");
    assertThat(importDirect(List.of(BOB, DAN), pair)).contains(NOTHING_NEW);
    ok(dan, "DELETE", "/v1/dms/bob/messages/m2", "");

    String asOwner = DAN.replace("'account':'dan'", "'account':'ann'");
    assertThat(importDirect(List.of(BOB, asOwner), pair)).contains(NOTHING_NEW);
    assertThat(partners(owner)).as("messages never leave an account").isEmpty();
  }

  @Test
  void old_messages_never_bury_what_people_have_written_here() {
    ok(bob, "PUT", "/v1/dms/cat/messages/live", "{'text':'new'}");

    importDirect(List.of(BOB, CAT), message("m1", "bob", ""), message("m2", "cat", ""));

    assertThat(ids(cat, "/v1/dms/bob/messages")).containsExactly("live");
    assertThat(ids(cat, "/v1/dms/bob,slack-history/messages")).containsExactly("m1", "m2");
    assertThat(partners(cat)).containsExactlyInAnyOrder("bob", "bob,slack-history");
  }

  private static List<String> joined(Person reader) {
    JsonNode rooms = reader.get("/v1/rooms").json().path("rooms");
    return rooms
        .valueStream()
        .filter(room -> room.path("joined").asBoolean())
        .map(room -> room.path("name").asText())
        .toList();
  }

  @Test
  void people_are_in_the_rooms_that_they_had_joined_until_they_decide_otherwise() {
    String joins = "{'joined':['bob','nobody'],'notJoined':['ann','cat']}";
    importRoom("ops", "");
    change("ops", joins);
    ok(owner, "PATCH", "/v1/policy", "{'new-rooms':'directory'}");
    importRoom("dev", "");
    change("dev", joins);

    assertThat(joined(bob)).containsExactlyInAnyOrder("general", "ops", "dev");
    assertThat(joined(cat)).containsExactly("general");
    assertThat(joined(owner)).containsExactly("general");

    for (String room : List.of("ops", "dev")) {
      ok(bob, "DELETE", "/v1/rooms/" + room + "/members/me", "");
      ok(cat, "PUT", "/v1/rooms/" + room + "/members/me", "");
      change(room, joins);
    }
    assertThat(joined(bob)).containsExactly("general");
    assertThat(joined(cat)).containsExactlyInAnyOrder("general", "ops", "dev");
  }

  @Test
  void a_private_room_admits_late_members_once() {
    String admit = "{'admit':['ann','bob','cat']}";
    importRoom("ops", "{'members':['bob']}", message("m1", "bob", ""));
    importRoom("dev", "");
    ok(owner, "PATCH", "/v1/rooms/dev", "{'private':true}");

    assertThat(change("ops", admit)).contains("\"admitted\":[\"cat\"]");
    assertThat(ids(cat, OPS)).containsExactly("m1");
    assertNothingIsNew(cat);
    assertThat(owner.get(OPS).code()).isEqualTo("unknown-room");
    assertThat(change("dev", admit)).as("people have made it private").contains("\"admitted\":[]");

    ok(cat, "DELETE", "/v1/rooms/ops/members/me", "");
    assertThat(change("ops", admit)).contains("\"admitted\":[]");
    assertThat(cat.get(OPS).code()).isEqualTo("unknown-room");
  }

  @Test
  void an_archived_room_is_completed_and_stays_open_once_people_use_it() {
    String archive = "{'archived':true}";
    importRoom("ops", "", message("m1", "bob", ""));
    assertThat(change("ops", archive)).contains("\"archived\":true");
    assertThat(ask(bob, "PUT", OPS + "/live", "{'text':'new'}").code()).isEqualTo("room-archived");
    importRoom("ops", "", message("m2", "bob", ""));
    assertThat(ids(bob, OPS)).containsExactly("m1", "m2");

    ok(owner, "PATCH", "/v1/rooms/ops", "{'archived':false}");
    importRoom("dev", "");
    ok(bob, "PUT", "/v1/rooms/dev/messages/live", "{'text':'new'}");
    assertThat(change("ops", archive)).contains("\"archived\":false");
    assertThat(change("dev", archive)).contains("\"archived\":false");
  }

  @Test
  void choices_are_remembered_and_mistakes_are_explained() {
    String people = "[{'id':'slack.U1','account':'bob'},{'id':'slack.U2'}]";
    ok(owner, "POST", "/v1/imports/slack/people", "{'people':" + people + "}");
    assertThat(ok(owner, "GET", "/v1/imports/slack/people", "").replace('"', '\''))
        .isEqualTo("{'people':" + people + ",'newAccounts':[],'first':false}");
    assertThat(ok(owner, "GET", "/v1/imports/mattermost/people", ""))
        .contains("\"people\":[]", "\"first\":true");

    String path = "/v1/imports/slack/direct-messages";
    String ten = IntStream.range(0, 10).mapToObj(i -> BOB).collect(Collectors.joining(","));
    assertProblem(
        ask(owner, "POST", path, "{'participants':[" + ten + "]}"), 400, "too-many-participants");
    for (String body :
        List.of(
            "{'participants':[" + ABSENT + "]}",
            "{'participants':[" + BOB + "," + DAN + "]}",
            "{'participants':[" + BOB + "],'messages':[" + message("m1", "cat", "") + "]}")) {
      assertProblem(ask(owner, "POST", path, body), 404, "unknown-account");
    }
  }
}
