package dchat.mail;

import dchat.mail.Mailer.Mail;
import dchat.mail.Mailer.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the manual promises one person about mails. It learns what happens from the search, and
 * reads no tables.
 */
final class MailPromise {
  static final long MINUTE = Duration.ofMinutes(1).toMillis();
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final Pattern LINK = Pattern.compile("/#/message/(\\d+)");

  /** A mail is wrong or missing. */
  static final class Broken extends AssertionError {
    private static final long serialVersionUID = 1;

    Broken(String what) {
      super(what);
    }
  }

  enum About {
    CONFIRMATION,
    MESSAGES
  }

  enum Why {
    MENTION,
    CHANNEL,
    DIRECT,
    REPLY,
    PAGE
  }

  /** A message for the person. It is removed once it is read or deleted. */
  static final class Note {
    final long entry;
    final long message;
    final long at;
    final String where;
    final Why why;

    /** Whether it was muted or hidden at some time, so that it needn't cause a mail. */
    boolean isOptional;

    Note(long entry, long message, long at, String where, Why why) {
      this.entry = entry;
      this.message = message;
      this.at = at;
      this.where = where;
      this.why = why;
    }
  }

  private record Delivery(String id, long index, long first, boolean isRefused) {}

  /** The mails about one thing. */
  private static final class Series {
    long covered;
    long recordedAt;
    Delivery unrecorded;
    Delivery forgotten;
    long dueSince;
    int looks;
    long failingSince;
  }

  final String name;
  final List<Note> notes = new ArrayList<>();
  final Map<String, String> levels = new HashMap<>();
  boolean isInStaff = true;
  boolean isConnected;
  boolean isDeactivated;
  boolean hasQuietNights;
  long bannedUntil;
  long pausedUntil;
  long deviceUntil;

  /** The last entries at which the person certainly read, and may have been active. */
  long readIndex;

  long activeIndex;
  String address = "";
  long since;
  private long setAt;
  private long confirmedSince;
  private String confirmed = "";
  private boolean awaitsConfirmation;
  private final Map<About, Series> series = new EnumMap<>(About.class);
  private final Set<String> reached;

  /**
   * @param reached collects the situations that occur
   */
  MailPromise(String name, Set<String> reached) {
    this.name = name;
    this.reached = reached;
    for (About about : About.values()) {
      series.put(about, new Series());
    }
  }

  void setAddress(String text, long index, long now) {
    // A confirmed address stays in use until the new one is confirmed.
    series.put(About.CONFIRMATION, new Series());
    address = text;
    since = index;
    setAt = now;
    awaitsConfirmation = true;
  }

  void confirm(long index) {
    Series messages = series.get(About.MESSAGES);
    if (confirmed.isEmpty()) {
      messages.covered = index;
    } else {
      reached.add("changed address");
    }
    // The record of a mail to the former address comes too late.
    messages.unrecorded = null;
    messages.forgotten = null;
    messages.failingSince = 0;
    messages.dueSince = 0;
    confirmed = address;
    confirmedSince = since;
    awaitsConfirmation = false;
  }

  /** Stops the mails to the address that was set last. */
  void stop() {
    awaitsConfirmation = false;
    if (address.equals(confirmed)) {
      confirmed = "";
      series.put(About.MESSAGES, new Series());
    }
  }

  void restored() {
    notes.clear();
    deviceUntil = 0;
    awaitsConfirmation = false;
    if (!confirmed.isEmpty()) {
      address = confirmed;
      since = confirmedSince;
    }
  }

  void recorded(long now) {
    series.forEach(
        (about, one) -> {
          if (one.unrecorded != null) {
            one.covered = Math.max(one.covered, one.unrecorded.index());
            one.recordedAt = one.unrecorded.isRefused() ? one.recordedAt : now;
            one.unrecorded = null;
            one.forgotten = null;
            awaitsConfirmation &= about != About.CONFIRMATION;
          }
        });
  }

  void leaderKilled() {
    for (Series one : series.values()) {
      one.forgotten = one.unrecorded == null ? one.forgotten : one.unrecorded;
      one.unrecorded = null;
      one.dueSince = 0;
    }
  }

  boolean isOut(long now) {
    return isDeactivated || now < bannedUntil;
  }

  String level(String where) {
    return levels.getOrDefault(where, where.equals("direct") ? "all" : "mentions");
  }

  private boolean isShown(Note note) {
    String level = level(note.where);
    return (isInStaff || !note.where.equals("staff"))
        && switch (note.why) {
          case DIRECT -> level.equals("all");
          case CHANNEL -> level.equals("all") || level.equals("mentions");
          case MENTION, REPLY, PAGE -> !level.equals("nothing");
        };
  }

  /** Called after every step. */
  void markOptional() {
    notes.forEach(note -> note.isOptional |= !isShown(note));
  }

  private List<Note> news(About about) {
    return notes.stream()
        .filter(note -> about == About.MESSAGES)
        .filter(note -> note.entry > series.get(about).covered && isShown(note))
        .toList();
  }

  private boolean isDue(About about, long now, boolean isCertain) {
    Series one = series.get(about);
    if (isOut(now) || one.unrecorded != null) {
      return false;
    }
    Predicate<Note> counts = note -> !isCertain || !note.isOptional;
    return switch (about) {
      case CONFIRMATION -> awaitsConfirmation && now - setAt < DAY;
      case MESSAGES ->
          !confirmed.isEmpty()
              && isAwayAndAwake(now)
              && (now - one.recordedAt >= DAY
                  || (isCertain ? readIndex : activeIndex) > one.covered)
              && news(about).stream().filter(counts).anyMatch(note -> now - note.at >= 15 * MINUTE);
    };
  }

  private boolean isAwayAndAwake(long now) {
    boolean isNight = Instant.ofEpochMilli(now).atZone(ZoneOffset.UTC).getHour() < 8;
    return !isConnected && now >= deviceUntil && now >= pausedUntil && !(hasQuietNights && isNight);
  }

  /** Checks a mail that is handed to the server. */
  void attempted(Mail mail, Result result, long index, long now) {
    About about = mail.subject().startsWith("Confirm") ? About.CONFIRMATION : About.MESSAGES;
    Series one = series.get(about);
    String to = about == About.MESSAGES ? confirmed : address;
    require(mail.to().equals(to) && isDue(about, now, false), "isn't due", mail);
    require(!mail.toString().contains("secret text"), "has a message's text", mail);
    require(isInStaff || !mail.toString().contains("#staff"), "names a hidden room", mail);
    checkLinks(mail, news(about));
    long first = news(about).stream().mapToLong(note -> note.entry).min().orElse(0);
    boolean isCertain = news(about).stream().noneMatch(note -> note.isOptional);
    if (one.forgotten != null && isCertain) {
      boolean isSame = one.forgotten.first() == first;
      require(
          one.forgotten.first() < 0 || isSame == one.forgotten.id().equals(mail.id()),
          "has a wrong id",
          mail);
      reached.add(isSame ? "repeated after a kill" : "replaced after a kill");
    }
    one.dueSince = 0;
    reached.add(result.getClass().getSimpleName());
    if (result instanceof Result.Sent || result instanceof Result.Refused) {
      note(about, one, now);
      one.unrecorded =
          new Delivery(mail.id(), index, isCertain ? first : -1, result instanceof Result.Refused);
      one.failingSince = 0;
    } else if (one.failingSince == 0) {
      one.failingSince = now;
    }
  }

  private void note(About about, Series one, long now) {
    reached.add(about.name());
    news(about).forEach(note -> reached.add("for " + note.why));
    if (one.failingSince > 0) {
      reached.add("retried");
    }
    if (about == About.MESSAGES && one.recordedAt > 0) {
      reached.add(now - one.recordedAt < DAY ? "again after reading" : "again after a day");
    }
    if (about == About.MESSAGES
        && !isInStaff
        && notes.stream().anyMatch(it -> it.where.equals("staff"))) {
      reached.add("without a lost room");
    }
  }

  private void checkLinks(Mail mail, List<Note> news) {
    Set<Long> linked =
        LINK.matcher(mail.text())
            .results()
            .map(found -> Long.valueOf(found.group(1)))
            .collect(Collectors.toSet());
    List<String> named =
        news.stream()
            .filter(note -> linked.contains(note.message))
            .map(note -> note.where)
            .toList();
    require(named.size() == linked.size(), "links to a message that needs no mail", mail);
    require(
        news.stream().allMatch(note -> note.isOptional || named.contains(note.where)),
        "leaves out a conversation",
        mail);
  }

  /**
   * Checks after the leader's look that no mail is overdue.
   *
   * @param failedAt when the server failed as a whole, or 0 if it has worked since
   */
  void looked(long now, long failedAt) {
    series.forEach(
        (about, one) -> {
          if (!isDue(about, now, true) || now - failedAt < 120 * MINUTE) {
            one.dueSince = 0;
          } else if (one.dueSince == 0) {
            one.dueSince = now;
            one.looks = 0;
          } else if (++one.looks >= 2 && now - one.dueSince > allowance(about, one, now)) {
            throw new Broken("%s gets no mail about %s".formatted(name, about));
          }
        });
  }

  private static long allowance(About about, Series one, long now) {
    long retry = one.failingSince == 0 ? 0 : Math.min(240 * MINUTE, (now - one.failingSince) / 2);
    // The leader may take a quarter of an hour to notice that reading has ended the day's wait.
    return retry + (about != About.MESSAGES ? 0 : now - one.recordedAt < DAY ? 16 : 2) * MINUTE;
  }

  private void require(boolean holds, String otherwise, Mail mail) {
    if (!holds) {
      throw new Broken("a mail to %s %s: %s".formatted(name, otherwise, mail));
    }
  }
}
