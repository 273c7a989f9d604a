package dchat.chat.webhook;

import dchat.chat.retention.LogTime;

/**
 * Whom an incoming webhook pages, and when it has to be heard. The migration V52 describes the
 * fields.
 */
public record Alarm(
    String pages, long expectMillis, long sinceMillis, long heardAtMillis, boolean isSilent) {
  static final Alarm NONE = new Alarm("", 0, 0, 0, false);

  private static final long REPORTED = -1;

  /** Returns whether its sender has to give signs of life. */
  public boolean expects() {
    return expectMillis > 0;
  }

  /** Returns whether its interval has passed, and that has yet to be reported. */
  public boolean isOverdueAt(long clockMillis) {
    return expects() && sinceMillis > 0 && clockMillis - sinceMillis >= expectMillis;
  }

  /** Returns whether its interval must start, after a restore or because the clocks went back. */
  public boolean needsStartAt(long clockMillis) {
    return expects() && (sinceMillis == 0 || LogTime.wentBack(sinceMillis, clockMillis));
  }

  /** Returns its settings for the audit log. */
  String settings() {
    return (pages.isEmpty() ? "pages nobody" : "pages @" + pages)
        + (expects()
            ? ", expects a sign of life every " + expectMillis / 1_000 + " s"
            : ", expects no sign of life");
  }

  Alarm paging(String group) {
    return new Alarm(group, expectMillis, sinceMillis, heardAtMillis, isSilent);
  }

  Alarm expecting(long millis, long clockMillis) {
    return millis == 0
        ? NONE.paging(pages)
        : new Alarm(
            pages,
            millis,
            sinceMillis == REPORTED ? REPORTED : clockMillis,
            heardAtMillis,
            isSilent);
  }

  Alarm heardAt(long clockMillis) {
    return new Alarm(pages, expectMillis, clockMillis, clockMillis, false);
  }

  Alarm reported() {
    return new Alarm(pages, expectMillis, REPORTED, heardAtMillis, true);
  }
}
