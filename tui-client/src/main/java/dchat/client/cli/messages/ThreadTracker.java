package dchat.client.cli.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.threads.ThreadLookup;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the events of one thread. Edits, reactions and pins name only their message, so it keeps
 * the ids of all the thread's messages.
 */
final class ThreadTracker {
  private final ThreadLookup lookup;
  private final ThreadName.Found named;
  private final Set<String> ids = new HashSet<>();
  private final Deque<JsonNode> recent = new ArrayDeque<>();
  private JsonNode root = MissingNode.getInstance();
  private long first = Long.MAX_VALUE;
  private long last;

  ThreadTracker(ThreadLookup lookup, ThreadName.Found named) {
    this.lookup = lookup;
    this.named = named;
  }

  /** Reads the root, and the replies that earlier calls haven't read. */
  Outcome<ThreadTracker> catchUp() {
    Outcome<Reply> page;
    do {
      page = lookup.repliesAfter(named.conversation(), named.id(), last);
    } while (page instanceof Outcome.Done(Reply reply) && take(reply.body()));
    return page.map(reply -> this);
  }

  /** Returns whether there is another page. */
  private boolean take(JsonNode page) {
    root = page.path("root");
    remember(root);
    long before = last;
    for (JsonNode reply : page.path("messages")) {
      remember(reply);
      last = Math.max(last, index(reply));
      recent.add(reply);
      if (recent.size() > TailPrinter.RECENT_LINES) {
        recent.removeFirst();
      }
    }
    return page.path("more").asBoolean() && last > before;
  }

  private void remember(JsonNode message) {
    ids.add(message.path("id").asText());
    first = Math.min(first, index(message));
  }

  ConversationId conversation() {
    return named.conversation();
  }

  long rootIndex() {
    return index(root);
  }

  /** Returns the index after which the thread begins. */
  long start() {
    return Math.max(0, first - 1);
  }

  /** Returns the root and the last few replies, in the order of the log. */
  List<JsonNode> newest() {
    return Stream.concat(Stream.of(root), recent.stream())
        .sorted(Comparator.comparingLong(ThreadTracker::index))
        .toList();
  }

  /** Returns whether the next event of the thread's conversation belongs to the thread. */
  boolean accept(JsonNode event) {
    String message = event.path(event.has("message") ? "message" : "id").asText();
    if (event.has("thread") && event.path("thread").equals(root.path("id"))) {
      ids.add(message);
    }
    return ids.contains(message);
  }

  private static long index(JsonNode event) {
    return event.path("index").asLong();
  }
}
