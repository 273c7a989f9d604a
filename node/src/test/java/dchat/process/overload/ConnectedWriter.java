package dchat.process.overload;

import dchat.process.overload.Chat.Answer;
import dchat.process.overload.Connection.Head;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * A member with an event stream, who posts a message each second and awaits it on the stream. The
 * member retries as clients do, but only at the same node, since a chat may have no other.
 */
final class ConnectedWriter implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** An address that no other client has. */
  private static final int ADDRESS = 61;

  private final Chat chat;
  private final SmallNode node;
  private final String token;
  private final Connection stream = new Connection();
  private final List<String> delivered = new CopyOnWriteArrayList<>();
  private volatile Connection posts;
  private volatile Object lastFailure = "none";
  private volatile int retries;
  private volatile boolean closed;

  ConnectedWriter(Chat chat, SmallNode node, String token, long index) throws IOException {
    this.chat = chat;
    this.node = node;
    this.token = token;
    chat.open(stream, node, ADDRESS, true);
    Head head = stream.exchange(Request.of(token, "GET /v1/events?after=" + index));
    if (head.status() != 200) {
      throw new AssertionError("a node without load refuses a stream: " + stream.readText());
    }
    Thread.startVirtualThread(this::chat);
  }

  /** Returns the ids of the messages that were acknowledged and came back. */
  List<String> delivered() {
    return List.copyOf(delivered);
  }

  int retries() {
    return retries;
  }

  /** Waits for a message that is begun after this call. */
  void awaitNewMessage() {
    int wanted = delivered.size() + 2;
    try {
      chat.await("the connected writer gets through", () -> delivered.size() >= wanted || closed);
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\nThe writer's last failure: " + lastFailure, e);
    }
  }

  private void chat() {
    try {
      while (!closed) {
        String id = UUID.randomUUID().toString();
        Request post =
            Request.of(token, "PUT /v1/rooms/general/messages/" + id).withJson("{\"text\":\"hi\"}");
        while (!closed && !isAccepted(post)) {
          retries++;
        }
        awaitOnStream(id);
        delivered.add(id);
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    } catch (IOException e) {
      if (!closed) {
        chat.report("the connected writer lost the event stream: " + e);
        stop();
      }
    }
  }

  private boolean isAccepted(Request post) {
    Duration pause = Duration.ofMillis(100);
    try {
      if (posts == null) {
        posts = new Connection();
        chat.open(posts, node, ADDRESS, true);
      }
      var answer = new Answer(posts.exchange(post), posts.readText());
      if (answer.isSuccess()) {
        return true;
      }
      if (!chat.isTemporary(post, answer)) {
        chat.report("the connected writer got " + answer);
      }
      lastFailure = answer;
      pause = pause.plus(answer.head().retryAfter());
    } catch (IOException e) {
      // The node may have closed the connection as idle, or after a refusal.
      posts.close();
      posts = null;
    }
    LockSupport.parkNanos(pause.toNanos());
    return false;
  }

  private void awaitOnStream(String id) throws IOException {
    String recent = "";
    while (!recent.contains(id)) {
      byte[] piece = stream.readPiece();
      if (piece.length == 0) {
        throw new IOException("the node ended it");
      }
      recent =
          recent.substring(Math.max(0, recent.length() - id.length()))
              + new String(piece, StandardCharsets.ISO_8859_1);
    }
  }

  /** Stops posting and judging. */
  void stop() {
    closed = true;
  }

  @Override
  public void close() {
    stop();
    stream.close();
    Connection open = posts;
    if (open != null) {
      open.close();
    }
  }
}
