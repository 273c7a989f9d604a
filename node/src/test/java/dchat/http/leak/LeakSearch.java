package dchat.http.leak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Runs seeds, groups their findings and shortens histories, as the system properties say. */
final class LeakSearch {
  private static final int LISTED_SEEDS = 12;

  /** Plays a history on a new node, and returns its findings by kind. */
  interface Player {
    Map<String, String> play(long seed, Set<Integer> skipped) throws Exception;
  }

  private final Player player;
  private final Map<String, List<Long>> seeds = new TreeMap<>();
  private final Map<String, String> examples = new TreeMap<>();

  LeakSearch(Player player) {
    this.player = player;
  }

  /** Fails with the seeds and the shortest history of each kind of finding. */
  void run(long usualFirst, long usualCount) throws Exception {
    long first = Long.getLong("dchat.leaks.first", usualFirst);
    long end = first + Long.getLong("dchat.leaks.seeds", usualCount);
    boolean keepsGoing = Boolean.getBoolean("dchat.leaks.keep-going");
    Duration before = processorTime();
    long seed = first;
    for (; seed < end && (keepsGoing || seeds.isEmpty()); seed++) {
      for (var finding : player.play(seed, Set.of()).entrySet()) {
        add(seed, finding.getKey(), finding.getValue());
      }
    }
    System.out.printf(
        "seeds %d to %d took %d ms of processor time%n",
        first, seed - 1, processorTime().minus(before).toMillis());
    if (!seeds.isEmpty()) {
      throw new AssertionError(report());
    }
  }

  private static Duration processorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private void add(long seed, String kind, String history) throws Exception {
    boolean isNew = !seeds.containsKey(kind);
    seeds.computeIfAbsent(kind, key -> new ArrayList<>()).add(seed);
    String wanted = System.getProperty("dchat.leaks.shorten");
    boolean shortens = isNew && wanted != null && Pattern.compile(wanted).matcher(kind).find();
    examples.merge(
        kind,
        "-Ddchat.leaks.first=%d -Ddchat.leaks.seeds=1%n%s"
            .formatted(seed, shortens ? shortened(seed, kind, history) : history),
        (one, other) -> one.length() <= other.length() ? one : other);
  }

  /** Leaves out ever smaller runs of steps, as long as the finding stays. */
  private String shortened(long seed, String kind, String history) throws Exception {
    Set<Integer> skipped = new HashSet<>();
    String shortest = history;
    for (int size = 16; size >= 1; size /= 2) {
      List<Integer> left =
          IntStream.rangeClosed(1, LeakRun.STEPS)
              .filter(s -> !skipped.contains(s))
              .boxed()
              .toList();
      for (int to = left.size(); to > 0; to -= size) {
        Set<Integer> fewer = new HashSet<>(skipped);
        fewer.addAll(left.subList(Math.max(0, to - size), to));
        String found = player.play(seed, fewer).get(kind);
        if (found != null) {
          skipped.addAll(fewer);
          shortest = found;
        }
      }
    }
    return shortest;
  }

  private String report() {
    var text = new StringBuilder(seeds.size() + " kinds of findings\n");
    seeds.forEach(
        (kind, found) ->
            text.append(
                "%s: %d seeds, %s%n"
                    .formatted(kind, found.size(), found.stream().limit(LISTED_SEEDS).toList())));
    examples.forEach((kind, example) -> text.append("%n--- %s%n%s%n".formatted(kind, example)));
    return text.toString();
  }
}
