package dchat.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.fake.Examples;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.FakeNode.Behavior;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.AutoComplete;
import picocli.CommandLine;

@Order(1)
@Tag("gate")
class CommandLineTest {
  private final FakeCluster cluster = new FakeCluster(3);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @AfterEach
  void stop() {
    cluster.close();
  }

  private int dchat(String... args) {
    return Main.run(new PrintWriter(out), new PrintWriter(err), args);
  }

  private String nodes() {
    return cluster.urls().stream().map(URI::toString).collect(Collectors.joining(","));
  }

  @Test
  void a_committed_message_exits_with_0_and_prints_its_index() {
    assertThat(dchat("send", "general", "hello", "all", "--name", "ann", "--node", nodes()))
        .isZero();
    assertThat(out).hasToString("committed 1" + System.lineSeparator());
    assertThat(cluster.log())
        .singleElement()
        .returns("hello all", ChatEvent::text)
        .returns("ann", ChatEvent::user)
        .returns(ConversationId.GENERAL, ChatEvent::conversation);
  }

  @Test
  void a_repeated_id_is_posted_once() {
    String id = UUID.randomUUID().toString();
    dchat("send", "general", "x", "--id", id, "--node", nodes());
    assertThat(dchat("send", "general", "x", "--id", id, "--node", nodes())).isZero();
    assertThat(cluster.log()).hasSize(1);
    assertThat(out.toString()).contains("committed 1 (already)");
  }

  /** Sends a message with these arguments and returns its text as it was posted. */
  private String posted(String... arguments) {
    List<String> line = new ArrayList<>(List.of("send", "--node", nodes(), "general"));
    line.addAll(List.of(arguments));
    assertThat(dchat(line.toArray(String[]::new))).as("%s", err).isZero();
    return cluster.log().getLast().text();
  }

  @Test
  void a_message_never_contains_a_file(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("ann"), "secret");
    assertThat(posted("@" + file, "can", "you")).isEqualTo("@" + file + " can you");
    assertThat(posted("@@ann", "${sys:user.home}")).isEqualTo("@@ann ${sys:user.home}");
    assertThat(dchat("@" + file)).isEqualTo(2);
    assertThat(err.toString()).contains("@" + file).doesNotContain("secret");
  }

  @Test
  void words_of_a_message_are_not_options() {
    assertThat(posted("- buy milk")).isEqualTo("- buy milk");
    assertThat(posted("-5 \u00b0C in the server room")).startsWith("-5 ");
    assertThat(posted("-hello")).isEqualTo("-hello");
    assertThat(posted("-o json is short for --output json")).startsWith("-o json is");
    assertThat(posted("use", "df", "-h", "to", "see", "it")).isEqualTo("use df -h to see it");
    assertThat(posted("try", "--help")).isEqualTo("try --help");
    assertThat(posted("git", "checkout", "--", "pom.xml")).isEqualTo("git checkout -- pom.xml");
    assertThat(posted("sort", "-o", "file")).isEqualTo("sort -o file");
    assertThat(posted("what is", "--id")).isEqualTo("what is --id");
    assertThat(posted("--", "--id", "5")).isEqualTo("--id 5");
    assertThat(posted("--", "use", "--id", "5")).isEqualTo("use --id 5");
  }

  @Test
  void options_may_stand_before_and_after_a_message() {
    assertThat(posted("--name", "bob", "two", "words", "--id", "a", "-o", "json", "--timeout=5"))
        .isEqualTo("two words");
    assertThat(out)
        .hasToString("{\"index\":1,\"replayed\":false,\"id\":\"a\"}" + System.lineSeparator());
    assertThat(cluster.log()).first().returns("bob", ChatEvent::user).returns("a", ChatEvent::id);
    assertThat(dchat("send", "general", "--help")).isZero();
    assertThat(dchat("send", "--nmae", "bob", "general", "x")).isEqualTo(2);
    assertThat(err.toString()).contains("--nmae");
    assertThat(cluster.log()).hasSize(1);
  }

  @Test
  void colours_and_line_ends_of_windows_are_removed_from_arguments() {
    assertThat(posted("\u001b[31mred\u001b[0m\r\nalert\r\n")).isEqualTo("red\nalert");
  }

  @Test
  void an_unknown_outcome_exits_with_3_and_prints_the_id() {
    cluster.nodes().forEach(n -> n.setBehavior(new Behavior.LosesCommand()));
    assertThat(dchat("send", "general", "x", "--id", "the-id", "--timeout", "1", "--node", nodes()))
        .isEqualTo(3);
    assertThat(err.toString()).contains("--id the-id");
    dchat("send", "general", "x", "--id", "it's $1", "--timeout", "1", "--node", nodes());
    assertThat(err.toString()).contains("--id 'it'\\''s $1'");
  }

  @Test
  void a_refusal_exits_with_4_and_its_reason_is_sanitized() {
    cluster.node(0).setBehavior(new Behavior.Refuses(404, "unknown-room", "no room \u001b[31mx"));
    assertThat(dchat("send", "x", "hi", "--node", nodes())).isEqualTo(4);
    assertThat(err.toString()).contains("rejected: no room [31mx (unknown-room)");
  }

  @Test
  void no_leader_exits_with_5() {
    cluster.holdElection();
    assertThat(dchat("send", "general", "x", "--timeout", "1", "--node", nodes())).isEqualTo(5);
  }

  @Test
  void an_unreachable_cluster_exits_with_5_and_names_the_nodes() {
    cluster.nodes().forEach(FakeNode::stop);
    assertThat(dchat("send", "general", "x", "--timeout", "1", "--node", nodes())).isEqualTo(5);
    assertThat(err.toString()).contains(cluster.urls().getFirst().getPort() + " refused");
  }

  @Test
  void bench_without_a_leader_exits_with_5() {
    cluster.holdElection();
    assertThat(dchat("bench", "--node", nodes())).isEqualTo(5);
    assertThat(err.toString()).startsWith("dchat: no leader within 5 s");
    assertThat(cluster.log()).isEmpty();
  }

  @Test
  void bench_explains_why_it_cannot_measure_a_closed_chat() {
    cluster.nodes().forEach(node -> node.requireToken("secret"));
    assertThat(dchat("bench", "--node", nodes())).isEqualTo(5);
    assertThat(err.toString()).contains("people who have signed in");
  }

  @Test
  void with_json_bench_prints_nothing_else_on_standard_output() {
    int code =
        dchat("bench", "--node", nodes(), "--warmup", "0", "--duration", "300ms", "-o", "json");
    assertThat(code).as("%s%s", out, err).isZero();
    assertThat(out.toString().lines())
        .singleElement()
        .asString()
        .startsWith("{\"writes_per_second\":")
        .contains("\"errors\":0,");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nonsense",
        "help nonsense",
        "send",
        "send general",
        "send general x --node ftp://x",
        "send general x --timeout 0",
        "send general x --timeout soon",
        "tail -o xml",
        "login ann!",
        "tail --after x",
        "backup -",
        "save ops --to -",
        "tail --after=-1",
        "tail --after 3 --all",
        "cluster",
        "cluster remove node1 --timeout 0",
        "account",
        "send general x --name a!b",
        "invite --name a!b",
        "invite --list --revoke K7QX",
        "policy --node 127.0.0.1:1 set guests=deny",
        "bench --clients 0",
        "bench --clients many",
        "bench --rate 0",
        "bench --duration soon",
        "bench --duration 0",
        "bench --size 0",
        "bench --room-count 1000",
        "bench --lines-per-request 0",
        "bench --reads 120%",
        "bench --reads 60% --linearizable 50%",
        "bench --subscribers -1",
        "bench --joined-rooms 1",
        "bench --subscribers 1 --joined-rooms 2",
        "bench --people -1",
        "bench --people 5 --subscribers 5",
        "bench --node-jar pom.xml",
        "bench --spawn 3 --node-jar no-such.jar",
        "bench --failover 1",
        "bench --failover 1 --spawn 3 --reads 100%",
        "bench --spawn 2",
        "bench --spawn 3 --node 127.0.0.1:9000",
        "bench --data somewhere",
        "bench --node https://127.0.0.1:9000",
        "bench --histogram-log no/such/folder/file"
      })
  void wrong_usage_exits_with_2_in_two_lines(String line) {
    assertThat(dchat(line.split(" "))).isEqualTo(2);
    assertThat(err.toString().lines()).hasSizeLessThanOrEqualTo(2);
    assertThat(err.toString()).startsWith("dchat: ").contains("--help");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--help", "send --help", "tail --help", "cluster status --help", "bench --help"})
  void every_command_has_help(String line) {
    assertThat(dchat(line.split(" "))).isZero();
    assertThat(out.toString()).startsWith("Usage: dchat");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "help", "--help"})
  void the_overview_lists_the_commands_of_client_and_node(String line) {
    assertThat(dchat(line.isEmpty() ? new String[0] : line.split(" "))).isZero();
    assertThat(out.toString())
        .startsWith("Usage: dchat")
        .containsPattern("(?m)^  chat +Open")
        .containsPattern("(?m)^  version +Show the version")
        .containsPattern("(?m)^  node +Run one node")
        .containsPattern("(?m)^  inspect +Show")
        .containsPattern("(?m)^  restore +Create");
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void the_commands_of_the_node_are_known_but_not_run() {
    assertThat(dchat("setup", "--join", "CODE")).isEqualTo(2);
    assertThat(err.toString()).startsWith("dchat: 'setup' needs the full DChat package");
    assertThat(AutoComplete.bash("dchat", Main.commandLine()).lines())
        .anyMatch(line -> line.matches(".*commands=.* setup node inspect restore .*"));
  }

  @Test
  void a_registered_name_is_refused_with_the_command_that_signs_in() {
    cluster.node(0).setBehavior(new Behavior.Refuses(401, "name-registered", "Sign in to use it."));
    assertThat(dchat("send", "general", "x", "--name", "ann", "--node", nodes())).isEqualTo(4);
    assertThat(err.toString()).contains("'dchat login ann'");
  }

  @Test
  void the_help_of_every_command_has_an_example() {
    assertExamples(Main.commandLine());
  }

  private static void assertExamples(CommandLine command) {
    String name = command.getCommandSpec().qualifiedName();
    if (!name.matches("dchat (help|version)")) {
      assertThat(command.getCommandSpec().usageMessage().footer())
          .anyMatch(line -> line.contains("  " + name) || line.contains("| " + name));
    }
    command.getSubcommands().values().forEach(CommandLineTest::assertExamples);
  }

  @Test
  void the_command_and_the_option_for_help_print_the_same() {
    assertThat(dchat("help", "cluster", "add")).isZero();
    String explained = out.toString();
    out.getBuffer().setLength(0);
    assertThat(dchat("cluster", "add", "--help")).isZero();
    assertThat(explained).isEqualTo(out.toString()).contains("--raft");
  }

  @Test
  void arguments_that_java_could_not_decode_are_refused() {
    assertThat(dchat("send", "general", "Gr\uFFFD\uFFFDe", "--name", "ann", "--node", nodes()))
        .isEqualTo(2);
    assertThat(err.toString()).contains("UTF-8");
    assertThat(cluster.log()).isEmpty();
  }

  @Test
  void a_file_is_saved_however_the_accents_of_its_name_are_encoded(@TempDir Path folder) {
    var file = new SharedFile("f", "caf\u00e9.txt", "text/plain", 1, 0, 0);
    cluster.files().put("f", new byte[] {'x'});
    cluster.commit(
        "m",
        ChatEvent.Type.CHAT,
        "bob",
        "ops",
        "menu",
        MessageDetails.answering(Optional.empty(), List.of(file)));
    Path saved = folder.resolve("menu");
    assertThat(dchat("save", "ops", "cafe\u0301.txt", "--to", saved.toString(), "--node", nodes()))
        .isZero();
    assertThat(saved).hasContent("x");
  }

  @Test
  void the_version_is_a_command_and_an_option() {
    assertThat(dchat("version")).isZero();
    String version = out.toString();
    out.getBuffer().setLength(0);
    assertThat(dchat("--version")).isZero();
    assertThat(version).isEqualTo(out.toString()).startsWith("dchat ");
  }

  @Test
  void tail_prints_history_after_an_index_as_text_or_json() {
    cluster.say("ann", "one");
    cluster.say("bob", "two \u202e\u001b[2J");
    assertThat(dchat("tail", "--after", "1", "--no-follow", "--node", nodes())).isZero();
    assertThat(out.toString()).matches("\\d\\d:\\d\\d #general bob: two \\[2J\\R");
    out.getBuffer().setLength(0);
    assertThat(dchat("tail", "--all", "-o", "json", "--no-follow", "--node", nodes())).isZero();
    assertThat(out.toString().lines())
        .hasSize(2)
        .first()
        .asString()
        .startsWith("{\"index\":1,\"type\":\"chat\",\"user\":\"ann\",\"text\":\"one\"");
  }

  @Test
  void with_json_tail_prints_events_as_the_node_sends_them() {
    String edit =
        "{\"index\":5,\"type\":\"message_edit\",\"user\":\"ann\",\"text\":\"b\",\"room\":\"general\","
            + "\"message\":\"m1\",\"id\":\"e1\",\"at\":\"2026-12-22T09:00:00Z\"}";
    String later = "{\"index\":6,\"type\":\"room_change\",\"room\":\"general\",\"slowMode\":5}";
    cluster
        .node(0)
        .respond(
            "/v1/events",
            frame("message_edit", edit)
                + frame("room_change", later)
                + frame("end", "{\"cursor\":6}"));
    assertThat(dchat("tail", "--all", "-o", "json", "--no-follow", "--node", nodes())).isZero();
    assertThat(out.toString().lines()).containsExactly(edit, later);
    out.getBuffer().setLength(0);
    assertThat(dchat("tail", "--all", "--no-follow", "--node", nodes())).isZero();
    assertThat(out.toString().lines()).singleElement().asString().endsWith("ann edited: b");
  }

  private static String frame(String type, String data) {
    return "event: " + type + "\ndata: " + data + "\n\n";
  }

  @Test
  void tail_continues_on_the_next_node_if_the_history_breaks_off() {
    cluster.say("ann", "one");
    cluster.say("ann", "two");
    String first = Examples.of(cluster.log().getFirst()).toString();
    cluster.node(0).respond("/v1/events", frame("chat", first));
    assertThat(dchat("tail", "--all", "--no-follow", "--node", nodes())).isZero();
    assertThat(out.toString().lines().map(line -> line.substring(6)))
        .containsExactly("#general ann: one", "#general ann: two");
  }

  @Test
  void tail_without_a_start_gives_the_last_few_messages() {
    for (int i = 1; i <= 12; i++) {
      cluster.say("ann", "message " + i);
    }
    assertThat(dchat("tail", "--no-follow", "--node", nodes())).isZero();
    assertThat(out.toString().lines())
        .hasSize(10)
        .first()
        .asString()
        .endsWith("#general ann: message 3");
  }

  @Test
  void tail_follows_after_the_last_few_messages() {
    for (int i = 1; i <= 12; i++) {
      cluster.say("ann", "message " + i);
    }
    Writer untilTheNewest =
        new StringWriter() {
          @Override
          public void write(String text, int from, int length) {
            super.write(text, from, length);
            if (text.contains("message 12")) {
              throw new UncheckedIOException(new IOException("the reader has seen enough"));
            }
          }
        };
    PrintWriter reader =
        new PrintWriter(untilTheNewest) {
          @Override
          public void println(Object line) {
            try {
              super.println(line);
            } catch (UncheckedIOException e) {
              setError();
            }
          }
        };
    assertThat(Main.run(reader, new PrintWriter(err), "tail", "-o", "json", "--node", nodes()))
        .isZero();
    assertThat(untilTheNewest.toString().lines().filter(line -> !line.isEmpty()))
        .hasSize(10)
        .first()
        .asString()
        .contains("\"text\":\"message 3\"");
  }

  @Test
  void tail_can_be_limited_to_one_room() {
    cluster.say("ann", "one");
    cluster.commit("id", ChatEvent.Type.CHAT, "bob", "ops", "two");
    for (String room : List.of("ops", "#ops")) {
      out.getBuffer().setLength(0);
      assertThat(dchat("tail", "--all", "--room", room, "--no-follow", "--node", nodes())).isZero();
      assertThat(out.toString().lines()).singleElement().asString().contains("bob: two");
    }
  }

  @Test
  void tail_ends_quietly_when_its_output_is_closed() {
    cluster.say("ann", "one");
    Writer closed =
        new Writer() {
          @Override
          public void write(char[] chars, int from, int length) throws IOException {
            throw new IOException("broken pipe");
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    int code = Main.run(new PrintWriter(closed), new PrintWriter(err), "tail", "--node", nodes());
    assertThat(code).isZero();
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void cluster_status_is_a_table_of_the_members() {
    assertThat(dchat("cluster", "status", "--node", nodes())).isZero();
    assertThat(out.toString().lines())
        .hasSize(5)
        .first()
        .asString()
        .isEqualTo("leader node0, term 3, committed 0, 3 of 3 voters up, as node0 sees it");
  }

  @Test
  void cluster_status_as_json_is_the_leaders_view() {
    cluster.lead(2);
    assertThat(dchat("cluster", "status", "-o", "json", "--node", nodes())).isZero();
    assertThat(out.toString()).startsWith("{\"node\":\"node2\"");
  }

  @Test
  void the_history_of_a_closed_chat_is_refused_with_4() {
    cluster.nodes().forEach(node -> node.requireToken("secret"));
    assertThat(dchat("tail", "--all", "--node", nodes())).isEqualTo(4);
    assertThat(err.toString()).contains("people who have signed in");
  }

  @Test
  void the_same_option_gives_json_everywhere() {
    assertThat(dchat("cluster", "status", "-o", "json", "--node", nodes())).isZero();
    assertThat(out.toString()).startsWith("{\"node\":\"node0\"").contains("\"members\":[");
    out.getBuffer().setLength(0);
    assertThat(dchat("send", "general", "x", "--output=json", "--node", nodes())).isZero();
    assertThat(out.toString().strip())
        .isEqualTo("{\"index\":1,\"replayed\":false,\"id\":\"%s\"}", cluster.log().getFirst().id());
  }
}
