package dchat.client.bench;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Reads many event streams and measures the time from each message's acknowledgement to its
 * arrival. One thread reads them all: every message arrives on all streams at once, and hundreds of
 * threads that wake up for it would delay the load's clients and their acknowledgements.
 */
final class EventStreams implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final String ID = "id: ";
  private static final String CHAT = "event: chat\n";
  private static final long NONE = -1;

  private final List<String> tokens;
  private final List<Target> nodes;
  private final Measurements measurements;
  private final Acknowledgements acknowledgements = new Acknowledgements();
  private final Selector selector = Selector.open();
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private final List<Stream> streams;

  /**
   * Starts opening the streams.
   *
   * @param after index after which the streams begin
   * @param tokens sessions that the streams share, to follow only joined rooms; none for guests
   */
  EventStreams(
      int count, long after, List<String> tokens, List<Target> nodes, Measurements measurements)
      throws IOException {
    this.tokens = tokens;
    this.nodes = nodes;
    this.measurements = measurements;
    streams = IntStream.range(0, count).mapToObj(i -> new Stream(i, after)).toList();
    streams.forEach(stream -> Thread.startVirtualThread(stream::open));
    Thread.ofPlatform().name("bench-streams").daemon().start(this::read);
  }

  /** Waits until all streams are open. Returns false if that takes too long. */
  boolean awaitOpen(Duration patience) throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    for (Stream stream : streams) {
      if (!stream.opened.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        return false;
      }
    }
    return true;
  }

  /** Messages were acknowledged. Thread-safe. */
  void acknowledged(List<Long> indexes, long nowNanos) {
    indexes.forEach(index -> acknowledgements.add(index, nowNanos));
  }

  /** Returns how many streams haven't received the last acknowledged message. */
  long behind() {
    long goal = acknowledgements.highest();
    return streams.stream().filter(stream -> stream.last < goal).count();
  }

  private void read() {
    try {
      while (true) {
        selector.select(key -> ((Stream) key.attachment()).read(key));
      }
    } catch (ClosedSelectorException e) {
      // The measurement has ended.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void arrived(long index, long now) {
    long acknowledged = acknowledgements.find(index);
    if (acknowledged == Acknowledgements.FORGOTTEN) {
      measurements.failed("delivery too late to be measured", now, 1);
    } else {
      boolean early = acknowledged == Acknowledgements.EARLY;
      measurements.done(Kind.DELIVERY, early ? now : acknowledged, now, 1);
    }
  }

  @Override
  public void close() throws IOException {
    for (SelectionKey key : selector.keys()) {
      key.channel().close();
    }
    selector.close();
  }

  /** One stream. If its connection is lost, it resumes on another node. */
  private final class Stream {
    private final CountDownLatch opened = new CountDownLatch(1);
    private final int number;
    private int node;
    private volatile long last;

    /** The beginning of a line whose end hasn't arrived. */
    private String rest = "";

    /** Of the current event. */
    private long index = NONE;

    private boolean chat;

    Stream(int number, long after) {
      this.number = number;
      node = number;
      last = after;
    }

    void open() {
      try {
        while (selector.isOpen() && !tryToOpen(nodes.get(node % nodes.size()))) {
          node++;
          Thread.sleep(PAUSE);
        }
      } catch (InterruptedException | ClosedSelectorException e) {
        // The measurement has ended.
      }
    }

    private boolean tryToOpen(Target target) {
      // With HTTP/1.0, the response isn't divided into chunks.
      String request =
          "GET /v1/events%s HTTP/1.0\r\nHost: %s\r\n%sAccept: text/event-stream\r\nLast-Event-ID: %d\r\n\r\n"
              .formatted(
                  tokens.isEmpty() ? "" : "?scope=joined", target.host(), authorization(), last);
      try {
        SocketChannel channel = SocketChannel.open(target.address());
        channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
        ByteBuffer begin = ByteBuffer.allocate(BUFFER_BYTES / 16);
        String text = text(channel, begin);
        int status = Connection.status(text);
        if (status != 200) {
          channel.close();
          throw new IOException("http " + status);
        }
        rest = "";
        index = NONE;
        chat = false;
        take(text);
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, this);
        selector.wakeup();
        opened.countDown();
        return true;
      } catch (IOException e) {
        lost(e);
        return false;
      }
    }

    private String authorization() {
      // Dividing first puts the streams of each account on all nodes.
      return tokens.isEmpty()
          ? ""
          : Subscribers.authorization(tokens.get(number / nodes.size() % tokens.size()));
    }

    private void lost(IOException why) {
      measurements.retried("stream: " + Connection.describe(why), System.nanoTime());
    }

    void read(SelectionKey key) {
      try {
        take(text((SocketChannel) key.channel(), buffer));
      } catch (IOException e) {
        key.cancel();
        lost(e);
        node++;
        Thread.startVirtualThread(this::open);
      }
    }

    private static String text(SocketChannel channel, ByteBuffer into) throws IOException {
      int length = channel.read(into.clear());
      if (length < 0) {
        channel.close();
        throw new EOFException();
      }
      return new String(into.array(), 0, length, StandardCharsets.ISO_8859_1);
    }

    /** Reads only what is needed to count messages: the index and type of each event. */
    private void take(String text) {
      long now = System.nanoTime();
      measurements.streamed(text.length(), now);
      String lines = rest + text;
      int begin = 0;
      for (int end = lines.indexOf('\n'); end >= 0; end = lines.indexOf('\n', begin)) {
        if (lines.startsWith(ID, begin)) {
          index = Long.parseLong(lines, begin + ID.length(), end, 10);
        } else if (lines.startsWith(CHAT, begin)) {
          chat = true;
        } else if (begin == end) {
          endEvent(now);
        }
        begin = end + 1;
      }
      rest = lines.substring(begin);
    }

    private void endEvent(long now) {
      if (index != NONE) {
        last = index;
        if (chat) {
          arrived(index, now);
        }
      }
      index = NONE;
      chat = false;
    }
  }
}
