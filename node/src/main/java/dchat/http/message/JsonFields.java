package dchat.http.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The fields of a JSON body, parsed strictly. Error messages never quote a value. */
public final class JsonFields {
  private final ObjectNode object;

  private JsonFields(ObjectNode object) {
    this.object = object;
  }

  /**
   * @throws ProblemException if it isn't one JSON object with only {@code known} fields
   */
  public static JsonFields of(byte[] body, String... known) {
    return of(Json.readObject(body), known);
  }

  private static JsonFields of(ObjectNode object, String... known) {
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      if (!List.of(known).contains(field.getKey())) {
        throw unknown(field.getKey(), List.of(known));
      }
    }
    return new JsonFields(object);
  }

  /** Returns the fields of a missing body. */
  public static JsonFields none() {
    return new JsonFields(Json.object());
  }

  /** Returns whether a field is present and not null. */
  public boolean has(String field) {
    return object.hasNonNull(field);
  }

  /** Returns whether a field is present and null, which removes a value in some requests. */
  public boolean isNull(String field) {
    return object.path(field).isNull();
  }

  /** A required time with its offset. */
  public Instant time(String field) {
    try {
      return OffsetDateTime.parse(required(field).strip()).toInstant();
    } catch (DateTimeParseException e) {
      throw wrongType(field, "a time with its offset, such as 2027-03-01T09:00:00Z");
    }
  }

  /** A required string. May be blank. */
  public String required(String field) {
    return optional(field).orElseThrow(() -> missing(field));
  }

  /** An optional string. */
  public Optional<String> optional(String field) {
    if (!has(field)) {
      return Optional.empty();
    }
    JsonNode value = object.path(field);
    if (!value.isTextual()) {
      throw wrongType(field, "a string");
    }
    return Optional.of(value.asText());
  }

  /** The name of a user or room. */
  public String name(String field) {
    return Valid.name(field, Valid.notBlank(field, required(field)));
  }

  public Optional<String> optionalName(String field) {
    return optional(field).map(value -> Valid.name(field, value));
  }

  /** A text of at most {@code maxLength} Unicode characters. */
  public String text(String field, int maxLength) {
    return Valid.text(field, Valid.notBlank(field, required(field)), maxLength);
  }

  /** The same, but it may be blank, and is empty if it is missing. */
  public String optionalText(String field, int maxLength) {
    return Valid.text(field, optional(field).orElse(""), maxLength);
  }

  public String requiredId(String field) {
    return Valid.id(field, required(field));
  }

  /** An optional id of a message. */
  public Optional<String> id(String field) {
    return optional(field).map(value -> Valid.id(field, value));
  }

  /** An optional list of names of accounts. */
  public List<String> names(String field, int max) {
    return strings(field, max, "names", value -> Valid.name(field, value));
  }

  /** An optional list of ids. */
  public List<String> ids(String field, int max) {
    return strings(field, max, "ids", value -> Valid.id(field, value));
  }

  private List<String> strings(String field, int max, String what, UnaryOperator<String> valid) {
    if (!has(field)) {
      return List.of();
    }
    JsonNode values = object.path(field);
    List<String> ids = new ArrayList<>();
    for (JsonNode value : values) {
      if (value.isTextual()) {
        ids.add(valid.apply(value.asText()));
      }
    }
    if (!values.isArray() || ids.size() < values.size() || ids.size() > max) {
      throw wrongType(field, "a list of at most " + max + " " + what);
    }
    return ids;
  }

  /**
   * A list of objects, which may be missing.
   *
   * @param known the fields that each object may contain
   */
  public List<JsonFields> objects(String field, String... known) {
    if (!has(field)) {
      return List.of();
    }
    JsonNode values = object.path(field);
    List<JsonFields> objects = new ArrayList<>();
    for (JsonNode value : values) {
      if (value instanceof ObjectNode each) {
        objects.add(of(each, known));
      }
    }
    if (!values.isArray() || objects.size() < values.size()) {
      throw wrongType(field, "a list of objects");
    }
    return objects;
  }

  public boolean flag(String field) {
    if (!has(field)) {
      return false;
    }
    JsonNode value = object.path(field);
    if (!value.isBoolean()) {
      throw wrongType(field, "true or false");
    }
    return value.asBoolean();
  }

  public Optional<Boolean> optionalFlag(String field) {
    return has(field) ? Optional.of(flag(field)) : Optional.empty();
  }

  public boolean requiredFlag(String field) {
    if (!has(field)) {
      throw missing(field);
    }
    return flag(field);
  }

  public Optional<Long> optionalNumber(String field) {
    return has(field) ? Optional.of(number(field)) : Optional.empty();
  }

  /** A whole number that isn't negative. */
  public long number(String field) {
    if (!has(field)) {
      throw missing(field);
    }
    return number(field, object.path(field));
  }

  /** A list of at least one such number. */
  public List<Long> numbers(String field, int max) {
    if (!has(field)) {
      throw missing(field);
    }
    JsonNode values = object.path(field);
    if (!values.isArray() || values.isEmpty() || values.size() > max) {
      throw wrongType(field, "a list of 1 to " + max + " integers");
    }
    return values.valueStream().map(value -> number(field, value)).toList();
  }

  private static long number(String field, JsonNode value) {
    // Some languages write 17.0 for a whole number that was the result of a division.
    if (!value.isNumber()
        || !value.canConvertToExactIntegral()
        || !value.canConvertToLong()
        || value.asLong() < 0) {
      throw wrongType(field, "a non-negative integer");
    }
    return value.asLong();
  }

  public static ProblemException unknown(String field, List<String> known) {
    return ProblemType.UNKNOWN_FIELD.exception(
        field.length() <= 64 ? field : field.substring(0, 64),
        known.isEmpty()
            ? "This request has no fields."
            : "Fields are " + String.join(", ", known) + ".");
  }

  public static ProblemException missing(String field) {
    return ProblemType.MISSING_FIELD.exception(field, field + " is missing.");
  }

  public static ProblemException wrongType(String field, String wanted) {
    return ProblemType.WRONG_FIELD_TYPE.exception(
        field, FieldWords.subject(field) + " must be " + wanted + ".");
  }
}
