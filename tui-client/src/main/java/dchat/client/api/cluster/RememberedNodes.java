package dchat.client.api.cluster;

import dchat.client.api.ClusterClient;
import dchat.client.api.transport.Addresses;
import dchat.client.api.transport.Failures;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
    client.transport().addresses.keepIn(new RememberedNodes(client, stored, writer, notes));
  }

  /** Falls back now if that is needed. An event stream does so by itself. */
  public static void fallBack(ClusterClient client) {
    client.transport().addresses.recall();
  }

  /** Asks the node that has accepted a command for the members. */
  public static void discover(ClusterClient client) {
    client.transport().addresses.leader().ifPresent(client::refresh);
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
    var first = new Probes(given, node -> true);
    awaitBriefly(first.ready, first.all);
    if (isSettled(first, known)) {
      return;
    }
    Predicate<URI> isSameChat = node -> client.chatAt(node).equals(Optional.of(known.chat()));
    var rest = new Probes(others, isSameChat);
    CompletableFuture.anyOf(first.ready, rest.answered, rest.all).join();
    awaitBriefly(first.ready, CompletableFuture.allOf(first.all, rest.all));
    if (isSettled(first, known)) {
      return;
    }
    client.transport().addresses.admit(others, isSameChat);
    // A distant node may still answer.
    Consumer<URI> admitLate =
        node -> {
          if (isSameChat.test(node)) {
            client.transport().addresses.admit(others, isSameChat);
          }
        };
    rest.each.forEach(probe -> probe.thenAccept(admitLate));
    // Start commands at a node that answers, because the given one may hang.
    Stream.of(rest.ready, rest.answered)
        .filter(CompletableFuture::isDone)
        .map(CompletableFuture::join)
        .filter(client.nodes()::contains)
        .findFirst()
        .ifPresent(client.transport().addresses::leaderIs);
    if (rest.answered.isDone()) {
      String why = first.failures.getOrDefault(given.getFirst(), "doesn't answer");
      notes.accept(Failures.show(given.getFirst()) + " " + why);
    }
  }

  /** Returns whether the given nodes make a fallback unnecessary or wrong. */
  private boolean isSettled(Probes ofGiven, Members known) {
    boolean isReady = ofGiven.ready.isDone();
    if (givenChat().equals(known.chat())) {
      return isReady;
    }
    // The user means the chat that is now at the given URL, even if the old one still runs.
    save(List.of());
    return true;
  }

  /** A frozen node must not delay every command by a probe's timeout. */
  private void awaitBriefly(CompletableFuture<?>... any) {
    Duration timeout = client.settings().attemptTimeout().dividedBy(8);
    CompletableFuture.anyOf(any)
        .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  /** Returns the chat that a given node has reported, otherwise the stored one. */
  private String givenChat() {
    return given.stream().flatMap(n -> client.chatAt(n).stream()).findFirst().orElse(stored.chat());
  }

  /** Probes nodes in parallel. Only those that pass the filter count as answering or ready. */
  private final class Probes {
    final CompletableFuture<URI> answered = new CompletableFuture<>();
    final CompletableFuture<URI> ready = new CompletableFuture<>();
    final Map<URI, String> failures = new ConcurrentHashMap<>();
    final List<CompletableFuture<URI>> each;
    final CompletableFuture<Void> all;

    Probes(List<URI> nodes, Predicate<URI> filter) {
      each =
          nodes.stream()
              .map(
                  n ->
                      CompletableFuture.supplyAsync(
                          () -> probe(n, filter), Thread::startVirtualThread))
              .toList();
      all = CompletableFuture.allOf(each.toArray(CompletableFuture[]::new));
    }

    private URI probe(URI node, Predicate<URI> filter) {
      Optional<String> failure = client.transport().chats.probe(node);
      if (filter.test(node)) {
        failure.ifPresentOrElse(why -> failures.put(node, why), () -> ready.complete(node));
        answered.complete(node);
      }
      return node;
    }
  }
}
