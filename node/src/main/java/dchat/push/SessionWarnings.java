package dchat.push;

import dchat.chat.account.PeopleQueries;
import dchat.chat.account.Session;
import dchat.chat.push.PushHistory;
import dchat.chat.push.PushHistory.Device;
import dchat.http.message.Json;
import dchat.push.PushClient.Push;
import dchat.push.PushClient.Result;
import dchat.service.Services;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns a device before its session expires, because it gets only pages afterwards. The times
 * follow from the session, so nothing is stored, and a new leader repeats at most the last warning.
 */
final class SessionWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(SessionWarnings.class);
  private static final int WARNINGS = 3;
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  /** A company's phones may all have signed in on one day. */
  private static final int MAX_AT_ONCE = 32;

  private final Services services;
  private final PushHistory history;
  private final PushClient client;
  private final Semaphore connections = new Semaphore(MAX_AT_ONCE);

  /** The time of each session's last warning, for as long as it could be repeated. */
  private final Map<Long, Long> sent = new ConcurrentHashMap<>();

  private volatile long lookedAtMillis;
  private volatile long pauseMillis;

  SessionWarnings(Services services, PushClient client) {
    this.services = services;
    this.client = client;
    history = new PushHistory(services.history());
  }

  /** Returns whether it is time for {@link #send}. Cheap. */
  boolean areDue() {
    return Math.abs(services.clock().millis() - lookedAtMillis) >= pauseMillis;
  }

  /** Sends the warnings whose time has come. Blocks on the disk. */
  void send() {
    long now = services.clock().millis();
    lookedAtMillis = now;
    var settings = services.accountSettings();
    long shortest = Math.min(settings.sessionIdle().toMillis(), settings.sessionTotal().toMillis());
    // Several looks for each warning, also with sessions of a few minutes.
    pauseMillis = Math.min(LONGEST_PAUSE.toMillis(), shortest / 50);
    sent.values().removeIf(time -> now - time > PushSender.TOO_OLD.toMillis());
    if (!services.policy().sendsPush()) {
      return;
    }
    for (Device device : history.all()) {
      services.sessionOf(device).map(Session::nextLimit).ifPresent(end -> warn(device, end, now));
    }
  }

  /** Returns the time of the warning that is due, unless it is too old to send. */
  static Optional<Long> dueAt(Session.Limit limit, long nowMillis) {
    long step = Math.max(1, Math.ceilDiv(limit.atMillis() - limit.warnAtMillis(), WARNINGS));
    long late = (nowMillis - limit.warnAtMillis()) % step;
    return nowMillis >= limit.warnAtMillis() && late <= PushSender.TOO_OLD.toMillis()
        ? Optional.of(nowMillis - late)
        : Optional.empty();
  }

  private void warn(Device device, Session.Limit limit, long now) {
    Optional<Long> due = dueAt(limit, now);
    if (due.isEmpty() || due.get().equals(sent.get(device.session()))) {
      return;
    }
    PushHistory.Sender sender = history.sender().orElseThrow();
    byte[] content =
        Json.bytes(
            Json.object()
                .put("sessionEnds", Json.time(limit.atMillis()))
                .put("renewable", limit.isIdle())
                .put("quiet", isQuiet(device.account(), now)));
    if (!connections.tryAcquire()) {
      pauseMillis = 0;
      return;
    }
    sent.put(device.session(), due.get());
    client
        .send(
            device,
            new Push(content, Duration.ofMillis(limit.atMillis() - now), "session", now, false),
            sender,
            now)
        .thenAccept(
            result -> {
              connections.release();
              if (result instanceof Result.Later) {
                sent.remove(device.session());
              } else if (result instanceof Result.Refused refused) {
                LOG.warn("{} refuses a notification: {}", PushSender.host(device), refused.why());
              }
            });
  }

  private boolean isQuiet(long account, long now) {
    var people = new PeopleQueries(services.history());
    return people.pausedUntil(account).orElse(0L) > now
        || people.quietHours(account).silences(0, Instant.ofEpochMilli(now), new HashMap<>());
  }
}
