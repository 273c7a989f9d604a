package dchat.service;

import static dchat.service.PagingRun.HOUR;
import static dchat.service.PagingRun.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.service.PagingRun.Entry;
import dchat.sim.Situations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Knows from the manual when a page may post a round, when it must, and whom that calls. It doesn't
 * know what starts a page, and learns that from the list of open pages.
 */
final class PagingModel {
  static final String FIRST = "oncall";
  static final String SECOND = "backup";
  private static final int MAX_CALLS = 3;

  /** The latest page of a thread. */
  static final class Page {
    long id;
    boolean isJoined;
    private long sender;
    private boolean isOpen = true;
    private boolean isGivenUp;
    private boolean isTaken;
    private boolean isEscalated;
    private int rounds;
    private int lastRound = 6;
    private long changedAt;
    private long lastIndex;

    boolean waits() {
      return isOpen && !isGivenUp;
    }
  }

  private record Call(long account, Page page, long index, long at) {}

  final Map<String, Set<Long>> groups = new HashMap<>();
  final Set<Long> readers = new TreeSet<>();

  private final long interval;
  private final Situations situations;
  private final Map<Long, Page> byThread = new TreeMap<>();
  private final List<Call> calls = new ArrayList<>();
  private long now;

  /** Times before this index can't be compared with later ones. */
  private long wentBackAt;

  PagingModel(long interval, Situations situations) {
    this.interval = interval;
    this.situations = situations;
  }

  /** Call this first for each entry. */
  void reach(Entry entry) {
    wentBackAt = entry.at() < now ? entry.index() : wentBackAt;
    if (entry.at() < now - MINUTE) {
      for (Page page : byThread.values()) {
        situations.countIf(
            page.waits() && page.changedAt > entry.at(), "the time goes back past a round");
        page.changedAt = Math.min(page.changedAt, entry.at());
      }
    }
    now = entry.at();
  }

  Optional<Page> page(long thread) {
    return Optional.ofNullable(byThread.get(thread));
  }

  boolean waits(long thread) {
    return page(thread).filter(Page::waits).isPresent();
  }

  boolean isTakenWithinAnHour(long thread) {
    return page(thread).filter(page -> page.isTaken && now - page.changedAt < HOUR).isPresent();
  }

  /** Returns the ids of the pages that can be taken, by thread. */
  Map<Long, Long> open() {
    Map<Long, Long> open = new TreeMap<>();
    byThread.forEach((thread, page) -> open.put(thread, page.isOpen ? page.id : 0));
    open.values().removeIf(id -> id == 0);
    return open;
  }

  /** Checks a message that has called somebody. It begins a page unless one waits. */
  void called(Entry message, long sender) {
    if (!waits(message.thread())) {
      var page = new Page();
      page.id = message.index();
      page.lastIndex = message.index();
      page.sender = sender;
      page.changedAt = now;
      page.isEscalated = page(message.thread()).filter(earlier -> earlier.isOpen).isPresent();
      situations.countIf(page.isEscalated, "a page follows one that was given up");
      byThread.put(message.thread(), page);
    }
    Page page = byThread.get(message.thread());
    page.isJoined = page.id != message.index();
    page.lastRound = Math.max(page.lastRound, page.rounds + 4);
    assertThat(message.called()).as("those whom a message calls").isEqualTo(onCall(page, sender));
  }

  void taken(long thread) {
    Page page = byThread.get(thread);
    situations.countIf(isDue(page, now), "an answer overtakes a round");
    situations.countIf(page.isGivenUp, "a page is taken after it was given up");
    page.isOpen = false;
    page.isTaken = true;
    page.changedAt = now;
  }

  /** Records that a thread's page is over, and that nobody is working on it. */
  void ended(long thread, String cause) {
    situations.countIf(waits(thread), cause + " ends a page");
    page(thread).ifPresent(page -> page.isOpen = false);
    byThread.remove(thread);
  }

  void round(Entry round) {
    Page page = due(round.thread());
    assertThat(++page.rounds).as("the number of rounds").isLessThanOrEqualTo(page.lastRound);
    situations.countIf(now - page.changedAt > 10 * interval, "a round after an outage");
    situations.countIf(page.rounds > 6, "news adds a round");
    page.isEscalated |= page.rounds >= 3;
    Set<Long> onCall = onCall(page, page.isJoined ? 0 : page.sender);
    assertThat(round.called()).as("a round calls only those on call").isSubsetOf(onCall);
    for (long account : onCall) {
      if (round.called().contains(account)) {
        assertThat(callsOf(account, it -> it.index() >= wentBackAt && it.at() > now - interval))
            .as("earlier calls within an interval")
            .isLessThan(MAX_CALLS);
      } else {
        situations.count("a round spares somebody");
        assertThat(callsOf(account, it -> it.index() > page.lastIndex))
            .as("other calls of somebody whom a round leaves out")
            .isGreaterThanOrEqualTo(MAX_CALLS);
      }
    }
    round.called().forEach(account -> calls.add(new Call(account, page, round.index(), now)));
    page.changedAt = now;
    page.lastIndex = round.index();
  }

  /** Checks the notice that nobody has answered. */
  void giveUp(long thread) {
    Page page = due(thread);
    assertThat(page.rounds).as("the rounds before giving up").isEqualTo(page.lastRound);
    page.isGivenUp = true;
  }

  void requireRoundsUpTo(long time) {
    assertThat(byThread.keySet())
        .filteredOn(thread -> isDue(byThread.get(thread), time))
        .as("threads with a missing round")
        .isEmpty();
  }

  private Page due(long thread) {
    assertThat(waits(thread)).as("a round needs a waiting page").isTrue();
    Page page = byThread.get(thread);
    assertThat(now - page.changedAt)
        .as("the time since the last round")
        .isGreaterThanOrEqualTo(interval);
    return page;
  }

  private boolean isDue(Page page, long time) {
    return page.waits() && page.changedAt + interval <= time;
  }

  private long callsOf(long account, Predicate<Call> fits) {
    return calls.stream()
        .filter(fits.and(it -> it.account() == account && it.page().waits()))
        .count();
  }

  private Set<Long> onCall(Page page, long sender) {
    Set<Long> all = reachable(FIRST, sender);
    situations.countIf(all.isEmpty(), "the first group is empty");
    if (all.isEmpty() || page.isEscalated) {
      all.addAll(reachable(SECOND, sender));
    }
    return all;
  }

  private Set<Long> reachable(String group, long sender) {
    Set<Long> members = new TreeSet<>(groups.get(group));
    members.removeIf(member -> member == sender || !readers.contains(member));
    return members;
  }
}
