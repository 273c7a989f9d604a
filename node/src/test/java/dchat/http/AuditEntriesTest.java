package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AccountCommand.ChangePassword;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Role;
import dchat.raft.RaftActor;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What the audit log says, and to whom. {@link RoutePermissionsTest} checks that it is complete.
 */
class AuditEntriesTest extends HttpTest {
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    start();
    chat = new PopulatedChat(node);
    List.of("olga", "mona", "rita", "dan").forEach(chat::join);
    chat.promote("mona", Role.MODERATOR);
    chat.createRoom("rita", "ops");
  }

  @Test
  void deleting_is_recorded_once_and_only_for_the_messages_of_others() {
    String message = chat.post("dan", "ops", "the door code");
    chat.apply(new ChatCommand.Chat("g1", "gus", "spam", "ops"));
    send("mona", "DELETE", "/v1/rooms/ops/messages/" + message, "");
    send("mona", "DELETE", "/v1/rooms/ops/messages/" + message, "");
    send("rita", "DELETE", "/v1/rooms/ops/messages/g1", "");
    send("mona", "DELETE", "/v1/rooms/ops/messages/" + chat.post("mona", "ops", "oops"), "");

    assertThat(sentences("olga", "deleted"))
        .containsExactly(
            "rita deleted a message of ~gus in #ops", "mona deleted a message of dan in #ops");
    assertThat(send("olga", "GET", "/v1/audit", "").body()).doesNotContain("door");
  }

  @Test
  void entries_about_a_private_room_stay_with_its_members() {
    chat.createPrivateRoom("mona", "board");
    send("mona", "PUT", "/v1/rooms/board/members/dan", "");
    send("mona", "DELETE", "/v1/rooms/board/messages/" + chat.post("dan", "board", "hi"), "");
    send("mona", "PUT", "/v1/rooms/board/topic", "{\"topic\":\"layoffs\"}");
    send("mona", "PUT", "/v1/rooms/board/pinning", "{\"restricted\":true}");

    assertThat(sentences("mona", "#board"))
        .startsWith(
            "mona let only moderators pin in #board",
            "mona changed the topic of #board",
            "mona deleted a message of dan in #board");
    assertThat(sentences("olga", "board")).isEmpty();
    assertThat(send("olga", "GET", "/v1/accounts/dan/export", "").body()).doesNotContain("board");
  }

  @Test
  void an_authors_export_has_no_name_that_a_private_room_got_after_they_left() {
    chat.createPrivateRoom("mona", "board");
    send("mona", "PUT", "/v1/rooms/board/members/dan", "");
    String message = chat.post("dan", "board", "hi");
    send("mona", "DELETE", "/v1/rooms/board/members/dan", "");
    send("mona", "PATCH", "/v1/rooms/board", "{\"name\":\"layoffs\"}");
    send("mona", "DELETE", "/v1/rooms/layoffs/messages/" + message, "");

    assertThat(send("dan", "GET", "/v1/accounts/dan/export", "").body()).doesNotContain("layoffs");
    assertThat(sentences("mona", "a message"))
        .containsExactly("mona deleted a message of dan in #board");
  }

  @Test
  void the_author_of_a_message_from_a_private_period_stays_hidden() {
    chat.makePrivate("rita", "ops");
    send("rita", "PUT", "/v1/rooms/ops/members/dan", "");
    String secret = chat.post("dan", "ops", "hi");
    send("rita", "PATCH", "/v1/rooms/ops", "{\"private\":false}");
    send("rita", "DELETE", "/v1/rooms/ops/messages/" + secret, "");

    assertThat(sentences("olga", "a message")).isEmpty();
  }

  @Test
  void erasure_removes_the_name_also_from_later_entries() {
    String first = chat.post("dan", "ops", "one");
    String second = chat.post("dan", "ops", "two");
    send("mona", "DELETE", "/v1/rooms/ops/messages/" + first, "");
    send("olga", "GET", "/v1/accounts/dan/export", "");
    assertThat(sentences("olga", "exported")).containsExactly("olga exported the data of dan");

    send("olga", "DELETE", "/v1/accounts/dan?messages=erase", "");
    send("mona", "DELETE", "/v1/rooms/ops/messages/" + second, "");

    assertThat(sentences("olga", "a message")).hasSize(2);
    assertThat(sentences("olga", "dan")).isEmpty();
  }

  @Test
  void each_export_is_recorded_even_with_the_same_idempotency_key() {
    String[] headers = {"Authorization", "Bearer token-olga", "Idempotency-Key", "k1"};
    for (int i = 0; i < 2; i++) {
      assertThat(Person.ask(node, "GET", "/v1/accounts/dan/export", "", headers).status())
          .isEqualTo(200);
    }

    assertThat(sentences("olga", "exported")).hasSize(2);
  }

  @Test
  void an_export_that_cannot_be_recorded_is_refused() {
    node.raft = propose -> Optional.of(new RaftActor.Overloaded("too many proposals"));

    assertThat(chat.ask("olga", "GET", "/v1/accounts/dan/export", "").status()).isEqualTo(503);
    assertThat(chat.ask("dan", "GET", "/v1/accounts/dan/export", "").status()).isEqualTo(200);
  }

  @Test
  void a_new_password_is_recorded() {
    chat.apply(
        new ChangePassword(
            "p1", chat.session("dan"), chat.account("dan"), "phc", Optional.empty()));

    assertThat(sentences("olga", "password")).containsExactly("dan chose a new password");
  }

  @Test
  void entries_say_how_long_something_lasts() {
    send("mona", "PUT", "/v1/restrictions/a", "{\"kind\":\"mute\",\"guest\":\"gus\"}");
    send(
        "mona",
        "PUT",
        "/v1/restrictions/b",
        "{\"kind\":\"mute\",\"guest\":\"gus\",\"duration\":\"1d\"}");
    send("olga", "DELETE", "/v1/accounts/dan?messages=erase", "");

    assertThat(sentences("olga", "muted"))
        .containsExactly("mona muted ~gus (for 1d)", "mona muted ~gus");
    assertThat(sentences("olga", "erased"))
        .containsExactly("olga erased the account " + chat.account("dan") + " for good");
  }

  private List<String> sentences(String reader, String word) {
    return send(reader, "GET", "/v1/audit", "").json().findValuesAsText("sentence").stream()
        .filter(sentence -> sentence.contains(word))
        .toList();
  }

  private HttpFixture.Reply send(String who, String method, String path, String body) {
    HttpFixture.Reply reply = chat.ask(who, method, path, body);
    assertThat(reply.status()).as(reply.body()).isLessThan(300);
    return reply;
  }
}
