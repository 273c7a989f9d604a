package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The conversations and people, up to the last event that this client has received.
 *
 * @param conversations rooms and direct conversations by name; always contains those of the panes
 */
public record Chat(
    Conversations conversations,
    Panes panes,
    Presence presence,
    Attention attention,
    RecentEvents recent,
    Quotes quotes) {

  public static final Chat EMPTY =
      new Chat(
          Conversations.NONE.with(Conversation.empty(ConversationId.GENERAL)),
          Panes.of(Pane.of(Place.of(ConversationId.GENERAL))),
          Presence.NOBODY,
          Attention.NONE,
          RecentEvents.at(Line.LOCAL),
          Quotes.NONE);

  /** Returns the last log index that was read. */
  public long lastIndex() {
    return recent.lastIndex();
  }

  /** Notes that the stream has reached an entry that changes no conversation. */
  public Chat passed(long index) {
    return new Chat(conversations, panes, presence, attention, recent.passed(index), quotes);
  }

  /** Returns the numbers of all conversations. */
  public Map<ConversationId, Integer> numbers() {
    return conversations.numbers();
  }

  /** Gives conversations the numbers that they had earlier, also those that appear later. */
  public Chat numbered(Map<ConversationId, Integer> earlier) {
    return earlier.isEmpty() ? this : conversations(conversations.preferring(earlier));
  }

  /** Returns the permanent id of a conversation, if the nodes have reported one. */
  public OptionalLong permanentId(ConversationId name) {
    return conversations.get(name).map(Conversation::permanentId).orElse(OptionalLong.empty());
  }

  /**
   * Returns the present name of the conversation with a permanent id. A room that the reader has
   * lost and regained may also be there, closed, under a former name.
   */
  public Optional<ConversationId> identified(OptionalLong permanentId) {
    return conversations.all().stream()
        .filter(room -> permanentId.isPresent() && room.permanentId().equals(permanentId))
        .min(Comparator.comparing(room -> room.gone().isPresent()))
        .map(Conversation::id);
  }

  /** Returns the conversations by their numbers, rooms before people. */
  public List<ConversationId> ids() {
    return conversations.ids();
  }

  public int number(ConversationId name) {
    return conversations.number(name);
  }

  public List<String> roomNames() {
    return ids().stream().filter(id -> !id.isDirect()).map(ConversationId::name).toList();
  }

  /** Returns the room that is meant. Capitals count only if rooms differ in nothing else. */
  public Optional<ConversationId> roomNamed(String typed) {
    List<ConversationId> similar =
        conversations.all().stream()
            .filter(room -> room.gone().isEmpty() && typed.equalsIgnoreCase(room.id().key()))
            .map(Conversation::id)
            .toList();
    return similar.stream().filter(id -> similar.size() == 1 || id.key().equals(typed)).findFirst();
  }

  /** Returns whether a conversation is direct, a private room, or unknown. */
  public boolean isPrivate(ConversationId id) {
    return id.isDirect() || !has(id) || room(id).isPrivate();
  }

  public boolean has(ConversationId room) {
    return conversations.get(room).isPresent();
  }

  public Conversation room(ConversationId name) {
    return conversations.get(name).orElseThrow();
  }

  /** Returns the pane that has the keyboard. */
  public Pane pane() {
    return panes.focused();
  }

  Chat pane(Pane next) {
    return panes(panes.change(place(), old -> next));
  }

  Chat panes(Panes next) {
    return new Chat(conversations, next, presence, attention, recent, quotes);
  }

  /** Returns the open conversation. */
  public ConversationId current() {
    return pane().conversation();
  }

  public Conversation currentRoom() {
    return room(current());
  }

  /** Returns what the pane with the keyboard shows. */
  public Place place() {
    return pane().place();
  }

  /** Returns the state of the place that has the keyboard. */
  public PlaceState shown() {
    return in(place());
  }

  /** Returns the state of a place that is known to have one. */
  public PlaceState in(Place place) {
    return find(place).orElseThrow();
  }

  /** Returns the state of a conversation or a thread, if it has one. */
  public Optional<PlaceState> find(Place place) {
    return conversations.get(place.conversation()).flatMap(room -> room.find(place));
  }

  public boolean isOpen(ConversationId id) {
    return current().equals(id);
  }

  /** Returns what people are called. */
  public DisplayNames displayNames() {
    return presence.names();
  }

  public List<Presence.Active> active(Instant now) {
    return presence.active(now);
  }

  public Chat attention(Attention next) {
    return next.equals(attention)
        ? this
        : new Chat(conversations, panes, presence, next, recent, quotes);
  }

  public Chat quotes(Quotes next) {
    return new Chat(conversations, panes, presence, attention, recent, next);
  }

  public int longestLabel() {
    return conversations.longestLabel();
  }

  public Chat presence(Presence next) {
    return next == presence
        ? this
        : new Chat(conversations, panes, next, attention, recent, quotes);
  }

  /** Removes a conversation that isn't open. */
  Chat removing(ConversationId name) {
    return conversations(conversations.without(name));
  }

  boolean isNeeded(Conversation conversation) {
    return isOpen(conversation.id()) || conversation.hasDraft();
  }

  /** Adds a room, unless it exists. */
  public Chat withRoom(ConversationId name) {
    Conversation empty = Conversation.empty(name);

    return has(name) ? this : update(name.isValid() ? empty : empty.gone("is closed"));
  }

  /** Changes a room, if it exists. */
  public Chat change(ConversationId room, UnaryOperator<Conversation> change) {
    return conversations
        .get(room)
        .map(conversation -> update(change.apply(conversation)))
        .orElse(this);
  }

  /** Changes a conversation or a thread, if it has a state. */
  public Chat change(Place place, UnaryOperator<PlaceState> change) {
    return change(place.conversation(), room -> room.change(place, change));
  }

  Chat update(Conversation room) {
    return conversations(conversations.with(room));
  }

  Chat conversations(Conversations next) {
    return next == conversations
        ? this
        : new Chat(next, panes, presence, attention, recent, quotes);
  }

  /** Returns all known people. */
  public List<String> people() {
    List<String> people = new ArrayList<>(presence.people());
    ids().stream()
        .flatMap(
            id ->
                id instanceof ConversationId.Direct(var others) ? others.stream() : Stream.empty())
        .filter(name -> !people.contains(name))
        .forEach(people::add);
    return people;
  }
}
