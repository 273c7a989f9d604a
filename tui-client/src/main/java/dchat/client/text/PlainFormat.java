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
import java.util.OptionalLong;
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

  /** Formats the members of a cluster as a table with a heading. */
  public static List<String> status(Survey survey) {
    return survey.state().map(state -> status(survey, state)).orElse(List.of());
  }

  private static List<String> status(Survey survey, ClusterStatus status) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "leader %s, term %d, committed %d, %s, as %s sees it"
            .formatted(
                status.leader().map(Sanitizer::line).orElse("none"),
                status.term(),
                status.commitIndex(),
                survey.describeVoters(),
                Sanitizer.line(status.node())));
    status.trouble().ifPresent(t -> lines.add("trouble: " + Sanitizer.line(t)));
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
    lines.addAll(table(rows));
    for (ClusterStatus.Member member : status.members()) {
      survey
          .refusal(member)
          .map(reason -> member.id() + " refused: " + reason)
          .map(Sanitizer::line)
          .ifPresent(lines::add);
      survey
          .stateOf(member.id())
          .filter(own -> !own.node().equals(status.node()))
          .flatMap(ClusterStatus::trouble)
          .ifPresent(
              trouble -> lines.add(Sanitizer.line(member.id() + " has trouble: " + trouble)));
      survey.behind(member.id()).ifPresent(entries -> lines.add(catchingUp(member, entries)));
    }
    status.verification().latest().ifPresent(l -> lines.add(Sanitizer.line(l.describe())));
    survey.warnings().forEach(warning -> lines.add(WARNING + Sanitizer.line(warning)));
    lines.addAll(RoundTripTable.lines(survey, status.members()));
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

  /** Returns whether a line of the status is a warning or reports a member that is down. */
  public static boolean isAlarm(String line) {
    return line.startsWith(WARNING) || line.contains(DOWN) || line.contains(CUT_OFF);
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
