package dchat.client.importer;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Collects imported messages until they fill a request. */
final class ImportBatch {
  /**
   * A message, or a part of a long one.
   *
   * @param position of the message in its room
   */
  record Part(int position, ObjectNode json, boolean isLast) {}

  interface Sender {
    void send(List<Part> parts) throws IOException;
  }

  /** If the node refuses a file, the text gets the file's name. */
  private static final int MAX_MENTION_BYTES = 512;

  private final Sender sender;
  private final List<Part> parts = new ArrayList<>();
  private int bytes;

  ImportBatch(Sender sender) {
    this.sender = sender;
  }

  /** Returns the body of a request with these parts. */
  static ObjectNode body(List<Part> parts) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    body.putArray("messages").addAll(parts.stream().map(Part::json).toList());
    return body;
  }

  void add(int position, List<ObjectNode> message) throws IOException {
    for (int i = 0; i < message.size(); i++) {
      int size = size(message.get(i));
      if (bytes + size > ImportRequests.MAX_BYTES) {
        flush();
      }
      parts.add(new Part(position, message.get(i), i == message.size() - 1));
      bytes += size;
    }
  }

  private static int size(ObjectNode part) {
    return part.toString().getBytes(StandardCharsets.UTF_8).length
        + part.path("files").size() * MAX_MENTION_BYTES;
  }

  void flush() throws IOException {
    if (!parts.isEmpty()) {
      sender.send(List.copyOf(parts));
      parts.clear();
      bytes = 0;
    }
  }
}
