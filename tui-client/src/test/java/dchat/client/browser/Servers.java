package dchat.client.browser;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.api.Trust;
import dchat.client.api.common.ClientSettings;
import dchat.client.demo.DemoNode;
import dchat.testing.Hosts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Three machines with the DNS records that the manual asks for, and a fourth one for a CA. Nothing
 * stands between them and their clients. The common name leads to the first machine first.
 */
final class Servers implements AutoCloseable {
  static final String NAME = "chat.test";
  static final int SIZE = 3;
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  final Hosts hosts = Hosts.connect(SIZE + 1);
  final Path folder;
  private final Map<Integer, DemoNode> running = new TreeMap<>();

  Servers(Path folder) throws IOException {
    this.folder = folder;
    var records = new StringBuilder("127.0.0.1 localhost\n");
    for (int i = 0; i < SIZE; i++) {
      records.append("%s %s\n%1$s %s\n".formatted(hosts.address(i), NAME, name(i)));
    }
    records.append("%s ca.test\n%s lb.test\n".formatted(hosts.address(SIZE), hosts.ownAddress()));
    Files.writeString(folder.resolve("hosts"), records);
    Files.writeString(folder.resolve("host.conf"), "multi on\n");
    Files.writeString(folder.resolve("resolv.conf"), "nameserver 127.0.0.1\n");
    Files.writeString(
        folder.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files\n");
    script(
        "with-dns",
        """
        exec unshare --mount sh -c 'for file in hosts host.conf resolv.conf nsswitch.conf; do
          [ ! -e /etc/$file ] || mount --bind "%s/$file" /etc/$file || exit
        done
        exec "$@"' with-dns "$@"
        """
            .formatted(folder));
  }

  static String name(int i) {
    return "n" + (i + 1) + "." + NAME;
  }

  Path script(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Returns a command that sees only the test's DNS records. */
  List<String> withDns(List<String> command) {
    return Stream.concat(Stream.of(folder.resolve("with-dns").toString()), command.stream())
        .toList();
  }

  /** Runs a command in the folder, and returns its output. It must succeed. */
  String run(List<String> command) throws IOException, InterruptedException {
    Path output = Files.createTempFile(folder, "command", ".log");
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    int code = NamedChat.exitCode(builder.redirectOutput(output.toFile()).start());
    assertThat(code).as("%s: %s", command, Files.readString(output)).isZero();
    return Files.readString(output);
  }

  String run(String words) throws IOException, InterruptedException {
    return run(List.of(words.split(" ")));
  }

  /** Makes {@code NAME.pem} and {@code NAME-key.pem}, signed by itself. */
  void certificate(String name, String names) throws IOException, InterruptedException {
    run(
        ("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 60 -subj"
                + " /CN=%s -addext subjectAltName=%s -keyout %1$s-key.pem -out %1$s.pem")
            .formatted(name, names));
  }

  /** Runs {@code dchat setup} on a machine, with the options that tests need and these. */
  String setUp(int i, List<String> dchat, String options) throws IOException, InterruptedException {
    String all =
        "setup --no-start --id n%d --address %s --config %s --data %s %s"
            .formatted(i + 1, hosts.address(i), etc(i), folder.resolve("data" + i), options);
    return run(on(i, dchat, all.strip()));
  }

  /** Returns the options with which the first machine lets others join. */
  String joinOptions() throws IOException {
    String command = Files.readString(etc(0).resolve("join-command"));
    return command.substring(command.indexOf("--join")).strip();
  }

  Path etc(int i) {
    return folder.resolve("etc" + i);
  }

  private List<String> on(int i, List<String> program, String arguments) {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments.split(" ")));
    return Stream.concat(hosts.on(i).stream(), withDns(command).stream()).toList();
  }

  /** Starts the program of a machine. */
  void start(int i, List<String> program, String arguments) throws IOException {
    URI url = URI.create("https://" + hosts.address(i));
    Path log = folder.resolve("machine" + i + ".log");
    running.put(i, new DemoNode("n" + (i + 1), url, on(i, program, arguments), log, words -> {}));
    running.get(i).start();
  }

  DemoNode program(int i) {
    return running.get(i);
  }

  /** Returns a client like that of root on a server. */
  ClusterClient administrator(List<URI> nodes) throws IOException {
    return new ClusterClient(
        ClientSettings.of(
            nodes,
            Optional.empty(),
            Optional.of(Trust.in(etc(0).resolve("ca.pem"))),
            Optional.of(Files.readString(etc(0).resolve("admin-token")).strip())));
  }

  void awaitReady(ClusterClient client, URI node) {
    eventually(TIMEOUT, () -> assertThat(client.isReady(node)).as("%s is ready", node).isTrue());
  }

  /** Prints the logs, which are shown if the test has failed. */
  @Override
  public void close() throws IOException {
    try (hosts) {
      for (DemoNode program : running.values()) {
        program.kill();
        List<String> log = Files.readAllLines(program.log());
        log.subList(Math.max(0, log.size() - 60), log.size()).forEach(System.out::println);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
