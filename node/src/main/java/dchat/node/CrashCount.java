package dchat.node;

import dchat.storage.DataPlace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How many runs in a row have crashed before this one. A killed process can't record its end, so
 * each start leaves a file that only an orderly stop deletes. Needs a data folder.
 */
record CrashCount(int crashes, Instant started) {
  private static final Logger log = LoggerFactory.getLogger(CrashCount.class);
  private static final String FILE = "running";
  private static final int WARN_FROM = 3;

  /** A run of this length ends the series, and the warning. */
  private static final Duration STABLE_AFTER = Duration.ofHours(1);

  static CrashCount recordStart(DataPlace place, Instant now) {
    var count = new CrashCount(0, now);
    if (place instanceof DataPlace.Folder(Path folder)) {
      Path file = folder.resolve(FILE);
      try {
        count = new CrashCount(read(file).map(last -> last.crashesAt(now) + 1).orElse(0), now);
        if (count.crashes > 0) {
          log.info("the last run crashed or was killed ({} in a row)", count.crashes);
        }
        Files.writeString(file, count.crashes + " " + now.getEpochSecond());
      } catch (IOException e) {
        log.warn("can't count crashes in {}: {}", file, e.toString());
      }
    }
    return count;
  }

  static void recordStop(DataPlace place) {
    if (place instanceof DataPlace.Folder(Path folder)) {
      folder.resolve(FILE).toFile().delete();
    }
  }

  /** Ignores a file that a full disk or a power cut has damaged. */
  private static Optional<CrashCount> read(Path file) throws IOException {
    String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    String[] words = text.split(" ");
    return text.matches("\\d{1,9} \\d{1,12}")
        ? Optional.of(
            new CrashCount(
                Integer.parseInt(words[0]), Instant.ofEpochSecond(Long.parseLong(words[1]))))
        : Optional.empty();
  }

  private int crashesAt(Instant now) {
    return Duration.between(started, now).abs().compareTo(STABLE_AFTER) < 0 ? crashes : 0;
  }

  Optional<String> warning(String node, Instant now) {
    String text = "%s keeps restarting: it has crashed or been killed %s times in a row.";
    return crashesAt(now) < WARN_FROM
        ? Optional.empty()
        : Optional.of(text.formatted(node, crashes));
  }
}
