package dchat.http.endpoint.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Optional;
import java.util.function.IntUnaryOperator;

/**
 * A picture that browsers may show, recognized by its first bytes. SVG isn't one, because it can
 * contain programs.
 *
 * @param type the media type
 * @param width in pixels; 0 if the beginning doesn't contain it
 * @param height in pixels; 0 if the beginning doesn't contain it
 */
record Picture(String type, int width, int height) {
  static final String JPEG = "image/jpeg";

  /** JPEG begins the description of the picture with one of these markers, except for three. */
  private static final int FIRST_FRAME = 0xc0;

  private static final int LAST_FRAME = 0xcf;
  private static final String NO_FRAMES = "\u00c4\u00c8\u00cc";

  /** The compressed picture follows this marker. */
  private static final int START_OF_SCAN = 0xda;

  /** Far more than any camera writes. */
  private static final int MAX_SEGMENTS = 10_000;

  private static final int APPLICATION_DATA = 0xe1;
  private static final int ORIENTATION = 0x0112;

  /** The length and name of AVIF's boxes for the dimensions, and for turns by 90 degrees. */
  private static final String EXTENT = "\0\0\0\u0014ispe";

  private static final String ROTATION = "\0\0\0\tirot";

  /**
   * @param beginning of the file
   */
  static Optional<Picture> in(byte[] beginning) {
    var bytes = new Bytes(beginning.length, at -> beginning[at]);
    if (bytes.has(0, "\u0089PNG\r\n\u001a\n")) {
      return Optional.of(new Picture("image/png", bytes.number(16, 4), bytes.number(20, 4)));
    } else if (bytes.has(0, "GIF87a") || bytes.has(0, "GIF89a")) {
      return Optional.of(new Picture("image/gif", bytes.little(6, 2), bytes.little(8, 2)));
    } else if (bytes.has(0, "\u00ff\u00d8\u00ff")) {
      return Optional.of(jpeg(bytes));
    } else if (bytes.has(0, "RIFF") && bytes.has(8, "WEBP")) {
      return Optional.of(webp(bytes));
    } else if (bytes.has(4, "ftypavif") || bytes.has(4, "ftypavis")) {
      return Optional.of(avif(bytes));
    }
    return Optional.empty();
  }

  /**
   * Reads a whole JPEG file as far as necessary. Colour profiles, previews and depth maps may fill
   * megabytes before the dimensions.
   *
   * @param byteAt returns a byte of the file
   */
  static Picture ofJpeg(int size, IntUnaryOperator byteAt) {
    return jpeg(new Bytes(size, byteAt));
  }

  private static Picture jpeg(Bytes bytes) {
    int exif = 0;
    int at = 2;
    for (int i = 0; i < MAX_SEGMENTS && bytes.number(at, 1) == 0xff; i++) {
      int marker = bytes.number(at + 1, 1);
      boolean isFrame =
          marker >= FIRST_FRAME && marker <= LAST_FRAME && NO_FRAMES.indexOf(marker) < 0;
      if (marker == START_OF_SCAN || isFrame && at + 9 > bytes.size()) {
        break;
      }
      if (isFrame) {
        int height = bytes.number(at + 5, 2);
        int width = bytes.number(at + 7, 2);
        boolean lying = exif > 0 && isLying(bytes, exif);
        return new Picture(JPEG, lying ? height : width, lying ? width : height);
      }
      if (exif == 0 && marker == APPLICATION_DATA && bytes.has(at + 4, "Exif\0\0")) {
        exif = at + 10;
      }
      // Any number of fill bytes may precede a marker.
      at += marker == 0xff ? 1 : 2 + Math.max(2, bytes.number(at + 2, 2));
    }
    return new Picture(JPEG, 0, 0);
  }

  /**
   * Returns whether the camera was held upright and stored the picture lying on its side. Browsers
   * turn it.
   *
   * @param at where the TIFF header begins
   */
  private static boolean isLying(Bytes bytes, int at) {
    boolean little = bytes.has(at, "II");
    int directory = at + bytes.number(at + 4, 4, little);
    int entries = bytes.number(directory, 2, little);
    for (int i = 0; i < Math.min(entries, 200); i++) {
      int entry = directory + 2 + 12 * i;
      if (bytes.number(entry, 2, little) == ORIENTATION) {
        return bytes.number(entry + 8, 2, little) > 4;
      }
    }
    return false;
  }

  private static Picture webp(Bytes bytes) {
    int width = 0;
    int height = 0;
    if (bytes.has(12, "VP8X")) {
      width = 1 + bytes.little(24, 3);
      height = 1 + bytes.little(27, 3);
    } else if (bytes.has(12, "VP8L")) {
      // 14 bits each. The rest of the fourth byte is something else.
      int both = bytes.little(21, 3) | (bytes.number(24, 1) & 0x0f) << 24;
      width = 1 + (both & 0x3fff);
      height = 1 + (both >>> 14);
    } else if (bytes.has(12, "VP8 ")) {
      width = bytes.little(26, 2) & 0x3fff;
      height = bytes.little(28, 2) & 0x3fff;
    }
    return new Picture("image/webp", width, height);
  }

  /** The file may also describe smaller pictures, such as a preview. */
  private static Picture avif(Bytes bytes) {
    int width = 0;
    int height = 0;
    for (int at = bytes.find(EXTENT, 0); at >= 0; at = bytes.find(EXTENT, at + 4)) {
      width = Math.max(width, bytes.number(at + 12, 4));
      height = Math.max(height, bytes.number(at + 16, 4));
    }
    int rotation = bytes.find(ROTATION, 0);
    boolean lying = rotation >= 0 && bytes.number(rotation + 8, 1) % 2 == 1;
    return new Picture("image/avif", lying ? height : width, lying ? width : height);
  }

  /** Reads numbers, and 0 behind the end. */
  private record Bytes(int size, IntUnaryOperator byteAt) {
    boolean has(int at, String text) {
      byte[] wanted = text.getBytes(ISO_8859_1);
      for (int i = 0; i < wanted.length; i++) {
        if (at < 0 || at + i >= size || (byte) byteAt.applyAsInt(at + i) != wanted[i]) {
          return false;
        }
      }
      return true;
    }

    int find(String text, int from) {
      for (int at = from; at < size; at++) {
        if (has(at, text)) {
          return at;
        }
      }
      return -1;
    }

    int number(int at, int length) {
      return number(at, length, false);
    }

    int little(int at, int length) {
      return number(at, length, true);
    }

    /** Returns 0 instead of a negative number, which makes no sense in a picture. */
    int number(int at, int length, boolean little) {
      int number = 0;
      for (int i = 0; i < length; i++) {
        int place = at + (little ? length - 1 - i : i);
        number = number << 8 | (place >= 0 && place < size ? byteAt.applyAsInt(place) & 0xff : 0);
      }
      return Math.max(0, number);
    }
  }
}
