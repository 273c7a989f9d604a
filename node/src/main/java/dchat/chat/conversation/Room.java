package dchat.chat.conversation;

import dchat.chat.command.Role;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An existing room.
 *
 * @param createdIndex log index at which it was created; 0 for {@link #GENERAL}
 * @param createdAtMillis milliseconds since 1970 by the leader's clock
 * @param topic empty if none was set
 * @param owner empty for {@link #GENERAL}, and for a room created with the admin token
 * @param isArchived whether it is read-only and in no list
 * @param formerNames those that still lead to it, oldest first
 * @param excluded the limited accounts that don't see it even while it is public
 */
public record Room(
    String name,
    long createdIndex,
    long createdAtMillis,
    String topic,
    Optional<Owner> owner,
    Settings settings,
    boolean isArchived,
    List<String> formerNames,
    Set<Long> excluded) {

  /** The room that always exists and can't be deleted. */
  public static final String GENERAL = "general";

  /** Rules must not depend on the order of a map, which differs between replicas. */
  public static final Comparator<Room> BY_AGE = Comparator.comparingLong(Room::createdIndex);

  /**
   * The owner of a room, who may change it.
   *
   * @param account empty if a guest created it
   */
  public record Owner(OptionalLong account, String name) {}

  /**
   * The settings of a room.
   *
   * @param members the accounts that can see a private room; empty for a public room
   * @param slowModeSeconds how long a person must wait between two messages; 0 for no limit
   * @param retention how long messages are kept, as in the policy; empty to follow the policy
   * @param isDefault whether everybody is in the room, while it is public, until they leave it
   */
  public record Settings(
      Optional<Set<Long>> members,
      int slowModeSeconds,
      Optional<String> retention,
      boolean isDefault,
      Posting posting) {
    public static final Settings DEFAULT =
        new Settings(Optional.empty(), 0, Optional.empty(), true, Posting.EVERYBODY);

    public Settings with(Set<Long> newMembers) {
      return new Settings(
          Optional.of(Set.copyOf(newMembers)), slowModeSeconds, retention, isDefault, posting);
    }
  }

  /** Creates a room with default settings. */
  public Room(String name, long createdIndex, long createdAtMillis, String topic) {
    this(
        name,
        createdIndex,
        createdAtMillis,
        topic,
        Optional.empty(),
        Settings.DEFAULT,
        false,
        List.of(),
        Set.of());
  }

  /** Creates a room without a topic. */
  public Room(String name, long createdIndex, long createdAtMillis) {
    this(name, createdIndex, createdAtMillis, "");
  }

  /** Finds a room by its present name, or by a former one that no other room has taken. */
  public static Optional<Room> find(Map<String, Room> byName, String name) {
    return Optional.ofNullable(byName.get(name))
        .or(
            () ->
                byName.values().stream().filter(room -> room.formerNames.contains(name)).findAny());
  }

  /** Returns the same rooms by the index at which they were created. */
  public static Map<Long, Room> byId(Map<String, Room> byName) {
    return byName.values().stream()
        .collect(Collectors.toUnmodifiableMap(Room::createdIndex, room -> room));
  }

  Room archived(boolean archived) {
    return new Room(
        name,
        createdIndex,
        createdAtMillis,
        topic,
        owner,
        settings,
        archived,
        formerNames,
        excluded);
  }

  public Room excluding(Set<Long> accounts) {
    return new Room(
        name,
        createdIndex,
        createdAtMillis,
        topic,
        owner,
        settings,
        isArchived,
        formerNames,
        accounts);
  }

  public Room about(String newTopic) {
    return new Room(
        name,
        createdIndex,
        createdAtMillis,
        newTopic,
        owner,
        settings,
        isArchived,
        formerNames,
        excluded);
  }

  public Room ownedBy(Owner newOwner) {
    return new Room(
        name,
        createdIndex,
        createdAtMillis,
        topic,
        Optional.of(newOwner),
        settings,
        isArchived,
        formerNames,
        excluded);
  }

  public Room with(Settings newSettings) {
    return new Room(
        name,
        createdIndex,
        createdAtMillis,
        topic,
        owner,
        newSettings,
        isArchived,
        formerNames,
        excluded);
  }

  /**
   * @param retention as in the policy; empty to follow the policy
   */
  public Room keeping(Optional<String> retention) {
    return with(
        new Settings(
            settings.members(), settings.slowModeSeconds(), retention, isDefault(), posting()));
  }

  public Room asDefault(boolean isDefault) {
    return with(
        new Settings(
            settings.members(),
            settings.slowModeSeconds(),
            settings.retention(),
            isDefault,
            posting()));
  }

  public boolean isDefault() {
    return settings.isDefault();
  }

  public Posting posting() {
    return settings.posting();
  }

  Room with(Posting posting) {
    return with(
        new Settings(
            settings.members(),
            settings.slowModeSeconds(),
            settings.retention(),
            isDefault(),
            posting));
  }

  public boolean isOwnedBy(long account) {
    return owner.map(Owner::account).equals(Optional.of(OptionalLong.of(account)));
  }

  /** Returns whether an account with this role and these groups may post outside of threads. */
  public boolean allowsPosts(long account, Role role, Collection<String> groups) {
    return !posting().isRestricted()
        || role.includes(Role.MODERATOR)
        || isOwnedBy(account)
        || posting().accounts().containsKey(account)
        || !Collections.disjoint(posting().groups(), groups);
  }

  Room withMember(long account) {
    Set<Long> members = new HashSet<>(settings.members().orElseThrow());
    members.add(account);
    return with(settings.with(members));
  }

  Room withoutMember(long account) {
    Set<Long> members = new HashSet<>(settings.members().orElseThrow());
    members.remove(account);
    return with(settings.with(members));
  }

  public boolean isPrivate() {
    return settings.members().isPresent();
  }

  /**
   * Returns whether an account may know that the room exists.
   *
   * @param account empty for a guest
   */
  public boolean isVisibleTo(OptionalLong account) {
    return settings.members().isEmpty()
        ? account.isEmpty() || !excluded.contains(account.getAsLong())
        : account.isPresent() && settings.members().get().contains(account.getAsLong());
  }
}
