package dchat.client.tui.model;

import dchat.client.api.Names;
import dchat.client.api.Talk;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Room;
import dchat.client.tui.text.Mentions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The conversations and people, up to the last event that this client has received.
 *
 * @param talks rooms and direct conversations by name, see {@link Talk}; always contains {@code
 *     general} and the current one
 * @param lastIndex the last log index that was read
 */
public record Chat(Talks talks, String current, Presence presence, long lastIndex) {
  /** The ids of events by which the cluster itself adds a reader to a room or removes them. */
  private static final String OF_CLUSTER = "room ";

  /** Ends the name of a conversation that is gone while another one has its name. */
  private static final String CLOSED = " (closed)";

  public static final Chat EMPTY =
      new Chat(
          Talks.NONE.with(Conversation.empty(Room.GENERAL)),
          Room.GENERAL,
          Presence.NOBODY,
          Line.LOCAL);

  /** Returns the names of the conversations by their numbers, rooms before people. */
  public List<String> names() {
    return talks.names();
  }

  public int number(String name) {
    return talks.number(name);
  }

  public List<String> roomNames() {
    return names().stream().filter(name -> !Talk.isDirect(name)).toList();
  }

  /** Returns the room that is meant. Capitals count only if rooms differ in nothing else. */
  public Optional<String> roomNamed(String typed) {
    List<String> similar =
        talks.all().stream()
            .filter(talk -> talk.gone().isEmpty() && typed.equalsIgnoreCase(talk.name()))
            .map(Conversation::name)
            .toList();
    return similar.contains(typed)
        ? Optional.of(typed)
        : Optional.of(similar).filter(names -> names.size() == 1).map(List::getFirst);
  }

  public boolean has(String room) {
    return talks.get(room).isPresent();
  }

  public Conversation room(String name) {
    return talks.get(name).orElseThrow();
  }

  public Conversation currentRoom() {
    return room(current);
  }

  /** Returns what people are called. */
  public DisplayNames displayNames() {
    return presence.names();
  }

  public List<Presence.Active> active(Instant now) {
    return presence.active(now);
  }

  /**
   * Applies a snapshot. Its messages replace those that are known, which may have been edited or
   * deleted since, and between which others may be missing.
   *
   * @param seesAll whether a missing room is gone; otherwise it may only be hidden until the reader
   *     signs in again
   */
  public Chat with(StreamEvent.Snapshot snapshot, Optional<String> me, boolean seesAll) {
    Chat chat = this;
    for (Room room : snapshot.rooms()) {
      chat = chat.exists(room.name(), Optional.of(room.createdAt()));
    }
    Map<String, List<ChatEvent>> lines =
        snapshot.lines().stream().collect(Collectors.groupingBy(ChatEvent::talk));
    Map<String, Conversation> all = new LinkedHashMap<>();
    for (Room room : snapshot.rooms()) {
      String name = room.name();
      Conversation known = chat.talks.get(name).orElseGet(() -> Conversation.empty(name));
      all.put(
          name,
          known
              .existed(room.createdAt())
              .topic(room.topic())
              .latest(lines.getOrDefault(name, List.of())));
    }
    Optional<Map<String, Integer>> unread = snapshot.unread();
    for (Conversation talk : chat.talks.all()) {
      String name = talk.name();
      boolean stays = !seesAll || Talk.isDirect(name) || name.equals(Room.GENERAL);
      if (stays || talk.gone().isPresent()) {
        boolean reads = Talk.isDirect(name) && unread.isPresent() && talk.gone().isEmpty();
        all.putIfAbsent(name, reads ? talk.latest(List.of()) : talk);
      } else if (chat.isNeeded(talk)) {
        all.putIfAbsent(name, talk.gone("was deleted, or you were removed from it"));
      }
    }
    unread.ifPresent(told -> told(all, told, snapshot.cursor(), me));
    boolean counts = unread.isEmpty() && lastIndex != Line.LOCAL;
    Presence after = presence;
    for (ChatEvent event : snapshot.lines()) {
      after = after.spoke(event);
      if (counts && event.index() > lastIndex) {
        all.computeIfPresent(event.talk(), (name, talk) -> withUnread(talk, event, me));
      }
    }
    // A node that lags behind sends the following events again.
    long upTo = unread.isPresent() ? snapshot.cursor() : Math.max(lastIndex, snapshot.cursor());
    Chat next = new Chat(chat.talks.only(all.values()), chat.current, after, upTo);
    return unread.isPresent() ? next.update(next.currentRoom().entered()) : next;
  }

  /** Applies the number of unread messages, also of people who have just begun to write. */
  private static void told(
      Map<String, Conversation> all,
      Map<String, Integer> unread,
      long cursor,
      Optional<String> me) {
    unread.forEach(
        (name, count) -> {
          if (Talk.isDirect(name)) {
            all.putIfAbsent(name, Conversation.empty(name));
          }
          all.computeIfPresent(name, (same, talk) -> talk.told(count, cursor, me));
        });
  }

  /**
   * Applies the next event of the log.
   *
   * @param isNew whether it has just happened, so that its time shows the cluster's clock
   */
  public Chat with(ChatEvent event, Optional<String> me, Instant now, boolean isNew) {
    Chat chat = at(event.index(), event.at(), now, isNew);
    String talk = event.talk();
    return switch (event.type()) {
      case CHAT -> {
        Chat said = chat.withRoom(talk).said(event);
        yield event.index() > lastIndex
            ? said.change(talk, t -> said.withUnread(t, event, me))
            : said;
      }
      case ROOM_ADD -> {
        boolean again = event.id().startsWith(OF_CLUSTER);
        yield chat.exists(talk, again ? Optional.empty() : Optional.of(event.at()))
            .withRoom(talk)
            .change(talk, room -> room.existed(event.at()))
            .said(event);
      }
      case ROOM_DELETE -> chat.without(event, me);
      case ROOM_TOPIC ->
          chat.withRoom(talk).said(event).change(talk, room -> room.topic(event.text()));
      case MESSAGE_DELETE -> chat.change(talk, room -> room.takenBack(event.id(), me));
      case MESSAGE_CHANGE, MESSAGE_EDIT, REACTION_ADD, REACTION_DELETE ->
          chat.change(talk, room -> room.changed(event));
    };
  }

  private Chat at(long index, Instant there, Instant now, boolean isNew) {
    return (isNew ? presence(presence.at(there, now)) : this).seenUpTo(index);
  }

  /** Adds a message whose index is known before the stream reaches it. */
  public Chat withOwn(String talk, Line line) {
    if (line.index() <= lastIndex) {
      return this;
    }
    return with(talk, line)
        .presence(presence.spoke(line.user(), line.kind() == Line.Kind.CHAT_OF_GUEST, line.at()));
  }

  /** Adds a line that has just arrived. */
  private Chat with(String talk, Line line) {
    return change(talk, t -> t.with(line, talk.equals(current)));
  }

  Chat withNote(String room, Line note) {
    return with(room, note);
  }

  public Chat presence(Presence next) {
    return next == presence ? this : new Chat(talks, current, next, lastIndex);
  }

  /** Switches to another room and keeps the draft of the old one. */
  public Chat entering(String room, Draft typed) {
    if (!has(room) || room.equals(current)) {
      return this;
    }
    Conversation left = currentRoom().left(typed);
    Talks others =
        left.gone().isPresent() && typed.isEmpty() ? talks.without(current) : talks.with(left);
    return new Chat(others, room, presence, lastIndex).update(room(room).entered());
  }

  /** Removes a room, or only closes it if the reader is there or has typed something. */
  private Chat without(ChatEvent deletion, Optional<String> me) {
    String name = deletion.talk();
    if (!has(name) || name.equals(Room.GENERAL)) {
      return this;
    }
    boolean own = me.equals(Optional.of(deletion.user()));
    String why =
        !deletion.id().startsWith(OF_CLUSTER)
            ? "was deleted by " + deletion.user()
            : own
                ? "is closed, because you left"
                : "is closed: " + deletion.user() + " removed you";
    return isNeeded(room(name)) ? update(room(name).gone(why)) : removing(name);
  }

  /** Removes a conversation that isn't open. */
  Chat removing(String name) {
    return new Chat(talks.without(name), current, presence, lastIndex);
  }

  private boolean isNeeded(Conversation talk) {
    return talk.name().equals(current) || !talk.draft().isEmpty();
  }

  /**
   * Records that a room exists. If it is a different one than the reader knows, the old one gets
   * another name, because what was typed there isn't meant for the new one.
   *
   * @param created when it was created; empty if it is known to be the same
   */
  private Chat exists(String name, Optional<Instant> created) {
    Optional<Conversation> known = talks.get(name);
    if (known.isEmpty()) {
      return this;
    }
    return known
        .get()
        .back(created)
        .map(this::update)
        .orElseGet(() -> aside(name, "was deleted; another room has its name now"));
  }

  /** Gives a conversation that is gone a name that no other can have. */
  private Chat aside(String name, String why) {
    Conversation old = room(name);
    Chat rest = new Chat(talks.without(name), current, presence, lastIndex);
    if (!isNeeded(old)) {
      return rest;
    }
    String free = name + CLOSED;
    while (rest.has(free)) {
      free += "*";
    }
    return new Chat(
        rest.talks.with(old.name(free).gone(why)),
        name.equals(current) ? free : current,
        presence,
        lastIndex);
  }

  /**
   * Returns an empty chat for another cluster. Only conversations with something typed remain,
   * closed.
   */
  public Chat afterMove(Draft typed) {
    Chat chat = update(currentRoom().draft(typed));
    for (String name : names()) {
      chat = chat.aside(name, "belongs to the previous chat");
    }
    if (typed.isEmpty()) {
      chat = chat.removing(chat.current);
    }
    return new Chat(
        chat.talks.with(Conversation.empty(Room.GENERAL)),
        typed.isEmpty() ? Room.GENERAL : chat.current,
        Presence.NOBODY,
        Line.LOCAL);
  }

  /** Removes the direct conversations, except those where the reader has typed something. */
  public Chat withoutDirects(String why) {
    Chat chat = this;
    for (String name : names()) {
      if (Talk.isDirect(name)) {
        chat = isNeeded(room(name)) ? chat.update(room(name).gone(why)) : chat.removing(name);
      }
    }
    return chat;
  }

  /** Returns the drafts by conversation, except the one of the current conversation. */
  Map<String, Draft> drafts() {
    Map<String, Draft> drafts = new LinkedHashMap<>();
    talks.all().stream()
        .filter(talk -> !talk.name().equals(current) && !talk.draft().isEmpty())
        .forEach(talk -> drafts.put(talk.name(), talk.draft()));
    return drafts;
  }

  /** Adds a room, unless it exists. */
  public Chat withRoom(String name) {
    Conversation empty = Conversation.empty(name);
    boolean open = Names.isValid(Talk.isDirect(name) ? Talk.partner(name) : name);
    return has(name) ? this : update(open ? empty : empty.gone("is closed"));
  }

  private Chat said(ChatEvent event) {
    Chat chat = with(event.talk(), Line.of(event));
    if (event.type() != ChatEvent.Type.CHAT || event.isTakenBack()) {
      return chat;
    }
    // Who writes to whom is private, so direct messages don't show that somebody is active.
    return chat.presence(
        Talk.isDirect(event.talk())
            ? presence.typing(presence.typing().without(event.user()))
            : presence.spoke(event));
  }

  /** Counts a message that the reader doesn't see at once. */
  private Conversation withUnread(Conversation talk, ChatEvent event, Optional<String> me) {
    boolean ofOthers = event.type() == ChatEvent.Type.CHAT && !me.equals(Optional.of(event.user()));
    boolean seen = talk.name().equals(current) && talk.loaded().live();
    return ofOthers && !event.isTakenBack() && !seen ? talk.withUnread(event, me) : talk;
  }

  /** Returns whether {@code text} is addressed to {@code user}. */
  public static boolean mentions(String text, String user) {
    return Mentions.of(user, text);
  }

  private Chat seenUpTo(long index) {
    return index <= lastIndex ? this : new Chat(talks, current, presence, index);
  }

  /** Changes a room, if it exists. */
  public Chat change(String room, UnaryOperator<Conversation> change) {
    return talks.get(room).map(talk -> update(change.apply(talk))).orElse(this);
  }

  private Chat update(Conversation room) {
    Talks changed = talks.with(room);
    return changed == talks ? this : new Chat(changed, current, presence, lastIndex);
  }

  /** Returns all known people. */
  public List<String> people() {
    List<String> people = new ArrayList<>(presence.people());
    names().stream()
        .filter(Talk::isDirect)
        .map(Talk::partner)
        .filter(name -> !people.contains(name))
        .forEach(people::add);
    return people;
  }
}
