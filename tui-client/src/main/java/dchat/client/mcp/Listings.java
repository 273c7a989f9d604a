package dchat.client.mcp;

import static dchat.client.mcp.ToolException.require;
import static dchat.client.mcp.ToolException.unwrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.Level;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.Unread;
import dchat.client.api.threads.UnreadThread;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The tools that list across conversations. A cursor names the last item of the previous page. */
record Listings(String tool, View view, JsonNode args) {
  private static final int PREVIEW_MESSAGES = 8;

  ObjectNode search() {
    String query = view.narrow(args.path("query").asText());
    var found = unwrap(view.library().search(query, cursor(".+")));
    var shown = found.lines().stream().filter(hit -> view.shows(hit.conversation())).toList();
    ObjectNode result = page(shown, this::excerpt, ChatEvent::index, found.older());
    found.missingSince().ifPresent(at -> result.put("notYetSearchableSince", Results.time(at)));
    if (found.stoppedEarly()) {
      result.put("incomplete", "Older messages haven't been searched yet. Go on with nextCursor.");
    }
    return result;
  }

  ObjectNode mentions() {
    var before = cursor("\\d{1,18}").stream().mapToLong(Long::parseLong).findAny();
    while (true) {
      var call = AttentionCalls.activity(!args.path("include_read").asBoolean(), before);
      Activity all = Activity.of(unwrap(view.library().read(call)).body(), view.account());
      var shown =
          all.items().stream().filter(it -> view.shows(it.message().conversation())).toList();
      if (!shown.isEmpty() || !all.more()) {
        return page(
            shown,
            it -> excerpt(it.message()).put("cause", it.cause().wireName()).put("read", it.read()),
            Activity.Item::index,
            all.more() ? Optional.of(shown.getLast().index()) : Optional.empty());
      }
      before = OptionalLong.of(all.items().getLast().index());
    }
  }

  ObjectNode conversations() {
    var items = new TreeMap<String, Supplier<ObjectNode>>();
    Stream.concat(view.rooms().stream().map(Room::id), unreadState().entries().keySet().stream())
        .filter(view::shows)
        .forEach(id -> items.put(id.label(), () -> describe(id)));
    return page(items);
  }

  private ObjectNode describe(ConversationId id) {
    ObjectNode json = Results.object().put("conversation", id.label());
    view.room(id).ifPresent(room -> json.put("topic", room.topic()));
    view.room(id).filter(Room::isPrivate).ifPresent(room -> json.put("private", true));
    view.room(id).filter(Room::archived).ifPresent(room -> json.put("archived", true));
    return json;
  }

  /** The keys sort direct messages first, then rooms with mentions, threads and other rooms. */
  ObjectNode unread() {
    Unread state = unreadState();
    var items = new TreeMap<String, Supplier<ObjectNode>>();
    for (ConversationId id : state.entries().keySet()) {
      Unread.Entry entry = state.entries().get(id);
      boolean muted = entry.level().filter(Level::isMuted).isPresent();
      if (entry.joined() && !muted && view.shows(id) && entry.unread().messageCount() > 0) {
        int rank = id.isDirect() ? 1 : entry.unread().mentionCount() > 0 ? 2 : 4;
        items.put(rank + id.label(), () -> preview(id, entry));
      }
    }
    state.threads().stream()
        .filter(thread -> view.shows(thread.conversation()))
        .forEach(thread -> items.put("3-" + thread.root(), () -> preview(thread)));
    return page(items).put("total", items.size());
  }

  private ObjectNode preview(ConversationId id, Unread.Entry entry) {
    ObjectNode json = Results.object().put("conversation", id.label());
    var page = view.library().readCollapsed(id, OptionalLong.empty(), new Part.Newest());
    // One conversation that was just deleted must not hide the others.
    return page instanceof Outcome.Rejected<?> rejected
        ? json.put("error", rejected.detail())
        : preview(json, unwrap(page), entry.marker());
  }

  private ObjectNode preview(UnreadThread thread) {
    var page =
        unwrap(view.library().replies(thread.conversation(), thread.id(), new Part.Newest()));
    ObjectNode json = Results.object().set("root", excerpt(page.root()));
    return preview(json, page.replies(), thread.unread().beforeFirst(page.marker()));
  }

  private ObjectNode preview(ObjectNode json, MessagePage page, long marker) {
    List<ChatEvent> later = page.lines().stream().filter(one -> one.index() > marker).toList();
    var unread =
        later.stream().filter(m -> !m.isTakenBack() && !m.user().equals(view.account())).toList();
    boolean more = page.older() && later.size() == page.lines().size();
    json.put("unread", unread.size() + (more ? "+" : ""));
    int omitted = Math.max(0, unread.size() - PREVIEW_MESSAGES);
    unread.stream()
        .skip(omitted)
        .forEach(one -> json.withArray("newest").add(excerpt(one).remove(List.of("in"))));
    return more || omitted > 0 ? json.put("readCursor", "after:" + marker) : json;
  }

  /** Refuses another tool's cursor, whose empty page would look like the end of the list. */
  private Optional<String> cursor(String pattern) {
    Optional<String> given = args.optional("cursor").map(JsonNode::asText);
    boolean valid = given.stream().allMatch(cursor -> cursor.matches(tool + ":" + pattern));
    require(valid, "Pass this tool's nextCursor unchanged as cursor.");
    return given.map(cursor -> cursor.substring(tool.length() + 1));
  }

  private Unread unreadState() {
    return Unread.of(unwrap(view.library().read(AttentionCalls.unread())).body());
  }

  private ObjectNode excerpt(ChatEvent message) {
    return Results.message(view, message, false);
  }

  private ObjectNode page(TreeMap<String, Supplier<ObjectNode>> items) {
    var keys = List.copyOf(items.tailMap(cursor(".+").orElse(""), false).keySet());
    return page(keys, key -> items.get(key).get(), key -> key, Optional.empty());
  }

  private <T> ObjectNode page(
      List<T> items, Function<T, ObjectNode> convert, Function<T, ?> cursor, Optional<?> rest) {
    ObjectNode result = Results.object();
    int size = result.putArray("items").addAll(Results.fit(items, convert)).size();
    Optional<?> next = size < items.size() ? Optional.of(cursor.apply(items.get(size - 1))) : rest;
    next.ifPresent(value -> result.put("nextCursor", tool + ":" + value));
    return result;
  }
}
