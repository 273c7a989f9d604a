package dchat.webhook;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.ChatSyntax;
import dchat.http.message.Json;
import dchat.http.message.ProblemType;
import dchat.service.MentionSyntax;
import dchat.slack.Values;
import java.util.Optional;

/**
 * A message of a program.
 *
 * @param text all of it, however long; empty if there was none
 * @param user the author's name that the program wants
 * @param channel the room that the program wants
 * @param thread the thread that the program wants
 * @param mayMention false if strangers have written parts of it, such as the title of an issue
 */
record ProgramMessage(
    String text,
    Optional<String> user,
    Optional<String> channel,
    ThreadFields thread,
    boolean mayMention) {

  /** A real body of the largest size has about half as many. */
  private static final int MAX_TOKENS = 150_000;

  private static final int MAX_DEPTH = 100;

  /** Programs and people who write JSON by hand put line ends into strings. */
  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxTokenCount(MAX_TOKENS)
                          .maxNestingDepth(MAX_DEPTH)
                          .build())
                  .build())
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /** Cleans the text here, so that no format can forget one of its parts. */
  ProgramMessage {
    text = mayMention ? Lines.clean(text) : MentionSyntax.withoutMarks(Lines.clean(text));
  }

  ProgramMessage(
      String text, Optional<String> user, Optional<String> channel, ThreadFields thread) {
    this(text, user, channel, thread, true);
  }

  ProgramMessage(String text) {
    this(text, Optional.empty(), Optional.empty(), ThreadFields.NONE);
  }

  static ProgramMessage ofStrangers(String text) {
    return new ProgramMessage(text, Optional.empty(), Optional.empty(), ThreadFields.NONE, false);
  }

  /**
   * Reads JSON or plain text.
   *
   * @param gitHubEvent the header {@code X-GitHub-Event}
   * @throws dchat.http.message.ProblemException if the JSON isn't valid
   */
  static ProgramMessage of(String content, Optional<String> gitHubEvent) {
    String stripped = content.strip();
    if (!stripped.startsWith("{")) {
      return new ProgramMessage(stripped);
    }
    ObjectNode message = json(stripped);
    if (message.path("alerts").isArray()) {
      return Alerts.read(message);
    }
    ProgramMessage slack = SlackMessage.read(message);
    // Gitea sends GitHub's header with messages in Slack's format, too.
    return GitHubEvent.is(message) || gitHubEvent.isPresent() && slack.text().isEmpty()
        ? GitHubEvent.read(message, gitHubEvent)
        : slack;
  }

  /** Returns whether an answer is meant only for the person who has called the program. */
  static boolean isEphemeral(String content) {
    return content.startsWith("{")
        && "ephemeral".equalsIgnoreCase(json(content).path("response_type").asText());
  }

  /**
   * Returns the whole text. A webhook has one room, so if the program wants another one, the text
   * names it.
   *
   * @param room the webhook's
   */
  public String textFor(String room) {
    String wanted =
        channelName()
            .filter(name -> ChatSyntax.isName(name) && !isFor(room))
            // The id of a room in Slack.
            .filter(name -> !name.matches("[CDG][A-Z0-9]{8,}"))
            .map(name -> "#" + name + ": ")
            .orElse("");
    return wanted + text;
  }

  /** Returns whether the sender names this room as its channel. */
  boolean isFor(String room) {
    return channelName().filter(room::equalsIgnoreCase).isPresent();
  }

  private Optional<String> channelName() {
    return channel.map(name -> name.strip().replaceFirst("^#", ""));
  }

  /**
   * Returns the text to post, without its middle if it is too long.
   *
   * @param max in Unicode characters
   */
  public String textFor(String room, int max) {
    String whole = textFor(room);
    // A cut can take a name out of the code or the link that it was in.
    boolean isSafe = mayMention || whole.codePointCount(0, whole.length()) <= max;
    return Lines.shortened(isSafe ? whole : MentionSyntax.withoutAnyMarks(whole), max);
  }

  private static ObjectNode json(String text) {
    try {
      if (JSON.readTree(text) instanceof ObjectNode object) {
        return object;
      }
    } catch (StreamConstraintsException e) {
      throw ProblemType.BODY_TOO_LARGE.exception(
          "The JSON is too complex. It may have up to %d tokens and %d levels."
              .formatted(MAX_TOKENS, MAX_DEPTH));
    } catch (JacksonException e) {
      throw Json.malformed(e);
    }
    throw ProblemType.MALFORMED_JSON.exception("The body must be a JSON object.");
  }

  static Optional<String> optional(JsonNode object, String... fields) {
    return Optional.of(Values.text(object, fields)).filter(value -> !value.isEmpty());
  }
}
