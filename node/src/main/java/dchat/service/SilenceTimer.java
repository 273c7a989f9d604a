package dchat.service;

import dchat.chat.ChatView;
import dchat.chat.command.LogCommand;
import dchat.chat.command.WebhookCommand.CheckSilence;
import dchat.chat.webhook.Alarm;
import dchat.chat.webhook.Hook;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lets the leader propose the alarms of webhooks that have fallen silent. As for {@link DueTimer},
 * the rules decide. But only a node knows that DChat itself was down, and that senders couldn't
 * reach it.
 */
public final class SilenceTimer implements Runnable {
  /** Longer than a failover, and shorter than the shortest interval. */
  static final Duration OUTAGE = Duration.ofSeconds(5);

  /**
   * The time that senders get after an outage. A whole interval could hide a daily job for ever.
   */
  static final Duration GRACE = Duration.ofMinutes(3);

  /** The most time that senders get in all, if one outage follows another. */
  static final Duration MAX_GRACE = Duration.ofMinutes(10);

  private static final int MAX_AT_ONCE = 20;

  /** What a node knows about the leader. */
  enum Leader {
    NONE,
    OTHER,
    SELF
  }

  private final Supplier<Leader> leader;
  private final Supplier<ChatView> chat;
  private final InstantSource clock;
  private final Function<LogCommand, CompletionStage<?>> submit;
  private volatile CompletableFuture<?> proposed = CompletableFuture.completedFuture(true);
  private volatile long upAtMillis;
  private volatile long backAtMillis;
  private volatile long grantedMillis;

  SilenceTimer(
      Supplier<Leader> leader,
      Supplier<ChatView> chat,
      InstantSource clock,
      Function<LogCommand, CompletionStage<?>> submit) {
    this.leader = leader;
    this.chat = chat;
    this.clock = clock;
    this.submit = submit;
  }

  /** Creates the timer of one node. */
  public static SilenceTimer of(Services services) {
    Consensus consensus = services.consensus();
    return new SilenceTimer(
        () -> leader(consensus.status()),
        services.chat(),
        services.clock(),
        command -> consensus.submit(command, false));
  }

  private static Leader leader(RaftStatus status) {
    if (status.isLeader()) {
      return Leader.SELF;
    }
    return status.leader().isPresent() ? Leader.OTHER : Leader.NONE;
  }

  /** Looks once. The node's start, a pause and a jump of its clock count as outages too. */
  @Override
  public void run() {
    Leader known = leader.get();
    if (known == Leader.NONE) {
      return;
    }
    long now = clock.millis();
    if (now - upAtMillis > OUTAGE.toMillis()) {
      backAtMillis = now;
    } else {
      backAtMillis = Math.min(backAtMillis, now);
      grantedMillis = isInGrace(now) ? grantedMillis + Math.max(0, now - upAtMillis) : 0;
    }
    upAtMillis = now;
    if (known == Leader.SELF && proposed.isDone()) {
      ChatView view = chat.get();
      proposed =
          CompletableFuture.allOf(
              view.moderation().hooks().values().stream()
                  .filter(hook -> isDue(hook, view, now))
                  .limit(MAX_AT_ONCE)
                  .map(hook -> submit.apply(new CheckSilence(hook.name())).toCompletableFuture())
                  .toArray(CompletableFuture<?>[]::new));
    }
  }

  private boolean isInGrace(long now) {
    return now - backAtMillis < GRACE.toMillis();
  }

  private boolean isDue(Hook hook, ChatView view, long now) {
    Alarm alarm = hook.alarm();
    // A start waits for the grace too: if the view is outdated, the same command raises the alarm.
    boolean needsStart = alarm.needsStartAt(now);
    boolean isExcused =
        (needsStart || alarm.sinceMillis() < backAtMillis - OUTAGE.toMillis())
            && isInGrace(now)
            && grantedMillis < MAX_GRACE.toMillis();
    return !isExcused && (needsStart || alarm.isOverdueAt(now) && view.isOpen(hook.room()));
  }
}
