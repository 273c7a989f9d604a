package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.account.OneTimeCodes;
import dchat.chat.command.AttentionCommand.FireReminder;
import dchat.chat.command.TwoFactorCommand.Secret;
import dchat.compat.OldData;
import dchat.http.HttpFixture.Reply;
import dchat.http.message.Json;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The two-factor secrets, reminders and quiet hours of version 0.5.0 still work. */
@Tag("gate")
class OldDataAccountsTest extends HttpTest {
  private static final String VERSION = "68bc6cf";

  private JsonNode notes;

  @BeforeEach
  void open() throws Exception {
    OldData.unpack(VERSION, folder);
    notes = OldData.notes(folder);
    DataFolder data = DataFolder.open(folder.resolve("node0"), new Identity("node0", "dchat"));
    node = new HttpFixture(KIT, data, folder);
    setTime(OldData.writtenAt(VERSION));
  }

  @Test
  void signing_in_needs_a_code_from_the_same_authenticator_app() {
    resetPassword("dan");
    var secret = new Secret(notes.required("totp").asText());
    long step = node.nowMillis / OneTimeCodes.STEP_MILLIS;

    assertThat(signIn("dan", "").code()).isEqualTo("code-required");
    // The code of the previous step confirmed the secret before the upgrade.
    assertThat(signIn("dan", OneTimeCodes.at(secret, step - 1)).code()).isEqualTo("code-used");
    assertThat(signIn("dan", OneTimeCodes.at(secret, step)).status()).isEqualTo(201);
  }

  @Test
  void a_reminder_fires_when_it_is_due() {
    // The recorded session expires long before the reminder is due.
    resetPassword("bob");
    JsonNode saved = notes.required("seen").required("bob /v1/saved").at("/messages/0");
    setTime(Instant.parse(saved.required("remindAt").asText()));

    node.apply(new FireReminder().encoded());

    var bob = new Person(node, "bob", signIn("bob", "").json().required("token").asText());
    assertThat(bob.get("/v1/activity").json().path("items"))
        .filteredOn(item -> item.path("cause").asText().equals("reminder"))
        .singleElement()
        .asString()
        .contains(saved.required("text").asText());
  }

  @Test
  void quiet_hours_keep_their_time_zone_and_schedule() {
    JsonNode export = person("bob").get("/v1/accounts/bob/export").json();

    assertThat(export.findPath("quietHours").toString())
        .contains("Europe/Berlin", "sun", "03:00", "03:05");
  }

  private void setTime(Instant now) {
    node.nowMillis = now.toEpochMilli();
    node.logMillis = now.toEpochMilli();
  }

  private Person person(String name) {
    return new Person(node, name, notes.required("token").required(name).asText());
  }

  /** Sets a known password, because none was recorded. Ann is the owner. */
  private void resetPassword(String name) {
    String account = "/v1/accounts/" + name;
    String code = person("ann").ask("POST", account + "/reset", "").json().path("code").asText();
    String body = Json.object().put("resetCode", code).put("new", Person.PASSWORD).toString();
    assertThat(Person.ask(node, "PUT", account + "/password", body).status()).isEqualTo(200);
  }

  private Reply signIn(String name, String code) {
    JsonNode body =
        Json.object().put("name", name).put("password", Person.PASSWORD).put("code", code);
    return Person.ask(node, "POST", "/v1/session", body.toString());
  }
}
