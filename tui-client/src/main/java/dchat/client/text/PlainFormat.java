package dchat.client.text;

import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Survey;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Formats events and status as plain text, for pipes, scripts and screen readers. */
public final class PlainFormat {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm").withZone(ZoneId.systemDefault());

  private static final String WARNING = "warning: ";
  private static final String DOWN = "DOWN";

  /** The state of a member that answers clients, but not the leader. */
  private static final String CUT_OFF = "CUT OFF";

  private PlainFormat() {}

  /** Formats an event as one line. */
  public static String line(ChatEvent event) {
    String user = Sanitizer.line(event.user());
    String room = Sanitizer.line(event.conversation().label());
    String time = TIME.format(event.at()) + " " + room + " " + thread(event);
    if (event.type() != ChatEvent.Type.CHAT) {
      return time + "-- " + user + " " + Sanitizer.line(event.deed());
    }
    return time
        + user
        + (event.standing() == ChatEvent.Standing.GONE ? " (gone)" : "")
        + ": "
        + (event.isTakenBack() ? "(deleted)" : Sanitizer.line(text(event)))
        + event.repeated().map(PlainFormat::about).orElse("");
  }

  private static String about(ThreadRoot root) {
    String page = root.summary().page().map(one -> "page " + one.id() + ", ").orElse("");
    return Sanitizer.line(
        " (" + page + root.roundPrefix() + root.user() + ": " + root.text() + ")");
  }

  /**
   * Names the thread of a reply by its root's id, followed by a space. Returns an empty string for
   * other events. It stands before the author, where no text can imitate it.
   */
  public static String thread(ChatEvent event) {
    return event.root().map(root -> "[thread " + Sanitizer.line(root.id()) + "] ").orElse("");
  }

  /** Returns what was written, and the files. */
  private static String text(ChatEvent event) {
    List<SharedFile> files = event.details().files();
    String labels = files.stream().map(SharedFile::bracketed).collect(Collectors.joining(" "));
    return SharedFile.isOnlyNames(event.text(), files)
        ? labels
        : (event.text() + " " + labels).stripTrailing();
  }

  /** A line of the status. An alarm is a warning, or reports a member that is down. */
  public record StatusLine(String text, boolean isAlarm) {}

  /** Formats the members of a cluster as a table with a heading. */
  public static List<String> status(Survey survey) {
    return statusLines(survey).stream().map(StatusLine::text).toList();
  }

  /** The same, with the alarms marked. */
  public static List<StatusLine> statusLines(Survey survey) {
    return survey.state().map(state -> status(survey, state)).orElse(List.of());
  }

  private static List<StatusLine> status(Survey survey, ClusterStatus status) {
    List<StatusLine> lines = new ArrayList<>();
    Consumer<String> plain = text -> lines.add(new StatusLine(text, false));
    plain.accept(
        "leader %s, term %d, committed %d, %s, as %s sees it"
            .formatted(
                status.leader().map(Sanitizer::line).orElse("none"),
                status.term(),
                status.commitIndex(),
                survey.describeVoters(),
                Sanitizer.line(status.node())));
    status.trouble().ifPresent(t -> plain.accept("trouble: " + Sanitizer.line(t)));
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NODE", "ROLE", "STATE", "MATCH", "LAG", "HEARD", "PRESENCE", "CLIENTS"));
    for (ClusterStatus.Member member : status.members()) {
      rows.add(
          List.of(
              Sanitizer.line(member.id()),
              member.leader() ? "leader" : Sanitizer.line(member.suffrage()),
              state(survey, member),
              number(member.matchIndex(), ""),
              number(member.lag(), ""),
              number(member.lastContactMillis(), " ms"),
              member.presence().map(Sanitizer::line).orElse("-"),
              member.http().map(u -> Sanitizer.line(u.toString())).orElse("-")));
    }
    List<String> table = table(rows);
    plain.accept(table.getFirst());
    for (int i = 1; i < table.size(); i++) {
      lines.add(new StatusLine(table.get(i), isDown(survey, status.members().get(i - 1))));
    }
    for (ClusterStatus.Member member : status.members()) {
      survey
          .refusal(member)
          .map(reason -> member.id() + " refused: " + reason)
          .map(Sanitizer::line)
          .ifPresent(plain);
      survey
          .stateOf(member.id())
          .filter(own -> !own.node().equals(status.node()))
          .flatMap(ClusterStatus::trouble)
          .ifPresent(
              trouble -> plain.accept(Sanitizer.line(member.id() + " has trouble: " + trouble)));
      survey.behind(member.id()).ifPresent(entries -> plain.accept(catchingUp(member, entries)));
    }
    status.verification().latest().ifPresent(l -> plain.accept(Sanitizer.line(l.describe())));
    survey
        .warnings()
        .forEach(warning -> lines.add(new StatusLine(WARNING + Sanitizer.line(warning), true)));
    RoundTripTable.lines(survey, status.members()).forEach(plain);
    return lines;
  }

  private static String state(Survey survey, ClusterStatus.Member member) {
    if (member.reachable().isEmpty() && survey.refusal(member).isPresent()) {
      return "refused";
    }
    if (survey.behind(member.id()).isPresent() && survey.isUp(member).orElse(false)) {
      return "catching up";
    }
    String down = survey.stateOf(member.id()).isPresent() ? CUT_OFF : DOWN;
    String silent = survey.isUnknown(member) ? "unknown" : "no answer";
    return survey.isUp(member).map(up -> up ? "up" : down).orElse(silent);
  }

  private static String catchingUp(ClusterStatus.Member member, long entries) {
    return "%s is catching up, %d %s behind: don't stop another node yet"
        .formatted(Sanitizer.line(member.id()), entries, entries == 1 ? "entry" : "entries");
  }

  private static boolean isDown(Survey survey, ClusterStatus.Member member) {
    return survey.isUp(member).equals(Optional.of(false));
  }

  private static String number(OptionalLong value, String unit) {
    return value.isPresent() ? value.getAsLong() + unit : "-";
  }

  /** Makes columns as wide as their widest entry. */
  static List<String> table(List<List<String>> rows) {
    int columns = rows.getFirst().size();
    int[] widths = new int[columns];
    for (List<String> row : rows) {
      for (int i = 0; i < columns; i++) {
        widths[i] = Math.max(widths[i], Grapheme.width(row.get(i)));
      }
    }
    List<String> lines = new ArrayList<>();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < columns; i++) {
        line.append(row.get(i)).append(" ".repeat(widths[i] - Grapheme.width(row.get(i)) + 2));
      }
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }
}
