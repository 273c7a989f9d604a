package dchat.client.tui.files;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dchat.client.api.ConversationId;
import dchat.client.local.PrivateFile;
import dchat.client.local.StateFolder;
import dchat.client.tui.model.Settings;
import dchat.client.tui.text.Theme;
import dchat.client.unicode.Sanitizer;
import dchat.io.ByteOrderMark;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The reader's settings in {@code $XDG_CONFIG_HOME/dchat/client.toml}. Missing settings have their
 * defaults. What can't be understood is reported and doesn't affect the rest.
 */
public final class SettingsFile {
  private static final TomlMapper TOML = new TomlMapper();

  /** A word without quotes, which earlier versions accepted. TOML doesn't. */
  private static final Pattern BARE_WORD =
      Pattern.compile("^(\\s*[a-z-]+\\s*=\\s*)([A-Za-z-]+)(\\s*(?:#.*)?)$");

  private static final int MOST_PROBLEMS = 5;

  private final Path file;
  private final Theme usual;

  /**
   * @param usual the theme, unless the file names one
   */
  public SettingsFile(Path file, Theme usual) {
    this.file = file;
    this.usual = usual;
  }

  /** Returns the file's path by the XDG base directory specification. */
  public static SettingsFile of(Map<String, String> environment) {
    Path folder =
        Optional.ofNullable(environment.get("XDG_CONFIG_HOME"))
            .filter(s -> s.startsWith("/"))
            .map(Path::of)
            .orElseGet(() -> StateFolder.home(environment).resolve(".config"));
    return new SettingsFile(folder.resolve("dchat", "client.toml"), Theme.fromEnvironment());
  }

  /**
   * The settings.
   *
   * @param problems what couldn't be understood, one sentence each
   */
  public record Found(Settings settings, List<String> problems) {}

  /** Returns the settings. */
  public Found read() {
    Settings settings = new Settings(usual, Settings.Ringing.MENTIONS);
    List<String> problems = new ArrayList<>();
    try {
      List<String> lines = new ArrayList<>(lines(StandardCharsets.UTF_8));
      for (Map.Entry<String, JsonNode> entry : parse(lines, problems).properties()) {
        settings = with(settings, entry.getKey(), entry.getValue(), problems);
      }
    } catch (NoSuchFileException e) {
      // Nothing has been set yet.
    } catch (IOException e) {
      problems.add("the settings can't be read: " + PrivateFile.describe(e));
    }
    return new Found(settings, problems);
  }

  private List<String> lines(Charset charset) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    ByteOrderMark mark = ByteOrderMark.of(bytes, StandardCharsets.UTF_8);
    int from = mark.charset().equals(StandardCharsets.UTF_8) ? mark.length() : 0;
    return Arrays.asList(new String(bytes, from, bytes.length - from, charset).split("\r?\n"));
  }

  /** Parses the lines. Leaves out those that aren't TOML. */
  private JsonNode parse(List<String> lines, List<String> problems) {
    lines.replaceAll(SettingsFile::withQuotes);
    while (true) {
      try {
        return TOML.readTree(String.join("\n", lines));
      } catch (JsonProcessingException e) {
        int line = Math.clamp(e.getLocation().getLineNr(), 1, lines.size());
        problems.add(
            "%s, line %d is ignored: %s"
                .formatted(file.getFileName(), line, Sanitizer.line(e.getOriginalMessage())));
        if (problems.size() == MOST_PROBLEMS || lines.get(line - 1).isEmpty()) {
          return TOML.createObjectNode();
        }
        lines.set(line - 1, "");
      }
    }
  }

  private static String withQuotes(String line) {
    Matcher bare = BARE_WORD.matcher(line);
    return bare.matches() ? bare.group(1) + '"' + bare.group(2) + '"' + bare.group(3) : line;
  }

  private Settings with(Settings settings, String name, JsonNode value, List<String> problems) {
    String word = value.asText();
    Optional<Settings> changed =
        switch (name) {
          case "theme" -> Settings.value(Theme.class, word).map(settings::theme);
          case "notify" -> Settings.value(Settings.Ringing.class, word).map(settings::ringing);
          case "notify-command" ->
              Optional.of(settings.notifyCommand(Optional.of(word).filter(c -> !c.isBlank())));
          case "download-folder" ->
              Optional.of(settings.downloadFolder(Optional.of(word).filter(f -> !f.isBlank())));
          case "notify-offered" -> Optional.of(settings.offered(value.asBoolean()));
          case "muted" -> Optional.of(settings.muted(names(value)));
          case "closed" -> Optional.of(settings.closed(names(value)));
          default -> Optional.empty();
        };
    if (changed.isEmpty()) {
      String what = Sanitizer.line(name + (value.isValueNode() ? " = " + value : ""));
      problems.add(file.getFileName() + ": " + what + " is unknown; /set lists the settings");
    }
    return changed.orElse(settings);
  }

  /** Returns the names in a list, or in a text with blanks between them. */
  private static Set<ConversationId> names(JsonNode value) {
    Set<String> names = new HashSet<>();
    if (value.isArray()) {
      value.forEach(name -> names.add(name.asText()));
    } else {
      names.addAll(Arrays.asList(value.asText().split("\\s+")));
    }
    names.remove("");
    return names.stream().map(ConversationId::parse).collect(Collectors.toSet());
  }

  /** Sets one setting and leaves the rest of the file as it is, byte by byte. */
  public void write(String name, String value) throws IOException {
    Charset bytes = StandardCharsets.ISO_8859_1;
    String escaped = value.replaceAll("[\"\\\\]", "\\\\$0").replace("\n", "\\n");
    String line =
        new String("%s = \"%s\"".formatted(name, escaped).getBytes(StandardCharsets.UTF_8), bytes);
    List<String> lines =
        new ArrayList<>(
            Files.exists(file)
                ? lines(bytes)
                : List.of("# Written by dchat chat; see /set there."));
    Pattern wanted = Pattern.compile("\\s*" + Pattern.quote(name) + "\\s*=.*");
    int at = 0;
    while (at < lines.size() && !wanted.matcher(lines.get(at)).matches()) {
      at++;
    }
    if (at == lines.size()) {
      // At the top, where it can't end up in a section.
      at = 0;
    } else {
      lines.subList(at, endOfValue(lines, at)).clear();
    }
    // The automatic theme is no choice, so it doesn't outrank NO_COLOR.
    if (!(name.equals("theme") && value.equals(Settings.word(Theme.AUTO)))) {
      lines.add(at, line);
    }
    PrivateFile.createFolder(file.getParent());
    // Replacing a link would detach the settings from the reader's dotfiles.
    if (Files.isSymbolicLink(file) && Files.notExists(file)) {
      Files.writeString(file, "");
    }
    Path target = Files.isSymbolicLink(file) ? file.toRealPath() : file;
    PrivateFile.write(target, (String.join("\n", lines) + "\n").getBytes(bytes));
  }

  /** Returns the line after a value, which may be a list with several lines. */
  private static int endOfValue(List<String> lines, int start) {
    for (int end = start + 1; end <= lines.size(); end++) {
      try {
        TOML.readTree(String.join("\n", lines.subList(start, end)));
        return end;
      } catch (JsonProcessingException e) {
        // The value goes on, or isn't TOML.
      }
    }
    return start + 1;
  }
}
