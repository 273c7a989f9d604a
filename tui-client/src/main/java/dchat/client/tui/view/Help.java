package dchat.client.tui.view;

import dchat.client.tui.model.Usage;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The list of keys and commands, for F1 and for the manual's page of them. */
public final class Help {
  public record Entry(String what, String does) {}

  private static final List<Entry> FIRST_KEYS =
      List.of(
          new Entry("Enter, Alt-Enter or ^J", "send; start a new line"),
          new Entry("^G", "go to a room, person or thread: type its name"),
          new Entry("F4, Alt-a", "next unread conversation, mentions first"),
          new Entry("^N ^P, Alt-arrows", "next, previous room; Alt-1..9 by number"),
          new Entry("F3, F2", "Activity: mentions and replies; followed threads"),
          new Entry("^X", "choose a message, to reply, react or edit"),
          new Entry("^T, Esc", "open the newest thread here; close it"),
          new Entry("Tab", "complete names, groups, rooms and :emoji:"),
          new Entry("PgUp PgDn, Home End", "scroll, as the wheel does"),
          new Entry("^C, ^D", "clear the line (Up: back), twice leaves; leave"));

  private static final List<Entry> KEYS =
      List.of(
          new Entry("^X, then t", "open the thread of a message, or start one"),
          new Entry("  r e d p, 1-6 +", "reply, edit, delete, pin; react"),
          new Entry("  l f b u", "copy its link; forward; save for later; mark unread"),
          new Entry(
              "  o g s v",
              "open its file or link; go to its link or #room; save its files; expand or fold"),
          new Entry("  c y a", "copy its code; copy its text; show all as plain text"),
          new Entry("^T or F6, Alt-s", "with a thread: change the pane; also send to the room"),
          new Entry("^O", "open the last link"),
          new Entry("Tab on an empty line", "choose a room, + new, - delete"),
          new Entry("^K on an empty line", "the same as ^G"),
          new Entry("letters in a list", "filter it; Backspace, ^W and ^U take them back"),
          new Entry("Alt-u", "first unread or unseen message here; Esc dismisses its hint"),
          new Entry("Alt-r", "go back to where you were before a jump"),
          new Entry("Alt-/ or /search", "return to the search results"),
          new Entry("Alt-c, ^_", "start a code block, or make a paste one; remove its backticks"),
          new Entry("^X ^E", "write the message in $VISUAL or $EDITOR"),
          new Entry("//text", "send text that looks like a command"),
          new Entry("Up Down, ^R", "earlier input; search it"),
          new Entry("^A ^E ^B ^F Alt-b Alt-f", "move in the line"),
          new Entry("^W ^U ^K ^Y", "cut a word, to the start, to the end; paste"),
          new Entry("F1, F7, F8, ^L", "help, rooms pane, people pane, redraw"),
          new Entry("^Z", "return to the shell; fg continues"));

  private static final List<Entry> SIGNS =
      List.of(
          new Entry("...", "being sent; nobody else sees it yet"),
          new Entry("?", "may be committed; sent again, but never posted twice"),
          new Entry("~", "waits for a connection"),
          new Entry("!", "rejected, with the reason"),
          new Entry(
              "n2>n1* t7 i48 +0 9ms",
              "served by n2, leader n1; for owners: term, last entry, lag, time"),
          new Entry("#pay priv, #old ro", "a private room; an archived one"),
          new Entry(
              "#ops 2!", "two mentions, replies or direct messages; other unread rooms are bold"));

  private static final List<Entry> ALIASES =
      List.of(
          new Entry("/query /part /names", "the same as /dm, /close and /who"),
          new Entry("/j /buffer /nick /away", "the same as /join, /room, /name and /status"));

  private Help() {}

  /** Returns the entries under their headings, in the order in which they are shown. */
  public static Map<String, List<Entry>> sections(List<Usage> commands) {
    Map<String, List<Entry>> sections = new LinkedHashMap<>();
    sections.put("THE TEN MOST USEFUL KEYS", FIRST_KEYS);
    sections.put("MORE KEYS", KEYS);
    for (Usage usage : commands) {
      sections
          .computeIfAbsent(usage.section(), title -> new ArrayList<>())
          .add(new Entry(usage.syntax(), usage.help()));
    }
    sections.put("SIGNS", SIGNS);
    sections.put("FROM IRC", ALIASES);
    return sections;
  }

  public static List<Row> rows(List<Usage> commands, int width) {
    List<Row> rows = new ArrayList<>();
    sections(commands).forEach((title, entries) -> section(rows, title, entries, width));
    return rows;
  }

  private static void section(List<Row> rows, String title, List<Entry> entries, int width) {
    if (!rows.isEmpty()) {
      rows.add(Row.of("", Tone.NORMAL));
    }
    rows.add(Row.of(title, Tone.HEADING));
    int column = width < 60 ? 2 : 26;
    for (Entry entry : entries) {
      if (width < 60) {
        rows.add(Row.of(entry.what(), Tone.NORMAL));
        rows.addAll(Row.wrap(indent(column), entry.does(), Tone.QUIET, width));
      } else {
        String padded = entry.what() + " ".repeat(Math.max(1, column - entry.what().length()));
        rows.addAll(
            Row.wrap(List.of(new Row.Span(padded, Tone.NORMAL)), entry.does(), Tone.QUIET, width));
      }
    }
  }

  private static List<Row.Span> indent(int columns) {
    return List.of(new Row.Span(" ".repeat(columns), Tone.NORMAL));
  }
}
