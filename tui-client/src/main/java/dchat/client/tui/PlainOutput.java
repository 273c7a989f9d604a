package dchat.client.tui;

import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.text.PlainFormat;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Link;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.text.Row;
import dchat.client.tui.view.StatusLine;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.Viewport;
import java.io.PrintWriter;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;

/** Prints what the plain chat shows: events, unread messages, notices and the cluster's state. */
final class PlainOutput {
  private static final int RECENT_LINES = 20;

  /** How many printed messages are remembered, so that they aren't printed again. */
  private static final int MOST_REMEMBERED = 10_000;

  private final PrintWriter out;
  private final Timeline timeline;

  /** Only for people, because scripts expect each line to begin with its time. */
  private final boolean marksMentions;

  private final Set<Line> printedNotes = Collections.newSetFromMap(new IdentityHashMap<>());
  private final SequencedSet<Long> printedLines = new LinkedHashSet<>();
  private Link.Health health = Link.Health.CONNECTING;
  private Mode lastMode = new Mode.Typing();
  private boolean announcesUnread;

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
      }
      case Msg.PartCame(ConversationId conversation, Part part, Outcome.Done(MessagePage page))
          when isUnlisted(model, conversation)
              && (part instanceof Part.Newest || part instanceof Part.Before) ->
          page.lines().stream()
              .skip(Math.max(0, page.lines().size() - RECENT_LINES))
              .forEach(this::print);
      case Msg.Streamed(StreamEvent.Happened(ChatEvent event)) -> print(event);
      case Msg.MessageFound(Outcome.Done(ChatEvent message)) -> print(message);
      case Msg.Answered(String id, Outcome.Rejected(String code, String detail)) ->
          out.println("!! rejected: " + detail);
      case Msg.Streamed(StreamEvent.OtherChat other) -> printedLines.clear();
      default -> {}
    }
  }

  private void print(ChatEvent event) {
    out.println((marksMentions && event.cause().isPresent() ? "* " : "") + PlainFormat.line(event));
    printedLines.add(event.index());
    if (printedLines.size() > MOST_REMEMBERED) {
      printedLines.removeFirst();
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
    return room.newSince().isEmpty() && (id.isDirect() || room.isArchived() || !room.isJoined());
  }

  /**
   * Prints the messages that a screen would show after going to unread ones or to a chosen one,
   * because these count as read.
   */
  void printUnread(Model model) {
    Conversation room = model.chat().currentRoom();
    Mode mode = model.pane().mode();
    if (mode instanceof Mode.Picking(long index)
        && !mode.equals(lastMode)
        && !printedLines.isEmpty()
        && printedLines.getLast() != index) {
      // The reader has asked for this message, so it is printed even for the second time.
      printedLines.remove(index);
    }
    lastMode = mode;
    boolean hasJumped =
        room.newSince().isPresent()
            || model.pane().scroll().back() > 0
            || mode instanceof Mode.Picking;
    List<Line> lines =
        hasJumped
            ? Viewport.of(timeline, model).shown().stream()
                .filter(line -> line.isSaid() && line.index() <= model.chat().lastIndex())
                .filter(line -> !printedLines.contains(line.index()))
                .toList()
            : List.of();
    lines.forEach(line -> print(event(room.id(), line)));
    if (!lines.isEmpty() && room.reading().hasNews()) {
      out.println("-- /more shows the next unread messages; /read skips them");
    }
    if (announcesUnread && !model.listing().unread().isEmpty()) {
      out.println(
          "-- unread: "
              + model.listing().summary()
              + (model.hasOwnRooms() && model.listing().mentions() > 0
                  ? "; /activity lists the mentions"
                  : ""));
    }
    announcesUnread = false;
  }

  private static ChatEvent event(ConversationId conversation, Line line) {
    ChatEvent.Standing standing =
        switch (line.kind()) {
          case CHAT_OF_GUEST -> ChatEvent.Standing.GUEST;
          case CHAT_OF_GONE -> ChatEvent.Standing.GONE;
          default -> ChatEvent.Standing.MEMBER;
        };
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
    for (Line line : model.chat().currentRoom().lines()) {
      if (line.isLocal() && printedNotes.add(line)) {
        out.println("-- " + line.text());
        hasError |= line.kind() == Line.Kind.ERROR;
      }
    }
    return hasError;
  }

  void printHealth(Model model) {
    if (model.link().health() != health) {
      health = model.link().health();
      out.println(
          "-- [" + model.chat().current().label() + "] " + StatusLine.cluster(model, false));
    }
  }

  void printRow(Row row) {
    StringBuilder text = new StringBuilder();
    row.spans().forEach(span -> text.append(span.text()));
    out.println(text.toString().stripTrailing());
  }
}
