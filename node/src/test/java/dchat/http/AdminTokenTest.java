package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dchat.http.api.AdminAccess;
import dchat.http.api.AdminToken;
import dchat.http.api.ClientAddress;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.process.CapturedLog;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.Authorization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The token that a node creates in its data folder when none is configured. */
class AdminTokenTest {
  private static final URI HERE = URI.create("http://127.0.0.1:9000");

  @TempDir Path folder;

  @Test
  void the_token_is_created_once_and_readable_only_by_its_owner() throws Exception {
    AdminToken created = AdminToken.keptIn(folder);
    Path file = folder.resolve("admin-token");
    assertThat(created.file()).hasValue(file.toAbsolutePath());
    assertThat(Files.readString(file)).matches("[A-Za-z0-9_-]{43}\n");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");

    assertThat(AdminToken.keptIn(folder).text()).isEqualTo(created.text());
    assertThat(folder).isDirectoryContaining("glob:**/admin-token");
    assertThat(Files.list(folder)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "correct-horse-battery"})
  void a_token_file_with_other_content_is_refused_and_kept(String content) throws Exception {
    Path file = Files.writeString(folder.resolve("admin-token"), content);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> AdminToken.keptIn(folder))
        .withMessageContaining(file.toString())
        .withMessageContaining("Delete it");
    assertThat(file).hasContent(content);
  }

  @ParameterizedTest
  @CsvSource({"rw-r--r--, true", "rw-r-----, false", "rw-------, false"})
  void a_token_file_that_everyone_can_read_is_mentioned_in_the_log(
      String permissions, boolean warns) throws Exception {
    Path file = Files.writeString(folder.resolve("token"), "correct-horse-battery");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    try (var log = new CapturedLog(AdminToken.class.getName())) {
      HttpFixture.settings("admin-token-file = \"" + file + "\"");
      assertThat(log.lines().stream().anyMatch(line -> line.contains("chmod o-r " + file)))
          .isEqualTo(warns);
    }
  }

  @Test
  void a_client_reads_the_token_file_of_a_node_on_the_same_machine() {
    AdminToken created = AdminToken.keptIn(folder);
    String file = created.file().orElseThrow().toString();
    for (String here :
        new String[] {"http://127.0.0.1:9000", "http://localhost", "http://[::1]:9"}) {
      assertThat(AdminToken.namedBy(URI.create(here), file).map(AdminToken::text))
          .hasValue(created.text());
    }
    assertThat(AdminToken.namedBy(URI.create("http://10.0.0.1:9000"), file)).isEmpty();
    assertThat(AdminToken.namedBy(URI.create("http://127.0.0.1.example.org"), file)).isEmpty();
  }

  @Test
  void a_client_never_sends_the_content_of_another_file() throws Exception {
    Path key = Files.writeString(folder.resolve("id_ed25519"), "x".repeat(43));
    Path words = Files.writeString(folder.resolve("admin-token"), "two words\n");
    assertThat(AdminToken.namedBy(HERE, key.toString())).isEmpty();
    assertThat(AdminToken.namedBy(HERE, words.toString())).isEmpty();
    assertThat(AdminToken.namedBy(HERE, folder.resolve("none/admin-token").toString())).isEmpty();
    assertThat(AdminToken.namedBy(HERE, "a\0b/admin-token")).isEmpty();
  }

  @Test
  void a_node_without_a_token_refuses_everything_and_explains_how_to_configure_one() {
    var access =
        new AdminAccess(
            Optional.empty(), new ClientAddress(HttpFixture.settings()), token -> false);
    Problem refusal =
        access
            .refusal(
                HttpRequest.create("/v1/cluster/leader")
                    .addHeader(Authorization.oauth2("x".repeat(43))))
            .orElseThrow();
    assertThat(refusal.type()).isEqualTo(ProblemType.ADMIN_TOKEN_REQUIRED);
    assertThat(refusal.detail()).contains("dchat.http.admin-token-file");
  }
}
