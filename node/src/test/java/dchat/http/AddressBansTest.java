package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.Restriction;
import dchat.chat.command.Role;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An office is banned in which the chat's owner, moderators and servers are, too. */
class AddressBansTest extends HttpTest {
  private static final String OFFICE = "10.77.0.0/16";
  private static final String DESK = "10.77.0.9";
  private static final String SERVER = "10.77.0.2";

  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    start("trusted-proxies = [\"127.0.0.1\"]");
    chat = new PopulatedChat(node);
    for (String name : List.of("olga", "mona", "bob")) {
      chat.join(name);
    }
    chat.promote("mona", Role.MODERATOR);
  }

  private void banOffice() {
    chat.apply(
        new Restrict(
            PopulatedChat.ADMINISTRATOR,
            "office",
            Restriction.Kind.BAN,
            Restriction.Subject.address(OFFICE),
            Optional.empty(),
            "",
            0));
  }

  /** Sends a request as this person, from this address. */
  private HttpFixture.Reply from(
      String address, String token, String method, String path, String body) {
    return Person.ask(
        node, method, path, body, "Authorization", "Bearer " + token, "X-Forwarded-For", address);
  }

  private String code(String address, String token) {
    HttpFixture.Reply reply = from(address, token, "GET", "/v1/rooms", "");
    return reply.status() == 200 ? "ok" : reply.code();
  }

  @Test
  void an_owner_and_the_admin_token_can_lift_a_ban_of_their_own_address() {
    banOffice();
    assertThat(code(DESK, "token-bob")).isEqualTo("banned");
    assertThat(code(DESK, "token-mona")).isEqualTo("banned");
    assertThat(code(DESK, "wrong")).isEqualTo("banned");
    assertThat(code(DESK, "token-olga")).isEqualTo("ok");

    String adminToken = node.adminToken.orElseThrow().text();
    assertThat(from(DESK, adminToken, "DELETE", "/v1/restrictions/office", "").status())
        .isEqualTo(200);
    assertThat(code(DESK, "token-bob")).isEqualTo("ok");
  }

  @Test
  void a_ban_does_not_reach_the_servers_of_the_cluster() {
    banOffice();
    assertThat(code(SERVER, "token-bob")).isEqualTo("banned");

    RaftStatus before = node.status.get();
    node.status.set(
        new RaftStatus(
            before.self(),
            before.role(),
            before.term(),
            before.leader(),
            before.lastLogIndex(),
            before.commitIndex(),
            before.heardCommitIndex(),
            before.appliedIndex(),
            Membership.of(HttpFixture.NODE0, Member.voter(new NodeId("node9"), SERVER + ":25520")),
            before.admitted(),
            before.removed(),
            before.trouble()));

    assertThat(code(SERVER, "token-bob")).isEqualTo("ok");
    assertThat(code(DESK, "token-bob")).isEqualTo("banned");
  }

  @Test
  void the_event_stream_of_an_owner_continues() throws Exception {
    try (EventReader olga = events("token-olga");
        EventReader bob = events("token-bob")) {
      assertThat(olga.nextChange().type()).isEqualTo("snapshot");
      assertThat(bob.nextChange().type()).isEqualTo("snapshot");

      banOffice();
      chat.post("mona", "general", "hello");

      assertThat(olga.nextChange().type()).isEqualTo("access");
      assertThat(olga.nextChange().type()).isEqualTo("chat");
      assertThat(bob.nextChange().data().path("code").asText()).isEqualTo("banned");
    }
  }

  @Test
  void a_ban_ends_the_stream_of_that_guest_and_a_mute_does_not() throws Exception {
    try (EventReader gus = node.events("/v1/events?guest=Gus");
        EventReader pat = node.events("/v1/events?guest=pat")) {
      assertThat(gus.nextChange().type()).isEqualTo("snapshot");
      assertThat(pat.nextChange().type()).isEqualTo("snapshot");

      restrictGuest("gus", Restriction.Kind.BAN);
      restrictGuest("pat", Restriction.Kind.MUTE);
      chat.post("mona", "general", "hello");

      assertThat(gus.nextChange().data().path("code").asText()).isEqualTo("banned");
      assertThat(pat.nextChange().type()).isEqualTo("chat");
    }
    assertThat(Person.ask(node, "GET", "/v1/events?guest=gus&follow=false", "").code())
        .isEqualTo("banned");
  }

  private void restrictGuest(String name, Restriction.Kind kind) {
    var guest = Restriction.Subject.guest(name);
    chat.apply(
        new Restrict(PopulatedChat.ADMINISTRATOR, name, kind, guest, Optional.empty(), "", 0));
  }

  @ParameterizedTest
  @CsvSource({
    "10.77.0.0/16, contains your own address",
    "10.77.0.9, contains your own address",
    "10.0.0.0/15, too wide",
    "0.0.0.0/0, too wide",
    "2001:db8::/31, too wide",
    "::/0, too wide",
    "10.78.0.0/16, ''",
    "2001:db8::/32, ''",
    "10.77.0.8, ''"
  })
  void a_moderator_cannot_ban_herself_or_half_of_the_internet(String range, String problem) {
    String ban = "{\"kind\":\"ban\",\"address\":\"" + range + "\"}";
    HttpFixture.Reply reply = from(DESK, "token-mona", "PUT", "/v1/restrictions/r1", ban);
    assertThat(reply.json().path("detail").asText()).contains(problem);
    assertThat(reply.status()).isEqualTo(problem.isEmpty() ? 200 : 422);
    assertThat(code(DESK, "token-mona")).isEqualTo("ok");
  }

  private EventReader events(String token) {
    return node.events("/v1/events", "Authorization", "Bearer " + token, "X-Forwarded-For", DESK);
  }
}
