package dchat.process.overload;

import dchat.process.overload.Activity.Pace;
import dchat.process.overload.Chat.Answer;
import dchat.process.overload.Connection.Head;
import dchat.process.overload.Wave.Client;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the clients of a wave against one node, each on a virtual thread, and judges the answers.
 */
final class Load implements AutoCloseable {
  /** More would only wait in the kernel, until the node takes them for silent. */
  private static final int HANDSHAKES_AT_ONCE = 48;

  /**
   * A node may close a new connection as idle before it reads the request, but not again and again.
   */
  private static final int MAX_SILENT_CLOSES = 3;

  private static final Duration BETWEEN_PIECES = Duration.ofSeconds(8);
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(500);

  /** Nearly two parts of a file, so that the node has stored one and holds the other. */
  private static final int UPLOAD_BEGINNING = 250 << 10;

  private static final int HELD_BACK = 200;

  private final Chat chat;
  private final SmallNode node;
  private final Content content;
  private final long index;
  private final Semaphore handshakes = new Semaphore(HANDSHAKES_AT_ONCE);
  private final Set<Visit> visits = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();
  private final AtomicInteger unsettled;
  private final CountDownLatch ending = new CountDownLatch(1);
  private final Thread arrivals;
  private volatile boolean closed;

  /**
   * @param index a recent index of the log, at which the crowd's streams begin
   */
  Load(Chat chat, SmallNode node, Content content, long index, Wave wave) {
    this.chat = chat;
    this.node = node;
    this.content = content;
    this.index = index;
    unsettled = new AtomicInteger(wave.clients().size());
    arrivals = Thread.startVirtualThread(() -> wave.clients().forEach(this::arrive));
  }

  private void arrive(Client client) {
    if (!closed) {
      handshakes.acquireUninterruptibly();
      var visit = new Visit(client);
      visits.add(visit);
      Thread.startVirtualThread(visit);
    }
  }

  /** Waits until each client has an answer, or has begun its slow request. */
  void awaitPeak() {
    chat.await("all clients have arrived", () -> unsettled.get() == 0);
  }

  /** Lets the patient clients finish at full speed, and the others hang up. */
  void finish() {
    ending.countDown();
    visits.stream().filter(visit -> !visit.finishes).forEach(Visit::hangUp);
    chat.await("the transfers that began have ended", visits::isEmpty);
  }

  /** Returns how many clients of each activity had each outcome. */
  Map<String, Integer> outcomes() {
    return outcomes;
  }

  /** Stops judging, because the node is about to be killed. */
  void expectBreaks() {
    closed = true;
  }

  @Override
  public void close() {
    closed = true;
    ending.countDown();
    do {
      visits.forEach(Visit::hangUp);
    } while (arrivals.isAlive());
    visits.forEach(Visit::hangUp);
  }

  /** Returns whether the load has ended, after waiting for that at most this long. */
  private boolean endsWithin(Duration time) {
    try {
      return ending.await(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private final class Visit implements Runnable {
    private final Client client;
    private final Activity activity;
    private final Request request;
    private final boolean finishes;
    private volatile Connection connection = new Connection();
    private volatile boolean hungUp;
    private boolean arrived;
    private boolean settled;

    Visit(Client client) {
      this.client = client;
      activity = client.activity();
      request = activity.request(content, UUID.randomUUID().toString(), index);
      finishes = client.patient() && !activity.isCrowd() && !activity.isEndless();
    }

    void hangUp() {
      hungUp = true;
      connection.close();
    }

    @Override
    public void run() {
      try {
        int silentCloses = 0;
        while (!hungUp && !closed) {
          try {
            if (attempt()) {
              return;
            }
          } catch (ConnectException _) {
            // The node is starting.
          } catch (SocketTimeoutException _) {
            report("got no answer");
            return;
          } catch (IOException e) {
            count("closed");
            // A slow request may be closed as idle, and so may the surplus of one address.
            boolean isSlow = activity.pace == Pace.SENDS_SLOWLY && activity != Activity.UPLOAD;
            if (isSlow || client.from() == Wave.CROWDED_ADDRESS) {
              return;
            }
            if (++silentCloses == MAX_SILENT_CLOSES) {
              report("was closed without an answer, " + silentCloses + " times in a row: " + e);
              return;
            }
          }
          connection.close();
          endsWithin(BETWEEN_ATTEMPTS);
          connection = new Connection();
        }
      } catch (RuntimeException e) {
        report("got a malformed answer: " + e);
      } finally {
        connection.close();
        settle();
        visits.remove(this);
      }
    }

    /** Returns false if the node isn't ready yet. */
    private boolean attempt() throws IOException {
      chat.open(connection, node, client.from(), client.tls13());
      byte[] head = request.head();
      if (activity.pace == Pace.SENDS_SLOWLY) {
        Connection mine = connection;
        Thread.startVirtualThread(() -> sendSlowly(mine, head));
        if (activity != Activity.UPLOAD) {
          connection.waitWithoutLimit();
          settle();
        }
      } else {
        connection.write(head, 0, head.length);
        connection.write(request.body(), 0, request.body().length);
      }
      markArrived();
      Head response = connection.readHead();
      if (response.status() == 100) {
        count("100");
        settle();
        try {
          connection.waitWithoutLimit();
          response = connection.readHead();
        } catch (IOException e) {
          report("got no answer after the node had asked for its body: " + e);
          return true;
        }
      }
      if (response.status() / 100 != 2) {
        return judge(new Answer(response, connection.readText()));
      }
      count("" + response.status());
      settle();
      try {
        receive();
      } catch (IOException e) {
        // A node may disconnect a stream that lags, because it can resume.
        if (!activity.isEndless()) {
          report("began with " + response.status() + " and was cut: " + e);
        }
      }
      return true;
    }

    private boolean judge(Answer answer) {
      int status = answer.head().status();
      String code = answer.json().path("code").asText();
      count(status + " " + code);
      boolean tooSlow = status == 408 && activity.pace == Pace.SENDS_SLOWLY;
      if (!tooSlow && !closed && !chat.isTemporary(request, answer)) {
        report("got " + answer);
      }
      return !code.equals("not-ready");
    }

    /** Sends most of the request at once, then single bytes, and the rest when the load ends. */
    private void sendSlowly(Connection to, byte[] head) {
      byte[] slow = request.body().length == 0 ? head : request.body();
      int sent = activity == Activity.UPLOAD ? UPLOAD_BEGINNING : slow.length - HELD_BACK;
      try {
        if (slow != head) {
          to.write(head, 0, head.length);
        }
        to.write(slow, 0, sent);
        for (; sent < slow.length - 1 && !endsWithin(BETWEEN_PIECES); sent++) {
          to.write(slow, sent, sent + 1);
        }
        if (finishes) {
          to.write(slow, sent, slow.length);
        }
      } catch (IOException _) {
        // The reading thread judges what the node did.
      }
    }

    private void receive() throws IOException {
      switch (activity.pace) {
        case STAYS -> connection.awaitClose();
        case IDLES -> {
          connection.readText();
          connection.awaitClose();
        }
        case SENDS_SLOWLY -> connection.readText();
        case READS_SLOWLY -> readSlowly();
      }
    }

    private void readSlowly() throws IOException {
      boolean compares = finishes && activity == Activity.DOWNLOAD;
      var file = new ByteArrayOutputStream();
      OutputStream sink = compares ? file : OutputStream.nullOutputStream();
      while (!endsWithin(BETWEEN_PIECES)) {
        sink.write(connection.readPiece());
      }
      if (finishes) {
        connection.readRest(sink);
        count("whole");
      }
      if (compares && !Arrays.equals(file.toByteArray(), content.slides())) {
        report("got other bytes than were uploaded");
      }
    }

    private void markArrived() {
      if (!arrived) {
        arrived = true;
        handshakes.release();
      }
    }

    private void settle() {
      markArrived();
      if (!settled) {
        settled = true;
        unsettled.decrementAndGet();
      }
    }

    private void count(String outcome) {
      if (!hungUp) {
        outcomes.merge(activity + " " + outcome, 1, Integer::sum);
      }
    }

    private void report(String violation) {
      if (!hungUp && !closed) {
        chat.report(activity + " " + violation);
      }
    }
  }
}
