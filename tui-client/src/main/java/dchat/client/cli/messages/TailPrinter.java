package dchat.client.cli.messages;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.PastEvents.Wanted;
import dchat.client.api.events.Records;
import dchat.client.cli.common.Answers;
import dchat.client.text.PlainFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Selects and prints the events of {@code dchat tail}. */
final class TailPrinter implements Records {
  static final int RECENT_LINES = 10;

  private final CommandSpec spec;
  private final ClusterClient client;
  private final Optional<ConversationId> conversation;
  private final Optional<RoomTracker> room;
  private final Optional<ThreadTracker> thread;
  private final boolean direct;
  private final boolean json;
  private final Runnable onClosed;
  private long last;
  private boolean mentionedDirect;

  /**
   * @param conversation the only conversation to print
   * @param thread the only thread of that conversation to print
   * @param direct whether to print direct messages if no conversation is given
   * @param onClosed called when nobody reads the output any more
   */
  TailPrinter(
      CommandSpec spec,
      ClusterClient client,
      Optional<ConversationId> conversation,
      Optional<ThreadTracker> thread,
      boolean direct,
      boolean json,
      Runnable onClosed) {
    this.spec = spec;
    this.client = client;
    this.conversation = conversation;
    this.room =
        conversation
            .filter(only -> !only.isDirect())
            .map(only -> new RoomTracker(client, only.name()));
    this.thread = thread;
    this.direct = direct;
    this.json = json;
    this.onClosed = onClosed;
  }

  /** Prepares for the events after an index, and returns which to request. */
  Outcome<Wanted> startAfter(long index) throws IOException, InterruptedException {
    Optional<Wanted> part = thread.map(only -> new Wanted.InThread(only.rootIndex()));
    return room.isPresent()
        ? room.get().startAfter(index, part)
        : new Outcome.Done<>(
            part.or(() -> conversation.map(Wanted.In::new)).orElse(new Wanted.All()));
  }

  /** A snapshot may lack the messages of a quiet room, so a single conversation is read itself. */
  @Override
  public void past(List<JsonNode> lines) {
    room.ifPresent(RoomTracker::startAtPresent);
    if (thread.isPresent()) {
      printNewest(thread.get(), lines);
      return;
    }
    List<JsonNode> recent =
        newest().orElseGet(() -> lines.stream().filter(this::isWanted).toList());
    recent.stream().skip(Math.max(0, recent.size() - RECENT_LINES)).forEach(this::print);
  }

  private void printNewest(ThreadTracker only, List<JsonNode> lines) {
    if (only.catchUp() instanceof Outcome.Failed<?> failed) {
      Answers.complain(spec, "can't read the newest replies: " + failed.detail());
    }
    only.newest().forEach(this::print);
    // The node that sent the thread may be behind the one that sent the snapshot.
    lines.stream().filter(this::isWanted).forEach(this::print);
  }

  @Override
  public void happened(JsonNode event) {
    if (isWanted(event)) {
      print(event);
    } else if (conversation.isEmpty() && !mentionedDirect) {
      mentionedDirect = true;
      Answers.complain(spec, "direct messages are left out; add --direct to print them");
    }
  }

  /** Forgets what was printed, because the indexes of another chat follow. */
  void startOver() {
    last = 0;
  }

  /** Explains the silence of a room that is misspelt or private. It may still appear later. */
  void warnIfUnreadable() {
    newest();
  }

  private Optional<List<JsonNode>> newest() {
    Optional<Outcome<List<JsonNode>>> page =
        room.map(RoomTracker::id)
            .or(() -> conversation)
            .map(only -> client.library().newest(only, RECENT_LINES));
    if (page.orElse(null) instanceof Outcome.Rejected<?> rejected) {
      Answers.complain(spec, rejected.detail());
    }
    return page.flatMap(Outcome::answer);
  }

  private boolean isWanted(JsonNode event) {
    return isInConversation(event) && thread.map(only -> only.accept(event)).orElse(true);
  }

  private boolean isInConversation(JsonNode event) {
    if (event.has("room")) {
      return conversation.isEmpty() || room.isPresent() && room.get().accept(event);
    }
    if (conversation.orElse(null) instanceof ConversationId.Direct wanted) {
      String reader = client.session().map(Session::name).orElse("");
      String everybody = event.path("from").asText() + "," + event.path("to").asText();
      return ConversationId.direct(everybody)
          .seenBy(reader)
          .name()
          .equalsIgnoreCase(wanted.seenBy(reader).name());
    }
    return conversation.isEmpty() && direct;
  }

  private void print(JsonNode event) {
    long index = event.path("index").asLong();
    if (index <= last) {
      return;
    }
    last = index;
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      out.println(event);
    } else {
      client.event(event).map(PlainFormat::line).ifPresent(out::println);
    }
    if (out.checkError()) {
      onClosed.run();
    }
  }
}
