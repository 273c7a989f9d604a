package dchat.client.tui;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageDetails;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.FakeNode.Behavior;
import dchat.client.fake.PatientClient;
import dchat.client.local.NameFile;
import dchat.client.tui.files.OutboxFolder;
import dchat.client.tui.files.SettingsFile;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.text.Theme;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Order(1)
class PlainChatTest {
  private final FakeCluster cluster = new FakeCluster(3);
  private final ClusterClient client = PatientClient.of(cluster.urls());
  private final StringWriter out = new StringWriter();
  // Not the common pool, because the HTTP client needs it.
  private final ExecutorService threads = Executors.newCachedThreadPool();
  @TempDir private Path folder;

  @AfterEach
  void stop() {
    threads.shutdownNow();
    client.close();
    cluster.close();
  }

  private int chat(InputStream in) throws InterruptedException {
    return chat(in, Optional.empty());
  }

  private int chat(InputStream in, Optional<String> room) throws InterruptedException {
    NameFile names = new NameFile(folder.resolve("name"));
    ChatSession session =
        new ChatSession(
            client,
            Optional.of("ann"),
            room.map(ConversationId::parse),
            names,
            Optional.empty(),
            new SettingsFile(folder.resolve("client.toml"), Theme.NONE),
            Optional.of(new OutboxFolder(folder.resolve("outbox"), client::nodes, client::chat)),
            Host.NONE);
    return PlainChat.run(session, in, new PrintWriter(out));
  }

  private CompletableFuture<Integer> chatInBackground(InputStream in) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return chat(in);
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        },
        threads);
  }

  private static InputStream lines(String... lines) {
    String text = String.join("\n", lines) + "\n";
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void piped_lines_are_committed_in_order_before_the_client_exits() throws Exception {
    assertThat(chat(lines("one", "//two", "three"))).isZero();
    assertThat(cluster.log()).extracting(ChatEvent::text).containsExactly("one", "/two", "three");
  }

  private List<String> posted() {
    return cluster.log().stream()
        .filter(event -> event.type() == ChatEvent.Type.CHAT)
        .map(event -> event.conversation().key() + ": " + event.text())
        .toList();
  }

  @Tag("gate")
  @Test
  void without_a_node_the_exit_code_says_that_nothing_was_changed() throws Exception {
    cluster.nodes().forEach(FakeNode::stop);
    assertThat(chat(lines("one"))).isEqualTo(5);
  }

  @Test
  void forwarding_needs_a_destination_and_posts_only_the_link() throws Exception {
    cluster.commit("id", ChatEvent.Type.ROOM_ADD, "bob", "ops", "");
    cluster.commit("m", ChatEvent.Type.CHAT, "bob", "general", "secret");
    assertThat(chat(lines("/forward ops", "next"))).as("%s", out).isEqualTo(2);
    assertThat(chat(lines("/forward #ops look"))).as("%s", out).isZero();
    assertThat(posted()).hasSize(2);
    assertThat(posted().getLast())
        .matches("ops: look\nhttp\\S+/#/message/" + cluster.log().get(1).index());
  }

  @Test
  void a_piped_command_can_use_existing_rooms() throws Exception {
    cluster.commit("id", ChatEvent.Type.ROOM_ADD, "bob", "ops", "");
    assertThat(chat(lines("/join ops", "secret"))).as("%s", out).isZero();
    assertThat(posted()).containsExactly("ops: secret");
  }

  @Test
  void a_piped_line_waits_until_the_previous_command_has_taken_effect() throws Exception {
    String[] script = {"/create ops", "one", "/delete-room ops", "ops", "two"};
    assertThat(chat(lines(script))).as("%s", out).isZero();
    assertThat(posted()).containsExactly("ops: one", "general: two");
  }

  @Test
  void nothing_invisible_before_a_command_makes_it_a_message() throws Exception {
    cluster.commit("id", ChatEvent.Type.ROOM_ADD, "bob", "ops", "");
    for (String before : List.of("\uFEFF", "  ", "\t", "\u200b")) {
      assertThat(chat(lines(before + "/join ops", "secret"))).as("%s", out).isZero();
    }
    assertThat(posted())
        .containsExactly("ops: secret", "ops: secret", "ops: secret", "ops: secret");
    assertThat(chat(lines("  /dm bob", "my salary"))).isEqualTo(2);
    assertThat(posted()).hasSize(4);
  }

  @Test
  void a_line_that_is_too_long_is_refused_and_not_forgotten() throws Exception {
    cluster
        .nodes()
        .forEach(n -> n.setBehavior(new Behavior.Refuses(413, "text-too-long", "too long")));
    assertThat(chat(lines("a".repeat(200_000)))).isEqualTo(4);
    assertThat(out.toString()).contains("!! rejected: too long");
  }

  @Test
  void text_in_an_unknown_encoding_is_refused() throws Exception {
    byte[] latin = "Gr\u00fc\u00dfe\n".getBytes(StandardCharsets.ISO_8859_1);
    assertThat(chat(new ByteArrayInputStream(latin))).isEqualTo(2);
    assertThat(out.toString()).contains("the text isn't UTF-8");
    assertThat(posted()).isEmpty();
  }

  @Test
  void nothing_is_sent_after_a_piped_command_that_failed() throws Exception {
    assertThat(chat(lines("one", "/join ops", "secret"))).isEqualTo(2);
    assertThat(posted()).containsExactly("general: one");
    assertThat(out.toString())
        .contains("-- there is no room #ops; /create ops makes it")
        .contains("-- stopped: the rest of the input is not sent");
  }

  @Test
  void nothing_is_sent_after_a_piped_command_that_was_rejected() throws Exception {
    cluster
        .nodes()
        .forEach(n -> n.setBehavior(new Behavior.Refuses(409, "too-many-rooms", "no more")));
    assertThat(chat(lines("/create ops", "secret"))).isEqualTo(4);
    assertThat(cluster.nodes()).flatExtracting(FakeNode::requests).hasSize(1);
  }

  @Test
  void nothing_is_sent_if_the_requested_room_does_not_exist() throws Exception {
    assertThat(chat(lines("secret"), Optional.of("ops"))).isEqualTo(2);
    assertThat(posted()).isEmpty();
  }

  @Test
  void only_the_next_piped_line_can_confirm_a_command() throws Exception {
    cluster.commit("id", ChatEvent.Type.ROOM_ADD, "bob", "ops", "");
    assertThat(chat(lines("/delete-room ops"))).isEqualTo(2);
    assertThat(chat(lines("/delete-room ops", "secret", "secret"))).isEqualTo(2);
    assertThat(cluster.log()).hasSize(1);
  }

  @Test
  void the_last_results_are_printed_before_the_client_exits() throws Exception {
    cluster.say("bob", "red fish");
    assertThat(chat(lines("/search fish", "/cluster"))).isZero();
    assertThat(out.toString())
        .containsPattern("SEARCH fish\\Rone message\\R.* #general bob\\R  red fish")
        .containsPattern("node2 .*voter");
  }

  @Test
  void a_rejected_message_is_reported_and_changes_the_exit_code() throws Exception {
    cluster
        .nodes()
        .forEach(
            n -> n.setBehavior(new Behavior.Refuses(422, "text-too-long", "too \u001b[1mlong")));
    assertThat(chat(lines("one"))).isEqualTo(4);
    assertThat(out.toString()).contains("!! rejected: too [1mlong");
  }

  @Test
  void without_a_terminal_for_the_password_the_next_line_is_not_posted() throws Exception {
    assertThat(chat(lines("hello", "/login ann", "my password"))).isEqualTo(2);
    assertThat(cluster.log()).extracting(ChatEvent::text).doesNotContain("my password");
    assertThat(out.toString()).contains("no terminal to ask for a password");
  }

  @Test
  void a_registered_name_is_rejected_without_a_retry() throws Exception {
    cluster
        .nodes()
        .forEach(
            n -> n.setBehavior(new Behavior.Refuses(401, "name-registered", "sign in to speak")));
    assertThat(chat(lines("one"))).isEqualTo(4);
    assertThat(out.toString()).contains("!! rejected: sign in to speak");
  }

  @Test
  void saved_messages_are_sent_before_new_ones() throws Exception {
    try (OutboxFolder earlier =
        new OutboxFolder(folder.resolve("outbox"), client::nodes, client::chat)) {
      earlier.recall("ann");
      earlier.keep(
          List.of(
              Pending.of(
                  new Command.Say("kept-1", "ann", ConversationId.GENERAL, "from last time"))));
    }
    assertThat(chat(lines("new"))).isZero();
    assertThat(cluster.log()).extracting(ChatEvent::text).containsExactly("from last time", "new");
    assertThat(cluster.log().getFirst().id()).isEqualTo("kept-1");
    assertThat(folder.resolve("outbox").resolve("ann.1.json")).doesNotExist();
  }

  @Test
  void a_file_is_saved_before_a_pipe_ends() throws Exception {
    SharedFile file = new SharedFile("f1", "a.txt", "text/plain", 5, 0, 0);
    cluster.files().put("f1", "hello".getBytes(StandardCharsets.UTF_8));
    cluster.commit(
        "m1",
        ChatEvent.Type.CHAT,
        "bob",
        "general",
        "a.txt",
        MessageDetails.answering(Optional.empty(), List.of(file)));
    String input = "/set download-folder " + folder + "\n/save A.TXT\n";
    assertThat(chat(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)))).isZero();
    assertThat(out.toString()).contains("bob: [a.txt, 5 B]", "-- saved " + folder);
    assertThat(folder.resolve("a.txt")).hasContent("hello");
  }

  @Test
  void a_search_that_stopped_early_says_how_to_go_on_without_keys() throws Exception {
    String page = "{\"messages\":[],\"more\":true,\"prev\":\"9\",\"stoppedEarly\":true}";
    cluster.nodes().forEach(node -> node.respond("/v1/search", page));
    assertThat(chat(lines("/search fish"))).isZero();
    assertThat(out.toString()).contains("dchat search --before 9").doesNotContain("Down");
  }

  @Test
  void a_search_prints_its_results() throws Exception {
    cluster.say("bob", "red fish & chips");
    PipedOutputStream keyboard = new PipedOutputStream();
    PipedInputStream in = new PipedInputStream(keyboard);
    CompletableFuture<Integer> code = chatInBackground(in);
    write(keyboard, "/search fish & chips\n");
    eventually(
        Duration.ofSeconds(20),
        () ->
            assertThat(out.toString())
                .containsPattern(
                    "SEARCH fish & chips\\Rone message\\R.* #general bob\\R  red fish"));
    write(keyboard, "/quit\n");
    assertThat(code.get(20, TimeUnit.SECONDS)).isZero();
  }

  @Test
  void an_election_is_reported_and_the_client_waits() throws Exception {
    cluster.holdElection();
    CompletableFuture<Integer> code = chatInBackground(lines("one"));
    eventually(
        Duration.ofSeconds(20), () -> assertThat(out.toString()).contains("node0>? ELECTING"));
    cluster.lead(1);
    assertThat(code.get(20, TimeUnit.SECONDS)).isZero();
    assertThat(cluster.log()).hasSize(1);
  }

  @Test
  void messages_from_others_are_printed_with_their_room() throws Exception {
    PipedOutputStream keyboard = new PipedOutputStream();
    PipedInputStream in = new PipedInputStream(keyboard);
    CompletableFuture<Integer> code = chatInBackground(in);
    eventually(Duration.ofSeconds(20), () -> assertThat(out.toString()).contains("LIVE"));
    cluster.say("bob", "hello \u202eann");
    cluster.commit("id", ChatEvent.Type.ROOM_ADD, "bob", "ops", "");
    eventually(
        Duration.ofSeconds(20),
        () ->
            assertThat(out.toString())
                .containsPattern("\\d\\d:\\d\\d #general bob: hello ann\\R")
                .containsPattern("\\d\\d:\\d\\d #ops -- bob created the room"));
    write(keyboard, "/join ops\n/frobnicate\n/quit\n");
    assertThat(code.get(20, TimeUnit.SECONDS)).isEqualTo(2);
    assertThat(out.toString()).contains("-- there is no command /frobnicate");
  }

  @Test
  void notices_are_printed_only_once() throws Exception {
    PipedOutputStream keyboard = new PipedOutputStream();
    PipedInputStream in = new PipedInputStream(keyboard);
    CompletableFuture<Integer> code = chatInBackground(in);
    write(keyboard, "/rooms\n");
    eventually(
        Duration.ofSeconds(20), () -> assertThat(out.toString()).contains("-- rooms: #general"));
    cluster.commit("m1", ChatEvent.Type.MESSAGE_EDIT, "bob", "general", "better");
    cluster.commit("m2", ChatEvent.Type.MESSAGE_DELETE, "bob", "general", "");
    cluster.say("bob", "done");
    eventually(Duration.ofSeconds(20), () -> assertThat(out.toString()).contains("bob: done"));
    write(keyboard, "/quit\n");
    assertThat(code.get(20, TimeUnit.SECONDS)).isZero();
    assertThat(out.toString()).containsOnlyOnce("-- rooms: #general");
  }

  private static void write(PipedOutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  @Test
  void a_valid_name_is_saved_for_the_next_start() {
    NameFile names = new NameFile(folder.resolve("state").resolve("name"));
    assertThat(names.read()).isEmpty();
    names.write("zoe");
    assertThat(names.read()).contains("zoe");
    names.write("no name at all");
    assertThat(names.read()).isEmpty();
  }
}
