package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.config.CommandRunner;
import dchat.node.inspect.InspectCommand;
import dchat.process.FreePorts;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
class MainTest {
  @TempDir Path temp;

  @Test
  void a_wrong_option_is_one_line_and_exit_code_2() throws Exception {
    assertEnds(Main.BAD_SETTINGS, "dchat node: Unknown option: '--prot'", "--prot");
    assertEnds(
        Main.BAD_SETTINGS,
        "dchat node: Invalid value for option '--http-port'",
        "--http-port",
        "many");
  }

  @Test
  void arguments_are_never_read_from_a_file() throws Exception {
    String file = "@" + Files.writeString(temp.resolve("options"), "--prot");
    assertEnds(Main.BAD_SETTINGS, "dchat node: Unmatched argument at index 0: '" + file, file);
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    CommandRunner.run(
        "inspect", new InspectCommand(System.out), new String[] {file}, new PrintStream(err));
    assertThat(err.toString(StandardCharsets.UTF_8)).contains(file).doesNotContain("--prot");
  }

  @Test
  void settings_that_contradict_each_other_are_one_line_exit_code_2_and_no_data_folder()
      throws Exception {
    assertEnds(
        Main.BAD_SETTINGS,
        "dchat node: dchat.node.peers has this node, node0, at 127.0.0.1:7, but it is at",
        "--id",
        "node0",
        "--peers",
        "node0=127.0.0.1:7",
        "--data",
        temp.resolve("data").toString());
    assertThat(temp.resolve("data")).doesNotExist();
  }

  @Test
  void a_busy_port_is_one_line_exit_code_1_and_no_data_folder() throws Exception {
    try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String port = Integer.toString(busy.getLocalPort());
      String other = freePort();
      for (List<String> ports :
          List.of(
              List.of("http", "--http-port", port, "--raft-port", other),
              List.of("raft", "--raft-port", port, "--http-port", other))) {
        assertEnds(
            Main.FAILED,
            "dchat node: can't listen for " + ports.get(0) + " at 127.0.0.1:" + port + ": ",
            Stream.concat(
                    ports.stream().skip(1),
                    Stream.of("--id", "node0", "--data", temp.resolve("data").toString()))
                .toArray(String[]::new));
        assertThat(temp.resolve("data")).doesNotExist();
      }
    }
  }

  @Test
  void another_nodes_data_is_one_line_and_exit_code_1() throws Exception {
    DataFolder.open(temp, new Identity("node7", "dchat")).close();
    byte[] before = Files.readAllBytes(temp.resolve("journal.db"));
    assertEnds(
        Main.FAILED,
        "dchat node: " + temp.resolve("journal.db") + " belongs to node7 of cluster dchat",
        Stream.concat(Stream.of("--id", "node0", "--data", temp.toString()), freePorts())
            .toArray(String[]::new));
    assertThat(Files.readAllBytes(temp.resolve("journal.db"))).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | dchat.http.prot      | dchat.http.prot = 1
          2 | must be error        | dchat.node.log-level = loud
          2 | idle-timeout         | dchat.http.idle-timeout = soon
          2 | max-uri-length       | dchat.http.max-uri-length = long
          2 | max-header-count     | dchat.http.max-headers = many
          2 | dchat.raft.nat       | dchat.raft.nat = maybe
          2 | lost.pem             | dchat.http.tls { enabled = yes, certificate = lost.pem, key = lost.pem }
          2 | accept-terms         | dchat.http.acme.url = "https://localhost/directory"
          1 | at 192.0.2.1:        | dchat.http.host = 192.0.2.1
          1 | not to node0         | dchat.node.id = node0
          1 | of cluster other     | dchat.node.cluster-name = other
          """)
  void a_check_refuses_what_a_start_refuses(int code, String reason, String setting)
      throws Exception {
    Path data = temp.resolve("my data");
    DataFolder.open(data, new Identity("node7", "dchat")).close();
    Path file = Files.writeString(temp.resolve("node.conf"), "dchat.node.id = node7\n" + setting);
    List<String> start =
        Stream.concat(Stream.of("--config", "" + file, "--data", "" + data), freePorts()).toList();
    String[] check = Stream.concat(start.stream(), Stream.of("--check")).toArray(String[]::new);
    assertThat(assertEnds(code, "dchat node: ", check)).contains(reason);
    assertThat(assertEnds(code, "dchat node: ", start.toArray(String[]::new))).contains(reason);
  }

  @Test
  void a_check_binds_no_port_and_changes_no_file() throws Exception {
    DataFolder.open(temp.resolve("stopped"), new Identity("node0", "dchat")).close();
    try (var _ = DataFolder.open(temp.resolve("in use"), new Identity("node0", "dchat"));
        var busy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      Map<Path, FileTime> before = files(temp);
      for (String data : List.of("stopped", "in use", "new")) {
        var out = new StringWriter();
        int code =
            Main.commandLine(System.err)
                .setOut(new PrintWriter(out))
                .execute(
                    "--check",
                    "--id=node0",
                    "--data=" + temp.resolve(data),
                    "--http-port=" + busy.getLocalPort());
        assertThat(code).as(data).isZero();
        assertThat(out).hasToString("The configuration of node0 is valid.\n");
      }
      assertThat(files(temp)).isEqualTo(before);
    }
  }

  private static Map<Path, FileTime> files(Path folder) throws IOException {
    Map<Path, FileTime> times = new HashMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.toList()) {
        times.put(file, Files.getLastModifiedTime(file));
      }
    }
    return times;
  }

  private static Stream<String> freePorts() {
    return Stream.of("--http-port", freePort(), "--raft-port", freePort());
  }

  private static String freePort() {
    return Integer.toString(FreePorts.one());
  }

  private static String assertEnds(int code, String start, String... args) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    try (PrintStream err = new PrintStream(output, true, StandardCharsets.UTF_8)) {
      assertThat(Main.run(args, err)).isEqualTo(code);
    }
    assertThat(output.toString(StandardCharsets.UTF_8))
        .startsWith(start)
        .satisfies(text -> assertThat(text.lines()).hasSize(1));
    return output.toString(StandardCharsets.UTF_8);
  }
}
