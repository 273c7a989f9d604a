package dchat.http.message;

import com.fasterxml.jackson.core.JsonGenerator;
import dchat.chat.event.ChatEvent;
import dchat.chat.paging.PageStatus;
import dchat.chat.thread.ThreadSummary;
import dchat.chat.thread.Threading;
import dchat.chat.thread.UnreadThreads;
import java.io.IOException;
import java.util.List;

/** The part of {@link ChatJson} that writes threads. */
final class ThreadJson {

  private ThreadJson() {}

  /** Writes the fields that a message or a deletion has because of a thread. */
  static void writeFields(JsonGenerator json, ChatEvent event) throws IOException {
    switch (event.details().threading()) {
      case Threading.None _ -> {}
      case Threading.Root root -> {
        writeSummary(json, root.summary());
        writeFlag(json, "following", root.following());
        writeFlag(json, "newReplies", root.hasNewReplies());
      }
      case Threading.Within thread when event.deletesRoot() -> writeSummary(json, thread.summary());
      case Threading.Within thread -> {
        json.writeStringField("thread", thread.quote().id());
        writeFlag(json, "alsoInRoom", event.type() == ChatEvent.Type.CHAT && !thread.threadOnly());
        writeRoot(json, thread);
      }
    }
  }

  private static void writeRoot(JsonGenerator json, Threading.Within thread) throws IOException {
    json.writeObjectFieldStart("root");
    json.writeNumberField("index", thread.root());
    json.writeStringField("user", thread.quote().user());
    if (thread.quote().text().isPresent()) {
      json.writeStringField("text", thread.quote().text().get());
    }
    writeSummary(json, thread.summary());
    json.writeEndObject();
  }

  private static void writeSummary(JsonGenerator json, ThreadSummary summary) throws IOException {
    json.writeNumberField("replies", summary.replies());
    if (summary.replies() > 0) {
      json.writeNumberField("lastReply", summary.lastReply());
      json.writeStringField("lastReplyAt", Json.time(summary.lastReplyAtMillis()));
      ChatJson.writeNames(json, "repliedBy", summary.authors());
    }
    if (summary.state().isPresent()) {
      json.writeStringField("state", summary.state().get());
    }
    if (summary.page().isPresent()) {
      json.writeFieldName("page");
      writePage(json, summary.page().get());
    }
    json.writeNumberField("threadVersion", summary.version());
  }

  static void writePage(JsonGenerator json, PageStatus page) throws IOException {
    json.writeStartObject();
    json.writeNumberField("id", page.id());
    json.writeStringField("state", page.state().code());
    if (page.takenBy().isPresent()) {
      json.writeStringField("takenBy", page.takenBy().get());
    }
    json.writeEndObject();
  }

  static void writeFlag(JsonGenerator json, String field, boolean value) throws IOException {
    if (value) {
      json.writeBooleanField(field, true);
    }
  }

  /** Writes an entry of the list of followed threads. */
  static void writeListed(JsonGenerator json, UnreadThreads.Entry thread) throws IOException {
    json.writeStartObject();
    json.writeFieldName("root");
    ChatJson.writeEvent(json, thread.root());
    writeCounts(json, thread);
    json.writeEndObject();
  }

  /** Writes the field {@code threads} of the unread counts. */
  static void writeUnread(JsonGenerator json, List<UnreadThreads.Entry> threads)
      throws IOException {
    json.writeArrayFieldStart("threads");
    for (UnreadThreads.Entry thread : threads) {
      json.writeStartObject();
      json.writeNumberField("root", thread.root().index());
      json.writeStringField("id", thread.root().id());
      json.writeStringField(thread.root().isDirect() ? "user" : "room", thread.where().name());
      writeCounts(json, thread);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeCounts(JsonGenerator json, UnreadThreads.Entry thread)
      throws IOException {
    ChatJson.writeCount(json, thread.unread());
    json.writeNumberField("mentions", thread.mentions());
    ChatJson.writeIndexes(json, thread.indexes());
  }
}
