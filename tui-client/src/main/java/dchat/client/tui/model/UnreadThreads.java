package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.rooms.Unread;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.api.threads.UnreadThread;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The threads with something unread for the reader.
 *
 * @param isKept whether the nodes keep that; for guests, these are the mentions since the start
 * @param all the latest reply first
 * @param activity the unread items of Activity that no conversation counts
 * @param completeTo the log index up to which the list has every followed thread with unread
 *     replies, outside archived rooms; 0 if unknown
 */
public record UnreadThreads(boolean isKept, List<UnreadThread> all, int activity, long completeTo) {
  static final UnreadThreads NONE = new UnreadThreads(false, List.of(), 0, 0);

  /** A node lists at most this many threads with unread replies. */
  private static final int MAX_THREADS = 100;

  /** Copies the list. */
  public UnreadThreads {
    all = List.copyOf(all);
  }

  static UnreadThreads of(Unread unread) {
    int elsewhere = unread.entries().values().stream().mapToInt(Unread.Entry::mentions).sum();
    boolean isComplete = unread.activity().isPresent() && unread.threads().size() < MAX_THREADS;
    return new UnreadThreads(
        unread.activity().isPresent(),
        unread.threads(),
        (int) Math.max(0, unread.activity().orElse(0) - elsewhere),
        isComplete ? unread.cursor() : 0);
  }

  /** Adds a reply that mentions a guest. */
  public UnreadThreads mentioned(ConversationId conversation, ThreadRoot root) {
    Stream<UnreadThread> others = without(Place.of(conversation, root.id())).all.stream();
    UnreadThread first = new UnreadThread(root.index(), root.id(), conversation, 0, 1);
    return new UnreadThreads(
        isKept,
        Stream.concat(Stream.of(first), others).limit(MAX_THREADS).toList(),
        activity,
        completeTo);
  }

  /** Returns the number of unread items of Activity that are only in this thread. */
  public int mentions(Place thread) {
    return all.stream()
        .filter(one -> ThreadTarget.of(one).place().equals(thread))
        .mapToInt(UnreadThread::mentions)
        .sum();
  }

  UnreadThreads renamed(UnaryOperator<ConversationId> rename) {
    return new UnreadThreads(
        isKept,
        all.stream()
            .map(
                one ->
                    new UnreadThread(
                        one.root(),
                        one.id(),
                        rename.apply(one.conversation()),
                        one.unread(),
                        one.mentions()))
            .toList(),
        activity,
        completeTo);
  }

  UnreadThreads without(Place read) {
    return new UnreadThreads(
        isKept,
        all.stream().filter(one -> !ThreadTarget.of(one).place().equals(read)).toList(),
        activity,
        completeTo);
  }
}
