package dchat.client.virtual;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Three simulated nodes and the real client, in virtual time. Records the client's load. */
public final class VirtualCluster implements AutoCloseable {
  /** A message that slow mode always refuses. */
  static final String TOO_SOON = "too soon";

  static final long ELECTION_MILLIS = 500;

  // Addresses, after those of the nodes.
  static final int BALANCER = 3;
  static final int NOWHERE = 4;

  private static final ClassLoader CLIENT = new RedirectingLoader();

  /** The client, whose own types belong to another class loader. */
  public interface Client {
    /** Runs the terminal until its thread is interrupted. */
    void chat(URI node, Path folder);

    /** Sends one message without a stream, like {@code dchat send}. */
    void send(List<URI> nodes, String text);

    /** Types keys. A line break is Enter, and the escape character is Escape. */
    void type(String keys);

    String status();
  }

  /** What the balancer sends to the first healthy node. */
  enum Balancing {
    CONNECTIONS,
    REQUESTS,
    /** Nothing: each request goes to any node that accepts it, even a frozen one. */
    BLIND
  }

  record Load(long millis, String target) {}

  final VirtualTime time = new VirtualTime();
  final Random random;
  final List<VirtualNode> nodes =
      IntStream.range(0, 3).mapToObj(i -> new VirtualNode(this, i)).toList();
  final List<Load> requests = new ArrayList<>();
  final List<Load> connections = new ArrayList<>();
  final List<Load> accepted = new ArrayList<>();
  final Set<String> stored = new LinkedHashSet<>();

  /** What the nodes did with each message. */
  final List<String> posts = new ArrayList<>();

  final Client client;
  Optional<VirtualNode> leader = Optional.of(nodes.getFirst());
  long electionMillis = ELECTION_MILLIS;
  long spreadMillis;
  boolean hasPrivateUrls;

  /** Whether the nodes have {@code not-leader = forward}, as with one name or a balancer. */
  boolean forwards;

  Balancing balancing = Balancing.CONNECTIONS;

  /** When a stream last delivered from a node that is up to date. */
  long deliveredAt;

  /** Connections that were opened in an earlier network get no further byte. */
  int network;

  /** Where private URLs lead. It is dead or frozen. */
  final VirtualNode nowhere = new VirtualNode(this, NOWHERE);

  private final List<Thread> threads = new ArrayList<>();

  VirtualCluster(long seed) {
    random = Random.from(new SplittableRandom(seed));
    nowhere.state = VirtualNode.State.DEAD;
    JdkStubs.CLUSTER.set(this);
    try {
      client =
          (Client)
              CLIENT.loadClass("dchat.client.tui.HeadlessClient").getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  void start(Runnable program) {
    threads.add(time.start(program));
  }

  /** Returns the node that gets a new connection. The balancer prefers the first healthy one. */
  VirtualNode nodeAt(int address) {
    return switch (address) {
      case BALANCER -> balanced();
      case NOWHERE -> nowhere;
      default -> nodes.get(address);
    };
  }

  private VirtualNode balanced() {
    boolean isBlind = balancing == Balancing.BLIND;
    List<VirtualNode> usable =
        nodes.stream().filter(node -> node.accepts() && (isBlind || node.isHealthy())).toList();
    if (usable.isEmpty()) {
      return nodes.getFirst();
    }
    return usable.get(isBlind ? random.nextInt(usable.size()) : 0);
  }

  /** Silently drops the client's open connections, while new ones work. */
  void changeNetwork() {
    network++;
    nodes.forEach(VirtualNode::forgetStreams);
  }

  void record(List<Load> loads, String target) {
    loads.add(new Load(time.millis(), target));
    trace((loads == connections ? "connects to " : "asks ") + target);
  }

  void trace(String event) {
    if (Boolean.getBoolean("dchat.trace")) {
      System.out.println(time.millis() + " " + event);
    }
  }

  /** Lets the nodes notice a change, and elect a leader if they need one and can. */
  void elect() {
    time.after(ELECTION_MILLIS - 100, () -> lead(leader.filter(VirtualNode::votes)));
    time.after(
        electionMillis,
        () -> lead(leader.or(() -> nodes.stream().filter(VirtualNode::votes).findFirst())));
  }

  void lead(Optional<VirtualNode> next) {
    leader = next.filter(any -> nodes.stream().filter(VirtualNode::votes).count() > 1);
    nodes.forEach(VirtualNode::heartbeat);
  }

  /** Lets time pass until the condition holds, for five minutes at most. */
  long millisUntil(BooleanSupplier condition) {
    long began = time.millis();
    while (!condition.getAsBoolean() && time.millis() - began < 300_000) {
      time.pass(10);
    }
    return time.millis() - began;
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    time.pass(30_000);
    JdkStubs.CLUSTER.remove();
  }
}
