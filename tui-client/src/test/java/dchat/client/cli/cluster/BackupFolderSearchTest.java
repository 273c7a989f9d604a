package dchat.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.backup.BackupContent;
import dchat.backup.UnusableBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the whole command night after night, with full disks, broken downloads, damaged and vanished
 * files, and mandatory locks, and follows its advice. {@code -Ddchat.backup.seeds=N} searches
 * longer.
 */
@Tag("gate")
class BackupFolderSearchTest extends BackupNights {
  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("dchat.backup.seeds", 6));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void every_run_leaves_a_folder_that_can_be_trusted(int seed) throws IOException {
    var random = new SplittableRandom(seed);
    share.hasMandatoryLocks = seed % 4 == 0;
    succeed(4);
    for (int night = 0; night < 15; night++) {
      share.capacity = random.nextInt(3) == 0 ? share.used() + random.nextInt(1, 80_000) : 1L << 40;
      isIncremental = random.nextInt(6) > 0;
      breaksOff = random.nextInt(10) == 0;
      IntStream.range(0, random.nextInt(3)).forEach(file -> replaceFile());
      List<Path> victims = files(STORED).stream().filter(file -> random.nextBoolean()).toList();
      switch (random.nextInt(12)) {
        case 0 -> restoreChat();
        case 1 -> victims.forEach(file -> file.toFile().delete());
        case 2 -> damage(victims);
        case 3 -> {
          corrupt(backups().get(random.nextInt(backups().size())));
          run("--check=" + folder);
        }
        default -> {}
      }
      int keep = random.nextInt(1, 6);
      if (!night(keep)) {
        followAdvice(keep);
      }
    }
  }

  /** Truncates one of the files, so that the run notices it whatever today's sample is. */
  private static void damage(List<Path> files) throws IOException {
    for (Path file : files) {
      corrupt(file);
    }
    if (!files.isEmpty()) {
      Files.write(files.getFirst(), new byte[1]);
    }
  }

  private boolean night(int keep) throws IOException {
    List<Path> before = backups();
    Set<Path> allowed = new HashSet<>(files(STORED));
    before.forEach(backup -> allowed.addAll(neededBy(backup)));
    boolean succeeded = backUp(keep) == 0;
    assertThat(files(".*\\.part")).isEmpty();
    List<Path> after = backups();
    if (succeeded) {
      assertThat(after.getLast())
          .as("success means restorable: %s", output)
          .isNotIn(before)
          .matches(this::isRestorable);
      assertThat(share.capacity - share.used())
          .as("a reserve stays free")
          .isGreaterThan(Math.min(share.capacity / 50, 1 << 20));
    } else {
      assertThat(after).as("a failed run deletes no backup: %s", output).isEqualTo(before);
      assertThat(files(STORED))
          .as("a failed run adds only repairs: %s", output)
          .isSubsetOf(allowed);
    }
    String report = reported();
    for (Path backup : after) {
      assertThat(report.matches("(?s).*can't be restored: [^\n]*" + backup.getFileName() + ".*"))
          .as("exactly the broken backups are reported: %s, %s", backup, output)
          .isEqualTo(!isRestorable(backup));
    }
    return succeeded;
  }

  private static List<Path> neededBy(Path backup) {
    try {
      BackupContent content = BackupContent.of(backup);
      return content.files().stream().map(file -> content.store().resolve(file.name())).toList();
    } catch (UnusableBackup e) {
      return List.of();
    }
  }

  private void followAdvice(int keep) throws IOException {
    String advice = output;
    boolean keepsFewer = advice.contains("lower the --keep options");
    if (advice.contains("delete these")) {
      deleteAsAdvised();
    } else if (!keepsFewer) {
      share.capacity = 1L << 40;
    }
    breaksOff = false;
    assertThat(night(keepsFewer ? 1 : keep))
        .as("advice works: %s, then %s", advice, output)
        .isTrue();
  }
}
