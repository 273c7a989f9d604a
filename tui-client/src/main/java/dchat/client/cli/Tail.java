package dchat.client.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.Download;
import dchat.client.api.EventStream;
import dchat.client.api.Records;
import dchat.client.api.StreamEvent;
import dchat.client.api.Talk;
import dchat.client.tui.text.PlainFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prints committed events, each once and in order, and continues with new ones. */
@Command(
    name = "tail",
    description = "Print messages as they are committed.",
    footer = {
      "",
      "Without --after or --all, starts with the last few messages.",
      "With -o json, each line is one event of the API.",
      "",
      "Examples:",
      "  dchat tail --room ops",
      "  dchat tail --all --no-follow -o json | jq -r .text"
    })
final class Tail implements Callable<Integer> {
  private static final int RECENT_LINES = 10;
  private static final int FLUSH_EVERY = 256;

  @Spec private CommandSpec spec;
  @Mixin private NodesOption nodes;

  @Mixin private OutputOption output;

  @Option(names = "--room", paramLabel = "ROOM", description = "Only events in this room.")
  private Optional<String> room = Optional.empty();

  @ArgGroup private From from = new From();

  @Option(names = "--no-follow", description = "Stop after the newest event.")
  private boolean noFollow;

  /** Where to start. */
  static final class From {
    @Option(
        names = "--after",
        paramLabel = "INDEX",
        description = "Start with the first event after this log index.")
    private Optional<Long> after = Optional.empty();

    @Option(names = "--all", description = "Start with the very first event.")
    private boolean all;
  }

  private final CountDownLatch readerGone = new CountDownLatch(1);

  /** The newest events of the history, if only these are printed. */
  private final Deque<JsonNode> recent = new ArrayDeque<>();

  private PrintWriter out;
  private boolean onlyRecent;
  private long printed;
  private long last;
  private volatile boolean refused;

  @Override
  public Integer call() throws IOException, InterruptedException {
    out = spec.commandLine().getOut();
    if (from.after.filter(index -> index < 0).isPresent()) {
      throw new ParameterException(spec.commandLine(), "--after must be 0 or more");
    }
    Optional<Long> start = from.all ? Optional.of(0L) : from.after;
    try (ClusterClient client = nodes.connectAsUser(Optional.empty(), Optional.empty())) {
      if (start.isPresent() || noFollow) {
        last = start.orElse(0L);
        onlyRecent = start.isEmpty();
        int code = catchUp(client);
        if (code != ExitCode.OK) {
          return code;
        }
        recent.forEach(this::print);
        if (noFollow) {
          out.flush();
          return ExitCode.OK;
        }
      }
      follow(client, start.isPresent() ? OptionalLong.of(last) : OptionalLong.empty());
      return refused ? ExitCode.REJECTED : ExitCode.OK;
    }
  }

  /** Reads the history, and returns the exit code. */
  private int catchUp(ClusterClient client) throws IOException, InterruptedException {
    try {
      return switch (client.downloads().history(() -> last, this::printHistory)) {
        case Download.Whole whole -> ExitCode.OK;
        case Download.Refused refusal ->
            Answers.fail(spec, "refused: " + refusal.detail(), ExitCode.REJECTED);
        case Download.Failed failed ->
            Answers.fail(spec, "can't read the history: " + failed.detail(), ExitCode.NO_LEADER);
      };
    } catch (ClosedPipe e) {
      return ExitCode.OK;
    }
  }

  @SuppressWarnings("try") // The stream only has to stay open.
  private void follow(ClusterClient client, OptionalLong after) throws InterruptedException {
    if (out.checkError()) {
      return;
    }
    Optional<Process> watch = PipeWatch.start(readerGone::countDown);
    try (EventStream stream = client.events(after, new Printer(), this::onStream)) {
      readerGone.await();
    } finally {
      watch.ifPresent(Process::destroy);
    }
  }

  private void onStream(StreamEvent event) {
    switch (event) {
      case StreamEvent.Snapshot snapshot -> last = Math.max(last, snapshot.cursor());
      case StreamEvent.SessionOver over -> {
        Answers.refused(spec, over.code(), over.detail());
        refused = true;
        readerGone.countDown();
      }
      case StreamEvent.Offline offline -> Answers.complain(spec, "no node answers, retrying");
      case StreamEvent.OtherChat o -> {
        Answers.complain(spec, "there is a different chat at this address now");
        last = 0;
      }
      default -> {}
    }
    if (out.checkError()) {
      readerGone.countDown();
    }
  }

  /** Prints what comes from the stream. */
  private final class Printer implements Records {
    @Override
    public void past(List<JsonNode> lines) {
      List<JsonNode> wanted = lines.stream().filter(Tail.this::isWanted).toList();
      int skipped = last == 0 ? Math.max(0, wanted.size() - RECENT_LINES) : 0;
      wanted.stream().skip(skipped).filter(e -> index(e) > last).forEach(Tail.this::print);
    }

    @Override
    public void happened(JsonNode event) {
      print(event);
      if (out.checkError()) {
        readerGone.countDown();
      }
    }
  }

  private static long index(JsonNode event) {
    return event.path("index").asLong();
  }

  private boolean isWanted(JsonNode event) {
    return room.isEmpty() || Talk.ofLabel(room.get()).equals(event.path("room").asText());
  }

  private void print(JsonNode event) {
    last = Math.max(last, index(event));
    if (!isWanted(event)) {
      return;
    }
    if (output.isJson()) {
      out.println(event);
    } else {
      ClusterClient.event(event).map(PlainFormat::line).ifPresent(out::println);
    }
  }

  /**
   * Prints an event of the history. From time to time checks whether the output is still being
   * read, because the history may be long.
   */
  private void printHistory(JsonNode event) {
    if (onlyRecent) {
      keepRecent(event);
      return;
    }
    print(event);
    if (++printed % FLUSH_EVERY == 0 && out.checkError()) {
      throw new ClosedPipe();
    }
  }

  private void keepRecent(JsonNode event) {
    last = Math.max(last, index(event));
    if (isWanted(event)) {
      recent.add(event);
      if (recent.size() > RECENT_LINES) {
        recent.removeFirst();
      }
    }
  }

  /** The reader of the output has ended. Ends the program without an error. */
  private static final class ClosedPipe extends RuntimeException {
    ClosedPipe() {
      super(null, null, false, false);
    }
  }
}
