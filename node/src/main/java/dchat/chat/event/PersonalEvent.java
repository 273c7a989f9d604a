package dchat.chat.event;

import dchat.chat.command.Conversation;
import dchat.chat.command.Role;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** An event that only some accounts may see. */
public sealed interface PersonalEvent extends Event {
  int WEIGHT = 256;

  /** Returns whether this account may see it. */
  boolean concerns(long account);

  @Override
  default int weight() {
    return WEIGHT;
  }

  /** An account has changed what it follows, has saved or is notified of, on any device. */
  record PreferencesChanged(long index, long account) implements PersonalEvent {
    @Override
    public boolean concerns(long other) {
      return account == other;
    }
  }

  /**
   * The time of a saved message has come.
   *
   * @param index also that of the new item of the account's activity
   * @param message its log index
   */
  record Reminded(long index, long account, long message) implements PersonalEvent {
    @Override
    public boolean concerns(long other) {
      return account == other;
    }
  }

  /**
   * An account has read a conversation up to an index, on any device.
   *
   * @param back whether it has marked messages as unread
   */
  record MarkerMoved(long index, long account, Conversation conversation, long marker, boolean back)
      implements PersonalEvent {
    public MarkerMoved(long index, long account, Conversation conversation, long marker) {
      this(index, account, conversation, marker, false);
    }

    @Override
    public boolean concerns(long other) {
      return account == other;
    }
  }

  /**
   * A session of this account began or ended, or the account was deleted. The account's event
   * streams must check their session again.
   */
  record SessionsChanged(long index, long account) implements PersonalEvent {
    @Override
    public boolean concerns(long other) {
      return account == other;
    }
  }

  /** An owner has given this account another role. */
  record RoleChanged(long index, long account, Role role) implements PersonalEvent {
    @Override
    public boolean concerns(long other) {
      return account == other;
    }
  }

  /**
   * Somebody has another display name or picture, or some accounts see other people now.
   *
   * @param readers empty for everybody
   * @param authors whether earlier messages have another kind of author now
   */
  record PeopleChanged(long index, Optional<Set<Long>> readers, boolean authors)
      implements PersonalEvent {
    public PeopleChanged(long index, Optional<Set<Long>> readers) {
      this(index, readers, false);
    }

    public PeopleChanged(long index) {
      this(index, Optional.empty());
    }

    @Override
    public boolean concerns(long account) {
      return readers.isEmpty() || readers.get().contains(account);
    }
  }

  /**
   * A report was added or closed.
   *
   * @param readers who may read it
   */
  record ReportsChanged(long index, boolean added, Set<Long> readers) implements PersonalEvent {
    @Override
    public boolean concerns(long account) {
      return readers.contains(account);
    }
  }

  /** Permissions have changed. All event streams must check whether they may continue. */
  record AccessChanged(long index) implements PersonalEvent {
    @Override
    public boolean concerns(long account) {
      return true;
    }
  }

  /**
   * Messages have expired, or a person was erased. Clients have to check their copies.
   *
   * @param parts those that are gone or have changed, by conversation; empty if any may be
   */
  record MessagesErased(long index, Optional<List<Part>> parts) implements PersonalEvent {
    /** The log indexes of some messages, and their readers as in {@link Addressed}. */
    public record Part(List<Long> messages, Set<Long> accounts, boolean toOthers) {}

    /** Leaves out the conversations of others, because an index tells when somebody has written. */
    MessagesErased forReader(long account) {
      Predicate<Part> mayRead = part -> part.accounts.contains(account) != part.toOthers;
      return new MessagesErased(index, parts.map(all -> all.stream().filter(mayRead).toList()));
    }

    public long[] messages() {
      return parts.orElse(List.of()).stream()
          .flatMapToLong(part -> part.messages.stream().mapToLong(Long::longValue))
          .sorted()
          .toArray();
    }

    @Override
    public boolean concerns(long account) {
      return true;
    }

    @Override
    public int weight() {
      return WEIGHT + 10 * messages().length;
    }
  }

  /**
   * An event that only some readers may see.
   *
   * @param accounts the accounts that may see the event, or those that may not
   * @param toOthers whether everyone except {@code accounts} may see the event, including guests
   */
  record Addressed(ChatEvent event, Set<Long> accounts, boolean toOthers) implements PersonalEvent {
    @Override
    public long index() {
      return event.index();
    }

    @Override
    public boolean concerns(long account) {
      return accounts.contains(account) != toOthers;
    }

    @Override
    public int weight() {
      return event.weight();
    }
  }

  /**
   * Earlier events were erased or hidden, or can be read again. Never sent to clients.
   *
   * @param upTo the last log index at which events may have changed; 0 if only streams that resume
   *     have to read them again
   */
  record HistoryChanged(long index, long upTo) implements PersonalEvent {
    @Override
    public boolean concerns(long account) {
      return false;
    }
  }

  /** The audit log has a new entry. Never sent to clients. */
  record Audited(
      long index, String actor, String action, String target, String reason, String address)
      implements PersonalEvent {
    @Override
    public boolean concerns(long account) {
      return false;
    }
  }
}
