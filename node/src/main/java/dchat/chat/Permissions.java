package dchat.chat;

import dchat.chat.account.Account;
import dchat.chat.account.Accounts;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatCommand.RoomDelete;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.Conversation;
import dchat.chat.command.Policy;
import dchat.chat.command.Restriction;
import dchat.chat.command.Restriction.Subject;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.Sent;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.Room;
import dchat.chat.moderation.Moderation;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Decides who may do what, within one batch. Until the log contains a policy, everything is
 * allowed, as it was when such logs were written.
 */
public class Permissions {
  private final Accounts.Draft accounts;
  private final Supplier<Map<String, Room>> rooms;
  private Moderation moderation;

  public Permissions(
      Accounts.Draft accounts, Supplier<Map<String, Room>> rooms, Moderation moderation) {
    this.accounts = accounts;
    this.rooms = rooms;
    this.moderation = moderation;
  }

  /**
   * A person who wants to do something.
   *
   * @param account empty for a guest
   */
  public record Person(String name, Optional<Account> account) {
    public static Person of(Account account) {
      return new Person(account.name(), Optional.of(account));
    }

    public OptionalLong id() {
      return account.map(a -> OptionalLong.of(a.id())).orElseGet(OptionalLong::empty);
    }

    /** Returns whether a restriction of this subject applies to the person. */
    public boolean is(Subject subject) {
      return switch (subject.type()) {
        case ACCOUNT -> account.filter(a -> a.id() == subject.account()).isPresent();
        case GUEST -> account.isEmpty() && name.equalsIgnoreCase(subject.value());
        case ADDRESS -> false;
      };
    }
  }

  public Moderation moderation() {
    return moderation;
  }

  public void change(Moderation changed) {
    moderation = changed;
  }

  public boolean areInForce() {
    return moderation.founded().isPresent();
  }

  private Policy policy() {
    return moderation.policy();
  }

  private Optional<Role> role(Person person) {
    return person.account().map(account -> moderation.role(account.id()));
  }

  public boolean isLimited(Person person) {
    return moderation.isLimited(person.id().orElse(0));
  }

  private boolean isAtLeast(Role role, Person person) {
    return role(person).filter(r -> r.includes(role)).isPresent();
  }

  /** Returns why the sender may not do this, or empty if it is allowed. */
  public Optional<Reason> refusal(
      ChatCommand command, Optional<SessionRef> session, long atMillis) {
    Optional<Reason> wrongName = toUseName(command.user(), session, atMillis);
    if (wrongName.isPresent() || !areInForce()) {
      return wrongName;
    }
    var person = new Person(command.user(), session.flatMap(ref -> accounts.withId(ref.account())));
    // Nobody can delete this room. A later check gives that better reason.
    boolean isProtected = command instanceof RoomDelete && command.room().equals(Room.GENERAL);
    return refusal(command, person, atMillis)
        .filter(reason -> !isProtected || reason != Reason.NOT_ALLOWED);
  }

  /** The same for commands that need a session, which the caller checks. */
  Optional<Reason> refusal(Sent.InSession command, long atMillis) {
    return areInForce() && !(command instanceof AsMember)
        ? command
            .sender()
            .flatMap(session -> accounts.withId(session.account()))
            .flatMap(account -> refusal(command, Person.of(account), atMillis))
        : Optional.empty();
  }

  private Optional<Reason> refusal(Sent command, Person person, long atMillis) {
    Optional<String> given = command.where().flatMap(Conversation::room);
    Optional<Room> room = given.flatMap(name -> Room.find(rooms.get(), name));
    // Bans and mutes have the present name.
    Optional<String> name = room.map(Room::name).or(() -> given);
    // A limited account must not be able to tell a hidden room from a missing one.
    boolean isHidden =
        room.map(found -> !found.isVisibleTo(person.id())).orElseGet(() -> isLimited(person));
    Optional<Reason> hidden = given.filter(any -> isHidden).map(any -> Reason.UNKNOWN_ROOM);
    Supplier<Optional<Reason>> toWrite =
        () ->
            toSpeak(person, atMillis)
                .or(() -> hidden)
                .or(() -> restriction(person, name, atMillis));
    Optional<Reason> archived = room.filter(Room::isArchived).map(found -> Reason.ROOM_ARCHIVED);
    return switch (command.needs()) {
      case SESSION -> Optional.empty();
      case READ -> hidden;
      case WRITE -> toWrite.get().or(() -> archived);
      case ADD_ROOM -> toAddRoom(person, given.orElseThrow(), atMillis);
      case CHANGE_ROOM ->
          toWrite
              .get()
              .or(
                  () ->
                      room.filter(found -> !moderates(person, found))
                          .map(found -> Reason.NOT_ALLOWED))
              .or(() -> archived.filter(reason -> command instanceof RoomCommand.SetTopic));
    };
  }

  /**
   * Returns why the sender may not use this name, or empty if that is allowed. Once a name is
   * registered, only its owner may use it.
   */
  private Optional<Reason> toUseName(String name, Optional<SessionRef> session, long atMillis) {
    Optional<Account> holder = accounts.named(name);
    if (session.isEmpty()) {
      return holder.map(registered -> Reason.NAME_REGISTERED);
    }
    return holder.filter(account -> account.isSession(session.get(), atMillis)).isPresent()
        ? Optional.empty()
        : Optional.of(Reason.SESSION_ENDED);
  }

  /** Returns why a person may not write anywhere, or empty if they may. */
  public Optional<Reason> toWrite(Person person, long atMillis) {
    return toSpeak(person, atMillis).or(() -> restriction(person, Optional.empty(), atMillis));
  }

  /** Returns why a guest may not write under this name. */
  private Optional<Reason> toSpeak(Person person, long atMillis) {
    if (person.account().isPresent()) {
      return Optional.empty();
    }
    if (!policy().guestsMayWrite()) {
      return Optional.of(Reason.SIGN_IN_REQUIRED);
    }
    return isReserved(person.name(), atMillis)
        ? Optional.of(Reason.NAME_RESERVED)
        : Optional.empty();
  }

  /** Returns whether a person is banned or muted, either everywhere or in this room. */
  public Optional<Reason> restriction(Person person, Optional<String> room, long atMillis) {
    return moderation
        .restriction(person::is, room, atMillis)
        .map(
            restriction ->
                restriction.kind() == Restriction.Kind.BAN ? Reason.BANNED : Reason.MUTED);
  }

  public Optional<Reason> toAddRoom(Person person, String room, long atMillis) {
    return toWrite(person, atMillis).or(() -> toCreate(person, room));
  }

  private Optional<Reason> toCreate(Person person, String room) {
    if (isLimited(person)) {
      return Optional.of(Reason.LIMITED_ACCOUNT);
    }
    if (rooms.get().containsKey(room)) {
      // Let it pass here, because a later check gives a better reason: the room exists.
      return Optional.empty();
    }
    if (!policy().mayCreateRooms(role(person))) {
      return Optional.of(person.account().isEmpty() ? Reason.SIGN_IN_REQUIRED : Reason.NOT_ALLOWED);
    }
    long own = rooms.get().values().stream().filter(r -> owns(person, r)).count();
    boolean full = rooms.get().size() >= policy().maxRooms() || own >= policy().maxRoomsPerPerson();
    return full && !isAtLeast(Role.MODERATOR, person)
        ? Optional.of(Reason.ROOM_LIMIT)
        : Optional.empty();
  }

  /** Returns why a public room can't get this name, or empty if it can. */
  public Optional<Reason> toNameRoom(String name) {
    return toNamePrivateRoom(name, OptionalLong.empty());
  }

  /**
   * The same for a private room. Scripts may still use the former name of a private room, so only
   * its members may give that name to another room, and only to a private one.
   */
  public Optional<Reason> toNamePrivateRoom(String name, OptionalLong account) {
    if (rooms.get().containsKey(name)) {
      return Optional.of(Reason.ROOM_EXISTS);
    }
    return Room.find(rooms.get(), name).filter(room -> !room.isVisibleTo(account)).isPresent()
        ? Optional.of(Reason.NAME_TAKEN)
        : confusion(name);
  }

  /** Names may not differ only in case, because people would mistake one room for the other. */
  protected Optional<Reason> confusion(String name) {
    if (ChatSyntax.isDotSegment(name)) {
      return Optional.of(Reason.NAME_RESERVED);
    }
    return rooms.get().keySet().stream().anyMatch(name::equalsIgnoreCase)
        ? Optional.of(Reason.NAME_TAKEN)
        : Optional.empty();
  }

  /**
   * Returns whether a person may moderate a room: moderators may in all rooms that they can see,
   * others only in their own.
   */
  boolean moderates(Person person, Room room) {
    return room.isVisibleTo(person.id())
        && !isLimited(person)
        && (isAtLeast(Role.MODERATOR, person) || owns(person, room));
  }

  /** The same, but administrators moderate all rooms. */
  public boolean moderates(Actor actor, Room room) {
    return actor.account().isEmpty() || moderates(actor.person(), room);
  }

  /** Returns why this name can't be registered at the moment, or empty if it can. */
  public Optional<Reason> toRegister(String name, long atMillis) {
    if (!areInForce()) {
      return Optional.empty();
    }
    if (isReserved(name, atMillis)) {
      return Optional.of(Reason.NAME_RESERVED);
    }
    return policy().isRegistrationClosed()
        ? Optional.of(Reason.REGISTRATION_CLOSED)
        : Optional.empty();
  }

  /**
   * Returns whether no new account and no guest may use this name. Paths such as {@code
   * /v1/accounts/me} mean the sender's own account. Nobody else may raise alarms under the name of
   * a webhook.
   */
  public boolean isReserved(String name, long atMillis) {
    return accounts.isReserved(name, atMillis)
        || moderation.hook(name).isPresent()
        || isPartOfPaths(name);
  }

  protected boolean isPartOfPaths(String name) {
    return name.equalsIgnoreCase("me");
  }

  /** Returns whether this is the only account that can change the policy. */
  public boolean isLastOwner(long account) {
    return moderation.roles().get(account) == Role.OWNER
        && accounts
            .all()
            .filter(a -> !moderation.isDeactivated(a.id()))
            .noneMatch(a -> a.id() != account && moderation.role(a.id()) == Role.OWNER);
  }

  /** Returns whether an account may delete other people's messages in a room, for example. */
  public boolean mayModerate(Room room, Account account) {
    return areInForce() && moderates(Person.of(account), room);
  }

  private static boolean owns(Person person, Room room) {
    return room.owner()
        .filter(
            owner ->
                owner.account().equals(person.id())
                    && (owner.account().isPresent()
                        || owner.name().equalsIgnoreCase(person.name())))
        .isPresent();
  }

  /** Returns how long the sender must wait between two messages in the room; 0 for no limit. */
  public int slowModeSeconds(String user, Room room, Optional<SessionRef> session) {
    if (room.settings().slowModeSeconds() == 0) {
      return 0;
    }
    var person = new Person(user, session.flatMap(ref -> accounts.withId(ref.account())));
    return moderates(person, room) ? 0 : room.settings().slowModeSeconds();
  }
}
