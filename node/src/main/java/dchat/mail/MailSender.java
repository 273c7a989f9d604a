package dchat.mail;

import dchat.chat.command.MailCommand;
import dchat.chat.command.MailCommand.Kind;
import dchat.chat.command.MailCommand.RecordMail;
import dchat.raft.cluster.RaftStatus;
import dchat.service.MailSettings;
import dchat.service.Outcome;
import dchat.service.Services;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.apache.pekko.actor.Cancellable;

/** Gives an {@link Outbox} its timer and threads, for as long as this node leads. */
public final class MailSender {
  private static final String JOB = "e-mail";
  private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

  private record Term(long number, Outbox outbox) {}

  private final Services services;
  private final MailSettings settings;

  /** A mail server that hangs mustn't occupy the threads that answer requests. */
  private final Executor threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("mail-", 1).factory());

  private volatile Optional<Term> term = Optional.empty();

  private MailSender(Services services, MailSettings settings) {
    this.services = services;
    this.settings = settings;
  }

  /** Starts the job, unless the chat sends no mail. */
  public static Optional<Cancellable> start(Services services, Executor blocking) {
    return services
        .mail()
        .map(settings -> new MailSender(services, settings))
        .map(sender -> services.jobs().every(JOB, LOOK_EVERY, blocking, sender::look));
  }

  private void look() {
    long number = services.consensus().status().term();
    if (!leads(number)) {
      term = Optional.empty();
      return;
    }
    if (term.filter(known -> known.number() == number).isEmpty()) {
      // Otherwise it would repeat mails whose record it has yet to apply.
      services.consensus().awaitLatest().toCompletableFuture().join();
      term = Optional.of(new Term(number, outbox(number)));
    }
    term.orElseThrow().outbox().look(this::commit);
  }

  private boolean commit(RecordMail command) {
    Outcome outcome = services.consensus().submit(command, false).toCompletableFuture().join();
    // COMPAT(0.12.0): its nodes can't read a bounce, so the mail counts as sent.
    var readable = new RecordMail(command.outcomes().stream().map(MailSender::asSent).toList());
    return outcome instanceof Outcome.UpgradeUnderWay && !readable.equals(command)
        ? commit(readable)
        : outcome instanceof Outcome.Applied;
  }

  private static MailCommand.Outcome asSent(MailCommand.Outcome mail) {
    Kind sent = mail.index() == 0 ? Kind.CONFIRMATION : Kind.MESSAGES;
    return mail.kind() == Kind.BOUNCED
        ? new MailCommand.Outcome(mail.account(), mail.since(), sent, mail.index())
        : mail;
  }

  private Outbox outbox(long number) {
    var chat =
        new DueMails.Chat(
            services.history(),
            services.chat(),
            services.accounts(),
            services.presence()::connected,
            services.clock());
    return new Outbox(
        new DueMails(chat, settings.origin()),
        Mailer.of(settings),
        services.mails(),
        services.clock(),
        task -> threads.execute(() -> run(task, number)));
  }

  private void run(Runnable task, long number) {
    try {
      if (leads(number)) {
        task.run();
      }
    } catch (RuntimeException e) {
      services.jobs().failed(JOB, e);
    }
  }

  private boolean leads(long number) {
    RaftStatus status = services.consensus().status();
    return status.isLeader() && status.term() == number && !services.jobs().isStopping();
  }
}
