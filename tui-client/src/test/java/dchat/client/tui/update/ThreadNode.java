package dchat.client.tui.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.Mentions;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.Unread;
import dchat.client.api.threads.ThreadPage;
import dchat.client.api.threads.ThreadRef;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.api.threads.ThreadSummary;
import dchat.client.api.threads.Threading;
import dchat.client.api.transport.Json;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Ann's client, and a node with threads in #general and #ops. It answers in {@link #settle}. */
final class ThreadNode {
  private static final int PAGE = 100;

  final TestClient c;
  final Map<String, Long> markers = new HashMap<>();
  final Map<String, Integer> mentions = new HashMap<>();
  final Set<String> followed = new HashSet<>();
  final Map<String, ThreadSummary.State> states = new HashMap<>();

  /** Whether the counts name the mentions. Real ones don't beyond the first 100. */
  boolean listsMentions;

  /** The replies whose mentions are unread although the marker is beyond them. */
  final Set<Long> olderMentions = new HashSet<>();

  /** Whether the answers with counts wait for {@link #releaseCounts}. */
  boolean delaysCounts;

  /** Whether the pages of conversations wait for {@link #releasePages}. */
  boolean delaysPages;

  private final List<Runnable> delayed = new ArrayList<>();
  private final List<Runnable> delayedPages = new ArrayList<>();
  private final List<Message> messages = new ArrayList<>();
  private final Set<String> deleted = new HashSet<>();
  private final Map<String, Long> versions = new HashMap<>();
  private long index = 1;
  private int answered;
  private boolean online;

  private record Message(long index, Command.Say say) {
    boolean isIn(String root) {
      return say.thread().filter(thread -> thread.id().equals(root)).isPresent();
    }
  }

  ThreadNode(int columns, int rows) {
    c = new TestClient(Optional.of("ann"), columns, rows);
    c.model = c.model.identity(new Identity.Member(new Session("ann", "token"), TestClient.START));
  }

  ThreadNode asGuest() {
    c.model = c.model.identity(new Identity.Guest());
    return this;
  }

  private boolean isMember() {
    return c.model.identity() instanceof Identity.Member;
  }

  /** Connects the client. The snapshot has the last ten messages, also replies. */
  ThreadNode connect() {
    online = true;
    c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9000")));
    c.stream(
        new StreamEvent.Snapshot(
            index,
            List.of(new Room("general", TestClient.START), new Room("ops", TestClient.START)),
            messages.stream().skip(Math.max(0, messages.size() - 10)).map(this::event).toList(),
            Optional.of(Unread.of(unread())).filter(any -> isMember())));
    c.stream(new StreamEvent.Heartbeat("node0", Optional.of("node1"), 7, index, index, false));
    return settle();
  }

  /** Posts a message of bob, and returns its id. */
  String post(String where, String text) {
    return commit(new Command.Say("m" + (index + 1), "bob", ConversationId.parse(where), text));
  }

  /** Posts a reply of bob, and returns its id. */
  String reply(String root, String text, boolean alsoInRoom) {
    return commit(
        new Command.Say("m" + (index + 1), "bob", message(root).say().conversation(), text)
            .in(Optional.of(new ThreadRef(root, alsoInRoom))));
  }

  String reply(String root, String text) {
    return reply(root, text, false);
  }

  String commit(Command.Say say) {
    messages.add(new Message(++index, say));
    say.thread().ifPresent(thread -> versions.put(thread.id(), index));
    say.thread()
        .filter(any -> "ann".equals(say.user()) || say.text().contains("@ann"))
        .ifPresent(thread -> followed.add(thread.id()));
    if (online) {
      c.stream(new StreamEvent.Happened(event(messages.getLast())));
    }
    return say.id();
  }

  void delete(String id) {
    Message message = message(id);
    deleted.add(id);
    index++;
    message.say().thread().ifPresent(thread -> versions.put(thread.id(), index));
    MessageDetails details = MessageDetails.NONE.in(event(message).details().threading());
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                index,
                ChatEvent.Type.MESSAGE_DELETE,
                "bob",
                "",
                message.say().conversation(),
                id,
                TestClient.START,
                ChatEvent.Standing.MEMBER,
                details)));
  }

  /** Returns the messages that the client has sent. */
  List<Command.Say> sent() {
    return c.requested(Cmd.Send.class).stream()
        .map(Cmd.Send::command)
        .filter(Command.Say.class::isInstance)
        .map(Command.Say.class::cast)
        .toList();
  }

  ThreadNode enter(String text) {
    c.enter(text);
    return settle();
  }

  ThreadNode press(Key key) {
    c.press(key);
    return settle();
  }

  ThreadNode press(Key.Name key) {
    return press(Key.of(key));
  }

  /** Answers all requests except messages, and lets some seconds pass for those that wait. */
  ThreadNode settle() {
    for (int i = 0; i < 4; i++) {
      while (answered < c.commands.size()) {
        answer(c.commands.get(answered++));
      }
      c.pass(Duration.ofSeconds(i < 3 ? 1 : 0));
    }
    return this;
  }

  /** Delivers the delayed counts as they were when the client asked for them. */
  void releaseCounts() {
    delaysCounts = false;
    delayed.forEach(Runnable::run);
    delayed.clear();
    settle();
  }

  /** Delivers the delayed pages as they were when the client asked for them, and nothing else. */
  void releasePages() {
    delaysPages = false;
    delayedPages.forEach(Runnable::run);
    delayedPages.clear();
  }

  private void answer(Cmd command) {
    if (!(command instanceof Cmd.Query<?> query)) {
      return;
    }
    switch (query.request()) {
      case Request.Page(ConversationId id, Part part, var _) when delaysPages -> {
        MessagePage page = page(id, part);
        delayedPages.add(() -> c.reply(query, page));
      }
      case Request.Page(ConversationId id, Part part, var _) -> c.reply(query, page(id, part));
      case Request.Replies(ConversationId _, String root, Part part) ->
          c.replyWith(query, replies(root, part));
      case Request.Marker(Place place, long upTo, var _) -> {
        markers.merge(place.thread().orElse(place.key()), upTo, Math::max);
        c.reply(query, new Reply(Json.object(), false)).stream(
            new StreamEvent.PreferencesChanged(0));
      }
      case Request.Api<?>(Call<?> call)
          when delaysCounts && call.path().startsWith("/v1/unread") -> {
        Outcome<?> counts = answer(call);
        delayed.add(() -> c.replyWith(query, counts));
      }
      case Request.Api<?>(Call<?> call) -> c.replyWith(query, answer(call));
      case Request.Reach reach -> c.replyWith(query, new Outcome.Done<>(audienceOf(reach.text())));
      default -> {}
    }
  }

  private static Audience audienceOf(String text) {
    int notified = text.contains("@channel") ? 34 : 1;
    return new Audience(notified, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
  }

  private Outcome<?> answer(Call<?> call) {
    String[] path = call.path().split("[/?]");
    if ("follow".equals(path[path.length - 1])) {
      followed.remove(path[5]);
      if ("PUT".equals(call.method())) {
        followed.add(path[5]);
      }
      return call.read(new Reply(Json.object().put("index", index), false));
    } else if ("unread".equals(path[path.length - 1]) && path.length > 3) {
      long from = call.body().orElseThrow().path("index").asLong();
      markers.put(event("m" + from).root().orElseThrow().id(), from - 1);
    }
    JsonNode body = "threads".equals(path[2]) ? list() : unread();
    return call.read(new Reply(body, false));
  }

  MessagePage page(ConversationId id, Part part) {
    return page(
        messages.stream()
            .filter(
                m ->
                    m.say().conversation().equals(id)
                        && m.say().thread().map(ThreadRef::alsoInRoom).orElse(true))
            .toList(),
        part);
  }

  private MessagePage page(List<Message> all, Part part) {
    long next =
        switch (part) {
          case Part.Before(long before) -> before;
          case Part.After(long after) -> after + 1;
          case Part.Around(long around) -> around + 1;
          default -> Long.MAX_VALUE;
        };
    int at = (int) all.stream().filter(message -> message.index() < next).count();
    int from = part instanceof Part.After ? at : Math.max(0, at - PAGE);
    int to =
        part instanceof Part.After || part instanceof Part.Around
            ? Math.min(all.size(), at + PAGE)
            : at;
    return new MessagePage(
        all.subList(from, to).stream().map(this::event).toList(),
        from > 0 || part instanceof Part.After,
        to < all.size());
  }

  private Outcome<ThreadPage> replies(String root, Part part) {
    return messages.stream().anyMatch(m -> m.say().id().equals(root))
        ? new Outcome.Done<>(
            new ThreadPage(
                event(root),
                page(messages.stream().filter(m -> m.isIn(root)).toList(), part),
                markers.getOrDefault(root, 0L)))
        : new Outcome.Rejected<>("unknown-thread", "There is no such thread.");
  }

  private Message message(String id) {
    return messages.stream().filter(m -> m.say().id().equals(id)).findFirst().orElseThrow();
  }

  ChatEvent event(String id) {
    return event(message(id));
  }

  private ChatEvent event(Message message) {
    Command.Say say = message.say();
    Optional<ThreadRoot> root =
        say.thread()
            .map(thread -> message(thread.id()))
            .map(
                m ->
                    new ThreadRoot(
                        m.say().id(), m.index(), m.say().user(), text(m), summary(m.say().id())));
    Optional<Cause> cause =
        root.filter(r -> isMember() && followed.contains(r.id()) && !"ann".equals(say.user()))
            .map(any -> say.text().contains("@ann") ? Cause.MENTION : Cause.THREAD);
    Map<String, Boolean> flags =
        Map.of(
            MessageDetails.ALSO_IN_ROOM, say.thread().filter(ThreadRef::alsoInRoom).isPresent(),
            MessageDetails.FOLLOWING, isMember() && followed.contains(say.id()),
            MessageDetails.NEW_REPLIES, isMember() && unread(say.id()) > 0);
    boolean isRoot = versions.containsKey(say.id()) || states.containsKey(say.id());
    var threading = new Threading(root, isRoot ? Optional.of(summary(say.id())) : Optional.empty());
    return new ChatEvent(
        message.index(),
        ChatEvent.Type.CHAT,
        say.user(),
        text(message),
        say.conversation(),
        say.id(),
        TestClient.START,
        ChatEvent.Standing.MEMBER,
        new MessageDetails(
            Optional.empty(),
            Map.of(),
            flags,
            List.of(),
            new Mentions(List.of(), cause),
            threading));
  }

  private String text(Message message) {
    return deleted.contains(message.say().id()) ? "" : message.say().text();
  }

  private List<Message> living(String root) {
    return messages.stream().filter(m -> m.isIn(root) && !deleted.contains(m.say().id())).toList();
  }

  private ThreadSummary summary(String root) {
    List<Message> all = living(root);
    return new ThreadSummary(
        all.size(),
        all.isEmpty() ? 0 : all.getLast().index(),
        Optional.of(TestClient.START),
        all.reversed().stream().map(m -> m.say().user()).distinct().toList(),
        Optional.ofNullable(states.get(root)),
        Optional.empty(),
        versions.getOrDefault(root, 0L));
  }

  private long unread(String root) {
    return !followed.contains(root)
        ? 0
        : living(root).stream()
            .filter(
                m -> m.index() > markers.getOrDefault(root, 0L) && !"ann".equals(m.say().user()))
            .count();
  }

  /** The rooms themselves are always read. */
  private JsonNode unread() {
    ObjectNode body = Json.object().put("cursor", index);
    for (String room : List.of("general", "ops")) {
      body.withArray("rooms")
          .addObject()
          .put("room", room)
          .put("marker", index)
          .put("level", "mentions");
    }
    followed.stream()
        .filter(root -> unread(root) > 0 || mentions.getOrDefault(root, 0) > 0)
        .forEach(
            root ->
                body.withArray("threads")
                    .addObject()
                    .put("root", message(root).index())
                    .put("id", root)
                    .put("room", message(root).say().conversation().name())
                    .put("mentions", mentions.getOrDefault(root, 0))
                    .put("unread", Math.max(unread(root), olderMentions.size())));
    body.path("threads").forEach(thread -> listIndexes((ObjectNode) thread));
    return body.put("activity", body.path("threads").size());
  }

  private void listIndexes(ObjectNode thread) {
    String root = thread.path("id").asText();
    for (long reply : olderMentions) {
      thread.withArray("mentionItems").addObject().put("index", reply).put("messageIndex", reply);
    }
    for (Message reply : living(root)) {
      if (reply.index() > markers.getOrDefault(root, 0L) && !"ann".equals(reply.say().user())) {
        thread.withArray("unreadIndexes").add(reply.index());
        if (reply.say().text().contains("@ann")) {
          thread
              .withArray("mentionItems")
              .addObject()
              .put("index", reply.index())
              .put("messageIndex", reply.index());
        }
      }
    }
    if (listsMentions) {
      thread.put("mentions", thread.path("mentionItems").size());
    } else {
      thread.remove("mentionItems");
    }
  }

  private JsonNode list() {
    ObjectNode body = Json.object();
    followed.stream()
        .sorted()
        .map(this::event)
        .forEach(
            root ->
                body.withArray("threads")
                    .addObject()
                    .put("unread", unread(root.id()))
                    .putObject("root")
                    .put("type", "chat")
                    .put("index", root.index())
                    .put("id", root.id())
                    .put("room", root.conversation().name())
                    .put("user", root.user())
                    .put("text", root.text())
                    .put("replies", living(root.id()).size()));
    return body;
  }
}
