package dchat.client.tui.view;

import dchat.client.api.ConversationId;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Matches;
import dchat.client.api.messages.Matches.Range;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.tui.model.Choices.Choice;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Entry;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Source;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import dchat.preview.Previews;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rows of each kind of entry in the list. */
final class EntryRows {
  private final Timeline timeline;
  private final Model model;
  private final DisplayNames names;
  private final int width;
  private final int longestRoom;

  /** Only where a command takes the number. */
  private final boolean showsNumbers;

  EntryRows(Timeline timeline, Model model, Mode.Choosing list, int width) {
    this.timeline = timeline;
    this.model = model;
    this.width = width;
    names = model.chat().displayNames();
    showsNumbers =
        !(list.source() instanceof Source.Switcher || list.source() instanceof Source.Forward);
    longestRoom =
        list.loaded().entries().stream()
            .mapToInt(entry -> entry instanceof Entry.Listed(var room) ? room.name().length() : 1)
            .max()
            .orElse(1);
  }

  /** There may be thousands of rooms and people, so they aren't laid out for this. */
  int height(Choice choice) {
    boolean isName =
        choice.entry() instanceof Entry.Chatting || choice.entry() instanceof Entry.Listed;
    return isName ? 1 : of(choice, false).size();
  }

  List<Row> of(Choice choice, boolean isChosen) {
    boolean isUnread = choice.entry().isUnread();
    Tone tone = isChosen ? Tone.SELECTED : isUnread ? Tone.MENTION : Tone.NORMAL;
    String mark = (isUnread ? "*" : " ") + (showsNumbers ? "%2d ".formatted(choice.number()) : " ");
    return switch (choice.entry()) {
      case Entry.Chatting chatting -> List.of(conversation(chatting.id(), mark, tone));
      case Entry.Called(Activity.Item item) -> activity(item, mark, tone);
      case Entry.Followed thread -> thread(thread, mark, tone);
      case Entry.Saved saved -> saved(saved, isChosen);
      case Entry.Listed room -> List.of(room(room, tone));
      case Entry.Found(ChatEvent hit, Optional<Matches> matches) -> found(hit, matches, isChosen);
    };
  }

  private Row conversation(ConversationId id, String mark, Tone tone) {
    Optional<Conversation> known =
        Optional.of(id).filter(model.chat()::has).map(model.chat()::room);
    int badge = known.isPresent() ? model.listing().badge(id) : 0;
    String label = names.label(id, width * 2 / 3);
    String about =
        id.isDirect()
            ? label.equals(id.label()) || id.isGroup() ? "" : id.label()
            : known.map(EntryRows::about).orElse("");
    return beside(
        mark + label + (badge > 0 ? " " + RoomsPane.badge(badge) : "") + " ", tone, about);
  }

  private static String about(Conversation room) {
    return (room.isPrivate() ? "(private) " : room.isJoined() ? "" : "(not joined) ")
        + room.topic();
  }

  private Row room(Entry.Listed listed, Tone tone) {
    RoomCalls.RoomInfo room = listed.room();
    String kind = room.isPrivate() ? "private" : room.isDefault().orElse(true) ? "default" : "";
    String head =
        ("%-6s #%-" + longestRoom + "s %-7s")
            .formatted(listed.isJoined(model.chat()) ? "joined" : "", room.name(), kind);
    return beside(head, tone, room.topic());
  }

  private Row beside(String head, Tone tone, String quiet) {
    String rest = Grapheme.fit(" " + quiet, Math.max(1, width - Grapheme.width(head)));
    return new Row(List.of(new Row.Span(head, tone), new Row.Span(rest, Tone.QUIET)));
  }

  private List<Row> activity(Activity.Item item, String mark, Tone tone) {
    ChatEvent message = item.message();
    // Only members add people, and that event doesn't say so.
    boolean adds = item.cause() == Cause.ADDED && message.standing() == ChatEvent.Standing.GUEST;
    String deed =
        switch (item.cause()) {
          case MENTION -> " mentioned you in ";
          case REPLY -> " replied in ";
          case GROUP -> " mentioned your group in ";
          case HERE -> " wrote @here in ";
          case CHANNEL -> " wrote to everybody in ";
          case THREAD -> " replied in ";
          case ADDED -> " added you to ";
          case REMINDER -> " wrote in ";
        };
    String head =
        mark
            + (item.cause() == Cause.REMINDER ? "reminder: " : "")
            + (adds ? names.of(message.user()) : author(message))
            + deed
            + where(message, item.cause() == Cause.THREAD);
    String when = "  " + timeline.dayAndTime(message.at());
    return List.of(
        new Row(
            List.of(
                new Row.Span(Grapheme.fit(head, width), tone),
                new Row.Span(Grapheme.width(head + when) <= width ? when : "", Tone.QUIET))),
        Row.of(
            Grapheme.fit(
                "    "
                    + Sanitizer.line(
                        Previews.of(
                            message.text(),
                            model.me().orElse(""),
                            message.details().mentions().names(),
                            item.cause().wireName())),
                width),
            item.read() ? Tone.QUIET : Tone.NORMAL));
  }

  private List<Row> saved(Entry.Saved saved, boolean isChosen) {
    ChatEvent message = saved.message();
    String about =
        " in %s, %s, message %d"
            .formatted(where(message, false), timeline.dayAndTime(message.at()), message.index());
    String time =
        saved.remindAt().map(at -> "reminder " + timeline.dayAndTime(at) + ": ").orElse("");
    return List.of(
        new Row(
            List.of(
                new Row.Span(time, isChosen ? Tone.SELECTED : Tone.MENTION),
                new Row.Span(author(message), isChosen ? Tone.SELECTED : Tone.of(message.user())),
                new Row.Span(about, isChosen ? Tone.SELECTED : Tone.QUIET))),
        Row.of(Grapheme.fit("  " + Sanitizer.line(message.text()), width), Tone.NORMAL));
  }

  private String author(ChatEvent message) {
    return message.standing().label(message.user(), names.of(message.user()));
  }

  private String where(ChatEvent message, boolean isInThread) {
    return (isInThread || message.root().isPresent() ? "a thread in " : "")
        + names.label(message.conversation(), width / 2);
  }

  private List<Row> thread(Entry.Followed entry, String mark, Tone tone) {
    String head =
        mark
            + names.label(entry.target().place().conversation(), width / 3)
            + " "
            + entry
                .root()
                .map(root -> ThreadRows.excerpt(model, root.user(), root.text()))
                .orElse("a thread");
    List<Row.Span> spans = new ArrayList<>(Row.indent(4));
    if (!entry.state().isEmpty()) {
      spans.add(new Row.Span(Grapheme.fit(entry.state(), width / 2) + "  ", Tone.MENTION));
    }
    entry.root().ifPresent(root -> spans.addAll(ThreadRows.summary(timeline, model, root, false)));
    return List.of(Row.of(Grapheme.fit(head, width), tone), new Row(spans));
  }

  private List<Row> found(ChatEvent line, Optional<Matches> matches, boolean isChosen) {
    ConversationId id = line.conversation();
    String head =
        timeline.dayAndTime(line.at())
            + " "
            + (id.isGroup() ? DisplayNames.NONE.label(id, width / 2) : id.label())
            + (line.root().isPresent() ? " (thread) " : " ");
    List<Row> rows = new ArrayList<>();
    rows.add(
        new Row(
            List.of(
                new Row.Span(head, isChosen ? Tone.SELECTED : Tone.QUIET),
                new Row.Span(
                    line.standing() == ChatEvent.Standing.MEMBER
                            || line.standing() == ChatEvent.Standing.BOT
                        ? names.of(line.user())
                        : line.user(),
                    Tone.of(line.user())))));
    List<SharedFile> files = line.details().files();
    if (!SharedFile.isOnlyNames(line.text(), files)) {
      rows.addAll(
          matches
              .map(found -> MarkedText.excerpt(line.text(), found.text(), width))
              .orElseGet(() -> MarkedText.rows(line.text(), List.of(), width)));
    }
    for (int i = 0; i < files.size(); i++) {
      List<Range> inName = matches.isPresent() ? matches.get().inFile(i) : List.of();
      rows.addAll(MarkedText.rows(files.get(i).bracketed(), afterBracket(inName), width));
    }
    return rows;
  }

  private static List<Range> afterBracket(List<Range> ranges) {
    return ranges.stream().map(range -> new Range(range.start() + 1, range.end() + 1)).toList();
  }
}
