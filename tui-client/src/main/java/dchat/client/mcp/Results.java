package dchat.client.mcp;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageLink;
import dchat.client.unicode.Sanitizer;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds results. Text from the chat appears only in JSON strings, which it can't break out of. */
final class Results {
  static final int MAX_CHARS = 20_000;
  private static final int EXCERPT_CHARS = 800;
  private static final int MAX_REACTORS = 30;

  private Results() {}

  static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  static String time(Instant at) {
    return at.truncatedTo(ChronoUnit.MINUTES)
        .atZone(ZoneId.systemDefault())
        .toOffsetDateTime()
        .toString();
  }

  /** Returns as many items as fit into a result, but at least one, so that paging advances. */
  static <T> List<ObjectNode> fit(Iterable<T> items, Function<T, ObjectNode> convert) {
    List<ObjectNode> page = new ArrayList<>();
    int size = 0;
    for (T item : items) {
      ObjectNode json = convert.apply(item);
      size += json.toString().length();
      if (size > MAX_CHARS && !page.isEmpty()) {
        break;
      }
      page.add(json);
    }
    return page;
  }

  static ObjectNode message(View view, ChatEvent message, boolean whole) {
    String guest = message.standing().isUnregistered() ? "~" : "";
    String text = message.type() == ChatEvent.Type.CHAT ? message.text() : message.deed();
    ObjectNode json = object().put("in", message.conversation().label());
    json.put("from", guest + message.user()).put("at", time(message.at())).put("text", text);
    if (!whole && text.codePointCount(0, text.length()) > EXCERPT_CHARS) {
      json.put("text", text.substring(0, text.offsetByCodePoints(0, EXCERPT_CHARS)));
      json.put("truncated", true);
    }
    if (guest.isEmpty() && message.standing() != ChatEvent.Standing.GONE) {
      Optional.ofNullable(view.people().displayNames().get(message.user()))
          .ifPresent(shown -> json.put("displayName", shown.name()));
      if (view.people().limited().containsKey(message.user())) {
        json.put("external", true);
      }
    }
    MessageLink.parse(text.substring(text.lastIndexOf('\n') + 1))
        .filter(last -> last.base().isPresent())
        .ifPresent(last -> json.put("forwards", last.toString()));
    var details = message.details();
    Stream.of("deleted", "edited", "pinned").filter(details::is).forEach(is -> json.put(is, true));
    details.answered().ifPresent(quote -> json.putObject("quotes").put(quote.user(), quote.text()));
    details.files().forEach(file -> json.withArray("files").add(Sanitizer.line(file.name())));
    details.reactions().forEach((emoji, by) -> json.withObject("reactions").put(emoji, by.size()));
    for (var reaction : details.reactions().entrySet()) {
      var names = json.withObject("reactedBy").putArray(reaction.getKey());
      reaction.getValue().stream().limit(MAX_REACTORS).forEach(names::add);
    }
    message.root().ifPresent(root -> json.put("thread", root.index()));
    message.summary().ifPresent(thread -> json.put("replies", thread.replies()));
    String link = MessageLink.of(view.client(), message.index()).toString();
    return message.type() == ChatEvent.Type.CHAT ? json.put("link", link) : json;
  }
}
