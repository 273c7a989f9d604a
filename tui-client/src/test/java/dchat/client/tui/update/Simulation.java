package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Progress;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.Unread;
import dchat.client.tui.files.OutboxJson;
import dchat.client.tui.input.Form;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Drafts;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Marks;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.update.SimulationCluster.Numbered;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the real update function between a random user and a cluster. Each response is computed when
 * it is requested, and delivered at a random later step. See {@link Invariants} for the checks.
 */
final class Simulation {
  private static final int STEPS = 250;
  private static final boolean TRACE = Boolean.getBoolean("dchat.trace");
  private static final Set<Class<?>> PAGES =
      Set.of(Mode.Help.class, Mode.Choosing.class, Mode.Preview.class, Mode.ClusterView.class);
  private static final URI NODE = URI.create("http://127.0.0.1:9000");

  final Random random;
  final SimulationCluster cluster;
  final Colleague colleague;
  final Session session;
  final TestClient c;
  final Invariants invariants;

  /** Whether the user presses arbitrary keys, so that no check can know what they intended. */
  final boolean isWild;

  /** The ids of the messages whose files are on their way. */
  final Set<String> uploading = new HashSet<>();

  /** The uploads that the user has allowed later messages to pass. */
  final Set<String> overtaken = new HashSet<>();

  final ReadingCheck reading;
  final Openings openings = new Openings(this);
  private final Set<Ingredient> ingredients = EnumSet.noneOf(Ingredient.class);
  private final Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
  private Instant touched = Instant.EPOCH;
  private long arrivedAtLastKey;
  private boolean hasFocus;
  private long countedTo;

  private final Map<OutboxJson, OutboxJson> files = new HashMap<>();
  private final RandomUser user;
  private final List<Msg> responses = new ArrayList<>();
  private final Deque<Numbered> stream = new ArrayDeque<>();
  private Set<ConversationId> visited = Set.of();
  private OptionalLong received = OptionalLong.empty();
  private OptionalLong fetched = OptionalLong.empty();
  private long written;
  private int streamNode;
  private boolean isConnected;
  private boolean hasFaults = true;
  private boolean isEnding;
  private Msg.Recalled disk = new Msg.Recalled(List.of(), List.of(), true);

  Simulation(SimulationCluster cluster, long seed, String suffix, boolean isWild) {
    this.cluster = cluster;
    this.isWild = isWild;

    if (TRACE) {
      System.out.println("start of seed " + seed);
    }
    // Consecutive seeds give Random nearly the same first numbers.
    random = new Random(new Random(seed).nextLong());
    Stream.of(Ingredient.values())
        .filter(one -> one == Ingredient.LIMITS ? seed % 4 == 0 && !isWild : random.nextInt(5) < 3)
        .filter(cluster::supports)
        .forEach(ingredients::add);
    colleague = new Colleague(cluster, random, suffix, ingredients);
    session = new Session("ann" + suffix, "token");
    c = new TestClient(Optional.of(session.name()), 80, 24, suffix).restart();
    if (!isWild || random.nextBoolean()) {
      c.model = c.model.identity(new Identity.Member(session, TestClient.START));
    }
    invariants = new Invariants(this);
    reading = new ReadingCheck(this);
    user = new RandomUser(this);
  }

  boolean has(Ingredient ingredient) {
    return ingredients.contains(ingredient);
  }

  /** Counts a situation if it has occurred, and returns whether it has. */
  boolean count(Situation situation, boolean hasOccurred) {
    reached.merge(situation, hasOccurred ? 1 : 0, Integer::sum);
    return hasOccurred;
  }

  /** Returns whether the user was active in the last minute, and nothing covers the messages. */
  boolean isLookingAt(Model model) {
    return model.now().isBefore(touched.plusSeconds(60)) && !isCovered(model);
  }

  static boolean isCovered(Model model) {
    return model.ui().size().rows() <= 3
        || PAGES.contains(model.pane().mode().getClass())
        || model.pane().mode() instanceof Mode.Asking(Form.SaveCodes _, var _);
  }

  /** Returns the last log index that the user has witnessed. They may leave after any key. */
  long witnessed() {
    return hasFocus ? Long.MAX_VALUE : arrivedAtLastKey;
  }

  /** Without reliable reports, the terminal behaves like tmux, which reports only some changes. */
  void focus(boolean here) {
    boolean isReliable = has(Ingredient.FOCUS_REPORTS);
    if (isReliable || random.nextBoolean()) {
      send(new Msg.Focused(here, isReliable));
    }
  }

  private void touch(Model before) {
    touched = before.now();
    arrivedAtLastKey = before.chat().lastIndex();
    reading.look(before);
  }

  /** Returns the highest log index that the client has received counts for. */
  long countedTo() {
    return countedTo;
  }

  Reply read(Call<Reply> call) {
    return cluster.ask(0, new Request.Api<>(call)).answer().orElseThrow();
  }

  Unread counts() {
    return Unread.of(read(AttentionCalls.unread()).body());
  }

  /** Returns how often each situation has occurred. */
  Map<Situation, Integer> run() {
    IntStream.range(0, random.nextInt(30)).forEach(i -> colleague.act());
    connect();
    focus(random.nextInt(4) > 0);
    // Frequent rests reveal mistakes before something repairs them. Rare ones allow long races.
    int betweenRests = user.any(List.of(4, 10, 10, 30, 80));
    for (int i = 0; i < STEPS; i++) {
      step();
      if (!isWild && random.nextInt(betweenRests) == 0) {
        rest();
      }
    }
    hasFaults = false;
    if (isWild) {
      respondToAll();
      user.signInAgain();
      connect();
    }
    rest();
    if (!isWild && cluster instanceof SimulatedCluster simulated) {
      hasFaults = false;
      isEnding = true;
      new RareEvents(this, simulated).run();
    }
    return reached;
  }

  /** The list of people changes only in {@link RareEvents}, so it isn't read before them. */
  boolean readsPeople() {
    return isEnding;
  }

  private void rest() {
    hasFaults = false;
    settle();
    invariants.checkAtRest();
    if (!isWild && random.nextInt(4) == 0) {
      new Errands(this, user).runOne();
      invariants.checkAtRest();
    }
    hasFaults = true;
  }

  /** Lets the chat go on for a while without the user. */
  void idle() {
    for (int i = random.nextInt(4); i >= 0; i--) {
      pass(Duration.ofSeconds(random.nextInt(40)));
      colleague.act();
      fetchLatest();
      receive(Integer.MAX_VALUE);
      respond();
    }
  }

  private void step() {
    int dice = random.nextInt(100);
    if (dice < 30) {
      user.act();
    } else if (dice < 50) {
      colleague.act();
    } else if (dice < 65) {
      respond();
    } else if (dice < 85) {
      cluster.catchUp(streamNode, random.nextInt(4) > 0 ? Long.MAX_VALUE : fetched.orElse(0) + 3);
      receive(random.nextInt(30));
    } else if (dice < 93) {
      pass(Duration.ofMillis(random.nextInt(random.nextInt(20) == 0 ? 90_000 : 2_000)));
    } else if (dice < 99 && has(Ingredient.RECONNECTS)) {
      changeConnection();
    } else if (dice == 99 && has(Ingredient.RESTARTS)) {
      restart(random.nextBoolean());
    }
    fetch();
  }

  /** Passes a message to the update function, and runs its commands. */
  void send(Msg msg) {
    Model before = c.model;
    c.commands.clear();
    c.send(msg);
    c.requested(Cmd.Upload.class).forEach(upload -> uploading.add(upload.id()));
    c.requested(Cmd.Withdraw.class).forEach(dropped -> uploading.remove(dropped.id()));
    switch (msg) {
      case Msg.Uploaded done -> uploading.remove(done.id());
      case Msg.NotUploaded failed -> uploading.remove(failed.id());
      case Msg.Pressed _ -> touch(before);
      case Msg.Pasted _ -> touch(before);
      case Msg.Focused(boolean here, boolean isReliable) when here -> {
        hasFocus = isReliable;
        touch(before);
      }
      case Msg.Focused _ -> leave();
      case Msg.Recalled _ -> leave();
      case Msg.Tick(Instant now) -> cluster.setClock(now);
      case Msg.Replied replied
          when replied.outcome().answer().orElse(null) instanceof Reply reply ->
          countedTo = Math.max(countedTo, reply.body().path("cursor").asLong());
      default -> {}
    }
    if (Drafts.areDue(before, c.model)) {
      store();
    }
    if (TRACE) {
      System.out.println(Trace.of(msg, c));
    }
    openings.note(c.model);
    if (!isEnding) {
      invariants.checkStep(before, msg);
    }
    List.copyOf(c.commands).forEach(this::execute);
  }

  private void leave() {
    touched = Instant.EPOCH;
    hasFocus = false;
  }

  private void pass(Duration time) {
    send(new Msg.Tick(c.model.now().plus(time)));
  }

  private void execute(Cmd command) {
    switch (command) {
      case Cmd.Send(Command sent) -> submit(sent);
      // The nodes store no files here, so only the caption is posted.
      case Cmd.Upload(String id, String _) ->
          responses.add(
              random.nextInt(4) > 0
                  ? new Msg.Uploaded(id, List.of())
                  : new Msg.NotUploaded(id, "too large"));
      case Cmd.Query<?> query -> query(query);

      case Cmd.SignIn in ->
          responses.add(new Msg.SignInEnded(session.name(), in.password(), user.signInOutcome()));
      case Cmd.Visit(Set<ConversationId> rooms) -> {
        visited = rooms;
        resume();
      }
      case Cmd.Use _ -> startOver();
      default -> {}
    }
  }

  private void submit(Command command) {
    invariants.checkSending(command, responses);
    int dice = hasFaults && has(Ingredient.FAILURES) ? random.nextInt(7) : Integer.MAX_VALUE;
    Outcome<Reply> outcome;
    if (dice == 0 || hasFaults && !isConnected) {
      outcome =
          random.nextBoolean()
              ? new Outcome.Unavailable<>("no leader")
              : new Outcome.Unknown<>("timeout");
    } else if (dice == 1 && isWild && !invariants.isCommitted(command.id())) {
      outcome =
          new Outcome.Rejected<>(
              List.of("no", "session-ended", "name-registered").get(random.nextInt(3)), "no");
    } else if (hasFaults
        && has(Ingredient.REJECTIONS)
        && random.nextInt(6) == 0
        && !invariants.isCommitted(command.id())) {
      outcome = new Outcome.Rejected<>("muted", "muted");
    } else {
      Outcome<Reply> real = cluster.send(command);
      real.answer().ifPresent(reply -> invariants.checkCommitted(command, reply));
      written =
          Math.max(written, real.answer().filter(reply -> dice != 2).map(Reply::index).orElse(0L));
      outcome = dice == 2 ? new Outcome.Unknown<>("timeout") : real;
    }
    responses.add(new Msg.Answered(command.id(), outcome));
    if (dice == 3 && isWild) {
      responses.add(
          new Msg.Waiting(
              command.id(), new Progress.Retrying("late", Duration.ZERO, random.nextBoolean())));
    }
  }

  private <T> void query(Cmd.Query<T> query) {
    switch (query.request()) {
      // Their answers are only shown.
      case Request.Action<T>(Call<T> call) -> cluster.ask(0, new Request.Api<>(call));
      case Request.Names _ -> {}
      case Request.People _ when !readsPeople() -> {}
      default -> responses.add(query.replied(ask(query.request())));
    }
  }

  private <T> Outcome<T> ask(Request<T> request) {
    if (hasFaults && has(Ingredient.FAILURES) && random.nextInt(isConnected ? 12 : 2) == 0) {
      return new Outcome.Unavailable<>("no node");
    }
    int node = random.nextInt(SimulationCluster.NODES);
    // This is the effect of X-DChat-Min-Index.
    cluster.catchUp(node, Math.max(written, received.orElse(0)));
    return isEnding
        ? cluster.ask(node, request)
        : reading.check(request, () -> cluster.ask(node, request));
  }

  private void respond() {
    for (int i = random.nextInt(3); i >= 0 && !responses.isEmpty(); i--) {
      send(responses.remove(random.nextInt(responses.size())));
    }
  }

  private void respondToAll() {
    for (int i = 0; i < STEPS && !responses.isEmpty(); i++) {
      respond();
    }
  }

  void fetchLatest() {
    cluster.catchUp(streamNode, Long.MAX_VALUE);
    fetch();
  }

  /** Moves the node's new events onto the connection. */
  private void fetch() {
    if (isConnected) {
      boolean isMember = c.model.identity() instanceof Identity.Member;
      Set<ConversationId> also =
          isMember
              ? visited
              : colleague.roomNames.stream().map(ConversationId::room).collect(Collectors.toSet());
      List<Numbered> events = cluster.events(streamNode, fetched, also);
      if (fetched.isEmpty() || events.getLast().index() > fetched.getAsLong()) {
        events.stream().map(event -> isMember ? event : forGuest(event)).forEach(stream::add);
        fetched = OptionalLong.of(events.getLast().index());
      }
    }
  }

  private static Numbered forGuest(Numbered numbered) {
    return numbered.event() instanceof StreamEvent.Snapshot all
        ? new Numbered(
            numbered.index(), new StreamEvent.Snapshot(all.cursor(), all.rooms(), all.lines()))
        : numbered;
  }

  private void receive(int count) {
    for (int i = 0; i < count && !stream.isEmpty(); i++) {
      Numbered next = stream.removeFirst();
      received = OptionalLong.of(next.index());
      send(new Msg.Streamed(next.event()));
    }
  }

  private void changeConnection() {
    if (!isConnected) {
      connect();
    } else if (random.nextInt(3) == 0) {
      disconnect();
    } else if (random.nextInt(6) == 0) {
      startOver();
    }
  }

  void disconnect() {
    isConnected = false;
    stream.clear();
    send(new Msg.Streamed(new StreamEvent.Offline(List.of(), Duration.ofSeconds(1))));
  }

  private void connect() {
    isConnected = true;
    streamNode = random.nextInt(SimulationCluster.NODES);
    resume();
    send(new Msg.Streamed(new StreamEvent.Live(NODE)));
  }

  private void resume() {
    stream.clear();
    fetched = received;
  }

  private void startOver() {
    received = OptionalLong.empty();
    resume();
  }

  /** Passes what the client stores through the format of its file. */
  private void store() {
    List<Pending> kept = c.model.outbox().kept();
    OutboxJson written =
        new OutboxJson(
            List.of(NODE),
            Optional.empty(),
            kept,
            c.model.unfinished().getOrDefault(session.name(), Map.of()));
    OutboxJson read =
        files.computeIfAbsent(written, any -> OutboxJson.read(written.write()).orElseThrow());
    assertThat(read).isEqualTo(written);
    disk =
        new Msg.Recalled(
            read.lines(),
            List.of(),
            true,
            read.drafts(),
            c.model.chat().lastIndex() == Line.LOCAL ? disk.numbers() : c.model.chat().numbers(),
            List.of());
  }

  /** Ends the client and starts it again. A killed one only had a second since the last key. */
  private void restart(boolean isKilled) {
    List<Request.Marker> markers = new ArrayList<>();
    if (isKilled) {
      pass(Duration.ofSeconds(1));
      Marks.unsent(c.model).forEach(reading::lose);
    } else {
      store();
      markers.addAll(Marks.unsent(c.model));
      markers.removeIf(
          marker ->
              Marks.canSend(c.model)
                  && reading.check(marker, () -> cluster.ask(0, marker)).answer().isPresent());
      invariants.checkStaysRead();
    }
    final Model before = c.model;
    responses.clear();
    uploading.clear();
    visited = Set.of();
    isConnected = false;
    startOver();
    written = 0;
    c.restart();
    invariants.restarted();
    send(new Msg.Recalled(disk.lines(), List.of(), true, disk.drafts(), disk.numbers(), markers));
    invariants.checkDraftsSurvive(before);
    connect();
  }

  /** Delivers everything, and lets time pass, until the client has nothing left to do. */
  void settle() {
    if (!isConnected) {
      connect();
    }
    int quiet = 0;
    for (int round = 0; quiet < 2; round++) {
      assertThat(round).as("the client comes to rest").isLessThan(500);
      IntStream.range(0, SimulationCluster.NODES)
          .forEach(node -> cluster.catchUp(node, Long.MAX_VALUE));
      fetch();
      quiet = stream.isEmpty() && responses.isEmpty() ? quiet + 1 : 0;
      receive(Integer.MAX_VALUE);
      respond();
      if (quiet == 1) {
        pass(Duration.ofSeconds(Marks.unsent(c.model).isEmpty() ? 4 : 16));
        quiet = Marks.unsent(c.model).isEmpty() ? 1 : 0;
      }
    }
  }
}
