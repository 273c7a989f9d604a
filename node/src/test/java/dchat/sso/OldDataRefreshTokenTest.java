package dchat.sso;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.SsoCommand;
import dchat.compat.OldData;
import dchat.service.OidcSettings;
import dchat.service.OutboundProxy;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import dchat.storage.ReadOnlyDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader needs the stored refresh tokens to check people's access after an upgrade. */
@Tag("gate")
@Tag("heavy")
class OldDataRefreshTokenTest {
  @TempDir Path folder;

  @Test
  void a_refresh_token_of_version_0_4_0_can_be_decrypted() throws Exception {
    OldData.unpack(OldData.SSO_AND_ALERTS, folder);
    JsonNode notes = OldData.notes(folder);
    String issuer = notes.required("issuer").asText();
    var settings =
        new OidcSettings(
            issuer,
            FakeProvider.CLIENT_ID,
            FakeProvider.SECRET,
            Optional.empty(),
            Optional.empty(),
            OutboundProxy.NONE,
            Duration.ofMinutes(20),
            Optional.empty(),
            false,
            false);
    Path data = folder.resolve("node0");
    DataFolder.open(data, new Identity("node0", "dchat")).close();

    try (var chat = ReadOnlyDatabase.open(data, "chat.db")) {
      var sealed = (String) chat.rows("SELECT sealed FROM chat_sso_link").getFirst().get("sealed");
      var owner = new SsoCommand.Identity(issuer, "id-sam", "sam@example.org");
      assertThat(new TokenSeal(settings).open(sealed, owner))
          .hasValue(notes.required("refreshTokenPart").asText().repeat(60));
    }
  }
}
