package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Room;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A conversation from the reader's view: a room, or the direct messages with some people.
 *
 * @param places the conversation itself, and those of its threads that are open, have a draft, or
 *     have a read marker that isn't stored yet
 */
public record Conversation(
    ConversationId id,
    Origin origin,
    About about,
    Subscription subscription,
    Map<Place, PlaceState> places) {

  public Conversation {
    places = Map.copyOf(places);
  }

  /**
   * What is known about the room itself.
   *
   * @param topic may be empty
   * @param gone why nobody can write here any more; it is kept because of what the reader has typed
   * @param mayPost as in {@link Room}
   */
  record About(
      String topic,
      Optional<String> gone,
      boolean archived,
      Optional<Boolean> mayPost,
      boolean isPrivate) {
    static final About NOTHING = new About("", Optional.empty(), false, Optional.empty(), false);
  }

  static Conversation empty(ConversationId id) {
    Place main = Place.of(id);
    return new Conversation(
        id,
        Origin.UNKNOWN,
        About.NOTHING,
        Subscription.USUAL,
        Map.of(main, PlaceState.empty(main)));
  }

  /** Returns the state of the conversation itself, without its threads. */
  public PlaceState main() {
    return places.get(Place.of(id));
  }

  Conversation main(UnaryOperator<PlaceState> change) {
    return change(Place.of(id), change);
  }

  Optional<PlaceState> find(Place place) {
    return Optional.ofNullable(places.get(place));
  }

  /** Changes a place, if it has a state. */
  Conversation change(Place place, UnaryOperator<PlaceState> change) {
    return find(place).map(state -> with(place, change.apply(state))).orElse(this);
  }

  /** Changes the conversation itself and all its threads. */
  public Conversation each(UnaryOperator<PlaceState> change) {
    Conversation changed = this;
    for (Place place : places.keySet()) {
      changed = changed.change(place, change);
    }
    return changed;
  }

  Conversation with(Place place, PlaceState state) {
    if (places.get(place) == state) {
      return this;
    }
    Map<Place, PlaceState> all = new HashMap<>(places);
    all.put(place, state);
    return new Conversation(id, origin, about, subscription, all);
  }

  Conversation without(Place thread) {
    Map<Place, PlaceState> all = new HashMap<>(places);
    all.remove(thread);
    return new Conversation(id, origin, about, subscription, all);
  }

  /** Drops the messages, because the stream may have left out some, and loads the newest ones. */
  public Conversation reloaded() {
    return ThreadChanges.reloaded(main(state -> state.loaded(Lines::reloaded)));
  }

  /** Shows the latest messages, as a snapshot has them. */
  Conversation latest(List<ChatEvent> messages) {
    List<Line> lines =
        messages.stream().map(Line::of).filter(line -> !line.isOnlyInThread()).toList();
    return ThreadChanges.reloaded(main(state -> state.loaded(all -> all.latest(lines))));
  }

  /** Returns whether something has been typed here or in a thread, and left there. */
  boolean hasDraft() {
    return places.values().stream().anyMatch(state -> !state.draft().isEmpty());
  }

  public String topic() {
    return about.topic();
  }

  Conversation topic(String topic) {
    return about(new About(topic, about.gone(), about.archived(), mayPost(), isPrivate()));
  }

  /** Returns why nobody can write here any more. */
  public Optional<String> gone() {
    return about.gone();
  }

  /** Returns the loaded messages, also those of threads. */
  public Stream<Line> messages() {
    return places.values().stream()
        .flatMap(state -> Stream.concat(state.lines().stream(), state.root().stream()))
        .filter(line -> !line.isLocal());
  }

  /** Closes it, and keeps only what the reader has typed. */
  Conversation gone(String why) {
    return about(new About("", Optional.of(why), false, mayPost(), isPrivate()))
        .each(PlaceState::forgotten)
        .main(state -> state.reading(Reading.NONE));
  }

  /** Returns whether the reader may post outside of threads; empty if everybody may. */
  public Optional<Boolean> mayPost() {
    return about.mayPost();
  }

  /** Returns whether this is a room that only its members see. */
  public boolean isPrivate() {
    return about.isPrivate();
  }

  /** Returns whether the room can only be read. It is kept while it is open or has a draft. */
  public boolean isArchived() {
    return about.archived();
  }

  Conversation archived(boolean archived) {
    return about(new About(about.topic(), Optional.empty(), archived, mayPost(), isPrivate()))
        .main(state -> archived ? state.reading(Reading.NONE) : state);
  }

  public boolean isJoined() {
    return subscription.joined();
  }

  /** Returns whether the reader could join this room, but hasn't. */
  public boolean isVisited() {
    return !isJoined() && !isArchived() && gone().isEmpty();
  }

  public OptionalLong permanentId() {
    return origin.permanentId();
  }

  public boolean isSame(Room room) {
    return origin.isSame(Optional.of(room.createdAt()), room.conversationId());
  }

  /** Applies what a node reports about the room. */
  Conversation told(Room room) {
    return origin(known -> known.existedAt(room.createdAt()).identified(room.conversationId()))
        .about(new About(room.topic(), gone(), isArchived(), room.mayPost(), room.isPrivate()))
        .archived(room.archived());
  }

  /** Stops using an id, because the name leads to another conversation now. */
  public Conversation refused(OptionalLong old) {
    return origin(known -> known.refused(old));
  }

  Conversation renamed(ConversationId next) {
    Map<Place, PlaceState> moved = new HashMap<>();
    places.forEach((place, state) -> moved.put(place.in(next), state.loaded(Lines::askingAgain)));
    return new Conversation(next, origin, about, subscription, moved);
  }

  Conversation origin(UnaryOperator<Origin> change) {
    Origin next = change.apply(origin);
    return next.equals(origin) ? this : new Conversation(id, next, about, subscription, places);
  }

  private Conversation about(About next) {
    return next.equals(about) ? this : new Conversation(id, origin, next, subscription, places);
  }

  Conversation subscription(Subscription next) {
    return next.equals(subscription) ? this : new Conversation(id, origin, about, next, places);
  }
}
