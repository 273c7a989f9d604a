package dchat.client.tui.view;

import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageDetails;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.outbox.Upload;
import dchat.client.tui.text.KnownNames;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lays out a room's lines, and below them the messages that aren't committed, as rows of a given
 * width.
 */
public final class Timeline {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("EEE d MMM yyyy", Locale.ENGLISH);

  private static final String ACTION = "* ";

  /** The width of the column for {@code --} and {@code you} if names stand above the text. */
  private static final int SIGN_WIDTH = 3;

  private final ZoneId zone;
  private final DateTimeFormatter time;

  Timeline(ZoneId zone) {
    this.zone = zone;
    this.time = DateTimeFormatter.ofPattern("HH:mm").withZone(zone);
  }

  String time(Instant at) {
    return time.format(at);
  }

  String dayAndTime(Instant at) {
    return DAY.format(at.atZone(zone)) + " " + time(at);
  }

  /** Returns the last rows of the current room, at least {@code enough} if there are that many. */
  public List<Row> committed(Model model, int width, int enough) {
    Conversation room = model.chat().currentRoom();
    List<Row> upwards = new ArrayList<>();
    for (int i = room.lines().size() - 1; i >= 0 && upwards.size() < enough; i--) {
      addUpwards(upwards, model, room, i, width);
    }
    if (upwards.size() < enough && model.pane().scroll().back() > 0) {
      upwards.add(rule(aboveTheFirst(room), width, Tone.QUIET));
    }
    Collections.reverse(upwards);
    return upwards;
  }

  /** Returns how many rows come after a line of the current room. */
  public int rowsBelow(Model model, long index, int width) {
    Conversation room = model.chat().currentRoom();
    List<Row> upwards = new ArrayList<>();
    for (int i = room.lines().size() - 1; i >= 0 && room.lines().get(i).index() != index; i--) {
      addUpwards(upwards, model, room, i, width);
    }
    return upwards.size();
  }

  /** Returns the number of rows of the line at this position, with the rules above it. */
  int height(Model model, int at, int width) {
    List<Row> rows = new ArrayList<>();
    addUpwards(rows, model, model.chat().currentRoom(), at, width);
    return rows.size();
  }

  private void addUpwards(List<Row> upwards, Model model, Conversation room, int at, int width) {
    Line line = room.lines().get(at);
    upwards.addAll(rows(model, line, width).reversed());
    if (room.newSince().isPresent() && room.newSince().getAsLong() == line.index()) {
      upwards.add(rule(" new since " + time(line.at()) + " ", width, Tone.MENTION));
    }
    if (at == 0 || !day(room.lines().get(at - 1)).equals(day(line))) {
      upwards.add(rule(" " + DAY.format(day(line)) + " ", width, Tone.QUIET));
    }
  }

  private static String aboveTheFirst(Conversation room) {
    if (!room.loaded().older()) {
      return " the beginning of " + room.id().label() + " ";
    }
    return room.loaded().hasRoom() ? " loading older messages " : " /search finds older messages ";
  }

  /** Formats an action ({@code /me}) as it is stored and shown everywhere. */
  public static String action(Optional<String> who, String what) {
    return ACTION + who.orElse("") + " " + what;
  }

  private static boolean isAction(Line line) {
    return line.text().startsWith(ACTION + line.user() + " ");
  }

  /** Returns the rows of one line. */
  public List<Row> rows(Model model, Line line, int width) {
    return switch (line.kind()) {
      case CHAT, CHAT_OF_GUEST, CHAT_OF_GONE -> {
        boolean gone = line.kind() == Line.Kind.CHAT_OF_GONE;
        boolean guest = line.kind() == Line.Kind.CHAT_OF_GUEST;
        boolean own = !gone && model.me().filter(line.user()::equals).isPresent();
        DisplayNames names = model.chat().displayNames();
        String user = guest ? Line.guest(line.user()) : gone ? line.user() : names.of(line.user());
        String name = gone ? user + " (deleted)" : own ? "you" : user;
        boolean picked =
            model.pane().mode() instanceof Mode.Picking(long index) && index == line.index();
        Tone nick =
            picked ? Tone.SELECTED : gone ? Tone.QUIET : own ? Tone.OWN : Tone.of(line.user());
        boolean mention = model.reader().isCalledBy(line);
        if (line.isTakenBack()) {
          yield signed(
              model, line, name, nick, head -> Row.wrap(head, "(deleted)", Tone.QUIET, width));
        }
        if (isAction(line)) {
          String what = user + line.text().substring(ACTION.length() + line.user().length());
          Tone tone = mention ? Tone.MENTION : Tone.NOTICE;
          yield Row.wrap(head(model, line.at(), "*", nick), what, tone, width);
        }
        boolean whole = model.pane().unfolded().contains(line.index());
        TextRows text =
            new TextRows(known(model, line), mention ? Tone.MENTION : Tone.NORMAL, whole, width);
        yield signed(
            model,
            line,
            name,
            nick,
            head -> MessageRows.of(head, quoting(line, names), model.me(), text));
      }
      case EVENT, NOTE -> remark(model, line, Tone.NOTICE, width);
      case WARNING -> remark(model, line, Tone.WARNING, width);
      case ERROR -> remark(model, line, Tone.ERROR, width);
    };
  }

  /** Returns the mentions and rooms that a message may contain. */
  public static KnownNames known(Model model, Line line) {
    Optional<String> guest = model.me().filter(me -> !model.reader().getsCauses());
    List<String> resolved = line.details().mentions().names();
    return new KnownNames(
        name ->
            resolved.contains(name.toLowerCase(Locale.ROOT))
                || guest.filter(name::equalsIgnoreCase).isPresent(),
        name -> model.chat().roomNamed(name).isPresent());
  }

  /** Puts time and author before a message, or above it if names are too long for a column. */
  private List<Row> signed(
      Model model, Line line, String name, Tone tone, Function<List<Row.Span>, List<Row>> body) {
    boolean allAbove = hasLongNames(model);
    if (!allAbove && Grapheme.width(name) <= nickWidth(model)) {
      return body.apply(head(model, line.at(), name, tone));
    }
    List<Row.Span> time = List.of(new Row.Span(time(line.at()) + " ", Tone.QUIET));
    int width = Layout.of(model).timelineWidth() - 1;
    List<Row> rows = new ArrayList<>(Row.wrap(time, List.of(new Row.Span(name, tone)), width));
    rows.addAll(
        body.apply(Row.indent(new Row(time).width() + (allAbove ? 0 : nickWidth(model) + 1))));
    return rows;
  }

  private static Line quoting(Line line, DisplayNames names) {
    return line.details()
        .answered()
        .map(
            quote ->
                line.details(
                    line.details()
                        .answering(
                            new MessageDetails.Quote(
                                quote.id(), names.of(quote.user()), quote.text()))))
        .orElse(line);
  }

  /** Where people have full names, a column for them would leave too little room for the text. */
  private static boolean hasLongNames(Model model) {
    int column = Layout.of(model).nickWidth();
    return model.chat().displayNames().byAccount().values().stream()
        .anyMatch(shown -> shown.name().length() > column);
  }

  /** Returns the width of the author's column. */
  private static int nickWidth(Model model) {
    return hasLongNames(model) ? SIGN_WIDTH : Layout.of(model).nickWidth();
  }

  private List<Row> remark(Model model, Line line, Tone tone, int width) {
    return Row.wrap(head(model, line.at(), "--", tone), line.text(), tone, width);
  }

  private List<Row.Span> head(Model model, Instant at, String nick, Tone tone) {
    int nickWidth = nickWidth(model);
    String padding = " ".repeat(nickWidth - Grapheme.width(nick) + 1);
    return List.of(new Row.Span(time(at) + " ", Tone.QUIET), new Row.Span(nick + padding, tone));
  }

  /** Returns the messages that aren't committed, oldest first, with the reason. */
  List<Row> tray(Model model, int width) {
    List<Row> rows = new ArrayList<>();
    boolean explained = false;
    for (Upload upload : model.outbox().uploads()) {
      if (upload.conversation().equals(model.chat().current())) {
        List<Row.Span> head = pendingHead(model, "...", Tone.PENDING);
        rows.addAll(Row.wrap(head, "sending " + upload.label(), Tone.PENDING, width));
      }
    }
    for (Pending pending : model.outbox().pending()) {
      if (!belongsHere(model, pending)) {
        continue;
      }
      Tone tone = pending.isRejected() ? Tone.ERROR : Tone.PENDING;
      List<Row.Span> head = pendingHead(model, mark(model, pending), tone);
      String text = Sanitizer.text(text(model, pending.command()));
      rows.addAll(Row.wrap(head, text, tone, width));
      if (pending.isRejected()) {
        String why = pending.rejection().orElse("") + "  (/retry /edit /drop)";
        rows.addAll(Row.wrap(pendingHead(model, "", tone), why, tone, width));
      } else if (!explained && !waitingFor(model, pending).isEmpty()) {
        explained = true;
        String why = "(" + waitingFor(model, pending) + ")";
        rows.addAll(Row.wrap(pendingHead(model, "", tone), why, tone, width));
      }
    }
    return rows;
  }

  /**
   * Returns what the messages here are waiting for, or empty if nothing waits or it isn't known.
   */
  static Optional<String> reason(Model model) {
    return model.outbox().pending().stream()
        .filter(p -> !p.isRejected() && belongsHere(model, p))
        .map(p -> waitingFor(model, p))
        .filter(why -> !why.isEmpty())
        .findFirst();
  }

  private static String waitingFor(Model model, Pending pending) {
    return model.identity().maySend() ? pending.waitingFor() : "kept until you sign in";
  }

  /**
   * Returns whether to show a command in the current room. Messages are shown in their room;
   * rejected ones and other commands are shown everywhere.
   */
  public static boolean belongsHere(Model model, Pending pending) {
    return pending.isRejected()
        || !(pending.command() instanceof Command.Say)
        || !isElsewhere(model, pending.command());
  }

  private static boolean isElsewhere(Model model, Command command) {
    return model.chat().has(command.conversation())
        && !command.conversation().equals(model.chat().current());
  }

  static String mark(Model model, Pending pending) {
    if (pending.isRejected()) {
      return "!";
    }
    if (pending.mayBeCommitted()) {
      return "?";
    }
    boolean moving =
        model.outbox().isUnderWay(pending)
            || model.link().isConnected() && model.identity().maySend();
    return moving ? "..." : "~";
  }

  private static List<Row.Span> pendingHead(Model model, String mark, Tone tone) {
    int width = nickWidth(model) + 7;
    String padded = mark.isEmpty() ? "" : "  " + " ".repeat(3 - mark.length()) + mark + " you";
    return List.of(new Row.Span(padded + " ".repeat(width - padded.length()), tone));
  }

  private static String text(Model model, Command command) {
    String text = text(command);
    return isElsewhere(model, command) ? command.conversation().label() + ": " + text : text;
  }

  public static String text(Command command) {
    return switch (command) {
      case Command.Say say -> say.shown();
      case Command.AddRoom add -> "/create " + add.conversation().name();
      case Command.Change change -> change.shown();
    };
  }

  private LocalDate day(Line line) {
    return LocalDate.ofInstant(line.at(), zone);
  }

  private static Row rule(String text, int width, Tone tone) {
    int dashes = Math.max(2, width - Grapheme.width(text) - 1);
    int left = dashes / 2;
    return Row.of("-".repeat(left) + text + "-".repeat(dashes - left), tone);
  }
}
