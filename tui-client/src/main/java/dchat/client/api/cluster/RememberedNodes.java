package dchat.client.api.cluster;

import dchat.client.api.ClusterClient;
import dchat.client.api.transport.Addresses;
import dchat.client.api.transport.Failures;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Falls back on the nodes that an earlier run discovered, if no given node is ready. Each must
 * first report the same cluster id, because its address may have been reused. Thread-safe.
 */
public final class RememberedNodes implements Addresses.Store {
  private final ClusterClient client;
  private final List<URI> given;
  private final Consumer<Members> writer;
  private final Consumer<String> notes;
  private volatile Members stored;

  /** A cluster's id and the URLs of its nodes. */
  public record Members(String chat, List<URI> nodes) {}

  private RememberedNodes(
      ClusterClient client, Members stored, Consumer<Members> writer, Consumer<String> notes) {
    this.client = client;
    this.given = client.settings().seeds();
    this.stored = stored;
    this.writer = writer;
    this.notes = notes;
  }

  /** Gives a client the stored members. {@code notes} receives the reason for each fallback. */
  public static void attach(
      ClusterClient client, Members stored, Consumer<Members> writer, Consumer<String> notes) {
    client.addresses().keepIn(new RememberedNodes(client, stored, writer, notes));
  }

  /** Falls back now if that is needed. An event stream does so by itself. */
  public static void fallBack(ClusterClient client) {
    client.addresses().recall();
  }

  /** Asks the node that has accepted a command for the members. */
  public static void discover(ClusterClient client) {
    client.addresses().leader().ifPresent(client::refresh);
  }

  @Override
  public synchronized void save(List<URI> nodes) {
    var next = new Members(givenChat(), nodes);
    if (!next.equals(stored)) {
      stored = next;
      writer.accept(next);
    }
  }

  @Override
  public void recall() {
    Members known = stored;
    List<URI> others = known.nodes().stream().filter(node -> !given.contains(node)).toList();
    if (others.isEmpty()) {
      return;
    }
    Map<URI, String> failures = new ConcurrentHashMap<>();
    var ready = new CompletableFuture<URI>();
    CompletableFuture.anyOf(ready, probe(given, failures, ready::complete)).join();
    if (!givenChat().equals(known.chat())) {
      // The user means the chat that is now at the given URL, even if the old one still runs.
      save(List.of());
    } else if (!ready.isDone()) {
      probe(others, failures, node -> {}).join();
      Optional<String> chat = Optional.of(known.chat());
      client.addresses().admit(others, node -> client.chatAt(node).equals(chat));
      // Start commands at a ready node, because the given one may hang.
      client.nodes().stream()
          .filter(node -> !failures.containsKey(node))
          .findFirst()
          .ifPresent(client.addresses()::leaderIs);
      notes.accept(Failures.show(given.getFirst()) + " " + failures.get(given.getFirst()));
    }
  }

  /** Returns the chat that a given node has reported, otherwise the stored one. */
  private String givenChat() {
    return given.stream().flatMap(n -> client.chatAt(n).stream()).findFirst().orElse(stored.chat());
  }

  private CompletableFuture<Void> probe(
      List<URI> nodes, Map<URI, String> failures, Consumer<URI> ready) {
    Consumer<URI> probe =
        n ->
            client.chats().probe(n).ifPresentOrElse(f -> failures.put(n, f), () -> ready.accept(n));
    return CompletableFuture.allOf(
        nodes.stream()
            .map(n -> CompletableFuture.runAsync(() -> probe.accept(n), Thread::startVirtualThread))
            .toArray(CompletableFuture[]::new));
  }
}
