package dchat.client.bench;

import dchat.client.api.events.ReconnectPause;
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
import java.util.concurrent.ThreadLocalRandom;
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

    default boolean keepsStandby() {
      return false;
    }

    /**
     * The stream will use this node next.
     *
     * @param node counted round the list
     */
    default void movesTo(int node) {}

    /**
     * The stream is open, for the first time or again.
     *
     * @param isComplete whether it replays every missed event
     * @param hangUp breaks the connection, as a change of networks does
     */
    default void connected(boolean isComplete, Runnable hangUp) {}

    /** A message has arrived, with this line of JSON. */
    void received(long index, String data, long nowNanos);
  }

  /** Only for the first connections. After a failure, streams come back like browsers. */
  private static final int OPENING_AT_ONCE = 64;

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final String ID = "id: ";
  private static final String CHAT = "event: chat\n";
  private static final String DATA = "data: ";
  private static final String CLUSTER = "event: cluster\n";
  private static final Pattern SPREAD = Pattern.compile("\"reconnectSpreadMillis\": ?(\\d+)");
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
        Thread.startVirtualThread(streams.get(i)::open);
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
      while (true) {
        selector.select(key -> ((Runnable) key.attachment()).run());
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
    streams.forEach(stream -> stream.standby.take().ifPresent(idle -> idle.wire().close()));
  }

  /** One stream. If its connection is lost, it resumes on another node. */
  private final class Stream {
    private final Reader reader;
    private final StandbyWire standby = new StandbyWire(nodes);
    private boolean isNew = true;
    private int node;
    private volatile long last;

    /** The data of the last {@code cluster} event. */
    private String state = "";

    private long waitedMillis;
    private int step = 1;

    /** The beginning of a line whose end hasn't arrived. */
    private String rest = "";

    /** Of the current event. */
    private long index = NONE;

    private boolean chat;
    private boolean cluster;

    private String data = "";

    Stream(Reader reader, int node, long after) {
      this.reader = reader;
      this.node = node;
      last = after;
    }

    void open() {
      try {
        Thread.sleep(waitedMillis);
        while (selector.isOpen() && !tryToOpen(nodes.get(node % nodes.size()), Optional.empty())) {
          moveOn();
          Thread.sleep(PAUSE);
        }
      } catch (InterruptedException e) {
        // The measurement has ended.
      }
    }

    private void resume() {
      Optional<StandbyWire.Idle> warm = standby.take();
      if (warm.isPresent()) {
        standby.suspect(node);
        standby.postpone();
        node = warm.get().node();
        reader.movesTo(node);
      }
      if (warm.isEmpty() || !tryToOpen(nodes.get(node), warm.map(StandbyWire.Idle::wire))) {
        moveOn();
        open();
      }
    }

    private void moveOn() {
      node = standby.after(node, step);
      reader.movesTo(node);
    }

    /** Chooses a pause and a direction like the browser client's {@code connection.js}. */
    private void drawTurn() {
      Matcher spread = SPREAD.matcher(state);
      var random = ThreadLocalRandom.current();
      boolean isCrowded = !standby.hasWorked() && spread.find();
      waitedMillis =
          ReconnectPause.draw(isCrowded ? Long.parseLong(spread.group(1)) : 0, random).toMillis();
      step = isCrowded && random.nextBoolean() ? nodes.size() - 1 : 1;
    }

    private boolean tryToOpen(Target target, Optional<Wire> warm) {
      try {
        Wire wire =
            warm.isPresent() ? warm.get() : new Wire(SocketChannel.open(target.address()), target);
        try {
          begin(wire, target);
          return true;
        } catch (IOException | ClosedSelectorException e) {
          wire.close();
          throw e;
        }
      } catch (IOException e) {
        lost(e);
        return false;
      } catch (ClosedSelectorException e) {
        return false;
      }
    }

    private void begin(Wire wire, Target target) throws IOException {
      String headers = reader.headers();
      // With HTTP/1.0, the response isn't divided into chunks.
      String request =
          "GET /v1/events%s HTTP/1.0\r\nHost: %s\r\n%sAccept: text/event-stream\r\n%s\r\n"
              .formatted(
                  headers.isEmpty() ? "" : "?scope=joined",
                  target.host(),
                  headers,
                  last == NONE ? "" : "Last-Event-ID: " + last + "\r\n");
      String text = wire.ask(request);
      SocketChannel channel = wire.channel();
      rest = "";
      index = NONE;
      chat = false;
      reader.connected(text.contains("X-DChat-Replay:"), () -> hangUp(channel));
      take(text);
      channel.configureBlocking(false);
      channel.register(selector, SelectionKey.OP_READ, (Runnable) () -> read(wire));
      selector.wakeup();
    }

    private static void hangUp(SocketChannel channel) {
      try {
        // The selector doesn't report a channel that was closed.
        channel.shutdownInput();
      } catch (IOException e) {
        // The connection has broken already.
      }
    }

    private void lost(IOException why) {
      measurements.retried("stream: " + Connection.describe(why), System.nanoTime());
    }

    private void read(Wire wire) {
      try {
        take(wire.read(buffer));
      } catch (IOException e) {
        lost(e);
        wire.close();
        drawTurn();
        Thread.startVirtualThread(this::resume);
      }
    }

    /** Reads only what is needed to count messages: the index, type and line of data. */
    private void take(String text) {
      long now = System.nanoTime();
      measurements.streamed(text.length(), now);
      if (reader.keepsStandby() && !state.contains("\"leader\":null")) {
        standby.refresh(node, now);
      }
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
          state = lines.substring(begin, end);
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
