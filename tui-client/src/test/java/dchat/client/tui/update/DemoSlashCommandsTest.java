package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.Outcome;
import dchat.client.api.common.Progress;
import dchat.client.api.common.Session;
import dchat.client.demo.DemoCommands;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Board;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.view.Layout;
import dchat.client.tui.view.View;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is typed in the demo reaches {@link DemoCommands}. */
class DemoSlashCommandsTest {
  @Test
  void pause_freezes_a_node_if_it_names_one_and_otherwise_pauses_notifications() {
    TestClient client = demo(Optional.of("ann"));

    client.connect().enter("/pause leader").enter("/pause node2").enter("/pause 1h");

    assertThat(client.requested(Cmd.Extra.class))
        .containsExactly(new Cmd.Extra("pause", "leader"), new Cmd.Extra("pause", "node2"));
  }

  @Test
  void a_command_works_while_the_first_screen_still_asks_for_a_name() {
    TestClient client = demo(Optional.empty());

    client.enter("/pause leader").enter("ann");

    assertThat(client.requested(Cmd.Extra.class)).containsExactly(new Cmd.Extra("pause", "leader"));
    assertThat(client.model.me()).contains("ann");
  }

  @ParameterizedTest
  @CsvSource({"Ann Lee,ann.lee", "Zoë,zoe", "Bob,Bob", "李明,you"})
  void any_name_asks_for_an_account_and_messages_wait_for_it(String typed, String shown) {
    TestClient client = demo(Optional.empty());
    client.model = client.model.identity(new Identity.Joining());

    client.connect().enter(typed).enter("hello");

    assertThat(client.model.me()).contains(shown);
    assertThat(client.requested(Cmd.Extra.class))
        .containsExactly(new Cmd.Extra(Cmd.Extra.JOIN, typed));
    assertThat(client.requested(Cmd.Send.class)).isEmpty();

    client.send(new Msg.CodeEnded(new Outcome.Done<>(new Session("ann.lee", "token"))));

    assertThat(client.requested(Cmd.Send.class))
        .extracting(send -> send.command().user())
        .containsExactly("ann.lee");
  }

  @Test
  void the_notes_of_the_start_go_once_the_account_exists_but_errors_stay() {
    TestClient client = demo(Optional.empty());
    client.model = client.model.identity(new Identity.Joining());
    client.connect().enter("ann").send(new Msg.Told("still starting after 20 s", false));
    client.send(new Msg.Told("the sample chat is incomplete", true));

    client.send(new Msg.CodeEnded(new Outcome.Done<>(new Session("ann", "token"))));

    assertThat(screen(client)).contains("incomplete").doesNotContain("Which name", "still start");
  }

  @ParameterizedTest
  @CsvSource({"80,24,3,''", "80,24,5,/node", "120,35,5,/node"})
  void the_nodes_the_report_and_the_hint_stay_in_view(
      int columns, int rows, int size, String command) {
    TestClient client = demo(Optional.of("ann")).connect();
    client.send(new Msg.Resized(columns, rows)).send(new Msg.BoardChanged(board(size)));

    client.enter(command);

    assertThat(screen(client))
        .containsPattern("node0 +leader +1 +9 +7 +cut off, outdated")
        .containsPattern("node1 +leader +2 +8 +8 *(you are here)? *\n")
        .contains("node" + (size - 1) + " ", "First words", "last words", "/heal");
  }

  @Test
  void the_help_has_the_whole_screen() {
    TestClient client = demo(Optional.of("ann")).connect().send(new Msg.BoardChanged(board(3)));

    assertThat(screen(client.enter("/help"))).doesNotContain("COMMITTED", "First words");
    assertThat(screen(client.press(Key.Name.ESCAPE))).contains("COMMITTED", "First words");
  }

  @Test
  void a_small_screen_keeps_half_of_its_rows_for_the_chat_and_shows_the_hint() {
    TestClient client = demo(Optional.of("ann")).connect();

    client.send(new Msg.Resized(40, 8)).send(new Msg.BoardChanged(board(5)));

    assertThat(screen(client)).contains("/heal", "enlarge the window");
    assertThat(Layout.of(client.model).boardRows()).isEqualTo(4);
  }

  @Test
  void a_thread_keeps_its_heading_if_the_table_leaves_it_only_one_row() {
    TestClient client = demo(Optional.of("ann")).connect().said("bob", "general", "lunch?");

    client.enter("/thread").send(new Msg.Resized(40, 8)).send(new Msg.BoardChanged(board(5)));

    assertThat(screen(client)).contains("THREAD", "lunch?").doesNotContain("also send");
  }

  @ParameterizedTest
  @CsvSource({
    "true,stopped,NO QUORUM 1/3 connected",
    "true,paused,NO QUORUM 1/3 connected",
    "true,no answer,ELECTING",
    "false,stopped,ELECTING"
  })
  void a_node_that_is_cut_off_does_not_count_towards_the_quorum(
      boolean isCutOff, String third, String status) {
    TestClient client = demo(Optional.of("ann")).connect();
    var log = Optional.of(new Board.Log(2, 8, 8));
    List<Board.Node> nodes =
        List.of(
            new Board.Node("node0", "pre-candidate", log, isCutOff),
            new Board.Node("node1", "pre-candidate", log, false),
            new Board.Node("node2", third, Optional.empty(), false));

    client.send(new Msg.BoardChanged(new Board(nodes, "", "")));
    client.heartbeat(Optional.empty()).polled(Optional.empty(), 2);

    assertThat(client.statusLine()).contains(status);
  }

  @Test
  void without_a_leader_a_waiting_message_does_not_blame_a_dead_node() {
    TestClient client = demo(Optional.of("ann")).connect().enter("hello");
    var refused = new Progress.Retrying("node2 refused", Duration.ofSeconds(1), false);

    client.heartbeat(Optional.empty()).send(new Msg.Waiting("id-1", refused));

    assertThat(screen(client)).contains("waiting for a leader").doesNotContain("refused");
  }

  private static Board board(int size) {
    List<Board.Node> nodes = new ArrayList<>();
    nodes.add(new Board.Node("node0", "leader", Optional.of(new Board.Log(1, 9, 7)), true));
    nodes.add(new Board.Node("node1", "leader", Optional.of(new Board.Log(2, 8, 8)), false));
    while (nodes.size() < size) {
      nodes.add(new Board.Node("node" + nodes.size(), "stopped", Optional.empty(), false));
    }
    return new Board(nodes, "First words " + "and more ".repeat(36) + "last words", "Try /heal");
  }

  private static String screen(TestClient client) {
    var frame = new View(ZoneOffset.UTC).draw(client.model);
    return IntStream.range(0, frame.rows()).mapToObj(frame::row).collect(Collectors.joining("\n"));
  }

  private static TestClient demo(Optional<String> name) {
    var client = new TestClient(name, 80, 24);
    client.model =
        Model.start(
            name,
            Optional.empty(),
            Optional.empty(),
            client.model.ui().settings(),
            List.of(new Model.ExtraCommand("pause", "/pause leader", "freeze a node")),
            80,
            24,
            TestClient.START);
    return client;
  }
}
