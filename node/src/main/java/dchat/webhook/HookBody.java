package dchat.webhook;

import dchat.http.message.ProblemType;
import dchat.slack.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.ContentType;

/**
 * The body of a request to a webhook, or of a program's answer: JSON, plain text, or a form with
 * one of both in its field {@code payload} or {@code text}.
 */
public record HookBody(ContentType type, byte[] bytes) {
  /** The fields of forms for Slack. Others are only named, because they may hold secrets. */
  static final List<String> FIELDS =
      List.of(
          "payload",
          "text",
          "username",
          "user",
          "channel",
          "icon_emoji",
          "icon_url",
          "token",
          ThreadFields.KEY,
          ThreadFields.TS,
          ThreadFields.STATE,
          ThreadFields.BROADCAST);

  static final int MAX_FIELDS = 100;

  /**
   * @param gitHubEvent the header {@code X-GitHub-Event}
   * @throws dchat.http.message.ProblemException if the body isn't valid
   */
  ProgramMessage read(Optional<String> gitHubEvent) {
    if (bytes.length > 1 && bytes[0] == 0x1f && bytes[1] == (byte) 0x8b) {
      throw ProblemType.BAD_REQUEST.exception("The body is compressed. Send it without gzip.");
    }
    return ofForm(formFields(), gitHubEvent)
        .orElseGet(() -> ProgramMessage.of(textWithoutForm(), gitHubEvent));
  }

  boolean isEphemeral() {
    List<Map.Entry<String, String>> fields = new ArrayList<>(formFields());
    return take(fields, "response_type").filter("ephemeral"::equalsIgnoreCase).isPresent()
        || ProgramMessage.isEphemeral(
            take(fields, "payload").orElseGet(this::textWithoutForm).strip());
  }

  private String textWithoutForm() {
    return type.mediaType().isMultipart()
        ? ""
        : Encoding.text(bytes, Encoding.declared(type)).strip();
  }

  private List<Map.Entry<String, String>> formFields() {
    if (type.mediaType().isMultipart()) {
      return MultipartForm.fields(type, bytes);
    }
    String text = textWithoutForm();
    // Some senders declare JSON or plain text for their forms.
    boolean mayBeForm =
        !type.mediaType().isText() && !type.mediaType().subType().equals("json")
            || text.startsWith("payload=")
            || text.startsWith("text=");
    return mayBeForm ? UrlEncodedForm.fields(text, Encoding.declared(type)) : List.of();
  }

  private static Optional<ProgramMessage> ofForm(
      List<Map.Entry<String, String>> fields, Optional<String> gitHubEvent) {
    List<Map.Entry<String, String>> rest = new ArrayList<>(fields);
    Optional<String> content = take(rest, "payload").or(() -> take(rest, "text"));
    if (content.isEmpty()) {
      return Optional.empty();
    }
    requireFewFields(fields.size());
    ProgramMessage message = ProgramMessage.of(content.get(), gitHubEvent);
    List<String> lines = new ArrayList<>(List.of(message.text()));
    for (Map.Entry<String, String> field : rest) {
      if (field.getKey().equals("text")) {
        lines.add(field.getValue());
      } else if (!isUnderstood(field)) {
        lines.add("[not shown: field \"" + field.getKey() + "\"]");
      }
    }
    return Optional.of(
        new ProgramMessage(
            Values.joined("\n", lines.stream()),
            message.user().or(() -> take(rest, "username")),
            message.channel().or(() -> take(rest, "channel")),
            message.thread().or(ThreadFields.of(name -> take(rest, name).orElse("")))));
  }

  static void requireFewFields(int count) {
    if (count > MAX_FIELDS) {
      throw ProblemType.BAD_REQUEST.exception("A form may have up to " + MAX_FIELDS + " fields.");
    }
  }

  private static boolean isUnderstood(Map.Entry<String, String> field) {
    return switch (field.getKey()) {
      case "payload" -> false;
      case ThreadFields.STATE -> ThreadFields.state(field.getValue()).isPresent();
      default -> FIELDS.contains(field.getKey());
    };
  }

  private static Optional<String> take(List<Map.Entry<String, String>> fields, String name) {
    Optional<Map.Entry<String, String>> found =
        fields.stream().filter(field -> field.getKey().equals(name)).findFirst();
    found.ifPresent(fields::remove);
    return found.map(Map.Entry::getValue);
  }
}
