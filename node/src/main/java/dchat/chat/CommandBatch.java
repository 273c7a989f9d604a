package dchat.chat;

import dchat.chat.account.Account;
import dchat.chat.account.Accounts;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Once;
import dchat.chat.command.Policy;
import dchat.chat.command.SessionRef;
import dchat.chat.command.Sha256;
import dchat.chat.conversation.DirectTables;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.Room;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.PersonalEvent;
import dchat.chat.message.MessageLookup;
import dchat.chat.moderation.AuditLog;
import dchat.chat.moderation.Moderation;
import dchat.chat.paging.Alert;
import dchat.chat.retention.CountedTime;
import dchat.chat.retention.LogTime;
import dchat.chat.retention.Retention;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What all rules share while they apply one batch of commands: the open transaction, the state in
 * memory with the changes so far, and the events. If the transaction fails, this object must be
 * dropped, too.
 */
public final class CommandBatch {
  private static final int DIGEST_BYTES = 16;

  private final ChatTables tables;
  private final List<Event> events = new ArrayList<>();
  private final MessageDigest sha256 = Sha256.newDigest();
  private Map<String, Room> rooms;
  private Map<Long, Room> roomsById;
  private boolean roomsAreCopied;
  private final Accounts.Draft accounts;
  private Optional<Added> lastAdded = Optional.empty();
  private RuleSet ruleSet;
  private Permissions permissions;
  private Retention retention;
  private int highestFormat;
  private long clockMillis;
  private Optional<CountedTime> countedTime;

  /**
   * @param highestFormat of the commands before this batch
   */
  CommandBatch(ChatTables tables, ChatView view, Accounts.Draft accounts, int highestFormat) {
    this.tables = tables;
    this.highestFormat = highestFormat;
    this.rooms = view.rooms();
    roomsById = view.roomsById();
    this.accounts = accounts;
    countedTime = view.countedTime();
    chooseRules(view.moderation());
  }

  private void chooseRules(Moderation moderation) {
    ruleSet = RuleSet.of(highestFormat);
    permissions = ruleSet.permissions(accounts, () -> rooms, moderation);
    retention = ruleSet.retention(tables.sql());
    tables.checkValues(ruleSet.checksValues());
  }

  public RuleSet ruleSet() {
    return ruleSet;
  }

  public ChatTables tables() {
    return tables;
  }

  public Retention retention() {
    return retention;
  }

  public Accounts.Draft accounts() {
    return accounts;
  }

  public Optional<Account> account(long id) {
    return accounts.withId(id);
  }

  public Permissions permissions() {
    return permissions;
  }

  public Moderation moderation() {
    return permissions.moderation();
  }

  public Policy policy() {
    return moderation().policy();
  }

  public void change(Moderation moderation) {
    permissions.change(moderation);
  }

  public Optional<CountedTime> countedTime() {
    return countedTime;
  }

  public void change(CountedTime time) throws SQLException {
    new LogTime(tables.sql()).save(time);
    countedTime = Optional.of(time);
  }

  /** Returns the time up to which anything may be erased because it has expired. */
  public long countedAtMillis(Moment now) {
    return Math.min(
        now.atMillis(), countedTime.map(CountedTime::countedAtMillis).orElse(Long.MAX_VALUE));
  }

  /**
   * Returns the present entry's time by the nodes' clocks. It differs from the chat's time only
   * while that stands still, because the clocks have gone back.
   */
  public long clockMillis() {
    return clockMillis;
  }

  void setClock(long millis) {
    clockMillis = millis;
  }

  /** Records the format of the next command, and returns whether it is the first of its kind. */
  boolean reaches(int format) {
    boolean isNew = format > highestFormat;
    if (isNew) {
      highestFormat = format;
      chooseRules(moderation());
    }
    return isNew;
  }

  public int highestFormat() {
    return highestFormat;
  }

  // --- repeated commands

  /** The effect of a command that is neither repeated nor rejected. */
  public interface Effect {
    void take() throws SQLException;
  }

  /**
   * Applies a command at most once.
   *
   * @param content distinguishes the command from a different one with the same id
   */
  public ChatResult once(
      String id, String content, Optional<Reason> obstacle, long index, Effect effect)
      throws SQLException {
    byte[] digest = digest(content);
    if (obstacle.isEmpty() && tables.remember(id, index, digest)) {
      effect.take();
      return new Accepted(index, false);
    }
    // A repeated command gets the first outcome, even if it would be rejected now.
    return repeated(id, digest).orElseGet(() -> new Rejected(obstacle.orElseThrow()));
  }

  /** Applies a change. */
  interface Rule {
    ChatResult apply(LogCommand change) throws SQLException;
  }

  /** Applies a change unless it was accepted before. */
  ChatResult once(Once command, long index, Rule rule) throws SQLException {
    byte[] digest = digest(command.content());
    Optional<ChatResult> earlier = repeated(command.id(), digest);
    if (earlier.isPresent()) {
      return earlier.get();
    }
    ChatResult result = rule.apply(command.wrapped());
    if (result instanceof Accepted) {
      tables.remember(command.id(), index, digest);
    }
    return result;
  }

  /** Records a request of which only the id matters, unless that has happened before. */
  public void remember(String id, long index) throws SQLException {
    if (accepted(id).isEmpty()) {
      tables.remember(id, index, digest(""));
    }
  }

  /** Returns the index at which the command with this id was accepted, if it was. */
  public OptionalLong accepted(String id) throws SQLException {
    Optional<ChatTables.AcceptedCommand> found = tables.findAccepted(id);
    return found.isPresent() ? OptionalLong.of(found.get().index()) : OptionalLong.empty();
  }

  /** Returns the outcome of an accepted command for its repetition. */
  public Optional<ChatResult> repeated(String id, String content) throws SQLException {
    return repeated(id, digest(content));
  }

  private Optional<ChatResult> repeated(String id, byte[] digest) throws SQLException {
    return tables
        .findAccepted(id)
        .map(
            first ->
                Arrays.equals(first.digest(), digest)
                    ? new Accepted(first.index(), true)
                    : new Rejected(Reason.ID_REUSED));
  }

  private byte[] digest(String content) {
    return Arrays.copyOf(sha256.digest(content.getBytes(StandardCharsets.UTF_8)), DIGEST_BYTES);
  }

  // --- events

  /** Returns the events so far. */
  List<Event> events() {
    return List.copyOf(events);
  }

  /** Stores an event, and passes it to the readers of its conversation. */
  public void addEvent(ChatEvent event, Place place, Optional<SessionRef> session)
      throws SQLException {
    tables.insert(event, place.id(), session);
    if (event.isDirect()) {
      tables.directs().setLastEvent(place, event.index());
    }
    lastAdded =
        Optional.of(
            new Added(
                event,
                place,
                session.map(SessionRef::account).orElse(0L),
                events.size(),
                Optional.empty()));
    events.add(place.addressed(event));
  }

  /**
   * An event that a rule has stored.
   *
   * @param author 0 for a guest or a webhook
   * @param position among the events of the batch
   */
  public record Added(
      ChatEvent event, Place place, long author, int position, Optional<Alert> alert) {}

  /** Returns the event that the entry at this index has just stored. */
  public Optional<Added> addedAt(long index) {
    return lastAdded.filter(added -> added.event().index() == index);
  }

  /** Says what the event that a webhook has just stored means for pages. */
  public void describeLast(Alert alert) {
    lastAdded =
        lastAdded.map(
            it ->
                new Added(it.event(), it.place(), it.author(), it.position(), Optional.of(alert)));
  }

  /** Passes this on to readers in place of the last stored event. */
  public void replaceLast(ChatEvent event) {
    Added last = lastAdded.orElseThrow();
    lastAdded =
        Optional.of(new Added(event, last.place(), last.author(), last.position(), last.alert()));
    events.set(last.position(), last.place().addressed(event));
  }

  /** The same for an event that names its room. */
  public void addEvent(ChatEvent event, Optional<SessionRef> session) throws SQLException {
    addEvent(event, Place.of(rooms.get(event.room())), session);
  }

  /** Records a change of a room by a moderation command. */
  public void addEvent(ChatEvent event, Actor actor) throws SQLException {
    addEvent(event, ruleSet.author(actor));
  }

  public void audit(Actor actor, AuditLog.Act act, Moment now) throws SQLException {
    long account = actor.account().map(Account::id).orElse(0L);
    audit(new AuditLog.Author(account, actor.name(), actor.address()), act, now);
  }

  public void audit(AuditLog.Author author, AuditLog.Act act, Moment now) throws SQLException {
    events.add(new AuditLog(tables.sql()).record(author, act, now));
  }

  /** Records an action that older rules leave out. Its command contains no address. */
  public void audit(Account by, AuditLog.Act act, Moment now) throws SQLException {
    if (ruleSet.auditsInFull()) {
      audit(new AuditLog.Author(by.id(), by.name(), ""), act, now);
    }
  }

  /** Returns only the number of a deleted account, whose erasure may have passed the audit log. */
  public String auditedName(long id) {
    return account(id).map(Account::name).orElse("account " + id);
  }

  /** Records that any earlier event may have been erased or hidden, or can be read again. */
  public void historyChanged(Moment now) {
    events.add(new PersonalEvent.HistoryChanged(now.index(), now.index() - 1));
  }

  /**
   * Records that earlier events may read differently, although no event says so. Unlike {@link
   * #historyChanged}, this sends no open stream to the tables, and starts no sweep of the search
   * index.
   */
  public void markStale(Moment now) {
    events.add(new PersonalEvent.HistoryChanged(now.index(), 0));
  }

  /** Records that an account was deleted or restored, or has become or ceased to be a bot. */
  public void authorsChanged(Moment now) {
    markStale(now);
    tellOnce(new PersonalEvent.PeopleChanged(now.index(), Optional.empty(), true));
  }

  /** Records an event that only some accounts may see. */
  public void tell(PersonalEvent event) {
    events.add(event);
  }

  /** The same, unless an earlier step of this entry has recorded it. */
  public void tellOnce(PersonalEvent event) {
    if (events.reversed().stream()
        .takeWhile(earlier -> earlier.index() == event.index())
        .noneMatch(event::equals)) {
      tell(event);
    }
  }

  /** Makes clients reload people if a room has a limited account, which sees its members. */
  public void membersChanged(Room room, Moment now) {
    if (moderation().limited().ids().stream().map(OptionalLong::of).anyMatch(room::isVisibleTo)) {
      tell(new PersonalEvent.PeopleChanged(now.index()));
    }
  }

  /** The same for one member. Others needn't reload unless they, or that member, are limited. */
  public void memberChanged(Room room, long member, Moment now) {
    Set<Long> readers = new HashSet<>(moderation().limited().ids());
    readers.removeIf(account -> !room.isVisibleTo(OptionalLong.of(account)));
    if (moderation().isLimited(member)) {
      tell(new PersonalEvent.PeopleChanged(now.index()));
    } else if (!readers.isEmpty()) {
      readers.add(member);
      tell(new PersonalEvent.PeopleChanged(now.index(), Optional.of(Set.copyOf(readers))));
    }
  }

  // --- rooms

  /** Returns the rooms, including changes by this batch. */
  Map<String, Room> rooms() {
    return roomsAreCopied ? Map.copyOf(rooms) : rooms;
  }

  Map<Long, Room> roomsById() {
    return roomsAreCopied ? Map.copyOf(roomsById) : roomsById;
  }

  /** Returns the rooms in an order that is the same on all replicas. */
  public List<Room> roomsByAge() {
    return rooms.values().stream().sorted(Room.BY_AGE).toList();
  }

  /** Returns whether a room has this name now. */
  public boolean hasRoom(String name) {
    return rooms.containsKey(name);
  }

  /** Finds a room by its present or a former name. */
  public Optional<Room> room(String name) {
    return Room.find(rooms, name);
  }

  /** Returns the room if {@code actor} may know that it exists. */
  public Optional<Room> visibleRoom(Actor actor, String name) {
    return room(name).filter(room -> room.isVisibleTo(actor.person().id()));
  }

  /** Returns the room that was created at this index, unless it is deleted. */
  public Optional<Room> roomMadeAt(long index) {
    return Optional.ofNullable(roomsById.get(index));
  }

  public void change(Room room) {
    forget(room);
    rooms.put(room.name(), room);
    roomsById.put(room.createdIndex(), room);
  }

  /** Reads all rooms again, after a change that concerns several. */
  public void reloadRooms() throws SQLException {
    rooms = tables.rooms().load();
    roomsById = Room.byId(rooms);
    roomsAreCopied = false;
  }

  /** Removes the room that has this one's name. */
  public void forget(Room room) {
    if (!roomsAreCopied) {
      rooms = new HashMap<>(rooms);
      roomsById = new HashMap<>(roomsById);
      roomsAreCopied = true;
    }
    Optional.ofNullable(rooms.remove(room.name()))
        .map(Room::createdIndex)
        .ifPresent(roomsById::remove);
  }

  // --- conversations and messages

  /** Finds the conversation that an account names like this. */
  public Optional<Place> place(Conversation where, long account) throws SQLException {
    return where instanceof Conversation.InRoom(String name)
        ? room(name).map(Place::of)
        : tables.directs().find(where, account);
  }

  /** The same, but creates a conversation of two people if it hasn't begun. */
  public Optional<Place> placeToOpen(Conversation where, long account, long index)
      throws SQLException {
    return DirectTables.hasFixedId(where, account)
        ? Optional.of(tables.directs().open(where, account, index))
        : place(where, account);
  }

  /** Returns whether a name leads to the conversation with this id of the API, for this reader. */
  public boolean leadsTo(Conversation where, long conversationId, OptionalLong account)
      throws SQLException {
    Optional<Long> present =
        switch (where) {
          case Conversation.InRoom(String name) ->
              room(name).filter(room -> room.isVisibleTo(account)).map(Room::createdIndex);
          case Conversation.With one -> Optional.of(one.partner());
          case Conversation.Group group ->
              place(group, account.orElseThrow()).map(place -> -place.id());
        };
    return present.equals(Optional.of(conversationId));
  }

  public MessageLookup messages() {
    return ruleSet.lookup(this);
  }
}
