package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.Progress;
import dchat.client.api.Session;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.Room;
import dchat.client.api.threads.ThreadPage;
import dchat.client.api.threads.ThreadRef;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.api.threads.ThreadSummary;
import dchat.client.api.threads.Threading;
import dchat.client.fake.Examples;
import dchat.client.tui.files.OutboxJson;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.outbox.Outbox;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.text.Frame;
import dchat.client.unicode.Sanitizer;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random events in random order never cause an exception or lose or duplicate a message. */
class UpdatePropertyTest {
  private static final int RUNS = 300;
  private static final int QUICK_RUNS = 20;
  private static final int STEPS = 250;
  private static final int PAGE = 3;
  private static final URI NODE = URI.create("http://127.0.0.1:9000");

  private static final Session SESSION = new Session("ann", "token");

  /** An entry of the cluster's log. */
  private record Entry(long index, Command command, ChatEvent event) {}

  /** A cluster that commits each id once and answers at random, or not at all. */
  private static final class RandomCluster {
    final Random random;
    final TestClient c;
    final Map<String, Entry> committed = new LinkedHashMap<>();
    final List<Entry> log = new ArrayList<>();
    final List<Command> inFlight = new ArrayList<>();
    final Set<String> rooms = new HashSet<>(Set.of("general", "ops"));
    int streamed;
    int seenCommands;

    RandomCluster(long seed) {
      random = new Random(seed);
      c = new TestClient(Optional.of("ann"), 20 + random.nextInt(120), 3 + random.nextInt(50));
      c.connect("ops");
      if (seed % 2 == 0) {
        c.signedIn(SESSION);
      }
    }

    Entry commit(Command command) {
      return committed.computeIfAbsent(
          command.id(),
          id -> {
            long index = 10 + log.size();
            Entry entry = new Entry(index, command, event(index, command));
            log.add(entry);
            return entry;
          });
    }

    private ChatEvent event(long index, Command command) {
      return switch (command) {
        case Command.Say say when say.thread().isPresent() -> reply(index, say);
        case Command.Say say ->
            event(index, ChatEvent.Type.CHAT, say, say.conversation(), say.id(), say.text());
        case Command.AddRoom add ->
            event(index, ChatEvent.Type.ROOM_ADD, add, add.conversation(), add.id(), "");
        case Command.Change change -> changed(index, change);
      };
    }

    private ChatEvent reply(long index, Command.Say say) {
      ThreadRef thread = say.thread().orElseThrow();
      var summary =
          new ThreadSummary(1, index, Optional.empty(), List.of(), Optional.empty(), index);
      var root =
          new ThreadRoot(thread.id(), committed.get(thread.id()).index(), "bob", "root", summary);
      return new ChatEvent(
          index,
          ChatEvent.Type.CHAT,
          say.user(),
          say.text(),
          say.conversation(),
          say.id(),
          c.model.now(),
          ChatEvent.Standing.GUEST,
          MessageDetails.NONE
              .in(Threading.replyTo(root))
              .flagged(Map.of(MessageDetails.ALSO_IN_ROOM, thread.alsoInRoom())));
    }

    private static ChatEvent stub(ChatEvent e) {
      return new ChatEvent(
          e.index(),
          e.type(),
          e.user(),
          "",
          e.conversation(),
          e.id(),
          e.at(),
          e.standing(),
          e.details());
    }

    private ChatEvent changed(long index, Command.Change change) {
      ConversationId talk = change.conversation();
      if (change.deletesRoom() || change.path().endsWith("/topic")) {
        var type = change.deletesRoom() ? ChatEvent.Type.ROOM_DELETE : ChatEvent.Type.ROOM_TOPIC;
        return event(
            index, type, change, talk, change.id(), change.body().getOrDefault("topic", ""));
      }
      String[] path = change.path().split("/");
      String text = change.body().getOrDefault("text", path[path.length - 1]);
      var type =
          switch (change.method()) {
            case "PATCH" -> ChatEvent.Type.MESSAGE_EDIT;
            case "PUT" -> ChatEvent.Type.REACTION_ADD;
            default ->
                path.length > 6 ? ChatEvent.Type.REACTION_DELETE : ChatEvent.Type.MESSAGE_DELETE;
          };
      return event(index, type, change, talk, path[5], text);
    }

    private ChatEvent event(
        long index,
        ChatEvent.Type type,
        Command command,
        ConversationId talk,
        String id,
        String text) {
      return new ChatEvent(index, type, command.user(), text, talk, id, c.model.now());
    }

    /** Returns the events of rooms, with deleted messages as stubs. */
    List<ChatEvent> chatLog() {
      Set<String> gone = deletedIds();
      return log.stream()
          .map(Entry::event)
          .filter(e -> !e.conversation().isDirect())
          .map(e -> e.type() == ChatEvent.Type.CHAT && gone.contains(e.id()) ? stub(e) : e)
          .toList();
    }

    /** Returns the lines of a conversation, or the root and the replies of a thread. */
    List<ChatEvent> log(Place place) {
      return log(place.conversation()).stream()
          .filter(
              e ->
                  place.shows(e)
                      || e.type() == ChatEvent.Type.CHAT
                          && place.thread().equals(Optional.of(e.id())))
          .toList();
    }

    /** Returns the events of a conversation. */
    List<ChatEvent> log(ConversationId talk) {
      Set<String> gone = deletedIds();
      return talk.isDirect()
          ? log.stream()
              .map(Entry::event)
              .filter(e -> e.type() == ChatEvent.Type.CHAT && e.conversation().equals(talk))
              .filter(e -> !gone.contains(e.id()))
              .toList()
          : chatLog().stream()
              .filter(e -> e.conversation().equals(talk))
              .filter(e -> e.type() == ChatEvent.Type.MESSAGE_DELETE || !e.type().changesMessage())
              .toList();
    }

    private Set<String> deletedIds() {
      return log.stream()
          .map(Entry::event)
          .filter(e -> e.type() == ChatEvent.Type.MESSAGE_DELETE)
          .map(ChatEvent::id)
          .collect(Collectors.toSet());
    }

    /** Handles the commands that the client has issued since the last call. */
    void collect() {
      for (Cmd cmd : List.copyOf(c.commands.subList(seenCommands, c.commands.size()))) {
        if (cmd instanceof Cmd.Send(Command command)) {
          assertThat(inFlight)
              .as("only one command in flight in each conversation, except for committed ones")
              .allMatch(
                  f ->
                      committed.containsKey(f.id())
                          || !f.conversation().equals(command.conversation()));
          assertThat(c.model.outbox().find(command.id()).map(Pending::isRejected))
              .as("a rejected command is sent only after a retry")
              .isNotEqualTo(Optional.of(true));
          inFlight.add(command);
        }
      }
      List<Cmd> asked = List.copyOf(c.commands.subList(seenCommands, c.commands.size()));
      seenCommands = c.commands.size();
      asked.forEach(this::answer);
    }

    /** Answers everything that isn't a chat command immediately, with random success. */
    private void answer(Cmd cmd) {
      switch (cmd) {
        case Cmd.SignIn in -> c.send(new Msg.SignInEnded("ann", in.password(), signInOutcome()));
        case Cmd.GetPart(ConversationId talk, Part part) ->
            c.send(
                new Msg.PartCame(
                    talk,
                    part,
                    random.nextInt(4) == 0
                        ? new Outcome.Unavailable<>("no node")
                        : page(log(Place.of(talk)), part)));
        case Cmd.GetReplies(Place thread, Part part) ->
            c.send(
                new Msg.RepliesCame(
                    thread,
                    part,
                    random.nextInt(4) == 0
                        ? new Outcome.Unavailable<>("no node")
                        : replies(thread, part)));
        case Cmd.MarkRead(Place talk, long index) ->
            c.send(new Msg.Marked(talk, index, random.nextBoolean()));
        // For another user, the stream begins with a new snapshot.
        case Cmd.Use use -> snapshot();
        default -> {}
      }
    }

    private Outcome<ThreadPage> replies(Place thread, Part part) {
      List<ChatEvent> all = log(thread);
      return all.isEmpty() || all.getFirst().root().isPresent()
          ? new Outcome.Rejected<>("unknown-thread", "no such thread")
          : page(all.subList(1, all.size()), part)
              .map(page -> new ThreadPage(all.getFirst(), page, random.nextInt(10 + log.size())));
    }

    /** Bob replies in the open thread, or in the reader's last one. */
    private void replyInThread() {
      c.model
          .chat()
          .panes()
          .thread()
          .map(Pane::place)
          .or(
              () ->
                  log.reversed().stream()
                      .map(entry -> Place.of(entry.event()))
                      .filter(Place::isThread)
                      .findFirst())
          .ifPresent(
              place ->
                  commit(
                      new Command.Say("reply-" + log.size(), "bob", place.conversation(), "hi @ann")
                          .in(
                              place
                                  .thread()
                                  .map(root -> new ThreadRef(root, random.nextInt(4) == 0)))));
    }

    private Outcome<MessagePage> page(List<ChatEvent> all, Part part) {
      long index =
          switch (part) {
            case Part.Before(long before) -> before;
            case Part.After(long after) -> after + 1;
            case Part.Around(long around) -> around;
            default -> Long.MAX_VALUE;
          };
      int at = (int) all.stream().filter(e -> e.index() < index).count();
      int from = part instanceof Part.After ? at : Math.max(0, at - PAGE);
      boolean forwards = part instanceof Part.After || part instanceof Part.Around;
      int to = forwards ? Math.min(all.size(), at + PAGE) : at;
      return new Outcome.Done<>(new MessagePage(all.subList(from, to), from > 0, to < all.size()));
    }

    private Outcome<Session> signInOutcome() {
      return switch (random.nextInt(4)) {
        case 0 -> new Outcome.Rejected<>(Accounts.SIGNED_IN_ELSEWHERE, "");
        case 1 -> new Outcome.Rejected<>("bad-credentials", "no");
        case 2 -> new Outcome.Unavailable<>("no leader");
        default -> new Outcome.Done<>(SESSION);
      };
    }

    void step() {
      boolean locked = !c.model.identity().maySend();
      int before = c.sent().size();
      act();
      if (locked && !c.model.identity().maySend()) {
        assertThat(c.sent()).as("nothing is sent while the user can't post").hasSize(before);
      }
      collect();
    }

    private void act() {
      switch (random.nextInt(20)) {
        case 0, 1 -> c.press(randomKey());
        case 2 -> c.type(randomText());
        case 3 -> c.enter(randomText());
        case 4 -> c.enter(randomCommand());
        case 5 -> c.pass(Duration.ofMillis(random.nextInt(3000)));
        case 6 -> c.send(new Msg.Resized(random.nextInt(150), random.nextInt(60)));
        case 7 -> c.send(new Msg.Pasted(Sanitizer.text(randomText().repeat(random.nextInt(40)))));
        case 8, 9 -> answerOne();
        case 10, 11 -> streamOne();
        case 12 -> changeCluster();
        case 13 -> restart();
        case 14 -> session();
        case 16 -> c.press(Key.control('t'));
        case 17, 18 -> replyInThread();
        case 15 ->
            commit(
                new Command.Say(
                    "direct-" + log.size(), "bob", ConversationId.direct("bob"), "between us"));
        default ->
            commit(
                new Command.Say(
                    "other-" + log.size(),
                    "bob",
                    ConversationId.room(random.nextBoolean() ? "ops" : "general"),
                    "hi @ann"));
      }
    }

    /** Ends or starts a session, or moves a read marker on another device. */
    private void session() {
      switch (random.nextInt(6)) {
        case 0 ->
            c.stream(
                new StreamEvent.SessionOver(
                    c.model.identity().signedIn(), "session-superseded", "taken over"));
        case 1 -> c.stream(new StreamEvent.SessionOver(Optional.empty(), "sign-in-required", ""));
        case 2 ->
            c.stream(
                new StreamEvent.Read(
                    ConversationId.room("ops"),
                    random.nextInt(10 + log.size()),
                    random.nextBoolean()));
        case 3 ->
            c.stream(
                new StreamEvent.Read(
                    ConversationId.direct("bob"),
                    random.nextInt(10 + log.size()),
                    random.nextBoolean()));
        case 4 -> c.send(new Msg.NamesFound("ann", Cmd.Why.WELCOME, Optional.of(List.of("ann"))));
        default -> c.signedIn(SESSION);
      }
    }

    void answerOne() {
      if (inFlight.isEmpty()) {
        return;
      }
      Command command = inFlight.removeFirst();
      switch (random.nextInt(5)) {
        case 0 -> c.answered(command.id(), new Outcome.Unknown<>("timeout"));
        case 1 -> {
          commit(command);
          c.answered(command.id(), new Outcome.Unknown<>("timeout"));
        }
        case 2 -> c.answered(command.id(), new Outcome.Unavailable<>("none"));
        case 3 -> {
          if (committed.containsKey(command.id())) {
            c.answered(command.id(), Examples.committed(commit(command).index(), true));
          } else {
            String[] codes = {"no", "session-ended", "name-registered"};
            c.answered(
                command.id(), new Outcome.Rejected<>(codes[random.nextInt(codes.length)], "no"));
          }
        }
        default -> {
          boolean before = committed.containsKey(command.id());
          c.answered(command.id(), Examples.committed(commit(command).index(), before));
        }
      }
      if (c.model.outbox().find(command.id()).isPresent() && random.nextBoolean()) {
        c.send(
            new Msg.Waiting(
                command.id(), new Progress.Retrying("late", Duration.ZERO, random.nextBoolean())));
      }
    }

    void streamOne() {
      if (streamed < log.size()) {
        c.stream(new StreamEvent.Happened(log.get(streamed++).event()));
      }
    }

    void changeCluster() {
      switch (random.nextInt(7)) {
        case 0 -> c.heartbeat(Optional.empty());
        case 1 -> c.heartbeat(Optional.of("node2"));
        case 2 ->
            c.stream(
                new StreamEvent.Offline(
                    List.of(new StreamEvent.Failure(NODE, "refused")), Duration.ofSeconds(1)));
        case 3 -> c.stream(new StreamEvent.Live(NODE));
        case 4 -> c.stream(new StreamEvent.Connecting(NODE));
        case 5 -> c.polled(Optional.empty(), random.nextInt(4));
        default -> snapshot();
      }
    }

    /** Kills the client and restarts it with the outbox that was on disk. */
    void restart() {
      List<Pending> disk = c.model.outbox().kept();
      for (Command command : inFlight) {
        // A deletion isn't saved. It may have been committed or lost.
        if (random.nextBoolean()) {
          commit(command);
        }
      }
      inFlight.clear();
      OutboxJson read =
          OutboxJson.read(new OutboxJson(List.of(NODE), Optional.empty(), disk, Map.of()).write())
              .orElseThrow();
      assertThat(read.lines()).isEqualTo(disk);
      c.restart().send(new Msg.Recalled(read.lines(), List.of(), random.nextBoolean()));
      snapshot();
    }

    void snapshot() {
      streamed = log.size();
      Set<String> now = new HashSet<>(rooms);
      chatLog().forEach(e -> apply(now, e));
      long cursor = log.isEmpty() ? 0 : log.getLast().index();
      c.stream(
          new StreamEvent.Snapshot(
              cursor,
              now.stream().map(r -> new Room(r, TestClient.START)).toList(),
              now.stream()
                  .flatMap(room -> newest(log(ConversationId.parse(room))).stream())
                  .toList(),
              c.model.identity().signedIn().map(s -> TestClient.unread(cursor, unread()))));
    }

    private static List<ChatEvent> newest(List<ChatEvent> lines) {
      return lines.subList(Math.max(0, lines.size() - PAGE), lines.size());
    }

    private Map<ConversationId, Integer> unread() {
      Map<ConversationId, Integer> unread = new LinkedHashMap<>();
      unread.put(ConversationId.room("ops"), random.nextInt(5));
      unread.put(ConversationId.GENERAL, random.nextInt(5));
      if (!log(ConversationId.direct("bob")).isEmpty()) {
        unread.put(ConversationId.direct("bob"), random.nextInt(5));
      }
      return unread;
    }

    private static void apply(Set<String> rooms, ChatEvent event) {
      if (event.type() == ChatEvent.Type.ROOM_ADD) {
        rooms.add(event.conversation().name());
      } else if (event.type() == ChatEvent.Type.ROOM_DELETE
          && !event.conversation().equals(ConversationId.GENERAL)) {
        rooms.remove(event.conversation().name());
      }
    }

    private Key randomKey() {
      return switch (random.nextInt(4)) {
        case 0 -> Key.control((char) ('a' + random.nextInt(26)));
        case 1 -> Key.alt(String.valueOf((char) (' ' + random.nextInt(95))));
        default -> Key.of(Key.Name.values()[random.nextInt(Key.Name.values().length)]);
      };
    }

    private String randomText() {
      String[] texts = {
        "hello",
        "y",
        "x\u0301",
        "\ud83d\ude00\ud83c\udffd",
        "\u4f60\u597d",
        "a b c",
        " ",
        "+",
        "-",
        "@bob "
      };
      return texts[random.nextInt(texts.length)];
    }

    private String randomCommand() {
      String[] commands = {
        "/retry",
        "/edit",
        "/drop",
        "/drop all",
        "/join ops",
        "/1",
        "/create r1",
        "/delete-room r1",
        "/delete-room ops",
        "/who",
        "/rooms",
        "/help",
        "/cluster",
        "/search x",
        "/nonsense",
        "/dm bob",
        "/msg bob psst",
        "/me waves",
        "/topic about this",
        "/del",
        "/login",
        "/register",
        "/logout",
        "/passwd",
        "/unread",
        "/read",
        "/read all",
        "/more",
        "/next",
        "/mute",
        "/activity",
        "/thread",
        "/thread bob",
        "/threads",
        "/threads 1",
        "/also",
        "/close",
        "/users an",
        "/notify all",
        "/theme light",
        "/set",
        "/node node1",
        "//x",
        "/quit",
        "/name ann",
        "/room 99"
      };
      return commands[random.nextInt(commands.length)];
    }

    /** Ends all faults, so that commands in flight are answered and pending ones are sent. */
    void recover() {
      c.press(Key.Name.ESCAPE).press(Key.Name.ESCAPE).signedIn(SESSION).press(Key.control('t'));
      c.stream(new StreamEvent.Live(NODE)).heartbeat(Optional.of("node1"));
      collect();
      for (int i = 0; i < 1000 && (c.model.outbox().waiting() > 0 || !inFlight.isEmpty()); i++) {
        c.pass(Duration.ofSeconds(1));
        collect();
        if (!inFlight.isEmpty()) {
          Command command = inFlight.removeFirst();
          c.answered(command.id(), Examples.committed(commit(command).index(), false));
          collect();
        }
      }
      while (streamed < log.size()) {
        streamOne();
      }
    }
  }

  @Test
  void random_events_never_throw_and_every_message_is_posted_exactly_once() {
    run(0, QUICK_RUNS);
  }

  @Tag("thorough")
  @Test
  void the_same_holds_for_more_seeds() {
    run(QUICK_RUNS, RUNS);
  }

  private static void run(long firstSeed, long end) {
    for (long seed = firstSeed; seed < end; seed++) {
      RandomCluster cluster = new RandomCluster(seed);
      try {
        for (int i = 0; i < STEPS; i++) {
          cluster.step();
          if (i % 4 == seed % 4) {
            Frame frame = cluster.c.view.draw(cluster.c.model);
            assertThat(frame.cells()).allMatch(row -> row.size() == frame.columns());
          }
        }
        cluster.recover();
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
      check(cluster, seed);
    }
  }

  /** Nothing is missing or outdated between the first and the last message that are shown. */
  private static void checkUnbroken(RandomCluster cluster, Place place, long seed) {
    Conversation talk = cluster.c.model.chat().in(place);
    List<Line> shown = talk.lines().stream().filter(Line::isSaid).toList();
    long first = talk.loaded().older() && !shown.isEmpty() ? shown.getFirst().index() : 0;
    long last =
        talk.loaded().live() ? Long.MAX_VALUE : talk.loaded().last().map(Line::index).orElse(0L);
    boolean known = !talk.loaded().older() || !shown.isEmpty();
    List<String> said =
        cluster.log(place).stream()
            .filter(e -> e.type() == ChatEvent.Type.CHAT && known)
            .filter(e -> e.index() >= first && e.index() <= last)
            .map(e -> e.id() + e.text())
            .toList();
    assertThat(shown.stream().map(line -> line.id() + line.text()))
        .as("seed %d: an unbroken part of %s", seed, place)
        .containsExactlyElementsOf(said);
  }

  private static void check(RandomCluster cluster, long seed) {
    Outbox outbox = cluster.c.model.outbox();
    assertThat(outbox.waiting()).as("seed %d: still waiting", seed).isZero();
    Chat chat = cluster.c.model.chat();
    for (ConversationId room : chat.ids()) {
      List<Long> indexes =
          chat.room(room).lines().stream().filter(l -> !l.isLocal()).map(Line::index).toList();
      assertThat(indexes).as("seed %d: #%s", seed, room).isSorted().doesNotHaveDuplicates();
    }
    for (ConversationId talk : List.of(ConversationId.GENERAL, ConversationId.direct("bob"))) {
      if (chat.has(talk)) {
        checkUnbroken(cluster, Place.of(talk), seed);
      }
    }
    chat.panes()
        .thread()
        .map(Pane::place)
        .filter(place -> chat.thread(place).orElseThrow().isCounted())
        .ifPresent(place -> checkUnbroken(cluster, place, seed));
    outbox.pending().forEach(p -> assertThat(cluster.committed).doesNotContainKey(p.id()));
  }
}
