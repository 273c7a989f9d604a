package dchat.chat.account;

import dchat.chat.command.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All accounts and sessions, in memory because every message needs them. Any thread may read. Only
 * the state machine updates them, after it has stored the change.
 */
public final class Accounts {
  public static final long RESERVED_AFTER_DELETION_MILLIS = 90L * 24 * 60 * 60_000;

  private final NavigableMap<String, Account> byKey = new ConcurrentSkipListMap<>();
  private final Map<Long, Account> byId = new ConcurrentHashMap<>();
  private final Map<String, Account> byToken = new ConcurrentHashMap<>();

  /**
   * When accounts were deleted, by the keys of their names, or by {@link #hash} if the name is
   * erased. Replaced as a whole.
   */
  private volatile Map<String, Long> deletedNames = Map.of();

  /** How often a name has changed. */
  private volatile long nameChanges;

  /** The last answer of {@link #mistakable}. Every open page asks after each change. */
  private LookAlikes lookAlikes = new LookAlikes(Set.of(), -1, 0, 0);

  /**
   * Accounts with names that people may confuse.
   *
   * @param nameChanges as long as no other name has changed
   * @param untilMillis when the name of a deleted account is free again
   */
  private record LookAlikes(
      Set<Long> accounts, long nameChanges, long fromMillis, long untilMillis) {}

  /** Returns the account with this name, ignoring case. */
  public Optional<Account> named(String name) {
    return Optional.ofNullable(byKey.get(Account.key(name)));
  }

  public Optional<Account> withId(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Returns the account of the session with this token, even if the session has ended. */
  public Optional<Account> withToken(String tokenHash) {
    return Optional.ofNullable(byToken.get(tokenHash));
  }

  /**
   * Returns the accounts whose name has this prefix, ignoring case, in the order of their names.
   */
  public Stream<Account> beginningWith(String prefix) {
    String key = Account.key(prefix);
    return byKey.subMap(key, true, key + Character.MAX_VALUE, false).values().stream();
  }

  /**
   * Returns the accounts whose name begins with this text, or a word of whose display name does, in
   * the order of their names. Ignores case, and accents in display names.
   */
  public Stream<Account> matching(String text) {
    String key = Account.key(text);
    return byKey.values().stream()
        .filter(
            account ->
                account.key().startsWith(key)
                    || account
                        .displayName()
                        .filter(n -> DisplayNames.hasWord(n, text))
                        .isPresent());
  }

  /**
   * Returns the accounts whose display name looks like a name of somebody else, or of an account
   * that was deleted in the last 90 days. Two people may have the same name, so it isn't refused.
   * But clients show the account's name with it, so that nobody can pass for somebody else.
   */
  public synchronized Set<Long> mistakable(long atMillis) {
    long changes = nameChanges;
    if (lookAlikes.nameChanges != changes
        || atMillis < lookAlikes.fromMillis
        || atMillis >= lookAlikes.untilMillis) {
      long until =
          deletedNames.values().stream()
              .mapToLong(since -> since + RESERVED_AFTER_DELETION_MILLIS)
              .filter(free -> free > atMillis)
              .min()
              .orElse(Long.MAX_VALUE);
      lookAlikes = new LookAlikes(findMistakable(atMillis), changes, atMillis, until);
    }
    return lookAlikes.accounts;
  }

  private Set<Long> findMistakable(long atMillis) {
    Map<String, Long> owners = new HashMap<>();
    Set<String> shared = new HashSet<>();
    deletedNames.keySet().stream()
        .filter(name -> isReserved(name, atMillis))
        .forEach(name -> owners.put(DisplayNames.look(name), 0L));
    for (Account account : byId.values()) {
      Stream.concat(Stream.of(account.name()), account.displayName().stream())
          .map(DisplayNames::look)
          .filter(look -> !owners.merge(look, account.id(), (a, b) -> a).equals(account.id()))
          .forEach(shared::add);
    }
    return byId.values().stream()
        .filter(a -> a.displayName().map(DisplayNames::look).filter(shared::contains).isPresent())
        .map(Account::id)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns whether this name may not be used: it is {@code owner}, which the syntax allows, or the
   * name of an account that was deleted in the last 90 days, because people would mistake the new
   * user for the old one.
   */
  public boolean isReserved(String name, long atMillis) {
    return isReserved(name, deletedNames, atMillis);
  }

  private static boolean isReserved(String name, Map<String, Long> deletedNames, long atMillis) {
    if (name.equalsIgnoreCase("owner")) {
      return true;
    }
    // Every message of a guest comes here, and the hash would cost more than all other checks.
    if (deletedNames.isEmpty()) {
      return false;
    }
    Long since = deletedNames.getOrDefault(Account.key(name), deletedNames.get(hash(name)));
    return since != null && atMillis - since < RESERVED_AFTER_DELETION_MILLIS;
  }

  /** Returns what remains of an erased name. It has more characters than a name can have. */
  public static String hash(String name) {
    byte[] key = Account.key(name).getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(Sha256.of(key));
  }

  /** The changes of a batch. Invisible to others until they are accepted. */
  public final class Draft {
    private final Map<Long, Optional<Account>> changes = new HashMap<>();
    private final Map<String, Optional<Account>> named = new HashMap<>();
    private Map<String, Long> deletedNames = Accounts.this.deletedNames;

    public Optional<Account> named(String name) {
      if (changes.isEmpty()) {
        return Accounts.this.named(name);
      }
      String key = Account.key(name);
      Optional<Account> changed = named.get(key);
      return changed == null ? Accounts.this.named(key) : changed;
    }

    public Optional<Account> withId(long id) {
      Optional<Account> changed = changes.get(id);
      return changed == null ? Accounts.this.withId(id) : changed;
    }

    /** Searches all accounts, so it is only for rare commands. */
    Optional<Account> withToken(String tokenHash) {
      return all().filter(account -> tokens(account).contains(tokenHash)).findAny();
    }

    public Stream<Account> all() {
      return Stream.concat(
          byId.values().stream().filter(account -> !changes.containsKey(account.id())),
          changes.values().stream().flatMap(Optional::stream));
    }

    public boolean isReserved(String name, long atMillis) {
      return Accounts.isReserved(name, deletedNames, atMillis);
    }

    public void put(Account account) {
      changes.put(account.id(), Optional.of(account));
      named.put(account.key(), Optional.of(account));
    }

    /** Removes an account whose owner has deleted it. */
    void delete(Account account, long atMillis) {
      remove(account);
      Map<String, Long> names = new HashMap<>(deletedNames);
      names.put(account.key(), atMillis);
      deletedNames = names;
    }

    /** Replaces the names of deleted accounts. */
    public void setDeletedNames(Map<String, Long> names) {
      deletedNames = names;
    }

    private void remove(Account account) {
      changes.put(account.id(), Optional.empty());
      named.put(account.key(), Optional.empty());
    }
  }

  public Draft draft() {
    return new Draft();
  }

  /** Applies the changes of a batch. Readers never miss an account that continues to exist. */
  public void accept(Draft draft) {
    boolean renamed =
        deletedNames != draft.deletedNames
            || draft.changes.entrySet().stream()
                .anyMatch(
                    change -> !names(withId(change.getKey())).equals(names(change.getValue())));
    deletedNames = draft.deletedNames;
    draft.changes.forEach(
        (id, changed) -> {
          Optional<Account> former = Optional.ofNullable(byId.get(id));
          changed.ifPresent(this::remember);
          former.ifPresent(account -> forget(account, changed));
        });
    if (renamed) {
      // Only now, so that an answer made from half of the changes doesn't stay.
      nameChanges++;
    }
  }

  private static List<String> names(Optional<Account> account) {
    return account.stream()
        .flatMap(a -> Stream.concat(Stream.of(a.name()), a.displayName().stream()))
        .toList();
  }

  /**
   * Replaces all accounts with the stored ones. Readers never miss an account that continues to
   * exist.
   */
  public void reset(Collection<Account> accounts, Map<String, Long> namesOfDeleted) {
    Draft stored = draft();
    stored.setDeletedNames(namesOfDeleted);
    byId.values().forEach(stored::remove);
    accounts.forEach(stored::put);
    accept(stored);
  }

  private void remember(Account account) {
    byKey.put(account.key(), account);
    byId.put(account.id(), account);
    tokens(account).forEach(token -> byToken.put(token, account));
  }

  private void forget(Account former, Optional<Account> successor) {
    if (successor.isEmpty()) {
      byId.remove(former.id());
      // The name may already belong to another account.
      byKey.remove(former.key(), former);
    }
    Set<String> kept = successor.map(Accounts::tokens).orElse(Set.of());
    // Clients choose the tokens of bots, so one may already belong to another account.
    tokens(former).stream()
        .filter(token -> !kept.contains(token))
        .forEach(token -> byToken.remove(token, former));
  }

  private static Set<String> tokens(Account account) {
    return Stream.concat(
            account.sessions().stream().map(Session::tokenHash),
            account.ended().stream().map(Session.Ended::tokenHash))
        .collect(Collectors.toSet());
  }
}
