package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A conversation from the reader's view: a room, or the direct messages with some people.
 *
 * @param loaded the part that the reader can see
 * @param news what the reader hasn't seen
 * @param reading the reader's position
 * @param draft the unfinished input
 */
public record Conversation(
    ConversationId id, About about, Lines loaded, News news, Reading reading, Draft draft) {

  /**
   * What is known about the room itself.
   *
   * @param topic may be empty
   * @param existed a moment at which it existed, by the cluster's clock. A room of the same name
   *     that was created later is a different one
   * @param gone why nobody can write here any more; it is kept because of what the reader has typed
   */
  record About(String topic, Instant existed, Optional<String> gone, boolean archived) {
    static final About NOTHING = new About("", Instant.EPOCH, Optional.empty(), false);
  }

  /**
   * What arrived while the reader was elsewhere.
   *
   * @param unread messages of others since the reader last looked
   * @param mentions how many of them mention the reader, or are direct
   * @param since index of the first line that was new on entering
   */
  record News(int unread, int mentions, OptionalLong since) {
    static final News NONE = new News(0, 0, OptionalLong.empty());

    /** Returns the same with other counts. */
    News counted(int nowUnread, int nowMentions) {
      return new News(nowUnread, Math.clamp(nowMentions, 0, nowUnread), since);
    }
  }

  /**
   * Log indexes.
   *
   * @param seen the last event that the reader has seen
   * @param marked the reader's position as stored in the cluster
   */
  record Reading(long seen, long marked) {
    static final Reading NONE = new Reading(0, 0);

    Reading upTo(long index) {
      return new Reading(Math.max(seen, index), Math.max(marked, index));
    }
  }

  static Conversation empty(ConversationId id) {
    return new Conversation(id, About.NOTHING, Lines.UNKNOWN, News.NONE, Reading.NONE, Draft.EMPTY);
  }

  /** Returns the lines to show. */
  public List<Line> lines() {
    return loaded.all();
  }

  /** Shows the latest messages, as a snapshot has them. */
  Conversation latest(List<ChatEvent> messages) {
    return loaded(loaded.latest(messages.stream().map(Line::of).toList()));
  }

  /**
   * Adds a line that has just arrived.
   *
   * @param open whether the reader is here
   */
  Conversation with(Line line, boolean open) {
    return loaded(loaded.with(line, open ? Lines.MOST : Lines.MOST_IN_BACKGROUND));
  }

  public String topic() {
    return about.topic();
  }

  /** Returns why nobody can write here any more. */
  public Optional<String> gone() {
    return about.gone();
  }

  /** Returns whether the room can only be read. It is kept while it is open or has a draft. */
  public boolean isArchived() {
    return about.archived();
  }

  public int unread() {
    return news.unread();
  }

  public int mentions() {
    return news.mentions();
  }

  public OptionalLong newSince() {
    return news.since();
  }

  /** Returns whether this message is loaded. */
  public boolean has(long index) {
    return loaded.has(index);
  }

  /** Returns the message with this id, if it is loaded. */
  public Optional<Line> message(String id) {
    return loaded.message(id);
  }

  /** Returns a person's last message that wasn't deleted. */
  public Optional<Line> lastSaidBy(String user) {
    return lines().reversed().stream()
        .filter(l -> l.isSaid() && !l.isTakenBack() && l.user().equals(user))
        .findFirst();
  }

  /** Goes to the messages around an index, which have to be loaded. */
  public Conversation at(long index) {
    return loaded(loaded.at(index));
  }

  /** Returns to the newest messages. */
  public Conversation atNow() {
    return loaded(loaded.atNow());
  }

  /** The reader has scrolled to the oldest line. */
  public Conversation wantingOlder() {
    return loaded(loaded.wantingOlder());
  }

  /** Repeats a request that no node has answered. */
  public Conversation wantingAgain() {
    return loaded(loaded.wantingAgain());
  }

  /** Records that a part of it has been requested. */
  public Conversation asked(Part part) {
    return loaded(loaded.asked(part));
  }

  /** Applies the answer to a request for a part of it. */
  public Conversation answered(Part part, Outcome<MessagePage> outcome) {
    return loaded(loaded.answered(part, outcome));
  }

  /** Deletes a message. In rooms a stub remains. It no longer counts as unread. */
  Conversation takenBack(String message, Optional<String> me) {
    Optional<Line> line =
        loaded
            .message(message)
            .filter(l -> !l.isTakenBack() && !me.equals(Optional.of(l.user())))
            .filter(l -> loaded.ofOthersAfter(l.index() - 1, me).size() <= news.unread());
    Conversation without = loaded(loaded.takenBack(message, !id.isDirect()));
    return line.map(l -> news.mentions() - (isCall(l.text(), me) ? 1 : 0))
        .map(called -> without.news(news.counted(news.unread() - 1, called)))
        .orElse(without);
  }

  /** Returns whether a message is meant for the reader in particular. */
  private boolean isCall(String text, Optional<String> me) {
    return id.isDirect() || me.filter(user -> Chat.mentions(text, user)).isPresent();
  }

  /** Applies an edit or a reaction. */
  Conversation changed(ChatEvent change) {
    return loaded(loaded.changed(change));
  }

  /** Applies the cluster's number of unread messages up to {@code cursor}. */
  Conversation told(int unread, long cursor, Optional<String> me) {
    if (unread == 0) {
      return reading(reading.upTo(cursor)).news(news.counted(0, 0));
    }
    OptionalLong first = loaded.firstOf(unread, me);
    List<Line> known =
        loaded.ofOthersAfter(first.isPresent() ? first.getAsLong() - 1 : Line.LOCAL, me);
    int mentions =
        id.isDirect()
            ? unread
            : (int) known.stream().filter(line -> isCall(line.text(), me)).count();
    return news(new News(unread, mentions, first));
  }

  /** Applies a read marker, which the reader may have moved on another device. */
  public Conversation marked(long index, Optional<String> me) {
    Conversation further = reading(reading.upTo(index));
    if (loaded.older() && loaded.first().filter(line -> line.index() > index).isPresent()) {
      // Not all messages after the marker are loaded, so they can't be counted.
      return further;
    }
    int left = Math.min(news.unread(), loaded.ofOthersAfter(index, me).size());
    return further.news(news.counted(left, news.mentions()));
  }

  /** Returns how many messages of others the reader hasn't seen, as far as they are loaded. */
  int unseen(Optional<String> me) {
    return loaded.ofOthersAfter(reading.seen(), me).size();
  }

  /**
   * Records a message that arrived while the reader was away. The first one is marked on the
   * screen.
   */
  public Conversation missed(long index) {
    boolean marked = news.since().isPresent() && news.since().getAsLong() > reading.seen();
    return marked ? this : news(new News(news.unread(), news.mentions(), OptionalLong.of(index)));
  }

  /** Marks all loaded messages as seen. */
  private Conversation seen() {
    long end = loaded.last().map(Line::index).orElse(0L);
    return end <= reading.seen() ? this : reading(new Reading(end, reading.marked()));
  }

  /** Returns whether the reader has read this message on some device. */
  public boolean isMarked(long index) {
    return index <= reading.marked();
  }

  /** Returns whether the read marker should be moved. */
  boolean isWorthMarking(Optional<String> me) {
    return gone().isEmpty()
        && reading.seen() > reading.marked()
        && !loaded.ofOthersAfter(reading.marked(), me).isEmpty();
  }

  /** Counts a message of somebody else. */
  Conversation withUnread(ChatEvent message, Optional<String> me) {
    return news(
        new News(
            news.unread() + 1,
            news.mentions() + (isCall(message.text(), me) ? 1 : 0),
            news.since().isPresent() ? news.since() : OptionalLong.of(message.index())));
  }

  /**
   * Returns the state after the reader has entered: nothing is unread, and a mark shows where the
   * new messages begin.
   */
  Conversation entered() {
    return news(news.counted(0, 0)).seen();
  }

  /** Returns the state after the reader has left: all following messages are new. */
  Conversation left(Draft typed) {
    return news(News.NONE).draft(typed).loaded(loaded.atNow().trimmed(Lines.MOST_IN_BACKGROUND));
  }

  /**
   * Records that the room exists again. Returns empty if it was created later than the one that the
   * reader knows, and so is a different one.
   *
   * @param created empty if it is known to be the same room
   */
  Optional<Conversation> back(Optional<Instant> created) {
    boolean same =
        about.existed().equals(Instant.EPOCH)
            || created.filter(at -> at.isAfter(about.existed())).isEmpty();
    return same
        ? Optional.of(
            about(new About(about.topic(), about.existed(), Optional.empty(), about.archived())))
        : Optional.empty();
  }

  Conversation existed(Instant at) {
    return about.existed().isBefore(at)
        ? about(new About(about.topic(), at, about.gone(), about.archived()))
        : this;
  }

  Conversation gone(String why) {
    return about(new About(about.topic(), about.existed(), Optional.of(why), false));
  }

  Conversation archived(boolean archived) {
    return about(new About(about.topic(), about.existed(), Optional.empty(), archived))
        .news(archived ? news.counted(0, 0) : news);
  }

  Conversation topic(String topic) {
    return about(new About(topic, about.existed(), about.gone(), about.archived()));
  }

  Conversation id(ConversationId next) {
    return new Conversation(next, about, loaded.askingAgain(), news, reading, draft);
  }

  private Conversation about(About next) {
    return next.equals(about) ? this : new Conversation(id, next, loaded, news, reading, draft);
  }

  Conversation loaded(Lines next) {
    return next == loaded ? this : new Conversation(id, about, next, news, reading, draft);
  }

  private Conversation news(News next) {
    return next.equals(news) ? this : new Conversation(id, about, loaded, next, reading, draft);
  }

  private Conversation reading(Reading next) {
    return new Conversation(id, about, loaded, news, next, draft);
  }

  public Conversation draft(Draft next) {
    return new Conversation(id, about, loaded, news, reading, next);
  }
}
