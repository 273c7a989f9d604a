package dchat.mail;

import dchat.chat.ChatView;
import dchat.chat.account.Account;
import dchat.chat.account.Accounts;
import dchat.chat.account.PeopleQueries;
import dchat.chat.attention.QuietHours;
import dchat.chat.attention.WeeklyHours;
import dchat.chat.command.MailCommand.Kind;
import dchat.chat.command.MailCommand.Outcome;
import dchat.chat.command.SessionRef;
import dchat.chat.event.PublicHistory;
import dchat.chat.mail.DueQueries;
import dchat.chat.mail.DueQueries.Item;
import dchat.chat.mail.DueQueries.Mailbox;
import dchat.chat.mail.DueQueries.Topic;
import dchat.chat.mail.MailAddress;
import dchat.chat.moderation.Moderation;
import dchat.mail.Mailer.Mail;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Decides who gets a mail. {@link #candidates} is cheap and may name too many, and {@link #write}
 * decides for one of them just before sending. Both block on the disk.
 */
final class DueMails {
  private static final Duration UNREAD_FOR = Duration.ofMinutes(15);
  private static final Duration BETWEEN_MAILS = Duration.ofDays(1);
  private static final long NEVER = Long.MAX_VALUE;

  /** What the decision reads. All but the history are cheap. */
  record Chat(
      PublicHistory history,
      Supplier<ChatView> view,
      Accounts accounts,
      Supplier<Set<Long>> connected,
      InstantSource clock) {}

  /** A mail, and what to record once it is sent. */
  record Letter(Mail mail, Outcome sent) {}

  /** The result of a query, as of an applied index. So an idle leader runs none. */
  private record Found(long index, List<Mailbox> mailboxes) {}

  /**
   * Why an account's unread messages needed no mail, so that they aren't read again every minute.
   *
   * @param dueMillis when that changes by itself
   */
  private record Postponed(
      long index, long newest, boolean wasQuiet, long atMillis, long dueMillis) {}

  private final Chat chat;
  private final DueQueries queries;
  private final MailTexts texts;
  private final Map<Topic, Found> found = new HashMap<>();
  private final Map<Long, Postponed> postponed = new ConcurrentHashMap<>();
  private Optional<Set<Long>> wereConnected = Optional.empty();

  DueMails(Chat chat, String origin) {
    this.chat = chat;
    queries = new DueQueries(chat.history());
    texts = new MailTexts(origin);
  }

  /** Returns the addresses that may need a mail now. Only one thread may call this. */
  List<MailAddress> candidates(Topic topic) {
    long index = chat.view().get().appliedIndex();
    if (!found.containsKey(topic) || found.get(topic).index() != index) {
      found.put(topic, new Found(index, queries.mailboxes(topic)));
    }
    List<Mailbox> all = found.get(topic).mailboxes();
    long now = chat.clock().millis();
    return (topic == Topic.MESSAGES ? withNews(all, index, now) : all)
        .stream().filter(box -> mayGet(topic, box, now)).map(Mailbox::address).toList();
  }

  /** People count as away from the second look on, because a lost connection soon returns. */
  private List<Mailbox> withNews(List<Mailbox> all, long index, long now) {
    Set<Long> connected = chat.connected().get();
    Optional<Set<Long>> before = wereConnected;
    wereConnected = Optional.of(connected);
    Map<String, WeeklyHours> hours = new HashMap<>();
    return all.stream()
        .filter(box -> box.newest() > box.address().mailedIndex())
        .filter(box -> !connected.contains(box.address().account()))
        .filter(box -> before.filter(set -> !set.contains(box.address().account())).isPresent())
        .filter(box -> !isPostponed(box, index, now, hours))
        .toList();
  }

  private boolean isPostponed(Mailbox box, long index, long now, Map<String, WeeklyHours> hours) {
    Postponed last = postponed.get(box.address().account());
    if (last == null || now >= last.dueMillis() || last.wasQuiet() != isQuiet(box, now, hours)) {
      return false;
    }
    // Reading anything may end a wait. What has come since isn't due for a while.
    boolean hasChanged =
        last.dueMillis() == NEVER ? last.newest() != box.newest() : last.index() != index;
    return !hasChanged || now < after(last.atMillis(), UNREAD_FOR, now);
  }

  private static boolean isQuiet(Mailbox box, long now, Map<String, WeeklyHours> hours) {
    return box.quiet().silences(0, Instant.ofEpochMilli(now), hours);
  }

  private boolean mayGet(Topic topic, Mailbox box, long now) {
    MailAddress to = box.address();
    Moderation moderation = chat.view().get().moderation();
    Optional<Account> account = chat.accounts().withId(to.account());
    if (account.isEmpty() || !box.mayGetMail(moderation, now)) {
      return false;
    }
    return switch (topic) {
      case CONFIRMATION -> !to.isUndelivered(now);
      case MESSAGES ->
          now >= box.pausedUntilMillis()
              && !(moderation.policy().sendsPush() && hasDevice(account.get(), box, now));
    };
  }

  private static boolean hasDevice(Account account, Mailbox box, long now) {
    return box.sessions().stream()
        .anyMatch(session -> account.isSession(new SessionRef(account.id(), session), now));
  }

  /** Returns the mail that an account needs now, by its present address and access. */
  Optional<Letter> write(Topic topic, long account) {
    // What is applied during the queries is left for the next mail.
    long index = chat.view().get().appliedIndex();
    long now = chat.clock().millis();
    return queries
        .mailbox(topic, account)
        .filter(box -> mayGet(topic, box, now))
        .flatMap(box -> write(topic, box, index, now));
  }

  private Optional<Letter> write(Topic topic, Mailbox box, long index, long now) {
    MailAddress to = box.address();
    String name = chat.accounts().withId(to.account()).map(Account::name).orElse("");
    Optional<Mail> mail =
        switch (topic) {
          case CONFIRMATION -> Optional.of(texts.confirmation(to, name));
          case MESSAGES ->
              Optional.of(due(box, index, now))
                  .filter(all -> !all.isEmpty())
                  .map(all -> texts.messages(to, name, all));
        };
    var sent = new Outcome(to.account(), to.since(), Kind.valueOf(topic.name()), index);
    return mail.map(written -> new Letter(written, sent));
  }

  /** Returns all unread messages if one of them is due, and otherwise postpones the account. */
  private List<Item> due(Mailbox box, long index, long now) {
    MailAddress to = box.address();
    if (chat.connected().get().contains(to.account())) {
      return List.of();
    }
    Map<String, WeeklyHours> hours = new HashMap<>();
    long dueMillis = after(to.mailedAtMillis(), BETWEEN_MAILS, now);
    if (now >= dueMillis || queries.hasRead(to)) {
      List<Item> unread =
          queries.unread(to).stream().filter(item -> item.entry() <= index).toList();
      QuietHours quiet = new PeopleQueries(chat.history()).quietHours(to.account());
      dueMillis =
          unread.stream()
              .filter(
                  item -> !quiet.silences(item.conversation(), Instant.ofEpochMilli(now), hours))
              .mapToLong(item -> after(item.atMillis(), UNREAD_FOR, now))
              .min()
              .orElse(NEVER);
      if (now >= dueMillis) {
        postponed.remove(to.account());
        return unread;
      }
    }
    long newest = Math.min(index, box.newest());
    postponed.put(
        to.account(), new Postponed(index, newest, isQuiet(box, now, hours), now, dueMillis));
    return List.of();
  }

  /** Returns the end of a wait. One that begins far ahead, by a wrong clock, is over. */
  private static long after(long startMillis, Duration wait, long now) {
    return startMillis - now > wait.toMillis() ? now : startMillis + wait.toMillis();
  }
}
