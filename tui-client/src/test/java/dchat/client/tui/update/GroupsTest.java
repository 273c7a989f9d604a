package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Session;
import dchat.client.api.messages.Command;
import dchat.client.tui.files.OutboxJson;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.outbox.Pending;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Direct messages among several people, and to oneself. */
class GroupsTest {
  private static final ConversationId GROUP = ConversationId.direct("bob,carl");

  private final TestClient c =
      TestClient.live(80, 24, "ops", "lunch")
          .signedIn(new Session("ann", "token", Optional.of("chat")));

  @Test
  void order_capitals_repetitions_and_the_own_name_do_not_matter() {
    c.said("bob", "ops", "hi").said("carl", "ops", "hi");
    for (String names : List.of("carl,bob", "@BOB, @carl", "bob ,ann,carl,Bob")) {
      assertThat(c.enter("/join ops").enter("/dm " + names).current())
          .as(names)
          .isEqualTo("@bob,carl");
    }
    assertThat(c.enter("/dm ANN").screen()).contains("notes to yourself", "[@ann]");
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void a_word_after_a_blank_is_text_and_never_a_recipient() {
    c.said("bob", "ops", "hi").said("carl", "ops", "hi");
    assertThat(c.enter("/msg bob, carl is late").lastNote()).startsWith("add a name");
    assertThat(c.enter("/dm bob, carl is late").lastNote()).startsWith("add a name");
    assertThat(c.enter("/dm bob carl").lastNote()).endsWith("commas make a group: /dm bob,carl");
    c.enter("/msg carl,bob one, two");
    assertThat(c.model.outbox().pending())
        .map(Pending::command)
        .containsExactly(
            new Command.Say("id-1", "ann", ConversationId.direct("bob"), "carl"),
            new Command.Say("id-2", "ann", GROUP, "one, two"));
  }

  @Test
  void nine_people_fit_on_the_screen_and_ten_are_refused() {
    String eight =
        IntStream.range(0, 8).mapToObj(i -> "colleague" + i).collect(Collectors.joining(","));
    assertThat(c.enter("/dm " + eight + ",zoe").lastNote()).contains("up to eight others");
    c.enter("/dm " + eight + ",ann").type("room to type");
    assertThat(c.screen())
        .contains(">4 @colleague0 +7", "[@colleague0,colleague1 +6] ann> room to type", "F1 help");
    assertThat(c.press(Key.control('u')).enter("/who").lastNote()).contains(eight);
  }

  @Test
  void tab_completes_each_name_of_a_list() {
    c.said("bob", "ops", "hi").said("bea", "ops", "hi").said("carl", "ops", "hi");
    c.type("/dm bo")
        .press(Key.Name.TAB)
        .type(",c")
        .press(Key.Name.TAB)
        .type(",b")
        .press(Key.Name.TAB);
    assertThat(c.model.pane().editor().text()).isEqualTo("/dm bob,carl,bea ");
  }

  @Test
  void a_message_rings_with_the_name_of_the_group() {
    c.said("bob", "@bob,carl", "lunch?");
    assertThat(c.commands).contains(new Cmd.Notify("@bob,carl bob", "lunch?", Optional.empty()));
    assertThat(c.model.listing().badge(GROUP)).isOne();
  }

  @Test
  void the_spelling_of_the_cluster_replaces_the_typed_one() {
    c.enter("/dm BOB,Carl").type("half").said("bob", "@bob,carl", "hi");
    assertThat(c.listed()).containsExactly("general", "lunch", "ops", "@bob,carl");
    assertThat(c.screen()).contains("[@bob,carl] ann> half");
  }

  @Test
  void waiting_messages_of_a_group_are_stored() {
    c.enter("/msg bob,carl hi");
    OutboxJson stored =
        new OutboxJson(List.of(), Optional.empty(), c.model.outbox().kept(), Map.of());
    assertThat(OutboxJson.read(stored.write()).orElseThrow().lines())
        .map(p -> p.command().conversation())
        .containsExactly(GROUP);
  }
}
