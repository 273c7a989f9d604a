package dchat.client.tui.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.threads.ThreadRef;
import dchat.client.api.transport.Json;
import dchat.client.fake.Examples;
import dchat.client.tui.model.Place;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state of a node as far as it concerns one reader, and the rules that change it. {@code
 * SimulationIT} runs the same simulation against a real node.
 */
final class SimulatedNode {
  /** A message that mentions this group starts a page, which calls somebody else. */
  static final String PAGING_GROUP = "@oncall";

  static final String ERASED_NAME = "account-17";

  final String reader;
  final boolean hasQuietHours;

  boolean isLimited;

  /**
   * The index at which the reader's limit last changed. A stream that passes it gets a snapshot.
   */
  long limitedAt;

  final List<Instant> times = new ArrayList<>(List.of(TestClient.START));
  Optional<String> pausedUntil = Optional.empty();
  final List<Conv> conversations = new ArrayList<>();
  final Map<String, Post> posts = new LinkedHashMap<>();
  final List<Entry> entries = new ArrayList<>();
  private final Map<String, Long> executed = new HashMap<>();
  private long index;

  /** The accounts whose state has ever changed. */
  final Map<String, Standing> standings = new HashMap<>();

  enum Standing {
    ACTIVE,
    DEACTIVATED,
    DELETED,
    ERASED
  }

  /** A room, or direct messages. */
  static final class Conv {
    final List<Post> posts = new ArrayList<>();
    final Set<String> formerNames = new TreeSet<>();
    long created;
    ConversationId id;
    String topic = "";
    boolean isPrivate;
    boolean isReadable = true;
    boolean isDeleted;
    boolean isJoined = true;
    boolean isStarred;
    String level;
    long joinIndex;

    /** Whether the last change of the limit left this public room readable. */
    boolean wasGranted;

    long marker;

    /** Joining moves only {@link #marker}, so a lower read marker still reads earlier mentions. */
    long storedMarker;

    /** Every other room notifies during quiet hours. */
    boolean breaksThrough() {
      return !id.isDirect() && created % 2 == 0;
    }
  }

  /** A message, with the reader's item of Activity and the reader's state of its thread. */
  static final class Post {
    final Map<String, Set<String>> reactions = new TreeMap<>();
    final List<Post> replies = new ArrayList<>();
    final Map<List<Object>, ChatEvent> parsed = new HashMap<>();
    long changed;
    long index;
    Conv conv;
    Command.Say say;
    String text;
    Optional<Post> root = Optional.empty();
    boolean isEdited;
    boolean isPinned;
    boolean isPaging;
    boolean reachesFollower;
    String cause = "";
    long item;
    boolean isRead;
    boolean isFollowed;
    long marker;
    long version;

    /** The item of a reminder that has fired, or 0. */
    long reminder;

    boolean isReminderRead;

    boolean hasReminder(boolean onlyUnread) {
      return reminder > 0 && !text.isEmpty() && conv.isReadable && !(onlyUnread && isReminderRead);
    }

    boolean isInRoom() {
      return say.thread().map(ThreadRef::alsoInRoom).orElse(true);
    }

    boolean isUnreadItem() {
      return item > 0 && !isRead && conv.isReadable;
    }
  }

  /** An event of the log, with the fields that it had at its time. */
  record Entry(long index, Conv conv, Optional<Post> post, ObjectNode fields) {}

  SimulatedNode(String reader, boolean hasQuietHours) {
    this.hasQuietHours = hasQuietHours;
    this.reader = reader;
    add(ConversationId.GENERAL);
  }

  long index() {
    return index;
  }

  Outcome<Reply> apply(Function<SimulatedNode, Outcome<Reply>> entry) {
    index++;
    return entry.apply(this);
  }

  /** Finds a conversation that the reader may read. */
  Outcome<Conv> readable(ConversationId id) {
    return find(id)
        .filter(conv -> conv.isReadable)
        .<Outcome<Conv>>map(Outcome.Done::new)
        .orElseGet(() -> rejected("unknown-room"));
  }

  private Optional<Conv> find(ConversationId id) {
    return conversations.stream()
        .filter(
            conv -> !conv.isDeleted && (conv.id.equals(id) || conv.formerNames.contains(id.key())))
        .findFirst()
        .or(
            () ->
                Optional.of(id)
                    .filter(it -> it.isDirect() && standings.get(it.name()) != Standing.ERASED)
                    .map(this::add));
  }

  private Outcome<Conv> find(String user, ConversationId id) {
    return user.equals(reader)
        ? readable(id)
        : find(id.isDirect() ? ConversationId.direct(user) : id)
            .<Outcome<Conv>>map(Outcome.Done::new)
            .orElseGet(() -> rejected("unknown-room"));
  }

  static <T> Outcome<T> rejected(String code) {
    return new Outcome.Rejected<>(code, code);
  }

  private Conv add(ConversationId id) {
    Conv conv = new Conv();
    // Replicas create direct conversations when they are first read, so at different indexes.
    conv.created = id.isDirect() ? Integer.toUnsignedLong(id.key().hashCode()) : index;
    conv.id = id;
    conv.level = id.isDirect() ? "all" : "mentions";
    conversations.forEach(other -> other.formerNames.remove(id.key()));
    conversations.add(conv);
    return conv;
  }

  private boolean isTaken(ConversationId id) {
    return find(id).filter(conv -> conv.id.equals(id)).isPresent();
  }

  Outcome<Reply> execute(Command command) {
    if (executed.containsKey(command.id())) {
      return Examples.committed(executed.get(command.id()), true);
    }
    Outcome<Reply> outcome =
        switch (command) {
          case Command.Say say ->
              say.conversationId().isPresent() && readable(say.conversation()).answer().isEmpty()
                  ? rejected(Command.Say.CONVERSATION_CHANGED)
                  : find(say.user(), say.conversation()).flatMap(conv -> say(conv, say));
          case Command.AddRoom add -> create(add.user(), add.conversation(), add.id(), false);
          case Command.Change change when change.deletesRoom() ->
              find(change.user(), change.conversation())
                  .flatMap(conv -> delete(conv, change.user(), change.id()));
          case Command.Change change -> {
            ObjectNode body = Json.object();
            change.body().forEach(body::put);
            yield change(change.user(), Call.of(change.method(), change.path(), body));
          }
        };
    outcome.answer().ifPresent(reply -> executed.put(command.id(), index));
    return outcome;
  }

  private Outcome<Reply> create(String user, ConversationId id, String key, boolean isPrivate) {
    if (isLimited && user.equals(reader)) {
      return rejected("limited-account");
    }
    if (isTaken(id)) {
      return rejected("room-exists");
    }
    Conv conv = add(id);
    conv.isPrivate = isPrivate;
    conv.isReadable = !isPrivate && !isLimited;
    return !conv.isReadable ? done() : log(conv, event("room_add", user).put("id", key));
  }

  private Outcome<Reply> delete(Conv conv, String user, String key) {
    final boolean wasReadable = conv.isReadable;
    conv.isDeleted = true;
    conv.isReadable = false;
    return wasReadable ? log(conv, event("room_delete", user).put("id", key)) : done();
  }

  private Outcome<Reply> say(Conv conv, Command.Say say) {
    if (say.conversationId().isPresent() && say.conversationId().getAsLong() != conv.created) {
      return rejected(Command.Say.CONVERSATION_CHANGED);
    }
    Post post = new Post();
    post.root =
        say.thread()
            .map(thread -> posts.get(thread.id()))
            .filter(root -> root.conv == conv)
            .map(root -> root.root.orElse(root))
            .filter(root -> !root.text.isEmpty() || !root.replies.isEmpty());
    if (post.root.isEmpty() && say.thread().isPresent()) {
      return rejected("unknown-thread");
    }
    post.index = index;
    post.conv = conv;
    post.say = say;
    post.text = say.text();
    post.isPaging = say.text().contains(PAGING_GROUP);
    post.version = post.isPaging ? index : 0;
    post.isFollowed = say.user().equals(reader) || conv.id.isDirect();
    resolve(post);
    post.root.ifPresent(root -> reply(root, post));
    conv.posts.add(post);
    posts.put(say.id(), post);
    return log(post, event("chat", say.user()));
  }

  private void reply(Post root, Post reply) {
    root.replies.add(reply);
    root.version = index;
    boolean isOwn = reply.say.user().equals(reader);
    if (!root.isFollowed && (isOwn || reply.item > 0)) {
      root.isFollowed = true;
      root.marker = isOwn ? index : index - 1;
    }
    reply.reachesFollower = root.isFollowed && !isOwn;
    resolve(reply);
  }

  /** Adds or removes the reader's item of Activity. */
  private void resolve(Post post) {
    boolean mentions = post.text.contains("@" + reader);
    boolean quotes =
        post.say
            .replyTo()
            .map(posts::get)
            .filter(quoted -> quoted.say.user().equals(reader))
            .isPresent();
    if (!mentions && !quotes
        || post.text.isEmpty()
        || post.say.user().equals(reader)
        || !post.conv.isReadable) {
      post.item = 0;
      post.cause = post.reachesFollower && !post.text.isEmpty() ? "thread" : "";
    } else if (post.item == 0) {
      post.item = index;
      post.isRead = false;
      post.cause = mentions ? "mention" : "reply";
    }
  }

  private Outcome<Reply> follow(Post root, boolean follows) {
    if (root.isFollowed != follows) {
      root.isFollowed = follows;
      root.marker = index;
      for (Post reply : root.replies) {
        reply.reachesFollower = false;
        reply.cause = reply.item > 0 ? reply.cause : "";
      }
    }
    return preferences();
  }

  private Outcome<Reply> markAllRead(long upTo) {
    conversations.stream()
        .filter(conv -> conv.isReadable && !conv.posts.isEmpty())
        .forEach(conv -> markRoom(conv, upTo));
    for (Post post : posts.values()) {
      post.marker = post.isFollowed ? Math.max(post.marker, upTo) : post.marker;
      post.isRead |= post.item <= upTo;
      post.isReminderRead |= post.reminder <= upTo;
    }
    return preferences();
  }

  Outcome<Reply> change(String user, Call<?> call) {
    List<String> path =
        Stream.of(call.path().split("/"))
            .skip(2)
            .map(part -> URLDecoder.decode(part, StandardCharsets.UTF_8))
            .toList();
    JsonNode body = call.body().orElseGet(Json::object);
    return switch (path.isEmpty() ? "" : path.getFirst()) {
      case "rooms" ->
          path.size() == 2 && "PUT".equals(call.method())
              ? create(
                  user,
                  ConversationId.room(path.get(1)),
                  "created-" + index,
                  body.path("private").asBoolean())
              : find(user, ConversationId.room(path.get(1)))
                  .flatMap(
                      conv ->
                          change(conv, user, call.method(), path.subList(2, path.size()), body));
      case "dms" ->
          find(user, ConversationId.direct(path.get(1)))
              .flatMap(
                  conv -> change(conv, user, call.method(), path.subList(2, path.size()), body));
      case "read-markers" -> markAllRead(body.path("index").asLong());
      case "accounts" -> path.contains("limited") ? limit(body.path("rooms")) : pause(body);
      case "activity" ->
          markItem(Long.parseLong(path.get(1)), call.path().endsWith("?threads=false"));
      default -> rejected("not-simulated");
    };
  }

  private Outcome<Reply> change(
      Conv conv, String user, String method, List<String> path, JsonNode body) {
    return switch (path.isEmpty() ? method : path.getFirst()) {
      case "DELETE" -> delete(conv, user, "deleted-" + index);
      case "PATCH" ->
          rename(conv, user, ConversationId.room(body.path("name").asText(conv.id.name())));
      case "topic" -> {
        conv.topic = body.path("topic").asText();
        yield log(conv, event("room_topic", user).put("topic", conv.topic));
      }
      case "notifications" -> {
        conv.level = body.path("level").asText();
        yield preferences();
      }
      case "star" -> {
        conv.isStarred = "PUT".equals(method);
        yield preferences();
      }
      case "members" -> member(conv, user, "PUT".equals(method));
      case "unread" -> {
        conv.marker = body.path("index").asLong() - 1;
        conv.storedMarker = conv.marker;
        conv.posts.forEach(post -> post.isRead &= post.index <= conv.marker || !post.isInRoom());
        yield log(conv, event("read", user).put("marker", conv.marker).put("back", true));
      }
      case "messages" ->
          Optional.ofNullable(posts.get(path.get(1)))
              .filter(
                  post -> post.conv == conv && (!post.text.isEmpty() || path.contains("follow")))
              .map(post -> change(post, user, method, path.subList(2, path.size()), body))
              .orElseGet(() -> rejected("unknown-message"));
      default -> rejected("not-simulated");
    };
  }

  private Outcome<Reply> change(
      Post post, String user, String method, List<String> path, JsonNode body) {
    if (path.size() == 2) {
      Set<String> users = post.reactions.computeIfAbsent(path.get(1), emoji -> new TreeSet<>());
      boolean adds = "PUT".equals(method);
      boolean hasChanged = adds ? users.add(user) : users.remove(user);
      post.reactions.values().removeIf(Set::isEmpty);
      return hasChanged
          ? log(
              post,
              event(adds ? "reaction_add" : "reaction_delete", user).put("emoji", path.get(1)))
          : done();
    }
    if (body.hasNonNull("remindAt")) {
      // The time comes at once, because the client can't tell the difference.
      post.reminder = index;
      post.isReminderRead = false;
      return log(post, event("reminder", user));
    }
    if (path.contains("follow")) {
      return follow(post, "PUT".equals(method));
    }
    if (path.contains("pin")) {
      post.isPinned = "PUT".equals(method);
      return log(
          post,
          event("message_change", user).set("changes", Json.object().put("pinned", post.isPinned)));
    }
    if (!path.isEmpty()) {
      return rejected("not-simulated");
    }
    final boolean hadItem = post.item > 0;
    post.text = body.path("text").asText("");
    post.isEdited = !post.text.isEmpty();
    resolve(post);
    if (post.isEdited) {
      for (Post root :
          post.root.filter(root -> !root.isFollowed && post.item == index).stream().toList()) {
        root.isFollowed = true;
        root.marker = index - 1;
      }
      log(post, event("message_edit", user));
      return hadItem && post.item == 0 && !post.conv.isJoined ? preferences() : done();
    }
    post.reactions.clear();
    post.version = post.isPaging ? index : post.version;
    post.isPaging = false;
    post.root.ifPresent(
        root -> {
          root.replies.remove(post);
          root.version = index;
        });
    return log(post, event("message_delete", user));
  }

  Outcome<Reply> setStanding(String account, Standing standing) {
    boolean authors =
        standings.put(account, standing) == Standing.DELETED || standing == Standing.DELETED;
    if (standing == Standing.ERASED) {
      erase(account);
    }
    posts.values().forEach(post -> post.parsed.clear());
    return log(
        conversations.getFirst(),
        event(standing == Standing.ERASED ? "erased" : "people", account).put("authors", authors));
  }

  /** A root with other people's replies stays as a deleted message, under a reserved name. */
  private void erase(String account) {
    Predicate<Post> isTheirs = post -> post.say.user().equals(account);
    for (Post post : posts.values()) {
      post.version = post.replies.removeIf(isTheirs) ? index : post.version;
      post.reactions.values().removeIf(users -> users.remove(account) && users.isEmpty());
    }
    Predicate<Post> goes =
        isTheirs.and(
            post ->
                posts.values().stream()
                    .filter(isTheirs.negate())
                    .noneMatch(other -> other.root.equals(Optional.of(post))));
    List<Post> gone = posts.values().stream().filter(goes).toList();
    posts.values().removeAll(gone);
    entries.removeIf(entry -> entry.post().filter(isTheirs).isPresent());
    for (Post root : posts.values().stream().filter(isTheirs).toList()) {
      root.say = new Command.Say(root.say.id(), ERASED_NAME, root.say.conversation(), "erased");
      root.text = "";
      root.reactions.clear();
      resolve(root);
    }
    for (Conv conv : conversations) {
      conv.posts.removeAll(gone);
      conv.id =
          conv.id.equals(ConversationId.direct(account))
              ? ConversationId.direct(ERASED_NAME)
              : conv.id;
    }
    standings.put(ERASED_NAME, Standing.DELETED);
  }

  private Outcome<Reply> pause(JsonNode body) {
    pausedUntil = Json.optional(body, "until");
    return preferences();
  }

  /** Limits the reader to some public rooms. Without a list, it lifts the limit. */
  private Outcome<Reply> limit(JsonNode rooms) {
    isLimited = rooms.isArray();
    limitedAt = index;
    List<String> names = rooms.valueStream().map(JsonNode::asText).toList();
    for (Conv conv : conversations) {
      if (!conv.id.isDirect() && !conv.isPrivate && !conv.isDeleted) {
        conv.isReadable = !isLimited || names.contains(conv.id.name());
        conv.wasGranted = conv.isReadable;
        conv.isJoined = true;
      }
    }
    return done();
  }

  private Outcome<Reply> rename(Conv conv, String user, ConversationId next) {
    if (isTaken(next)) {
      return rejected("room-exists");
    }
    String former = conv.id.key();
    conversations.forEach(other -> other.formerNames.remove(next.key()));
    conv.formerNames.add(former);
    conv.id = next;
    return log(conv, event("room_change", user).put("renamedFrom", former));
  }

  private Outcome<Reply> member(Conv conv, String user, boolean isIn) {
    if (isIn == (conv.isPrivate ? conv.isReadable : conv.isJoined)) {
      return done();
    }
    conv.marker = isIn ? index : conv.marker;
    if (!conv.isPrivate && !isLimited) {
      conv.isJoined = isIn;
      conv.joinIndex = isIn ? index : conv.joinIndex;
      return preferences();
    }
    conv.isReadable = isIn;
    return log(conv, event(isIn ? "room_add" : "room_delete", user));
  }

  /** Returns whether a name leads to a conversation with another id. */
  boolean isOther(ConversationId name, OptionalLong id) {
    return id.isPresent()
        && readable(name).answer().filter(conv -> conv.created != id.getAsLong()).isPresent();
  }

  /** The client sends the index as {@code seen}, too. */
  Outcome<Reply> markRead(Place place, long upTo, OptionalLong id) {
    if (!place.isThread() && isOther(place.conversation(), id)) {
      return rejected(Command.Say.CONVERSATION_CHANGED);
    }
    return readable(place.conversation())
        .flatMap(
            conv ->
                place.isThread()
                    ? markThread(place.thread().orElseThrow(), upTo)
                    : markRoom(conv, upTo));
  }

  /** The item of a thread's last reply stands for all of its unread replies. */
  private Outcome<Reply> markItem(long item, boolean skipsThreads) {
    for (Post post : posts.values()) {
      post.isRead |= post.item == item;
      post.isReminderRead |= post.reminder == item;
      if (!skipsThreads && post.index == item && "thread".equals(post.cause)) {
        post.root
            .filter(root -> root.replies.getLast() == post)
            .ifPresent(root -> root.marker = Math.max(root.marker, item));
      }
    }
    return preferences();
  }

  private Outcome<Reply> markThread(String id, long upTo) {
    if (!posts.containsKey(id)) {
      return rejected("unknown-thread");
    }
    Post root = posts.get(id);
    root.marker = Math.max(root.marker, upTo);
    root.replies.forEach(reply -> reply.isRead |= reply.index <= upTo && reply.item <= upTo);
    return preferences();
  }

  private Outcome<Reply> markRoom(Conv conv, long upTo) {
    if (upTo <= conv.storedMarker) {
      return done();
    }
    conv.posts.stream().filter(Post::isInRoom).forEach(post -> post.isRead |= post.item <= upTo);
    conv.storedMarker = upTo;
    conv.marker = Math.max(conv.marker, upTo);
    return log(conv, event("read", reader).put("marker", upTo));
  }

  private ObjectNode event(String type, String user) {
    return Json.object().put("type", type).put("user", user).put("id", "room " + index);
  }

  private Outcome<Reply> preferences() {
    return log(conversations.getFirst(), event("preferences", reader));
  }

  private Outcome<Reply> log(Conv conv, ObjectNode fields) {
    entries.add(new Entry(index, conv, Optional.empty(), fields.put("room", conv.id.key())));
    return done();
  }

  private Outcome<Reply> log(Post post, ObjectNode fields) {
    post.changed = index;
    entries.add(
        new Entry(index, post.conv, Optional.of(post), fields.put("room", post.conv.id.key())));
    return done();
  }

  private Outcome<Reply> done() {
    return Examples.committed(index, false);
  }
}
