package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.accounts.TwoFactor;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.common.Survey;
import dchat.client.api.common.VerificationStatus;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.rooms.Level;
import dchat.client.api.rooms.QuietHours;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.Unread;
import dchat.client.api.rooms.UnreadSet;
import dchat.client.tui.input.Form;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mentionable;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Settings;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.StoredDraft;
import dchat.client.tui.model.Ui;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.text.Frame;
import dchat.client.tui.text.Theme;
import dchat.client.tui.view.View;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A client without a terminal or cluster. The test sends messages and sets the clock. */
public final class TestClient {
  public static final Instant START = Instant.parse("2026-11-20T14:00:00Z");

  public final View view = new View(ZoneOffset.UTC);
  final List<Cmd> commands = new ArrayList<>();
  boolean drawsAtOnce = true;
  private Update update;
  private int ids;
  private long index;
  public Model model;

  public TestClient(Optional<String> me, int columns, int rows) {
    this(me, columns, rows, "");
  }

  /**
   * @param suffix ends the ids of commands
   */
  TestClient(Optional<String> me, int columns, int rows, String suffix) {
    this.update = new Update(view, () -> "id-" + ++ids + suffix, true);
    this.model = start(me, Optional.empty(), columns, rows, START);
    // Most tests are about a user who watches a terminal with focus reports.
    send(new Msg.Focused(true));
  }

  /** Runs the client as in a pipe. */
  void unwatched() {
    update = Update.plain(view, () -> "id-" + ++ids, false, false, false);
    restart();
  }

  void showRecoveryCodes() {
    model =
        model.mode(
            new Mode.Asking(
                new Form.SaveCodes(new TwoFactor.RecoveryCodes(List.of("code")), false),
                Secret.EMPTY));
  }

  /** Restarts the client for the same user, without the outbox that was in memory. */
  TestClient restart() {
    Ui.Size size = model.ui().size();
    model =
        start(model.me(), model.identity().signedIn(), size.columns(), size.rows(), model.now());
    return this;
  }

  private static Model start(
      Optional<String> me, Optional<Session> session, int columns, int rows, Instant now) {
    Settings settings = new Settings(Theme.DARK, Settings.Ringing.MENTIONS);
    return Model.start(me, session, Optional.empty(), settings, List.of(), columns, rows, now);
  }

  /** Returns ann's client, connected to a cluster that has these rooms besides general. */
  public static TestClient live(int columns, int rows, String... rooms) {
    TestClient client = new TestClient(Optional.of("ann"), columns, rows);
    client.connect(rooms);
    return client;
  }

  public TestClient connect(String... rooms) {
    List<Room> all = new ArrayList<>(List.of(new Room(Room.GENERAL, START)));
    for (String room : rooms) {
      all.add(new Room(room, START));
    }
    stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9000")));
    stream(new StreamEvent.Snapshot(index, all, List.of()));
    return heartbeat(Optional.of("node1"));
  }

  /** Signs the user in with this session. */
  public TestClient signedIn(Session session) {
    return send(new Msg.SignInEnded(session.name(), Secret.EMPTY, new Outcome.Done<>(session)));
  }

  /** Receives a direct message of somebody. */
  public TestClient sentDirect(String from, String text) {
    return happened(ChatEvent.Type.CHAT, from, "@" + from, text, "dm-" + (index + 2));
  }

  /** Receives a snapshot with unread counts. */
  public TestClient snapshot(Map<String, Integer> unread, String... rooms) {
    List<Room> all = new ArrayList<>(List.of(new Room(Room.GENERAL, START)));
    List.of(rooms).forEach(room -> all.add(new Room(room, START)));
    Map<ConversationId, Integer> counts = new HashMap<>();
    all.forEach(room -> counts.put(ConversationId.room(room.name()), 0));
    unread.forEach((key, count) -> counts.put(ConversationId.parse(key), count));
    return stream(
        new StreamEvent.Snapshot(index, all, List.of(), Optional.of(unread(index, counts))));
  }

  /** Returns a report in which the latest indexes are unread. */
  static Unread unread(long cursor, Map<ConversationId, Integer> counts) {
    Map<ConversationId, Unread.Entry> entries = new HashMap<>();
    counts.forEach(
        (id, count) ->
            entries.put(
                id,
                new Unread.Entry(
                    UnreadSet.EMPTY.messages(
                        LongStream.rangeClosed(cursor - count + 1, cursor).boxed()),
                    0,
                    Optional.of(Level.usual(id)),
                    false,
                    true,
                    0,
                    OptionalLong.empty())));
    return report(cursor, entries);
  }

  /** Returns the answer of a node without threads. */
  static Unread report(long cursor, Map<ConversationId, Unread.Entry> entries) {
    return new Unread(
        cursor, entries, Optional.empty(), QuietHours.NONE, List.of(), OptionalLong.empty());
  }

  public TestClient heartbeat(Optional<String> leader) {
    return stream(new StreamEvent.Heartbeat("node0", leader, 7, index, index, false));
  }

  public TestClient send(Msg msg) {
    Step step = update.apply(model, msg);
    model = step.model();
    commands.addAll(step.commands());
    return drawsAtOnce && Update.awaitsFrame(model) ? send(new Msg.Drawn()) : this;
  }

  public TestClient stream(StreamEvent event) {
    return send(new Msg.Streamed(event));
  }

  public TestClient pass(Duration time) {
    return send(new Msg.Tick(model.now().plus(time)));
  }

  public TestClient press(Key.Name name) {
    return send(new Msg.Pressed(Key.of(name)));
  }

  public TestClient press(Key key) {
    return send(new Msg.Pressed(key));
  }

  public TestClient type(String text) {
    return send(new Msg.Pressed(Key.ofChar(text)));
  }

  public TestClient enter(String text) {
    return type(text).press(Key.Name.ENTER);
  }

  public TestClient said(String user, String room, String text) {
    return happened(ChatEvent.Type.CHAT, user, room, text, "of-" + user + index);
  }

  /** Receives a message from a guest. */
  public TestClient guestSaid(String user, String room, String text) {
    return happened(
        ChatEvent.Type.CHAT, user, room, text, "of-" + user + index, ChatEvent.Standing.GUEST);
  }

  public TestClient happened(
      ChatEvent.Type type, String user, String room, String text, String id) {
    return happened(type, user, room, text, id, ChatEvent.Standing.MEMBER);
  }

  private TestClient happened(
      ChatEvent.Type type,
      String user,
      String room,
      String text,
      String id,
      ChatEvent.Standing standing) {
    index += 2;
    return stream(
        new StreamEvent.Happened(
            new ChatEvent(
                index,
                type,
                user,
                text,
                ConversationId.parse(room),
                id,
                model.now(),
                standing,
                MessageDetails.NONE)));
  }

  public TestClient answered(String id, Outcome<Reply> outcome) {
    return send(new Msg.Answered(id, outcome));
  }

  /** Receives a cluster status in which {@code reachable} of three members are up. */
  public TestClient polled(Optional<String> leader, int reachable) {
    return send(poll(leader, reachable));
  }

  Msg poll(Optional<String> leader, int reachable) {
    List<ClusterStatus.Member> members =
        IntStream.range(0, 3)
            .mapToObj(
                i ->
                    new ClusterStatus.Member(
                        "node" + i,
                        "voter",
                        "127.0.0.1:1000" + i,
                        Optional.of(URI.create("http://127.0.0.1:900" + i)),
                        Optional.empty(),
                        leader.equals(Optional.of("node" + i)),
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        Optional.of(i < reachable),
                        Optional.of(i < reachable ? "up" : "unreachable")))
            .toList();
    ClusterStatus status =
        new ClusterStatus(
            "node0",
            "follower",
            leader,
            7,
            index,
            index,
            index,
            OptionalLong.empty(),
            Optional.empty(),
            members,
            List.of(),
            VerificationStatus.NONE,
            Optional.empty());
    URI from = URI.create("http://127.0.0.1:9000");
    return new Msg.Polled(
        new Survey(List.of(new Survey.Reply(from, status, Duration.ofMillis(18)))));
  }

  /** Returns the ids of the commands that were sent, in order. */
  List<String> sent() {
    return commands.stream()
        .filter(Cmd.Send.class::isInstance)
        .map(c -> ((Cmd.Send) c).command().id())
        .toList();
  }

  /** Returns the screen as text. */
  public String screen() {
    Frame frame = view.draw(model);
    StringBuilder text = new StringBuilder();
    for (int row = 0; row < frame.rows(); row++) {
      text.append(frame.row(row)).append('\n');
    }
    return text.toString();
  }

  String statusLine() {
    Frame frame = view.draw(model);
    return frame.row(frame.rows() - 2);
  }

  /** Returns the texts of all lines in the room, including the client's own notes. */
  List<String> texts(String room) {
    return model.chat().room(ConversationId.parse(room)).main().lines().stream()
        .map(Line::text)
        .toList();
  }

  /** Returns the last line of the open room. */
  String lastNote() {
    return model.chat().currentRoom().main().lines().getLast().text();
  }

  /** Returns the key of the open conversation. */
  String current() {
    return model.chat().current().key();
  }

  /** Receives the change of a room. An empty former name means that it isn't renamed. */
  TestClient roomChanged(String room, String former, Map<String, Boolean> flags) {
    index += 2;
    return stream(
        new StreamEvent.Happened(
            new ChatEvent(
                index,
                ChatEvent.Type.ROOM_CHANGE,
                "bob",
                former,
                ConversationId.room(room),
                "room " + index,
                model.now(),
                ChatEvent.Standing.MEMBER,
                MessageDetails.NONE.flagged(flags))));
  }

  /** Receives a snapshot with these rooms besides general. */
  TestClient snapshotOf(Room... rooms) {
    List<Room> all = new ArrayList<>(List.of(rooms));
    all.add(new Room(Room.GENERAL, START));
    return stream(new StreamEvent.Snapshot(index, all, List.of()));
  }

  /** Returns the commands of one kind that were requested. */
  <T extends Cmd> List<T> requested(Class<T> kind) {
    return commands.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Returns the calls that the reader has asked for. */
  List<Call<?>> actions() {
    return requests(Request.Action.class).stream()
        .<Call<?>>map(action -> ((Request.Action<?>) action).call())
        .toList();
  }

  /** Answers the last request for display names, statuses and groups. */
  public TestClient people(DisplayNames names, Mentionable mentionable) {
    return answer(
        new Request.People(), new Outcome.Done<>(new Request.People.Answer(names, mentionable)));
  }

  public TestClient people(DisplayNames names) {
    return people(names, new Mentionable(Map.of(), Optional.empty()));
  }

  /** Answers the lookup before an addition: only these people are limited. */
  TestClient externals(String... names) {
    var people =
        Stream.of(names)
            .map(
                name ->
                    new ProfileCalls.Person(
                        name, Optional.empty(), false, true, List.of(), List.of()));
    return reply(
        query(new Request.Action<>(ProfileCalls.people())),
        new ProfileCalls.People(people.toList()));
  }

  /** Answers the last lookup of a room. */
  TestClient found(Outcome<Room> outcome) {
    return answerLast(Request.OneRoom.class, outcome);
  }

  /** Returns the requests of all queries, in order. */
  List<Request<?>> requests() {
    return requests(commands);
  }

  static List<Request<?>> requests(List<Cmd> commands) {
    return commands.stream()
        .<Request<?>>flatMap(
            command ->
                command instanceof Cmd.Query<?> query ? Stream.of(query.request()) : Stream.empty())
        .toList();
  }

  public <R extends Request<?>> List<R> requests(Class<R> kind) {
    return requests().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Returns the last query with this request. */
  @SuppressWarnings("unchecked")
  <T> Cmd.Query<T> query(Request<T> request) {
    assertThat(requests()).contains(request);
    return (Cmd.Query<T>)
        commands.reversed().stream()
            .filter(
                command -> command instanceof Cmd.Query<?> query && query.request().equals(request))
            .findFirst()
            .orElseThrow();
  }

  /** Answers the last query with this request. */
  public <T> TestClient answer(Request<T> request, Outcome<T> outcome) {
    return send(query(request).replied(outcome));
  }

  /** Answers the last query of one kind. */
  public <T, R extends Request<T>> TestClient answerLast(Class<R> kind, Outcome<T> outcome) {
    return answer(requests(kind).getLast(), outcome);
  }

  /** Answers a query with a value of the type that its request has. */
  TestClient reply(Cmd.Query<?> query, Object value) {
    return replyWith(query, new Outcome.Done<>(value));
  }

  @SuppressWarnings("unchecked")
  <T> TestClient replyWith(Cmd.Query<T> query, Outcome<?> outcome) {
    return send(query.replied((Outcome<T>) outcome));
  }

  /** Loads what an earlier version has stored: only the texts of drafts. */
  TestClient recalled(List<Pending> lines, Map<String, String> texts) {
    Map<String, StoredDraft> drafts = new HashMap<>();
    texts.forEach(
        (key, text) ->
            drafts.put(key, new StoredDraft(text, Optional.empty(), OptionalLong.empty())));
    return send(new Msg.Recalled(lines, List.of(), true, drafts, Map.of(), List.of()));
  }

  /** Returns the texts of the drafts that would be stored, by place. */
  Map<String, String> drafts() {
    Map<String, String> texts = new HashMap<>();
    model
        .unfinished()
        .get(model.me().orElseThrow())
        .forEach((key, draft) -> texts.put(key, draft.text()));
    return texts;
  }

  List<String> listed() {
    return model.listing().ids().stream().map(ConversationId::key).toList();
  }
}
