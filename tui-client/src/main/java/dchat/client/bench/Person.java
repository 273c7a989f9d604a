package dchat.client.bench;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Somebody with an open page: makes the requests that the browser client makes for a reader, at the
 * same times. They come from {@code app.js}, {@code effects.js} and {@code markers.js}.
 */
final class Person implements EventStreams.Reader {
  /**
   * What all people share.
   *
   * @param tag begins the text of each message of this run, followed by its number in the ledger
   * @param threads interrupts its tasks at the end
   */
  record World(
      int people, String tag, Ledger ledger, Measurements measurements, Executor threads) {}

  /** Every third person looks at the page, and the others have it in the background. */
  private static final int WATCHING = 3;

  private static final long MARKER_SOON_MILLIS = 800;
  private static final long MARKER_LATER_MILLIS = 15_000;
  private static final long ACTIVE_USERS_MILLIS = 10_000;
  private static final long ACTIVE_USERS_MILLIS_EACH = 20;
  private static final long LONGEST_ACTIVE_USERS_MILLIS = 60_000;
  private static final long ACTIVE_USERS_SOON_MILLIS = 500;
  private static final long SPREAD_MILLIS = 10;
  private static final long LONGEST_SPREAD_MILLIS = 10_000;
  private static final long TYPING_MILLIS = 3_000;

  /** People change networks and close their laptops. */
  private static final Duration MEAN_CONNECTION = Duration.ofMinutes(10);

  private final int number;
  private final int openRoom;
  private final Browser browser;
  private final World world;
  private final String textStart;
  private boolean isNew = true;

  /** The index up to which the open room is read, while its marker waits. Otherwise 0. */
  private final AtomicLong unreported = new AtomicLong();

  Person(int number, int openRoom, Browser browser, World world) {
    this.number = number;
    this.openRoom = openRoom;
    this.browser = browser;
    this.world = world;
    textStart = "\"text\":\"" + world.tag();
  }

  Browser browser() {
    return browser;
  }

  static String path(int room) {
    return "/v1/rooms/" + LoadPlan.room(room);
  }

  @Override
  public String headers() {
    return browser.headers();
  }

  @Override
  public Optional<Browser> page() {
    return Optional.of(browser);
  }

  @Override
  public void connected(boolean isComplete) {
    if (isNew) {
      isNew = false;
      after(random(activeUsersMillis()), this::stay);
    }
    if (isComplete) {
      return;
    }
    after(
        browser.route().stagger(),
        () -> {
          for (String path : List.of("/v1/accounts/me", "/v1/saved", "/v1/policy")) {
            ask("GET " + path, "");
          }
        });
    after(ACTIVE_USERS_SOON_MILLIS, this::lookWhoIsActive);
    long spread = Math.min(LONGEST_SPREAD_MILLIS, SPREAD_MILLIS * world.people());
    after(random(spread), () -> ask("GET /v1/people", ""));
  }

  private void stay() throws InterruptedException {
    while (true) {
      lookWhoIsActive();
      Thread.sleep(activeUsersMillis());
      if (random(MEAN_CONNECTION.toMillis()) < activeUsersMillis()) {
        browser.route().hangUp(Route.NETWORK_CHANGED);
      }
    }
  }

  private long activeUsersMillis() {
    return Math.clamp(
        ACTIVE_USERS_MILLIS_EACH * world.people(),
        ACTIVE_USERS_MILLIS,
        LONGEST_ACTIVE_USERS_MILLIS);
  }

  private boolean isWatching() {
    // Dividing first puts some of them on each of three nodes.
    return number / WATCHING % WATCHING == 0;
  }

  private void lookWhoIsActive() throws InterruptedException {
    if (isWatching()) {
      browser.offer("GET /v1/users/active");
    }
  }

  @Override
  public void received(long index, String data, long nowNanos) {
    int at = data.indexOf(textStart) + textStart.length();
    if (at < textStart.length()) {
      return;
    }
    Ledger.Entry message =
        world.ledger().received(number, Integer.parseInt(data, at, data.indexOf(' ', at), 10));
    world.measurements().done(Kind.DELIVERY, message.dueNanos(), nowNanos, 1);
    if (message.mentioned() == number) {
      after(
          MARKER_SOON_MILLIS,
          () -> {
            markRead(path(message.room()), index);
            ask("GET /v1/unread?scope=joined", "");
          });
    } else if (sees(message) && unreported.getAndSet(index) == 0) {
      after(MARKER_LATER_MILLIS, () -> markRead(path(openRoom), unreported.getAndSet(0)));
    }
  }

  private boolean sees(Ledger.Entry message) {
    return isWatching()
        && message.room() == openRoom
        && message.author() != number
        && !message.reply();
  }

  private void markRead(String path, long index) throws InterruptedException {
    ask("PUT " + path + "/read-marker", "{\"index\":" + index + "}");
  }

  /** Types for six seconds. Meanwhile, the page reports that its user is active. */
  void type(int room) {
    for (long millis : List.of(0L, TYPING_MILLIS)) {
      after(millis, () -> browser.offer("PUT " + path(room) + "/typing"));
    }
    after(TYPING_MILLIS / 2, () -> browser.offer("POST /v1/users/active"));
  }

  /** Opens a thread, and has read it up to an index. */
  void readThread(int room, String root, long index) {
    String thread = path(room) + "/messages/" + root;
    after(0, () -> ask("GET " + thread + "/replies?limit=100", ""));
    after(MARKER_SOON_MILLIS, () -> markRead(thread, index));
  }

  private void ask(String call, String body) throws InterruptedException {
    browser.measure(Kind.OTHER, System.nanoTime(), call, body);
  }

  private static long random(long bound) {
    return ThreadLocalRandom.current().nextLong(bound);
  }

  private void after(long millis, Load.Task task) {
    try {
      Load.start(
          world.threads(),
          () -> {
            Thread.sleep(millis);
            task.run();
          });
    } catch (RejectedExecutionException e) {
      // The measurement has ended.
    }
  }
}
