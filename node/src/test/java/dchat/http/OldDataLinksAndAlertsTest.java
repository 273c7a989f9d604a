package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.compat.OldData;
import dchat.http.HttpFixture.Reply;
import dchat.sso.FakeProvider;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The single sign-on links and alert threads of version 0.4.0 still work. */
@Tag("gate")
class OldDataLinksAndAlertsTest extends HttpTest {
  private static final Instant NOW = OldData.writtenAt(OldData.SSO_AND_ALERTS);

  private JsonNode notes;

  @BeforeEach
  void unpack() throws Exception {
    OldData.unpack(OldData.SSO_AND_ALERTS, folder);
    notes = OldData.notes(folder);
  }

  @Test
  void a_linked_person_signs_in_to_the_same_account() throws Exception {
    try (var provider = new FakeProvider(() -> NOW)) {
      moveLinksTo(provider);
      open(provider.settings());
      // Only the subject leads to the account: neither its name nor the recorded address matches.
      provider.signInAs("id-sam", Map.of("email", "other@example.org", "email_verified", true));

      Reply session = signIn(provider);

      assertThat(session.status()).as(session.body()).isEqualTo(201);
      var person = new Person(node, "samuel", session.json().path("token").asText());
      JsonNode account = person.get("/v1/accounts/me").json();
      JsonNode recorded = notes.required("seen").required("samuel /v1/accounts/me");
      for (String field : List.of("name", "role", "createdAt")) {
        assertThat(account.path(field)).as(field).isEqualTo(recorded.required(field));
      }
    }
  }

  /** One alert is from Alertmanager, and one from a script with a {@code thread_key}. */
  @Test
  void the_next_update_of_an_alert_lands_in_the_same_thread() throws Exception {
    open();
    var olga = new Person(node, "olga", notes.at("/token/olga").asText());
    assertThat(notes.required("alerts")).hasSize(2);
    for (JsonNode alert : notes.required("alerts")) {
      String root = alert.required("thread").asText();
      String update = alert.required("next").toString();

      Reply reply = Person.ask(node, "POST", OldData.webhook(folder), update);

      assertThat(reply.header("X-DChat-Thread")).as(reply.body()).hasValue(root);
      JsonNode thread = olga.get("/v1/rooms/general/messages/" + root + "/replies").json();
      assertThat(thread.at("/root/state").asText()).isEqualTo("resolved");
      assertThat(thread.path("messages"))
          .extracting(message -> message.path("user").asText())
          .containsExactly("samuel", "alerts");
    }
  }

  private void open(String... settings) throws Exception {
    DataFolder data = DataFolder.open(folder.resolve("node0"), new Identity("node0", "dchat"));
    node = new HttpFixture(KIT, data, folder, settings);
    node.nowMillis = NOW.toEpochMilli();
    node.logMillis = NOW.toEpochMilli();
  }

  /** The recorded issuer has a port that may be in use now. This runs before any migration. */
  private void moveLinksTo(FakeProvider provider) throws SQLException {
    Path file = folder.resolve("node0/chat.db");
    try (Connection chat = DriverManager.getConnection("jdbc:sqlite:" + file);
        PreparedStatement move =
            chat.prepareStatement("UPDATE chat_sso_link SET issuer = ? WHERE issuer = ?")) {
      move.setString(1, provider.issuer());
      move.setString(2, notes.required("issuer").asText());
      assertThat(move.executeUpdate()).isOne();
    }
  }

  private Reply signIn(FakeProvider provider) {
    ObjectNode flow = SsoTest.newFlow();
    String start = flow.deepCopy().put("state", SsoTest.STATE).toString();
    Reply begun = Person.ask(node, "POST", "/v1/sso/authorization", start);
    assertThat(begun.status()).as(begun.body()).isEqualTo(200);
    flow.put("code", provider.authorize(begun.json().path("url").asText()));
    return Person.ask(node, "POST", "/v1/sso/session", flow.toString());
  }
}
