package dchat.export;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the names under which Mattermost stores reactions, in the browser client's list. */
final class EmojiNames {
  private static final int LIGHTEST_SKIN = 0x1f3fb;
  private static final List<String> SKINS =
      List.of("light", "medium_light", "medium", "medium_dark", "dark");

  private final Map<String, String> names = new HashMap<>();

  EmojiNames() throws IOException {
    lines("/dchat/web/emoji.txt")
        .map(line -> line.replaceFirst(" \\|.*", "").split(" "))
        .forEach(words -> names.put(plain(words[0]), words[words.length - 1]));
    lines("mattermost-emoji.txt")
        .flatMap(line -> Stream.of(line.split(" ")).map(entry -> entry.split("=", 2)))
        .forEach(entry -> names.put(entry[0], entry[1]));
    names.values().removeIf(String::isEmpty);
  }

  private static Stream<String> lines(String resource) throws IOException {
    try (InputStream list = EmojiNames.class.getResourceAsStream(resource)) {
      return new String(list.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          // The others are comments and headings.
          .filter(line -> !line.startsWith("//") && !line.startsWith("# "));
    }
  }

  private static String plain(String emoji) {
    return emoji.replaceAll("[\\x{FE0F}\\x{1F3FB}-\\x{1F3FF}]", "");
  }

  Optional<String> find(String emoji) {
    String skin =
        emoji
            .codePoints()
            // Mattermost's handshake has no skin tones.
            .filter(point -> Character.isEmojiModifier(point) && !emoji.startsWith("🤝"))
            .mapToObj(tone -> "_" + SKINS.get(tone - LIGHTEST_SKIN) + "_skin_tone")
            .findFirst()
            .orElse("");
    return Optional.ofNullable(names.get(plain(emoji))).map(name -> name + skin);
  }

  /** Returns a valid name for an emoji that isn't in the list. */
  static String ofCodePoints(String emoji) {
    return emoji.codePoints().mapToObj(Integer::toHexString).collect(Collectors.joining("-"));
  }
}
