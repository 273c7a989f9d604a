package dchat.client.api.transport;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.unicode.Sanitizer;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Reads and writes JSON for the features' decoders. Unknown fields are ignored, missing ones are
 * empty. Strings pass {@link Sanitizer} here, so that nothing from the cluster can control a
 * terminal. The trees stay as they were sent, for scripts.
 */
public final class Json {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private Json() {}

  /** Writes a map or a tree. */
  static String write(Object fields) {
    return MAPPER.valueToTree(fields).toString();
  }

  /** Parses a body. Returns empty if it isn't JSON. */
  public static Optional<JsonNode> tree(String body) {
    try {
      return Optional.ofNullable(MAPPER.readTree(body)).filter(JsonNode::isObject);
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  public static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  /**
   * Copies an object while reading, in constant memory. Returns the number of bytes read.
   *
   * @param files receives the files in its list of this name
   */
  public static long copy(InputStream body, Writer out, boolean indented, Consumer<JsonNode> files)
      throws IOException {
    try (JsonParser parser = MAPPER.createParser(body);
        JsonGenerator copy = MAPPER.createGenerator(out)) {
      copy.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
      if (indented) {
        copy.useDefaultPrettyPrinter();
      }
      while (parser.nextToken() != null) {
        copy.copyCurrentEvent(parser);
        if (parser.currentToken() == JsonToken.START_ARRAY
            && "files".equals(parser.currentName())) {
          while (parser.nextToken() == JsonToken.START_OBJECT) {
            JsonNode file = MAPPER.readTree(parser);
            files.accept(file);
            MAPPER.writeTree(copy, file);
          }
          copy.copyCurrentEvent(parser);
        }
      }
      return parser.currentLocation().getByteOffset();
    }
  }

  /**
   * Passes each element of a JSON array to {@code each} while reading, in constant memory. Returns
   * the number of bytes read.
   */
  public static long elements(InputStream body, Consumer<JsonNode> each) throws IOException {
    try (JsonParser parser = MAPPER.createParser(body)) {
      if (parser.nextToken() != JsonToken.START_ARRAY) {
        throw new IOException("the answer isn't a JSON array");
      }
      while (parser.nextToken() == JsonToken.START_OBJECT) {
        each.accept(MAPPER.readTree(parser));
      }
      if (parser.currentToken() != JsonToken.END_ARRAY) {
        throw new IOException("the answer is incomplete");
      }
      return parser.currentLocation().getByteOffset();
    }
  }

  /** Returns a string as it was sent. It must not be shown like this. */
  public static String raw(JsonNode node, String field) {
    return node.path(field).asText("");
  }

  /** Returns a string as one line that is safe to show. */
  public static String text(JsonNode node, String field) {
    return Sanitizer.line(raw(node, field));
  }

  public static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).map(Sanitizer::line).toList();
  }

  public static Optional<String> optional(JsonNode node, String field) {
    return Optional.ofNullable(node.path(field).textValue())
        .map(Sanitizer::line)
        .filter(text -> !text.isEmpty());
  }

  public static OptionalLong number(JsonNode node, String field) {
    JsonNode value = node.path(field);
    return value.isIntegralNumber() ? OptionalLong.of(value.asLong()) : OptionalLong.empty();
  }

  public static Instant instant(JsonNode node, String field) {
    return optionalInstant(node, field).orElse(Instant.EPOCH);
  }

  public static Optional<Instant> optionalInstant(JsonNode node, String field) {
    try {
      return optional(node, field).map(Instant::parse);
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
