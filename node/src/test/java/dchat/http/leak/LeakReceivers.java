package dchat.http.leak;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dchat.push.FakePushService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Receives what nodes send by themselves: notifications, calls of programs, and their log. */
final class LeakReceivers implements AutoCloseable {
  /** A request of an outgoing webhook. */
  record Call(String path, String body) {}

  final FakePushService push = new FakePushService();
  final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  final Queue<String> linesWithMarkers = new ConcurrentLinkedQueue<>();
  final AtomicInteger lines = new AtomicInteger();

  /** Numbers the histories, because a notification may arrive after its history has ended. */
  final AtomicInteger histories = new AtomicInteger();

  private final HttpServer program =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();

  /** A filter sees the lines of all levels, and leaves the loggers of other tests as they are. */
  private final TurboFilter log =
      new TurboFilter() {
        @Override
        public FilterReply decide(
            Marker marker, Logger logger, Level level, String text, Object[] values, Throwable e) {
          if (text != null && !logger.getName().startsWith("dchat.raft")) {
            note(text + " " + Arrays.deepToString(values), e);
          }
          return FilterReply.NEUTRAL;
        }
      };

  LeakReceivers() throws IOException {
    program.createContext("/", this::answer);
    program.start();
    log.start();
    logging.addTurboFilter(log);
  }

  String programOrigin() {
    return "http://127.0.0.1:" + program.getAddress().getPort();
  }

  /** Returns the settings that let a node reach these receivers, and no others. */
  String[] settings() {
    return new String[] {
      "push.allowed-services = [\"%s\"]".formatted(push.origin()),
      "hooks.allowed-targets = [\"%s\"]".formatted(programOrigin())
    };
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      calls.add(new Call(exchange.getRequestURI().getPath(), body));
      exchange.sendResponseHeaders(200, -1);
    }
  }

  private void note(String text, Throwable failure) {
    var line = new StringBuilder(text);
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      line.append(' ').append(cause);
    }
    lines.incrementAndGet();
    if (!LeakModel.markersIn(line.toString()).isEmpty()) {
      linesWithMarkers.add(line.toString());
    }
  }

  @Override
  public void close() {
    logging.getTurboFilterList().remove(log);
    program.stop(0);
    push.close();
  }
}
