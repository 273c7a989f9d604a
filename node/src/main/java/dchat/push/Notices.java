package dchat.push;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The notifications that wait or are being sent: at most one per device and conversation or thread,
 * however many messages there are. Each push service has its own queue, so one that hangs doesn't
 * delay the others. Thread-safe.
 */
final class Notices {
  /** The leader reads no further messages while this many wait for a service that works. */
  static final int MAX = 10_000;

  /** For all services together. The settings may allow any number of them. */
  private static final int MAX_CONNECTIONS = 256;

  /** Several messages in a row are one notification. */
  static final Duration PAUSE = Duration.ofSeconds(5);

  private static final int MOST_EARLIER = 5;

  /**
   * Where a notification appears.
   *
   * @param service see {@link PushClient#serviceOf}
   * @param conversation {@code #ops} or {@code @bob}
   * @param thread the index of a root, or 0. Each thread is read apart from its conversation. A
   *     reminder has its negated index, so that no message replaces it
   */
  record Place(String service, long session, String conversation, long thread) {
    /** In place of a thread. Pages merge only with each other, so no other message hides them. */
    static final long PAGES = -1;
  }

  /**
   * A notification.
   *
   * @param first the log index of the first message that it stands for
   * @param earlier messages before the last one, in case that one is deleted
   * @param last the message that it shows
   * @param atMillis when that was posted
   * @param dueMillis not sent before this time
   * @param attempts that have failed
   */
  record Notice(
      Place place,
      long account,
      long first,
      List<Long> earlier,
      long last,
      long atMillis,
      long dueMillis,
      int attempts) {

    private Notice with(Notice later) {
      List<Long> before =
          Stream.of(earlier, List.of(last), later.earlier).flatMap(List::stream).toList();
      return new Notice(
          place,
          account,
          first,
          before.subList(Math.max(0, before.size() - MOST_EARLIER), before.size()),
          later.last,
          later.atMillis,
          dueMillis,
          attempts);
    }

    /** Returns the messages that it can show, the best one first. */
    Stream<Long> messages() {
      return Stream.concat(Stream.of(last), earlier.reversed().stream());
    }

    /** Returns the same notification for another attempt. */
    Notice again(long millis) {
      return new Notice(place, account, first, earlier, last, atMillis, millis, attempts + 1);
    }
  }

  /** By service. */
  private final Map<String, Map<Place, Notice>> waiting = new HashMap<>();

  private final Map<Place, Notice> sending = new HashMap<>();
  private final Map<Place, Long> rests = new HashMap<>();
  private final Set<String> failing = new HashSet<>();

  synchronized boolean areTooMany() {
    return waiting.entrySet().stream()
        .anyMatch(queue -> queue.getValue().size() >= MAX && !failing.contains(queue.getKey()));
  }

  /** Records whether the last request to a service has failed. */
  synchronized void setFailing(String service, boolean isFailing) {
    if (isFailing) {
      failing.add(service);
    } else {
      failing.remove(service);
    }
  }

  /** Returns false if the notification is dropped, because its service fails and has no room. */
  synchronized boolean add(Notice notice) {
    Place place = notice.place();
    Map<Place, Notice> queue = queueOf(place);
    if (queue.size() >= MAX && failing.contains(place.service()) && !queue.containsKey(place)) {
      return false;
    }
    queue.merge(place, notice, Notice::with);
    return true;
  }

  private Map<Place, Notice> queueOf(Place place) {
    return waiting.computeIfAbsent(place.service(), service -> new HashMap<>());
  }

  /** Returns notifications that are due. Each must be {@link #finished} or {@link #failed}. */
  synchronized List<Notice> take(long nowMillis, int maxPerService) {
    rests.values().removeIf(until -> until <= nowMillis);
    waiting.values().removeIf(Map::isEmpty);
    List<Notice> due =
        waiting.keySet().stream()
            .flatMap(service -> due(service, nowMillis, maxPerService))
            .limit(MAX_CONNECTIONS - sending.size())
            .toList();
    due.forEach(
        notice -> {
          queueOf(notice.place()).remove(notice.place());
          sending.put(notice.place(), notice);
        });
    return due;
  }

  private Stream<Notice> due(String service, long nowMillis, int maxAtOnce) {
    long busy = sending.keySet().stream().filter(place -> place.service().equals(service)).count();
    if (busy >= maxAtOnce) {
      return Stream.empty();
    }
    return waiting.get(service).values().stream()
        .filter(notice -> notice.dueMillis() <= nowMillis)
        .filter(notice -> !sending.containsKey(notice.place()))
        .filter(notice -> !rests.containsKey(notice.place()))
        .sorted(Comparator.comparingLong(Notice::dueMillis).thenComparing(Notice::first))
        .limit(maxAtOnce - busy);
  }

  /** A notification was sent, or it isn't needed any more. */
  synchronized void finished(Notice notice, long nowMillis) {
    if (sending.remove(notice.place(), notice)) {
      rests.put(notice.place(), nowMillis + PAUSE.toMillis());
    }
  }

  /** A notification must be sent again, together with newer messages. */
  synchronized void failed(Notice notice, long againAtMillis) {
    if (sending.remove(notice.place(), notice)) {
      Notice again = notice.again(againAtMillis);
      queueOf(notice.place()).merge(notice.place(), again, (newer, older) -> older.with(newer));
    }
  }

  /**
   * Returns the log index up to which nothing is left to send.
   *
   * @param readUpTo the last message that was looked at
   */
  synchronized long sentUpTo(long readUpTo) {
    return Stream.concat(waiting.values().stream(), Stream.of(sending))
        .flatMap(queue -> queue.values().stream())
        .mapToLong(notice -> notice.first() - 1)
        .min()
        .orElse(readUpTo);
  }

  /** Forgets everything. What is being sent is no longer this node's concern. */
  synchronized void clear() {
    waiting.clear();
    sending.clear();
    rests.clear();
    failing.clear();
  }
}
