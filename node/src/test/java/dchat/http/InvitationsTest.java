package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.AccountCommand.Invite;
import dchat.raft.RaftActor;
import dchat.raft.log.LogEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Listing and revoking invitations. */
class InvitationsTest extends HttpTest {
  private static final long DAY = 24 * 3_600_000L;

  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    start();
    chat = new PopulatedChat(node);
    chat.join("olga");
    chat.join("bob");
  }

  /** Makes all in the same millisecond. Returns their codes. */
  private List<String> invite(int count) {
    List<String> codes = new ArrayList<>();
    List<LogEntry> entries = new ArrayList<>();
    long index = node.chat.lastAppliedIndex();
    long now = HttpFixture.T0 + index;
    for (int i = 0; i < count; i++) {
      String code = chat.id() + "-code";
      codes.add(code);
      byte[] command = new Invite(PopulatedChat.ADMINISTRATOR, code, 1, DAY).encoded();
      entries.add(new LogEntry(++index, 1, now, LogEntry.Kind.COMMAND, command));
    }
    node.chat.apply(entries);
    return codes;
  }

  private JsonNode list(String query) {
    return chat.ask("olga", "GET", "/v1/invitations" + query, "").json();
  }

  private static List<String> codes(JsonNode answer) {
    return answer.path("invitations").findValuesAsText("code");
  }

  private JsonNode post(String token, String key, String body) {
    String[] headers = {"Authorization", "Bearer " + token, "Idempotency-Key", key};
    return Person.ask(node, "POST", "/v1/invitations", body, headers).json();
  }

  private String inviteWithKey(String by, String key, String body) {
    return post("token-" + by, key, body).required("code").asText();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{\"limited\":true,\"rooms\":[\"general\"]}"})
  void a_code_does_not_follow_from_the_admin_token(String terms) {
    String token = node.adminToken.orElseThrow().text();
    String first = post(token, "same", terms).required("code").asText();
    String second = post(token, "same", terms).required("code").asText();
    assertThat(codes(list(""))).containsExactlyInAnyOrder(first, second);
  }

  @Test
  void a_repeated_request_promises_no_more_time_than_the_invitation_has() {
    JsonNode first = post("token-olga", "first", "{}");
    node.nowMillis += 60_000;
    assertThat(post("token-olga", "first", "{}").required("expiresAt"))
        .isEqualTo(first.required("expiresAt"))
        .isEqualTo(list("").at("/invitations/0/expiresAt"));

    chat.ask("olga", "DELETE", "/v1/invitations/" + first.required("code").asText(), "");
    assertThat(Instant.parse(post("token-olga", "first", "{}").required("expiresAt").asText()))
        .isBeforeOrEqualTo(Instant.ofEpochMilli(node.nowMillis));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{\"limited\":true,\"rooms\":[\"general\"]}"})
  void a_repeated_request_creates_one_invitation_and_revives_no_revoked_one(String terms) {
    String code = inviteWithKey("olga", "first", terms);
    assertThat(inviteWithKey("olga", "first", terms)).isEqualTo(code);
    assertThat(codes(list(""))).containsExactly(code);

    chat.ask("olga", "DELETE", "/v1/invitations/" + code, "");
    inviteWithKey("olga", "first", terms);
    assertThat(codes(list(""))).isEmpty();
  }

  @Test
  void a_key_alone_does_not_determine_the_code() {
    chat.ask("olga", "PUT", "/v1/accounts/bob/role", "{\"role\":\"moderator\"}");
    List<String> made =
        List.of(
            inviteWithKey("olga", "1", "{}"),
            inviteWithKey("olga", "2", "{}"),
            inviteWithKey("bob", "1", "{}"));
    assertThat(codes(list(""))).containsExactlyInAnyOrderElementsOf(made).hasSize(3);
  }

  @Test
  void the_newest_invitation_comes_first() {
    invite(620);
    String newest = chat.ask("olga", "POST", "/v1/invitations", "{}").json().path("code").asText();
    JsonNode page = list("");
    assertThat(codes(page)).hasSize(500).startsWith(newest);
    assertThat(codes(list("?before=" + page.path("prev").asText()))).hasSize(121);
  }

  @Test
  void pages_continue_although_invitations_are_revoked_meanwhile() {
    List<String> made = invite(20);
    List<String> seen = new ArrayList<>();
    JsonNode page = list("?limit=7");
    seen.addAll(codes(page));
    while (!page.path("prev").isNull()) {
      chat.ask("olga", "DELETE", "/v1/invitations/" + seen.getLast(), "");
      page = list("?limit=7&before=" + page.path("prev").asText());
      seen.addAll(codes(page));
    }
    assertThat(seen).containsExactlyInAnyOrderElementsOf(made);
    assertProblem(
        chat.ask("olga", "GET", "/v1/invitations?before=x", ""), 400, "invalid-parameter");
  }

  @Test
  void other_writes_wait_for_at_most_a_hundred_revocations() {
    invite(250);
    List<Integer> batches = new CopyOnWriteArrayList<>();
    node.raftForAll =
        all -> {
          batches.add(all.commands().size());
          all.replyTo().tell(node.commitTogether(all));
        };
    assertThat(chat.ask("olga", "DELETE", "/v1/invitations", "").json().path("revoked").asInt())
        .isEqualTo(250);
    assertThat(batches).containsExactly(100, 100, 50);
    assertThat(codes(list(""))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 500})
  void a_refused_portion_ends_the_request_and_its_repetition_revokes_the_rest(int done) {
    invite(done + 150);
    Consumer<RaftActor.ProposeAll> usual = node.raftForAll;
    var revoked = new AtomicInteger();
    node.raftForAll =
        all -> {
          if (revoked.addAndGet(all.commands().size()) == done) {
            node.raft = propose -> Optional.of(new RaftActor.Overloaded("too many proposals"));
            node.raftForAll = usual;
          }
          all.replyTo().tell(node.commitTogether(all));
        };
    // "overloaded" would promise that nothing was written.
    assertProblem(chat.ask("olga", "DELETE", "/v1/invitations", ""), 504, "outcome-unknown");
    assertThat(node.proposed).hasSize(100);

    node.raft = node::commit;
    assertThat(chat.ask("olga", "DELETE", "/v1/invitations", "").json().path("revoked").asInt())
        .isEqualTo(150);
  }

  @Test
  void all_invitations_can_be_revoked_at_once() {
    invite(620);
    assertThat(chat.ask("bob", "DELETE", "/v1/invitations", "").status()).isEqualTo(403);
    assertThat(codes(list(""))).hasSize(500);

    HttpFixture.Reply revoked = chat.ask("olga", "DELETE", "/v1/invitations", "");
    assertThat(revoked.status()).as(revoked.body()).isEqualTo(200);
    assertThat(revoked.json().path("revoked").asInt()).isEqualTo(620);
    assertThat(codes(list(""))).isEmpty();
    assertThat(chat.ask("olga", "DELETE", "/v1/invitations", "").json().path("revoked").asInt())
        .isZero();
  }
}
