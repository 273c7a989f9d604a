package dchat.client.importer.exports;

import dchat.client.tui.text.Emoji;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds emoji by the names that other chats use, such as {@code thumbsup}. The common ones are in a
 * list; many others are called as in Unicode.
 */
final class EmojiNames {
  /** Not a part of a time, but one may follow another. */
  private static final Pattern IN_TEXT =
      Pattern.compile(
          "(?:(?<![\\w:])|\\G(?<=:)):([a-z0-9_+'-]{1,64}(?:::skin-tone-[2-6])?):(?!\\w)");

  private static final Pattern SKIN = Pattern.compile("::?skin-tone-([2-6])$");
  private static final Pattern SKIN_OF_MATTERMOST =
      Pattern.compile("_(?:light|medium_light|medium|medium_dark|dark)_skin_tone$");
  private static final Pattern FLAG = Pattern.compile("flag-([a-z])([a-z])");
  private static final int LIGHTEST_SKIN = 0x1f3fb;
  private static final int FLAG_A = 0x1f1e6;
  private static final String AS_PICTURE = "\uFE0F";

  private final Map<String, String> names = new HashMap<>();

  EmojiNames() {
    for (Emoji emoji : Emoji.all()) {
      emoji.names().forEach(name -> names.put(name, emoji.emoji()));
    }
  }

  /** Returns the emoji with this name, or empty if only the other chat has it. */
  Optional<String> find(String name) {
    Matcher skin = SKIN.matcher(name);
    if (skin.find()) {
      int tone = LIGHTEST_SKIN + Integer.parseInt(skin.group(1)) - 2;
      return find(name.substring(0, skin.start()))
          .map(
              emoji ->
                  Character.isEmojiModifierBase(emoji.codePointAt(0))
                      ? emoji.replace(AS_PICTURE, "") + Character.toString(tone)
                      : emoji);
    }
    String plain = SKIN_OF_MATTERMOST.matcher(name).replaceFirst("");
    String listed = names.get(plain);
    if (listed != null) {
      return Optional.of(listed);
    }
    Matcher flag = FLAG.matcher(plain);
    return flag.matches()
        ? Optional.of(letter(flag.group(1)) + letter(flag.group(2)))
        : ofUnicode(plain);
  }

  private static String letter(String letter) {
    return Character.toString(FLAG_A + letter.charAt(0) - 'a');
  }

  private static Optional<String> ofUnicode(String name) {
    try {
      int character =
          Character.codePointOf(name.replace('_', ' ').replace('-', ' ').toUpperCase(Locale.ROOT));
      if (Character.isEmojiPresentation(character)) {
        return Optional.of(Character.toString(character));
      }
      return Character.isExtendedPictographic(character)
          ? Optional.of(Character.toString(character) + AS_PICTURE)
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Replaces names between colons, but not in code and addresses. */
  String inText(String text) {
    return text.indexOf(':') < 0 ? text : Emoji.written(text, this::inWords);
  }

  private String inWords(String words) {
    return IN_TEXT
        .matcher(words)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group(1).matches("\\d+")
                        ? found.group()
                        : find(found.group(1)).orElse(found.group())));
  }
}
