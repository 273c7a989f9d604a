package dchat.node.setup;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import dchat.node.join.NodeClient;
import dchat.node.setup.SetupFiles.Content;
import dchat.node.setup.SetupFiles.Reader;
import dchat.service.MailSettings;
import dchat.service.OidcSettings;
import dchat.service.OutboundProxy;
import dchat.service.SharedSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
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
  void only_a_server_without_earlier_backups_chooses_incremental_ones() throws Exception {
    Path unit = folder.resolve("unit");
    Files.writeString(unit, SetupBackups.of("/first", List.of()).dropIn(unit));
    assertThat(SetupBackups.of("/second", List.of()).dropIn(unit)).contains("INCREMENTAL=auto");
    Files.writeString(unit, "Environment=\"DCHAT_BACKUPS=/first\"");
    assertThat(SetupBackups.of("/second", List.of()).dropIn(unit)).contains("INCREMENTAL=false");

    var member = new ObjectMapper().readTree("{\"backups\":{\"folder\":\"/first\"}}");
    var joining =
        new CopiedSettings(member, false)
            .adoptBackups(Optional.of(SetupBackups.of("/own", List.of())));
    assertThat(joining.orElseThrow().dropIn(folder.resolve("none"))).contains("INCREMENTAL=false");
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
  }

  @Test
  void variables_override_copied_settings_as_they_override_the_defaults() throws IOException {
    List<String> keys =
        resolved("", Map.of()).entrySet().stream()
            .map(Map.Entry::getKey)
            .filter(SharedSettings::isShared)
            .toList();
    String joined = joinedWith(keys.stream().collect(toMap(key -> key, key -> "http://old.test")));
    Map<String, String> all =
        Pattern.compile("\\$\\{\\?(\\w+)}")
            .matcher(Files.readString(Path.of("src/main/resources/reference.conf")))
            .results()
            .collect(toMap(found -> found.group(1), found -> "from " + found.group(1)));
    List<Map<String, String>> environments = new ArrayList<>(List.of(all));
    all.forEach((variable, value) -> environments.add(Map.of(variable, value)));
    assertThat(all).containsKeys("HTTPS_PROXY", "https_proxy");
    assertThat(keys).contains(SharedSettings.PROXY);

    Config withoutVariables = resolved(joined, Map.of());
    assertThat(withoutVariables.getString(SharedSettings.PROXY)).isEqualTo("http://old.test");
    for (Map<String, String> environment : environments) {
      Config first = resolved("", environment);
      Config second = resolved(joined, environment);
      for (String key : keys) {
        boolean isSet = environment.containsValue(first.getAnyRef(key));
        assertThat(second.getAnyRef(key))
            .as("%s with %s", key, environment.keySet())
            .isEqualTo((isSet ? first : withoutVariables).getAnyRef(key));
      }
    }
  }

  @Test
  void either_variable_replaces_the_copied_client_secret() throws IOException {
    String joined =
        joinedWith(
            Map.of(
                "dchat.accounts.oidc.issuer",
                "https://id.test",
                "dchat.accounts.oidc.client-id",
                "chat",
                SharedSettings.CLIENT_SECRET,
                "old"));
    String file = Files.writeString(folder.resolve("other"), "new").toString();

    assertThat(secret(joined, Map.of())).isEqualTo("old");
    assertThat(secret(joined, Map.of("DCHAT_OIDC_CLIENT_SECRET", "new"))).isEqualTo("new");
    assertThat(secret(joined, Map.of("DCHAT_OIDC_CLIENT_SECRET_FILE", file))).isEqualTo("new");
    var both = Map.of("DCHAT_OIDC_CLIENT_SECRET", "new", "DCHAT_OIDC_CLIENT_SECRET_FILE", file);
    assertThatThrownBy(() -> secret(joined, both)).hasMessageContaining("contradict each other");
  }

  @Test
  void mail_settings_are_left_out_if_they_would_stop_the_node() throws IOException {
    String host = "{\"settings\": {\"dchat.mail.host\": \"smtp.test\"}, \"withheld\": [%s]}";
    var complete = new ObjectMapper().readTree(host.formatted(""));
    var partial = new ObjectMapper().readTree(host.formatted("\"dchat.mail.password\""));

    assertThat(report(new CopiedSettings(complete, true))).doesNotContain("Not copied");
    assertThat(report(new CopiedSettings(complete, false))).contains("Not copied: dchat.mail.host");
    assertThat(report(new CopiedSettings(partial, true))).contains("Not copied: dchat.mail.host");
  }

  @Test
  void a_joined_server_keeps_the_mail_password_in_a_file() throws IOException {
    Path password = Files.writeString(folder.resolve("own"), "hush\n");
    String mail =
        "dchat.mail { host = smtp.test, from = \"a@b.test\", user = ann, password-file = \"%s\" }";
    Config member = resolved(mail.formatted(password), Map.of());
    var shared = new SharedSettings(member, Optional.empty(), mail(member));
    Map<String, Content> files = new HashMap<>();
    files.put(SetupPlan.CONFIG, new Content(Reader.EVERYBODY, ""));

    new CopiedSettings(new ObjectMapper().valueToTree(Map.of("settings", shared.values())), true)
        .addTo(files, folder);

    String joined = files.get(SetupPlan.CONFIG).text();
    Files.writeString(folder.resolve("mail-password"), files.get("mail-password").text());
    assertThat(joined).doesNotContain("hush");
    assertThat(mail(resolved(joined, Map.of()))).isEqualTo(mail(member));
    assertThat(SharedSettings.SECRETS).contains(SharedSettings.MAIL_PASSWORD);
  }

  private static Optional<MailSettings> mail(Config config) {
    return MailSettings.from(config.getConfig("dchat.mail"), Optional.of("https://chat.test"));
  }

  /** Writes the files of a machine that has copied these settings, and returns its dchat.conf. */
  private String joinedWith(Map<String, String> settings) throws IOException {
    Map<String, Content> files = new HashMap<>();
    files.put(SetupPlan.CONFIG, new Content(Reader.EVERYBODY, ""));
    new CopiedSettings(new ObjectMapper().valueToTree(Map.of("settings", settings)), false)
        .addTo(files, folder);
    for (Map.Entry<String, Content> file : files.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue().text());
    }
    return files.get(SetupPlan.CONFIG).text();
  }

  private static Config resolved(String file, Map<String, String> environment) {
    String origin = ConfigFactory.systemEnvironment().origin().description();
    return ConfigFactory.parseString(file)
        .withFallback(ConfigFactory.defaultReferenceUnresolved().withOnlyPath("dchat"))
        .withFallback(ConfigFactory.parseMap(environment, origin))
        .resolve(ConfigResolveOptions.noSystem());
  }

  private static String secret(String file, Map<String, String> environment) {
    Config oidc = resolved(file, environment).getConfig("dchat.accounts.oidc");
    return OidcSettings.from(oidc, OutboundProxy.NONE).orElseThrow().clientSecret();
  }

  @Test
  void backups_follow_only_if_their_disk_is_mounted() throws IOException {
    var copied = copied("{'backups': {'folder': '" + folder + "'}}");
    assertThat(copied.adoptBackups(Optional.empty())).isEmpty();
    assertThat(report(copied)).contains("sudo dchat setup --backups " + folder);

    Files.createFile(folder.resolve(SetupBackups.MARKER));
    assertThat(copied.adoptBackups(Optional.empty()))
        .contains(new SetupBackups(Optional.of(folder), "false"));
    var off = Optional.of(SetupBackups.of("off", List.of()));
    assertThat(copied.adoptBackups(off).orElseThrow().folder()).isEmpty();
  }

  @Test
  void the_retention_of_backups_follows_unless_the_machine_has_its_own() throws IOException {
    Path dropIn =
        Files.writeString(
            folder.resolve("unit"),
            SetupBackups.of("/my backups", List.of()).dropIn(folder.resolve("unit")));
    Path defaults = Files.writeString(folder.resolve("default"), "# DCHAT_BACKUP_OPTIONS=example");

    SetupBackups.adoptOptions("\"--keep-monthly 12\"", defaults);
    SetupBackups.adoptOptions("\"--keep-monthly 1\"", defaults);

    assertThat(SetupBackups.read(dropIn, defaults))
        .isEqualTo(
            Map.of(
                "folder",
                "/my backups",
                "incremental",
                "auto",
                "options",
                "\"--keep-monthly 12\""));
  }
}
