package dchat.chat.command;

import java.util.Set;

/**
 * A file that belongs to a message.
 *
 * @param id chosen by the client
 * @param name without a folder; see {@link #isName}
 * @param type its media type, such as {@code image/png}. Only pictures that browsers may show are
 *     called so
 * @param size in bytes
 * @param width of a picture in pixels; 0 if unknown
 * @param height of a picture in pixels; 0 if unknown
 */
public record SharedFile(String id, String name, String type, long size, long width, long height) {
  /**
   * The size of every part but the last. A part is one entry of the log, and has to fit into one
   * message between nodes. Commands in the log depend on it, so it never changes.
   */
  public static final int PART_BYTES = 128 * 1024;

  /** Browsers may show these. They are recognized by their content, whatever the client says. */
  public static final Set<String> PICTURES =
      Set.of("image/png", "image/jpeg", "image/gif", "image/webp", "image/avif");

  private static final int MAX_NAME_CHARACTERS = 255;
  private static final int MAX_TYPE_CHARACTERS = 100;

  /**
   * @throws IllegalArgumentException if a field isn't valid
   */
  public SharedFile {
    if (!ChatSyntax.isId(id) || !isName(name) || !isType(type)) {
      throw new IllegalArgumentException("id, name or type of a file isn't valid");
    }
    if (size <= 0 || width < 0 || height < 0) {
      throw new IllegalArgumentException("a file has no size, or a picture a negative one");
    }
  }

  /**
   * Returns whether this is one line that names no folder and looks the same in every text: no
   * slashes, no control characters, and none that change the direction of the text around them.
   */
  public static boolean isName(String name) {
    return !name.isBlank()
        && name.length() <= MAX_NAME_CHARACTERS
        && !ChatSyntax.isDotSegment(name)
        && ChatSyntax.forbiddenCharacter(name).isEmpty()
        && name.chars().noneMatch(SharedFile::isForbiddenInName);
  }

  /** Returns whether a name must not contain this character. */
  public static boolean isForbiddenInName(int c) {
    return c < ' '
        || c == '/'
        || c == '\\'
        || c == 0x061c
        || c == 0x200e
        || c == 0x200f
        || c >= 0x2028 && c <= 0x202e
        || c >= 0x2066 && c <= 0x2069
        || c == 0xfeff;
  }

  /** Returns whether this is a media type without parameters. */
  public static boolean isType(String type) {
    return type.length() <= MAX_TYPE_CHARACTERS
        && type.matches("[a-z0-9][a-z0-9!#$&^_.+-]*/[a-z0-9][a-z0-9!#$&^_.+-]*");
  }

  public SharedFile withDimensions(long newWidth, long newHeight) {
    return new SharedFile(id, name, type, size, newWidth, newHeight);
  }

  /** Returns the number of parts. */
  public long parts() {
    return Math.ceilDiv(size, PART_BYTES);
  }

  /** Returns the size of a part, or 0 if there is no such part. */
  public long bytesIn(long part) {
    return part < 0 ? 0 : Math.clamp(size - part * PART_BYTES, 0, PART_BYTES);
  }
}
