package dchat.http.leak;

import static dchat.http.leak.LeakModel.ADMINISTRATOR;
import static dchat.http.leak.LeakModel.OWNER;
import static dchat.http.leak.LeakModel.PEOPLE;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.PlainClient.Answer;
import dchat.http.leak.LeakCommands.Action;
import dchat.http.leak.LeakModel.Place;
import dchat.http.leak.LeakModel.Text;
import dchat.http.leak.LeakModel.Way;
import dchat.sim.Situations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** Plays the history of one seed on a new node, and checks every way out on the way. */
final class LeakRun {
  static final int STEPS = 90;
  static final List<String> READERS =
      Stream.concat(PEOPLE.stream(), Stream.of(ADMINISTRATOR)).toList();

  /** Gets nothing but the last notification. */
  private static final String NEWCOMER = "nina";

  final LeakModel model = new LeakModel();
  final LeakFindings findings = new LeakFindings(model);
  final LeakNode node;
  final LeakDeliveries deliveries;
  final LeakReads reads;
  final Situations situations;

  private final long seed;
  private final LeakReceivers receivers;
  private final LeakMessageCommands messages;
  private final LeakRoomCommands rooms;
  private final LeakPeopleCommands people;
  private final LeakProgramCommands programs;
  private final Map<String, List<Text>> readable = new HashMap<>();
  private List<String> past = List.of();
  private Optional<LeakLimitCommands> limits = Optional.empty();
  private Optional<LeakPageCommands> pages = Optional.empty();
  private int step;
  private LeakDice dice;
  private long indexedAt = -1;

  LeakRun(
      long seed, LeakNode node, ActorTestKit kit, LeakReceivers receivers, Situations situations) {
    this.situations = situations;
    this.seed = seed;
    this.node = node;
    this.receivers = receivers;
    deliveries = new LeakDeliveries(this, kit, receivers);
    reads = new LeakReads(this);
    messages = new LeakMessageCommands(this);
    rooms = new LeakRoomCommands(this);
    people = new LeakPeopleCommands(this);
    programs = new LeakProgramCommands(this);
  }

  int step() {
    return step;
  }

  boolean isInPast() {
    return step <= past.size();
  }

  /** Makes this a history in which accounts are limited. */
  LeakRun withLimits() {
    limits = Optional.of(new LeakLimitCommands(this, rooms));
    return this;
  }

  /** Makes this a history in which a group is paged. */
  LeakRun withPaging() {
    pages = Optional.of(new LeakPageCommands(this, messages));
    return this;
  }

  boolean hasLimits() {
    return limits.isPresent();
  }

  LeakDice dice() {
    return dice;
  }

  /** Returns whether search must find every message. */
  boolean isIndexed() {
    return indexedAt == node.index();
  }

  void happened(String what) {
    findings.happened("%3d %s".formatted(step, what));
  }

  void checkResponse(
      String exit, Way way, String reader, String request, Answer reply, Collection<Text> owed) {
    String answer = reply.status() + " " + reply.body() + " " + reply.headers();
    if (reply.status() == 500) {
      findings.add(exit + " fails", reader + " " + request + ": " + answer);
    }
    findings.check(exit, way, reader, request, answer, owed);
  }

  private void begin(int next) {
    step = next;
    dice = new LeakDice(seed, next);
  }

  /**
   * @param skipped steps to leave out
   */
  void play(Set<Integer> skipped) throws Exception {
    open();
    Map<String, Action> all = actions();
    List<Action> actions =
        all.values().stream()
            .filter(action -> dice.percent(50) || !action.isOptional())
            .flatMap(action -> Collections.nCopies(action.weight(), action).stream())
            .toList();
    past = hasLimits() ? LeakPast.planWithLimits(dice) : LeakPast.plan(dice);
    pages.ifPresent(any -> past = LeakPageCommands.within(past));
    var streams = new LeakStreams(this);
    for (int next = 1; next <= STEPS; next++) {
      if (!skipped.contains(next)) {
        begin(next);
        Action any = actions.get(dice.below(actions.size()));
        (isInPast() ? all.get(past.get(next - 1)) : any).run().run();
        model.noteReaders();
        streams.check(new LeakDice(seed, -next));
        lookForLostTexts(streams);
      }
    }
    begin(STEPS + 1);
    limits.ifPresent(LeakLimitCommands::finish);
    readTexts(2);
    reads.readTheRest(READERS);
    for (String moderator : List.of(OWNER, "mona")) {
      LeakReads.OF_MODERATORS.forEach(route -> reads.read(route, moderator));
    }
    finishDeliveries();
    restart();
    awaitIndex();
    readTexts(1);
    PEOPLE.forEach(reader -> reads.read("/v1/search", reader));
    while (!receivers.linesWithMarkers.isEmpty()) {
      findings.add("the log shows a text", receivers.linesWithMarkers.remove());
    }
  }

  /** Somebody who has lost texts in this step tries to get one of them again. */
  private void lookForLostTexts(LeakStreams streams) {
    Map<String, Text> lost = new LinkedHashMap<>();
    for (String reader : PEOPLE) {
      dice.any(
              readable.getOrDefault(reader, List.of()).stream()
                  .filter(text -> !model.reads(reader, text)))
          .ifPresent(text -> lost.put(reader, text));
      readable.put(
          reader, model.texts.values().stream().filter(text -> model.reads(reader, text)).toList());
    }
    dice.any(lost.keySet().stream())
        .ifPresent(
            reader -> {
              Text text = lost.get(reader);
              // Edits are frequent, and reading takes most of the time.
              if (!text.isReplaced() && text.kind != LeakModel.Kind.TOPIC || dice.percent(25)) {
                streams.replay(reader);
                reads.lookFor(reader, text);
              }
            });
  }

  /** Plays a fixed history in which every route has something to show, and calls them all. */
  void callEveryRoute() throws Exception {
    open();
    begin(1);
    Place busy = model.places.get(1);
    messages.post(OWNER, busy, "", true);
    begin(2);
    messages.post(OWNER, messages.conversation(Stream.of(OWNER, "ann")), "", true);
    model.noteReaders();
    for (String reader : List.of(OWNER, ADMINISTRATOR)) {
      reads.readTexts(reader);
      reads.readTheRest(List.of(reader));
    }
  }

  /** The model isn't told of the edit, so its marker must not reach the webhook. */
  void editWhileWebhookWaits() throws Exception {
    open();
    Place busy = model.places.get(1);
    String room = busy.path("ann");
    programs.addOutgoingHook(busy, "mona");
    assertThat(messages.send("ann", "PUT", room + "/messages/m", "{'text':'!go'}")).isTrue();
    assertThat(deliveries.isProgramAwaited()).isTrue();
    assertThat(messages.send("ann", "PATCH", room, "{'private':true}")).isTrue();
    String edit = "{'text':'!go %s'}".formatted(messages.marker('e'));
    assertThat(messages.send("ann", "PATCH", room + "/messages/m", edit)).isTrue();
    deliveries.deliver();
  }

  private void open() throws Exception {
    begin(0);
    LeakModel.ACCOUNTS.forEach(node::register);
    model.roles.put(OWNER, "owner");
    limits.ifPresent(LeakLimitCommands::open);
    people.setRole("mona", "moderator");
    people.setRole("robo", "bot");
    pages.ifPresent(LeakPageCommands::open);
    rooms.addRoom("general", "general", OWNER, false);
    rooms.create(LeakCommands.BUSY_ROOM, LeakCommands.BUSY_ROOM, "ann", false);
    rooms.create(LeakTraces.SECRET_ROOM, LeakTraces.SECRET_ROOM, "bob", true);
    rooms.addMember(model.places.getLast(), "bob", dice.of("eve", "mona", OWNER));
    LeakModel.ACCOUNTS.forEach(people::setQuietHours);
    LeakModel.ACCOUNTS.stream().filter(name -> !"robo".equals(name)).forEach(node::setAddress);
    for (String person : List.of(dice.of("mona", "ann"), dice.of("bob", "eve"))) {
      deliveries.subscribe(person);
    }
    if (pages.isPresent()) {
      deliveries.subscribeAndExpire(List.of("mona", "ann", "bob", "eve", OWNER));
    }
  }

  private Map<String, Action> actions() {
    List<Action> all = new ArrayList<>();
    Stream.of(messages, rooms, people, programs).forEach(some -> all.addAll(some.actions()));
    limits.ifPresent(some -> all.addAll(some.actions()));
    if (pages.isPresent()) {
      all.addAll(pages.get().actions());
      all.removeIf(action -> LeakPageCommands.LEFT_OUT.contains(action.name()));
    }
    all.add(new Action("read", 3, false, () -> readTexts(1)));
    all.add(new Action("deliver", 4, false, deliveries::deliver));
    all.add(new Action("restart", 1, true, this::restart));
    Map<String, Action> byName = new LinkedHashMap<>();
    all.forEach(action -> byName.put(action.name(), action));
    return byName;
  }

  /** Prefers readers from whom an existing text of the busy room is hidden. */
  private void readTexts(int readers) {
    List<String> left = new ArrayList<>(READERS);
    for (int i = 0; i < readers; i++) {
      boolean prefers = dice.percent(60);
      String reader =
          dice.any(left.stream().filter(one -> prefers && isOutsider(one))).orElse(dice.of(left));
      left.remove(reader);
      reads.readTexts(reader);
    }
  }

  private boolean isOutsider(String reader) {
    return model.isLetIn(reader)
        && model
            .messagesOf(model.places.get(1))
            .anyMatch(message -> message.exists() && !model.reads(reader, message.text()));
  }

  private void finishDeliveries() throws Exception {
    Place general = model.places.getFirst();
    node.register(NEWCOMER);
    deliveries.subscribe(NEWCOMER);
    programs.addOutgoingHook(general, OWNER);
    String marker = messages.marker('m');
    String id = messages.id("m");
    messages.send(
        OWNER,
        "PUT",
        general.path(OWNER) + "/messages/" + id,
        "{'text':'%s %s @%s'}".formatted(LeakDeliveries.WORD, marker, NEWCOMER),
        reply -> messages.addMessage(id, general, OWNER, marker, node.now()));
    model.noteReaders();
    deliveries.finish(NEWCOMER, model.texts.get(marker));
  }

  private void restart() {
    happened("the node restarts");
    try {
      node.restart();
    } catch (Exception e) {
      throw new AssertionError("the node doesn't start", e);
    }
  }

  /** Only a node that has just started updates its search index without a pause. */
  private void awaitIndex() {
    node.fixture().awaitIndexed();
    indexedAt = node.index();
  }
}
