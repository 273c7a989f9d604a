package dchat.client.mcp;

import static dchat.client.mcp.ToolException.require;
import static dchat.client.mcp.ToolException.unwrap;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.Profiles;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Library;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.rooms.Room;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The part of the chat that one tool call may see. If restricted, that is only these rooms. */
record View(ClusterClient client, List<Room> rooms, boolean restricted, Profiles people) {
  private static final Pattern UNKNOWN_ACCOUNT = Pattern.compile("There is no account (\\S+)\\.");
  private static final Pattern IN_FILTER = Pattern.compile("(?iU)(?<!\\S)in:\\s*(\\S*)");

  Library library() {
    return client.library().current();
  }

  String account() {
    return client.session().orElseThrow().name();
  }

  boolean shows(ConversationId id) {
    return !restricted || rooms.stream().anyMatch(room -> room.id().equals(id));
  }

  Optional<Room> room(ConversationId id) {
    return rooms.stream()
        .filter(room -> room.id().equals(id) || room.formerNames().contains(id.key()))
        .findFirst();
  }

  long roomId(String name) {
    Optional<Long> id = room(ConversationId.parse(name)).map(r -> r.conversationId().orElse(-1));
    require(id.orElse(-1L) >= 0, "Unknown room '" + name + "'. Ask the user to correct --rooms.");
    return id.get();
  }

  ConversationId conversation(String label) {
    ConversationId id = ConversationId.parse(label);
    boolean known = room(id).isPresent() || id.isDirect() && id.isValid() && !restricted;
    require(known, "'" + label + "' not found. Use a #room or @account from list_conversations.");
    return room(id).map(Room::id).orElse(id);
  }

  /** Adds similar names to a node's complaint about an unknown account. */
  String explain(String error) {
    Matcher unknown = UNKNOWN_ACCOUNT.matcher(error);
    List<String> similar =
        unknown.matches() && !restricted
            ? library().names(unknown.group(1)).answer().orElse(List.of())
            : List.of();
    return similar.isEmpty()
        ? error
        : error + " Did you mean @" + String.join(", @", similar) + "?";
  }

  ChatEvent message(String link) {
    Optional<MessageLink> parsed = MessageLink.parse(link);
    require(parsed.isPresent(), "Give a message's link, or the number at the end of its link.");
    ChatEvent message = unwrap(library().message(parsed.get()));
    require(shows(message.conversation()), "That message is outside the allowed rooms.");
    return message;
  }

  /** Narrows the query itself, because even a cursor would reveal matches in other rooms. */
  String narrow(String query) {
    if (!restricted) {
      return query;
    }
    require(!rooms.isEmpty(), "No allowed room is left. Ask the user to correct --rooms.");
    Matcher filters = IN_FILTER.matcher(query);
    var named = filters.results().flatMap(in -> Stream.of(in.group(1).split(","))).toList();
    var ids =
        named.isEmpty() ? rooms.stream().map(Room::id) : named.stream().map(this::conversation);
    String in = "in:" + String.join(",", ids.map(ConversationId::label).toList());
    String narrowed = in + " " + filters.replaceAll(" ");
    require(narrowed.length() <= 256, "The search is too long. Choose a few rooms with in:.");
    return narrowed;
  }
}
