package dchat.client.importer.exports;

import dchat.client.unicode.Sanitizer;

/** Makes topics of rooms. */
final class Topics {
  static final int LONGEST = 250;

  private Topics() {}

  /**
   * @param name the former name if the room can't have it here, because people look for it
   */
  static String of(String name, String topic) {
    String line =
        Sanitizer.line(name.isBlank() || topic.isBlank() ? name + topic : name + ": " + topic)
            .strip();
    return line.codePointCount(0, line.length()) <= LONGEST
        ? line
        : line.substring(0, line.offsetByCodePoints(0, LONGEST)) + "…";
  }
}
