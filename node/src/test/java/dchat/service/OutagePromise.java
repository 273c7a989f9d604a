package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.service.AlertGroup.Notification;
import dchat.service.AlertGroup.Outage;
import dchat.service.PagingRun.Entry;
import dchat.sim.Situations;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks for one group of alerts that each outage is either shown to somebody who then takes it, or
 * calls them. It compares what really fires with what people get, and doesn't know what the node
 * takes for news.
 */
final class OutagePromise {
  private final PagingModel pages;
  private final Situations situations;

  /** The outages that have been sent, still fire, and have neither called nor been taken. */
  private final Set<Outage> owed = new HashSet<>();

  /** The accepted limit: these were cut off, and {@code truncatedAlerts} didn't grow. */
  private final Set<Outage> invisible = new HashSet<>();

  private final Set<Outage> silent = new HashSet<>();
  private final Set<Outage> shown = new HashSet<>();
  private Notification last = Notification.NONE;
  private long thread;
  private long postedAt;

  OutagePromise(PagingModel pages, Situations situations) {
    this.pages = pages;
    this.situations = situations;
  }

  long thread() {
    return thread;
  }

  long postedAt() {
    return postedAt;
  }

  /** Returns the outages that somebody who reads the thread now knows of. */
  Set<Outage> shown() {
    return Set.copyOf(shown);
  }

  /** Judges the first request with a notification. */
  void arrived(Notification sent, Entry entry) {
    for (Outage outage : sent.firing()) {
      if (!last.firing().contains(outage)) {
        owed.add(outage);
        situations.count("an outage");
        situations.countIf(pages.isTakenWithinAnHour(thread), "an outage follows a take");
        if (sent.truncated() <= last.truncated()) {
          invisible.add(outage);
        }
      }
    }
    owed.retainAll(sent.firing());
    invisible.removeAll(sent.listed());
    sent.listed().stream().filter(it -> entry.text().contains(it.summary())).forEach(shown::add);
    situations.countIf(
        sent.listed().isEmpty() && !sent.firing().isEmpty() && pages.waits(thread),
        "a waiting page's alerts are all cut off");

    if (entry.posted().isPresent()) {
      thread = entry.thread();
      postedAt = entry.at();
      checkCall(sent, entry);
    }
    if (sent.firing().isEmpty() && sent.truncated() == 0) {
      pages.ended(thread, "the all-clear");
    }
    last = sent;
  }

  private void checkCall(Notification sent, Entry entry) {
    boolean isTaken = pages.isTakenWithinAnHour(thread);
    boolean isInHand = isTaken || pages.waits(thread);
    boolean isRepeat = sent.addsNothingTo(last);
    if (isRepeat && isInHand || sent.firing().isEmpty() && sent.truncated() == 0) {
      situations.countIf(
          !sent.listed().isEmpty(), isTaken ? "a repeat after a take" : "a repeat while waiting");
      assertThat(entry.called()).as("those whom a repeat or an all-clear calls").isEmpty();
    } else if (!isInHand && !sent.listed().isEmpty()) {
      boolean isLate =
          isRepeat && pages.page(thread).isPresent() && !pages.open().containsKey(thread);
      situations.countIf(isLate, "a repeat an hour after a take");
      situations.countIf(
          isLate && !Collections.disjoint(owed, silent),
          "a silent outage pages an hour after the take");
      assertThat(entry.called())
          .as("those called for missed outages, which nobody has in hand")
          .isNotEmpty();
    }
    if (!entry.called().isEmpty()) {
      situations.countIf(entry.text().contains("left out …"), "a shortened text calls");
      pages.called(entry, 0);
      called();
    }
  }

  void called() {
    situations.countIf(!Collections.disjoint(owed, silent), "a silent outage pages later");
    owed.clear();
  }

  void taken(Set<Outage> seen) {
    owed.removeAll(seen);
  }

  /** Called when somebody has stopped the page on purpose. */
  void stopped() {
    owed.clear();
  }

  /** Fails if an outage has been missed, and no round will make up for that. */
  void check() {
    if (!pages.waits(thread)) {
      assertThat(owed)
          .as("missed outages, which nobody has seen and which call nobody")
          .isSubsetOf(invisible);
      for (Outage outage : owed) {
        situations.countIf(silent.add(outage), "an outage is silent, because it was cut off");
      }
    }
  }
}
