package dchat.http.message;

/**
 * Names the values that people type into clients, which show a problem's detail as it is. Programs
 * find the API's name in the problem's {@code field}.
 */
public final class FieldWords {
  private FieldWords() {}

  /** Returns the subject of a sentence about a field: its own name if only programs fill it in. */
  public static String subject(String field) {
    return switch (field) {
      case "name", "user", "account", "guest" -> "The name";
      case "room" -> "The room's name";
      case "text", "topic", "reason", "duration" -> "The " + field;
      case "word" -> "The trigger word";
      case "then" -> "The second group";
      case "remindAt" -> "The time";
      case "until" -> "The end";
      case "expires" -> "The expiry";
      case "expect", "every" -> "The interval";
      default -> field;
    };
  }
}
