package dchat.client.tui.update;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.EventJson;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.Unread;
import dchat.client.api.threads.ThreadPage;
import dchat.client.api.transport.Json;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Mentionable;
import dchat.client.tui.model.Request;
import dchat.client.tui.update.SimulatedNode.Conv;
import dchat.client.tui.update.SimulatedNode.Entry;
import dchat.client.tui.update.SimulatedNode.Post;
import dchat.client.tui.update.SimulationCluster.Numbered;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a {@link SimulatedNode}. Pages are short, so that the client has to load many. */
record SimulatedAnswers(SimulatedNode node) {
  private static final int PAGE = 9;
  private static final int SNAPSHOT_LINES = 12;

  Outcome<Reply> get(String path) {
    String[] parts = path.split("[/?]");
    Outcome<ObjectNode> body =
        switch (parts[2]) {
          case "unread" -> new Outcome.Done<>(unread());
          case "activity" -> new Outcome.Done<>(activity(path));
          case "accounts" -> new Outcome.Done<>(Json.object().put("limited", node.isLimited));
          case "threads" -> new Outcome.Done<>(threads());
          case "rooms" ->
              path.contains("?")
                  ? SimulatedNode.rejected("not-simulated")
                  : room(ConversationId.room(parts[3]));
          default -> SimulatedNode.rejected("not-simulated");
        };
    return body.map(json -> new Reply(json, false));
  }

  Request.People.Answer people() {
    Set<String> deactivated =
        node.standings.keySet().stream()
            .filter(name -> node.standings.get(name) == SimulatedNode.Standing.DEACTIVATED)
            .collect(Collectors.toSet());
    return new Request.People.Answer(
        new DisplayNames(Map.of(), deactivated, Map.of(), Map.of()),
        new Mentionable(Map.of(), Optional.of(List.of())));
  }

  Outcome<ObjectNode> room(ConversationId id) {
    return node.readable(id).map(this::room);
  }

  private ObjectNode room(Conv conv) {
    ObjectNode room =
        Json.object()
            .put("name", conv.id.name())
            .put("conversationId", conv.created)
            .put("createdAt", time(conv.created))
            .put("topic", conv.topic)
            .put("private", conv.isPrivate);
    conv.formerNames.forEach(room.putArray("formerNames")::add);
    return room;
  }

  private String time(long index) {
    return node.times.get((int) index).toString();
  }

  Outcome<MessagePage> page(ConversationId id, Part part) {
    return node.readable(id).map(conv -> page(conv.posts.stream().filter(Post::isInRoom), part));
  }

  private MessagePage page(Stream<Post> posts, Part part) {
    List<Post> all = posts.toList();
    long next =
        switch (part) {
          case Part.Before(long before) -> before;
          case Part.After(long after) -> after + 1;
          case Part.Around(long around) -> around + 1;
          case Part.Newest() -> Long.MAX_VALUE;
          case Part.Flagged _ -> 0;
        };
    int at = (int) all.stream().filter(post -> post.index < next).count();
    int from = part instanceof Part.After ? at : Math.max(0, at - PAGE);
    boolean forwards = part instanceof Part.After || part instanceof Part.Around;
    int to = forwards ? Math.min(all.size(), at + PAGE) : at;
    return new MessagePage(
        all.subList(from, to).stream().map(this::stored).toList(),
        from > 0 || part instanceof Part.After,
        forwards && to < all.size());
  }

  Outcome<ThreadPage> replies(ConversationId id, String message, Part part) {
    return node.readable(id)
        .flatMap(
            conv ->
                Optional.ofNullable(node.posts.get(message))
                    .map(post -> post.root.orElse(post))
                    .filter(root -> root.conv == conv)
                    .<Outcome<ThreadPage>>map(
                        root ->
                            new Outcome.Done<>(
                                new ThreadPage(
                                    stored(root),
                                    page(
                                        conv.posts.stream()
                                            .filter(post -> post.root.equals(Optional.of(root))),
                                        part),
                                    root.marker)))
                    .orElseGet(() -> SimulatedNode.rejected("unknown-thread")));
  }

  Outcome<ChatEvent> message(long index) {
    return node.posts.values().stream()
        .filter(post -> post.index == index && post.conv.isReadable && !post.text.isEmpty())
        .findFirst()
        .<Outcome<ChatEvent>>map(post -> new Outcome.Done<>(stored(post)))
        .orElseGet(() -> SimulatedNode.rejected("unknown-message"));
  }

  /** Parsing dominates the cost of a seed, so a message is parsed again only if it may differ. */
  ChatEvent stored(Post post) {
    List<Object> state =
        List.of(
            post.conv.id,
            post.changed,
            post.cause,
            post.version,
            post.isFollowed,
            looksNew(post),
            post.root.map(root -> Math.max(root.changed, root.version)),
            post.say.replyTo().map(node.posts::get).map(quoted -> quoted.changed));
    return post.parsed.computeIfAbsent(state, any -> parse(post));
  }

  private ChatEvent parse(Post post) {
    return parsed(
        json(post)
            .put("following", post.isFollowed && post.version > 0)
            .put("newReplies", looksNew(post)));
  }

  private ChatEvent parsed(ObjectNode json) {
    return EventJson.event(json, node.reader).orElseThrow();
  }

  private ObjectNode json(Post post) {
    ObjectNode json =
        named(Json.object(), post.conv.id, post.say.user())
            .put("type", "chat")
            .put("index", post.index)
            .put("id", post.say.id())
            .put("text", post.text)
            .put("at", time(post.index))
            .put("cause", post.cause)
            .put("pinned", post.isPinned);
    if (node.standings.get(post.say.user()) == SimulatedNode.Standing.DELETED) {
      json.put("authorKind", "gone");
    }
    if (post.isEdited) {
      json.put("editedAt", time(post.index));
    }
    post.reactions.forEach(
        (emoji, users) -> users.forEach(json.withObjectProperty("reactions").putArray(emoji)::add));
    post.say
        .replyTo()
        .map(node.posts::get)
        .filter(quoted -> !post.text.isEmpty())
        .ifPresent(
            quoted ->
                json.put("replyTo", quoted.say.id())
                    .putObject("quote")
                    .put("user", quoted.say.user())
                    .put("text", quoted.text));
    post.root.ifPresent(
        root ->
            summary(
                root,
                json.put("thread", root.say.id())
                    .put("alsoInRoom", post.isInRoom())
                    .putObject("root")
                    .put("index", root.index)
                    .put("user", root.say.user())
                    .put("text", root.text)));
    return post.version > 0 ? summary(post, json) : json;
  }

  private ObjectNode named(ObjectNode json, ConversationId id, String user) {
    return id.isDirect()
        ? json.put("from", user).put("to", user.equals(node.reader) ? id.name() : node.reader)
        : json.put("user", user).put("room", id.name()).put("member", true);
  }

  private static ObjectNode summary(Post root, ObjectNode json) {
    if (root.isPaging) {
      json.putObject("page").put("id", root.index).put("state", "waiting");
    }
    return json.put("replies", root.replies.size())
        .put("lastReply", root.replies.isEmpty() ? 0 : root.replies.getLast().index)
        .put("threadVersion", root.version);
  }

  private boolean looksNew(Post root) {
    if (root.replies.isEmpty()) {
      return false;
    }
    Post last = root.replies.getLast();
    return root.isFollowed
        ? newReplies(root) > 0
        : last.index > root.marker && !last.say.user().equals(node.reader);
  }

  private static long newReplies(Post root) {
    return root.replies.stream().filter(reply -> isNew(root, reply)).count();
  }

  private static boolean isNew(Post root, Post reply) {
    return reply.index > root.marker && reply.reachesFollower;
  }

  /** Adds the newest unread messages and the oldest unread items to an entry. */
  private static ObjectNode list(ObjectNode entry, List<Post> unread, int max, List<Post> items) {
    unread.stream()
        .skip(Math.max(0, unread.size() - max))
        .forEach(post -> entry.withArray("unreadIndexes").add(post.index));
    for (Post post : items.subList(0, Math.min(100, items.size()))) {
      entry
          .withArray("mentionItems")
          .addObject()
          .put("index", post.item)
          .put("messageIndex", post.index);
    }
    return entry;
  }

  private Stream<Post> followed() {
    return node.posts.values().stream()
        .filter(root -> root.isFollowed && root.conv.isReadable && !root.replies.isEmpty());
  }

  private ObjectNode unread() {
    ObjectNode body = Json.object().put("cursor", node.index());
    node.conversations.stream()
        .filter(conv -> conv.isReadable && !(conv.id.isDirect() && conv.posts.isEmpty()))
        .forEach(conv -> count(conv, body));
    ObjectNode quiet = body.putObject("quietHours").put("timeZone", "UTC");
    if (node.hasQuietHours) {
      quiet.withArray("periods").addObject().put("from", 0).put("to", 7 * 24 * 60);
    }
    node.pausedUntil.ifPresent(end -> body.put("pausedUntil", end));
    node.conversations.stream()
        .filter(conv -> conv.isReadable && conv.breaksThrough())
        .forEach(
            conv ->
                quiet
                    .withArray("rooms")
                    .addObject()
                    .put("room", conv.id.name())
                    .put("conversationId", conv.created));
    long activity = node.posts.values().stream().filter(Post::isUnreadItem).count();
    for (Post root :
        node.posts.values().stream()
            .filter(post -> post.conv.isReadable && !post.replies.isEmpty())
            .toList()) {
      long mentions =
          root.replies.stream().filter(reply -> reply.isUnreadItem() && !reply.isInRoom()).count();
      if (newReplies(root) > 0 || mentions > 0) {
        list(
                body.withArray("threads").addObject(),
                root.replies.stream().filter(reply -> isNew(root, reply)).toList(),
                100,
                root.replies.stream()
                    .filter(reply -> reply.isUnreadItem() && !reply.isInRoom())
                    .toList())
            .put("root", root.index)
            .put("id", root.say.id())
            .put(root.conv.id.isDirect() ? "user" : "room", root.conv.id.name())
            .put("unread", Math.max(mentions, newReplies(root)))
            .put("mentions", mentions);
        // The newest reply of others is an item, unless it is one already.
        activity +=
            root.replies.reversed().stream()
                .filter(reply -> isNew(root, reply))
                .limit(1)
                .filter(reply -> reply.item == 0)
                .count();
      }
    }
    return body.put(
        "activity",
        activity + node.posts.values().stream().filter(post -> post.hasReminder(true)).count());
  }

  private void count(Conv conv, ObjectNode body) {
    List<Post> all = conv.posts.stream().filter(Post::isInRoom).toList();
    List<Post> items = all.stream().filter(Post::isUnreadItem).toList();
    List<Post> unread =
        all.stream()
            .filter(
                post ->
                    post.index > conv.marker
                        && !post.text.isEmpty()
                        && !post.say.user().equals(node.reader))
            .toList();
    if (conv.isJoined || !items.isEmpty() || conv.isStarred || !"mentions".equals(conv.level)) {
      boolean isDirect = conv.id.isDirect();
      long read =
          !unread.isEmpty()
              ? unread.getFirst().index - 1
              : conv.posts.isEmpty() ? 0 : conv.posts.getLast().index;
      ObjectNode entry =
          body.withArray(isDirect ? "dms" : "rooms")
              .addObject()
              .put(isDirect ? "user" : "room", conv.id.name())
              .put("conversationId", conv.created)
              .put("joined", conv.isJoined)
              .put("level", conv.level)
              .put("starred", conv.isStarred)
              .put("unread", Math.min(isDirect ? 100 : 1, unread.size()))
              .put("marker", isDirect ? conv.marker : Math.max(conv.marker, read))
              .put("mentions", items.size());
      list(entry, unread, isDirect ? 100 : 1, items).put("joinIndex", conv.joinIndex);
      items.stream().limit(1).forEach(first -> entry.put("firstMention", first.index));
    }
  }

  private ObjectNode activity(String path) {
    boolean onlyUnread = path.contains("unread=true");
    Stream<ObjectNode> mentions =
        node.posts.values().stream()
            .filter(post -> post.item > 0 && post.conv.isReadable && !(post.isRead && onlyUnread))
            .map(post -> item(post.item, post.cause, post.isRead, post));
    Stream<ObjectNode> reminders =
        node.posts.values().stream()
            .filter(post -> post.hasReminder(onlyUnread))
            .map(post -> item(post.reminder, "reminder", post.isReminderRead, post));
    ObjectNode body = Json.object();
    Stream.concat(mentions, reminders)
        .sorted(Comparator.comparingLong(item -> -item.path("index").asLong()))
        .forEach(item -> body.withArray("items").add(item));
    return body;
  }

  private ObjectNode item(long index, String cause, boolean isRead, Post post) {
    return Json.object()
        .put("index", index)
        .put("cause", cause)
        .put("read", isRead)
        .set("message", json(post));
  }

  private ObjectNode threads() {
    ObjectNode body = Json.object();
    followed()
        .forEach(
            root ->
                body.withArray("threads")
                    .addObject()
                    .put("unread", newReplies(root))
                    .set("root", json(root)));
    return body;
  }

  List<Numbered> events(OptionalLong after, Set<ConversationId> also) {
    List<Numbered> events = new ArrayList<>();
    long index = node.index();
    boolean startsOver = after.orElse(-1) < node.limitedAt;
    if (startsOver) {
      events.add(new Numbered(index, snapshot(also)));
    }
    for (Entry entry : node.entries) {
      if (!startsOver && entry.index() > after.getAsLong()) {
        event(entry, also).ifPresent(event -> events.add(new Numbered(entry.index(), event)));
      }
    }
    events.add(
        new Numbered(
            index,
            new StreamEvent.Heartbeat("node", Optional.of("leader"), 1, index, index, false)));
    return events;
  }

  private StreamEvent snapshot(Set<ConversationId> also) {
    List<ChatEvent> lines =
        node.posts.values().stream()
            .filter(
                post ->
                    !post.conv.id.isDirect()
                        && post.conv.isReadable
                        && (post.conv.isJoined || also.contains(post.conv.id)))
            .toList()
            .reversed()
            .stream()
            .limit(SNAPSHOT_LINES)
            .map(this::stored)
            .toList()
            .reversed();
    List<Room> rooms =
        node.conversations.stream()
            .filter(conv -> conv.isReadable && !conv.id.isDirect())
            .map(conv -> Room.of(room(conv)))
            .toList();
    return new StreamEvent.Snapshot(node.index(), rooms, lines, Optional.of(Unread.of(unread())));
  }

  /** As on a real node, earlier events have today's texts, but the room's name of their time. */
  private Optional<StreamEvent> event(Entry entry, Set<ConversationId> also) {
    ObjectNode fields = entry.fields();
    String type = fields.path("type").asText();
    ConversationId id = ConversationId.parse(fields.path("room").asText());
    if ("people".equals(type)) {
      return Optional.of(new StreamEvent.PeopleChanged(fields.path("authors").asBoolean()));
    }
    if ("erased".equals(type)) {
      return Optional.of(new StreamEvent.Erased(Optional.empty()));
    }
    if (!entry.conv().isReadable
        && !Set.of("room_add", "room_delete", "room_change", "preferences").contains(type)) {
      return Optional.empty();
    }
    if ("preferences".equals(type)) {
      return Optional.of(new StreamEvent.PreferencesChanged(entry.index()));
    }
    if ("reminder".equals(type)) {
      return entry.post().map(post -> new StreamEvent.Reminded(entry.index(), post.index));
    }
    if ("read".equals(type)) {
      return Optional.of(
          new StreamEvent.Read(id, fields.path("marker").asLong(), fields.has("back")));
    }
    ObjectNode json =
        entry
            .post()
            .map(this::json)
            .orElseGet(() -> fields.deepCopy().put("conversationId", entry.conv().created));
    named(json, id, fields.path("user").asText())
        .put("type", type)
        .put("index", entry.index())
        .put("at", time(entry.index()));
    if (entry.post().isEmpty()) {
      return Optional.<StreamEvent>of(new StreamEvent.Happened(parsed(json)))
          .filter(any -> wasReadable(entry) || !"room_change".equals(type));
    }
    Post post = entry.post().get();
    json.put("message", post.say.id()).set("emoji", fields.path("emoji"));
    if (fields.has("changes")) {
      json.remove("pinned");
      json.set("changes", fields.get("changes"));
    }
    if (!"chat".equals(type) && !"message_edit".equals(type)) {
      json.remove("cause");
    }
    if (!"chat".equals(type) && !"message_delete".equals(type)) {
      json.remove("thread");
    }
    if ("message_delete".equals(type) && (post.replies.isEmpty() || !id.isDirect())) {
      json.remove("replies");
    }
    boolean isInScope =
        entry.conv().isJoined
            || also.contains(entry.conv().id)
            || "message_delete".equals(type)
            || !post.cause.isEmpty() && !type.startsWith("reaction");
    boolean isErased =
        post.text.isEmpty() && !"chat".equals(type) && !"message_delete".equals(type);
    return Optional.<StreamEvent>of(new StreamEvent.Happened(parsed(json)))
        .filter(any -> isInScope && !isErased);
  }

  /** Returns whether the reader had access to the room at the time of an entry. */
  private boolean wasReadable(Entry entry) {
    return node.entries.stream()
        .filter(other -> other.conv() == entry.conv() && other.index() < entry.index())
        .filter(other -> other.conv().isPrivate || other.index() > node.limitedAt)
        .map(other -> other.fields().path("type").asText())
        .filter(type -> "room_add".equals(type) || "room_delete".equals(type))
        .reduce((first, last) -> last)
        .map("room_add"::equals)
        .orElse(entry.conv().wasGranted);
  }
}
