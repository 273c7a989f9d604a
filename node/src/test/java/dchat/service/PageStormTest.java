package dchat.service;

import static dchat.chat.People.ADMINISTRATOR;
import static dchat.chat.command.PagingCommand.TakePages.PORTION;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.NamedThread;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.paging.PageQueries;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Prints how long a storm of pages occupies the thread that applies the log, in its CPU time.
 * Everybody's messages wait for each batch.
 */
@Timeout(1_800)
@Tag("benchmark")
class PageStormTest {
  private static final boolean IS_FULL = Boolean.getBoolean("dchat.benchmark");
  private static final int PEOPLE = IS_FULL ? 100 : 3;
  private static final int FORMAT =
      Integer.getInteger("dchat.storm.format", LogCommand.LATEST_FORMAT);

  /** The seventh gives up. */
  private static final int ROUNDS = Integer.getInteger("dchat.storm.rounds", 7);

  private static final int EVERY_SECONDS = 60;
  private static final int ALERTS_TOGETHER = 20;
  private static final String GROUP = "oncall";
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final List<LogCommand> proposed = new ArrayList<>();
  private CompletableFuture<Boolean> outcome = new CompletableFuture<>();
  private LongSummaryStatistics nanos = new LongSummaryStatistics();
  private ChatFixture node;
  private People people;
  private DueTimer timer;
  private int slowModeSeconds;

  /** The first storm warms up. */
  static Stream<Integer> sizes() {
    return Stream.of(
            System.getProperty("dchat.storm.pages", IS_FULL ? "100,500,2000" : "30").split(","))
        .map(Integer::valueOf);
  }

  @ParameterizedTest
  @MethodSource("sizes")
  void every_page_of_a_storm_ends(int pages, @TempDir Path folder) {
    try (var fixture = new ChatFixture(folder)) {
      setUp(fixture);
      System.out.printf("%d pages, %d people, log format %d%n", pages, PEOPLE, FORMAT);
      measure("another room, no storm", this::changeAnotherRoom);
      measure("arrival", () -> fillUpTo(pages));
      measure("another room, storm", this::changeAnotherRoom);
      measure("rounds", () -> pass(ROUNDS * EVERY_SECONDS + EVERY_SECONDS / 2));
      assertThat(open()).hasSize(pages).allMatch(page -> page.rounds() == Math.min(ROUNDS, 6));

      List<Long> ids =
          open().stream().limit(PagingCommand.MAX_TAKEN_AT_ONCE).map(PageQueries.Open::id).toList();
      people.signIn("user0", people.account("user0"));
      var take = new PagingCommand.TakePages(people.by("user0"), ids);
      end(
          "taking " + ids.size(),
          Stream.concat(
                  take.pages().stream()
                      .limit((take.pages().size() - 1L) / PORTION * PORTION)
                      .gather(Gatherers.windowFixed(PORTION))
                      .map(some -> new PagingCommand.TakePages(take.origin(), some)),
                  Stream.of(take))
              .toArray(LogCommand[]::new));
      assertThat(open()).hasSize(pages - ids.size());

      fillUpTo(pages);
      end("archiving", change("ops", OptionalInt.empty(), Optional.of(true)));
      people.accepted(change("ops", OptionalInt.empty(), Optional.of(false)));
      assertThat(open()).isEmpty();

      fillUpTo(pages);
      end("turning paging off", new PagingCommand.StopPaging(ADMINISTRATOR, GROUP));
      assertThat(open()).isEmpty();
    }
  }

  private void setUp(ChatFixture fixture) {
    node = fixture;
    people = new People(node, FORMAT);
    List<Long> all =
        IntStream.range(0, PEOPLE).mapToObj(i -> people.join("user" + i).account()).toList();
    people.accepted(people.create("user0", "ops"));
    people.accepted(people.create("user0", "other"));
    people.accepted(new SetGroup(ADMINISTRATOR, GROUP, all));
    people.accepted(
        new PagingCommand.SetPaging(ADMINISTRATOR, GROUP, EVERY_SECONDS, Optional.empty()));
    people.accepted(new AddHook(ADMINISTRATOR, people.id(), "alerts", "ops", "token"));
    people.accepted(change("other", OptionalInt.of(++slowModeSeconds), Optional.empty()));
    timer =
        new DueTimer(
            () -> true,
            node.chat::lastAppliedIndex,
            node.queries,
            () -> Instant.ofEpochMilli(people.now),
            command -> {
              proposed.add(command);
              return outcome;
            });
  }

  private void measure(String what, Runnable work) {
    nanos = new LongSummaryStatistics();
    work.run();
    System.out.printf(
        "  %-32s longest %8.1f ms, total %8.0f ms in %d batches%n",
        what, Math.max(0, nanos.getMax()) / 1e6, nanos.getSum() / 1e6, nanos.getCount());
  }

  private void end(String what, LogCommand... commands) {
    measure(what, () -> Stream.of(commands).map(List::of).forEach(this::apply));
    measure("  and its notices", () -> pass(EVERY_SECONDS / 2));
  }

  private void fillUpTo(int pages) {
    for (int left = pages - open().size(); left > 0; left -= ALERTS_TOGETHER) {
      people.now += 50;
      apply(Stream.generate(this::alert).limit(Math.min(left, ALERTS_TOGETHER)).toList());
    }
  }

  private LogCommand alert() {
    String id = people.id();
    var thread =
        new NamedThread(
            id, Optional.empty(), Optional.of(NamedThread.State.FIRING), List.of(), false);
    var post =
        new PostByHook(
            "token",
            id,
            Optional.empty(),
            "@oncall " + id + " is down",
            PostByHook.Delivery.of(id, id),
            Optional.of(PostByHook.Arrival.ofAlerts("host", id)),
            Optional.empty(),
            Optional.of(thread));
    return new Mentioning(
        new Mentions(List.of(GROUP), List.of(), List.of(GROUP), List.of(), false), post.encoded());
  }

  private void changeAnotherRoom() {
    apply(List.of(change("other", OptionalInt.of(++slowModeSeconds), Optional.empty())));
    apply(List.of(change("other", OptionalInt.empty(), Optional.of(true))));
    apply(List.of(change("other", OptionalInt.empty(), Optional.of(false))));
  }

  private LogCommand change(String room, OptionalInt slowMode, Optional<Boolean> archived) {
    return new ChangeRoom(
        ADMINISTRATOR,
        room,
        Optional.empty(),
        slowMode,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        archived);
  }

  /** What the timer proposes together is one batch. */
  private void pass(int seconds) {
    for (int second = 0; second < seconds; second++) {
      people.now += DueTimer.EVERY.toMillis();
      timer.run();
      while (!proposed.isEmpty()) {
        apply(proposed);
        proposed.clear();
        CompletableFuture<Boolean> done = outcome;
        outcome = new CompletableFuture<>();
        done.complete(true);
      }
    }
  }

  private void apply(List<LogCommand> batch) {
    long before = THREADS.getCurrentThreadCpuTime();
    people.acceptedTogether(batch);
    nanos.accept(THREADS.getCurrentThreadCpuTime() - before);
    node.events.clear();
    node.chatEvents.clear();
  }

  private List<PageQueries.Open> open() {
    return new PageQueries(node.queries)
        .open(people.account("user0"), false, Long.MAX_VALUE, 100_000)
        .items();
  }
}
