package dchat.client.tui;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Session;
import dchat.client.api.common.Survey;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Command;
import dchat.client.api.rooms.Room;
import dchat.client.fake.Examples;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.PatientClient;
import dchat.client.local.NameFile;
import dchat.client.tui.files.OutboxFolder;
import dchat.client.tui.files.SettingsFile;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Marks;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import dchat.client.tui.text.Theme;
import dchat.client.tui.update.TestClient;
import dchat.client.tui.update.Update;
import dchat.client.tui.view.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EffectsTest {
  private final FakeCluster cluster = new FakeCluster(1);
  private final ClusterClient client = PatientClient.of(cluster.urls());
  private final LinkedBlockingQueue<Msg> posted = new LinkedBlockingQueue<>();
  private final Update update =
      new Update(new View(ZoneOffset.UTC), () -> UUID.randomUUID().toString(), true);
  @TempDir private Path folder;

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private ChatSession session() {
    return new ChatSession(
        client,
        Optional.of("ann"),
        Optional.empty(),
        new NameFile(folder.resolve("name")),
        Optional.empty(),
        new SettingsFile(folder.resolve("client.toml"), Theme.NONE),
        Optional.of(new OutboxFolder(folder.resolve("outbox"), client::nodes, client::chat)),
        Host.NONE);
  }

  private Model enter(Effects effects, Model model, String text) {
    Model typed = effects.apply(update, model, new Msg.Pressed(Key.ofChar(text))).model();
    return effects.apply(update, typed, new Msg.Pressed(Key.of(Key.Name.ENTER))).model();
  }

  private static List<String> notices(Model model) {
    return model.chat().currentRoom().main().lines().stream()
        .filter(line -> line.kind() == Line.Kind.ERROR || line.text().contains("saved again"))
        .map(Line::text)
        .toList();
  }

  @Test
  void a_client_that_cannot_store_messages_says_so_once_and_never_the_contrary()
      throws IOException {
    Files.writeString(folder.resolve("outbox"), "a file where the folder should be");
    ChatSession session = session();
    try (Effects effects = new Effects(session, posted::add)) {
      Model model = session.model(Optional.of("ann"), 80, 24);
      model = effects.apply(update, model, effects.recall("ann")).model();
      model = enter(effects, model, "one");
      String id = model.outbox().pending().getFirst().id();
      model =
          effects.apply(update, model, new Msg.Answered(id, Examples.committed(3, false))).model();
      assertThat(notices(model))
          .singleElement()
          .asString()
          .startsWith("messages can't be saved and are lost if you leave: ");

      Files.delete(folder.resolve("outbox"));
      model = effects.apply(update, model, effects.recall("ann")).model();
      model = enter(effects, model, "two");
      assertThat(notices(model)).hasSize(1);
      assertThat(folder.resolve("outbox").resolve("ann.1.json")).exists();
    }
  }

  @Test
  void the_page_about_the_cluster_learns_why_a_node_refuses() {
    cluster.node(0).requireToken("secret");
    try (Effects effects = new Effects(session(), posted::add)) {
      effects.run(new Cmd.Poll());
      eventually(
          Duration.ofSeconds(20),
          () ->
              assertThat(posted)
                  .anyMatch(
                      m -> m instanceof Msg.Polled(Survey survey) && !survey.refusals().isEmpty()));
    }
  }

  @Test
  void use_is_reported_after_a_key_but_not_after_every_one() throws Exception {
    cluster.node(0).respond("/v1/users/active", "{}");
    client.transport().join(client.transport().chats.ask(cluster.urls().getFirst()));
    client.use(Optional.of(new Session("ann", "token", client.chat())));
    try (Effects effects = new Effects(session(), posted::add)) {
      assertThat(reportsAfterPolling(effects)).isZero();
      for (String key : List.of("a", "b")) {
        effects.apply(update, TestClient.live(80, 24).model, new Msg.Pressed(Key.ofChar(key)));
        assertThat(reportsAfterPolling(effects)).isOne();
      }
    }
  }

  /** Waits for three results, so that one poll has both begun and ended. */
  private long reportsAfterPolling(Effects effects) {
    posted.clear();
    eventually(
        Duration.ofSeconds(20),
        () -> {
          effects.run(new Cmd.Poll());
          assertThat(posted).filteredOn(Msg.Polled.class::isInstance).hasSizeGreaterThan(2);
        });
    return cluster.node(0).requests().stream()
        .filter(sent -> sent.method().equals("POST") && sent.path().equals("/v1/users/active"))
        .count();
  }

  @Test
  void a_message_can_be_withdrawn_before_sending_has_begun() {
    cluster.holdElection();
    try (Effects effects = new Effects(session(), posted::add)) {
      for (int i = 0; i < 20; i++) {
        String id = "m" + i;
        effects.run(new Cmd.Send(new Command.Say(id, "ann", ConversationId.GENERAL, "hello")));
        effects.run(new Cmd.Withdraw(id));
        eventually(
            Duration.ofSeconds(20),
            () ->
                assertThat(posted)
                    .anyMatch(m -> m instanceof Msg.Answered answer && answer.id().equals(id)));
      }
    }
    assertThat(cluster.log()).isEmpty();
  }

  @Test
  void a_draft_is_stored_after_a_pause_and_numbers_after_a_snapshot() throws Exception {
    client.transport().join(client.transport().chats.ask(cluster.urls().getFirst()));
    ChatSession session = session();
    try (Effects effects = new Effects(session, posted::add)) {
      Model model = session.model(Optional.of("ann"), 80, 24);
      for (Msg msg :
          List.of(
              effects.recall("ann"),
              new Msg.Streamed(
                  new StreamEvent.Snapshot(1, List.of(new Room("ops", model.now())), List.of())),
              new Msg.Pressed(Key.ofChar("half")),
              new Msg.Tick(model.now().plusSeconds(1)))) {
        model = effects.apply(update, model, msg).model();
      }
      assertThat(folder.resolve("outbox").resolve("ann.1.json")).content().contains("half");
      assertThat(effects.recall("ann").numbers()).containsEntry(ConversationId.room("ops"), 2);
    }
  }

  @Test
  void what_was_read_offline_is_marked_at_the_next_start() throws Exception {
    client.transport().join(client.transport().chats.ask(cluster.urls().getFirst()));
    Session ann = new Session("ann", "token", client.chat());
    TestClient c = TestClient.live(80, 24).signedIn(ann).connect().snapshot(Map.of());
    c.press(Key.Name.END).said("bob", "general", "read me");
    c.stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(1)));
    List<Request.Marker> unsent = Marks.unsent(c.model);
    assertThat(unsent).hasSize(1);
    try (Effects effects = session().start(Optional.of(ann), posted::add)) {
      effects.finish(c.model);
    }

    try (Effects effects = session().start(Optional.of(ann), posted::add)) {
      TestClient next = TestClient.live(80, 24).signedIn(ann).connect().send(effects.recall("ann"));
      next.answer(unsent.getFirst(), Examples.committed(9, false));
      assertThat(Marks.unsent(next.model)).isEmpty();
      assertThat(effects.recall("ann").markers()).isEmpty();
    }
  }

  @Test
  void stored_markers_are_sent_when_their_reader_signs_in() throws Exception {
    client.transport().join(client.transport().chats.ask(cluster.urls().getFirst()));
    Session ann = new Session("ann", "token", client.chat());
    TestClient c = TestClient.live(80, 24).signedIn(ann).connect().snapshot(Map.of());
    c.press(Key.Name.END).said("bob", "general", "read me");
    c.stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(1)));
    try (Effects effects = session().start(Optional.of(ann), posted::add)) {
      effects.finish(c.model);
    }

    // A sign-in loads the files before the client uses the new session.
    try (Effects effects = session().start(Optional.empty(), posted::add)) {
      TestClient next = TestClient.live(80, 24).send(effects.recall("ann"));
      assertThat(next.model.marks().underWay()).as("as a guest").isFalse();
      assertThat(Marks.unsent(next.model)).isEqualTo(Marks.unsent(c.model)).isNotEmpty();
      assertThat(Marks.unsent(next.model.renamed("cy"))).isEmpty();
    }
  }

  @Test
  void a_download_that_failed_continues_after_a_reconnect() {
    cluster.node(0).dieAt("/v1/files/f");
    try (Effects effects = new Effects(session(), posted::add)) {
      SharedFile file = new SharedFile("f", "a.txt", "text/plain", 2, 0, 0);
      effects.run(new Cmd.Save(List.of(file), false, Optional.of(folder.toString())));
      eventually(Duration.ofSeconds(60), () -> assertThat(posted).contains(new Msg.Ended()));
      assertThat(folder.resolve("a.txt")).doesNotExist();
      cluster.node(0).respond("/v1/files/f", "ok");
      cluster.node(0).cutStreams();
      eventually(
          Duration.ofSeconds(20), () -> assertThat(folder.resolve("a.txt")).hasContent("ok"));
    }
  }

  @Test
  void the_largest_file_is_sent_first_but_keeps_its_position() throws Exception {
    Path small = Files.writeString(folder.resolve("small"), "a");
    Path large = Files.writeString(folder.resolve("large"), "abc");
    client.transport().join(client.transport().chats.ask(cluster.urls().getFirst()));
    client.use(Optional.of(new Session("ann", "token", client.chat())));
    new FileEffects(client, posted::add).upload(new Cmd.Upload("id", small + " " + large));
    assertThat(cluster.node(0).requests().toString())
        .as("%s", posted)
        .containsSubsequence("name=large", "name=small");
    assertThat(((Msg.Uploaded) List.copyOf(posted).getLast()).files())
        .extracting(SharedFile::name)
        .containsExactly("small", "large");
  }
}
