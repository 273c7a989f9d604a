package dchat.http.leak;

import dchat.http.leak.LeakModel.Text;
import dchat.http.leak.LeakModel.Way;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares what leaves the node with the model, and records the history of each difference. */
final class LeakFindings {
  private final LeakModel model;
  private final List<String> history = new ArrayList<>();
  private final Map<String, String> byKind = new LinkedHashMap<>();

  LeakFindings(LeakModel model) {
    this.model = model;
  }

  /** Returns the first finding of each kind, with the history up to it. */
  Map<String, String> byKind() {
    return byKind;
  }

  void happened(String line) {
    history.add(line);
  }

  void add(String kind, String detail) {
    byKind.computeIfAbsent(kind, key -> String.join("\n", history) + "\n=> " + detail);
  }

  /**
   * Checks an answer in both directions.
   *
   * @param exit the route or stream, without values
   * @param request its own markers may come back
   */
  void check(
      String exit, Way way, String reader, String request, String answer, Collection<Text> owed) {
    List<String> shown = LeakModel.markersIn(answer);
    for (String marker : shown) {
      if (!request.contains(marker)) {
        model
            .objection(reader, marker, way)
            .ifPresent(
                why ->
                    add(
                        exit + " shows " + why,
                        "%s gets %s from %s: %s"
                            .formatted(reader, marker, request, around(marker, answer))));
      }
    }
    for (String trace : new LeakTraces(model, reader).inText(way, request, answer)) {
      add(exit + " shows " + trace, "%s %s: %s".formatted(reader, request, answer));
    }
    for (String account : LeakModel.ACCOUNTS) {
      if (answer.contains(LeakModel.quietHoursOf(account))
          && !model.readsOwnSettings(reader, account, way)) {
        add(
            exit + " shows quiet hours",
            "%s gets those of %s from %s".formatted(reader, account, request));
      }
      if (answer.contains(LeakModel.addressOf(account))
          && !model.readsOwnSettings(reader, account, way)) {
        add(
            exit + " shows an address",
            "%s gets that of %s from %s".formatted(reader, account, request));
      }
    }
    if (answer.contains(LeakModel.MAIL_SECRET)) {
      add(exit + " shows the secret of mail links", reader + " " + request);
    }
    for (Text text : owed) {
      if (!shown.contains(text.marker)) {
        add(
            exit + " lacks " + text.kind,
            "%s doesn't get %s from %s: %s"
                .formatted(reader, text, request, around(LeakModel.PREFIX, answer)));
      }
    }
  }

  private static String around(String marker, String answer) {
    int at = Math.max(0, answer.indexOf(marker));
    return answer
        .substring(Math.max(0, at - 260), Math.min(answer.length(), at + 120))
        .replace('\n', ' ');
  }
}
