package dchat.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.backup.BackupContent;
import dchat.backup.UnusableBackup;
import dchat.client.fake.FakeCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs {@code dchat backup} from a fake node into a {@link SimulatedShare}. */
abstract class BackupNights {
  static final String STORED = "[0-9]+-[0-9a-f]{16}-[0-9]+";
  static final String CONFIRM = "/v1/cluster/backup/stored";

  final FakeCluster cluster = new FakeCluster(1);
  Path folder;
  SimulatedShare share;
  ModelChat chat = new ModelChat("first", 1, new TreeMap<>());
  boolean isIncremental = true;
  boolean breaksOff;
  int reserve = 256;

  /** What the last command has printed. */
  String output;

  /** The last backup is always recent, so that runs read the smallest sample. */
  private final long foundedAt = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

  private final Map<Long, ModelChat> moments = new HashMap<>();

  @BeforeEach
  void mount(@TempDir Path temporary) throws IOException {
    folder = temporary.toRealPath();
    share = new SimulatedShare(folder);
    cluster.node(0).respond(CONFIRM, "{\"index\":7}");
    for (int file = 0; file < 4; file++) {
      chat = chat.with(chat.index(), 8);
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  /** Erases the oldest file, and uploads another. */
  void replaceFile() {
    chat = chat.with(chat.files().firstKey(), 0).with(chat.index(), 8);
  }

  void restoreChat() {
    chat = new ModelChat("c" + chat.index(), chat.index(), chat.files());
  }

  int backUp(int keep) throws IOException {
    chat = chat.with(0, 0);
    moments.put(chat.index(), chat);
    byte[] answer = chat.answer(new byte[0], foundedAt);
    cluster.serveAnotherChat(chat.id());
    cluster.setBackup(Arrays.copyOf(answer, answer.length - (breaksOff ? 1 : 0)));
    cluster
        .node(0)
        .respond(
            "/v1/files",
            "{\"files\":4,\"bytes\":%s,\"people\":[],\"rooms\":[],\"largest\":[]}"
                .formatted(answer.length));
    return run(
        "--node=" + cluster.urls().getFirst(),
        "--retry-for=0",
        "--reserve=" + reserve,
        "--into=" + folder,
        "--incremental=" + isIncremental,
        "--keep-last=" + keep,
        "--keep-daily=0",
        "--keep-weekly=0",
        "--keep-monthly=0");
  }

  void succeed(int keep) throws IOException {
    assertThat(backUp(keep)).as("a run that must succeed: %s", output).isZero();
  }

  int run(String... args) {
    var text = new StringWriter();
    var writer = new PrintWriter(text);
    int code =
        new CommandLine(new BackupCommand())
            .registerConverter(Path.class, name -> share.wrap(Path.of(name)))
            .setOut(writer)
            .setErr(writer)
            .execute(args);
    output = text.toString();
    return code;
  }

  /** Returns the body of the last confirmation or report of damage. */
  String reported() {
    return cluster.node(0).requests().stream()
        .filter(request -> request.path().equals(CONFIRM))
        .toList()
        .getLast()
        .body();
  }

  boolean isRestorable(Path backup) {
    try {
      BackupContent content = BackupContent.of(backup);
      var rows = new ByteArrayOutputStream();
      content.read((chunk, source, position) -> rows.write(chunk, 1, chunk.length - 1));
      return Arrays.equals(rows.toByteArray(), moments.get(content.header().index()).rows());
    } catch (UnusableBackup | IOException e) {
      return false;
    }
  }

  List<Path> backups() throws IOException {
    return files(".*\\.(incremental|backup)");
  }

  List<Path> files(String names) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> file.getFileName().toString().matches(names)).sorted().toList();
    }
  }

  void deleteAsAdvised() throws IOException {
    for (Path backup : backups()) {
      if (output
          .lines()
          .anyMatch(
              line -> line.matches(".*delete these here: .*" + backup.getFileName() + ".*"))) {
        Files.delete(backup);
      }
    }
  }

  /** Damages a file without changing its size. */
  static void corrupt(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, bytes.length / 2, bytes.length * 3 / 4, (byte) 0);
    Files.write(file, bytes);
  }
}
