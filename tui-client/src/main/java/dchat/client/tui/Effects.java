package dchat.client.tui;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.accounts.DeviceCodes;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.common.Survey;
import dchat.client.api.events.EventStream;
import dchat.client.api.events.Scope;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.MessageLink;
import dchat.client.local.PrivateFile;
import dchat.client.tui.files.OutboxFolder;
import dchat.client.tui.input.Enrolment;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Marks;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.tui.update.Update;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the model's commands, each on its own thread, and posts their results. Has no access to the
 * model.
 */
final class Effects implements AutoCloseable {
  /**
   * How long to try to send a command before the model decides again whether it should still be
   * sent.
   */
  private static final Duration SEND_BUDGET = Duration.ofSeconds(30);

  /** Short, so that people who sign in soon find out that no node can answer. */
  private static final Duration ACCOUNT_BUDGET = Duration.ofSeconds(15);

  /** A node that takes longer to report its state counts as hanging. */
  private static final Duration POLL_PATIENCE = Duration.ofSeconds(2);

  /** How long the end of the chat waits for read markers. */
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration REPORT_USE_EVERY = Duration.ofMinutes(1);

  private final ChatSession session;
  private final ClusterClient client;
  private final Consumer<Msg> post;
  private final FileEffects files;
  private final SettingsEffects settings;
  private final CodeEffects codes;
  private final Unsent unsent;
  private final EventStream stream;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final ExecutorService queries = Executors.newVirtualThreadPerTaskExecutor();
  private final Set<Cmd> polling = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean used = new AtomicBoolean();
  private volatile long nextReportNanos = System.nanoTime();
  private final Map<String, Thread> sending = new ConcurrentHashMap<>();
  private volatile CompletableFuture<Void> passwordChange = CompletableFuture.completedFuture(null);

  Effects(ChatSession session, Consumer<Msg> post) {
    this.session = session;
    this.client = session.client();
    this.post = post;
    this.files = new FileEffects(client, post);
    this.settings = new SettingsEffects(session.settings(), post);
    this.codes = new CodeEffects(new DeviceCodes(client, ACCOUNT_BUDGET), post);
    this.unsent = new Unsent(client, session.outbox());
    client.followStream();
    client.useGuestName(session.name());
    this.stream = client.library().ownEvents(this::streamed);
  }

  /** Leaves unfinished messages in the store, for a client that can show them in the input. */
  void leaveUnfinished() {
    unsent.leaveUnfinished();
  }

  void run(Cmd command) {
    switch (command) {
      case Cmd.Send send -> start(send.command().id(), () -> send(send));
      case Cmd.Upload upload -> start(upload.id(), () -> files.upload(upload));
      case Cmd.UploadText upload -> start(upload.id(), () -> files.upload(upload));
      case Cmd.FindPaths find -> threads.execute(() -> files.complete(find));
      case Cmd.Save save -> untilEnded(() -> files.save(save));
      case Cmd.Withdraw(String id) ->
          Optional.ofNullable(sending.remove(id)).ifPresent(Thread::interrupt);
      case Cmd.Poll p -> poll(p, () -> client.surveyAll(POLL_PATIENCE), Msg.Polled::new);
      case Cmd.PollHome p -> poll(p, client::surveyHome, Msg.HomePolled::new);
      case Cmd.SignIn signIn -> threads.execute(() -> signIn(signIn));
      case Cmd.ShowCode s -> codes.start();
      case Cmd.AllowUnencrypted a -> client.allowUnencryptedPasswords();
      case Cmd.Use use -> use(use);
      case Cmd.Forget(Session over) -> forget(over);
      case Cmd.SignOut(Session over) -> threads.execute(() -> accounts().signOut(over));
      case Cmd.ChangePassword change -> {
        var done = new CompletableFuture<Void>();
        passwordChange = done;
        threads.execute(
            () -> {
              changePassword(change);
              done.complete(null);
            });
      }
      case Cmd.DeleteAccount d ->
          threads.execute(
              () ->
                  changed(
                      d,
                      Msg.AccountChange.DELETED,
                      accounts().delete(d.session(), d.password().password())));
      case Cmd.ReportTyping(String user, Place place) ->
          threads.execute(
              () -> client.library().typing(user, place.conversation(), place.thread()));
      case Cmd.KeepSetting(String name, String value) -> settings.keep(name, value);
      case Cmd.KeepName change -> settings.keep(change);
      case Cmd.Reconnect(Optional<URI> node) ->
          node.ifPresentOrElse(stream::reconnect, stream::reconnect);
      case Cmd.Visit(Set<ConversationId> rooms) -> stream.changeScope(new Scope.Joined(rooms));
      case Cmd.Query<?> query -> queries.execute(() -> query(query));
      case Cmd.StartOver s -> stream.startOver();
      case Cmd.Remember(String name) -> {
        stream.rename(name);
        threads.execute(() -> session.names().write(name));
      }
      case Cmd.Extra extra -> threads.execute(() -> session.host().run(extra));
      case Cmd.Notify(String title, String text, Optional<String> own) ->
          own.ifPresent(shell -> threads.execute(() -> settings.notify(shell, title, text)));
      case Cmd.Open(String url) -> threads.execute(() -> files.open(url));
      case Cmd.CopyLink(long index) ->
          untilEnded(
              () -> post.accept(new Msg.Told("link: " + MessageLink.of(client, index), false)));
      case Cmd.Recall _, Cmd.Bell _, Cmd.Copy _, Cmd.CopySecret _ -> {}
      case Cmd.Redraw _, Cmd.Edit _, Cmd.Suspend _, Cmd.Quit _ -> {}
    }
  }

  private <T> void query(Cmd.Query<T> query) {
    post.accept(query.replied(query.request().send(client)));
  }

  private void untilEnded(Runnable work) {
    threads.execute(
        () -> {
          try {
            work.run();
          } finally {
            post.accept(new Msg.Ended());
          }
        });
  }

  /** Starts work that can be withdrawn at once. */
  private void start(String id, Runnable work) {
    Thread thread =
        Thread.ofVirtual()
            .unstarted(
                () -> {
                  work.run();
                  sending.remove(id, Thread.currentThread());
                });
    sending.put(id, thread);
    thread.start();
  }

  /**
   * Applies a message. Loads stored messages when they are needed, and stores new ones before they
   * are shown or sent.
   */
  Step apply(Update update, Model model, Msg msg) {
    if (msg instanceof Msg.Pressed || msg instanceof Msg.Pasted) {
      used.set(true);
      session.host().onInput();
    }
    Step step = update.apply(model, msg);
    for (Cmd command : step.commands()) {
      if (command instanceof Cmd.Recall(String name)) {
        step = step.then(m -> update.apply(m, recall(name)));
      }
    }
    Optional<Msg.Keeping> keeping = unsent.keep(model, step.model());
    return keeping.isPresent() ? step.then(m -> update.apply(m, keeping.get())) : step;
  }

  /** Loads the stored messages of that name. */
  Msg.Recalled recall(String name) {
    return unsent.recall(name);
  }

  private void send(Cmd.Send send) {
    String id = send.command().id();
    Outcome<Reply> outcome =
        client.send(
            send.command(), SEND_BUDGET, progress -> post.accept(new Msg.Waiting(id, progress)));
    sending.remove(id, Thread.currentThread());
    post.accept(new Msg.Answered(id, outcome));
  }

  private Accounts accounts() {
    return client.accounts(ACCOUNT_BUDGET);
  }

  private void signIn(Cmd.SignIn wanted) {
    String password = wanted.password().password();
    Supplier<Outcome<Session>> signIn =
        () -> accounts().signIn(wanted.name(), password, wanted.takeover(), wanted.key());
    signInEnded(
        wanted,
        wanted
            .enrolment()
            .map(enrolment -> enrol(wanted, enrolment).flatMap(reply -> signIn.get()))
            .orElseGet(signIn));
  }

  private Outcome<Reply> enrol(Cmd.SignIn wanted, Enrolment enrolment) {
    String password = wanted.password().password();
    String key = wanted.key() + "-account";
    return switch (enrolment.kind()) {
      case REGISTER -> accounts().register(wanted.name(), password, enrolment.code(), key);
      case RESET -> accounts().resetPassword(wanted.name(), enrolment.code(), password, key);
    };
  }

  private void signInEnded(Cmd.SignIn wanted, Outcome<Session> outcome) {
    if (outcome instanceof Outcome.Rejected(String code, String node)
        && code.equals(Accounts.UNENCRYPTED)) {
      post.accept(new Msg.Exposed(wanted, node));
      return;
    }
    post.accept(new Msg.SignInEnded(wanted.name(), wanted.password(), wanted.enrolment(), outcome));
    if (outcome.isRejected("bad-credentials")) {
      codes.suggest();
    }
  }

  /** Runs on the caller's thread, so that sessions change in the same order as in the model. */
  private void use(Cmd.Use use) {
    Optional<Session> over = client.session();
    use.session().ifPresent(signedIn -> codes.stop());
    client.use(use.session());
    stream.startOver();
    if (session.sessions().isEmpty()) {
      return;
    }
    try {
      if (use.session().isPresent()) {
        session.sessions().get().write(use.session().get());
      } else if (over.isPresent()) {
        session.sessions().get().delete(over.get());
      }
    } catch (IOException e) {
      complain("the session can't be kept for the next start: " + PrivateFile.describe(e));
    }
  }

  private void forget(Session over) {
    try {
      if (session.sessions().isPresent()) {
        session.sessions().get().delete(over);
      }
    } catch (IOException e) {
      complain("the old session can't be deleted: " + PrivateFile.describe(e));
    }
  }

  private void changePassword(Cmd.ChangePassword change) {
    var renewed = new AtomicReference<Optional<Session>>(Optional.empty());
    Outcome<Reply> outcome =
        accounts()
            .changePassword(
                change.session(),
                change.old().password(),
                change.fresh().password(),
                change.key(),
                next -> renewed.set(Optional.of(next)));
    changed(change, Msg.AccountChange.PASSWORD, outcome);
    renewed
        .get()
        .ifPresent(
            next ->
                post.accept(
                    new Msg.SignInEnded(next.name(), change.fresh(), new Outcome.Done<>(next))));
  }

  /**
   * Passes on an event. If it reports the end of the session, waits for a pending change of the
   * password first, because that ends the old session and returns a new one.
   */
  private void streamed(StreamEvent event) {
    if (event instanceof StreamEvent.Live || event instanceof StreamEvent.OtherChat) {
      client.chat().ifPresent(chat -> post.accept(new Msg.ServedBy(chat)));
    }
    if (event instanceof StreamEvent.Live) {
      Thread.startVirtualThread(files::resume);
    }
    Msg message = new Msg.Streamed(event);
    if (event instanceof StreamEvent.SessionOver) {
      passwordChange.thenRun(() -> post.accept(message));
      Thread.startVirtualThread(codes::suggest);
    } else {
      post.accept(message);
    }
  }

  private void changed(Cmd wanted, Msg.AccountChange change, Outcome<Reply> outcome) {
    post.accept(
        outcome instanceof Outcome.Rejected(String code, String node)
                && code.equals(Accounts.UNENCRYPTED)
            ? new Msg.Exposed(wanted, node)
            : new Msg.AccountChanged(change, outcome));
  }

  /** Stores what is unfinished. Moves the last read markers, or stores them if that takes long. */
  void finish(Model model) {
    unsent.finish(model);
    Set<Request.Marker> markers = ConcurrentHashMap.newKeySet();
    for (Request.Marker marker : Marks.unsent(model)) {
      markers.add(marker);
      if (Marks.canSend(model)) {
        queries.execute(
            () -> marker.send(client).answer().ifPresent(done -> markers.remove(marker)));
      }
    }
    queries.shutdown();
    try {
      // "Mark as unread" must not overtake a marker that is under way.
      if (queries.awaitTermination(EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        Runnable waiting = () -> model.marks().waiting().forEach(this::query);
        Thread.startVirtualThread(waiting).join(EXIT_TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    unsent.keepMarkers(model, markers);
  }

  private void complain(String text) {
    post.accept(new Msg.Told(text, true));
  }

  private void poll(Cmd kind, Supplier<Survey> ask, Function<Survey, Msg> result) {
    if (polling.add(kind)) {
      threads.execute(
          () -> {
            try {
              Survey survey = ask.get();
              post.accept(result.apply(survey));
              survey.best().ifPresent(reply -> exchangePresence());
            } finally {
              polling.remove(kind);
            }
          });
    }
  }

  private void exchangePresence() {
    boolean isDue = System.nanoTime() - nextReportNanos >= 0;
    if (isDue && client.session().isPresent() && used.getAndSet(false)) {
      nextReportNanos = System.nanoTime() + REPORT_USE_EVERY.toNanos();
      client.library().reportUse();
    }
    client.library().people().answer().map(Msg.PeopleCame::new).ifPresent(post);
  }

  @Override
  public void close() {
    stream.close();
    codes.stop();
    sending.values().forEach(Thread::interrupt);
    threads.shutdownNow();
    queries.shutdownNow();
    session.outbox().ifPresent(OutboxFolder::close);
  }
}
