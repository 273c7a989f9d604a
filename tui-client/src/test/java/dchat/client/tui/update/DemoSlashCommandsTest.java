package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.demo.DemoCommands;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Model;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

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
