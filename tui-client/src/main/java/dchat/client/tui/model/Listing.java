package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.rooms.Level;
import dchat.client.api.threads.UnreadThread;
import dchat.client.text.Formats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The list of conversations, as the reader has arranged it. */
public record Listing(Chat chat, Settings settings) {
  /**
   * Returns the conversations in their order: starred ones, rooms, people. One that the reader has
   * closed or hasn't joined is missing until somebody calls the reader there.
   */
  public List<ConversationId> ids() {
    return chat.ids().stream()
        .filter(this::isShown)
        .sorted(Comparator.comparing(id -> !isStarred(id)))
        .toList();
  }

  private boolean isShown(ConversationId id) {
    Conversation room = chat.room(id);
    boolean own =
        (room.isJoined() || isStarred(id) || room.hasDraft()) && !settings.closed().contains(id);
    return own || id.equals(chat.current()) || badge(id) > 0;
  }

  public boolean isStarred(ConversationId id) {
    return chat.room(id).subscription().starred();
  }

  /** Returns which messages of a conversation notify. It may be unknown yet. */
  public Level level(ConversationId id) {
    return settings.muted().contains(id)
        ? Level.MUTED
        : chat.conversations()
            .get(id)
            .flatMap(room -> room.subscription().level())
            .orElse(Level.usual(id));
  }

  public boolean isMuted(ConversationId id) {
    return level(id).isMuted();
  }

  /** Returns a conversation's number of mentions, or of direct messages. */
  public int badge(ConversationId id) {
    PlaceState room = chat.room(id).main();
    return id.isDirect() && !isMuted(id)
        ? Math.max(room.unread(), room.mentions())
        : room.mentions();
  }

  /** Returns whether a conversation draws attention: it has a badge, or is bold. */
  public boolean isUnread(ConversationId id) {
    return badge(id) > 0 || chat.room(id).main().unread() > 0 && !isMuted(id);
  }

  /** Returns the conversations that draw attention, those with a badge first. */
  public List<ConversationId> unread() {
    return ids().stream()
        .filter(this::isUnread)
        .sorted(Comparator.comparing(id -> badge(id) == 0))
        .toList();
  }

  /** Names the conversations that draw attention, with their badges, and counts the threads. */
  public String summary() {
    int threads = threads().size();
    return Stream.concat(
            unread().stream().map(id -> id.label() + (badge(id) > 0 ? " " + badge(id) : "")),
            Stream.of(Formats.count(threads, "thread", "threads")).filter(words -> threads > 0))
        .collect(Collectors.joining(", "));
  }

  /** Returns the sum of all badges. */
  public int badges() {
    return chat.ids().stream().mapToInt(this::badge).sum();
  }

  /** Returns the number of unread items of Activity. */
  public int mentions() {
    return chat.conversations().all().stream().mapToInt(room -> room.main().mentions()).sum()
        + chat.attention().threads().activity();
  }

  /** Returns the threads with something unread, except those that the reader has just read. */
  public List<UnreadThread> threads() {
    boolean isKept = chat.attention().threads().isKept();
    return chat.attention().threads().all().stream()
        .filter(
            one ->
                chat.has(one.conversation())
                    ? chat.find(Place.of(one.conversation(), one.id()))
                        .filter(PlaceState::isRead)
                        .isEmpty()
                    : isKept)
        .toList();
  }

  /** Returns the conversation before or after the current one, wrapping around. */
  public ConversationId neighbour(int step) {
    List<ConversationId> ids = ids();
    return ids.get(Math.floorMod(ids.indexOf(chat.current()) + step, ids.size()));
  }

  /**
   * Returns the next conversation that draws attention, which is the current one after all others.
   * Direct messages come first, and then mentions.
   */
  public Optional<ConversationId> nextUnread() {
    List<ConversationId> fromHere = new ArrayList<>(ids());
    Collections.rotate(fromHere, -fromHere.indexOf(chat.current()) - 1);
    return fromHere.stream()
        .filter(this::isUnread)
        .sorted(Comparator.comparing(this::urgency))
        .findFirst();
  }

  private int urgency(ConversationId id) {
    boolean isOtherDirect = id.isDirect() && !id.equals(chat.current());
    return badge(id) == 0 ? 2 : isOtherDirect ? 0 : 1;
  }

  /** Returns the conversation with this number. */
  public Optional<ConversationId> numbered(int number) {
    return chat.ids().stream().filter(id -> chat.number(id) == number).findFirst();
  }
}
