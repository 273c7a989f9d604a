package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.account.Account;
import dchat.chat.event.EventFeed;
import dchat.chat.event.EventFeed.Batch;
import dchat.chat.event.StreamScope;
import dchat.http.events.EventFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Checks that a resumed stream gets the same from the event cache as from the tables alone. */
final class ResumedStreams {
  private static final int MAX_ENTRIES_BACK = 12;
  private static final int BATCH = 5;

  /** No table has the first six, and of read markers and preferences only the latest. */
  private static final Pattern NOT_ALL_STORED =
      Pattern.compile("\nevent: (session|role|people|reports|access|erased|read|preferences)\n");

  private final ChatFixture node;
  private final Random random;
  private final EventFeed<String> cached;

  ResumedStreams(ChatFixture node, Random random) {
    this.node = node;
    this.random = random;
    cached = emptyFeed();
  }

  /** Applies an entry with this action, and then compares the streams of a random reader. */
  void checkAfter(Runnable applying) {
    int before = node.events.size();
    applying.run();
    long index = node.chat.lastAppliedIndex();
    cached.onApplied(index, List.copyOf(node.events.subList(before, node.events.size())));

    long after = Math.max(0, index - 1 - random.nextInt(MAX_ENTRIES_BACK));
    Supplier<StreamScope> reader = reader();
    List<String> fromCache = read(cached, after, reader.get());
    List<String> fromTables = read(emptyFeed(), after, reader.get());
    assertThat(withoutUnstored(fromCache))
        .as("the stream of %s from %d to %d", reader.get().account(), after, index)
        .isEqualTo(withoutUnstored(fromTables));
    assertThat(withoutMarkersGoneBack(fromTables))
        .as("with read markers and preferences, at %d", index)
        .isSubsetOf(withoutMarkersGoneBack(fromCache));
  }

  /** Where a marker went back, the tables have its present value, and the cache the one then. */
  private static List<String> withoutMarkersGoneBack(List<String> frames) {
    return frames.stream()
        .map(f -> f.contains("\"back\":true") ? f.replaceFirst("\"marker\":\\d+", "") : f)
        .toList();
  }

  private Supplier<StreamScope> reader() {
    // A deactivated account can't open a stream.
    List<Long> accounts =
        node.chat
            .accounts()
            .beginningWith("")
            .map(Account::id)
            .filter(id -> !node.chat.view().moderation().isDeactivated(id))
            .toList();
    if (accounts.isEmpty() || random.nextInt(8) == 0) {
      return () -> StreamScope.all(OptionalLong.empty());
    }
    long account = accounts.get(random.nextInt(accounts.size()));
    return random.nextInt(4) == 0
        ? () -> StreamScope.joined(account, List.of())
        : () -> StreamScope.all(OptionalLong.of(account));
  }

  private EventFeed<String> emptyFeed() {
    return new EventFeed<>(
        node.queries,
        ChatFixture.AT_ONCE,
        EventFeed.Limits.DEFAULT,
        event -> EventFrames.event(event).utf8String());
  }

  private static List<String> read(EventFeed<String> feed, long after, StreamScope scope) {
    List<String> frames = new ArrayList<>();
    Batch<String> batch = feed.poll(after, BATCH, scope).join();
    while (!batch.frames().isEmpty()) {
      frames.addAll(batch.frames());
      batch = feed.poll(batch.cursor(), BATCH, scope).join();
    }
    return frames;
  }

  private static List<String> withoutUnstored(List<String> frames) {
    return frames.stream().filter(NOT_ALL_STORED.asPredicate().negate()).toList();
  }
}
