package dchat.client.bench;

import dchat.client.api.common.Timings;
import dchat.client.bench.Connection.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads many event streams. One thread reads them all: every message arrives on all streams at
 * once, and hundreds of threads that wake up for it would delay the load's clients and their
 * acknowledgements.
 */
final class EventStreams implements AutoCloseable {
  /** The owner of a stream. Its methods must not block. */
  interface Reader {
    /** Returns header lines with a session, to follow only joined rooms. Empty for a guest. */
    String headers();

    /** Returns the browser whose connections the stream shares, if the reader is a person. */
    default Optional<Browser> page() {
      return Optional.empty();
    }

    /**
     * The stream is open, for the first time or again.
     *
     * @param isComplete whether it replays every missed event
     */
    default void connected(boolean isComplete) {}

    /** A message has arrived, with this line of JSON. */
    void received(long index, String data, long nowNanos);
  }

  /** Only for the first connections. After a failure, streams come back like browsers. */
  private static final int OPENING_AT_ONCE = 64;

  private static final long WATCH_MILLIS = Timings.WATCH_EVERY.toMillis();
  private static final long LASTING_MILLIS = Timings.STABLE_STREAM.toMillis();
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final String ID = "id: ";
  private static final String CHAT = "event: chat\n";
  private static final String DATA = "data: ";
  private static final String CLUSTER = "event: cluster\n";
  private static final Pattern SPREAD = Pattern.compile("\"reconnectSpreadMillis\": ?(\\d+)");
  private static final Pattern LEADER = Pattern.compile("\"leader\": ?\"([^\"]+)");
  private static final long NONE = -1;

  private final List<Target> nodes;
  private final Measurements measurements;
  private final Semaphore opened = new Semaphore(0);
  private final Selector selector = Selector.open();
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private final List<Stream> streams;

  /**
   * @param after index after which the streams begin; empty to begin with a snapshot
   */
  EventStreams(
      List<Reader> readers, OptionalLong after, List<Target> nodes, Measurements measurements)
      throws IOException {
    this.nodes = nodes;
    this.measurements = measurements;
    streams =
        IntStream.range(0, readers.size())
            .mapToObj(i -> new Stream(readers.get(i), i, after.orElse(NONE)))
            .toList();
    Thread.ofPlatform().name("bench-streams").daemon().start(this::read);
  }

  /** Opens all streams. Returns false if none opens for too long. */
  boolean open(Duration patience) throws InterruptedException {
    int ahead = Math.min(OPENING_AT_ONCE, streams.size());
    for (int i = 0; i < streams.size() + ahead; i++) {
      if (i >= ahead && !opened.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS)) {
        return false;
      }
      if (i < streams.size()) {
        Load.start(Thread::startVirtualThread, streams.get(i)::open);
      }
    }
    return true;
  }

  /** Returns how many streams haven't reached an index. */
  long behind(long goal) {
    return streams.stream().filter(stream -> stream.last < goal).count();
  }

  private void read() {
    try {
      for (long watchAt = 0; ; ) {
        selector.select(key -> ((Runnable) key.attachment()).run(), WATCH_MILLIS);
        long now = System.currentTimeMillis();
        if (now >= watchAt) {
          watchAt = now + WATCH_MILLIS;
          for (Stream stream : streams) {
            stream.reader.page().ifPresent(page -> stream.route.watch(now, page.isBusy()));
          }
        }
      }
    } catch (ClosedSelectorException e) {
      // The measurement has ended.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    for (SelectionKey key : selector.keys()) {
      key.channel().close();
    }
    selector.close();
    streams.forEach(stream -> stream.route.close());
  }

  /** One stream. If its connection is lost, it resumes on another node. */
  private final class Stream {
    private final Reader reader;
    private final Route route;
    private Retry retry;
    private long openedAt;
    private boolean isNew = true;
    private int node;
    private volatile long last;

    /** The beginning of a line whose end hasn't arrived. */
    private String rest = "";

    /** Of the current event. */
    private long index = NONE;

    private boolean chat;
    private boolean cluster;

    private String data = "";

    Stream(Reader reader, int node, long after) {
      this.reader = reader;
      route = reader.page().map(Browser::route).orElseGet(() -> new Route(node, nodes, ""));
      retry = new Retry(route);
      last = after;
    }

    void open() throws InterruptedException {
      String call = "GET " + (reader.headers().isEmpty() ? "/v1/events" : Pool.EVENTS);
      String position = last == NONE ? "" : "Last-Event-ID: " + last + "\r\n";
      String headers = reader.headers() + "Accept: text/event-stream\r\n" + position;
      while (selector.isOpen()) {
        node = route.current();
        boolean isStandby = route.isStandby(node);
        if (isStandby) {
          route.dropStandby();
        }
        Pool.Exchange exchange =
            route
                .pool(node)
                .exchange(call, headers, "", isStandby, retry.timeout(PageTimings.OPEN_TIMEOUT));
        if (exchange.stream().isPresent()) {
          begin(exchange.stream().get(), exchange.response());
          return;
        }
        moveOn(exchange.response(), false);
      }
    }

    /** Chooses the next node and waits, like the browser client's {@code connection.js}. */
    private void moveOn(Response failure, boolean hasBroken) throws InterruptedException {
      measurements.retried("stream: " + failure.reason(), System.nanoTime());
      long wait = route.lost(node);
      if (hasBroken && wait > 0) {
        route.awaitTurn(wait, node);
      } else {
        Thread.sleep(wait);
      }
      if (failure.code().equals("not-ready") && retry.excuse()) {
        return;
      }
      long pause = retry.failed(node, failure);
      long turn = retry.failures() > nodes.size() + 1 ? route.stagger() : 0;
      Thread.sleep(
          Math.max(isOutage() ? Math.max(pause, turn) : 0, retry.blockedFor(route.current())));
    }

    private boolean isOutage() {
      return retry.failures() >= Math.max(2, nodes.size());
    }

    private void begin(Wire wire, Response response) {
      SocketChannel channel = wire.channel();
      rest = "";
      index = NONE;
      chat = false;
      cluster = false;
      openedAt = System.currentTimeMillis();
      reader.connected(
          response.head().contains("x-dchat-replay:") && !isOutage() && !route.isOffline());
      route.connected(() -> hangUp(channel));
      take(response.body());
      try {
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, (Runnable) () -> read(wire));
        selector.wakeup();
      } catch (IOException | ClosedSelectorException e) {
        // The measurement has ended.
        wire.close();
      }
    }

    private static void hangUp(SocketChannel channel) {
      try {
        // The selector doesn't report a channel that was closed.
        channel.shutdownInput();
      } catch (IOException e) {
        // The connection has broken already.
      }
    }

    private void read(Wire wire) {
      try {
        take(wire.read(buffer));
      } catch (IOException e) {
        wire.close();
        boolean hasLasted =
            System.currentTimeMillis() - route.silence() - openedAt >= LASTING_MILLIS;
        boolean hasBroken =
            hasLasted && route.whyLeft().stream().allMatch(Route.NETWORK_CHANGED::equals);
        if (hasLasted) {
          retry = new Retry(route);
        }
        Load.start(
            Thread::startVirtualThread,
            () -> {
              moveOn(Response.none(route.whyLeft().orElse(Connection.describe(e))), hasBroken);
              open();
            });
      }
    }

    /** Reads only what is needed to count messages: the index, type and line of data. */
    private void take(String text) {
      long now = System.nanoTime();
      measurements.streamed(text.length(), now);
      route.heard();
      String lines = rest + text;
      int begin = 0;
      for (int end = lines.indexOf('\n'); end >= 0; end = lines.indexOf('\n', begin)) {
        if (lines.startsWith(ID, begin)) {
          index = Long.parseLong(lines, begin + ID.length(), end, 10);
        } else if (lines.startsWith(CHAT, begin)) {
          chat = true;
        } else if (chat && lines.startsWith(DATA, begin)) {
          data = lines.substring(begin, end);
        } else if (lines.startsWith(CLUSTER, begin)) {
          cluster = true;
        } else if (cluster && lines.startsWith(DATA, begin)) {
          learn(lines.substring(begin, end));
          cluster = false;
        } else if (begin == end) {
          endEvent(now);
        }
        begin = end + 1;
      }
      rest = lines.substring(begin);
      // A message that is sent before the snapshot would be part of it.
      if (isNew && last != NONE) {
        isNew = false;
        opened.release();
      }
    }

    private void learn(String state) {
      Matcher leader = LEADER.matcher(state);
      Matcher spread = SPREAD.matcher(state);
      route.learn(
          leader.find() ? leader.group(1) : "",
          state.contains("\"behind\""),
          spread.find() ? Long.parseLong(spread.group(1)) : 0);
    }

    private void endEvent(long now) {
      if (index != NONE) {
        last = index;
        if (chat) {
          reader.received(index, data, now);
        }
      }
      index = NONE;
      chat = false;
    }
  }
}
