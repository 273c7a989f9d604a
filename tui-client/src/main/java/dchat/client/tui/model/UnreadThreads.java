package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.rooms.Unread;
import dchat.client.api.rooms.UnreadSet;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.api.threads.UnreadThread;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The threads with something unread for the reader.
 *
 * @param isKept whether the nodes keep that; for guests, these are the mentions since the start
 * @param all the latest reply first
 * @param activity the unread items of Activity that no conversation counts
 * @param cursor the log index of the node's report, or {@link Line#LOCAL} without one
 * @param isComplete whether the report lists all of them, outside archived rooms
 */
public record UnreadThreads(
    boolean isKept, List<UnreadThread> all, int activity, long cursor, boolean isComplete) {
  static final UnreadThreads NONE = new UnreadThreads(false, List.of(), 0, Line.LOCAL, false);

  /** A node lists at most this many threads with unread replies. */
  private static final int MAX_THREADS = 100;

  /** Copies the list. */
  public UnreadThreads {
    all = List.copyOf(all);
  }

  static UnreadThreads of(Unread unread) {
    int elsewhere =
        unread.entries().values().stream().mapToInt(one -> one.unread().mentionCount()).sum();
    boolean isComplete = unread.activity().isPresent() && unread.threads().size() < MAX_THREADS;
    return new UnreadThreads(
        unread.activity().isPresent(),
        unread.threads(),
        (int) Math.max(0, unread.activity().orElse(0) - elsewhere),
        unread.cursor(),
        isComplete);
  }

  /** Adds a reply that mentions a guest. */
  public UnreadThreads mentioned(ConversationId conversation, ThreadRoot root) {
    Stream<UnreadThread> others = without(Place.of(conversation, root.id())).all.stream();
    UnreadThread first = new UnreadThread(root.index(), root.id(), conversation, UnreadSet.EMPTY);
    return with(Stream.concat(Stream.of(first), others).limit(MAX_THREADS));
  }

  /** Returns what is unread in a thread, if the report tells. */
  Optional<UnreadSet> in(Place thread) {
    return all.stream()
        .filter(one -> isAt(one, thread))
        .map(UnreadThread::unread)
        .findFirst()
        .or(() -> Optional.of(UnreadSet.EMPTY).filter(none -> isComplete));
  }

  /** Returns whether the report would list a followed thread if this reply were unread. */
  boolean covers(long reply) {
    return isComplete && reply <= cursor;
  }

  UnreadThreads renamed(UnaryOperator<ConversationId> rename) {
    return with(all.stream().map(one -> one.in(rename.apply(one.conversation()))));
  }

  UnreadThreads without(Place read) {
    return with(all.stream().filter(one -> !isAt(one, read)));
  }

  /** Ignores the room, because the report may have a new name for it before the stream does. */
  private static boolean isAt(UnreadThread thread, Place place) {
    return place.thread().equals(Optional.of(thread.id()));
  }

  private UnreadThreads with(Stream<UnreadThread> next) {
    return new UnreadThreads(isKept, next.toList(), activity, cursor, isComplete);
  }
}
