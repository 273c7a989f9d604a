package dchat.client.api.files;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.transport.Json;
import dchat.client.unicode.Sanitizer;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A file of a message.
 *
 * @param id chosen by its sender
 * @param name without a folder. Others choose it, so it can be misleading. It is as they wrote it,
 *     for scripts; people get {@link #shownName}
 * @param type its media type. Only pictures that browsers may show have the type of one
 * @param size in bytes
 * @param width of a picture in pixels; 0 if unknown
 * @param height of a picture in pixels; 0 if unknown
 */
public record SharedFile(String id, String name, String type, long size, long width, long height) {
  private static final long MAX_PREVIEWED = 512 * 1024;

  /**
   * Returns the text that nodes give to a message that has only files, for clients that show no
   * files.
   */
  public static String names(List<SharedFile> files) {
    return files.stream().map(SharedFile::name).collect(Collectors.joining(", "));
  }

  /** Returns whether a message has no text of its own. */
  public static boolean isOnlyNames(String text, List<SharedFile> files) {
    return !files.isEmpty() && text.equals(Sanitizer.text(names(files)));
  }

  /** Returns the name in a form that is safe for a terminal. */
  public String shownName() {
    return Sanitizer.line(name);
  }

  /** Returns whether it is a text that is small enough to download for a preview. */
  public boolean hasPreview() {
    return size <= MAX_PREVIEWED && name.matches("(?is).*\\.(txt|log)");
  }

  /** Returns how a message shows this file, in one line. */
  public String bracketed() {
    return "[" + label() + "]";
  }

  /** Returns the name and size for people. */
  public String label() {
    // Other files have the dimensions of their preview.
    boolean isPicture = type.matches("image/(png|jpeg|gif|webp|avif)");
    String pixels = isPicture && width > 0 && height > 0 ? ", " + width + "x" + height : "";
    return shownName() + pixels + ", " + words(size);
  }

  /** Returns a number of bytes in a unit that people can compare. */
  public static String words(long bytes) {
    if (bytes < 1 << 10) {
      return bytes + " B";
    }
    if (bytes < 1 << 20) {
      return Math.ceilDiv(bytes, 1 << 10) + " KiB";
    }
    boolean large = bytes >= 1 << 30;
    return String.format(
        Locale.ROOT, large ? "%.1f GiB" : "%.1f MiB", bytes / (double) (large ? 1 << 30 : 1 << 20));
  }

  public static SharedFile of(JsonNode node) {
    return new SharedFile(
        Json.text(node, "id"),
        Json.raw(node, "name"),
        Json.text(node, "type"),
        node.path("size").asLong(),
        node.path("width").asLong(),
        node.path("height").asLong());
  }
}
