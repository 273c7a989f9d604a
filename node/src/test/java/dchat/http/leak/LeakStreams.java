package dchat.http.leak;

import dchat.chat.event.EventFeed.Batch;
import dchat.chat.event.StreamScope;
import dchat.http.leak.LeakModel.Message;
import dchat.http.leak.LeakModel.Text;
import dchat.http.leak.LeakModel.Way;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.pekko.util.ByteString;

/**
 * Reads event streams after each step. It takes their frames from the node's feed, because over
 * HTTP nobody knows when a live stream has sent everything.
 */
final class LeakStreams {
  private static final int BATCH = 64;
  private static final int LIVE = 3;

  private final LeakRun run;
  private final List<Stream> live = new ArrayList<>();
  private long checkedAt;

  private final class Stream {
    private final String reader;
    private final boolean isComplete;
    private final StreamScope scope;

    /**
     * What a faster reader could have got since this one has last read. An open stream may send an
     * event as it was, followed by its change, unless its text was erased.
     */
    private final Set<Text> missed = new HashSet<>();

    private long cursor;

    Stream(String reader, boolean isComplete, long cursor) {
      this.reader = reader;
      this.isComplete = isComplete || reader.equals(LeakModel.GUEST);
      this.cursor = cursor;
      if (reader.equals(LeakModel.GUEST)) {
        scope = StreamScope.all(OptionalLong.empty());
      } else if (isComplete) {
        scope = StreamScope.all(OptionalLong.of(run.node.account(reader)));
      } else {
        scope = StreamScope.joined(run.node.account(reader), List.of(LeakCommands.BUSY_ROOM));
      }
    }

    void noteReadable() {
      run.model.texts.values().stream()
          .filter(text -> run.model.reads(reader, text))
          .forEach(missed::add);
    }

    void read(String exit) {
      // The route would refuse this reader.
      if (!run.model.isLetIn(reader)) {
        return;
      }
      long after = cursor;
      var frames = new StringBuilder();
      Batch<ByteString> batch;
      do {
        batch = run.node.fixture().feed.poll(cursor, BATCH, scope).join();
        batch.frames().forEach(frame -> frames.append(frame.utf8String()));
        cursor = batch.cursor();
      } while (!batch.frames().isEmpty());
      String sent = frames.toString();
      for (Text text : missed) {
        if (!text.isErased && !run.model.reads(reader, text)) {
          sent = sent.replace(text.marker, "...");
        }
      }
      missed.clear();
      noteReadable();
      run.findings.check(
          exit,
          Way.ORDINARY,
          reader,
          "events after " + after + (isComplete ? "" : " with scope=joined"),
          sent,
          isComplete ? owed(run.model, reader, after) : List.of());
    }
  }

  LeakStreams(LeakRun run) {
    this.run = run;
    List<String> left = new ArrayList<>(LeakModel.PEOPLE);
    if (run.hasLimits()) {
      LeakLimitCommands.CANDIDATES.forEach(
          name -> live.add(new Stream(name, !"ann".equals(name), 0)));
    }
    while (live.size() < LIVE) {
      live.add(new Stream(left.remove(run.dice().below(left.size())), true, 0));
    }
  }

  /** Returns what a stream of all rooms must contain. */
  static List<Text> owed(LeakModel model, String reader, long after) {
    return model.messages.stream()
        .filter(message -> message.witnesses.contains(reader))
        .filter(message -> message.index > after || message.editIndex > after)
        .map(Message::text)
        .toList();
  }

  /** Live streams lag behind now and then, as those of slow clients do. */
  void check(LeakDice dice) {
    if (checkedAt == run.node.index()) {
      return;
    }
    checkedAt = run.node.index();
    // A stream ends with its session, and is opened again afterwards.
    live.replaceAll(
        old -> run.model.isLetIn(old.reader) ? old : new Stream(old.reader, true, old.cursor));
    live.forEach(Stream::noteReadable);
    // Otherwise the events from before a limit would name other rooms.
    live.stream()
        .filter(any -> dice.percent(70) || run.hasLimits())
        .forEach(stream -> stream.read("a live stream"));
    if (dice.percent(50)) {
      resume(dice);
    }
  }

  void replay(String reader) {
    new Stream(reader, true, 0).read("a resumed stream");
  }

  /** Prefers somebody who has lost a room. */
  private void resume(LeakDice dice) {
    long any = dice.below((int) run.node.index());
    long after = dice.percent(50) ? 0 : any;
    String anybody = dice.of(LeakModel.PEOPLE);
    boolean prefers = dice.percent(50);
    String reader =
        dice.any(LeakModel.ACCOUNTS.stream().filter(one -> prefers && hasLostRoom(one)))
            .orElse(anybody);
    new Stream(reader, dice.percent(80), after).read("a resumed stream");
  }

  private boolean hasLostRoom(String person) {
    return run.model.places.stream()
        .anyMatch(room -> room.insiders.contains(person) && !run.model.enters(person, room));
  }
}
