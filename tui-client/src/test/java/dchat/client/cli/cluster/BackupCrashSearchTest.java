package dchat.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.backup.BackupContent;
import dchat.backup.FileStore;
import dchat.backup.IncrementalWriter;
import dchat.backup.UnusableBackup;
import dchat.client.cli.common.PartialFile;
import dchat.io.DurableFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Interleaves two servers without locks and an off-site copy, with kills, failures, erasures and
 * restores. Every named backup must be restorable after each step, and nothing else may stay.
 * {@code -Ddchat.backup.seeds=N} searches longer.
 */
@Tag("gate")
class BackupCrashSearchTest {
  private static final BackupRetention ONLY_NEWEST = new BackupRetention(1, 0, 0, 0);
  private static final int COPIER = 2;

  /** The package's limit for one run. */
  private static final int MAX_HOURS = 12;

  private final CommandLine command =
      new CommandLine(CommandLine.Model.CommandSpec.create())
          .setOut(new PrintWriter(Writer.nullWriter()))
          .setErr(new PrintWriter(Writer.nullWriter()));
  private final Map<Long, ModelChat> moments = new HashMap<>();
  private final Map<Integer, Running> running = new TreeMap<>();
  @TempDir private Path folder;
  @TempDir private Path offSite;
  private ModelChat chat = new ModelChat("first", 1, new TreeMap<>()).with(1, 2).with(2, 1);
  private Random random;
  private int hour;

  private record Running(SteppedProcess process, int since) {}

  static IntStream seeds() {
    // In seed 66, a failed run has shared a file with a backup that is being copied.
    return IntStream.concat(
        IntStream.of(66), IntStream.range(0, Integer.getInteger("dchat.backup.seeds", 2)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void named_backups_stay_restorable_and_unused_files_go(int seed) throws Exception {
    random = new Random(seed);
    for (int event = 0; event < 150; event++) {
      switch (random.nextInt(12)) {
        case 0, 1, 2 -> chat = chat.with(1 + random.nextInt(4), random.nextInt(3));
        case 3 -> kill(random.nextInt(COPIER));
        case 4, 5 -> pass(1 + random.nextInt(MAX_HOURS));
        case 6 -> administer();
        default -> advance(random.nextInt(COPIER + 1), 1 + random.nextInt(12));
      }
    }
    pass(24);
    backUp(false, () -> {});
    for (int night = 0; night < 2; night++) {
      pass(24);
      assertThat(backUp(false, () -> {}).added()).isEmpty();
    }
    Set<Path> needed = new HashSet<>(Set.of(folder.resolve(BackupRotation.LOCK)));
    for (Path backup : requireRestorable(folder)) {
      BackupContent content = BackupContent.of(backup);
      needed.add(backup);
      content.files().forEach(file -> needed.add(content.store().resolve(file.name())));
    }
    assertThat(files(folder, ".*")).hasSameElementsAs(needed);
  }

  private void advance(int who, int steps) throws Exception {
    Running one =
        running.computeIfAbsent(
            who,
            key ->
                new Running(new SteppedProcess(who == COPIER ? this::copy : this::attempt), hour));
    for (int step = 0; step < steps && running.containsKey(who); step++) {
      if (!one.process().step()) {
        running.remove(who);
      }
      if (who != COPIER) {
        requireRestorable(folder);
      }
    }
  }

  private void attempt(Runnable pause) throws IOException {
    try {
      backUp(random.nextInt(5) == 0, pause);
    } catch (UnusableBackup | IOException e) {
      // Without locks, a run may lose a leftover or its whole backup to the other one.
      assertThat(e).message().containsPattern("unfinished.* needs files|any more");
    }
  }

  private FileStore backUp(boolean fails, Runnable pause) throws IOException {
    // Each run locks another file, as on a network disk without locks.
    Path lock = folder.resolve(BackupRotation.LOCK);
    DurableFile.replace(lock, Files.exists(lock) ? Files.readString(lock) : "");
    chat = chat.with(0, 0);
    ModelChat moment = chat;
    moments.put(moment.index(), moment);
    Optional<String> id = Optional.of(moment.id());
    var download = new AtomicReference<PartialFile>();
    Runnable step = () -> pauseWithoutLocks(download.get(), pause);
    try (var rotation =
        new BackupRotation(command.getCommandSpec(), new BackupSpace(folder, 256), true, step)) {
      FileStore store;
      try (PartialFile partial = rotation.begin()) {
        download.set(partial);
        store = rotation.stores().orElseThrow().of(moment.id());
        var answer = new ByteArrayInputStream(moment.answer(store.held()));
        pause.run();
        new IncrementalWriter(store, Optional.of(partial.channel())).receive(answer, bytes -> {});
        if (!fails) {
          rotation.thinOut(rotation.publish(partial, id), ONLY_NEWEST);
          return store;
        }
      }
      rotation.rollBack(false);
      return store;
    }
  }

  /** On a disk without locks, the other run couldn't lock a closed download either. */
  private static void pauseWithoutLocks(PartialFile download, Runnable pause) {
    if (download.channel().isOpen() || !Files.exists(download.path())) {
      pause.run();
      return;
    }
    try (var file = FileChannel.open(download.path(), StandardOpenOption.WRITE)) {
      file.lock();
      pause.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Puts back what the run deletes while it unwinds, because a killed one deletes nothing. */
  private void kill(int who) throws Exception {
    if (running.containsKey(who)) {
      Map<Path, byte[]> before = new HashMap<>();
      for (Path file : files(folder, ".*")) {
        before.put(file, Files.readAllBytes(file));
      }
      running.remove(who).process().kill();
      for (Path file : before.keySet()) {
        if (!Files.exists(file)) {
          Files.write(file, before.get(file));
        }
      }
    }
  }

  private void pass(int hours) throws Exception {
    for (int who : List.copyOf(running.keySet())) {
      if (hour + hours - running.get(who).since() > MAX_HOURS) {
        advance(who, Integer.MAX_VALUE);
      }
    }
    hour += hours;
    for (Path file : files(folder, ".*")) {
      Instant changed = Files.getLastModifiedTime(file).toInstant();
      Files.setLastModifiedTime(file, FileTime.from(changed.minus(Duration.ofHours(hours))));
    }
  }

  private void administer() throws IOException {
    List<Path> backups = files(folder, ".*\\.incremental");
    int choice = random.nextInt(8);
    if (choice == 0) {
      chat = new ModelChat("restored" + chat.index(), chat.index(), chat.files());
    } else if (choice == 1 && !backups.isEmpty()) {
      Files.move(backups.getLast(), Path.of(backups.getLast() + ".keep"));
    }
  }

  private void copy(Runnable pause) throws IOException {
    Path target = Files.createTempDirectory(offSite, "copy").resolve("backups");
    copy(folder, target, pause);
    requireRestorable(target);
  }

  /** Lists a folder and then copies its entries in any order, as cp, rsync and restic do. */
  private void copy(Path from, Path to, Runnable pause) throws IOException {
    pause.run();
    if (Files.exists(from)) {
      Files.copy(from, to);
    }
    if (Files.isDirectory(from)) {
      List<String> names =
          new ArrayList<>(
              Stream.of(from.toFile().list())
                  .filter(name -> !name.contains(".part"))
                  .sorted()
                  .toList());
      Collections.shuffle(names, random);
      for (String name : names) {
        copy(from.resolve(name), to.resolve(name), pause);
      }
    }
  }

  private List<Path> requireRestorable(Path place) throws IOException {
    List<Path> backups = files(place, ".*\\.(incremental|keep)");
    for (Path backup : backups) {
      BackupContent content = BackupContent.of(backup);
      var rows = new ByteArrayOutputStream();
      content.read((chunk, source, position) -> rows.write(chunk, 1, chunk.length - 1));
      assertThat(rows.toByteArray()).isEqualTo(moments.get(content.header().index()).rows());
    }
    return backups;
  }

  private static List<Path> files(Path place, String names) throws IOException {
    Predicate<String> matches = Pattern.compile(names).asMatchPredicate();
    try (Stream<Path> all =
        Files.find(
            place,
            3,
            (file, kind) -> kind.isRegularFile() && matches.test(file.getFileName().toString()))) {
      return all.sorted().toList();
    }
  }
}
