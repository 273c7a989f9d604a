package dchat.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.command.WebhookCommand.AlarmChange;
import dchat.chat.webhook.Alarm;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import java.util.Optional;

/** The fields of the API that say whom a webhook pages, and how often it expects a request. */
final class AlarmFields {
  static final String PAGES = "pages";
  static final String EXPECT = "expect";

  private AlarmFields() {}

  /**
   * Returns empty if a request has neither field. Null turns one off.
   *
   * @param other a field of outgoing webhooks, which can't be combined with these
   */
  static Optional<AlarmChange> in(JsonFields fields, String other) {
    Optional<Long> seconds = fields.optionalNumber(EXPECT);
    if (seconds
        .filter(s -> s < AlarmChange.MIN_SECONDS || s > AlarmChange.MAX_SECONDS)
        .isPresent()) {
      throw JsonFields.wrongType(EXPECT, "between 10 seconds and 400 days");
    }
    if (fields.has(other) && (fields.has(PAGES) || fields.has(EXPECT))) {
      throw JsonFields.wrongType(
          fields.has(PAGES) ? PAGES : EXPECT, "absent for an outgoing webhook");
    }
    var change =
        new AlarmChange(
            fields.isNull(PAGES) ? Optional.of("") : fields.optionalName(PAGES).map(Account::key),
            fields.isNull(EXPECT) ? Optional.of(0L) : seconds);
    return Optional.of(change)
        .filter(
            given ->
                !fields.has(other)
                    && (given.pages().isPresent() || given.expectSeconds().isPresent()));
  }

  static void write(Alarm alarm, ObjectNode json) {
    if (!alarm.pages().isEmpty()) {
      json.put(PAGES, alarm.pages());
    }
    if (alarm.expects()) {
      json.put(EXPECT, alarm.expectMillis() / 1_000);
    }
    if (alarm.heardAtMillis() > 0) {
      json.put("lastHeard", Json.time(alarm.heardAtMillis()));
    }
    if (alarm.isSilent()) {
      json.put("silent", true);
    }
  }
}
