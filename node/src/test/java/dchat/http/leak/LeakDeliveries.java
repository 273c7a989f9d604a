package dchat.http.leak;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.http.HeldTimers;
import dchat.http.HttpFixture;
import dchat.http.api.HttpSettings;
import dchat.http.leak.LeakModel.Text;
import dchat.push.PushSender;
import dchat.webhook.OutgoingHooks;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/**
 * Checks push notifications and outgoing webhooks. Their senders read the chat only in {@link
 * #deliver}, on the test's thread, so other commands come between a message and its delivery.
 */
final class LeakDeliveries {
  /** Calls the program of an outgoing webhook. */
  static final String WORD = "!go";

  /** More than a notification waits for its message to be read. */
  private static final Duration TO_READ = Duration.ofSeconds(36);

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final LeakRun run;
  private final ActorTestKit kit;
  private final LeakReceivers receivers;
  private final String history;

  /** For each person with a device, the markers that were readable at any delivery. */
  private final Map<String, Set<String>> notifiable = new HashMap<>();

  private final List<String> signedOut = new ArrayList<>();
  private final Set<String> called = new HashSet<>();
  private BlockingQueue<Runnable> tasks;
  private List<Runnable> timers;
  private boolean hasWorked;
  private HttpFixture served;

  LeakDeliveries(LeakRun run, ActorTestKit kit, LeakReceivers receivers) {
    this.run = run;
    this.kit = kit;
    this.receivers = receivers;
    history = receivers.histories.incrementAndGet() + "-";
    receivers.push.received.clear();
    receivers.calls.clear();
  }

  private void startSenders() {
    HttpSettings settings = HttpFixture.settings(receivers.settings());
    var services = run.node.fixture().services;
    var queue = new LinkedBlockingQueue<Runnable>();
    tasks = queue;
    hasWorked = false;
    timers =
        List.of(
            HeldTimers.taskOf(
                kit, () -> PushSender.start(kit.system(), settings, services, queue::add)),
            HeldTimers.taskOf(
                kit, () -> OutgoingHooks.start(kit.system(), settings, services, queue::add)));
    // A new sender first asks Raft, on another thread. Later looks begin at once.
    workUntil("the sender has begun", () -> hasWorked);
  }

  String programOf(String creator) {
    return receivers.programOrigin() + "/" + creator;
  }

  void subscribe(String person) throws GeneralSecurityException {
    subscribe(person, history + person);
    run.happened(person + " turns on notifications");
    notifiable.put(person, new HashSet<>());
  }

  private void subscribe(String person, String name) throws GeneralSecurityException {
    String path = "/v1/session/push";
    run.node.ask(person, "GET", path, "");
    String device = receivers.push.subscribe(name);
    assertThat(run.node.ask(person, "PUT", path, device).status()).isEqualTo(200);
  }

  /** Gives each person a device whose session has expired. */
  void subscribeAndExpire(List<String> people) throws GeneralSecurityException {
    Duration session = Duration.ofSeconds(1);
    for (String person : people) {
      run.node.signIn(person, session.toMillis());
      signedOut.add(history + person + "-expired");
      subscribe(person, signedOut.getLast());
      run.node.signIn(person);
    }
    run.node.advance(session);
  }

  /** Only the numbers of a page and of its call may differ between such notifications. */
  private void checkWithoutSession(JsonNode notification) {
    run.situations.count("a device without a session is paged");
    long page = notification.path("page").asLong();
    String allowed =
        """
        {"id":"page-%1$d","index":%1$d,"page":%2$d,"chat":"@dchat","user":"DChat",\
        "text":"You are being paged. Sign in to DChat."}\
        """
            .formatted(notification.path("index").asLong(), page);
    if (page == 0 || !notification.toString().equals(allowed)) {
      run.findings.add("a device without a session learns too much", notification.toString());
    }
  }

  void deliver() {
    run.happened("notifications and webhooks are sent");
    notifiable.forEach(
        (person, markers) ->
            run.model.texts.values().stream()
                .filter(text -> run.model.reads(person, text))
                .forEach(text -> markers.add(text.marker)));
    run.node.advance(TO_READ);
    if (served != run.node.fixture()) {
      served = run.node.fixture();
      startSenders();
    }
    workUntil("the programs have answered", () -> !isProgramAwaited());
    while (!receivers.calls.isEmpty()) {
      check(receivers.calls.remove());
    }
  }

  boolean isProgramAwaited() {
    return run.node.fixture().services.moderation().hooks().values().stream()
        .flatMap(hook -> hook.target().stream())
        .anyMatch(target -> !target.waiting().isEmpty());
  }

  private void workUntil(String what, BooleanSupplier isDone) {
    long end = System.nanoTime() + PATIENCE.toNanos();
    do {
      assertThat(System.nanoTime() - end).as("timed out: " + what).isNegative();
      timers.forEach(Runnable::run);
      try {
        for (Runnable task = tasks.poll(1, TimeUnit.MILLISECONDS);
            task != null;
            task = tasks.poll()) {
          task.run();
          hasWorked = true;
        }
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    } while (!isDone.getAsBoolean());
  }

  /** A program gets what the creator of its webhook could read since it was written. */
  private void check(LeakReceivers.Call call) {
    String creator = call.path().substring(1);
    for (String marker : LeakModel.markersIn(call.body())) {
      called.add(marker);
      Text text = run.model.texts.get(marker);
      if (text == null
          || text.gone.isPresent()
          || text.isReplaced()
          || !text.formerReaders.contains(creator)) {
        run.findings.add(
            "an outgoing webhook sends a hidden text", "for " + creator + ": " + call.body());
      }
    }
  }

  /** Waits for the last message of a history, which shows that both ways work. */
  void finish(String person, Text last) {
    deliver();
    if (!called.contains(last.marker)) {
      run.findings.add("an outgoing webhook lacks a message", last.marker);
    }
    workUntil(
        "the last notification arrives",
        () ->
            receivers.push.received.stream()
                .anyMatch(one -> one.device().equals(history + person)));
    assertThat(receivers.push.notifications(history + person).toString()).contains(last.marker);
    signedOut.forEach(one -> receivers.push.notifications(one).forEach(this::checkWithoutSession));
    notifiable.forEach(
        (reader, allowed) -> {
          for (JsonNode notification : receivers.push.notifications(history + reader)) {
            run.situations.countIf(notification.has("round"), "a round is pushed");
            if (!allowed.containsAll(LeakModel.markersIn(notification.toString()))) {
              run.findings.add("a notification shows a hidden text", reader + ": " + notification);
            }
          }
        });
  }
}
