package dchat.chat.health;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.HealthCommand.Ending;
import dchat.chat.command.HealthCommand.Matter;
import dchat.chat.command.HealthCommand.RecordBackup;
import dchat.chat.command.HealthCommand.UpdateMatters;
import dchat.chat.command.ImportCommand.AddPlaceholder;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Role;
import dchat.chat.event.ChatEvent;
import dchat.chat.health.HealthRecord.LastBackup;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who gets which message about a matter, and how often. */
class OwnerWarningRulesTest {
  private static final Matter AWAY = new Matter("away:node2", "node2 is away.", "Start it.");
  private static final Matter RISK = new Matter("at-risk", "At risk.", "Start it.");
  private static final String WARNING = "node2 is away.\n\nStart it.";

  @TempDir private Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void start() {
    node = new ChatFixture(folder.resolve("node"));
    people = new People(node);
  }

  @AfterEach
  void close() {
    node.close();
  }

  private void update(List<Matter> opened, List<Ending> ended) {
    var command = new UpdateMatters(opened, ended);
    while (!((Accepted) people.apply(command)).replayed()) {
      command = new UpdateMatters(List.of(), List.of());
    }
  }

  private void open(Matter... matters) {
    update(List.of(matters), List.of());
  }

  private void end(Matter matter, String text) {
    update(List.of(), List.of(new Ending(matter.name(), text)));
  }

  private void setRole(String name, Role role) {
    people.accepted(new SetRole(People.ADMINISTRATOR, people.account(name), role));
  }

  private List<ChatEvent> messages(String name) {
    var history = new ConversationHistory(node.queries);
    long me = people.account(name);
    var all = new PageRequest(0, PageRequest.Direction.AFTER, 50, "");
    return history.partner(me, "dchat").stream()
        .flatMap(
            with -> history.page(OptionalLong.of(me), with, all).orElseThrow().items().stream())
        .toList();
  }

  private List<String> texts(String name) {
    return messages(name).stream().map(message -> message.text().orElseThrow()).toList();
  }

  @Test
  void only_owners_get_one_unread_message_at_the_beginning_and_one_at_the_end() {
    List.of("olga", "otto", "mona").forEach(people::join);
    setRole("otto", Role.OWNER);
    setRole("mona", Role.MODERATOR);
    open(AWAY);
    node.reopen();
    open(new Matter(AWAY.name(), "As another leader puts it.", "Start it."));
    end(AWAY, "node2 is back.");
    end(AWAY, "node2 is back.");

    assertThat(texts("olga")).containsExactly(WARNING, "Resolved: node2 is back.");
    assertThat(texts("otto")).isEqualTo(texts("olga"));
    assertThat(texts("mona")).isEmpty();
    assertThat(messages("olga").getFirst().standing()).isEqualTo(ChatEvent.Standing.MEMBER);
    assertThat(new ConversationHistory(node.queries).directs(people.account("olga")))
        .extracting(direct -> direct.with().name() + " " + direct.unread())
        .containsExactly("dchat 2");
    assertThat(HealthRecord.read(node.queries).matters()).isEmpty();
  }

  @Test
  void matters_of_one_cause_share_a_message() {
    people.join("olga");
    open(AWAY, RISK);
    assertThat(texts("olga")).containsExactly("node2 is away.\nAt risk.\n\nStart it.");
  }

  @Test
  void later_owners_learn_what_is_still_open_and_former_ones_nothing_more() {
    open(AWAY, RISK);
    end(RISK, "Safe.");
    List.of("olga", "otto").forEach(people::join);
    open();
    setRole("otto", Role.OWNER);
    setRole("olga", Role.MEMBER);
    open();
    end(AWAY, "Back.");

    assertThat(texts("olga")).containsExactly(WARNING);
    assertThat(texts("otto")).containsExactly(WARNING, "Resolved: Back.");
  }

  @Test
  void a_matter_can_end_without_a_message_and_begin_again() {
    people.join("olga");
    open(AWAY);
    end(AWAY, "");
    open(AWAY);
    assertThat(texts("olga")).containsExactly(WARNING, WARNING);
  }

  @Test
  void many_matters_are_spread_over_messages() {
    people.join("olga");
    List<Matter> many =
        IntStream.range(0, 10).mapToObj(i -> new Matter("m" + i, i + "x".repeat(500), "")).toList();
    update(many, List.of());
    assertThat(texts("olga")).hasSize(3);
    assertThat(String.join("\n", texts("olga")).lines())
        .containsExactlyElementsOf(many.stream().map(Matter::text).toList());
  }

  @Test
  void an_imported_person_does_not_become_the_sender() throws Exception {
    people.join("olga");
    people.accepted(new AddPlaceholder(people.by("olga"), "slack.U1", "dchat"));
    assertThat(node.rows("chat_account").getLast()).contains("|dchat-2|");
  }

  @Test
  void the_last_backup_is_remembered() {
    open();
    assertThat(HealthRecord.read(node.queries).backup())
        .contains(new LastBackup(false, people.now));
    people.now += 1_000;
    people.accepted(new RecordBackup());
    var made = new LastBackup(true, people.now);
    open();
    assertThat(HealthRecord.read(node.queries).backup()).contains(made);
  }
}
