package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.Level;
import dchat.client.api.threads.ThreadRef;
import dchat.client.tui.input.Form;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Ui;
import dchat.client.tui.outbox.Pending;
import dchat.client.unicode.Sanitizer;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The person at the keyboard during a {@link Simulation}. */
final class RandomUser {
  private static final List<Key> KEYS =
      List.of(
          Key.of(Key.Name.F2),
          Key.of(Key.Name.F3),
          Key.of(Key.Name.F4),
          Key.of(Key.Name.F4),
          Key.of(Key.Name.ENTER),
          Key.of(Key.Name.ESCAPE),
          Key.of(Key.Name.PAGE_UP),
          Key.of(Key.Name.PAGE_UP),
          Key.of(Key.Name.PAGE_DOWN),
          Key.of(Key.Name.WHEEL_UP),
          Key.of(Key.Name.HOME),
          Key.of(Key.Name.END),
          Key.control('n'),
          Key.control('t'),
          Key.alt("u"));

  private static final List<Ingredient> WEIGHTED =
      Stream.of(
              Collections.nCopies(6, Ingredient.KEYS),
              Collections.nCopies(4, Ingredient.WRITING),
              Collections.nCopies(4, Ingredient.PICKING),
              Collections.nCopies(3, Ingredient.COMMANDS),
              Collections.nCopies(2, Ingredient.UPLOADS),
              List.of(
                  Ingredient.LISTS,
                  Ingredient.REMINDERS,
                  Ingredient.RESIZING,
                  Ingredient.OTHER_DEVICE,
                  Ingredient.REJOINING,
                  Ingredient.ABSENCE,
                  Ingredient.COVERS,
                  Ingredient.SETTINGS,
                  Ingredient.REJECTIONS))
          .flatMap(List::stream)
          .toList();

  private static final List<String> WILD_TEXTS =
      List.of("hello", "y", "x\u0301", "😀🏽", "你好", "a b c", " ", "+", "-", "@bob ", "u", "e");

  private static final List<String> WILD_COMMANDS =
      List.of(
          ("/retry,/retry all,/edit,/drop,/drop all,/join ops,/1,/create r1,/delete-room"
               + " r1,/delete-room ops,/who,/rooms,/help,/cluster,/search x,/nonsense,/dm bob,/msg"
               + " bob psst,/me waves,/topic about"
               + " this,/del,/login,/register,/logout,/passwd,/unread,/read,/read"
               + " all,/more,/next,/mute,/activity,/thread,/thread bob,/threads,/threads"
               + " 1,/also,/close,/users an,/notify all,/theme light,/set,/node"
               + " node1,//x,/quit,/name ann,/room 99")
              .split(","));

  private final Simulation simulation;
  private final Random random;
  private final TestClient c;
  private int words;

  RandomUser(Simulation simulation) {
    this.simulation = simulation;
    random = simulation.random;
    c = simulation.c;
  }

  void act() {
    if (simulation.isWild && random.nextBoolean()) {
      actWildly();
      return;
    }
    if (isInList() && random.nextBoolean()) {
      useList();
      return;
    }
    List<Ingredient> choices = WEIGHTED.stream().filter(simulation::has).toList();
    switch (choices.isEmpty() ? Ingredient.KEYS : any(choices)) {
      case LISTS -> useList();
      case REMINDERS -> remind();
      case WRITING -> write();
      case UPLOADS -> upload();
      case COMMANDS -> command();
      case PICKING -> pick();
      case RESIZING ->
          simulation.send(new Msg.Resized(60 + random.nextInt(90), 12 + random.nextInt(20)));
      case OTHER_DEVICE -> readElsewhere();
      case ABSENCE -> {
        if (random.nextBoolean()) {
          simulation.focus(random.nextBoolean());
        } else {
          simulation.idle();
        }
      }
      case REJOINING -> simulation.colleague.postWhileReaderIsOut(simulation::fetchLatest);
      case COVERS -> cover();
      case SETTINGS -> changeSetting();
      case REJECTIONS -> tidyOutbox();
      default -> press(any(KEYS));
    }
  }

  /** Hides the messages for a while: behind the help or recovery codes, or in a tiny window. */
  private void cover() {
    leaveList();
    Ui.Size size = c.model.ui().size();
    switch (random.nextInt(3)) {
      case 0 -> press(Key.of(Key.Name.F1));
      case 1 -> simulation.send(new Msg.Resized(10, 3));
      default -> c.showRecoveryCodes();
    }
    simulation.idle();
    if (c.model.pane().mode() instanceof Mode.Asking(Form.SaveCodes _, var _)) {
      c.model = c.model.mode(new Mode.Typing());
    }
    simulation.send(new Msg.Resized(size.columns(), size.rows()));
    leaveList();
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  void press(Key key) {
    simulation.send(new Msg.Pressed(key));
  }

  void closeThread() {
    leaveList();
    press(Key.of(Key.Name.ESCAPE));
    press(Key.of(Key.Name.ESCAPE));
  }

  private void leaveList() {
    if (!(c.model.pane().mode() instanceof Mode.Typing)) {
      press(Key.of(Key.Name.ESCAPE));
    }
  }

  private void write() {
    for (int i = random.nextInt(4) == 0 ? 3 : 1; i > 0; i--) {
      type();
      if (random.nextInt(4) > 0) {
        post(c.model.pane().about().map(about -> about.line().id()));
      }
    }
  }

  private void upload() {
    leaveList();
    if (c.model.pane().editor().isEmpty()) {
      enter("/upload a.log -- u" + ++words + ".");
      write();
    }
    if (c.model.pane().editor().isEmpty() && random.nextInt(3) == 0) {
      simulation.overtaken.addAll(simulation.uploading);
      enter("/now");
    }
  }

  private void post(Optional<String> quoted) {
    Place place = c.model.chat().place();
    boolean toggles = place.isThread() && random.nextInt(3) == 0;
    boolean also = c.model.pane().alsoInRoom() ^ toggles;
    if (toggles) {
      press(Key.alt("s"));
    }
    String text = c.model.pane().editor().text();
    OptionalLong permanentId = c.model.chat().permanentId(place.conversation());
    if (submit(
        Key.of(Key.Name.ENTER),
        id ->
            new Command.Say(
                id,
                simulation.session.name(),
                place.conversation(),
                text,
                quoted,
                List.of(),
                place.thread().map(root -> new ThreadRef(root, also)),
                permanentId))) {
      assertThat(c.model.pane().draft().isEmpty() && !c.model.pane().alsoInRoom())
          .as("7: the next message starts afresh")
          .isTrue();
      simulation.count(Situation.QUOTED, quoted.isPresent());
      simulation.count(Situation.ALSO_IN_ROOM, also);
    }
  }

  /** Presses a key that adds a command to the outbox. Returns whether that could be checked. */
  private boolean submit(Key key, Function<String, Command> meant) {
    int waiting = c.model.outbox().pending().size();
    boolean isCertain = !simulation.isWild && c.model.chat().currentRoom().gone().isEmpty();
    press(key);
    if (isCertain) {
      assertThat(c.model.outbox().pending()).as("7: the command is queued").hasSize(waiting + 1);
      Command queued = c.model.outbox().pending().getLast().command();
      assertThat(queued)
          .as("7: the command is what the user meant")
          .isEqualTo(meant.apply(queued.id()));
    }
    return isCertain;
  }

  private void tidyOutbox() {
    List<Pending> pending = c.model.outbox().pending();
    if (pending.isEmpty() || !c.model.pane().draft().isEmpty()) {
      return;
    }
    leaveList();
    // /edit would move another draft to the history.
    boolean mayEdit =
        pending.stream()
            .allMatch(
                one ->
                    one.command() instanceof Command.Say say
                        && Place.of(say).equals(c.model.chat().place()));
    enter(any(List.of("/retry", "/retry all", "/drop", mayEdit ? "/edit" : "/retry")));
  }

  private void changeSetting() {
    ConversationId id = any(c.model.chat().ids());
    if (random.nextInt(5) == 0 && c.model.pane().draft().isEmpty()) {
      leaveList();
      enter("/set notify " + any(List.of("all", "all", "mentions", "mentions", "none")));
    } else if (id.isValid()) {
      simulation.cluster.change(
          simulation.session.name(),
          switch (random.nextInt(7)) {
            case 0 -> ProfileCalls.pause(c.model.now().plusSeconds(40));
            case 1 -> AttentionCalls.setStarred(id, random.nextBoolean());
            default -> AttentionCalls.setLevel(id, any(List.of(Level.values())));
          });
    }
  }

  private boolean isInList() {
    return c.model.pane().mode() instanceof Mode.Choosing;
  }

  /** Does one thing at a time, so that events and answers arrive while the list is open. */
  private void useList() {
    if (!isInList()) {
      boolean isEmpty = c.model.pane().editor().isEmpty();
      press(isEmpty && random.nextBoolean() ? Key.of(Key.Name.TAB) : Key.control('g'));
    }
    if (!isInList() && !(c.model.pane().mode() instanceof Mode.Browsing)) {
      // The key has gone to a question.
      return;
    }
    String name = any(c.model.chat().ids()).name();
    switch (random.nextInt(isInList() ? 8 : 3)) {
      case 0, 1 -> press(Key.ofChar(name.substring(0, 1 + random.nextInt(name.length()))));
      case 2 -> simulation.send(new Msg.Pasted(Invariants.FILTER));
      case 3 -> press(any(List.of(Key.control('u'), Key.of(Key.Name.BACKSPACE))));
      case 4 -> press(Key.of(Key.Name.DOWN));
      default -> press(Key.of(Key.Name.ENTER));
    }
  }

  void enter(String text) {
    press(Key.ofChar(text));
    press(Key.of(Key.Name.ENTER));
  }

  private void type() {
    if (isInList()) {
      enter(Invariants.FILTER);
    }
    if (isInList()) {
      press(Key.of(Key.Name.ESCAPE));
    }
    String word = "w" + ++words + ".";
    press(Key.ofChar(word));
    simulation.invariants.checkTyped(word);
  }

  private void command() {
    if (!c.model.pane().draft().isEmpty()) {
      return;
    }
    Colleague colleague = simulation.colleague;
    String room = any(colleague.roomNames);
    long index = colleague.indexes.isEmpty() ? 1 : any(colleague.indexes);
    String command =
        any(
            List.of(
                "/room " + room,
                "/room " + room,
                "/join " + room,
                "/dm " + colleague.name,
                "/open " + index,
                "/open " + index,
                "/thread " + index,
                "/activity 1",
                "/threads 1",
                "/create new" + ++words + colleague.name,
                "/leave",
                "/read"));
    boolean closesDirect =
        "/leave".equals(command)
            && c.model.chat().current().isDirect()
            && !c.model.chat().place().isThread();
    if ("/read".equals(command) || closesDirect) {
      simulation.reading.markedAsRead();
    }
    enter(command);
  }

  private void remind() {
    if (c.model.pane().draft().isEmpty() && c.model.pane().mode() instanceof Mode.Typing) {
      enter("/remind 20m");
    }
  }

  /** Selects one of the nearest messages that fit, or returns to the input. */
  Optional<Line> select(Predicate<Line> fits) {
    leaveList();
    press(Key.control('x'));
    for (int i = 0; i < 6 && c.model.pane().mode() instanceof Mode.Picking(long index); i++) {
      Optional<Line> chosen =
          c.model.chat().shown().lines().stream()
              .filter(line -> line.index() == index && !line.isTakenBack())
              .filter(fits)
              .findFirst();
      if (chosen.isPresent() && random.nextInt(3) > 0) {
        return chosen;
      }
      press(Key.of(Key.Name.UP));
    }
    leaveList();
    return Optional.empty();
  }

  private void pick() {
    String letter = any(List.of("r", "t", "t", "t", "1", "1", "e", "d"));
    select(line -> !"ed".contains(letter) || line.user().equals(simulation.session.name()))
        .ifPresent(line -> actOn(line, letter));
  }

  private void actOn(Line line, String letter) {
    String me = simulation.session.name();
    ConversationId here = c.model.chat().current();
    String draft = c.model.pane().editor().text();
    if ("1".equals(letter)) {
      String emoji = Mode.Picking.REACTIONS.getFirst();
      boolean adds = !line.details().reactions().getOrDefault(emoji, List.of()).contains(me);
      simulation.count(
          Situation.REACTED,
          submit(
              Key.ofChar(letter),
              id -> Command.Change.react(id, me, here, line.id(), emoji, adds)));
      return;
    }
    press(Key.ofChar(letter));
    if (simulation.isWild
        || c.model.chat().currentRoom().gone().isPresent()
        || "t".equals(letter)) {
      return;
    }
    if ("e".equals(letter) && random.nextInt(4) == 0) {
      press(Key.of(Key.Name.ESCAPE));
    } else if ("e".equals(letter)) {
      press(Key.ofChar("x"));
      simulation.count(
          Situation.EDITED,
          submit(
              Key.of(Key.Name.ENTER),
              id -> Command.Change.edit(id, me, here, line.id(), line.text() + "x")));
    } else if ("d".equals(letter)) {
      press(Key.ofChar("y"));
      simulation.count(
          Situation.DELETED,
          submit(Key.of(Key.Name.ENTER), id -> Command.Change.delete(id, me, here, line.id())));
    }
    assertThat(c.model.pane().editor().text()).as("5: the draft stays").isEqualTo(draft);
    if ("r".equals(letter) && random.nextBoolean()) {
      type();
      post(Optional.of(line.id()));
    }
  }

  /** Reads a conversation on another device. */
  private void readElsewhere() {
    long index = Math.max(0, c.model.chat().lastIndex() - random.nextInt(9));
    Place place = Place.of(any(c.model.chat().ids()));
    // A room that was replaced has a name that only this client knows.
    if (place.conversation().isValid()) {
      simulation.cluster.ask(0, new Request.Marker(place, index, OptionalLong.empty()));
    }
  }

  private void actWildly() {
    switch (random.nextInt(11)) {
      case 0 -> press(Key.control((char) ('a' + random.nextInt(26))));
      case 1 -> press(Key.alt(String.valueOf((char) (' ' + random.nextInt(95)))));
      case 2 -> press(Key.of(any(List.of(Key.Name.values()))));
      case 3 -> press(Key.ofChar(any(WILD_TEXTS)));
      case 4 -> enter(any(WILD_TEXTS));
      case 5 -> simulation.send(new Msg.Resized(random.nextInt(150), random.nextInt(60)));
      case 6 ->
          simulation.send(
              new Msg.Pasted(Sanitizer.text(any(WILD_TEXTS).repeat(random.nextInt(40)))));
      case 7 -> simulation.send(surprise());
      case 8 ->
          press(
              Key.mouse(
                  any(List.of(Key.Name.CLICK, Key.Name.WHEEL_UP)),
                  random.nextInt(90),
                  random.nextInt(12)));
      default -> enter(any(WILD_COMMANDS));
    }
  }

  /** Returns a change of the session or of the cluster. */
  private Msg surprise() {
    return switch (random.nextInt(7)) {
      case 0 ->
          new Msg.Streamed(
              new StreamEvent.SessionOver(
                  c.model.identity().signedIn(), "session-superseded", "taken over", false));
      case 1 ->
          new Msg.Streamed(
              new StreamEvent.SessionOver(Optional.empty(), "sign-in-required", "", false));
      case 2 -> FoundNames.welcome("ann").replied(new Outcome.Done<>(List.of("ann")));
      case 3 ->
          new Msg.Streamed(new StreamEvent.Heartbeat("node", Optional.empty(), 2, 0, 0, false));
      case 4 -> new Msg.Streamed(new StreamEvent.Connecting(URI.create("http://127.0.0.1:9000")));
      case 5 -> c.poll(Optional.empty(), random.nextInt(4));
      default -> signedIn();
    };
  }

  private Msg signedIn() {
    return new Msg.SignInEnded(
        simulation.session.name(), Secret.EMPTY, new Outcome.Done<>(simulation.session));
  }

  Outcome<Session> signInOutcome() {
    return switch (random.nextInt(4)) {
      case 0 -> new Outcome.Rejected<>(Accounts.SIGNED_IN_ELSEWHERE, "");
      case 1 -> new Outcome.Rejected<>("bad-credentials", "no");
      case 2 -> new Outcome.Unavailable<>("no leader");
      default -> new Outcome.Done<>(simulation.session);
    };
  }

  /** Closes any prompt and signs in, so that waiting messages can be sent. */
  void signInAgain() {
    press(Key.of(Key.Name.ESCAPE));
    press(Key.of(Key.Name.ESCAPE));
    simulation.send(signedIn());
    press(Key.control('t'));
  }
}
