package dchat.client.tui.files;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.tui.model.Settings;
import dchat.client.tui.text.Theme;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsFileTest {
  @TempDir private Path folder;

  private SettingsFile file(Theme defaultTheme) {
    return new SettingsFile(folder.resolve("dchat").resolve("client.toml"), defaultTheme);
  }

  @Test
  void settings_survive_a_restart() throws IOException {
    file(Theme.DARK).write("theme", "light");
    file(Theme.DARK).write("notify", "all");
    file(Theme.DARK).write("notify", "none");
    assertThat(file(Theme.DARK).read().settings())
        .isEqualTo(new Settings(Theme.LIGHT, Settings.Ringing.NONE));
  }

  @Test
  void a_setting_that_was_not_changed_still_follows_the_terminal() throws IOException {
    file(Theme.NONE).write("notify", "all");
    assertThat(file(Theme.LIGHT).read().settings())
        .isEqualTo(new Settings(Theme.LIGHT, Settings.Ringing.ALL));
  }

  @Test
  void the_automatic_theme_takes_the_choice_out_of_the_file() throws IOException {
    Path toml = toml("# mine\ntheme = \"light\"\n");
    file(Theme.AUTO).write("theme", "auto");
    file(Theme.AUTO).write("theme", "auto");
    assertThat(toml).hasContent("# mine\n");
  }

  @Test
  void manual_changes_to_the_file_are_kept() throws IOException {
    file(Theme.DARK).write("theme", "dark");
    Path toml = folder.resolve("dchat").resolve("client.toml");
    Files.writeString(toml, "# mine\ntheme = \"light\"\n[section]\nx = 1\n");
    file(Theme.DARK).write("notify", "all");
    file(Theme.DARK).write("theme", "none");
    assertThat(toml).hasContent("notify = \"all\"\n# mine\ntheme = \"none\"\n[section]\nx = 1\n");
  }

  private Path toml(String text) throws IOException {
    return toml(text.getBytes(StandardCharsets.UTF_8));
  }

  private Path toml(byte[] content) throws IOException {
    Path toml = folder.resolve("dchat").resolve("client.toml");
    Files.createDirectories(toml.getParent());
    return Files.write(toml, content);
  }

  @Test
  void missing_and_invalid_settings_have_their_defaults_and_are_reported() throws IOException {
    Settings usual = new Settings(Theme.DARK, Settings.Ringing.MENTIONS);
    assertThat(file(Theme.DARK).read()).isEqualTo(new SettingsFile.Found(usual, List.of()));
    toml("# mine\ntheme = \"purple\"\nnotify = all # every line\n[section]\nx = 1\n");
    assertThat(file(Theme.LIGHT).read())
        .isEqualTo(
            new SettingsFile.Found(
                new Settings(Theme.LIGHT, Settings.Ringing.ALL),
                List.of(
                    "client.toml: theme = \"purple\" is unknown; /set lists the settings",
                    "client.toml: section is unknown; /set lists the settings")));
  }

  @Test
  void a_theme_that_the_reader_has_chosen_has_priority_over_no_color() throws IOException {
    file(Theme.NONE).write("theme", "light");
    assertThat(file(Theme.NONE).read().settings().theme()).isEqualTo(Theme.LIGHT);
  }

  @Test
  void a_thousand_muted_rooms_are_no_problem() throws IOException {
    Set<String> rooms =
        IntStream.range(0, 1_000).mapToObj(i -> "room-" + i).collect(Collectors.toSet());
    file(Theme.DARK).write("muted", String.join(" ", rooms));
    assertThat(file(Theme.DARK).read().settings().muted())
        .map(ConversationId::key)
        .hasSameElementsAs(rooms);
  }

  @Test
  void the_file_is_toml() throws IOException {
    toml(
        """
        \uFEFFnotify-command = 'notify-send -- "$DCHAT_TITLE"'
        muted = [
          "ops",  # noisy
          "@bob",
        ]
        closed = "a b"
        """);
    file(Theme.DARK).write("theme", "light");
    file(Theme.DARK).write("muted", "docs");
    Settings settings = file(Theme.DARK).read().settings();
    assertThat(settings.notifyCommand()).contains("notify-send -- \"$DCHAT_TITLE\"");
    assertThat(settings.muted()).map(ConversationId::key).containsExactly("docs");
    assertThat(settings.closed()).map(ConversationId::key).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void a_mistake_is_reported_with_its_line_and_the_rest_counts() throws IOException {
    toml("theme = \"light\"\nnotify-command = \"half\nnotify = \"none\"\n");
    SettingsFile.Found found = file(Theme.DARK).read();
    assertThat(found.settings()).isEqualTo(new Settings(Theme.LIGHT, Settings.Ringing.NONE));
    assertThat(found.problems())
        .singleElement()
        .asString()
        .startsWith("client.toml, line 2 is ignored: ");
  }

  @Test
  void a_letter_in_another_encoding_stays_as_it_is() throws IOException {
    Path toml =
        toml("# Gr\u00fc\u00dfe\ntheme = \"light\"\n".getBytes(StandardCharsets.ISO_8859_1));
    file(Theme.DARK).write("notify", "all");
    assertThat(file(Theme.DARK).read().settings())
        .isEqualTo(new Settings(Theme.LIGHT, Settings.Ringing.ALL));
    assertThat(Files.readString(toml, StandardCharsets.ISO_8859_1)).contains("# Gr\u00fc\u00dfe\n");
  }

  @Test
  void a_symbolic_link_stays_and_its_target_changes() throws IOException {
    Path target = Files.writeString(folder.resolve("dotfile.toml"), "# mine\n");
    Path link = Files.createDirectory(folder.resolve("dchat")).resolve("client.toml");
    Files.createSymbolicLink(link, Path.of("../dotfile.toml"));

    file(Theme.DARK).write("theme", "light");

    assertThat(link).isSymbolicLink();
    assertThat(target).hasContent("theme = \"light\"\n# mine\n");

    Files.delete(target);
    file(Theme.DARK).write("notify", "all");
    assertThat(link).isSymbolicLink();
    assertThat(target).content().contains("notify");
  }
}
