package dchat.node;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import ch.qos.logback.core.util.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Limits how often libraries log the same line. For example, Pekko warns about each message to a
 * wrong address. DChat's own log lines aren't limited. Configured in {@code logback.xml}.
 */
public final class RepeatedLineFilter extends Filter<ILoggingEvent> {
  private static final int REMEMBERED = 100;

  /** Pekko logs these while a peer starts or is stopped. DChat reports peers that stay away. */
  private static final Pattern PEER_IS_DOWN =
      Pattern.compile(
          "Restarting it.*(HandshakeTimeoutException|TcpException: The connection )"
              + "|^Outbound .* failed after shutdown|^Quarantine .* ignored because unknown UID");

  private final Map<String, Long> lastLoggedMillis =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > REMEMBERED;
        }
      };

  private Duration silence = Duration.buildBySeconds(60);

  /** How long to suppress a repeated line, in Logback's format: {@code 60 seconds}. */
  public void setSilence(Duration silence) {
    this.silence = silence;
  }

  @Override
  public synchronized FilterReply decide(ILoggingEvent event) {
    if (event.getLoggerName().startsWith("dchat")) {
      return FilterReply.NEUTRAL;
    }
    if (event.getMarkerList() != null
        && event.getFormattedMessage().startsWith("Uncaught error from thread")) {
      // Pekko has just printed this fatal error and its stack trace to standard error.
      return FilterReply.DENY;
    }
    if (PEER_IS_DOWN.matcher(event.getFormattedMessage()).find()) {
      return FilterReply.DENY;
    }
    String line = event.getLoggerName() + event.getFormattedMessage();
    Long lastLogged = lastLoggedMillis.get(line);
    if (lastLogged != null && event.getTimeStamp() - lastLogged < silence.getMilliseconds()) {
      return FilterReply.DENY;
    }
    lastLoggedMillis.put(line, event.getTimeStamp());
    return FilterReply.NEUTRAL;
  }
}
