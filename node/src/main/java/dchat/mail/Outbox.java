package dchat.mail;

import dchat.chat.command.MailCommand.Kind;
import dchat.chat.command.MailCommand.Outcome;
import dchat.chat.command.MailCommand.RecordMail;
import dchat.chat.mail.DueQueries.Topic;
import dchat.chat.mail.MailAddress;
import dchat.mail.DueMails.Letter;
import dchat.mail.Mailer.Result;
import dchat.service.MailOutcomes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends, retries and records the mails of one leader. It has no timer and no thread. Only the
 * tables know what is still to be sent, so the next leader begins with an empty outbox.
 */
final class Outbox {
  private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);
  private static final Duration MESSAGES_EVERY = Duration.ofMinutes(1);
  private static final Duration SHORTEST_RETRY = Duration.ofSeconds(10);
  private static final Duration LONGEST_RETRY = Duration.ofHours(4);

  /** A recipient that is deferred for so long gets no more attempts. It covers a weekend. */
  private static final Duration GIVE_UP_AFTER = Duration.ofDays(3);

  /** For each topic, so that confirmations don't wait. Providers allow few connections. */
  static final int MAX_AT_ONCE = 3;

  /**
   * After so many in a row, the rest waits for the next look, because the server may have a limit.
   */
  static final int MAX_FAILURES = 10;

  private record Key(Topic topic, long account, long since) {}

  /**
   * The failures of one mail.
   *
   * @param mayHaveArrived whether the server has got all of it once, without answering
   */
  private record Retry(long firstMillis, long lastMillis, boolean mayHaveArrived) {
    boolean isDue(long now) {
      long pause = (lastMillis - firstMillis) / 2;
      return Math.abs(now - lastMillis)
          >= Math.clamp(pause, SHORTEST_RETRY.toMillis(), LONGEST_RETRY.toMillis());
    }
  }

  private final DueMails due;
  private final Mailer mailer;
  private final MailOutcomes outcomes;
  private final InstantSource clock;
  private final Executor senders;
  private final Map<Topic, Queue<Key>> waiting = new HashMap<>();
  private final Set<Key> sending = new HashSet<>();
  private final Map<Key, Outcome> unrecorded = new ConcurrentHashMap<>();
  private final Map<Key, Retry> retries = new HashMap<>();
  private long lookedAtMillis;
  private int failuresInARow;

  /**
   * @param senders runs each task on another thread, or drops it if this node no longer leads
   */
  Outbox(
      DueMails due, Mailer mailer, MailOutcomes outcomes, InstantSource clock, Executor senders) {
    this.due = due;
    this.mailer = mailer;
    this.outcomes = outcomes;
    this.clock = clock;
    this.senders = senders;
  }

  /**
   * Records what was sent, and begins to send what is due. Blocks. Only one thread may call this.
   *
   * @param commit returns whether the command was applied
   */
  void look(Predicate<RecordMail> commit) {
    List<Key> done = unrecorded.keySet().stream().limit(RecordMail.MAX_OUTCOMES).toList();
    if (!done.isEmpty()
        && commit.test(new RecordMail(done.stream().map(unrecorded::get).toList()))) {
      done.forEach(unrecorded::remove);
    }
    queue(Topic.CONFIRMATION, due.candidates(Topic.CONFIRMATION));
    if (Math.abs(clock.millis() - lookedAtMillis) >= MESSAGES_EVERY.toMillis()) {
      lookedAtMillis = clock.millis();
      queue(Topic.MESSAGES, due.candidates(Topic.MESSAGES));
    }
  }

  private synchronized void queue(Topic topic, List<MailAddress> candidates) {
    List<Key> keys =
        candidates.stream().map(to -> new Key(topic, to.account(), to.since())).toList();
    Set<Key> wanted = new HashSet<>(keys);
    retries.keySet().removeIf(key -> key.topic() == topic && !wanted.contains(key));
    long now = clock.millis();
    waiting.put(
        topic,
        new ArrayDeque<>(
            keys.stream()
                .filter(key -> !sending.contains(key) && !unrecorded.containsKey(key))
                .filter(key -> !retries.containsKey(key) || retries.get(key).isDue(now))
                // Addresses that hang mustn't occupy the connections before the others.
                .sorted(Comparator.comparingLong(this::failedAtMillis))
                .toList()));
    sendNext(topic);
  }

  private long failedAtMillis(Key key) {
    return retries.containsKey(key) ? retries.get(key).lastMillis() : 0;
  }

  private synchronized void sendNext(Topic topic) {
    while (!waiting.get(topic).isEmpty()
        && !outcomes.isPaused()
        && sending.stream().filter(key -> key.topic() == topic).count() < MAX_AT_ONCE) {
      Key key = waiting.get(topic).remove();
      sending.add(key);
      senders.execute(() -> attempt(key));
    }
  }

  private void attempt(Key key) {
    try {
      due.write(key.topic(), key.account())
          .filter(letter -> letter.sent().since() == key.since() && outcomes.beginAttempt())
          .ifPresent(letter -> send(key, letter));
    } finally {
      synchronized (this) {
        sending.remove(key);
        sendNext(key.topic());
      }
    }
  }

  private void send(Key key, Letter letter) {
    Result result = mailer.send(letter.mail());
    if (!(result instanceof Result.Failed)) {
      outcomes.reached();
    }
    conclude(key, letter, result);
  }

  private synchronized void conclude(Key key, Letter letter, Result result) {
    long now = clock.millis();
    Retry before = retries.getOrDefault(key, new Retry(now, now, false));
    if (!(result instanceof Result.Sent) && !retries.containsKey(key)) {
      String answer = result.answer().replace(letter.mail().to(), "ADDRESS");
      LOG.warn("the mail server didn't accept a mail for account {}: {}", key.account(), answer);
    }
    failuresInARow = result instanceof Result.Sent ? 0 : failuresInARow + 1;
    if (failuresInARow > 0 && failuresInARow % MAX_FAILURES == 0) {
      waiting.get(key.topic()).clear();
    }
    switch (result) {
      case Result.Sent _ -> {
        outcomes.sent();
        finish(key, letter.sent().kind(), letter);
      }
      case Result.NoSuchAddress _ -> {
        outcomes.refused();
        finish(key, Kind.REFUSED, letter);
      }
      case Result.Failed _ -> outcomes.unavailable();
      case Result.Refused _ -> {
        outcomes.failed(key.account(), false, before.firstMillis());
        finish(key, Kind.BOUNCED, letter);
      }
      case Result.Deferred _, Result.SenderRefused _, Result.Unanswered _ -> {
        outcomes.failed(
            key.account(), result instanceof Result.SenderRefused, before.firstMillis());
        retry(key, letter, before, result instanceof Result.Unanswered);
      }
    }
  }

  private void retry(Key key, Letter letter, Retry before, boolean mayHaveArrived) {
    long now = clock.millis();
    if (mayHaveArrived && before.mayHaveArrived()) {
      // A server that never confirms would deliver a copy for each attempt.
      finish(key, letter.sent().kind(), letter);
    } else if (now - before.firstMillis() >= GIVE_UP_AFTER.toMillis()) {
      finish(key, Kind.BOUNCED, letter);
    } else {
      retries.put(
          key, new Retry(before.firstMillis(), now, mayHaveArrived || before.mayHaveArrived()));
    }
  }

  private void finish(Key key, Kind kind, Letter letter) {
    retries.remove(key);
    // A confirmation is about no message, and its address may have been confirmed meanwhile.
    long index = key.topic() == Topic.MESSAGES ? letter.sent().index() : 0;
    unrecorded.put(key, new Outcome(key.account(), key.since(), kind, index));
  }
}
