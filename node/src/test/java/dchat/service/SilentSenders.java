package dchat.service;

import static dchat.chat.People.ADMINISTRATOR;
import static dchat.service.PagingRun.MINUTE;
import static dchat.service.PagingRun.TICK;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.PagingCommand.SetPaging;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.AlarmChange;
import dchat.chat.command.WebhookCommand.SignOfLife;
import dchat.chat.paging.PageQueries;
import dchat.service.PagingRun.Entry;
import dchat.service.SilenceTimer.Leader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Three jobs that give signs of life, and sometimes don't. They know when an alarm is right. */
final class SilentSenders implements PagingRun.Cast {
  private static final String GROUP = "oncall";
  private static final long GRACE = 3 * MINUTE;

  /** Ten minutes for a series of outages. A tick can last 2 % longer than a second. */
  private static final int MAX_TICKS_OF_GRACE = 580;

  /** A shorter leap is like a failover, and earns no grace. */
  private static final long OUTAGE = 20_000;

  /** Its times are those of {@link PagingRun#elapsed}, except for {@code since}. */
  private static final class Job {
    private String name;
    private long interval;
    private long since;
    private long heardAt;
    private long nextAt;
    private long graceUntil;
    private Optional<Entry> alarm = Optional.empty();
    private boolean hadAlarm;
    private boolean hasTimeGoneBack;
  }

  private final PagingRun run;
  private final List<Job> jobs = new ArrayList<>();
  private long onCall;
  private int ticksOfGrace;

  SilentSenders(PagingRun run) {
    this.run = run;
  }

  @Override
  public void setUp() {
    onCall = run.register("ann").account();
    run.commit(new SetGroup(ADMINISTRATOR, GROUP, List.of(onCall)));
    run.commit(new SetPaging(ADMINISTRATOR, GROUP, 300, Optional.empty()));
    for (long seconds : List.of(10L, 30L, 60L)) {
      var job = new Job();
      job.name = "job" + seconds;
      job.interval = 1_000 * seconds;
      var alarm = Optional.of(new AlarmChange(Optional.of(GROUP), Optional.of(seconds)));
      var add =
          new AddHook(
              ADMINISTRATOR, run.id(), job.name, "general", job.name, Optional.empty(), alarm);
      job.since = run.commit(add).at();
      job.nextAt = pause(job);
      jobs.add(job);
    }
  }

  @Override
  public Runnable timer(PagingRun.Node node) {
    return new SilenceTimer(
        () -> node.leads() ? Leader.SELF : node.knowsLeader() ? Leader.OTHER : Leader.NONE,
        () -> node.replica.chat.view(),
        node,
        node::submit);
  }

  /** Most signs are in time, some race with the alarm, and some are long overdue. */
  private long pause(Job job) {
    return switch (run.random.nextInt(6)) {
      case 0 -> job.interval + run.random.nextLong(-TICK, 3 * TICK);
      case 1 -> job.interval + run.random.nextLong(2 * GRACE);
      default -> job.interval - 2 * TICK;
    };
  }

  @Override
  public void act() {
    ticksOfGrace = run.elapsed() < run.anyDisturbedAt() + GRACE + 10 * TICK ? ticksOfGrace + 1 : 0;
    for (Job job : jobs) {
      if (run.elapsed() >= job.nextAt) {
        giveSign(job);
      }
    }
  }

  private void giveSign(Job job) {
    Entry entry = run.commit(new SignOfLife(job.name));
    reach(entry);
    run.situations.countIf(
        job.alarm.isEmpty()
            && run.elapsed() < job.graceUntil
            && entry.at() - job.since > job.interval + 2 * TICK,
        "a sender resumes within the grace");
    assertThat(entry.posted().map(PagingRun::threadOf))
        .as("the thread that a sign of life resolves")
        .isEqualTo(job.alarm.map(Entry::thread));
    if (job.alarm.isPresent()) {
      run.situations.count("a sign of life resolves an alarm");
      assertThat(entry.called()).as("those whom the all-clear calls").isEmpty();
      job.alarm = Optional.empty();
      checkPages();
    }
    job.since = entry.at();
    job.heardAt = run.elapsed();
    job.hasTimeGoneBack = false;
    job.graceUntil = 0;
    job.nextAt = run.elapsed() + pause(job);
  }

  /** After an outage, each sender needs a while. Some take longer than the grace. */
  @Override
  public void leapt(long millis) {
    for (Job job : jobs) {
      if (millis >= OUTAGE) {
        // If its last sign seems to lie after the outage, it gets its whole interval instead.
        job.graceUntil = run.elapsed() + (job.hasTimeGoneBack ? job.interval : GRACE) - 10 * TICK;
        job.nextAt = run.elapsed() + run.random.nextLong(GRACE + MINUTE);
      } else if (millis < 0) {
        job.hasTimeGoneBack |= millis < -MINUTE;
        job.graceUntil = 0;
      }
    }
  }

  @Override
  public void proposed(Entry entry, boolean isStale) {
    reach(entry);
    if (entry.posted().isEmpty()) {
      run.situations.count("a proposal has no effect");
      return;
    }
    Job job = jobs.stream().filter(it -> entry.text().contains(it.name)).findAny().orElseThrow();
    assertThat(job.alarm).as("an earlier alarm for the same silence").isEmpty();
    assertThat(entry.at() - job.since)
        .as("the time since the last sign of life")
        .isGreaterThanOrEqualTo(job.interval);
    // Raft would have given a stale proposal the time before the leap.
    assertThat(run.elapsed() < job.graceUntil && ticksOfGrace < MAX_TICKS_OF_GRACE && !isStale)
        .as("an alarm within the grace")
        .isFalse();
    assertThat(entry.called()).as("those whom an alarm calls").containsExactly(onCall);
    run.situations.countIf(job.graceUntil > 0 && !isStale, "a sender doesn't resume");
    run.situations.countIf(job.hadAlarm, "a second silence");
    job.alarm = Optional.of(entry);
    job.hadAlarm = true;
    checkPages();
  }

  /** A leader can't know whether senders could reach the cluster before it was disturbed. */
  @Override
  public void requireUpTo(long time) {
    long disturbedAt = run.leaderDisturbedAt();
    assertThat(jobs)
        .filteredOn(job -> job.alarm.isEmpty() && job.since + job.interval <= time)
        .filteredOn(
            job ->
                job.heardAt > disturbedAt + 2 * TICK && run.leaderHasRightTime()
                    || run.elapsed() > disturbedAt + GRACE + 3 * TICK)
        .map(job -> job.name)
        .as("silences without an alarm")
        .isEmpty();
  }

  /** A clock that has gone back must not put off an alarm until it reaches that time again. */
  private void reach(Entry entry) {
    for (Job job : jobs) {
      run.situations.countIf(
          job.since > entry.at() + MINUTE, "the time goes back past a sign of life");
      job.hasTimeGoneBack &= job.since <= entry.at() + MINUTE;
      job.since = Math.min(job.since, entry.at());
    }
  }

  private void checkPages() {
    assertThat(new PageQueries(run.chat().queries).open(onCall, true, Long.MAX_VALUE, 10).items())
        .map(PageQueries.Open::id)
        .as("the open pages")
        .containsExactlyInAnyOrderElementsOf(
            jobs.stream().flatMap(job -> job.alarm.stream()).map(Entry::index).toList());
  }
}
