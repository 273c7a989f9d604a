package dchat.webhook;

import dchat.chat.command.WebhookCommand.AddHook.Target;
import dchat.http.api.AllowedTargets;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemException;
import dchat.http.message.ProblemType;
import java.util.Optional;

/** The program to which a new webhook sends messages, if it has one. */
final class HookTarget {
  private static final int MAX_WORD_LENGTH = 64;

  private HookTarget() {}

  /**
   * @throws ProblemException if only one of the fields is there, or a value isn't valid or allowed
   */
  static Optional<Target> in(JsonFields fields, AllowedTargets allowed) {
    if (!fields.has("to") && !fields.has("word")) {
      return Optional.empty();
    }
    String url = allowed.checkedUrl("to", fields.required("to").strip());
    String word = fields.text("word", MAX_WORD_LENGTH).strip();
    if (word.startsWith("/")) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          "word", "A slash begins one of DChat's own commands. Choose a word such as !deploy.");
    }
    return Optional.of(new Target(url, word));
  }
}
