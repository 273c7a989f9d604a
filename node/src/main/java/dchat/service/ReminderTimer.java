package dchat.service;

import dchat.chat.attention.Reminders;
import dchat.chat.command.AttentionCommand.FireReminder;
import dchat.chat.command.LogCommand;
import dchat.chat.event.PublicHistory;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lets the leader fire the reminders that are due. Only the tables know which have fired, and the
 * rule decides by the entry's time. So a proposal that is lost is made again at the next look, by
 * whichever node leads then, and one too many has no effect.
 */
public final class ReminderTimer implements Runnable {
  /** The pause between two looks. */
  public static final Duration EVERY = Duration.ofSeconds(1);

  /** Many people choose nine o'clock. */
  private static final int MAX_AT_ONCE = 200;

  private final BooleanSupplier leads;
  private final PublicHistory history;
  private final InstantSource clock;
  private final Function<LogCommand, CompletionStage<?>> submit;
  private volatile CompletableFuture<?> proposed = CompletableFuture.completedFuture(true);

  ReminderTimer(
      BooleanSupplier leads,
      PublicHistory history,
      InstantSource clock,
      Function<LogCommand, CompletionStage<?>> submit) {
    this.leads = leads;
    this.history = history;
    this.clock = clock;
    this.submit = submit;
  }

  /** Creates the timer of one node. */
  public static ReminderTimer of(Services services) {
    Consensus consensus = services.consensus();
    return new ReminderTimer(
        () -> consensus.status().isLeader(),
        services.history(),
        services.clock(),
        command -> consensus.submit(command, false));
  }

  /** Looks once. Blocks on the disk. */
  @Override
  public void run() {
    if (!leads.getAsBoolean() || !proposed.isDone()) {
      return;
    }

    proposed =
        CompletableFuture.allOf(
            Stream.generate(FireReminder::new)
                .limit(Reminders.countDue(history, clock.millis(), MAX_AT_ONCE))
                .map(command -> submit.apply(command).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
  }
}
