package dchat.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.LightArrayRevolverScheduler;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * A scheduler that never runs the timers of push notifications and outgoing webhooks. A test runs
 * them itself, so it needn't wait for them and knows when they look at the chat.
 */
public final class HeldTimers extends LightArrayRevolverScheduler {
  private final ThreadLocal<Runnable> held = new ThreadLocal<>();

  /** Pekko calls this. */
  public HeldTimers(Config config, LoggingAdapter log, ThreadFactory threads) {
    super(config, log, threads);
  }

  public static ActorTestKit kit() {
    return ActorTestKit.create(
        "held-timers",
        ConfigFactory.parseString(
                "pekko { actor.provider = local, daemonic = on, scheduler.implementation = %s }"
                    .formatted(HeldTimers.class.getName()))
            .withFallback(ConfigFactory.load()));
  }

  /** Returns the task that {@code start} schedules. */
  public static Runnable taskOf(ActorTestKit kit, Runnable start) {
    var timers = (HeldTimers) kit.system().classicSystem().scheduler();
    timers.held.remove();
    start.run();
    return Objects.requireNonNull(timers.held.get(), "no timer was held");
  }

  @Override
  public Cancellable scheduleWithFixedDelay(
      FiniteDuration first, FiniteDuration delay, Runnable task, ExecutionContext executor) {
    if (StackWalker.getInstance()
        .walk(
            callers ->
                callers.noneMatch(
                    caller -> caller.getClassName().matches(".*\\.(PushSender|OutgoingHooks)")))) {
      return super.scheduleWithFixedDelay(first, delay, task, executor);
    }
    held.set(task);
    return Cancellable.alreadyCancelled();
  }
}
