package dchat.service;

import dchat.chat.account.Account;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ImportCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.command.WebhookCommand;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Limits how much one person can post. Each node counts commands and characters per account, and
 * for guests per name and address. All guests from one address together may send the commands of
 * ten people, because a guest can change names with every message. Read markers and preferences are
 * counted separately and may come ten times as fast. Bots get ten times both limits. Webhooks have
 * no limit for text, because many senders never repeat a refused alert.
 */
public final class PersonLimits {
  /** Characters are counted in units of this many. */
  private static final int UNIT = 64;

  private static final int GENEROUS = 10;

  private final RateLimiter commands;
  private final RateLimiter generous;
  private final RateLimiter text;
  private final RateLimiter botText;
  private final LongPredicate isBot;

  private record Bucket(RateLimiter limiter, String key) {}

  /**
   * @param commands how many commands a person may send
   * @param charactersPerHour how much a person may write
   * @param isBot returns whether an account may send ten times as much
   */
  public PersonLimits(
      RateLimiter.Rate commands,
      long charactersPerHour,
      LongPredicate isBot,
      LongSupplier nanoTime) {
    this.isBot = isBot;
    this.commands = new RateLimiter(commands, nanoTime);
    generous =
        new RateLimiter(
            new RateLimiter.Rate(
                commands.burst() * GENEROUS, commands.interval().dividedBy(GENEROUS)),
            nanoTime);
    text = hourly(charactersPerHour / UNIT, nanoTime);
    botText = hourly(charactersPerHour / UNIT * GENEROUS, nanoTime);
  }

  private static RateLimiter hourly(long units, LongSupplier nanoTime) {
    int burst = Math.clamp(units, 1, Integer.MAX_VALUE);
    return new RateLimiter(
        new RateLimiter.Rate(burst, Duration.ofHours(1).dividedBy(burst)), nanoTime);
  }

  /**
   * Counts the commands of one request.
   *
   * @param address the client's
   * @throws Refusal if they exceed a limit; none is counted then
   */
  public void count(List<? extends LogCommand> sent, String address) {
    Map<Bucket, Integer> costs = new HashMap<>();
    for (LogCommand placed : sent) {
      LogCommand command = placed.withoutPlacement();
      for (Bucket bucket : buckets(command, address)) {
        costs.merge(bucket, isText(bucket) ? command.text().length() / UNIT + 1 : 1, Integer::sum);
      }
    }
    costs.replaceAll(this::payable);
    Map<Bucket, Duration> waits = new HashMap<>();
    costs.forEach(
        (bucket, cost) ->
            bucket.limiter.tryTake(bucket.key, cost).ifPresent(wait -> waits.put(bucket, wait)));
    if (!waits.isEmpty()) {
      costs.keySet().removeAll(waits.keySet());
      costs.forEach((bucket, cost) -> bucket.limiter.giveBack(bucket.key, cost));
      var longest = Collections.max(waits.entrySet(), Map.Entry.comparingByValue());
      throw refusal(longest.getKey(), longest.getValue());
    }
  }

  /** Waiting would never help a request that costs more than a full bucket holds. */
  private int payable(Bucket bucket, int cost) {
    int burst = bucket.limiter.burst();
    if (cost > burst && !isText(bucket)) {
      throw new Refusal(
          Refusal.Reason.TOO_LARGE, "Send at most %s commands in one request.".formatted(burst));
    }
    return Math.min(cost, burst);
  }

  private Refusal refusal(Bucket bucket, Duration wait) {
    long seconds = Math.ceilDiv(wait.toNanos(), Duration.ofSeconds(1).toNanos());
    String problem =
        isText(bucket)
            ? "You have reached the hourly limit for text."
            : "You are sending faster than the chat allows.";
    return new Refusal(
        Refusal.Reason.TOO_MANY_COMMANDS,
        "%s Try again in %s s.".formatted(problem, seconds),
        Optional.of(Duration.ofSeconds(seconds)));
  }

  private boolean isText(Bucket bucket) {
    return bucket.limiter == text || bucket.limiter == botText;
  }

  private List<Bucket> buckets(LogCommand command, String address) {
    if (command instanceof ImportCommand) {
      // Only owners import, and always a lot.
      return List.of();
    }
    if (command instanceof MessageCommand.MoveMarker
        || command instanceof AttentionCommand.Personal) {
      return List.of(new Bucket(generous, "reader " + command.sender().orElseThrow().account()));
    }
    if (command instanceof WebhookCommand.PostByHook post) {
      return List.of(new Bucket(generous, "hook " + post.tokenHash()));
    }
    if (command instanceof WebhookCommand.SignOfLife(String tokenHash)) {
      return List.of(new Bucket(generous, "hook " + tokenHash));
    }
    if (command instanceof ChatCommand guest) {
      String key = Account.key(guest.user()) + ' ' + address;
      return List.of(
          new Bucket(commands, key), new Bucket(text, key), new Bucket(generous, address));
    }
    return command.sender().map(SessionRef::account).map(this::bucketsOf).orElse(List.of());
  }

  private List<Bucket> bucketsOf(long account) {
    String key = "account " + account;
    return isBot.test(account)
        ? List.of(new Bucket(generous, key), new Bucket(botText, key))
        : List.of(new Bucket(commands, key), new Bucket(text, key));
  }
}
