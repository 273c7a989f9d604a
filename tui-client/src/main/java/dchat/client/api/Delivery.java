package dchat.client.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/**
 * Delivers one change to the leader. Sends the same request to one node after another until the
 * outcome is certain or the budget is spent. Used once, by one thread.
 */
final class Delivery {
  /** The minimum time for an attempt that starts just before the deadline. */
  private static final Duration LAST_CHANCE = Duration.ofMillis(200);

  private static final String NO_CONNECTION = "no connection";
  private static final String SESSION_ENDED = "session-ended";
  private static final String WRONG_TOKEN =
      "Wrong admin token. Each node has its own in its data folder, unless all got the same one.";

  private final HttpClient http;
  private final ClusterClient cluster;
  private final ClientSettings settings;
  private final Addresses addresses;
  private final ToLeader request;
  private final Consumer<Progress> progress;
  private final Backoff backoff;

  /** The chat that the request was made for. At the same address, there may be another one soon. */
  private final Optional<String> chat;

  private final long started = System.nanoTime();
  private final long deadline;

  private final Deque<URI> round = new ArrayDeque<>();
  private final Map<URI, String> failures = new LinkedHashMap<>();
  private int hops;
  private boolean forwarding;
  private boolean mayHaveHappened;
  private boolean electing;
  private String lastReason = "";

  Delivery(
      HttpClient http,
      ClusterClient cluster,
      ClientSettings settings,
      Addresses addresses,
      ToLeader request,
      Duration budget,
      Consumer<Progress> progress) {
    this.http = http;
    this.cluster = cluster;
    this.settings = settings;
    this.addresses = addresses;
    this.request = request;
    this.progress = progress;
    this.backoff =
        new Backoff(settings.firstPause(), settings.longestPause(), RandomGenerator.getDefault());
    this.chat =
        request.administrator().isPresent()
            ? Optional.empty()
            : request.session().flatMap(Session::chat).or(cluster::chat);
    this.deadline = started + budget.toNanos();
  }

  Outcome run() {
    addresses.leader().ifPresent(round::add);
    addresses.all().stream().filter(node -> !round.contains(node)).forEach(round::add);
    while (left().isPositive()) {
      if (round.isEmpty()) {
        round.addAll(addresses.all());
      }
      URI node = round.poll();
      if (request.is(ToLeader.Trait.SECRET) && !cluster.mayHavePasswords(node)) {
        return new Outcome.Rejected(Accounts.UNENCRYPTED, Failures.show(node));
      }
      progress.accept(new Progress.Asking(node));
      try {
        switch (ask(node)) {
          case Answer.Done(JsonNode body, boolean replayed) -> {
            addresses.leaderIs(node);
            return new Outcome.Done(body, replayed);
          }
          case Answer.Rejected(String code, String detail) -> {
            boolean mayHaveEndedSession =
                mayHaveHappened
                    && request.is(ToLeader.Trait.ENDS_SESSION)
                    && code.equals(SESSION_ENDED);
            return mayHaveEndedSession
                ? new Outcome.Unknown("the session has ended since")
                : new Outcome.Rejected(
                    code, isAboutToken(node, code, detail) ? WRONG_TOKEN : detail);
          }
          case Answer.AdminTokenRequired(
                  String file,
                  Answer.Rejected(String code, String detail)) -> {
            Optional<String> refusal =
                request
                    .administrator()
                    .map(tokens -> tokens.find(node, file, detail))
                    .orElse(Optional.of(detail));
            if (refusal.isPresent()) {
              return new Outcome.Rejected(code, refusal.get());
            }
            round.addFirst(node);
          }
          case Answer.Redirect(URI location) -> follow(node, location);
          case Answer.Electing() -> waitForElection(node);
          case Answer.Busy(Duration wish, String detail) -> waitForRoom(node, wish, detail);
          case Answer.NotThere(String reason) -> tryNext(node, reason);
          case Answer.Unknown(String reason) -> {
            if (request.is(ToLeader.Trait.ONCE)) {
              return new Outcome.Unknown(Failures.show(node) + ": " + reason);
            }
            tryAgain(node, reason);
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return new Outcome.Unknown("interrupted");
      }
    }
    return gaveUp();
  }

  /** Nodes of version 0.2 take a wrong admin token for the token of a session. */
  private boolean isAboutToken(URI node, String code, String detail) {
    return code.equals(SESSION_ENDED)
        && !detail.contains("admin token")
        && request.administrator().flatMap(tokens -> tokens.of(node)).isPresent();
  }

  private Answer ask(URI node) throws InterruptedException {
    Optional<String> obstacle = cluster.chats().obstacle(chat, node);
    if (obstacle.isPresent()) {
      return new Answer.NotThere(obstacle.get());
    }
    Duration patience = longer(shorter(request.patience(), left()), LAST_CHANCE);
    try {
      return Answer.of(
          http.send(request.to(node, patience, forwarding), BodyHandlers.ofString()),
          !request.is(ToLeader.Trait.WITHOUT_INDEX));
    } catch (HttpConnectTimeoutException e) {
      return new Answer.NotThere(NO_CONNECTION);
    } catch (HttpTimeoutException e) {
      return new Answer.Unknown("no answer in " + patience.toMillis() + " ms");
    } catch (ConnectException | NoRouteToHostException e) {
      cluster.chats().forget(node);
      return new Answer.NotThere(Failures.describe(e));
    } catch (SSLException e) {
      return Failures.cameBeforeRequest(e)
          ? new Answer.NotThere(Failures.describe(e))
          : new Answer.Unknown("connection lost");
    } catch (IOException e) {
      cluster.chats().forget(node);
      return new Answer.Unknown("connection lost");
    }
  }

  private void follow(URI node, URI location) throws InterruptedException {
    electing = false;
    if (!addresses.knows(location)) {
      cluster.refresh(node);
    }
    if (!addresses.knows(location) && !forwarding) {
      // Don't follow this redirect, because its address isn't known to belong to the cluster. The
      // node can forward the request itself.
      forwarding = true;
      round.addFirst(node);
      return;
    }
    if (!addresses.knows(location)) {
      tryNext(node, "redirects to " + Failures.show(location) + ", which isn't a known member");
      return;
    }
    hops++;
    if (hops > settings.maxHops()) {
      hops = 0;
      addresses.leaderIsNot(node);
      pause("redirected " + settings.maxHops() + " times", Duration.ZERO);
      return;
    }
    // A load balancer redirects to itself, so ask the node to forward the request to the leader.
    forwarding |= Addresses.origin(location).equals(Addresses.origin(node));
    addresses.leaderIsNot(node);
    progress.accept(new Progress.Redirected(node, location));
    round.addFirst(location);
  }

  private void waitForElection(URI node) throws InterruptedException {
    hops = 0;
    failures.remove(node);
    addresses.leaderIsNot(node);
    electing = true;
    progress.accept(new Progress.Electing(Duration.ofNanos(System.nanoTime() - started), left()));
    sleep(backoff.next());
  }

  private void waitForRoom(URI node, Duration wish, String detail) throws InterruptedException {
    hops = 0;
    electing = false;
    round.addFirst(node);
    pause(detail, wish);
  }

  private void tryNext(URI node, String reason) throws InterruptedException {
    hops = 0;
    addresses.leaderIsNot(node);
    // Keep the reason of an earlier attempt, because the last one had little time.
    failures.merge(
        Addresses.origin(node), reason, (known, last) -> last.equals(NO_CONNECTION) ? known : last);
    lastReason = Failures.show(node) + " " + reason;
    if (round.isEmpty()) {
      pause(lastReason, Duration.ZERO);
    }
  }

  private void tryAgain(URI node, String reason) throws InterruptedException {
    hops = 0;
    electing = false;
    mayHaveHappened = true;
    addresses.leaderIsNot(node);
    pause(Failures.show(node) + ": " + reason, Duration.ZERO);
  }

  private void pause(String reason, Duration atLeast) throws InterruptedException {
    lastReason = reason;
    Duration pause = shorter(longer(atLeast, backoff.next()), left());
    progress.accept(new Progress.Retrying(reason, pause, mayHaveHappened));
    sleep(pause);
  }

  private void sleep(Duration pause) throws InterruptedException {
    Duration bounded = shorter(pause, left());
    if (bounded.isPositive()) {
      Thread.sleep(bounded);
    }
  }

  private Outcome gaveUp() {
    if (mayHaveHappened) {
      return new Outcome.Unknown(lastReason);
    }
    String each =
        failures.entrySet().stream()
            .map(f -> Failures.show(f.getKey()) + " " + f.getValue())
            .collect(Collectors.joining(", "));
    if (electing) {
      return new Outcome.NoLeader("no leader elected" + (each.isEmpty() ? "" : "; " + each));
    }
    String reason = lastReason.isEmpty() ? "no leader elected" : lastReason;
    return new Outcome.NoLeader(each.isEmpty() ? reason : each);
  }

  private Duration left() {
    return Duration.ofNanos(deadline - System.nanoTime());
  }

  private static Duration longer(Duration a, Duration b) {
    return a.compareTo(b) > 0 ? a : b;
  }

  private static Duration shorter(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }
}
