package dchat.client.tui;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.text.PlainFormat;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Link;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Request;
import dchat.client.tui.outbox.Review;
import dchat.client.tui.text.Row;
import dchat.client.tui.view.ListPage;
import dchat.client.tui.view.StatusLine;
import dchat.client.tui.view.ThreadRows;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.Viewport;
import java.io.PrintWriter;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints what the plain chat shows: events, unread messages, notices and the cluster's state. */
final class PlainOutput {
  private static final int RECENT_LINES = 20;
  private static final int COLUMNS = 80;

  /** How many printed messages are remembered, so that they aren't printed again. */
  private static final int MOST_REMEMBERED = 10_000;

  private final PrintWriter out;
  private final Timeline timeline;

  /** Only for people, because scripts expect each line to begin with its time. */
  private final boolean marksMentions;

  private final Set<Line> printedNotes = Collections.newSetFromMap(new IdentityHashMap<>());
  private final SequencedSet<Long> printedLines = new LinkedHashSet<>();
  private final SequencedSet<Long> printedInThread = new LinkedHashSet<>();

  /** Conversations whose next page only replaces messages after an erasure. */
  private final Set<ConversationId> reloading = new HashSet<>();

  private String externals = "";
  private Link.Health health = Link.Health.CONNECTING;
  private OptionalLong lastChosen = OptionalLong.empty();
  private boolean announcesUnread;
  private Optional<String> thread = Optional.empty();
  private boolean alsoInRoom;

  PlainOutput(PrintWriter out, Timeline timeline, boolean marksMentions) {
    this.marksMentions = marksMentions;
    this.out = out;
    this.timeline = timeline;
  }

  /** Prints what a message brings, before it is applied to {@code model}. */
  void print(Model model, Msg msg) {
    switch (msg) {
      case Msg.Streamed(StreamEvent.Snapshot snapshot) -> {
        int skip = Math.max(0, snapshot.lines().size() - RECENT_LINES);
        snapshot.lines().stream()
            .filter(e -> e.index() > model.chat().lastIndex())
            .skip(skip)
            .forEach(this::print);
        announcesUnread = snapshot.unread().isPresent();
        reloading.clear();
      }
      case Msg.Streamed(StreamEvent.Erased erased) ->
          model.chat().ids().stream()
              .filter(
                  id -> model.chat().room(id).messages().anyMatch(m -> erased.affects(m.index())))
              .forEach(reloading::add);
      case Msg.Replied(
              Request.Page(ConversationId conversation, Part part, OptionalLong _),
              Outcome.Done<?>(MessagePage page),
              var _)
          when !reloading.remove(conversation)
              && isUnlisted(model, conversation)
              && (part instanceof Part.Newest || part instanceof Part.Before) ->
          page.lines().stream()
              .skip(Math.max(0, page.lines().size() - RECENT_LINES))
              .forEach(line -> printWithSummary(model, line));
      case Msg.Streamed(StreamEvent.Happened(ChatEvent event)) -> print(event);

      case Msg.Answered(String _, Outcome.Rejected(String _, String detail)) ->
          out.println("!! rejected: " + detail);
      case Msg.Replied(Request.Reach _, Outcome.Rejected<?> refusal, var _)
          when model.outbox().pending().stream().anyMatch(p -> p.review() == Review.RUNNING) ->
          out.println("!! rejected: " + refusal.detail());
      case Msg.Streamed(StreamEvent.OtherChat _) -> printedLines.clear();
      default -> {}
    }
  }

  private void print(ChatEvent event) {
    out.println(
        (marksMentions && event.cause().filter(cause -> cause != Cause.THREAD).isPresent()
                ? "* "
                : "")
            + PlainFormat.line(event));
    for (SequencedSet<Long> printed : List.of(printedLines, printedInThread)) {
      printed.add(event.index());
      if (printed.size() > MOST_REMEMBERED) {
        printed.removeFirst();
      }
    }
  }

  /**
   * Returns whether neither the snapshot nor {@link #printUnread} has a conversation's messages.
   */
  private static boolean isUnlisted(Model model, ConversationId id) {
    if (!model.chat().has(id)) {
      return id.isDirect();
    }
    Conversation room = model.chat().room(id);
    return room.main().newSince().isEmpty()
        && (id.isDirect() || room.isArchived() || !room.isJoined());
  }

  /**
   * Prints the messages that a screen would show after going to unread ones or to a chosen one,
   * because these count as read.
   */
  void printUnread(Model model) {
    PlaceState room = model.chat().shown();
    boolean inThread = model.chat().place().isThread();
    SequencedSet<Long> printed = inThread ? printedInThread : printedLines;
    OptionalLong chosen = model.pane().chosen();
    if (chosen.isPresent()
        && !chosen.equals(lastChosen)
        && !printed.isEmpty()
        && printed.getLast() != chosen.getAsLong()) {
      // The reader has asked for this message, so it is printed even for the second time.
      printed.remove(chosen.getAsLong());
    }
    lastChosen = chosen;
    boolean hasJumped =
        room.newSince().isPresent() || model.pane().anchor().isPresent() || chosen.isPresent();
    // Nobody can scroll here, so a thread is printed as far as it is loaded.
    boolean isLoaded = inThread && room.isCounted() && !room.loaded().isJumping();
    List<Line> shown =
        hasJumped ? Viewport.of(timeline, model).shown() : isLoaded ? room.lines() : List.of();
    List<Line> lines =
        shown.stream()
            .filter(line -> line.isSaid() && line.index() <= model.chat().lastIndex())
            .filter(line -> !printed.contains(line.index()))
            .toList();
    lines.forEach(line -> printWithSummary(model, event(model.chat().current(), line)));
    if (!lines.isEmpty() && room.reading().hasNews()) {
      out.println("-- /more shows the next unread messages; /read skips them");
    }
    if (announcesUnread && !model.listing().summary().isEmpty()) {
      out.println(
          "-- unread: "
              + model.listing().summary()
              + (model.listing().threads().isEmpty() ? "" : "; /threads lists the threads")
              + (model.hasOwnRooms() && model.listing().mentions() > 0
                  ? "; /activity lists the mentions"
                  : ""));
    }
    announcesUnread = false;
  }

  /**
   * Prints an earlier message. Its replies aren't printed with it, so a line says how to get them.
   */
  private void printWithSummary(Model model, ChatEvent event) {
    print(event);
    if (marksMentions && !model.chat().place().isThread() && event.summary().isPresent()) {
      Line root = Line.of(event);
      String summary =
          text(
              new Row(
                  ThreadRows.summary(
                      timeline, model, root, root.details().is(MessageDetails.NEW_REPLIES))));
      if (!summary.isEmpty()) {
        out.println("-- " + summary + "; /thread " + root.index() + " opens the thread");
      }
    }
  }

  /** Says where the next lines go, when the reader has entered or left a thread. */
  void printPlace(Model model) {
    Place place = model.chat().place();
    Optional<Line> root = model.chat().find(place).flatMap(PlaceState::root);
    String label = place.conversation().label();
    boolean isLoading = place.isThread() && root.isEmpty() && model.chat().shown().loaded().older();
    if (!place.thread().equals(thread) && !isLoading) {
      thread = place.thread();
      out.println(
          !place.isThread()
              ? "-- back in " + label
              : "-- in the thread"
                  + root.map(line -> " of message " + line.index()).orElse("")
                  + " in "
                  + label
                  + "; your lines are replies until /close");
      // The reader has asked for the thread, so its messages are printed even for the second time.
      printedInThread.clear();
      root.ifPresent(line -> print(event(place.conversation(), line)));
    }
    if (model.pane().alsoInRoom() != alsoInRoom) {
      alsoInRoom = model.pane().alsoInRoom();
      if (place.isThread()) {
        out.println(
            "-- the next reply "
                + (alsoInRoom ? "is also sent to " + label : "stays in the thread"));
      }
    }
  }

  /** Prints a page whose content has arrived, and returns how reading it has ended. */
  Optional<Outcome<?>> printPage(Model model) {
    return switch (model.pane().mode()) {
      case Mode.Choosing list when list.outcome().isPresent() -> {
        ListPage.plain(timeline, model, list, COLUMNS).rows().forEach(this::printRow);
        yield Optional.of(list.outcome().get());
      }
      case Mode.Preview page -> {
        page.text().ifPresent(text -> text.lines().forEach(out::println));
        yield page.text().map(Outcome.Done::new);
      }
      default -> Optional.empty();
    };
  }

  private static ChatEvent event(ConversationId conversation, Line line) {
    ChatEvent.Standing standing = line.standing();
    return new ChatEvent(
        line.index(),
        ChatEvent.Type.CHAT,
        line.user(),
        line.text(),
        conversation,
        line.id(),
        line.at(),
        standing,
        line.details());
  }

  /** Prints the new notices, and returns whether one of them is an error. */
  boolean printNotes(Model model) {
    boolean hasError = false;
    for (Line line : model.chat().shown().lines()) {
      if (line.isLocal() && printedNotes.add(line)) {
        out.println("-- " + line.text());
        hasError |= line.kind() == Line.Kind.ERROR;
      }
    }
    return hasError;
  }

  /** Names the external people when their conversation is opened, and when they change. */
  void printExternals(Model model) {
    String names =
        model.chat().displayNames().describeExternals(model.chat().currentRoom(), model.me());
    String now = "-- [" + model.chat().current().label() + "] external: " + names;
    if (!names.isEmpty() && !now.equals(externals)) {
      out.println(now);
    }
    externals = now;
  }

  void printHealth(Model model) {
    if (model.link().health() != health) {
      health = model.link().health();
      out.println(
          "-- [" + model.chat().current().label() + "] " + StatusLine.cluster(model, false));
    }
  }

  void printRow(Row row) {
    out.println(text(row));
  }

  private static String text(Row row) {
    return row.spans().stream().map(Row.Span::text).collect(Collectors.joining()).stripTrailing();
  }
}
