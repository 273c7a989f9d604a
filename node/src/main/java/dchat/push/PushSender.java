package dchat.push;

import dchat.chat.ChatView;
import dchat.chat.account.Account;
import dchat.chat.command.PushCommand.RecordPush;
import dchat.chat.push.News;
import dchat.chat.push.NewsQueries;
import dchat.chat.push.PushHistory;
import dchat.chat.push.PushHistory.Device;
import dchat.http.api.HttpSettings;
import dchat.push.Notices.Notice;
import dchat.push.Notices.Place;
import dchat.push.PushClient.Push;
import dchat.push.PushClient.Result;
import dchat.push.Recipients.Recipient;
import dchat.raft.cluster.RaftStatus;
import dchat.service.Outcome;
import dchat.service.Services;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies people of what is meant for them while the chat is closed. Only the leader does this. It
 * reads what was posted after the fact, so it never delays a message, and commits now and then how
 * far it has come. The next leader continues there and repeats a few notifications, which browsers
 * recognise by the message's id.
 */
public final class PushSender {
  private static final Logger LOG = LoggerFactory.getLogger(PushSender.class);
  private static final String JOB = "push notifications";
  private static final Duration LOOK_EVERY = Duration.ofMillis(500);
  private static final Duration RECORD_EVERY = Duration.ofSeconds(5);

  /** Nobody wants to be woken for older messages, for example after an outage. */
  static final Duration TOO_OLD = Duration.ofMinutes(10);

  /**
   * Somebody who is connected may be reading the message. Clients report that within 30 seconds.
   */
  static final Duration TO_READ = Duration.ofSeconds(35);

  private static final Duration FIRST_RETRY = Duration.ofSeconds(5);
  private static final int MAX_CONNECTIONS_PER_SERVICE = 32;

  /** The part of the log that is read at once. */
  private static final int PART = 500;

  /** Any number of subscriptions may end at once, but a command has a maximum size. */
  private static final int MAX_ENDED_CHARACTERS = 50_000;

  private final Services services;
  private final PushHistory history;
  private final NewsQueries queries;
  private final Recipients recipients;
  private final PushClient client;
  private final Executor blocking;
  private final Notices notices = new Notices();
  private final Queue<String> ended = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean busy = new AtomicBoolean();
  private final SessionWarnings warnings;

  /** Whether a connection has become free since the last look. */
  private final AtomicBoolean hasRoom = new AtomicBoolean();

  /** How many notifications were dropped since the last warning, by service. */
  private final Map<String, Integer> dropped = new ConcurrentHashMap<>();

  /** The term in which this node began to send, and how far it has read the log since. */
  private volatile long term;

  private volatile long position;
  private volatile boolean mustRecord;
  private volatile long recordedAtNanos = System.nanoTime();

  private PushSender(
      ActorSystem<?> system, HttpSettings settings, Services services, Executor blocking) {
    this.services = services;
    this.blocking = blocking;
    history = new PushHistory(services.history());
    queries = new NewsQueries(services.history());
    recipients = new Recipients(services, queries);
    client = new PushClient(system, settings, services);
    warnings = new SessionWarnings(services, client);
  }

  /**
   * @param blocking runs queries
   */
  public static Cancellable start(
      ActorSystem<?> system, HttpSettings settings, Services services, Executor blocking) {
    var sender = new PushSender(system, settings, services, blocking);
    return services.jobs().every(JOB, LOOK_EVERY, system.executionContext(), sender::look);
  }

  private void look() {
    RaftStatus status = services.consensus().status();
    if (!status.isLeader()) {
      term = 0;
      status.leader().ifPresent(other -> services.pushes().forget());
      return;
    }
    if (term == status.term() && isIdle() || !busy.compareAndSet(false, true)) {
      return;
    }
    hasRoom.set(false);
    CompletionStage<?> begun =
        term == status.term()
            ? CompletableFuture.completedFuture(true)
            : services.consensus().awaitLatest().thenRunAsync(() -> begin(status.term()), blocking);
    begun
        .thenRunAsync(this::work, blocking)
        .whenComplete(
            (done, failure) -> {
              busy.set(false);
              if (failure != null) {
                services.jobs().failed(JOB, failure);
              } else if (hasRoom.get()) {
                look();
              }
            });
  }

  /** Uses a free connection at once. Otherwise the timer would limit the rate. */
  private void sendNext() {
    hasRoom.set(true);
    look();
  }

  /** Returns whether nothing was posted, waits or must be recorded. */
  private boolean isIdle() {
    return services.chat().get().appliedIndex() <= position
        && !mustRecord
        && !warnings.areDue()
        && notices.sentUpTo(position) == position;
  }

  /** Continues where the previous leader has stopped, but not with old messages. */
  private void begin(long newTerm) {
    notices.clear();
    ended.clear();
    mustRecord = false;
    long sent = history.sender().map(PushHistory.Sender::sentIndex).orElse(0L);
    position = history.before(sent, services.clock().millis() - TOO_OLD.toMillis());
    services.pushes().setInUse(servicesInUse());
    term = newTerm;
  }

  private void work() {
    if (!services.consensus().status().isLeader()) {
      return;
    }
    ChatView chat = services.chat().get();
    if (chat.appliedIndex() > position) {
      if (!services.policy().sendsPush() || !history.hasDevices()) {
        notices.clear();
        position = chat.appliedIndex();
      }
      read(chat.appliedIndex());
    }
    long now = services.clock().millis();
    for (Notice notice : notices.take(now, MAX_CONNECTIONS_PER_SERVICE)) {
      try {
        send(notice);
      } catch (RuntimeException e) {
        services.jobs().failed(JOB, e);
        notices.failed(notice, now + FIRST_RETRY.toMillis());
      }
    }
    if (warnings.areDue()) {
      warnings.send();
      services.pushes().setInUse(servicesInUse());
    }
    if (mustRecord && System.nanoTime() - recordedAtNanos >= RECORD_EVERY.toNanos()) {
      record();
    }
  }

  private Set<String> servicesInUse() {
    return history.all().stream()
        .filter(device -> services.policy().sendsPush())
        .filter(client::isAllowed)
        .map(PushClient::serviceOf)
        .collect(Collectors.toSet());
  }

  // --- which messages

  private void read(long upTo) {
    while (position < upTo && !notices.areTooMany()) {
      long next = Math.min(upTo, position + PART);
      queries.between(position, next).forEach(this::note);
      position = next;
    }
    dropped.forEach(
        (service, count) ->
            LOG.warn("{} fails and its queue is full: dropped {} notifications", service, count));
    dropped.clear();
  }

  private void note(News news) {
    if (services.clock().millis() - news.atMillis() > TOO_OLD.toMillis()) {
      return;
    }
    List<Recipient> notified =
        recipients.of(news).stream().filter(one -> !skipsForPause(one)).toList();
    if (notified.isEmpty()) {
      return;
    }
    Set<Long> connected = services.presence().connected();
    // The clock of another leader may have been ahead.
    long now = Math.min(services.clock().millis(), news.atMillis());
    long thread = news.isReminder() ? -news.index() : news.message().thread();
    for (Recipient one : notified) {
      boolean mayBeReading = !one.isCalled() && connected.contains(one.device().account());
      note(
          news,
          one.device(),
          one.isCalled() ? Place.PAGES : thread,
          mayBeReading ? now + TO_READ.toMillis() : now);
    }
  }

  private void note(News news, Device device, long thread, long dueMillis) {
    String chat = news.where().nameFor(device.account());
    var place = new Place(PushClient.serviceOf(device), device.session(), chat, thread);
    var notice =
        new Notice(
            place,
            device.account(),
            news.index(),
            List.of(),
            news.index(),
            news.atMillis(),
            dueMillis,
            0);
    if (!notices.add(notice)) {
      dropped.merge(place.service(), 1, Integer::sum);
    }
  }

  /** Records the progress, or the next leader would catch up on a pause that was ended early. */
  private boolean skipsForPause(Recipient recipient) {
    if (recipient.isPaused()) {
      mustRecord = true;
    }
    return recipient.isPaused();
  }

  // --- sending

  private void send(Notice notice) {
    long now = services.clock().millis();
    Optional<PushHistory.Sender> keys = history.sender();
    Optional<Recipient> recipient = latest(notice);
    Optional<Device> device = recipient.map(Recipient::device);
    Optional<Push> message = recipient.map(found -> push(found, notice.place().conversation()));
    boolean isTooOld = now - notice.atMillis() > TOO_OLD.toMillis();
    if (message.isPresent() && isTooOld) {
      LOG.warn("dropped a notification for {}: its message is too old by now", host(device.get()));
    }
    if (message.isEmpty() || keys.isEmpty() || isTooOld) {
      notices.finished(notice, now);
      sendNext();
      return;
    }
    client
        .send(device.get(), message.get(), keys.get(), now)
        .thenAccept(result -> finish(notice, device.get(), result))
        .thenRun(this::sendNext);
  }

  private Push push(Recipient to, String conversation) {
    // Only a page reaches a device without a session.
    if (to.isCalled() && services.sessionOf(to.device()).isEmpty()) {
      return PushMessage.withoutSession(to.news());
    }
    Optional<News> page = to.isCalled() ? queries.latestOf(to.news().page()) : Optional.empty();
    String reader = services.accounts().withId(to.device().account()).map(Account::name).orElse("");
    return new PushMessage(to.news(), conversation, reader, to.cause(), page.map(News::message))
        .push(services.policy().pushesTexts());
  }

  /** Returns the last of a notification's messages that the device still has to know of. */
  private Optional<Recipient> latest(Notice notice) {
    return notice
        .messages()
        .flatMap(
            index -> recipients.again(index, notice.account(), notice.place().session()).stream())
        .filter(recipient -> !skipsForPause(recipient))
        .findFirst();
  }

  private void finish(Notice notice, Device device, Result result) {
    long now = services.clock().millis();
    notices.setFailing(notice.place().service(), result instanceof Result.Later);
    switch (result) {
      case Result.Taken taken -> mustRecord = true;
      case Result.Ended gone -> {
        ended.add(device.address());
        mustRecord = true;
      }
      case Result.Refused(String why, int status) ->
          LOG.warn("{} refuses a notification: {}", host(device), why);
      case Result.Later(String why, Optional<Duration> wanted, int status) -> {
        Duration usual = FIRST_RETRY.multipliedBy(1L << notice.attempts());
        Duration pause = wanted.filter(longer -> longer.compareTo(usual) > 0).orElse(usual);
        if (now + pause.toMillis() - notice.atMillis() <= TOO_OLD.toMillis()) {
          notices.failed(notice, now + pause.toMillis());
          return;
        }
        LOG.warn("{} didn't take a notification in time: {}", host(device), why);
      }
    }
    notices.finished(notice, now);
  }

  /** The rest of the address is secret. */
  static String host(Device device) {
    return URI.create(device.address()).getHost();
  }

  private void record() {
    recordedAtNanos = System.nanoTime();
    List<String> gone = new ArrayList<>();
    int characters = 0;
    while (characters < MAX_ENDED_CHARACTERS && !ended.isEmpty()) {
      gone.add(ended.remove());
      characters += gone.getLast().length();
    }
    // The rest follows in the next command.
    mustRecord = !ended.isEmpty();
    services
        .consensus()
        .submit(new RecordPush(notices.sentUpTo(position), gone), false)
        .thenAccept(
            outcome -> {
              if (!(outcome instanceof Outcome.Applied)) {
                ended.addAll(gone);
                mustRecord = true;
              }
            });
  }
}
