package dchat.client.local;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Overwrites the coordinates in a photo. Nothing moves, so the picture and its orientation stay
 * valid in formats that Java can't decode. The browser's {@code location.js} gives the same bytes.
 */
final class PhotoLocation {
  /** How much {@link #isPhoto} needs. */
  static final int HEAD_BYTES = 16;

  /** JPEG, PNG, GIF, WebP, TIFF and raw formats, JPEG XL, and HEIF with AVIF and Canon's raw. */
  private static final Pattern PHOTO =
      Pattern.compile(
          "\\xff\\xd8\\xff|\\x89PNG|GIF8|RIFF....WEBP|II[*U]\\x00|IIR[OS]|MM\\x00\\*|FUJIFILM"
              + "|....JXL |....ftyp(?:hei.|hev.|mif.|msf1|avi[fs]|crx )",
          Pattern.DOTALL);

  /** Exif has the form of a TIFF file. Canon's box CMT4 has the coordinates at its top level. */
  private static final Pattern EXIF = Pattern.compile("(CMT4)?(II\\*\\x00|MM\\x00\\*|^II[RU])");

  /** Coordinates in XMP, and in the video that phones append to a motion photo (ISO 6709). */
  private static final Pattern TEXT =
      Pattern.compile(
          "(?:[Ll]atitude|[Ll]ongt?itude|TargetL(?:at|on))(?:=[\"']|>)([-+]?\\d[^\"'<]{0,63})"
              + "|([-+]\\d\\d\\.\\d{2,9}[-+]\\d{3}\\.\\d{2,9})");

  /** PNG chunks with Exif or XMP that is compressed or hexadecimal, so it can't be searched. */
  private static final Pattern OPAQUE_CHUNK =
      Pattern.compile(
          "(?:tEXt|zTXt|iTXt)Raw profile type (?:exif|xmp|APP1)"
              + "|zTXtXML:com\\.adobe\\.xmp|iTXtXML:com\\.adobe\\.xmp\\x00\\x01");

  private static final int GPS_TAG = 0x8825;
  private static final int ENTRY_BYTES = 12;
  private static final int MAX_ENTRIES = 256;
  private static final int MAX_VALUE_BYTES = 4096;

  /** The size of one value of each TIFF type. */
  private static final String TYPE_BYTES = "01124811248484";

  private final ByteBuffer photo;
  private final CharSequence text;
  private boolean changed;

  private PhotoLocation(ByteBuffer photo) {
    this.photo = photo;
    text = new Latin1(photo);
  }

  /** Returns whether a file that begins with these bytes is a photo, whatever its name is. */
  static boolean isPhoto(ByteBuffer head) {
    return PHOTO.matcher(new Latin1(head)).lookingAt();
  }

  /** Returns whether there was anything to remove. */
  static boolean removeFrom(ByteBuffer photo) {
    var location = new PhotoLocation(photo);
    location.clearExif();
    location.clearText();
    location.clearPng();
    return location.changed;
  }

  private void clearExif() {
    Matcher header = EXIF.matcher(text);
    while (header.find()) {
      int start = header.start(2);
      ByteBuffer tiff =
          photo
              .slice(start, photo.limit() - start)
              .order(text.charAt(start) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
      int first = tiff.limit() < 8 ? 0 : tiff.getInt(4);
      if (header.group(1) != null) {
        clearDirectory(tiff, first);
      }
      for (int i = 0; i < entries(tiff, first); i++) {
        int entry = first + 2 + ENTRY_BYTES * i;
        if (tiff.getChar(entry) == GPS_TAG && tiff.getInt(entry + 4) == 1) {
          clearDirectory(tiff, tiff.getInt(entry + 8));
        }
      }
    }
  }

  /** Returns 0 for bytes that only look like a directory. */
  private static int entries(ByteBuffer tiff, int directory) {
    if (directory < 8 || directory > tiff.limit() - 2) {
      return 0;
    }
    int count = tiff.getChar(directory);
    return count > MAX_ENTRIES ? 0 : Math.min(count, (tiff.limit() - directory - 2) / ENTRY_BYTES);
  }

  private void clearDirectory(ByteBuffer tiff, int directory) {
    int count = entries(tiff, directory);
    for (int i = 0; i < count; i++) {
      int entry = directory + 2 + ENTRY_BYTES * i;
      int type = tiff.getChar(entry + 2);
      int unit = type < TYPE_BYTES.length() ? TYPE_BYTES.charAt(type) - '0' : 0;
      long size = unit * Integer.toUnsignedLong(tiff.getInt(entry + 4));
      int value = tiff.getInt(entry + 8);
      // Values of up to four bytes are inside the entry.
      if (size > 4 && size <= MAX_VALUE_BYTES && value >= 8 && value + size <= tiff.limit()) {
        tiff.put(value, new byte[(int) size]);
      }
    }
    if (count > 0) {
      tiff.put(directory, new byte[2 + ENTRY_BYTES * count]);
      changed = true;
    }
  }

  private void clearText() {
    Matcher found = TEXT.matcher(text);
    while (found.find()) {
      int group = found.start(1) >= 0 ? 1 : 2;
      for (int at = found.start(group); at < found.end(group); at++) {
        photo.put(at, (byte) ' ');
      }
      changed = true;
    }
  }

  /** Empties what can't be searched, and corrects the checksums of the other metadata. */
  private void clearPng() {
    if (!"\u0089PNG".contentEquals(text.subSequence(0, 4))) {
      return;
    }
    int chunk = 8;
    while (chunk <= photo.limit() - 12) {
      int length = photo.getInt(chunk);
      if (length < 0 || length > photo.limit() - 12 - chunk) {
        return;
      }
      int end = chunk + 8 + length;
      if (OPAQUE_CHUNK.matcher(text).region(chunk + 4, end).lookingAt()) {
        // Readers skip a private chunk.
        photo.put(chunk + 4, "skIp".getBytes(StandardCharsets.US_ASCII));
        for (int at = chunk + 8; at < end; at++) {
          photo.put(at, (byte) 0);
        }
        changed = true;
      }
      if (Character.isLowerCase(text.charAt(chunk + 4))) {
        var checksum = new CRC32();
        checksum.update(photo.slice(chunk + 4, length + 4));
        photo.putInt(end, (int) checksum.getValue());
      }
      chunk = end + 4;
    }
  }

  /** Lets patterns search bytes without a copy. */
  private record Latin1(ByteBuffer bytes) implements CharSequence {
    @Override
    public int length() {
      return bytes.limit();
    }

    @Override
    public char charAt(int index) {
      return (char) Byte.toUnsignedInt(bytes.get(index));
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return new Latin1(bytes.slice(start, Math.min(end, length()) - start));
    }

    @Override
    public String toString() {
      return StandardCharsets.ISO_8859_1.decode(bytes.duplicate().rewind()).toString();
    }
  }
}
