package dchat.chat.moderation;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Conversation;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.ModerationCommand.CloseReport;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportRulesTest {
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ChatFixture(folder);
    people = new People(node);
    List.of("olga", "rita", "bob").forEach(people::join);
    people.accepted(new AddPrivateRoom(people.by("rita"), "plans"));
    people.accepted(new AddToRoom(people.by("rita"), "plans", people.account("bob")));
    people.accepted(people.as("rita", new Chat("m1", "rita", "rude", "plans")));
    people.accepted(report(people.by("bob")));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private static Report report(Origin by) {
    return new Report(by, "r1", "plans", "m1", "spam");
  }

  @Test
  void neither_the_author_nor_a_member_closes_a_report() throws SQLException {
    for (String name : List.of("rita", "bob")) {
      assertThat(people.answer(new CloseReport(people.by(name), "r1"))).isEqualTo("not-allowed");
    }
    people.accepted(new SetRole(people.by("olga"), people.account("rita"), Role.MODERATOR));

    assertThat(people.answer(new CloseReport(people.by("rita"), "r1"))).isEqualTo("ok");
    assertThat(node.rows("chat_report")).hasSize(1);
  }

  @Test
  void a_moderator_closes_a_report_of_a_private_room_without_learning_its_name()
      throws SQLException {
    people.accepted(new CloseReport(people.by("olga"), "r1"));

    assertThat(node.rows("chat_report")).isEmpty();
    assertThat(node.rows("chat_audit"))
        .filteredOn(row -> row.contains("close-report"))
        .singleElement()
        .asString()
        .doesNotContain("plans");
  }

  @Test
  void a_stranger_cannot_report_in_a_private_room() {
    assertThat(people.answer(report(people.by("olga")))).isEqualTo("unknown-room");
  }

  private String reportAgain(String id, String reason) {
    return people.answer(new Report(people.by("bob"), id, "plans", "m1", reason));
  }

  private void edit(String text) {
    people.accepted(
        new EditMessage(people.session("rita"), new Conversation.InRoom("plans"), "m1", text));
  }

  @Test
  void a_second_report_is_kept_if_its_text_or_reason_is_new() throws SQLException {
    reportAgain("same", "spam");
    reportAgain("bare", "");
    assertThat(node.rows("chat_report")).hasSize(1);

    edit("a threat");
    reportAgain("r2", "");
    reportAgain("r3", "she means it");

    assertThat(node.rows("chat_report")).hasSize(3).anyMatch(row -> row.contains("she means it"));
    assertThat(node.rows("chat_reported").toString()).contains("rude", "a threat");
  }

  @Test
  void the_sixth_report_of_a_message_is_refused_until_one_is_closed() throws SQLException {
    for (int i = 2; i <= 5; i++) {
      assertThat(reportAgain("r" + i, "reason " + i)).isEqualTo("ok");
    }
    assertThat(reportAgain("r6", "reason 6")).isEqualTo("too-many-reports");
    edit("calmer");
    assertThat(reportAgain("r5", "reason 5")).as("a retry").isEqualTo("ok");

    people.accepted(new CloseReport(people.by("olga"), "r1"));
    assertThat(reportAgain("r6", "reason 6")).isEqualTo("ok");
    assertThat(node.rows("chat_report")).hasSize(5);
  }
}
