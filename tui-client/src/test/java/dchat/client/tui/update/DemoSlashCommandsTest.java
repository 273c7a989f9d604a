package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.Outcome;
import dchat.client.api.Session;
import dchat.client.demo.DemoCommands;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import java.util.List;
import java.util.Optional;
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
