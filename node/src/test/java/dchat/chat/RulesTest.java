package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.Expecting;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Once;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.Role;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the dispatcher decides before a command reaches its rule. */
class RulesTest {
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ChatFixture(folder);
    people = new People(node);
    people.join("olga");
    people.join("ann");
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void a_message_for_a_private_room_does_not_reach_its_public_namesake() throws SQLException {
    long plans = people.accepted(people.create("ann", "plans"));
    people.accepted(people.makePrivate("ann", "plans"));
    var early = new Expecting(plans, people.post("ann", "plans", "early").encoded());
    var late = new Expecting(plans, people.post("ann", "plans", "late").encoded());
    long stored = people.accepted(early);
    people.accepted(people.delete("ann", "plans"));
    long namesake = people.accepted(people.create("ann", "plans"));

    assertThat(people.answer(late)).isEqualTo("conversation-changed");
    assertThat(people.accepted(early)).as("a repetition").isEqualTo(stored);
    assertThat(node.rows("chat_event WHERE type = 'chat' AND conversation = " + namesake))
        .isEmpty();
  }

  @Test
  void a_late_repetition_does_not_give_a_revoked_role_back() {
    long ann = people.account("ann");
    var promote = new SetRole(people.by("olga"), ann, Role.MODERATOR);
    var once = new Once("change 0 k1", "promote ann", promote.encoded());
    long first = people.accepted(once);
    people.accepted(new SetRole(people.by("olga"), ann, Role.MEMBER));

    assertThat(people.accepted(once)).isEqualTo(first);
    assertThat(node.chat.view().moderation().role(ann)).isEqualTo(Role.MEMBER);
  }

  @Test
  void a_clock_that_jumps_before_the_first_clean_up_erases_nothing() throws SQLException {
    people.accepted(people.create("ann", "plans"));
    people.accepted(people.post("ann", "plans", "restorable"));
    people.accepted(people.delete("ann", "plans"));
    long hour = Duration.ofHours(1).toMillis();

    people.now += Duration.ofDays(400).toMillis();
    for (int step = 0; step < 6; step++) {
      people.now += hour;
      people.accepted(new CleanUp(LogCommand.LATEST_FORMAT, hour));
    }

    assertThat(node.rows("chat_event WHERE text = 'restorable'")).hasSize(1);
  }
}
