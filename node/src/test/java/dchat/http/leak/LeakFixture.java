package dchat.http.leak;

import dchat.http.HeldTimers;
import dchat.http.HttpFixture;
import dchat.sim.Situations;
import dchat.storage.NewData;
import dchat.storage.NodeData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** Gives each history a new node. */
final class LeakFixture implements AutoCloseable {
  /** The name of the lock for tests that use this class: each would read the other's log. */
  static final String LOG = "the log's markers";

  static final ActorTestKit KIT = HeldTimers.kit();

  /** Something to do with a new node. */
  interface Script {
    void play(LeakRun run) throws Exception;
  }

  final LeakReceivers receivers = new LeakReceivers();
  final Situations situations = new Situations();
  private final Path folders;
  private final Supplier<Optional<NodeData>> emptyDatabase;

  /**
   * @param emptyDatabase on PostgreSQL; empty for SQLite
   */
  LeakFixture(Path folders, Supplier<Optional<NodeData>> emptyDatabase) throws IOException {
    this.folders = folders;
    this.emptyDatabase = emptyDatabase;
  }

  Map<String, String> play(long seed, Set<Integer> skipped) throws Exception {
    return with(seed, run -> run.play(skipped)).findings.byKind();
  }

  Map<String, String> playWithLimits(long seed, Set<Integer> skipped) throws Exception {
    return with(seed, run -> run.withLimits().play(skipped)).findings.byKind();
  }

  /** Odd seeds also have limited accounts. */
  Map<String, String> playWithPaging(long seed, Set<Integer> skipped) throws Exception {
    return with(seed, run -> (seed % 2 == 0 ? run : run.withLimits()).withPaging().play(skipped))
        .findings
        .byKind();
  }

  LeakRun with(long seed, Script script) throws Exception {
    Path folder = Files.createTempDirectory(folders, "node");
    Optional<NodeData> shared = emptyDatabase.get();
    try (var node =
        new LeakNode(
            () ->
                new HttpFixture(
                    KIT,
                    shared.orElseGet(() -> NewData.in(folder)),
                    folder,
                    receivers.settings()))) {
      var run = new LeakRun(seed, node, KIT, receivers, situations);
      try {
        script.play(run);
      } catch (RuntimeException | AssertionError e) {
        e.printStackTrace();
        run.findings.add("the history ends with " + e.getClass().getSimpleName(), e.toString());
      }
      return run;
    } finally {
      try (Stream<Path> files = Files.walk(folder)) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }
  }

  @Override
  public void close() {
    receivers.close();
  }
}
