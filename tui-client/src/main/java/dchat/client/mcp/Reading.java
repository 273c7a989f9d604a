package dchat.client.mcp;

import static dchat.client.mcp.ToolException.require;
import static dchat.client.mcp.ToolException.unwrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.threads.ThreadPage;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** The tool that reads one conversation or thread. */
record Reading(View view, JsonNode args) {
  private static final int MAX_MESSAGES = 50;
  private static final int WITH_NEIGHBOURS = 11;

  ObjectNode read() {
    require(args.has("conversation") || args.has("message"), "Add conversation or message.");
    if (!args.has("message")) {
      ConversationId id = view.conversation(args.get("conversation").asText());
      return read(part -> unwrap(view.library().read(id, part)), new Part.Newest(), MAX_MESSAGES);
    }
    ChatEvent target = view.message(args.get("message").asText());
    ConversationId id = target.conversation();
    Part around = new Part.Around(target.index());
    if (target.root().isEmpty() && target.summary().isEmpty()) {
      return read(part -> unwrap(view.library().read(id, part)), around, WITH_NEIGHBOURS);
    }
    Function<Part, ThreadPage> get = part -> unwrap(view.library().replies(id, target.id(), part));
    ObjectNode result = Results.object();
    result.set("root", Results.message(view, get.apply(new Part.Before(1)).root(), true));
    return result.setAll(read(get.andThen(ThreadPage::replies), around, MAX_MESSAGES));
  }

  private ObjectNode read(Function<Part, MessagePage> source, Part usual, int limit) {
    Part part = args.has("cursor") ? cursor() : args.has("since") ? since(source) : usual;
    MessagePage page = source.apply(part);
    List<ChatEvent> all = page.lines();
    long target = part instanceof Part.Around(long index) ? index : Long.MAX_VALUE;
    long centre =
        part instanceof Part.After ? 0 : all.stream().filter(one -> one.index() < target).count();
    Function<ChatEvent, ObjectNode> json = one -> Results.message(view, one, one.index() == target);
    Comparator<ChatEvent> distance = Comparator.comparing(m -> Math.abs(all.indexOf(m) - centre));
    List<ChatEvent> nearest = all.stream().sorted(distance).limit(limit).toList();
    List<ChatEvent> fitting = nearest.subList(0, Results.fit(nearest, json).size());
    List<ChatEvent> shown = all.stream().filter(fitting::contains).toList();
    ObjectNode result = Results.object();
    result.putArray("items").addAll(shown.stream().map(json).toList());
    if (!shown.isEmpty() && (page.older() || !shown.contains(all.getFirst()))) {
      result.put("olderCursor", "before:" + shown.getFirst().index());
    }
    if (!shown.isEmpty() && (page.newer() || !shown.contains(all.getLast()))) {
      result.put("newerCursor", "after:" + shown.getLast().index());
    }
    return result;
  }

  private Part cursor() {
    String cursor = args.get("cursor").asText();
    require(cursor.matches("(before|after):\\d{1,18}"), "Pass a cursor from a result unchanged.");
    long index = Long.parseLong(cursor.split(":")[1]);
    return cursor.startsWith("after") ? new Part.After(index) : new Part.Before(index);
  }

  /** Bisects the log for the last earlier message, because nodes page only by index. */
  private Part since(Function<Part, MessagePage> source) {
    Instant time = time(args.get("since").asText().replace(' ', 'T'));
    long low = 0;
    long high = Long.MAX_VALUE;
    for (long probe = high; low + 1 < high; probe = low + (high - low) / 2) {
      Part part = probe == Long.MAX_VALUE ? new Part.Newest() : new Part.Before(probe + 1);
      List<ChatEvent> page = source.apply(part).lines();
      int earlier = (int) page.stream().takeWhile(one -> one.at().isBefore(time)).count();
      if (earlier > 0 && (earlier < page.size() || part instanceof Part.Newest)) {
        return new Part.After(page.get(earlier - 1).index());
      } else if (earlier < page.size()) {
        high = page.getFirst().index();
      } else if (part instanceof Part.Newest) {
        return part;
      } else {
        low = probe;
      }
    }
    return new Part.After(low);
  }

  private static Instant time(String text) {
    var format = DateTimeFormatter.ISO_DATE_TIME.withZone(ZoneId.systemDefault());
    try {
      return format.parse(text.contains("T") ? text : text + "T00:00", Instant::from);
    } catch (DateTimeException e) {
      throw new ToolException("Write since as 2026-03-01, 2026-03-01T09:30 or 2026-03-01T09:30Z.");
    }
  }
}
