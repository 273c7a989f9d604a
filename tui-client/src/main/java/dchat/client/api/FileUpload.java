package dchat.client.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/**
 * Sends a file in slices, each to whichever node answers, so that elections and the death of a node
 * only delay it. Storing a slice twice does no harm. Used once, by one thread.
 */
final class FileUpload {
  /** A multiple of the parts that nodes store, and not much for a slow connection. */
  private static final int SLICE = 4 * 128 * 1024;

  /** How long a slice may take over a slow connection. */
  private static final Duration LONGEST_SLICE = Duration.ofSeconds(30);

  private static final String UNKNOWN_FILE = "unknown-file";
  private static final int MOST_RESTARTS = 3;

  private final HttpClient http;
  private final ChatIds chats;
  private final Addresses addresses;
  private final Session session;
  private final Duration patience;
  private final Consumer<Progress> progress;
  private final Backoff backoff;
  private final Deque<URI> round = new ArrayDeque<>();
  private long lastSuccess = System.nanoTime();
  private int restarts;

  /** Everything before is stored. */
  private long at;

  /**
   * @param patience how long to go on without any success
   */
  FileUpload(
      HttpClient http,
      ChatIds chats,
      Addresses addresses,
      ClientSettings settings,
      Session session,
      Duration patience,
      Consumer<Progress> progress) {
    this.http = http;
    this.chats = chats;
    this.addresses = addresses;
    this.session = session;
    this.patience = patience;
    this.progress = progress;
    backoff =
        new Backoff(settings.firstPause(), settings.longestPause(), RandomGenerator.getDefault());
  }

  /**
   * @param file its id, name, type and size
   * @param sent receives the number of bytes that the cluster has
   * @return {@link Outcome.NoLeader} if it is incomplete. It can be continued later with the same
   *     id
   * @throws IOException if the content can't be read
   */
  Outcome run(SharedFile file, FileChannel content, LongConsumer sent)
      throws IOException, InterruptedException {
    while (true) {
      URI node = next();
      byte[] slice = read(content, at, (int) Math.min(SLICE, file.size() - at));
      String reason;
      Duration pause = Duration.ZERO;
      switch (ask(node, request(file), file.type(), slice)) {
        case Answer.Done(JsonNode body, boolean replayed)
            when body.path("received").asLong() > at -> {
          at = body.path("received").asLong();
          sent.accept(at);
          if (at >= file.size()) {
            return new Outcome.Done(body, replayed);
          }
          lastSuccess = System.nanoTime();
          backoff.reset();
          round.addFirst(node);
          continue;
        }
        case Answer.Rejected(String code, String detail)
            when code.equals(UNKNOWN_FILE) && at > 0 && restarts < MOST_RESTARTS -> {
          // What was there is gone, for example because it was too old.
          restarts++;
          at = 0;
          reason = detail;
        }
        case Answer.Rejected(String code, String detail) -> {
          return new Outcome.Rejected(code, detail);
        }
        case Answer.AdminTokenRequired(String tokenFile, Answer.Rejected refusal) -> {
          return new Outcome.Rejected(refusal.code(), refusal.detail());
        }
        case Answer.Busy(Duration wish, String detail) -> {
          reason = detail;
          pause = wish;
        }
        case Answer.Done d -> reason = Failures.show(node) + " has stored nothing";
        case Answer.Electing e -> reason = "no leader elected";
        case Answer.Redirect r -> reason = Failures.show(node) + " redirects";
        case Answer.NotThere(String why) -> reason = Failures.show(node) + " " + why;
        case Answer.Unknown(String why) -> reason = Failures.show(node) + ": " + why;
      }
      Duration left = patience.minusNanos(System.nanoTime() - lastSuccess);
      if (!left.isPositive()) {
        return new Outcome.NoLeader(reason);
      }
      if (round.isEmpty() || pause.isPositive()) {
        Duration usual = backoff.next();
        Duration longer = pause.compareTo(usual) > 0 ? pause : usual;
        progress.accept(new Progress.Retrying(reason, longer, false));
        Thread.sleep(longer.compareTo(left) < 0 ? longer : left);
      }
    }
  }

  /** Returns the next node, beginning with the leader, which needn't pass the bytes on. */
  private URI next() {
    if (round.isEmpty()) {
      addresses.leader().ifPresent(round::add);
      addresses.all().stream().filter(node -> !round.contains(node)).forEach(round::add);
    }
    return round.poll();
  }

  private String request(SharedFile file) {
    String path = "/v1/files/" + Talk.encoded(file.id());
    return at == 0
        ? path + "?name=" + Talk.encoded(file.name()) + "&size=" + file.size()
        : path + "?offset=" + at;
  }

  private Answer ask(URI node, String path, String type, byte[] slice) throws InterruptedException {
    var obstacle = chats.obstacle(session, node);
    if (obstacle.isPresent()) {
      return new Answer.NotThere(obstacle.get());
    }
    HttpRequest request =
        HttpRequest.newBuilder(node.resolve(path))
            .timeout(LONGEST_SLICE)
            .header("Authorization", session.authorization())
            .header("Content-Type", type)
            .method(path.contains("?offset=") ? "PATCH" : "PUT", BodyPublishers.ofByteArray(slice))
            .build();
    try {
      return Answer.of(http.send(request, BodyHandlers.ofString()), false);
    } catch (ConnectException e) {
      chats.forget(node);
      addresses.leaderIsNot(node);
      return new Answer.NotThere(Failures.describe(e));
    } catch (IOException e) {
      chats.forget(node);
      addresses.leaderIsNot(node);
      return new Answer.Unknown(Failures.describe(e));
    }
  }

  private static byte[] read(FileChannel content, long at, int length) throws IOException {
    ByteBuffer slice = ByteBuffer.allocate(length);
    while (slice.hasRemaining()) {
      if (content.read(slice, at + slice.position()) < 0) {
        throw new EOFException("the file has become shorter while it was sent");
      }
    }
    return slice.array();
  }
}
