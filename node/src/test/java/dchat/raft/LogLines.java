package dchat.raft;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.LoggerFactory;

/**
 * Collects the log lines of all RaftActors in one actor system. Only one instance can be open at a
 * time, because it changes the logger's level.
 */
public final class LogLines implements AutoCloseable {
  /** The name of the lock for tests that use this class. */
  public static final String LOGGER = "the logger of RaftActor";

  private final Logger logger = (Logger) LoggerFactory.getLogger(RaftActor.class);
  private final Predicate<String> threads;
  private final Level levelBefore = logger.getLevel();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          if (threads.test(event.getThreadName())) {
            lines.add(event.getLevel() + " " + event.getFormattedMessage());
          }
        }
      };

  LogLines(ActorSystem<?> system) {
    this(name -> name.startsWith(system.name() + "-"));
  }

  /** For a simulation, whose actors run on the test's thread. */
  public static LogLines ofThisThread() {
    return new LogLines(Thread.currentThread().getName()::equals);
  }

  private LogLines(Predicate<String> threads) {
    this.threads = threads;
    logger.setLevel(Level.INFO);
    logger.setAdditive(false);
    appender.start();
    logger.addAppender(appender);
  }

  public List<String> containing(String text) {
    return lines.stream().filter(line -> line.contains(text)).toList();
  }

  @Override
  public void close() {
    logger.detachAppender(appender);
    logger.setAdditive(true);
    logger.setLevel(levelBefore);
    appender.stop();
  }
}
