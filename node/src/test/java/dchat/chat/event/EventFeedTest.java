package dchat.chat.event;

import static dchat.chat.ChatFixture.say;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.command.CommandCodec;
import dchat.chat.event.EventFeed.Batch;
import dchat.chat.event.EventFeed.Limits;
import dchat.raft.log.LogEntry;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class EventFeedTest {
  private static final Limits SMALL = new Limits(4, 1_000_000, 1_000_000);

  @TempDir Path folder;
  private final ExecutorService threads = Executors.newFixedThreadPool(4);
  private ChatFixture node;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    node.close();
  }

  @Test
  void a_reader_that_is_up_to_date_waits_for_the_next_event() {
    EventFeed<Long> feed = feed(SMALL);
    CompletableFuture<Batch<Long>> answer = feed.after(0, 10, guest());
    node.chat.apply(List.of(ChatFixture.noOp(1)));
    assertThat(answer).isNotDone();
    node.commit(say("a", "general", "hello"));
    assertThat(answer).isCompletedWithValue(new Batch<>(List.of(2L), 2));
    assertThat(feed.waiting()).isZero();
  }

  @Test
  void events_in_quick_succession_are_delivered_together() {
    var later = new ArrayDeque<Runnable>();
    var feed =
        new EventFeed<Long>(
            node.queries,
            new EventFeed.Threads(Runnable::run, Runnable::run, later::add, Runnable::run),
            SMALL,
            Event::index);
    node.open(feed);
    CompletableFuture<Batch<Long>> first = feed.after(0, 10, guest());
    node.commit(say("a", "general", "at once"));
    assertThat(first).isCompletedWithValue(new Batch<>(List.of(1L), 1));

    CompletableFuture<Batch<Long>> next = feed.after(1, 10, guest());
    node.commit(say("b", "general", "soon"));
    node.commit(say("c", "general", "after"));
    assertThat(next).isNotDone();
    later.remove().run();
    assertThat(next).isCompletedWithValue(new Batch<>(List.of(2L, 3L), 3));

    later.remove().run();
    assertThat(later).isEmpty();
    CompletableFuture<Batch<Long>> afterQuiet = feed.after(3, 10, guest());
    node.commit(say("d", "general", "at once again"));
    assertThat(afterQuiet).isCompletedWithValue(new Batch<>(List.of(4L), 4));
  }

  @Test
  void a_crowd_is_woken_in_groups_and_nobody_misses_what_is_posted_meanwhile() {
    var turns = new ArrayDeque<Runnable>();
    var later = new ArrayDeque<Runnable>();
    var paced = new EventFeed.Threads(Runnable::run, turns::add, later::add, Runnable::run);
    var feed = new EventFeed<Long>(node.queries, paced, SMALL, Event::index);
    node.open(feed);
    List<CompletableFuture<Batch<Long>>> crowd = new ArrayList<>();
    for (int i = 0; i <= EventFeed.GROUP; i++) {
      crowd.add(feed.after(0, 10, guest()));
    }
    node.commit(say("a", "general", "one"));
    assertThat(crowd).filteredOn(CompletableFuture::isDone).hasSize(EventFeed.GROUP);

    CompletableFuture<Batch<Long>> askedAgain = feed.after(1, 10, guest());
    node.commit(say("b", "general", "two"));
    turns.remove().run();
    assertThat(crowd.getLast()).isCompletedWithValue(new Batch<>(List.of(1L, 2L), 2));
    assertThat(turns).isEmpty();
    assertThat(askedAgain).isNotDone();
    later.remove().run();
    assertThat(askedAgain).isCompletedWithValue(new Batch<>(List.of(2L), 2));
  }

  @Test
  void readers_get_the_events_after_one_that_cannot_be_rendered() throws Exception {
    var feed =
        new EventFeed<Long>(
            node.queries,
            ChatFixture.AT_ONCE,
            SMALL,
            event -> {
              if (event.index() % 3 == 1) {
                throw new IllegalStateException("event " + event.index());
              }
              return event.index();
            });
    node.open(feed);
    CompletableFuture<Batch<Long>> waiting = feed.after(0, 10, guest());
    node.commit(say("a", "general", "can't be rendered"));
    assertThat(waiting).isNotDone();
    node.commit(say("b", "general", "can"));
    assertThat(waiting).isCompletedWithValue(new Batch<>(List.of(2L), 2));
    for (int i = 3; i <= 12; i++) {
      node.commit(say("id" + i, "general", "line"));
    }
    assertThat(readTo(feed, 0, 12, 1)).containsExactly(2L, 3L, 5L, 6L, 8L, 9L, 11L, 12L);
  }

  @Test
  void a_reader_ahead_of_the_node_waits_until_the_node_has_caught_up() {
    EventFeed<Long> feed = feed(SMALL);
    CompletableFuture<Batch<Long>> answer = feed.after(2, 10, guest());
    node.commit(say("a", "general", "one"));
    node.commit(say("b", "general", "two"));
    assertThat(answer).isNotDone();
    node.commit(say("c", "general", "three"));
    assertThat(answer).isCompletedWithValue(new Batch<>(List.of(3L), 3));
  }

  @Test
  void events_older_than_the_ring_come_from_the_tables_in_the_same_order() throws Exception {
    EventFeed<Long> feed = feed(SMALL);
    for (int i = 1; i <= 20; i++) {
      node.commit(say("id" + i, "general", "line"));
    }
    for (int max : List.of(1, 3, 7, 100)) {
      assertThat(readTo(feed, 0, 20, max))
          .isEqualTo(LongStream.rangeClosed(1, 20).boxed().toList());
    }
  }

  @Test
  void long_texts_end_a_page_of_the_tables_but_nothing_is_skipped() {
    for (int i = 1; i <= 30; i++) {
      node.commit(say("id" + i, "general", "x".repeat(10_000)));
    }
    EventFeed<Long> feed = feed(SMALL);
    assertThat(feed.after(0, 100, guest()).join().frames()).hasSizeLessThan(30);
    assertThat(readTo(feed, 0, 30, 100)).isEqualTo(LongStream.rangeClosed(1, 30).boxed().toList());
  }

  @Test
  void a_feed_serves_existing_data_and_then_new_events() throws Exception {
    node.commit(say("a", "general", "one"), say("b", "general", "two"));
    node.chat.apply(List.of(ChatFixture.noOp(3)));
    EventFeed<Long> feed = feed(SMALL);
    assertThat(readTo(feed, 0, 2, 10)).containsExactly(1L, 2L);
    CompletableFuture<Batch<Long>> next = feed.after(2, 10, guest());
    assertThat(next).isNotDone();
    node.commit(say("c", "general", "three"));
    assertThat(next).isCompletedWithValue(new Batch<>(List.of(4L), 4));
  }

  @Test
  void a_cancelled_request_leaves_nothing_behind() {
    EventFeed<Long> feed = feed(SMALL);
    List<CompletableFuture<Batch<Long>>> asked = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      asked.add(feed.after(0, 10, guest()));
    }
    assertThat(feed.waiting()).isEqualTo(100);
    asked.forEach(request -> request.cancel(false));
    assertThat(feed.waiting()).isZero();
  }

  @Test
  void a_batch_is_limited_in_bytes_and_in_events() {
    EventFeed<Long> feed = feed(new Limits(100, 1_000_000, 25_000));
    for (int i = 0; i < 10; i++) {
      node.commit(say("id" + i, "general", "x".repeat(10_000)));
    }
    assertThat(feed.after(0, 100, guest()).join()).isEqualTo(new Batch<>(List.of(1L, 2L, 3L), 3));
  }

  @Test
  void the_ring_is_limited_in_size_and_readers_do_not_notice() throws Exception {
    EventFeed<Long> feed = feed(new Limits(100, 25_000, 1_000_000));
    for (int i = 0; i < 10; i++) {
      node.commit(say("id" + i, "general", "x".repeat(10_000)));
    }
    assertThat(readTo(feed, 0, 10, 100)).isEqualTo(LongStream.rangeClosed(1, 10).boxed().toList());
  }

  @Test
  void an_event_is_rendered_once_for_all_readers() {
    var rendered = new AtomicInteger();
    var feed =
        new EventFeed<Long>(
            node.queries,
            ChatFixture.AT_ONCE,
            SMALL,
            event -> {
              rendered.incrementAndGet();
              return event.index();
            });
    node.open(feed);
    List<CompletableFuture<Batch<Long>>> asked = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      asked.add(feed.after(0, 10, guest()));
    }
    node.commit(say("a", "general", "hello"));
    assertThat(asked).allMatch(CompletableFuture::isDone);
    assertThat(rendered).hasValue(1);
  }

  @Test
  void after_a_reset_waiting_readers_get_the_missed_events_from_the_tables() {
    EventFeed<Long> feed = feed(SMALL);
    CompletableFuture<Batch<Long>> waiting = feed.after(0, 10, guest());
    node.reopen();
    node.commit(say("a", "general", "one"), say("b", "general", "two"));
    feed.onReset(2);
    assertThat(waiting).isCompletedWithValue(new Batch<>(List.of(1L, 2L), 2));
  }

  /** Ring evictions, table reads and wake-ups race here; the readers must not notice. */
  @Tag("gate")
  @Test
  void readers_of_every_speed_see_each_event_once_and_in_order_while_batches_are_applied()
      throws Exception {
    var feed =
        new EventFeed<Long>(
            node.queries,
            new EventFeed.Threads(threads, threads, threads, threads),
            SMALL,
            Event::index);
    node.open(feed);
    int last = 600;
    var results = new ConcurrentHashMap<Integer, List<Long>>();
    List<Thread> readers = new ArrayList<>();
    for (int r = 0; r < 8; r++) {
      int reader = r;
      readers.add(
          Thread.ofPlatform()
              .start(
                  () -> {
                    var random = new Random(reader);
                    results.put(reader, readTo(feed, 0, last, 1 + random.nextInt(9)));
                  }));
    }
    var random = new Random(1);
    List<Long> expected = new ArrayList<>();
    for (long index = 1; index <= last; ) {
      List<LogEntry> batch = new ArrayList<>();
      for (int i = random.nextInt(6); i >= 0 && index <= last; i--, index++) {
        boolean line = index == last || random.nextInt(4) > 0;
        batch.add(
            line
                ? ChatFixture.entry(
                    index, CommandCodec.encode(say("id" + index, "general", "line")))
                : ChatFixture.noOp(index));
        if (line) {
          expected.add(index);
        }
      }
      node.chat.apply(batch);
    }
    for (Thread reader : readers) {
      reader.join();
    }
    assertThat(results).hasSize(8);
    results.values().forEach(seen -> assertThat(seen).isEqualTo(expected));
    assertThat(feed.waiting()).isZero();
  }

  private EventFeed<Long> feed(Limits limits) {
    var feed = new EventFeed<Long>(node.queries, ChatFixture.AT_ONCE, limits, Event::index);
    node.open(feed);
    return feed;
  }

  /** Reads until the event at {@code last} arrives. */
  private static List<Long> readTo(EventFeed<Long> feed, long after, long last, int max) {
    List<Long> seen = new ArrayList<>();
    long cursor = after;
    while (cursor < last) {
      Batch<Long> batch = feed.after(cursor, max, guest()).orTimeout(30, TimeUnit.SECONDS).join();
      assertThat(batch.frames()).isNotEmpty().hasSizeLessThanOrEqualTo(max);
      seen.addAll(batch.frames());
      cursor = batch.cursor();
    }
    return seen;
  }

  private static StreamScope guest() {
    return StreamScope.all(OptionalLong.empty());
  }
}
