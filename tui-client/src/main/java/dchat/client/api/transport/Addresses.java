package dchat.client.api.transport;

import dchat.client.api.common.ClusterStatus;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * The cluster's addresses: the configured ones, and those that members have reported for each
 * other. Commands follow redirects only to these addresses, so that no response can send them to an
 * unknown server, and never from https to http.
 */
public final class Addresses {
  /** Java closes a pooled connection after this idle time. */
  private static final long POOLED_NANOS = 30_000_000_000L;

  private final List<URI> seeds;
  private final Optional<URI> publicAddress;
  private final boolean encrypted;
  private final AtomicReference<List<URI>> members = new AtomicReference<>(List.of());
  private final AtomicReference<Optional<URI>> leader = new AtomicReference<>(Optional.empty());
  private final Map<URI, Long> reachedNanos = new ConcurrentHashMap<>();
  private final Set<URI> unreachable = ConcurrentHashMap.newKeySet();
  private volatile List<URI> unconfirmed = List.of();
  private volatile Optional<Store> store = Optional.empty();

  /** Keeps the members from one run of the client to the next. */
  public interface Store {
    void save(List<URI> members);

    /** Passes the saved members to {@link Addresses#admit} if they are needed. */
    void recall();
  }

  public Addresses(List<URI> seeds, Optional<URI> publicAddress) {
    if (seeds.isEmpty()) {
      throw new IllegalArgumentException("at least one node's address is needed");
    }
    this.seeds = seeds.stream().map(Addresses::origin).distinct().toList();
    this.publicAddress = publicAddress.map(Addresses::origin);
    encrypted = this.seeds.stream().allMatch(seed -> seed.getScheme().equals("https"));
  }

  /** Returns empty unless {@code text} is an http or https URL with a host. */
  public static Optional<URI> parse(String text) {
    try {
      URI uri = new URI(text.strip());
      boolean http = "http".equalsIgnoreCase(uri.getScheme());
      boolean https = "https".equalsIgnoreCase(uri.getScheme());
      return (http || https) && uri.getHost() != null ? Optional.of(uri) : Optional.empty();
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  /** Returns scheme, host and port only: {@code http://node1:9000}. */
  public static URI origin(URI uri) {
    String scheme = uri.getScheme().toLowerCase(Locale.ROOT);
    int usual = scheme.equals("https") ? 443 : 80;
    int port = uri.getPort() == usual ? -1 : uri.getPort();
    String host = uri.getHost().toLowerCase(Locale.ROOT);
    return URI.create(scheme + "://" + host + (port < 0 ? "" : ":" + port));
  }

  /** Returns whether nobody else on the network can read requests to this address. */
  public static boolean isPrivate(URI node) {
    if (node.getScheme().equalsIgnoreCase("https")) {
      return true;
    }
    try {
      return Arrays.stream(InetAddress.getAllByName(node.getHost()))
          .allMatch(InetAddress::isLoopbackAddress);
    } catch (UnknownHostException e) {
      // With an unknown host, nothing can be sent anyway.
      return true;
    }
  }

  public void learn(ClusterStatus status) {
    learn(
        status.members().stream().flatMap(m -> m.http().stream()).toList(),
        status.members().stream().flatMap(m -> m.publicUrl().stream()).toList());
  }

  /** Takes the members' public names if they are for this client, otherwise their own addresses. */
  public void learn(List<URI> own, List<URI> named) {
    learn(ClusterStatus.arePublic(seeds.stream(), own) && !named.isEmpty() ? named : own);
  }

  /** Replaces the reported addresses. */
  public void learn(List<URI> told) {
    setMembers(told);
    store.filter(any -> !told.isEmpty()).ifPresent(saved -> saved.save(told));
  }

  public void keepIn(Store next) {
    store = Optional.of(next);
  }

  /** Falls back on an earlier run's members, and returns whether that added any. May block. */
  public boolean recall() {
    List<URI> before = all();
    if (members.get().isEmpty() || !unconfirmed.isEmpty()) {
      store.ifPresent(Store::recall);
    }
    return !before.containsAll(all());
  }

  /** Uses the confirmed nodes. The rest stay excluded, even if a member lists them later. */
  public synchronized void admit(List<URI> saved, Predicate<URI> isConfirmed) {
    List<URI> confirmed = saved.stream().filter(isConfirmed).toList();
    // A client that starts offline confirms none, and must still learn them from a given node.
    unconfirmed =
        confirmed.isEmpty()
            ? List.of()
            : saved.stream().filter(n -> !confirmed.contains(n)).toList();
    setMembers(confirmed);
  }

  private void setMembers(List<URI> told) {
    members.set(
        told.stream()
            .map(Addresses::origin)
            .filter(member -> !encrypted || member.getScheme().equals("https"))
            .filter(member -> !unconfirmed.contains(member))
            .distinct()
            .toList());
  }

  public boolean knows(URI uri) {
    URI origin = origin(uri);
    return seeds.contains(origin)
        || members.get().contains(origin)
        || publicAddress.filter(origin::equals).isPresent();
  }

  /** Returns every known node, the configured ones first. Never empty. */
  public List<URI> all() {
    Set<URI> all = new LinkedHashSet<>(seeds);
    all.addAll(members.get());
    return List.copyOf(all);
  }

  /** Returns every known node, starting with the one after {@code node}, which comes last. */
  public List<URI> after(URI node) {
    List<URI> all = all();
    int at = all.indexOf(origin(node));
    List<URI> rotated = new ArrayList<>(all.subList(at + 1, all.size()));
    rotated.addAll(all.subList(0, at + 1));
    return rotated;
  }

  public Optional<URI> leader() {
    return leader.get();
  }

  public void leaderIs(URI node) {
    leader.set(Optional.of(origin(node)));
  }

  /** Notes that redirects to this address lead nowhere, until it answers. */
  void cannotReach(URI node) {
    unreachable.add(origin(node));
  }

  public void hasReached(URI node) {
    unreachable.remove(origin(node));
    reachedNanos.put(origin(node), System.nanoTime());
  }

  public void forgetConnections() {
    reachedNanos.clear();
  }

  /** Returns whether a node has answered so recently that its connection should still be open. */
  public boolean isConnected(URI node) {
    Long reached = reachedNanos.get(origin(node));
    return reached != null && System.nanoTime() - reached < POOLED_NANOS;
  }

  boolean isUnreachable(URI node) {
    return unreachable.contains(origin(node));
  }

  void leaderIsNot(URI node) {
    leader.updateAndGet(known -> known.filter(l -> !l.equals(origin(node))));
  }
}
