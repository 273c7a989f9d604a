package dchat.http.hook;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.ChatSyntax;
import dchat.http.message.Json;
import dchat.http.message.ProblemType;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A message of a program.
 *
 * @param text empty if there was none
 * @param user the author's name that the program wants
 * @param channel the room that the program wants
 * @param state whether the subject works
 * @param subject what the message is about, as far as that is known
 * @param event distinguishes two events with the same text, if the program does
 */
public record ProgramMessage(
    String text,
    Optional<String> user,
    Optional<String> channel,
    State state,
    String subject,
    String event) {

  /** Programs and people who write JSON by hand put line ends into strings. */
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS).build();

  private static final Pattern FORM = Pattern.compile("[\\w.%-]+=");

  /** Cleans the text here, too, so that no format can forget one of its parts. */
  public ProgramMessage {
    text = Lines.clean(text);
  }

  /**
   * Reads a body: JSON, a form with JSON in its field {@code payload}, or plain text.
   *
   * @throws dchat.http.message.ProblemException if the JSON isn't valid
   */
  public static ProgramMessage of(byte[] body) {
    String text = new String(body, StandardCharsets.UTF_8).replaceFirst("^\uFEFF", "").strip();
    String content = field(text, "payload").or(() -> field(text, "text")).orElse(text);
    return content.startsWith("{") ? of(json(content)) : plain(content);
  }

  /**
   * Returns the text to post. A webhook has one room, so if the program wants another one, the text
   * names it.
   *
   * @param room the webhook's
   * @param max in Unicode characters
   */
  public String textFor(String room, int max) {
    String wanted =
        channel
            .map(name -> name.strip().replaceFirst("^#", ""))
            .filter(name -> ChatSyntax.isName(name) && !name.equalsIgnoreCase(room))
            // The id of a room in Slack.
            .filter(name -> !name.matches("[CDG][A-Z0-9]{8,}"))
            .map(name -> "#" + name + ": ")
            .orElse("");
    return Lines.shortened(wanted + text, max);
  }

  private static ProgramMessage of(ObjectNode message) {
    if (GitHubEvent.is(message)) {
      return GitHubEvent.read(message);
    }
    return message.path("alerts").isArray() ? Alerts.read(message) : SlackMessage.read(message);
  }

  private static ProgramMessage plain(String text) {
    Lines lines = new Lines();
    lines.add(text);
    return new ProgramMessage(
        lines.atMost(SlackMessage.MAX_LINES),
        Optional.empty(),
        Optional.empty(),
        State.UNKNOWN,
        "",
        "");
  }

  /**
   * Returns a field of a form, which begins with the name of one. A text with a link such as {@code
   * https://example.org?a=b&text=c} doesn't.
   */
  private static Optional<String> field(String form, String name) {
    return form.startsWith(name + "=")
            || form.contains("&" + name + "=") && FORM.matcher(form).lookingAt()
        ? Arrays.stream(form.split("&"))
            .filter(field -> field.startsWith(name + "="))
            .findFirst()
            .map(field -> decoded(field.substring(name.length() + 1)).strip())
        : Optional.empty();
  }

  private static String decoded(String value) {
    try {
      return URLDecoder.decode(value, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      // Somebody has sent a text that only looks like a form.
      return value;
    }
  }

  private static ObjectNode json(String text) {
    try {
      if (JSON.readTree(text) instanceof ObjectNode object) {
        return object;
      }
    } catch (JacksonException e) {
      throw Json.malformed(e);
    }
    throw ProblemType.MALFORMED_JSON.exception("The body must be a JSON object.");
  }

  /** Returns a value as text. Programs also send numbers, and null for what is missing. */
  static String text(JsonNode object, String... fields) {
    for (String field : fields) {
      String value = object.path(field).asText("");
      if (!value.isBlank()) {
        return value;
      }
    }
    return "";
  }

  static Optional<String> optional(JsonNode object, String... fields) {
    return Optional.of(text(object, fields)).filter(value -> !value.isEmpty());
  }
}
