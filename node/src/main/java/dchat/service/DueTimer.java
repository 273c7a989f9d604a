package dchat.service;

import dchat.chat.attention.Reminders;
import dchat.chat.command.AttentionCommand.FireReminder;
import dchat.chat.command.LogCommand;
import dchat.chat.command.PagingCommand.AdvancePage;
import dchat.chat.event.PublicHistory;
import dchat.chat.paging.PageQueries;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Lets the leader propose the reminders and the rounds of pages that are due. Only the tables know
 * which have been posted, and the rules decide by the entry's time. So a proposal that is lost is
 * made again at the next look, by whichever node leads then, and one too many has no effect.
 */
public final class DueTimer implements Runnable {
  /** The pause between two looks. */
  public static final Duration EVERY = Duration.ofSeconds(1);

  /** Many people choose nine o'clock, and many alerts fire together. */
  private static final int MAX_AT_ONCE = 200;

  private static final int PORTION = 20;

  private record Planned(LongPredicate isDueAt, LogCommand command) {}

  private final BooleanSupplier leads;
  private final LongSupplier appliedIndex;
  private final PublicHistory history;
  private final InstantSource clock;
  private final Function<LogCommand, CompletionStage<?>> submit;
  private volatile CompletableFuture<?> proposed = CompletableFuture.completedFuture(true);

  /** What is due next, as of an applied index. So an idle leader runs no query. */
  private volatile List<Planned> plan = List.of();

  private volatile long plannedAtIndex = -1;

  DueTimer(
      BooleanSupplier leads,
      LongSupplier appliedIndex,
      PublicHistory history,
      InstantSource clock,
      Function<LogCommand, CompletionStage<?>> submit) {
    this.leads = leads;
    this.appliedIndex = appliedIndex;
    this.history = history;
    this.clock = clock;
    this.submit = submit;
  }

  /** Creates the timer of one node. */
  public static DueTimer of(Services services) {
    Consensus consensus = services.consensus();
    return new DueTimer(
        () -> consensus.status().isLeader(),
        () -> services.chat().get().appliedIndex(),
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

    long index = appliedIndex.getAsLong();
    if (index != plannedAtIndex) {
      plan =
          Stream.concat(
                  new PageQueries(history)
                      .nextDue(MAX_AT_ONCE).stream()
                          .map(due -> new Planned(due::isDueAt, new AdvancePage(due.root()))),
                  Reminders.nextDue(history, MAX_AT_ONCE).stream()
                      .map(atMillis -> new Planned(now -> atMillis <= now, new FireReminder())))
              .toList();
      plannedAtIndex = index;
    }
    long now = clock.millis();
    List<LogCommand> due =
        plan.stream().filter(it -> it.isDueAt().test(now)).map(Planned::command).toList();
    proposed = Portions.write(due, PORTION, this::propose).toCompletableFuture();
  }

  private CompletionStage<Boolean> propose(List<LogCommand> commands) {
    return CompletableFuture.allOf(
            commands.stream()
                .map(command -> submit.apply(command).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> true);
  }
}
