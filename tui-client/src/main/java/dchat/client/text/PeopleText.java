package dchat.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats answers about accounts, policy and moderation as text. */
public final class PeopleText {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH);
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMM yyyy", Locale.ENGLISH);

  /** Room for "moderator" and two spaces on each side. */
  private static final int ROLE_COLUMN = 13;

  private final ZoneId zone;

  public PeopleText(ZoneId zone) {
    this.zone = zone;
  }

  /**
   * Returns the lines of an answer.
   *
   * @param done the text to show if the answer has no content
   */
  public List<String> lines(JsonNode answer, String done) {
    return (done.isEmpty() ? describe(answer) : List.of(done))
        .stream().map(Sanitizer::line).toList();
  }

  private List<String> describe(JsonNode answer) {
    if (answer.has("link")) {
      return List.of(
          "invitation "
              + text(answer, "code")
              + ", for "
              + people(answer.path("uses").asInt())
              + " until "
              + time(answer, "expiresAt"),
          "in a browser: " + text(answer, "link"),
          "in a terminal: /register NAME " + text(answer, "code"));
    }
    if (answer.has("largest")) {
      return UsageText.of(answer);
    }
    if (answer.has("role")) {
      return List.of(role(text(answer, "role")));
    }
    if (answer.has("code")) {
      return List.of(
          "one-time code "
              + text(answer, "code")
              + ", valid until "
              + time(answer, "expiresAt")
              + ". Enter it in place of the password to choose a new one.");
    }
    for (String list :
        List.of(
            "hooks",
            "sessions",
            "invitations",
            "restrictions",
            "reports",
            "rooms",
            "entries",
            "accounts",
            "names")) {
      if (answer.path(list).isArray()) {
        List<String> lines = list(list, answer.path(list));
        if (answer.path("next").isTextual()) {
          lines.add("there are more; /users and the first letters finds them");
        }
        return lines;
      }
    }
    List<String> lines = new ArrayList<>();
    answer
        .properties()
        .forEach(field -> lines.add(field.getKey() + "=" + field.getValue().asText()));
    return lines;
  }

  private static String role(String role) {
    return switch (role) {
      case "owner" ->
          "you own this chat: you choose its rules with /policy and its moderators with /mod NAME";
      case "moderator" -> "you are a moderator: use /reports, /mute, /kick and /ban";
      default -> "you can send direct messages now, and create rooms that are yours";
    };
  }

  private List<String> list(String name, JsonNode items) {
    if (items.isEmpty()) {
      return List.of(
          switch (name) {
            case "names" -> "no registered name begins with that";
            case "accounts" -> "there is no such account";
            case "restrictions" -> "nobody is banned or muted";
            case "reports" -> "there are no reports";
            case "rooms" -> "no deleted room can be restored";
            case "invitations" -> "there are no valid invitations";
            case "hooks" -> "there are no webhooks; 'dchat hook add' creates one";
            default -> "nothing yet";
          });
    }
    int longest = 0;
    for (JsonNode item : items) {
      longest = Math.max(longest, Grapheme.width(nameOf(item)));
    }
    List<String> lines = new ArrayList<>();
    for (JsonNode item : items) {
      lines.add(
          switch (name) {
            case "sessions" -> session(item);
            case "hooks" ->
                text(item, "name")
                    + (item.has("room") ? "  in #" + text(item, "room") : "  its room is deleted")
                    + (item.has("to")
                        ? ", sends \"" + text(item, "word") + "\" to " + text(item, "to")
                        : "")
                    + ", by "
                    + text(item, "by")
                    + (item.has("lastUsed")
                        ? ", last used " + time(item, "lastUsed")
                        : ", never used");
            case "invitations" ->
                text(item, "code")
                    + "  for "
                    + people(item.path("uses").asInt())
                    + " until "
                    + time(item, "expiresAt")
                    + ", by "
                    + text(item, "by");
            case "restrictions" -> restriction(item, " " + subject(item));
            case "accounts" -> account(item, longest);
            case "reports" ->
                text(item, "id")
                    + "  "
                    + (text(item, "room").isEmpty()
                        ? "in a private or erased room"
                        : "#" + text(item, "room"))
                    + " "
                    + text(item, "author")
                    + ": "
                    + text(item, "text")
                    + "  (reported by "
                    + text(item, "by")
                    + reason(item)
                    + ")";
            case "rooms" ->
                "#"
                    + text(item, "name")
                    + (item.has("id") ? "  id " + text(item, "id") : "")
                    + (item.path("private").asBoolean()
                        ? "  private, " + time(item, "deletedAt") + "; /restore makes it public"
                        : "  deleted " + time(item, "deletedAt"));
            case "entries" ->
                time(item, "at")
                    + "  "
                    + AuditText.of(
                        text(item, "actor"),
                        text(item, "action"),
                        text(item, "target"),
                        text(item, "reason"))
                    + (text(item, "address").isEmpty() ? "" : "  from " + text(item, "address"));
            default -> item.asText();
          });
    }
    if (name.equals("reports")) {
      lines.add("/reports ID closes a report");
    }
    return lines;
  }

  private String session(JsonNode session) {
    return text(session, "id")
        + "  "
        + (text(session, "device").isEmpty() ? "unknown device" : text(session, "device"))
        + ", "
        + text(session, "address")
        + ", last used "
        + time(session, "lastUsed")
        + (session.path("current").asBoolean() ? " (this one)" : "");
  }

  /** Puts names, roles and the rest below each other. */
  private String account(JsonNode account, int longestName) {
    StringBuilder line = new StringBuilder(nameOf(account));
    // Some characters are two columns wide.
    int wide = Grapheme.width(nameOf(account)) - line.length();
    line.repeat(' ', longestName - wide - line.length() + 2).append(text(account, "role"));
    line.repeat(' ', longestName - wide + ROLE_COLUMN - line.length())
        .append(
            account.path("online").asBoolean()
                ? "here now"
                : account.path("lastUsed").isTextual()
                    ? "last here " + day(account, "lastUsed")
                    : "signed out");
    account
        .path("restrictions")
        .forEach(restriction -> line.append("; ").append(restriction(restriction, "")));
    return line.toString();
  }

  private static String nameOf(JsonNode item) {
    String displayName = Sanitizer.line(text(item, "displayName"));
    return text(item, "name") + (displayName.isEmpty() ? "" : "  " + displayName);
  }

  private String restriction(JsonNode item, String whom) {
    return text(item, "kind")
        + whom
        + (item.has("room") ? " in #" + text(item, "room") : "")
        + (item.has("until") ? " until " + time(item, "until") : "")
        + reason(item);
  }

  private static String subject(JsonNode restriction) {
    return restriction.has("guest")
        ? "~" + text(restriction, "guest")
        : text(restriction, "account") + text(restriction, "address");
  }

  private static String reason(JsonNode item) {
    return text(item, "reason").isEmpty() ? "" : ", reason: " + text(item, "reason");
  }

  private static String people(int count) {
    return count == 1 ? "one person" : count + " people";
  }

  private static String text(JsonNode item, String field) {
    return item.path(field).asText("");
  }

  private String time(JsonNode item, String field) {
    return time(item, field, TIME);
  }

  private String day(JsonNode item, String field) {
    return time(item, field, DAY);
  }

  private String time(JsonNode item, String field, DateTimeFormatter format) {
    try {
      return format.format(Instant.parse(text(item, field)).atZone(zone));
    } catch (DateTimeParseException e) {
      return "?";
    }
  }
}
