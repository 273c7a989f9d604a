package dchat.client.api.threads;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.EventJson;
import dchat.client.api.messages.Mentions;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.Unread;
import dchat.client.api.rooms.UnreadSet;
import dchat.client.api.transport.Json;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.PatientClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The client reads what nodes send about threads. */
class ThreadsApiTest {
  private static final String SUMMARY =
      """
      "replies":2,"lastReply":9,"lastReplyAt":"2026-11-20T14:00:00Z","repliedBy":["bob","ann"],
      "state":"firing","threadVersion":9
      """;
  private static final String ROOT =
      """
      {"index":7,"type":"chat","room":"ops","user":"ann","id":"r","text":"down","following":true,%s}
      """
          .formatted(SUMMARY);
  private static final String REPLY =
      """
      {"index":9,"type":"chat","room":"ops","user":"bob","id":"a","text":"yes","cause":"thread",
       "thread":"r","root":{"index":7,"user":"ann","text":"do\\u001bwn",%s}}
      """
          .formatted(SUMMARY);
  private static final ThreadSummary EXPECTED =
      new ThreadSummary(
          2,
          9,
          Optional.of(Instant.parse("2026-11-20T14:00:00Z")),
          List.of("bob", "ann"),
          Optional.of(ThreadSummary.State.FIRING),
          Optional.empty(),
          9);
  private static final ConversationId OPS = ConversationId.room("ops");

  private final FakeCluster cluster = new FakeCluster(1);
  private final FakeNode node = cluster.node(0);
  private final ClusterClient client = PatientClient.of(cluster.urls());

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private static JsonNode tree(String json) {
    return Json.tree(json).orElseThrow();
  }

  @Test
  void a_page_of_replies_has_the_root_and_the_marker() {
    node.respond(
        "/v1/rooms/ops/messages/r/replies",
        "{\"root\":%s,\"messages\":[%s],\"more\":true,\"marker\":8}".formatted(ROOT, REPLY));
    ThreadPage page = client.library().replies(OPS, "r", new Part.Newest()).answer().orElseThrow();
    assertThat(page.marker()).isEqualTo(8);
    assertThat(page.replies().older()).isTrue();
    assertThat(page.root().summary()).hasValue(EXPECTED);
    assertThat(page.root().details().is(MessageDetails.FOLLOWING)).isTrue();
    assertThat(page.root().isOnlyInThread()).isFalse();
    ChatEvent reply = page.replies().lines().getFirst();
    assertThat(reply.root()).hasValue(new ThreadRoot("r", 7, "ann", "down", EXPECTED));
    assertThat(reply.cause()).hasValue(Cause.THREAD);
    assertThat(reply.isOnlyInThread()).isTrue();
  }

  @Test
  void changes_of_a_message_keep_its_thread() {
    MessageDetails reply = EventJson.event(tree(REPLY), "ann").orElseThrow().details();
    MessageDetails changed =
        reply
            .answering(new MessageDetails.Quote("q", "ann", "old"))
            .quoting("q", "new")
            .afterEdit(Mentions.NONE)
            .flagged(Map.of("pinned", true))
            .reacted("ann", "+", true);
    assertThat(changed.threading()).isEqualTo(reply.threading()).isNotEqualTo(Threading.NONE);
  }

  @Test
  void a_late_page_does_not_replace_a_newer_summary() {
    assertThat(EXPECTED.updatedBy(ThreadSummary.NONE)).isEqualTo(EXPECTED);
    assertThat(ThreadSummary.NONE.updatedBy(EXPECTED)).isEqualTo(EXPECTED);
  }

  @Test
  void followed_threads_are_paged_by_their_last_reply() {
    String json = "{\"threads\":[{\"root\":%s,\"unread\":100,\"orMore\":true}],\"more\":true}";
    FollowedThreads threads = FollowedThreads.of(tree(json.formatted(ROOT)), "ann");
    assertThat(threads.items()).singleElement().returns(true, FollowedThreads.Item::orMore);
    assertThat(ThreadCalls.followed(true, threads.older()).path())
        .endsWith("&unread=true&before=9");
  }

  @Test
  void unread_counts_have_threads() {
    Unread unread =
        Unread.of(
            tree(
                """
                {"activity":5,"threads":[{"root":7,"id":"r","user":"bob","unreadIndexes":[8,9],
                "mentions":1}]}
                """));
    assertThat(unread.threads())
        .containsExactly(
            new UnreadThread(
                7,
                "r",
                ConversationId.direct("bob"),
                new UnreadSet(List.of(8L, 9L), List.of(), new UnreadSet.Unlisted(1, 0))));
    assertThat(unread.activity()).hasValue(5);
    assertThat(Unread.of(tree("{}")).activity()).isEmpty();
  }

  @Test
  void a_page_of_another_room_with_the_same_name_is_not_accepted() {
    node.respond("/v1/rooms/ops/messages", "{\"messages\":[],\"conversationId\":9}");
    assertThat(client.library().readCollapsed(OPS, OptionalLong.of(5), new Part.Newest()))
        .isInstanceOf(Outcome.Unavailable.class);
    assertThat(client.library().readCollapsed(OPS, OptionalLong.of(9), new Part.Newest()))
        .isInstanceOf(Outcome.Done.class);
  }
}
