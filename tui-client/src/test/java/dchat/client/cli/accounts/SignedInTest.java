package dchat.client.cli.accounts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.messages.ChatEvent;
import dchat.client.fake.Cli;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Commands for scripts that use the name and session saved by the chat. */
@Tag("gate")
class SignedInTest {
  private static final String TOKEN = "the-session-of-ann";

  private final FakeCluster cluster = new FakeCluster(2);
  @TempDir private Path state;
  private Map<String, String> more = Map.of();

  @BeforeEach
  void signIn() throws IOException {
    Path folder = Files.createDirectories(state.resolve("dchat").resolve("sessions"));
    Files.writeString(state.resolve("dchat").resolve("name"), "ann\n");
    Files.writeString(
        folder.resolve("ann.json"),
        "{\"chat\":\"chat-1\",\"token\":\""
            + TOKEN
            + "\",\"nodes\":[\""
            + cluster.urls().getFirst()
            + "\"]}");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  /** Returns the output. */
  private String dchat(String... arguments) throws IOException, InterruptedException {
    return dchatReading("", arguments);
  }

  private String dchatReading(String input, String... arguments)
      throws IOException, InterruptedException {
    Path output = state.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(Cli.command(arguments))
            .redirectInput(Files.writeString(state.resolve("input"), input).toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("DCHAT_"));
    builder.environment().put("XDG_STATE_HOME", state.toString());
    builder.environment().put("DCHAT_NODES", cluster.urls().getFirst().toString());
    builder.environment().putAll(more);
    Process process = builder.start();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    return Files.readString(output);
  }

  @Test
  void a_cluster_without_guests_is_read_with_the_session() throws Exception {
    cluster.node(0).requireToken(TOKEN);
    cluster.say("bob", "hello");
    assertThat(dchat("cluster", "status")).startsWith("leader node0, term 3");
    assertThat(dchat("tail", "--all", "--no-follow")).contains("#general bob: hello");
  }

  @ParameterizedTest
  @CsvSource({
    "cluster verify, /v1/cluster/verification",
    "account recover olga, /v1/accounts/olga/recovery"
  })
  void a_command_that_needs_the_admin_token_finds_it_despite_the_session(String line, String path)
      throws Exception {
    String adminToken = "a".repeat(43);
    FakeNode node = cluster.node(0);
    node.requireAdminToken(Files.writeString(state.resolve("admin-token"), adminToken));
    node.conflictForAdministrator(path, "The token was accepted.");
    assertThat(dchat(line.split(" "))).contains("The token was accepted.");
    assertThat(node.authorizations()).containsExactly("", "Bearer " + adminToken);
  }

  /** Root on a server has the admin token without asking for it, and would lose private rooms. */
  @ParameterizedTest
  @CsvSource({"room list", "room create ops"})
  void rooms_are_listed_and_created_with_a_session_until_a_node_refuses_it(String line)
      throws Exception {
    more = Map.of("DCHAT_ADMIN_TOKEN", "secret");
    cluster.node(0).respond("/v1/rooms", "{\"rooms\":[]}");
    dchat(line.split(" "));
    assertThat(cluster.node(0).lastAuthorization()).isEqualTo("Bearer " + TOKEN);
    cluster.node(0).refuse("/v1/rooms/ops", "session-ended", "This session has ended.");
    dchat("room", "create", "ops");
    assertThat(cluster.node(0).lastAuthorization()).isEqualTo("Bearer secret");
  }

  @Test
  void tail_resumes_with_private_rooms_and_prints_direct_messages_on_request() throws Exception {
    cluster
        .node(0)
        .respond(
            "/v1/events",
            """
            event: chat
            data: {"index":33,"type":"chat","room":"secret","user":"bob","text":"one"}

            event: read
            data: {"index":34,"type":"read","room":"secret"}

            event: dm
            data: {"index":35,"type":"dm","from":"ann","to":"bob","text":"two"}

            event: dm
            data: {"index":36,"type":"dm","from":"carl","to":"ann,bob","text":"three"}

            event: end
            data: {"cursor":36}

            """);
    assertThat(dchat("tail", "--after", "32", "--no-follow"))
        .contains("#secret bob: one", "add --direct")
        .doesNotContain("two");
    assertThat(dchat("tail", "--after", "32", "--no-follow", "--direct", "-o", "json"))
        .contains("\"index\":33", "\"index\":35")
        .doesNotContain("\"index\":34", "add --direct");
    assertThat(dchat("tail", "--all", "--no-follow", "--room", "@Bob"))
        .contains("@bob ann: two")
        .doesNotContain("one", "three");
    assertThat(dchat("tail", "--all", "--no-follow", "--room", "@Carl,ann,bob"))
        .contains("three")
        .doesNotContain("one", "two");
  }

  @Test
  void a_user_whose_session_has_ended_can_read_as_a_guest() throws Exception {
    cluster.node(0).refuseToken(TOKEN);
    assertThat(dchat("cluster", "status")).startsWith("leader node0, term 3");
  }

  @Test
  void the_other_members_are_asked_while_the_usual_node_is_away() throws Exception {
    assertThat(dchat("cluster", "status")).startsWith("leader node0, term 3");
    cluster.node(0).stop();
    cluster.lead(1);
    assertThat(dchat("cluster", "status"))
        .contains("refused; asking the other members", "leader node1, term 3");
  }

  @ParameterizedTest
  @CsvSource({"login ann", "send general first"})
  void a_script_falls_back_with_its_session_after_one_command(String first) throws Exception {
    dchatReading("a password\n", first.split(" "));
    cluster.node(0).stop();
    cluster.node(1).respond("/chat", "{\"index\":7}");
    assertThat(dchat("send", "general", "second")).contains("committed 7");
    assertThat(cluster.node(1).lastAuthorization()).startsWith("Bearer ");
  }

  @Test
  void commands_about_one_node_do_not_fall_back() throws Exception {
    dchat("send", "general", "first");
    cluster.node(0).stop();
    cluster.lead(1);
    assertThat(dchat("cluster", "ready", "--timeout=1ms")).contains("isn't ready");
    assertThat(dchat("backup", "--local", state.resolve("copy").toString())).contains("refused");
    assertThat(cluster.node(1).answeredWith(200)).isZero();
  }

  @Test
  void a_remembered_node_does_not_select_a_session() throws Exception {
    more = Map.of("DCHAT_NODES", cluster.node(1).url().toString());
    dchat("cluster", "status");
    cluster.node(1).stop();
    cluster.node(0).respond("/chat", "{\"index\":7}");
    assertThat(dchat("send", "general", "as a guest")).contains("committed 7");
    assertThat(cluster.node(0).lastAuthorization()).isEmpty();
  }

  @Test
  void a_guest_can_start_the_chat_while_the_given_node_is_down() throws Exception {
    dchatReading("first\n", "chat", "--name", "guest");
    cluster.node(0).stop();
    cluster.lead(1);
    dchatReading("second\n", "chat", "--name", "guest");
    assertThat(cluster.log()).extracting(ChatEvent::text).contains("first", "second");
  }

  @Test
  void a_message_is_sent_under_the_saved_name() throws Exception {
    assertThat(dchat("send", "general", "done")).startsWith("committed 1");
    assertThat(cluster.log()).singleElement().returns("ann", ChatEvent::user);
  }

  @Test
  void nodes_are_separated_by_commas_or_spaces_in_any_number() throws Exception {
    more = Map.of("DCHAT_NODES", " ," + cluster.urls().getFirst() + ",\n", "DCHAT_NAME", "Ann");
    assertThat(dchat("send", "general", "done")).startsWith("committed 1");
    // With the session, so under the registered name.
    assertThat(cluster.log()).singleElement().returns("ann", ChatEvent::user);
  }

  @Test
  void a_message_is_read_from_standard_input() throws Exception {
    assertThat(dchatReading("Use%\n 93%\n", "send", "ops", "-")).startsWith("committed 1");
    assertThat(cluster.log()).singleElement().returns("Use%\n 93%", ChatEvent::text);
    assertThat(dchatReading("HTTP/1.1 200 OK\r\nServer: x\r\n", "send", "ops", "-"))
        .startsWith("committed 2");
    assertThat(cluster.log()).last().returns("HTTP/1.1 200 OK\nServer: x", ChatEvent::text);
    assertThat(dchat("send", "ops", "-")).startsWith("dchat: standard input is empty");
    assertThat(dchatReading("y\n".repeat(1 << 20), "send", "ops", "-"))
        .startsWith("dchat: standard input is too long");
  }

  static Stream<Arguments> pipedTexts() {
    return Stream.of(
        Arguments.of("Total\n\r  0%\r 50%\r100%\ndone\n", "Total\n100%\ndone"),
        Arguments.of("10%\r90%\r\r\n\r\ndone\r\n", "90%\n\ndone"),
        Arguments.of("10%\r90%\r   \r\u001b[K\ndone", "90%\ndone"),
        Arguments.of("start\n10%\r20%\r", "start\n20%"),
        Arguments.of("old\rMac\r", "old\nMac"),
        Arguments.of("a.txt\0b c.txt\0", "a.txt\nb c.txt"),
        Arguments.of(".\0./a.txt\0", ".\n./a.txt"),
        Arguments.of("\0\0\0rotated\0\nlog\n", "rotated\nlog"));
  }

  @ParameterizedTest
  @MethodSource("pipedTexts")
  void a_progress_meter_is_one_line_and_a_list_with_nuls_is_several(String input, String message)
      throws Exception {
    assertThat(dchatReading(input, "send", "ops", "-")).startsWith("committed 1");
    assertThat(cluster.log()).singleElement().returns(message, ChatEvent::text);
  }

  @Test
  void files_are_sent_with_a_message_and_saved_again() throws Exception {
    Path log = Files.writeString(state.resolve("a.log"), "line 40");
    assertThat(dchat("send", "ops", "--file", log.toString(), "see", "line", "40"))
        .startsWith("committed 1");
    assertThat(dchatReading("from a pipe", "send", "ops", "--file", "b.txt=-"))
        .startsWith("committed 2");
    assertThat(dchat("tail", "--all", "--no-follow"))
        .contains("#ops ann: see line 40 [a.log, 7 B]", "#ops ann: [b.txt, 11 B]");

    Path folder = Files.createDirectory(state.resolve("saved"));
    assertThat(dchat("save", "ops", "--to", folder.toString()))
        .isEqualTo("saved " + folder.resolve("b.txt") + ", 11 B\n");
    assertThat(dchat("save", "ops", "a.log", "--to", log.toString())).contains("already exists");
    assertThat(folder.resolve("b.txt")).hasContent("from a pipe");
    assertThat(dchat("save", "ops", "c.txt")).contains("there is no file c.txt in #ops");
  }

  @Test
  void a_photo_is_sent_without_its_location_unless_that_is_wanted() throws Exception {
    Path photos = Path.of("../node/src/test/examples/photos");
    String taken = photos.resolve("taken/photo.heic").toString();
    assertThat(dchat("send", "ops", "--file", taken))
        .contains("without its location data", "committed 1");
    assertThat(cluster.files().values())
        .containsExactly(Files.readAllBytes(photos.resolve("sent/photo.heic")));
    cluster.files().clear();
    assertThat(dchat("send", "ops", "--file", taken, "--keep-location")).contains("committed 2");
    assertThat(cluster.files().values()).containsExactly(Files.readAllBytes(Path.of(taken)));
  }

  @Test
  void nothing_is_sent_if_a_file_is_missing_or_the_command_is_ambiguous() throws Exception {
    String log = Files.writeString(state.resolve("a.log"), "x").toString();
    assertThat(dchat("send", "ops", "--file", log, "--file", "no.txt", "hi"))
        .isEqualTo("dchat: there is no file no.txt\n");
    assertThat(dchat("send", "ops", "--file", log, log)).contains("write --file before each file");
    assertThat(dchat("send", "ops", "--file", "-", "-")).contains("both the message and a file");
    assertThat(dchat("send", "ops")).contains("add a message, - to read standard input, or a file");
    assertThat(cluster.log()).isEmpty();
  }

  @Test
  void a_text_that_is_too_long_for_a_message_is_sent_as_a_file() throws Exception {
    cluster.node(0).setBehavior(new FakeNode.Behavior.LimitsText(5));
    assertThat(dchat("send", "ops", "too", "long"))
        .isEqualTo(
            "dchat: too long for a message, so it is sent as the file message.txt\ncommitted 1\n");
    assertThat(cluster.files().values()).containsExactly("too long\n".getBytes(UTF_8));
  }

  @Test
  void only_the_outer_lines_of_a_long_text_notify_and_no_name_is_looked_up() throws Exception {
    cluster.node(0).setBehavior(new FakeNode.Behavior.LimitsText(100));
    String text = "@omar roll back\n" + "copied\n".repeat(9) + "@here old\n" + "copied\n".repeat(9);
    assertThat(dchatReading(text, "send", "ops", "-")).contains("only in the file notify nobody");
    assertThat(cluster.log()).singleElement().extracting("text").isEqualTo("@omar roll back");
    assertThat(cluster.files().values()).containsExactly(text.getBytes(UTF_8));
    assertThat(cluster.node(0).requests().toString()).doesNotContain("/v1/accounts", "/v1/groups");
  }

  @Test
  void a_long_text_can_be_repeated_with_its_id() throws Exception {
    cluster.node(0).setBehavior(new FakeNode.Behavior.LimitsText(100));
    String text = "@omar roll back\n" + "copied\n".repeat(20);
    dchatReading(text, "send", "ops", "--id", "one", "-");
    assertThat(dchatReading(text, "send", "ops", "--id", "one", "-")).endsWith("committed 1\n");
    assertThat(cluster.log()).extracting("text").containsExactly("@omar roll back");
  }

  @Test
  void a_file_goes_into_its_thread_and_a_refused_text_from_a_pipe_is_kept() throws Exception {
    FakeNode node = cluster.node(0);
    node.respond("/v1/rooms/ops/messages", "{\"index\":7}");
    assertThat(dchatReading("log", "send", "ops", "--file", "b.txt=-", "--thread", "r"))
        .startsWith("committed 7");
    assertThat(node.requests().getLast().body()).contains("\"thread\":\"r\"", "\"files\"");

    node.setBehavior(new FakeNode.Behavior.Refuses(404, "unknown-thread", "No such message."));
    String output = dchatReading("Use%\n 93%\n", "send", "ops", "--thread", "r", "-");
    assertThat(output).startsWith("dchat: rejected: No such message. (unknown-thread)");
    Path kept = Path.of(output.strip().replaceFirst("(?s).*the text is kept in ", ""));
    assertThat(kept).hasContent("Use%\n 93%\n");
    Files.delete(kept);
  }

  @Test
  void a_bot_signs_in_with_a_password_from_a_file_and_out_again() throws Exception {
    cluster.node(0).signInAs("bot");
    assertThat(dchatReading("\ufeffcorrect horse\r\n", "login", "bot"))
        .isEqualTo("signed in as bot\n");
    assertThat(cluster.node(0).requests().getLast().body()).contains("\"correct horse\"");
    // The chat still opens as ann.
    assertThat(state.resolve("dchat").resolve("name")).hasContent("ann");
    assertThat(dchat("send", "general", "done")).startsWith("committed 1");
    assertThat(cluster.log()).singleElement().returns("bot", ChatEvent::user);
    assertThat(dchat("logout")).isEqualTo("signed out bot\n");
    assertThat(dchat("logout")).isEqualTo("signed out ann\n");
    assertThat(dchat("logout")).isEqualTo("nobody is signed in\n");
    assertThat(dchat("login", "bot")).startsWith("dchat: no password on standard input");
  }

  @Test
  void a_session_that_cannot_be_stored_is_ended() throws Exception {
    cluster.node(0).signInAs("bot");
    Files.createFile(state.resolve("file"));
    more = Map.of("XDG_STATE_HOME", state.resolve("file").toString());
    assertThat(dchatReading("correct horse\n", "login", "bot"))
        .startsWith("dchat: not signed in, because the session can't be stored: ");
    assertThat(cluster.node(0).requests().getLast().method()).isEqualTo("DELETE");
  }
}
