package dchat.client.api.transport;

import dchat.client.api.ClientSettings;
import dchat.client.api.ClusterClient;
import dchat.client.api.Outcome;
import dchat.client.api.Progress;
import dchat.client.api.Reply;
import dchat.client.api.accounts.Accounts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Asks the cluster: sends the same request to one node after another until the outcome is certain.
 * Used once, by one thread.
 */
public final class Delivery {
  /**
   * The minimum time for an attempt that starts just before the deadline. If it is cut off, a
   * command that no node has taken is reported as perhaps committed.
   */
  private static final Duration LAST_CHANCE = Duration.ofSeconds(1);

  /** After this time, nodes no longer redirect to a leader that has failed. */
  private static final Duration ELECTION = Duration.ofSeconds(1);

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

  private static final int MAX_DOUBLINGS = 2;

  private static final String NO_CONNECTION = "no connection";
  private static final String NO_LEADER = "no leader elected";
  private static final String SESSION_ENDED = "session-ended";
  private static final String WRONG_TOKEN =
      "Wrong admin token. Each node has its own in its data folder, unless all got the same one.";

  private final HttpClient http;
  private final ClusterClient cluster;
  private final ClientSettings settings;
  private final Addresses addresses;
  private final Request request;
  private final Consumer<Progress> progress;
  private final Backoff backoff;
  private final Optional<Home> home;

  private final long started;
  private final long deadline;

  private final Deque<URI> round = new ArrayDeque<>();
  private final Map<URI, String> failures = new LinkedHashMap<>();
  private final Map<URI, Integer> timeouts = new ConcurrentHashMap<>();

  /** The node that has redirected to the first one of the round. */
  private Optional<URI> redirecting = Optional.empty();

  private int hops;
  private boolean forwarding;
  private boolean mayHaveHappened;
  private boolean electing;
  private boolean hasLeft;
  private String lastReason = "";

  public Delivery(
      ClusterClient cluster, Request request, Duration budget, Consumer<Progress> progress) {
    this.http = cluster.http();
    this.cluster = cluster;
    this.settings = cluster.settings();
    this.addresses = cluster.addresses();
    this.request = request;
    this.progress = progress;
    this.backoff = new Backoff(settings.firstPause(), settings.longestPause());
    this.home = cluster.home();
    this.started = System.nanoTime();
    this.deadline = started + budget.toNanos();
  }

  /**
   * Begins with the leader, follows redirects and waits for elections, until the budget is spent.
   */
  public Outcome<Reply> toLeader() throws InterruptedException {
    // At the same address, there may be another chat soon.
    Optional<String> chat =
        request.is(Request.Trait.ADMINISTRATIVE)
            ? Optional.empty()
            : request.chat().or(cluster::chat);
    Optional<URI> served = homeNode();
    served.or(addresses::leader).ifPresent(round::add);
    candidates().stream().filter(node -> !round.contains(node)).forEach(round::add);
    while (left().isPositive()) {
      if (round.isEmpty() || !served.equals(homeNode())) {
        served = homeNode();
        round.clear();
        round.addAll(candidates());
      }
      URI node = round.poll();
      if (request.is(Request.Trait.SECRET) && !cluster.mayHavePasswords(node)) {
        return new Outcome.Rejected<>(Accounts.UNENCRYPTED, Failures.show(node));
      }
      progress.accept(new Progress.Asking(node));
      Duration rest = longer(left(), LAST_CHANCE);
      Duration timeout = patience(node);
      Optional<URI> sentBy = redirecting;
      redirecting = Optional.empty();
      switch (ask(node, chat, request.is(Request.Trait.LARGE) ? timeout : shorter(timeout, rest))) {
        case Answer.Certain(Outcome.Rejected<Reply> refusal) -> {
          return explained(node, refusal);
        }
        case Answer.Certain(Outcome<Reply> done) -> {
          addresses.leaderIs(node);
          return done;
        }
        case Answer.AdminTokenRequired(String file, Outcome.Rejected<Reply> refusal) -> {
          Optional<String> obstacle =
              request.is(Request.Trait.ADMINISTRATIVE)
                  ? cluster.adminTokens().find(node, file, refusal.detail())
                  : Optional.of(refusal.detail());
          if (obstacle.isPresent()) {
            return new Outcome.Rejected<>(refusal.code(), obstacle.get());
          }
          round.addFirst(node);
        }
        case Answer.Redirect(URI location) -> follow(node, location);
        case Answer.Electing() -> waitForElection(node);
        case Answer.Busy busy -> waitForRoom(node, busy.pause(), busy.detail());
        case Answer.NotThere(String reason) -> {
          sentBy.ifPresent(from -> returnTo(from, node, reason));
          tryNext(node, reason);
        }
        case Answer.Unknown(String reason) -> {
          if (request.is(Request.Trait.ONCE)) {
            return new Outcome.Unknown<>(Failures.show(node) + ": " + reason);
          }
          tryAgain(node, reason);
        }
      }
    }
    return gaveUp();
  }

  /** Asks each node once, for a request that changes nothing and needs no leader. Never pauses. */
  public Outcome<Reply> toAnyNode() throws InterruptedException {
    boolean isOptional = request.is(Request.Trait.OPTIONAL) && home.isPresent();
    if (isOptional && home.get().isBusy()) {
      return new Outcome.Unavailable<>("the node is busy");
    }
    round.addAll(isOptional ? homeNode().stream().toList() : candidates());
    while (!round.isEmpty()) {
      URI node = round.poll();
      switch (ask(node, request.chat(), patience(node))) {
        case Answer.Certain(Outcome<Reply> outcome) -> {
          return outcome;
        }
        case Answer.AdminTokenRequired required -> {
          return required.refusal();
        }
        case Answer.Busy busy when busy.status() < 500 -> {
          return new Outcome.Rejected<>("http-" + busy.status(), busy.detail());
        }
        case Answer.Busy busy -> lastReason = busy.detail();
        case Answer.Redirect redirect -> lastReason = Failures.show(node) + " redirects";
        case Answer.Electing() -> lastReason = NO_LEADER;
        case Answer.NotThere(String reason) -> lastReason = Failures.show(node) + " " + reason;
        case Answer.Unknown(String reason) -> lastReason = Failures.show(node) + ": " + reason;
      }
      doubt(node);
    }
    return new Outcome.Unavailable<>(lastReason);
  }

  private Optional<URI> homeNode() {
    return home.flatMap(Home::node);
  }

  private List<URI> candidates() {
    Stream<URI> first =
        homeNode().stream().flatMap(own -> Stream.of(own, home.get().standbyFor(own)));
    return Stream.concat(first, addresses.all().stream()).distinct().toList();
  }

  private void doubt(URI node) {
    if (homeNode().isEmpty()) {
      cluster.routes().doubt(node);
    }
  }

  /** Corrects what {@code session-ended} seems to say. */
  private Outcome<Reply> explained(URI node, Outcome.Rejected<Reply> refusal) {
    if (!refusal.code().equals(SESSION_ENDED)) {
      return refusal;
    }
    if (mayHaveHappened && request.is(Request.Trait.ENDS_SESSION)) {
      return new Outcome.Unknown<>("the session has ended since");
    }
    // Nodes of version 0.2 take a wrong admin token for the token of a session.
    return adminToken(node).isPresent() && !refusal.detail().contains("admin token")
        ? new Outcome.Rejected<>(SESSION_ENDED, WRONG_TOKEN)
        : refusal;
  }

  private Optional<String> adminToken(URI node) {
    return cluster.adminTokens().of(node).filter(token -> request.is(Request.Trait.ADMINISTRATIVE));
  }

  /** Doubles after each timeout at that node. On a slow line, equal attempts would all fail. */
  private Duration patience(URI node) {
    int doublings = Math.min(timeouts.getOrDefault(Addresses.origin(node), 0), MAX_DOUBLINGS);
    return request.patience().orElse(settings.attemptTimeout().multipliedBy(1L << doublings));
  }

  /** Makes one attempt. Uploads and other long requests bypass the terminal's queue. */
  private Answer ask(URI node, Optional<String> chat, Duration timeout)
      throws InterruptedException {
    boolean isOrdinary = !request.is(Request.Trait.ONCE) && request.patience().isEmpty();
    if (home.isEmpty() || !isOrdinary) {
      return attempt(node, chat, timeout, isOrdinary && !hasLeft);
    }
    var queued =
        new QueuedAttempt(
            cluster, request, (to, limit) -> attempt(to, chat, limit, false), this::patience);
    Answer answer = queued.run(node, timeout, longer(left(), timeout).plus(LAST_CHANCE));
    mayHaveHappened |= queued.wasCopied();
    return answer;
  }

  /** Sends the request, unless the node serves another chat. */
  private Answer attempt(URI node, Optional<String> chat, Duration timeout, boolean mayLeave)
      throws InterruptedException {
    Duration timeoutOfCheck = request.patience().isEmpty() ? timeout : settings.attemptTimeout();
    Optional<String> obstacle = cluster.chats().obstacle(chat, node, timeoutOfCheck);
    if (obstacle.isPresent()) {
      return new Answer.NotThere(obstacle.get());
    }
    HttpRequest.Builder attempt = request.to(node).timeout(timeout);
    adminToken(node).ifPresent(token -> attempt.header("Authorization", "Bearer " + token));
    // A redirect would make every terminal open a connection to each new leader.
    if (forwarding || home.isPresent() && request.is(Request.Trait.MESSAGE)) {
      attempt.setHeader("Prefer", "dchat-not-leader=forward");
    }
    try {
      return send(node, attempt.build(), mayLeave);
    } catch (HttpConnectTimeoutException e) {
      return new Answer.NotThere(NO_CONNECTION);
    } catch (HttpTimeoutException e) {
      timeouts.merge(Addresses.origin(node), 1, Integer::sum);
      return new Answer.Unknown("no answer in " + timeout.toMillis() + " ms");
    } catch (ConnectException | NoRouteToHostException e) {
      failed(node, e);
      return new Answer.NotThere(Failures.describe(e));
    } catch (SSLException e) {
      return Failures.cameBeforeRequest(e)
          ? new Answer.NotThere(Failures.describe(e))
          : new Answer.Unknown("connection lost");
    } catch (IOException e) {
      failed(node, e);
      return Failures.isFromRelay(e)
          ? new Answer.NotThere(Failures.describe(e))
          : new Answer.Unknown("connection lost");
    }
  }

  private void failed(URI node, IOException e) {
    cluster.chats().forget(node);
    // A stopping node refuses connections while its stream works.
    if (home.filter(Home::hasReachedStandby).isEmpty()) {
      cluster.routes().failed(node, e);
    } else if (Routes.isRefusal(e)) {
      cluster.routes().doubt(node);
    }
  }

  /** Leaves a node that hangs as soon as another one is better, but only once: it may be slow. */
  private Answer send(URI node, HttpRequest attempt, boolean mayLeave)
      throws IOException, InterruptedException {
    CompletableFuture<HttpResponse<String>> response =
        http.sendAsync(attempt, TextBody.of(attempt));
    var better = new CompletableFuture<URI>();
    Optional<Thread> watch =
        Optional.of(node)
            .filter(any -> mayLeave)
            .map(late -> Thread.startVirtualThread(() -> watch(late, better)));
    try {
      CompletableFuture.anyOf(response, better).get();
      if (response.isDone()) {
        return Answer.of(Failures.requireTunnel(response.get()), request);
      }
      hasLeft = true;
      round.addFirst(better.get());
      return new Answer.Unknown("hangs");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } finally {
      watch.ifPresent(Thread::interrupt);
      response.cancel(true);
    }
  }

  private void watch(URI node, CompletableFuture<URI> better) {
    Routes.Place place = cluster.routes().placeOf(node);
    try {
      while (!better.isDone()) {
        Thread.sleep(RequestQueue.LATE);
        cluster.routes().betterThan(place, addresses.after(node)).ifPresent(better::complete);
      }
    } catch (InterruptedException e) {
      // The attempt has ended.
    }
  }

  private void follow(URI node, URI location) throws InterruptedException {
    electing = false;
    if (!addresses.knows(location)) {
      cluster.refresh(node);
    }
    if (!forwarding && (!addresses.knows(location) || addresses.isUnreachable(location))) {
      // Don't follow this redirect, because its address doesn't work or isn't known to belong to
      // the cluster. The node can forward the request itself.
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
    redirecting = Optional.of(node).filter(from -> !forwarding);
    progress.accept(new Progress.Redirected(node, location));
    round.addFirst(location);
  }

  /** Through a tunnel, only the node that has redirected can reach the leader. */
  private void returnTo(URI node, URI leader, String failure) {
    if (failure.equals(Failures.UNKNOWN_HOST) || System.nanoTime() - started > ELECTION.toNanos()) {
      addresses.cannotReach(leader);
      round.addFirst(node);
    }
  }

  private void waitForElection(URI node) throws InterruptedException {
    hops = 0;
    failures.remove(node);
    leave(node);
    electing = true;
    progress.accept(new Progress.Electing(Duration.ofNanos(System.nanoTime() - started), left()));
    sleep(nextPause());
  }

  private void waitForRoom(URI node, Duration wish, String detail) throws InterruptedException {
    hops = 0;
    electing = false;
    round.addFirst(node);
    pause(detail, wish);
  }

  private void tryNext(URI node, String reason) throws InterruptedException {
    hops = 0;
    leave(node);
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
    leave(node);
    pause(Failures.show(node) + ": " + reason, Duration.ZERO);
  }

  private void leave(URI node) {
    addresses.leaderIsNot(node);
    doubt(node);
  }

  private void pause(String reason, Duration atLeast) throws InterruptedException {
    lastReason = reason;
    Duration pause = shorter(longer(atLeast, nextPause()), left());
    progress.accept(new Progress.Retrying(reason, pause, mayHaveHappened));
    sleep(pause);
  }

  /** Keeps growing slowly in a long outage. The terminal's queue has a backoff for each node. */
  private Duration nextPause() {
    Duration share = Duration.ofNanos((System.nanoTime() - started) / 10);
    return home.isPresent()
        ? shorter(backoff.next(), share.plus(settings.firstPause()))
        : longer(backoff.next(), shorter(share, LONGEST_PAUSE));
  }

  private void sleep(Duration pause) throws InterruptedException {
    Duration bounded = shorter(pause, left());
    if (bounded.isPositive()) {
      Thread.sleep(bounded);
    }
  }

  private Outcome<Reply> gaveUp() {
    if (mayHaveHappened) {
      return new Outcome.Unknown<>(lastReason);
    }
    String each =
        failures.entrySet().stream()
            .map(f -> Failures.show(f.getKey()) + " " + f.getValue())
            .collect(Collectors.joining(", "));
    if (electing) {
      return new Outcome.Unavailable<>(NO_LEADER + (each.isEmpty() ? "" : "; " + each));
    }
    String reason = lastReason.isEmpty() ? NO_LEADER : lastReason;
    return new Outcome.Unavailable<>(each.isEmpty() ? reason : each);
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
