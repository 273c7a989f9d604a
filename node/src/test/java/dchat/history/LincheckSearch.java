package dchat.history;

import static java.util.stream.Collectors.groupingBy;

import dchat.history.Content.Line;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionResult;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.kotlinx.lincheck.execution.HBClock;
import org.jetbrains.kotlinx.lincheck.execution.ResultWithClock;
import org.jetbrains.kotlinx.lincheck.util.ValueResult;
import org.jetbrains.lincheck.datastructures.verifier.LinearizabilityVerifier;

/**
 * Lets Lincheck's verifier search for a valid order of one room's operations. It shares no rule
 * with {@link HistoryChecker}, and expects every read to be linearizable.
 */
public final class LincheckSearch {

  /** The sequential specification. A write returns whether its index is the highest so far. */
  public static final class Model {
    private List<String> values = List.of();
    private long lastIndex;

    public boolean append(String value, long index) {
      List<String> longer = new ArrayList<>(values);
      longer.add(value);
      values = List.copyOf(longer);
      return advanceTo(index);
    }

    public boolean replace(String value, long index) {
      values = List.of(value);
      return advanceTo(index);
    }

    public String read() {
      return values.toString();
    }

    private boolean advanceTo(long index) {
      boolean rises = index == UNKNOWN_INDEX || index > lastIndex;
      lastIndex = Math.max(lastIndex, index);
      return rises;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Model model
          && model.values.equals(values)
          && model.lastIndex == lastIndex;
    }

    @Override
    public int hashCode() {
      return values.hashCode();
    }
  }

  private static final long UNKNOWN_INDEX = 0;

  private LincheckSearch() {}

  static boolean isLinearizable(List<Event> events) throws NoSuchMethodException {
    List<List<Operation>> threads = threads(events);
    if (threads.isEmpty()) {
      return true;
    }
    List<List<Actor>> calls = new ArrayList<>();
    List<List<ResultWithClock>> results = new ArrayList<>();
    for (List<Operation> thread : threads) {
      calls.add(new ArrayList<>());
      results.add(new ArrayList<>());
      for (Operation operation : thread) {
        Object result = operation.isRead() ? values(operation).toString() : true;
        calls.getLast().add(call(operation));
        results
            .getLast()
            .add(new ResultWithClock(new ValueResult(result), clock(operation, threads)));
      }
    }
    return new LinearizabilityVerifier(Model.class)
        .verifyResults(
            new ExecutionScenario(List.of(), calls, List.of(), null),
            new ExecutionResult(List.of(), results, List.of()));
  }

  /**
   * Returns the successful operations of each client. A write with an unknown outcome never ends,
   * so it gets a separate thread. If no read returned it, it could come last, and is left out.
   */
  private static List<List<Operation>> threads(List<Event> events) {
    Anomalies malformed = new Anomalies();
    Operations operations = Operations.of(events, malformed);
    if (!malformed.isEmpty()) {
      throw new IllegalArgumentException(malformed.verdict().toString());
    }
    List<Operation> all = new ArrayList<>(operations.reads());
    all.addAll(operations.writes().values());
    all.sort((one, other) -> Integer.compare(one.begun(), other.begun()));
    List<List<Operation>> threads =
        new ArrayList<>(
            all.stream()
                .filter(Operation::isOk)
                .collect(groupingBy(operation -> operation.invoke().process()))
                .values());
    for (Operation write : operations.writes().values()) {
      boolean wasRead =
          operations.reads().stream().anyMatch(read -> values(read).contains(write.value()));
      if (!write.isOk() && !write.isFailed() && wasRead) {
        threads.add(List.of(write));
      }
    }
    return threads;
  }

  private static Actor call(Operation operation) throws NoSuchMethodException {
    if (operation.isRead()) {
      return new Actor(Model.class.getMethod("read"), List.of());
    }
    String method = operation.invoke().function() == Event.Function.APPEND ? "append" : "replace";
    long index = operation.isOk() ? operation.response().index() : UNKNOWN_INDEX;
    return new Actor(
        Model.class.getMethod(method, String.class, long.class), List.of(operation.value(), index));
  }

  /** Returns how many operations of each thread had ended when this one began. */
  private static HBClock clock(Operation operation, List<List<Operation>> threads) {
    int[] ended = new int[threads.size()];
    for (int i = 0; i < ended.length; i++) {
      for (Operation other : threads.get(i)) {
        if (other.isOk() && other.ended() < operation.begun()) {
          ended[i]++;
        }
      }
    }
    return new HBClock(ended);
  }

  private static List<String> values(Operation read) {
    return read.lines().stream().map(Line::value).toList();
  }
}
