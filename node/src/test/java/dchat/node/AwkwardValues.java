package dchat.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dchat.node.DescribedRoute.Field;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Turns valid values into those that databases and the messages between nodes handle badly. */
final class AwkwardValues {
  /** More than an index of PostgreSQL takes. */
  private static final int UNINDEXABLE = 3_000;

  private static final int ALMOST_A_BODY = 60_000;
  private static final int MORE_THAN_A_FRAME = 300_000;
  private static final Pattern REPETITIONS = Pattern.compile("\\{\\d+,(\\d+)}\\$$");

  private final Random random;

  AwkwardValues(Random random) {
    this.random = random;
  }

  record Change(String name, UnaryOperator<JsonNode> of) {}

  List<Change> of(Field field) {
    JsonNode schema = field.schema();
    List<Change> changes = new ArrayList<>();
    String type = schema.path("type").asText("string");
    if (type.equals("array")) {
      int max = schema.path("maxItems").asInt(300);
      return List.of(repeated(max), repeated(max + 1));
    }
    if (type.equals("integer")) {
      long max = schema.path("maximum").asLong(Integer.MAX_VALUE);
      // A node waits for an index that it hasn't reached, and then answers 503 as it should.
      boolean waits = field.name().equals("X-DChat-Min-Index");
      for (long number : waits ? new long[0] : new long[] {max, max + 1, Long.MAX_VALUE}) {
        changes.add(new Change("" + number, valid -> LongNode.valueOf(number)));
      }
      changes.add(new Change("2^64", valid -> BigIntegerNode.valueOf(BigInteger.TWO.pow(64))));
    }
    // HTTP can't carry the other characters in a header.
    boolean isHeader = field.in().equals("header");
    if (!isHeader) {
      changes.addAll(characters());
    }
    if (!type.equals("string")) {
      return changes;
    }
    Optional<Integer> max = maxLength(schema);
    max.ifPresent(length -> changes.addAll(List.of(padded(length), padded(length + 1))));
    if (!isHeader && !schema.has("enum")) {
      changes.add(wide(max.orElse(256)));
      if (schema.path("pattern").asText().contains("[0-9]*")) {
        changes.add(text("many digits", valid -> "9".repeat(30) + "d"));
      }
    }
    changes.add(padded(UNINDEXABLE));
    if (field.in().equals("body")) {
      changes.add(padded(ALMOST_A_BODY));
    }
    return changes;
  }

  /** Webhooks have no schema, and take larger bodies. */
  List<Change> forWebhooks() {
    List<Change> changes = new ArrayList<>(characters());
    changes.addAll(List.of(wide(UNINDEXABLE), padded(MORE_THAN_A_FRAME)));
    return changes;
  }

  private List<Change> characters() {
    return List.of(
        text("NUL", valid -> inserted(valid, '\0')),
        text("a lone surrogate", valid -> inserted(valid, (char) random.nextInt(0xd800, 0xe000))));
  }

  /** The beginning stays, because it may decide what the value means. */
  private String inserted(String valid, char character) {
    int length = valid.codePointCount(0, valid.length());
    int at = valid.offsetByCodePoints(0, random.nextInt(length * 3 / 4, length + 1));
    return valid.substring(0, at) + character + valid.substring(at);
  }

  private static Optional<Integer> maxLength(JsonNode schema) {
    return schema.has("maxLength")
        ? Optional.of(schema.path("maxLength").asInt())
        : REPETITIONS
            .matcher(schema.path("pattern").asText())
            .results()
            .map(found -> Integer.valueOf(found.group(1)))
            .findFirst();
  }

  private Change padded(int length) {
    return text(length + " letters", valid -> padded(valid, length, 'a', 26));
  }

  private Change wide(int length) {
    return text(length + " letters of four bytes", valid -> padded(valid, length, 0x20000, 40_000));
  }

  /** The letters are random, because PostgreSQL compresses a value before it checks its size. */
  private String padded(String valid, int length, int firstLetter, int letters) {
    var text = new StringBuilder(valid);
    random
        .ints(Math.max(0, length - valid.length()), firstLetter, firstLetter + letters)
        .forEach(text::appendCodePoint);
    return text.toString();
  }

  private static Change repeated(int count) {
    return new Change(
        count + " elements",
        valid -> {
          ArrayNode list = JsonNodeFactory.instance.arrayNode();
          while (list.size() < count) {
            list.add(valid.path(0));
          }
          return list;
        });
  }

  private static Change text(String name, UnaryOperator<String> change) {
    return new Change(name, valid -> TextNode.valueOf(change.apply(valid.asText())));
  }
}
