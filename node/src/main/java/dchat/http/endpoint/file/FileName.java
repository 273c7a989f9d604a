package dchat.http.endpoint.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.chat.command.ChatSyntax;
import dchat.chat.command.SharedFile;
import java.text.Normalizer;
import java.util.HexFormat;

/** Names of files as people send them. */
final class FileName {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();
  private static final int MAX_CHARACTERS = 200;
  private static final int MAX_ENDING = 20;
  private static final String UNNAMED = "file";

  private FileName() {}

  /**
   * Returns a similar valid name: the last part of a path, in one line, without characters that
   * would change how the text around it looks.
   */
  static String valid(String given) {
    String path = given.replace('\\', '/');
    StringBuilder name = new StringBuilder();
    path.substring(path.lastIndexOf('/') + 1)
        .codePoints()
        .filter(c -> !SharedFile.isForbiddenInName(c))
        .filter(c -> ChatSyntax.forbiddenCharacter(Character.toString(c)).isEmpty())
        .forEach(name::appendCodePoint);
    String normal = Normalizer.normalize(name.toString().strip(), Normalizer.Form.NFC);
    String shortened = shortened(normal).strip();
    return SharedFile.isName(shortened) ? shortened : UNNAMED;
  }

  /** Keeps the ending, which tells programs what the file is. */
  private static String shortened(String name) {
    if (name.length() <= MAX_CHARACTERS) {
      return name;
    }
    int dot = name.lastIndexOf('.');
    String ending = dot >= name.length() - MAX_ENDING ? name.substring(Math.max(0, dot)) : "";
    int end = MAX_CHARACTERS - ending.length();
    return name.substring(0, Character.isHighSurrogate(name.charAt(end - 1)) ? end - 1 : end)
        + ending;
  }

  /**
   * Returns a {@code Content-Disposition} header (RFC 6266).
   *
   * @param inline whether browsers may show the file instead of saving it
   */
  static String disposition(String name, boolean inline) {
    StringBuilder encoded = new StringBuilder();
    StringBuilder plain = new StringBuilder();
    for (byte b : name.getBytes(UTF_8)) {
      boolean simple =
          b >= '0' && b <= '9' || b >= 'A' && b <= 'Z' || b >= 'a' && b <= 'z' || b == '.';
      encoded.append(simple ? Character.toString(b) : "%" + HEX.toHexDigits(b));
    }
    // For old programs, which would take a percent sign for an escape.
    name.codePoints()
        .forEach(
            c ->
                plain.appendCodePoint(
                    c >= ' ' && c < 0x7f && c != '"' && c != '\\' && c != '%' ? c : '_'));
    return "%s; filename=\"%s\"; filename*=UTF-8''%s"
        .formatted(inline ? "inline" : "attachment", plain, encoded);
  }
}
