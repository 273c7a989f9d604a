package dchat.node.config;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import java.util.Iterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The level and format of the log. */
public enum LogSettings {
  /** One readable line per event. */
  TEXT,
  /** One object per line, for log collectors. */
  JSON;

  /**
   * @param level the level of DChat's own loggers, as Logback names it
   */
  public void use(String level) {
    use((LoggerContext) LoggerFactory.getILoggerFactory(), level);
  }

  void use(LoggerContext context, String level) {
    context.getLogger("dchat").setLevel(Level.toLevel(level));
    if (this == JSON) {
      Iterator<Appender<ILoggingEvent>> appenders =
          context.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders();
      while (appenders.hasNext()) {
        if (appenders.next() instanceof OutputStreamAppender<ILoggingEvent> stream) {
          writeJson(context, stream);
        }
      }
    }
  }

  private static void writeJson(LoggerContext context, OutputStreamAppender<ILoggingEvent> stream) {
    JsonEncoder encoder = new JsonEncoder();
    encoder.setContext(context);
    // Write only the formatted message, because the pattern and its arguments would repeat it.
    encoder.setWithFormattedMessage(true);
    encoder.setWithMessage(false);
    encoder.setWithArguments(false);
    encoder.setWithContext(false);
    encoder.setWithSequenceNumber(false);
    encoder.setWithNanoseconds(false);
    encoder.setWithMDC(false);
    encoder.start();
    stream.setEncoder(encoder);
  }
}
