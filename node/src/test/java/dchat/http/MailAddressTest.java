package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.account.LinkQueries;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MailCommand.Kind;
import dchat.chat.command.MailCommand.Outcome;
import dchat.chat.command.MailCommand.RecordMail;
import dchat.chat.command.MailCommand.StopMail;
import dchat.chat.command.Origin;
import dchat.chat.command.Restriction;
import dchat.chat.command.Role;
import dchat.chat.command.SsoCommand;
import dchat.chat.mail.LastAddress;
import dchat.chat.mail.MailAddress;
import dchat.http.HttpFixture.Reply;
import dchat.http.message.Json;
import dchat.mail.TestMailServer;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How people set, confirm and stop their e-mail address, and what others learn. */
class MailAddressTest extends HttpTest {
  private static final String EMAIL = "/v1/accounts/me/email";

  @AutoClose private TestMailServer server;
  private PopulatedChat chat;
  private Person olga;
  private Person bob;

  @BeforeEach
  void open() throws Exception {
    server = new TestMailServer();
    chat = new PopulatedChat(start(server.settings()));
    olga = chat.person("olga");
    bob = chat.person("bob");
  }

  private static Reply set(Person person, String address) {
    return person.put(EMAIL, Json.object().put("address", address).toString());
  }

  private MailAddress stored(String name) {
    return LastAddress.of(node.queries, chat.account(name)).orElseThrow();
  }

  private String status() {
    return bob.get(EMAIL).json().path("status").asText();
  }

  /** Browsers send this origin from a page without a referrer. */
  private Reply press(String path) {
    return Person.ask(node, "POST", path, "", "Origin", "null");
  }

  private List<String> away(Person sender, String conversation, String text) {
    Reply reply = sender.ask("POST", conversation + "/audience", "{\"text\":\"" + text + "\"}");
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return reply.json().path("away").valueStream().map(JsonNode::asText).toList();
  }

  @Test
  void a_customer_confirms_with_the_button_after_a_scanner_has_opened_the_link() {
    assertThat(olga.put("/v1/accounts/bob/limited", "{\"rooms\":[]}").status()).isEqualTo(200);
    assertThat(status()).isEqualTo("none");
    assertThat(set(bob, " bob+chat@example.org ").json().path("address").asText())
        .isEqualTo("bob+chat@example.org");
    String link = stored("bob").confirmPath();

    assertThat(node.get(link + "?utm_source=scanner").body()).contains("<b>bob</b>", "<button>");
    assertThat(status()).isEqualTo("unconfirmed");

    assertThat(press(link).body()).contains("is confirmed");
    assertThat(status()).isEqualTo("confirmed");
    assertThat(node.get(link).body()).contains("is confirmed");
    assertThat(bob.delete(EMAIL).status()).isEqualTo(200);
    assertThat(node.get(link).status()).isEqualTo(404);
  }

  @Test
  void a_mail_program_stops_mails_and_the_old_confirmation_does_not_undo_it() {
    set(bob, "bob@example.org");
    MailAddress to = stored("bob");
    press(to.confirmPath());
    node.get(to.stopPath());
    assertThat(status()).isEqualTo("confirmed");

    Reply stopped =
        Person.ask(
            node,
            "POST",
            to.stopPath(),
            "List-Unsubscribe=One-Click",
            "Content-Type",
            "application/x-www-form-urlencoded");

    assertThat(stopped.status()).isEqualTo(200);
    assertThat(press(to.confirmPath()).status()).isEqualTo(404);
    assertThat(status()).isEqualTo("stopped");
    int proposed = node.proposed.size();
    assertThat(press(to.stopPath()).body()).contains("are stopped");
    assertThat(node.proposed.stream().skip(proposed))
        .noneMatch(it -> LogCommand.decode(it.command()) instanceof StopMail);
  }

  @Test
  void the_first_link_survives_asking_again_but_not_another_address() {
    set(bob, "bob@example.org");
    String first = stored("bob").confirmPath();
    set(bob, "bob@example.org");
    assertThat(node.get(first).status()).isEqualTo(200);

    set(bob, "stranger@example.org");

    assertThat(press(first).status()).isEqualTo(404);
    assertThat(status()).isEqualTo("unconfirmed");
  }

  @Test
  void the_confirmed_address_stays_until_the_new_one_is_confirmed() {
    set(bob, "bob@example.org");
    press(stored("bob").confirmPath());

    assertThat(set(bob, "bbo@example.org").body()).contains("unconfirmed", "\"inUse\":\"bob@");
    String mistyped = stored("bob").confirmPath();
    assertThat(set(bob, "bob@example.org").json().path("status").asText()).isEqualTo("confirmed");
    assertThat(press(mistyped).status()).isEqualTo(404);

    set(bob, "new@example.org");
    press(stored("bob").confirmPath());
    assertThat(bob.get(EMAIL).body())
        .contains("new@example.org", "\"confirmed")
        .doesNotContain("bob@");
  }

  @Test
  void a_stranger_who_stops_a_confirmation_gets_no_other() {
    set(bob, "stranger@example.org");
    MailAddress asked = stored("bob");
    bob.delete(EMAIL);
    assertThat(press(asked.confirmPath()).status()).isEqualTo(404);
    assertThat(press(asked.stopPath()).body()).contains("are stopped");

    assertProblem(set(bob, "Stranger+x@example.org"), 422, "invalid-address", "address");
    assertThat(set(olga, "stranger@example.org").status()).isEqualTo(200);
    assertThat(set(bob, "st.ranger@example.org").status()).isEqualTo(200);
  }

  @Test
  void somebody_who_has_stopped_their_own_mails_can_ask_for_them_again() {
    set(bob, "bob@example.org");
    press(stored("bob").confirmPath());
    press(stored("bob").stopPath());

    assertThat(set(bob, "bob@example.org").status()).isEqualTo(200);
    assertThat(stored("bob").toConfirm()).isTrue();
  }

  @Test
  void a_domain_may_have_umlauts_but_never_becomes_another_domain() {
    assertThat(set(bob, "bob@Müller.example").json().path("address").asText())
        .isEqualTo("bob@xn--mller-kva.example");
    assertProblem(set(bob, "bob@straße.example"), 422, "invalid-address", "address");
  }

  @Test
  void the_sender_learns_that_the_last_mail_was_refused() {
    chat.join("dan", 1_000);
    set(new Person(node, "dan", "token-dan"), "dan@example.org");
    MailAddress to = stored("dan");
    press(to.confirmPath());
    node.nowMillis += 60_000;
    long index = stored("dan").mailedIndex();

    chat.apply(
        new RecordMail(List.of(new Outcome(to.account(), to.since(), Kind.BOUNCED, index + 1))));
    assertThat(away(olga, "/v1/dms/dan", "")).containsExactly("dan");
    chat.apply(
        new RecordMail(List.of(new Outcome(to.account(), to.since(), Kind.MESSAGES, index + 2))));
    assertThat(away(olga, "/v1/dms/dan", "")).isEmpty();
  }

  @Test
  void a_damaged_link_gets_a_page_that_says_so() {
    set(bob, "bob@example.org");
    set(olga, "olga@example.org");
    String link = stored("bob").confirmPath();
    for (String path :
        List.of(
            link.substring(0, link.length() - 1),
            link.replaceFirst("\\d+", "" + chat.account("olga")),
            link.replaceFirst("-.*", ""),
            "/mail/-",
            "/mail/%00",
            "/mail/%3Cb%3E",
            "/mail/" + "9".repeat(40) + "-a")) {
      assertThat(press(path).body()).as(path).contains("This link doesn't work");
    }
    assertThat(status()).isEqualTo("unconfirmed");
  }

  @Test
  void a_repeated_request_asks_for_one_confirmation() {
    String[] headers = {"Authorization", "Bearer token-bob", "Idempotency-Key", "k1"};
    String body = "{\"address\":\"bob@example.org\"}";
    Person.ask(node, "PUT", EMAIL, body, headers);
    long since = stored("bob").since();

    assertThat(Person.ask(node, "PUT", EMAIL, body, headers).status()).isEqualTo(200);

    assertThat(stored("bob").since()).isEqualTo(since);
  }

  @Test
  void only_one_plain_address_is_accepted() {
    for (String address :
        List.of(
            "bob",
            "bob@localhost",
            "bob@example.org\r\nBcc: eve@example.org",
            "Bob <bob@example.org>",
            "bob@example.org,eve@example.org",
            "group:bob@example.org;",
            "\"b b\"@example.org",
            "eve%example.com@example.org",
            "bob@[127.0.0.1]",
            "bob..b@example.org",
            "b\0b@example.org",
            "böb@example.org",
            "b".repeat(65) + "@example.org",
            "b@" + "a.".repeat(5_000) + "org")) {
      assertProblem(set(bob, address), 422, "invalid-address", "address");
    }
    assertThat(set(bob, "o'brien@mail.xn--bcher-kva.example").status()).isEqualTo(200);
  }

  @Test
  void a_bot_has_no_address() {
    chat.promote("bob", Role.BOT);
    assertProblem(set(bob, "bob@example.org"), 403, "not-allowed");
  }

  @Test
  void without_mail_settings_an_address_can_only_be_read_and_removed() throws Exception {
    set(bob, "bob@example.org");
    bob = new Person(start(), "bob", "token-bob");

    assertThat(status()).isEqualTo("unconfirmed");
    assertProblem(set(bob, "bob@example.org"), 404, "mail-off");
    assertThat(bob.delete(EMAIL).status()).isEqualTo(200);
    assertProblem(bob.get(EMAIL), 404, "mail-off");
  }

  @Test
  void an_address_is_in_its_owners_export_and_goes_with_the_account() {
    set(bob, "bob@example.org");
    MailAddress to = stored("bob");
    assertThat(bob.get("/v1/accounts/bob/export").body())
        .contains(to.address())
        .doesNotContain(to.secret());
    assertThat(olga.get("/v1/accounts/bob/export").body()).doesNotContain(to.address());

    assertThat(olga.delete("/v1/accounts/bob").status()).isEqualTo(200);

    assertThat(LastAddress.of(node.queries, to.account())).isEmpty();
  }

  @Test
  void the_sender_learns_whom_neither_a_session_nor_a_mail_reaches() {
    for (String name : List.of("carla", "dan", "erin", "robot")) {
      chat.join(name, 1_000);
    }
    chat.promote("robot", Role.BOT);
    set(new Person(node, "dan", "token-dan"), "dan@example.org");
    set(new Person(node, "erin", "token-erin"), "erin@example.org");
    press(stored("dan").confirmPath());
    node.nowMillis += 60_000;

    assertThat(away(olga, "/v1/rooms/general", "@erin @bob @carla @dan @robot"))
        .containsExactly("carla", "erin");
    assertThat(away(olga, "/v1/rooms/general", "@channel")).isEmpty();
    assertThat(away(olga, "/v1/dms/carla", "")).containsExactly("carla");
    assertThat(away(olga, "/v1/dms/bob", "@carla")).isEmpty();
    press(stored("dan").stopPath());
    assertThat(away(olga, "/v1/dms/bob,dan", "")).containsExactly("dan");

    olga.put("/v1/accounts/bob/limited", "{\"rooms\":[]}");
    assertThat(bob.ask("POST", "/v1/dms/carla/audience", "{\"text\":\"\"}").status())
        .isEqualTo(404);
  }

  @Test
  void an_address_does_not_reach_somebody_who_has_lost_access() {
    for (String name : List.of("banned", "refused", "muted")) {
      chat.join(name, 1_000);
      set(new Person(node, name, "token-" + name), name + "@example.org");
      press(stored(name).confirmPath());
    }
    chat.restrict("banned", Restriction.Kind.BAN);
    chat.restrict("muted", Restriction.Kind.MUTE);
    var identity = new SsoCommand.Identity("https://login.example.org", "subject", "refused");
    chat.apply(
        new SsoCommand.SsoLink(Origin.member(chat.session("refused"), ""), "a", identity, "x"));
    var link = new LinkQueries(node.queries).of(identity).orElseThrow();
    chat.apply(new SsoCommand.SsoRefuse(link.account(), link.version()));
    node.nowMillis += 60_000;

    assertThat(away(olga, "/v1/rooms/general", "@banned @refused @muted"))
        .containsExactly("banned", "refused");
  }

  @Test
  void nobody_is_called_away_who_is_hidden_from_the_sender_or_cannot_read_the_room() {
    chat.join("carla", 1_000);
    chat.createPrivateRoom("olga", "secret");
    olga.ask("PATCH", "/v1/policy", "{\"new-rooms\":\"directory\"}");
    chat.createRoom("olga", "support");
    assertThat(olga.put("/v1/accounts/bob/limited", "{\"rooms\":[\"support\"]}").status())
        .isEqualTo(200);
    node.nowMillis += 60_000;

    assertThat(away(olga, "/v1/rooms/support", "@carla")).containsExactly("carla");
    assertThat(away(bob, "/v1/rooms/support", "@carla")).isEmpty();
    assertThat(away(olga, "/v1/rooms/secret", "@carla")).isEmpty();
  }
}
