package dchat.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.typesafe.config.ConfigFactory;
import dchat.node.join.NodeClient;
import dchat.node.setup.SetupFiles.Content;
import dchat.node.setup.SetupFiles.Reader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a joining machine makes of a member's settings. */
class CopiedSettingsTest {
  @TempDir private Path folder;

  private static CopiedSettings copied(String json) {
    return new CopiedSettings(NodeClient.json(json.replace('\'', '"')).orElseThrow(), false);
  }

  private static String report(CopiedSettings copied) {
    var output = new ByteArrayOutputStream();
    copied.report(new PrintStream(output, true, StandardCharsets.UTF_8));
    return output.toString(StandardCharsets.UTF_8);
  }

  @Test
  void settings_that_would_stop_the_node_are_reported_instead_of_written() {
    var copied =
        copied(
            """
            {'settings': {'dchat.http.future': 1, 'dchat.accounts.oidc.client-id': 'chat',
                          'dchat.http.outbound-proxy.url': 'socks5://ann:hunter2@proxy.test',
                          'dchat.http.max-text-length': 99},
             'withheld': ['dchat.accounts.oidc.client-secret'], 'publicHost': 'chat.test'}
            """);
    Map<String, Content> files = new HashMap<>();
    files.put(
        SetupPlan.CONFIG,
        new Content(Reader.EVERYBODY, "dchat.http { port = 1, max-text-length = 55 }"));

    copied.addTo(files, folder);

    assertThat(ConfigFactory.parseString(files.get(SetupPlan.CONFIG).text()))
        .isEqualTo(ConfigFactory.parseString("dchat.http { port = 1, max-text-length = 99 }"));
    assertThat(report(copied).lines().filter(line -> line.startsWith("Not copied"))).hasSize(5);
    assertThat(report(copied)).doesNotContain("hunter2");
    assertThat(report(new CopiedSettings(MissingNode.getInstance(), true))).contains("older DChat");
  }

  @Test
  void backups_follow_only_if_their_disk_is_mounted() throws IOException {
    var copied = copied("{'backups': {'folder': '" + folder + "'}}");
    assertThat(copied.adoptBackups(Optional.empty())).isEmpty();
    assertThat(report(copied)).contains("sudo dchat setup --backups " + folder);

    Files.createFile(folder.resolve(SetupBackups.MARKER));
    assertThat(copied.adoptBackups(Optional.empty()))
        .contains(new SetupBackups(Optional.of(folder)));
    var off = Optional.of(SetupBackups.of("off", List.of()));
    assertThat(copied.adoptBackups(off)).isEqualTo(off);
  }

  @Test
  void the_retention_of_backups_follows_unless_the_machine_has_its_own() throws IOException {
    Path dropIn =
        Files.writeString(folder.resolve("unit"), SetupBackups.dropIn(Path.of("/my backups")));
    Path defaults = Files.writeString(folder.resolve("default"), "# DCHAT_BACKUP_OPTIONS=example");

    SetupBackups.adoptOptions("\"--keep-monthly 12\"", defaults);
    SetupBackups.adoptOptions("\"--keep-monthly 1\"", defaults);

    assertThat(SetupBackups.read(dropIn, defaults))
        .isEqualTo(Map.of("folder", "/my backups", "options", "\"--keep-monthly 12\""));
  }
}
