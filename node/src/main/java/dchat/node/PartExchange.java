package dchat.node;

import dchat.chat.ChatStorageException;
import dchat.chat.file.PartKey;
import dchat.chat.file.PartRecovery;
import dchat.chat.file.StoredPart;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Fetches parts of files from the other members, and answers their requests. The actor is {@code
 * /user/file-parts}.
 */
final class PartExchange implements PartRecovery {
  static final String NAME = "file-parts";

  static final Duration TIMEOUT = Duration.ofSeconds(3);

  /**
   * The timeout for a peer that has missed the long one. Otherwise one stopped node would delay a
   * snapshot by seconds for each part that the others lack, too.
   */
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(100);

  /** How long the short timeout applies, unless the peer answers before. */
  private static final Duration SILENT_FOR = Duration.ofSeconds(15);

  /** Messages between nodes. */
  sealed interface Message {}

  /**
   * Asks for a part.
   *
   * @param history the same key means other bytes in another history
   */
  record Fetch(long request, NodeId from, String clusterName, String history, PartKey part)
      implements Message {}

  /**
   * Answers a {@link Fetch}.
   *
   * @param bytes empty if the sender has no intact copy
   */
  record Copy(long request, NodeId from, byte[] bytes) implements Message {}

  private final String clusterName;
  private final Supplier<RaftStatus> status;
  private final BiConsumer<String, Message> send;
  private final Duration timeout;
  private final Map<Long, BlockingQueue<Copy>> waiting = new ConcurrentHashMap<>();
  private final Map<NodeId, Long> silentSinceNanos = new ConcurrentHashMap<>();
  private volatile Supplier<Optional<String>> history = Optional::empty;

  /**
   * @param send sends a message to this actor at a peer's address
   */
  PartExchange(
      String clusterName,
      Supplier<RaftStatus> status,
      BiConsumer<String, Message> send,
      Duration timeout) {
    this.clusterName = clusterName;
    this.status = status;
    this.send = send;
    this.timeout = timeout;
  }

  /**
   * Returns the actor, which needs a dispatcher that may block. Nothing is fetched before.
   *
   * @param history the id of this node's history
   * @param ownCopy reads a part if it is intact
   */
  Behavior<Message> serve(
      Supplier<Optional<String>> history, Function<PartKey, Optional<byte[]>> ownCopy) {
    this.history = history;
    return Behaviors.receiveMessage(
        message -> {
          switch (message) {
            case Fetch fetch -> answer(fetch, ownCopy);
            case Copy copy -> {
              silentSinceNanos.remove(copy.from());
              Optional.ofNullable(waiting.get(copy.request())).ifPresent(queue -> queue.add(copy));
            }
          }
          return Behaviors.same();
        });
  }

  /** Files may be private, so they go only to the recorded addresses of members. */
  private void answer(Fetch fetch, Function<PartKey, Optional<byte[]>> ownCopy) {
    RaftStatus now = status.get();
    Optional<Member> asker = now.membership().find(fetch.from());
    if (asker.isEmpty() || !clusterName.equals(fetch.clusterName())) {
      return;
    }
    Optional<byte[]> bytes;
    try {
      boolean sameHistory = history.get().filter(own -> own.equals(fetch.history())).isPresent();
      bytes = sameHistory ? ownCopy.apply(fetch.part()) : Optional.empty();
    } catch (ChatStorageException unavailable) {
      // The peer asks again later.
      bytes = Optional.empty();
    }
    send.accept(
        asker.get().raftAddress(),
        new Copy(fetch.request(), now.self(), bytes.orElse(new byte[0])));
  }

  /** Asks all members at once, so that a stopped one costs no time if another has the part. */
  @Override
  public Optional<byte[]> recover(StoredPart damaged) {
    Optional<String> own = history.get();
    if (own.isEmpty()) {
      return Optional.empty();
    }
    RaftStatus now = status.get();
    List<Member> peers = now.membership().othersThan(now.self());
    // Random, so that a late answer to an earlier process matches no request.
    long request = ThreadLocalRandom.current().nextLong();
    var answers = new LinkedBlockingQueue<Copy>();
    waiting.put(request, answers);
    try {
      var fetch = new Fetch(request, now.self(), clusterName, own.get(), damaged.key());
      peers.forEach(peer -> send.accept(peer.raftAddress(), fetch));
      return firstMatch(damaged, answers, new HashSet<>(peers.stream().map(Member::id).toList()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } finally {
      waiting.remove(request);
    }
  }

  private Optional<byte[]> firstMatch(
      StoredPart damaged, BlockingQueue<Copy> answers, Set<NodeId> pending)
      throws InterruptedException {
    long begun = System.nanoTime();
    while (!pending.isEmpty()) {
      Duration limit = pending.stream().allMatch(this::isSilent) ? SHORT_TIMEOUT : timeout;
      Copy copy = answers.poll(begun + limit.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (copy == null) {
        pending.stream()
            .filter(peer -> !isSilent(peer))
            .forEach(peer -> silentSinceNanos.put(peer, System.nanoTime()));
        break;
      }
      if (pending.remove(copy.from()) && damaged.matches(copy.bytes())) {
        return Optional.of(copy.bytes());
      }
    }
    return Optional.empty();
  }

  private boolean isSilent(NodeId peer) {
    Long since = silentSinceNanos.get(peer);
    return since != null && System.nanoTime() - since < SILENT_FOR.toNanos();
  }
}
