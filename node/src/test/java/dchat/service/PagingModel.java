package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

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
 * Knows from the manual when a page may post a round, when it must, and whom that calls. It sees
 * what people do and what appears in the room, and uses no code or table of the node.
 */
final class PagingModel {
  static final String FIRST = "oncall";
  static final String SECOND = "backup";
  private static final long MINUTE = 60_000;
  private static final int MAX_ROUNDS = 6;
  private static final int MAX_CALLS = 3;

  private enum State {
    WAITING,
    TAKEN,
    UNANSWERED
  }

  private static final class Page {
    private final long id;
    private final long sender;
    private State state = State.WAITING;
    private int rounds;
    private long changedAt;
    private long lastIndex;
    private long resumedAt;
    private Optional<Long> resolvedAt = Optional.empty();

    Page(long id, long sender, long at) {
      this.id = id;
      this.sender = sender;
      changedAt = at;
      lastIndex = id;
    }

    boolean isOpen() {
      return state != State.TAKEN && resolvedAt.isEmpty();
    }

    boolean waits() {
      return state == State.WAITING && resolvedAt.isEmpty();
    }
  }

  private record Call(long account, Page page, long index, long at) {}

  final Map<String, Set<Long>> groups = new HashMap<>();
  final Set<Long> readers = new TreeSet<>();

  private final long interval;
  private final Situations situations;
  private final Map<Long, Page> byThread = new TreeMap<>();
  private final List<Call> calls = new ArrayList<>();
  private boolean isOn = true;
  private long now;
  private long index;

  /** Times before this index can't be compared with later ones. */
  private long wentBackAt;

  PagingModel(long interval, Situations situations) {
    this.interval = interval;
    this.situations = situations;
  }

  /** Call this first for each entry. */
  void reach(long entry, long at) {
    index = entry;
    wentBackAt = at < now ? entry : wentBackAt;
    if (at < now - MINUTE) {
      for (Page page : byThread.values()) {
        situations.countIf(page.waits() && page.changedAt > at, "the time goes back past a round");
        page.changedAt = Math.min(page.changedAt, at);
        page.resumedAt = Math.min(page.resumedAt, at);
        page.resolvedAt = page.resolvedAt.map(resolved -> Math.min(resolved, at));
      }
    }
    now = at;
  }

  /** Returns the ids of the pages that can be taken, by thread. */
  Map<Long, Long> open() {
    Map<Long, Long> open = new TreeMap<>();
    byThread.forEach(
        (thread, page) -> {
          if (page.isOpen()) {
            open.put(thread, page.id);
          }
        });
    return open;
  }

  // --- what people and alerts do

  /** Returns whom a person's mention calls. */
  Set<Long> mention(long thread, long sender) {
    if (!isOn) {
      return Set.of();
    }
    if (page(thread).filter(Page::waits).isEmpty()) {
      situations.countIf(page(thread).isPresent(), "a person pages again");
      byThread.put(thread, new Page(index, sender, now));
    }
    return onCall(0, sender);
  }

  /** Returns whom a firing alert calls. */
  Set<Long> fire(long thread) {
    Optional<Page> earlier = page(thread).filter(this::continues);
    if (earlier.isPresent()) {
      String how = earlier.get().resolvedAt.isPresent() ? "flaps" : "repeats";
      situations.count("an alert " + how + " while " + earlier.get().state);
      earlier.get().resolvedAt.ifPresent(any -> earlier.get().resumedAt = now);
      earlier.get().resolvedAt = Optional.empty();
      return Set.of();
    }
    situations.countIf(page(thread).isPresent(), "an alert pages again");
    byThread.remove(thread);
    return mention(thread, 0);
  }

  private boolean continues(Page page) {
    return page.resolvedAt.map(at -> now - at < 30 * MINUTE).orElse(true)
        && (page.state == State.WAITING || now - page.changedAt < 60 * MINUTE);
  }

  void resolve(long thread) {
    page(thread).ifPresent(page -> page.resolvedAt = page.resolvedAt.or(() -> Optional.of(now)));
  }

  /** An answer to an earlier page of the thread must not take the present one. */
  void take(long thread, Optional<Long> id, long taker) {
    page(thread)
        .filter(page -> page.isOpen() && id.orElse(page.id) == page.id && readers.contains(taker))
        .ifPresent(
            page -> {
              situations.countIf(isDue(page, now), "an answer overtakes a round");
              situations.count("a page is taken while " + page.state);
              page.state = State.TAKEN;
              page.changedAt = now;
            });
  }

  void delete(long message) {
    stop("a deletion", page -> page.id == message && page.state != State.TAKEN);
  }

  void archive() {
    stop("archiving", Page::isOpen);
  }

  void turn(boolean on) {
    isOn = on;
    stop("turning it off", any -> !on);
  }

  private void stop(String cause, Predicate<Page> which) {
    situations.countIf(
        byThread.values().stream().anyMatch(which.and(Page::waits)), cause + " stops a page");
    byThread.values().removeIf(which);
  }

  // --- what the node does

  /** Checks a round that has appeared. */
  void round(long thread, Set<Long> called) {
    Page page = due(thread);
    assertThat(++page.rounds).as("the number of rounds").isLessThanOrEqualTo(MAX_ROUNDS);
    situations.countIf(now - page.changedAt > 10 * interval, "a round after an outage");
    Set<Long> onCall = onCall(page.rounds, page.sender);
    assertThat(called).as("a round calls only those on call").isSubsetOf(onCall);
    for (long account : onCall) {
      if (called.contains(account)) {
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
    called.forEach(account -> calls.add(new Call(account, page, index, now)));
    page.changedAt = now;
    page.lastIndex = index;
  }

  /** Checks the notice that nobody has answered. */
  void giveUp(long thread) {
    Page page = due(thread);
    assertThat(page.rounds).as("the rounds before giving up").isEqualTo(MAX_ROUNDS);
    page.state = State.UNANSWERED;
    page.changedAt = now;
  }

  /** Fails if a round that was due by this time is missing. */
  void requireRoundsUpTo(long time) {
    assertThat(byThread.keySet())
        .filteredOn(thread -> isDue(byThread.get(thread), time))
        .as("threads with a missing round")
        .isEmpty();
  }

  private Page due(long thread) {
    Optional<Page> page = page(thread).filter(Page::waits);
    assertThat(page).as("a round needs a waiting page").isPresent();
    assertThat(now - page.get().changedAt)
        .as("the time since the last round")
        .isGreaterThanOrEqualTo(interval);
    return page.get();
  }

  private boolean isDue(Page page, long time) {
    return page.waits() && Math.max(page.changedAt + interval, page.resumedAt) <= time;
  }

  private long callsOf(long account, Predicate<Call> fits) {
    return calls.stream()
        .filter(fits.and(call -> call.account() == account))
        .filter(call -> call.page().waits() && byThread.containsValue(call.page()))
        .count();
  }

  private Set<Long> onCall(int round, long sender) {
    Set<Long> all = reachable(FIRST, sender);
    situations.countIf(all.isEmpty(), "the first group is empty");
    if (all.isEmpty() || round >= 3) {
      all.addAll(reachable(SECOND, sender));
    }
    return all;
  }

  private Set<Long> reachable(String group, long sender) {
    Set<Long> members = new TreeSet<>(groups.get(group));
    members.removeIf(member -> member == sender || !readers.contains(member));
    return members;
  }

  private Optional<Page> page(long thread) {
    return Optional.ofNullable(byThread.get(thread));
  }
}
