package dchat.history;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jetbrains.lincheck.jvm.agent.InstrumentationMode;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;

/**
 * Runs {@link LincheckSearch} on each room of a history. It uses a separate JVM, because Lincheck
 * attaches an agent, and its search can't be interrupted.
 */
public final class LincheckJudge {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private LincheckJudge() {}

  /**
   * Returns whether each room's history is linearizable.
   *
   * @param scratch an existing folder for temporary files
   */
  public static Map<String, Boolean> judge(List<Event> events, Path scratch)
      throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory(scratch, "lincheck");
    Path history = folder.resolve("history.jsonl");
    Path verdicts = folder.resolve("verdicts");
    Path errors = folder.resolve("errors");
    Files.write(history, events.stream().map(HistoryLines::write).toList());
    Process search =
        new ProcessBuilder(command(history))
            .redirectOutput(verdicts.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      if (!search.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new AssertionError(
            "Lincheck found no valid order in time. Its last line: "
                + Files.readAllLines(verdicts).stream().reduce("", (earlier, later) -> later));
      }
    } finally {
      search.destroyForcibly();
    }
    if (search.exitValue() != 0) {
      throw new AssertionError("Lincheck failed: " + Files.readString(errors));
    }
    Map<String, Boolean> byRoom = new TreeMap<>();
    for (String line : Files.readAllLines(verdicts)) {
      String[] fields = line.split("\t");
      byRoom.put(fields[0], Boolean.parseBoolean(fields[1]));
    }
    if (!byRoom.keySet().equals(byRoom(events).keySet())) {
      throw new AssertionError("Lincheck judged only " + byRoom.keySet());
    }
    return byRoom;
  }

  private static List<String> command(Path history) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:+UseSerialGC",
        "-XX:+EnableDynamicAgentLoading",
        "-Djdk.attach.allowAttachSelf=true",
        "-cp",
        System.getProperty("java.class.path"),
        LincheckJudge.class.getName(),
        history.toString());
  }

  static Map<String, List<Event>> byRoom(List<Event> events) {
    return events.stream().collect(groupingBy(Event::room, TreeMap::new, toList()));
  }

  /** Prints each room of a history file, and then its verdict. */
  public static void main(String[] arguments) throws NoSuchMethodException {
    // The verifier needs the agent, which Lincheck's own test runner would install.
    LincheckInstrumentation.INSTANCE.attachJavaAgentDynamically(null);
    LincheckInstrumentation.INSTANCE.install(InstrumentationMode.STRESS);
    for (var room : byRoom(HistoryLines.read(Path.of(arguments[0]))).entrySet()) {
      System.out.print(room.getKey() + "\t");
      System.out.flush();
      System.out.println(LincheckSearch.isLinearizable(room.getValue()));
    }
  }
}
