package dchat.client.tui.model;

import dchat.client.api.rooms.Unread;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntUnaryOperator;

/**
 * How far the reader has come in a conversation, and what is left.
 *
 * @param since the index of the line above which the screen says "new"
 */
public record Reading(Counts counts, Position position, OptionalLong since, Phase phase) {
  /** Stands for the index of a mention in a message that isn't loaded. */
  static final long SOMEWHERE = 0;

  static final Reading NONE =
      new Reading(
          new Counts(0, 0, OptionalLong.empty(), 0),
          new Position(0, 0, false),
          OptionalLong.empty(),
          Phase.READING);

  /**
   * What is unread.
   *
   * @param unread messages of others; in a room, there may be more
   * @param mentions unread messages that are meant for the reader, also before the marker
   * @param firstMention none of those has a lower index
   * @param asOf the log index up to which a node has counted
   */
  record Counts(int unread, int mentions, OptionalLong firstMention, long asOf) {
    Counts {
      firstMention = mentions > 0 ? firstMention : OptionalLong.empty();
    }
  }

  /**
   * Log indexes.
   *
   * @param seen nothing up to here is unread
   * @param marked the same, as far as the nodes know
   * @param due whether the read marker has to be moved to {@code seen}
   */
  record Position(long seen, long marked, boolean due) {}

  /** What happens to the messages of an open conversation. */
  public enum Phase {
    /** The screen has to go to the first unread message. */
    OPENING,
    /** The same, and that message is being loaded. */
    LOADING,
    /** What is on the screen counts as read, unless there are unread messages above it. */
    READING,
    /** The reader has gone to the newest messages on purpose, and gives up those between. */
    SKIPPING,
    /** The reader has marked messages as unread, so the screen doesn't count. */
    HELD
  }

  /** Returns the state of a thread. Only {@link #olderMention} records a mention in it. */
  static Reading of(int unread, long seen, long marked) {
    return NONE.with(
        new Counts(unread, 0, OptionalLong.empty(), 0), new Position(seen, marked, seen > marked));
  }

  public long seen() {
    return position.seen;
  }

  public OptionalLong firstMention() {
    return counts.firstMention;
  }

  /** Returns whether only the next counts can say where the first mention is. */
  public boolean awaitsMention() {
    return firstMention().equals(OptionalLong.of(SOMEWHERE));
  }

  /** Returns whether there are unread messages or mentions. */
  public boolean hasNews() {
    return counts.unread > 0 || counts.mentions > 0;
  }

  /** Returns the index at which the first unread message or mention is looked for. */
  public long start() {
    long next = seen() + 1;
    long mention = firstMention().orElse(next);
    return counts.unread > 0 ? Math.min(next, mention) : mention;
  }

  public Reading phase(Phase next) {
    return next == phase ? this : new Reading(counts, position, since, next);
  }

  public Reading since(OptionalLong next) {
    return next.equals(since) ? this : new Reading(counts, position, next, phase);
  }

  private Reading with(Counts nextCounts, Position nextPosition) {
    return nextCounts.equals(counts) && nextPosition.equals(position)
        ? this
        : new Reading(nextCounts, nextPosition, since, phase);
  }

  /**
   * Counts a message of somebody else that has just arrived.
   *
   * @param joined in other rooms, only mentions count
   */
  Reading counted(long index, boolean mentions, boolean joined) {
    if (index <= seen()) {
      return this;
    }
    // A node's answer can be ahead of the stream. Then it includes this message.
    IntUnaryOperator more = count -> index > counts.asOf ? count + 1 : Math.max(1, count);
    // A marker that is due must not pass an edit that has added a mention.
    boolean isFirst = joined && counts.unread == 0 && !(position.due && counts.mentions > 0);
    return with(
        new Counts(
            joined ? more.applyAsInt(counts.unread) : counts.unread,
            mentions ? more.applyAsInt(counts.mentions) : counts.mentions,
            OptionalLong.of(firstMention().orElse(index)),
            counts.asOf),
        isFirst
            ? new Position(index - 1, position.due ? position.marked : index - 1, position.due)
            : position);
  }

  /** Records that a message at this index, or after it, mentions the reader. */
  Reading called(long index) {
    return with(
        new Counts(
            counts.unread,
            Math.max(1, counts.mentions),
            OptionalLong.of(Math.min(index, firstMention().orElse(index))),
            counts.asOf),
        position);
  }

  /** Sets where a thread may have an unread mention before its marker, or that it has none. */
  public Reading olderMention(OptionalLong from) {
    return with(new Counts(counts.unread, from.isPresent() ? 1 : 0, from, counts.asOf), position);
  }

  /**
   * Takes over a node's counts, less what the reader has seen without the node knowing.
   *
   * @param afterGap whether the stream may have missed that the marker was moved back
   */
  Reading told(Unread.Entry entry, long cursor, boolean afterGap, Lines loaded, Reader reader) {
    int unread = entry.joined() ? entry.unread() : 0;
    // Older nodes give the marker 0 for history that isn't unread, but they count exactly.
    OptionalLong first =
        reader.getsCauses() ? OptionalLong.empty() : loaded.firstOf(unread, reader.name());
    long marker = Math.max(entry.marker(), first.orElse(0) - 1);
    List<Line> calls = unread == 0 ? List.of() : calls(loaded, marker, reader);
    Counts told =
        reader.getsCauses()
            ? new Counts(unread, entry.mentions(), entry.firstMention(), cursor)
            : new Counts(unread, calls.size(), firstOf(calls), cursor);
    Reading there = with(told, new Position(marker, marker, false));
    boolean nodeKnowsBetter = unread > 0 && (!position.due || afterGap && marker < position.marked);
    if (seen() <= marker || nodeKnowsBetter) {
      return there;
    }
    Counts rest = there.upTo(seen(), loaded, reader).counts;
    // An edit may have added a mention to a message that was seen, so the node's mentions stay.
    return with(
        reader.getsCauses()
            ? new Counts(rest.unread, told.mentions, told.firstMention, cursor)
            : rest,
        new Position(seen(), Math.max(marker, position.marked), position.due));
  }

  /** Records that the reader has seen everything up to an index. */
  Reading upTo(long index, Lines loaded, Reader reader) {
    long to = Math.max(seen(), index);
    List<Line> after = loaded.ofOthersAfter(seen(), reader.name());
    List<Line> passed = after.stream().filter(line -> line.index() <= to).toList();
    int rest = after.size() - passed.size();
    boolean complete = loaded.live() && loaded.covers(to + 1);
    int unread =
        counts.unread == 0 ? 0 : complete ? rest : Math.max(1, counts.unread - passed.size());
    long first = firstMention().orElse(Long.MAX_VALUE);
    boolean passesFirst = seen() < first && first <= to;
    long passedMentions =
        passed.stream().filter(line -> line.index() >= first && reader.isCalledBy(line)).count();
    int mentions =
        passesFirst && complete && rest == 0
            ? 0
            : (int) Math.max(0, counts.mentions - passedMentions);
    // The next mention may lie between the index and the loaded messages.
    List<Line> later = passesFirst && loaded.covers(to + 1) ? calls(loaded, to, reader) : List.of();
    OptionalLong next =
        passesFirst ? OptionalLong.of(firstOf(later).orElse(to + 1)) : firstMention();
    return with(
        new Counts(unread, mentions, next, counts.asOf),
        new Position(
            to,
            position.marked,
            position.due || !passed.isEmpty() || counts.unread > 0 && to > seen()));
  }

  /** Records that the reader gives up everything up to an index, without having seen it. */
  Reading cleared(long index) {
    long to = Math.max(seen(), index);
    return with(
            new Counts(0, 0, OptionalLong.empty(), counts.asOf),
            new Position(to, position.marked, position.due || hasNews()))
        .phase(Phase.READING);
  }

  /** Applies a read marker that the nodes have stored. */
  Reading marked(long index, Lines loaded, Reader reader) {
    Reading further = index > seen() ? upTo(index, loaded, reader) : this;
    long marked = Math.max(position.marked, index);
    return further.with(
        further.counts, new Position(further.seen(), marked, position.due && seen() > marked));
  }

  /** Makes the messages after {@code marker} unread again. */
  Reading back(long marker, Lines loaded, Reader reader) {
    List<Line> after = loaded.ofOthersAfter(marker, reader.name());
    List<Line> calls = calls(loaded, marker, reader);
    int unread =
        loaded.live() && loaded.covers(marker + 1) ? after.size() : Math.max(1, after.size());
    Counts again =
        reader.getsCauses()
            ? new Counts(unread, counts.mentions, firstMention(), counts.asOf)
            : new Counts(unread, calls.size(), firstOf(calls), counts.asOf);
    return new Reading(again, new Position(marker, marker, false), firstOf(after), Phase.HELD);
  }

  /** Stops counting a message that was deleted. */
  Reading without(Line message, Lines before, Reader reader) {
    if (message.index() <= seen() || reader.is(message.user())) {
      return this;
    }
    // A node's count may lack this message already. Then the last mention is another one.
    boolean mayBeOther =
        reader.getsCauses() && firstMention().orElse(message.index()) != message.index();
    int mentions =
        Math.max(mayBeOther ? 1 : 0, counts.mentions - (reader.isCalledBy(message) ? 1 : 0));
    int unread =
        before.live() && before.covers(seen() + 1)
            ? before.ofOthersAfter(seen(), reader.name()).size() - 1
            : Math.max(1, counts.unread - 1);
    return with(
        new Counts(counts.unread == 0 ? 0 : unread, mentions, firstMention(), counts.asOf),
        position);
  }

  private static List<Line> calls(Lines loaded, long after, Reader reader) {
    return loaded.ofOthersAfter(after, reader.name()).stream().filter(reader::isCalledBy).toList();
  }

  private static OptionalLong firstOf(List<Line> lines) {
    return lines.stream().mapToLong(Line::index).min();
  }
}
