package dchat.presence;

import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Knows who is online, idle or typing on all nodes, and which nodes Pekko Cluster can reach. While
 * this node isn't part of the cluster, it knows only its own connections. Thread-safe.
 */
public final class Presence {
  private static final Duration IDLE_AFTER = Duration.ofMinutes(5);

  /**
   * The state of the cluster.
   *
   * @param nodes its members; empty until this node has joined it
   * @param connected accounts connected to the other nodes
   * @param used accounts whose use was recently reported to the other nodes
   */
  record View(Map<NodeId, NodeState> nodes, Set<Long> connected, Set<Long> used) {
    static final View NOT_JOINED = new View(Map.of(), Set.of(), Set.of());
  }

  private final InstantSource clock;
  private final Map<Long, Long> usedAtMillis = new ConcurrentHashMap<>();
  private final Map<Long, Integer> here = new ConcurrentHashMap<>();
  private final Set<Consumer<Typing>> readers = ConcurrentHashMap.newKeySet();
  private volatile View view = View.NOT_JOINED;
  private volatile Consumer<Typing> otherNodes = typing -> {};

  public Presence(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Records a connection.
   *
   * @return to be run once, when the connection has ended
   */
  public Runnable enter(long account) {
    here.merge(account, 1, Integer::sum);
    return () -> here.computeIfPresent(account, (id, count) -> count == 1 ? null : count - 1);
  }

  /** Returns the accounts that are connected to any node. */
  public Set<Long> connected() {
    Set<Long> everywhere = new TreeSet<>(here.keySet());
    everywhere.addAll(view.connected());
    return everywhere;
  }

  public boolean isConnectedHere(long account) {
    return here.containsKey(account);
  }

  /** Returns the accounts that are connected to this node. */
  Set<Long> connectedHere() {
    return new TreeSet<>(here.keySet());
  }

  /** Records that a person is using a client. A frozen one couldn't report the opposite. */
  public void use(long account) {
    usedAtMillis.put(account, clock.millis());
  }

  /** Returns whether no node has had a recent report of use for this account. */
  public boolean isIdle(long account) {
    return !isUsedHere(account) && !view.used().contains(account);
  }

  List<Long> usedHere() {
    return usedAtMillis.keySet().stream().filter(this::isUsedHere).sorted().toList();
  }

  private boolean isUsedHere(long account) {
    return usedAtMillis.getOrDefault(account, 0L) > clock.millis() - IDLE_AFTER.toMillis();
  }

  /** Returns the state of a node in Pekko Cluster, or empty while this node hasn't joined it. */
  public Optional<NodeState> stateOf(NodeId node) {
    Map<NodeId, NodeState> nodes = view.nodes();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(nodes.getOrDefault(node, NodeState.DOWN));
  }

  /** Notifies readers on all nodes that someone is typing. The notice may get lost. */
  public void publish(Typing typing) {
    deliver(typing);
    otherNodes.accept(typing);
  }

  /**
   * Adds a listener for typing notices. It is called on any thread and must not block.
   *
   * @return removes it
   */
  public Runnable onTyping(Consumer<Typing> reader) {
    readers.add(reader);
    return () -> readers.remove(reader);
  }

  /** Passes a notice to this node's listeners. */
  void deliver(Typing typing) {
    readers.forEach(reader -> reader.accept(typing));
  }

  /** Replaces the state of the cluster. */
  void update(View latest) {
    view = latest;
  }

  /** Sets how to send notices to other nodes. */
  void sendTypingTo(Consumer<Typing> nodes) {
    otherNodes = nodes;
  }

  /** Drops the state of the other nodes after this node has lost its connection to them. */
  void disconnect() {
    otherNodes = typing -> {};
    view = View.NOT_JOINED;
  }
}
