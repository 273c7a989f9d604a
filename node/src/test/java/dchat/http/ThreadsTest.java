package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.ChatFixture;
import dchat.chat.event.EventFeed;
import dchat.chat.event.StreamScope;
import dchat.http.HttpFixture.Reply;
import dchat.http.events.EventFrames;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Threads over HTTP. Ann owns the chat, and has written the message {@code root} in ops. */
class ThreadsTest extends HttpTest {
  private static final String OPS = "/v1/rooms/ops";
  private static final String COLLAPSED = "/messages?threads=collapsed";
  private static final String THREAD = OPS + "/messages/root";
  private static final String OWN = "/v1/unread?scope=joined";

  private PopulatedChat chat;
  private Person ann;
  private Person bob;
  private Person carl;
  private long root;

  @BeforeEach
  void open() throws Exception {
    chat = new PopulatedChat(start());
    ann = chat.person("ann");
    bob = chat.person("bob");
    carl = chat.person("carl");
    chat.createRoom("ann", "ops");
    root = done(ann.write(OPS, "root", "disk full"));
  }

  private static long done(Reply reply) {
    assertThat(reply.status()).as(reply.body()).isBetween(200, 201);
    return reply.json().path("index").asLong();
  }

  private static Reply reply(
      Person author, String conversation, String thread, String id, String text) {
    return author.put(
        conversation + "/messages/" + id,
        "{\"text\":\"%s\",\"thread\":\"%s\"}".formatted(text, thread));
  }

  private static long reply(Person author, String id, String text) {
    return done(reply(author, OPS, "root", id, text));
  }

  private static List<String> ids(Person reader, String page) {
    return reader
        .get(page)
        .json()
        .path("messages")
        .valueStream()
        .map(message -> message.path("id").asText())
        .toList();
  }

  private static JsonNode rootFor(Person reader) {
    return reader.get(THREAD + "/replies").json().path("root");
  }

  /** Returns each unread thread as its root's id, its unread replies and its mentions. */
  private static List<String> unread(Person reader) {
    return reader
        .get(OWN)
        .json()
        .path("threads")
        .valueStream()
        .map(
            thread ->
                thread.path("id").asText()
                    + " "
                    + thread.path("unread")
                    + " "
                    + thread.path("mentions"))
        .toList();
  }

  private static List<String> activity(Person reader) {
    JsonNode activity = reader.get("/v1/activity?unread=true").json();
    assertThat(reader.get(OWN).json().path("activity")).isEqualTo(activity.path("unread"));
    assertThat(activity.path("items")).hasSize(activity.path("unread").asInt());
    return activity
        .path("items")
        .valueStream()
        .map(item -> item.path("cause").asText() + " " + item.at("/message/id").asText())
        .toList();
  }

  private static String index(long index) {
    return "{\"index\":" + index + "}";
  }

  @Tag("gate")
  @Test
  void a_stream_resumes_past_replies_from_memory_and_gets_what_the_tables_have() {
    var random = new Random(1);
    List<Person> people = List.of(ann, bob, carl);
    for (int i = 0; i < 60; i++) {
      int who = random.nextInt(3);
      boolean isDirect = i % 12 >= 8;
      Person author = people.get(isDirect ? who % 2 : who);
      String where = isDirect ? "/v1/dms/" + (author == ann ? "bob" : "ann") : OPS;
      String text = List.of("hello", "@bob", "@carl").get(random.nextInt(3));
      String thread = "m" + (i - i % 4 - 12 * random.nextInt(i / 12 + 1));
      long last =
          done(
              i % 4 == 0
                  ? author.write(where, "m" + i, text)
                  : reply(author, where, thread, "m" + i, text));
      long after = random.nextLong(root - 1, last);
      var tables =
          new EventFeed<>(
              node.queries, ChatFixture.AT_ONCE, EventFeed.Limits.DEFAULT, EventFrames::event);
      for (var account : node.chat.accounts().beginningWith("").toList()) {
        OptionalLong reader = OptionalLong.of(account.id());
        var cached = node.feed.poll(after, 500, StreamScope.all(reader));
        assertThat(cached).as("answered without a query, at message %d", i).isDone();
        assertThat(messages(cached.join()))
            .isEqualTo(messages(tables.poll(after, 500, StreamScope.all(reader)).join()));
      }
    }
  }

  private static List<String> messages(EventFeed.Batch<ByteString> batch) {
    return batch.frames().stream()
        .map(ByteString::utf8String)
        .filter(frame -> frame.contains("event: chat") || frame.contains("event: dm"))
        .toList();
  }

  @Test
  void replies_are_ordinary_messages_unless_the_reader_asks_for_collapsed_threads() {
    reply(bob, "r1", "logs");
    long last =
        done(
            carl.put(
                OPS + "/messages/r2",
                "{\"text\":\"fixed\",\"thread\":\"r1\",\"alsoInRoom\":true,\"replyTo\":\"r1\"}"));

    assertThat(ids(ann, OPS + "/messages")).containsExactly("root", "r1", "r2");
    assertThat(ids(ann, OPS + COLLAPSED)).containsExactly("root", "r2");
    assertThat(ids(ann, THREAD + "/replies")).containsExactly("r1", "r2");
    assertThat(ids(ann, OPS + "/messages/r2/replies?limit=1&before=" + last)).containsExactly("r1");
    assertThat(ann.get(OPS + COLLAPSED).json().at("/messages/0").toString())
        .contains(
            "\"replies\":2,\"lastReply\":" + last,
            "\"repliedBy\":[\"carl\",\"bob\"]",
            "\"following\":true",
            "\"newReplies\":true");
    assertThat(node.get("/v1/messages/" + last).body())
        .contains("\"thread\":\"root\",\"alsoInRoom\":true", "\"replyTo\":\"r1\"", "disk full");
  }

  @Test
  void a_repetition_is_stored_once_and_the_same_id_in_another_thread_is_refused() {
    done(ann.write(OPS, "other", "cpu"));
    long first = reply(bob, "r", "logs");

    assertThat(reply(bob, "r", "logs")).isEqualTo(first);
    assertProblem(reply(bob, OPS, "other", "r", "logs"), 422, "id-reused");
    assertProblem(bob.write(OPS, "r", "logs"), 422, "id-reused");
    assertThat(rootFor(bob).path("replies").asInt()).isOne();
  }

  @Test
  void a_direct_message_is_deleted_only_in_its_own_conversation() {
    done(ann.write("/v1/dms/bob", "d1", "oops"));

    assertProblem(ann.delete("/v1/dms/carl/messages/d1"), 404, "unknown-message");
    assertThat(ids(bob, "/v1/dms/ann/messages")).containsExactly("d1");
    done(ann.delete("/v1/dms/bob/messages/d1"));
    done(ann.delete("/v1/dms/bob/messages/d1"));
    assertThat(ids(bob, "/v1/dms/ann/messages")).isEmpty();
  }

  @Test
  void a_reply_needs_a_readable_root_in_its_conversation() {
    chat.createPrivateRoom("ann", "board");
    done(ann.write("/v1/rooms/board", "secret", "merger"));
    done(ann.write(OPS, "gone", "oops"));
    done(ann.delete(OPS + "/messages/gone"));

    for (String thread : List.of("nothing", "secret", "gone")) {
      assertProblem(reply(bob, OPS, thread, "r", "hi"), 404, "unknown-thread");
    }
    assertProblem(reply(bob, "/v1/rooms/general", "root", "r", "hi"), 404, "unknown-thread");
    assertProblem(reply(bob, "/v1/dms/ann", "root", "r", "hi"), 404, "unknown-thread");
    assertProblem(reply(bob, "/v1/rooms/board", "secret", "r", "hi"), 404, "unknown-room");
    assertProblem(bob.get(OPS + "/messages/secret/replies"), 404, "unknown-thread");
    assertProblem(
        bob.put(OPS + "/messages/r", "{\"text\":\"hi\",\"alsoInRoom\":true}"),
        400,
        "missing-field");
    reply(bob, "r", "hi");
  }

  @Test
  void guests_reply_under_the_rules_for_guests() {
    String body =
        "{\"type\":\"chat\",\"user\":\"%s\",\"room\":\"ops\",\"text\":\"@carl"
            + " @channel\",\"thread\":\"root\",\"id\":\"g\",\"alsoInRoom\":false}";
    assertProblem(
        chat.ask("guest", "POST", "/chat", body.formatted("bob")), 401, "name-registered");
    done(chat.ask("guest", "POST", "/chat", body.formatted("eve")));

    assertThat(rootFor(ann).path("repliedBy")).hasToString("[\"~eve\"]");
    assertThat(activity(ann)).containsExactly("thread g");
    assertThat(activity(bob)).isEmpty();
    assertThat(activity(carl)).containsExactly("mention g");
  }

  @Test
  void a_thread_has_its_own_unread_state_and_is_one_item_of_activity() {
    reply(bob, "r1", "@carl look");
    long second = reply(bob, "r2", "logs");
    long last = reply(bob, "r3", "again");
    done(carl.put(OPS + "/read-marker", index(root)));
    assertThat(carl.values(OWN, "unread")).containsExactly("0", "0", "3");
    assertThat(carl.values("/v1/unread", "unread")).containsExactly("0", "3", "3");

    done(carl.put(OPS + "/read-marker", index(last)));
    assertThat(unread(carl)).containsExactly("root 3 1");
    assertThat(activity(carl)).containsExactly("thread r3", "mention r1");
    assertThat(unread(bob)).isEmpty();

    done(carl.put(THREAD + "/read-marker", index(second)));
    assertThat(unread(carl)).containsExactly("root 1 0");
    assertThat(carl.get(OWN).json().at("/threads/0/unreadIndexes")).hasToString("[" + last + "]");
    done(carl.put("/v1/activity/" + last + "/read?threads=false", ""));
    assertThat(unread(carl)).containsExactly("root 1 0");
    done(carl.put("/v1/activity/" + last + "/read", ""));
    assertThat(unread(carl)).isEmpty();
    done(ann.put("/v1/read-markers", index(last)));
    assertThat(activity(ann)).isEmpty();

    done(ann.put(OPS + "/unread", index(second)));
    assertThat(unread(ann)).containsExactly("root 2 0");
    assertThat(ann.values("/v1/threads?unread=true", "id")).containsExactly("root");
  }

  @Test
  void who_has_left_follows_again_only_by_writing_or_a_new_mention() {
    assertThat(rootFor(ann).path("following").asBoolean()).isTrue();
    done(ann.delete(THREAD + "/follow"));
    reply(bob, "r1", "logs");
    assertThat(unread(ann)).isEmpty();
    assertThat(ann.values("/v1/threads", "id")).isEmpty();

    done(carl.put(THREAD + "/follow", ""));
    reply(bob, "r2", "@ann help");
    reply(bob, "r3", "please");

    assertThat(unread(ann)).containsExactly("root 2 1");
    assertThat(unread(carl)).containsExactly("root 2 0");
  }

  @Test
  void followers_get_replies_from_a_room_that_they_have_left_live_and_when_they_resume()
      throws Exception {
    long left = done(ann.delete(OPS + "/members/me"));
    String stream = "/v1/events?scope=joined&after=" + left;
    JsonNode live;
    try (EventReader events = node.events(stream, "Authorization", "Bearer " + ann.token())) {
      done(bob.write(OPS, "noise", "lunch"));
      reply(bob, "r", "logs");
      live = events.nextChange().data();
    }
    assertThat(live.toString()).contains("\"id\":\"r\"", "\"cause\":\"thread\"", "\"replies\":1");
    assertThat(ann.get(THREAD + "/replies").json().at("/messages/0")).isEqualTo(live);
  }

  @Test
  void deleting_a_reply_corrects_the_summary_and_what_is_unread() throws Exception {
    reply(bob, "r1", "logs");
    long last = reply(carl, "r2", "wrong");

    done(carl.delete(OPS + "/messages/r2"));
    assertThat(ann.eventsAfter(last).getFirst().toString())
        .contains("\"thread\":\"root\"", "\"replies\":1", "\"repliedBy\":[\"bob\"]");
    assertThat(activity(ann)).containsExactly("thread r1");
    assertThat(unread(bob)).isEmpty();

    done(bob.delete(OPS + "/messages/r1"));
    assertThat(ann.eventsAfter(last).getLast().at("/root/replies").asInt(-1)).isZero();
    assertThat(activity(ann)).isEmpty();
  }

  @Test
  void a_deleted_root_keeps_its_replies_and_its_text_is_nowhere() throws Exception {
    reply(bob, "r1", "logs");
    done(ann.delete(THREAD));
    reply(bob, "r2", "more");

    assertThat(rootFor(bob).toString()).contains("\"deleted\":true", "\"replies\":2");
    assertThat(bob.eventsAfter(root - 1) + bob.get(OPS + "/messages").body())
        .doesNotContain("disk full");
  }

  @Test
  void everybody_follows_the_threads_of_a_direct_conversation_even_below_a_deleted_root()
      throws Exception {
    long first = done(ann.write("/v1/dms/bob", "d", "salary"));
    done(reply(ann, "/v1/dms/bob", "d", "r", "by the way"));
    assertThat(bob.get(OWN).json().at("/threads/0/user").asText()).isEqualTo("ann");

    done(ann.delete("/v1/dms/bob/messages/d"));
    done(ann.delete("/v1/dms/bob/messages/d"));

    assertThat(ids(bob, "/v1/dms/ann/messages")).containsExactly("r");
    assertThat(bob.values("/v1/dms/ann" + COLLAPSED, "deleted")).containsExactly("true");
    assertThat(ids(bob, "/v1/dms/ann/messages/d/replies")).containsExactly("r");
    List<JsonNode> events = bob.eventsAfter(first - 1);
    assertThat(events)
        .map(event -> event.path("type").asText())
        .containsExactly("dm", "dm", "dm_delete");
    assertThat(events.getLast().path("replies").asInt()).isOne();
    assertThat(events.toString()).doesNotContain("salary");
    assertProblem(carl.get("/v1/dms/ann/messages/d/replies"), 404, "unknown-thread");
  }

  @Test
  void replies_of_a_private_time_stay_with_its_members_as_quotes() {
    reply(bob, "public", "logs");
    done(ann.patch(OPS, "{\"private\":true}"));
    reply(ann, "secret", "@bob breach");
    done(ann.write(OPS, "hidden", "lawyers"));
    done(ann.patch(OPS, "{\"private\":false}"));

    assertThat(rootFor(carl).toString()).contains("\"replies\":1", "\"repliedBy\":[\"bob\"]");
    assertThat(ids(carl, OPS + "/messages")).containsExactly("root", "public");
    assertThat(ids(bob, OPS + COLLAPSED)).containsExactly("root", "secret", "hidden");
    assertThat(bob.values(OPS + COLLAPSED, "replyTo")).containsExactly("root");
    assertThat(unread(bob)).isEmpty();
    assertProblem(reply(bob, OPS, "hidden", "r", "hm"), 404, "unknown-thread");
    assertProblem(carl.put(OPS + "/messages/hidden/follow", ""), 404, "unknown-thread");
  }

  @Test
  void a_follower_who_is_removed_from_a_private_room_learns_nothing_more() {
    chat.createPrivateRoom("ann", "board");
    done(ann.put("/v1/rooms/board/members/bob", ""));
    done(bob.write("/v1/rooms/board", "b", "plan"));
    done(reply(ann, "/v1/rooms/board", "b", "r1", "yes"));
    done(ann.delete("/v1/rooms/board/members/bob"));
    done(reply(ann, "/v1/rooms/board", "b", "r2", "without him"));

    assertThat(unread(bob)).isEmpty();
    assertThat(activity(bob)).isEmpty();
    assertThat(bob.values("/v1/threads", "id")).isEmpty();
  }
}
