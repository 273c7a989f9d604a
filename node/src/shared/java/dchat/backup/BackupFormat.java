package dchat.backup;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The bytes of a backup, with checksums that reveal missing or damaged parts.
 *
 * <p>It begins with two readable lines: {@code DChat backup 1} (the format's version) and a JSON
 * object, the {@link BackupHeader}. Then come the parts of a snapshot, each as its length, its
 * CRC-32C (both four bytes, big-endian) and its bytes; a length of zero; and the SHA-256 of
 * everything before. Format 2 is framed alike, but lacks shared files: see {@link BackupContent}.
 */
public final class BackupFormat {
  static final String MAGIC = "DChat backup ";
  public static final int FULL = 1;
  public static final int INCREMENTAL = 2;

  private static final int SHA_256_BYTES = 32;

  /** The bytes before each part. */
  public static final int FRAME_BYTES = 2 * Integer.BYTES;

  /** The bytes after the last part. */
  public static final int END_BYTES = Integer.BYTES + SHA_256_BYTES;

  private static final int MAX_LINE_BYTES = 64 * 1024;

  /** A part contains at least one row. Even the largest rows are far smaller than this. */
  static final int MAX_PART_BYTES = 64 * 1024 * 1024;

  /** Receives the parts of a snapshot, each with the place of its first byte. */
  public interface Chunks {
    void accept(byte[] chunk, Path source, long position) throws IOException;
  }

  private BackupFormat() {}

  /** Returns a part with its length and checksum. */
  public static byte[] framed(byte[] part) {
    return ByteBuffer.allocate(FRAME_BYTES + part.length)
        .putInt(part.length)
        .putInt(checksum(part))
        .put(part)
        .array();
  }

  /**
   * Returns the last bytes of a backup.
   *
   * @param digest SHA-256, updated with all earlier bytes
   */
  public static byte[] end(MessageDigest digest) {
    digest.update(new byte[Integer.BYTES]);
    return ByteBuffer.allocate(END_BYTES).putInt(0).put(digest.digest()).array();
  }

  /**
   * Reads only the first two lines.
   *
   * @throws UnusableBackup if the file can't be read or isn't a backup
   */
  public static BackupHeader header(Path file) {
    try (DataInputStream in = open(file)) {
      return parse(file, secondLine(file, in));
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  /** Returns whether the file begins like an incremental backup. */
  public static boolean isIncremental(Path file) throws IOException {
    byte[] first = (MAGIC + INCREMENTAL + "\n").getBytes(StandardCharsets.US_ASCII);
    try (InputStream in = Files.newInputStream(file)) {
      return Arrays.equals(first, in.readNBytes(first.length));
    }
  }

  /**
   * Checks the whole file, but not the stored files that it refers to.
   *
   * @throws UnusableBackup if it can't be read, isn't a backup, or is damaged or incomplete
   */
  public static void check(Path file) {
    read(file, (chunk, source, position) -> {});
  }

  /** Passes each part on, in order, and checks the file meanwhile. */
  static void read(Path file, Chunks parts) {
    try (InputStream in = open(file)) {
      read(file, in, header -> {}, parts);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  static void read(Path file, InputStream raw, Consumer<BackupHeader> header, Chunks parts)
      throws IOException {
    MessageDigest digest = sha256();
    var in = new DataInputStream(new DigestInputStream(raw, digest));
    String line = secondLine(file, in);
    header.accept(parse(file, line));
    String lines = MAGIC + FULL + "\n" + line + "\n";
    readParts(file, in, lines.getBytes(StandardCharsets.UTF_8).length, parts);
    byte[] expected = digest.digest();
    byte[] found = new byte[SHA_256_BYTES];
    in.readFully(found);
    if (!Arrays.equals(found, expected) || in.read() >= 0) {
      throw new UnusableBackup(file + " is damaged: its checksum doesn't match");
    }
  }

  static void readWithoutHeader(Path file, Chunks parts) {
    try (DataInputStream in = open(file)) {
      readParts(file, in, 0, parts);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  /** Returns the last part, which must end with its own length. */
  static byte[] lastChunk(Path file) throws IOException {
    try (var in = new RandomAccessFile(file.toFile(), "r")) {
      long end = in.length() - END_BYTES;
      in.seek(end - Integer.BYTES);
      int length = in.readInt();
      if (length > 0 && length <= Math.min(MAX_PART_BYTES, end - FRAME_BYTES)) {
        in.seek(end - length - Integer.BYTES);
        int checksum = in.readInt();
        byte[] part = new byte[length];
        in.readFully(part);
        if (checksum(part) == checksum) {
          return part;
        }
      }
    }
    throw new UnusableBackup(file + " is incomplete or damaged: its file list is unreadable");
  }

  private static DataInputStream open(Path file) throws IOException {
    return new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16));
  }

  private static String secondLine(Path file, DataInputStream in) throws IOException {
    requireMagic(file, in);
    return line(in, MAX_LINE_BYTES).orElse("");
  }

  private static BackupHeader parse(Path file, String line) {
    return BackupHeader.parse(line)
        .orElseThrow(() -> new UnusableBackup(file + " is damaged: its second line"));
  }

  static UnusableBackup unreadable(Path file, IOException cause) {
    return new UnusableBackup(
        switch (cause) {
          case EOFException _ -> file + " is incomplete";
          case NoSuchFileException _ -> "there is no file " + file;
          case AccessDeniedException _ ->
              "can't read " + file + ": permission denied. " + BackupContent.OWNER_ADVICE;
          default -> "can't read " + file + ": " + cause.getMessage();
        });
  }

  private static void readParts(Path file, DataInputStream in, long start, Chunks parts)
      throws IOException {
    long position = start;
    int number = 0;
    for (int length = in.readInt(); length != 0; length = in.readInt()) {
      number++;
      int checksum = in.readInt();
      if (length < 0 || length > MAX_PART_BYTES) {
        throw new UnusableBackup(file + " is damaged: part " + number);
      }
      byte[] part = new byte[length];
      in.readFully(part);
      if (checksum(part) != checksum) {
        throw new UnusableBackup(file + " is damaged: part " + number);
      }
      parts.accept(part, file, position + FRAME_BYTES);
      position += FRAME_BYTES + length;
    }
  }

  private static void requireMagic(Path file, DataInputStream in) throws IOException {
    String magic = new String(in.readNBytes(MAGIC.length()), StandardCharsets.US_ASCII);
    if (!MAGIC.startsWith(magic)) {
      throw new UnusableBackup(file + " isn't a DChat backup");
    }
    String format =
        line(in, 16).orElseThrow(() -> new UnusableBackup(file + " isn't a DChat backup"));
    if (!format.equals(Integer.toString(FULL)) && !format.equals(Integer.toString(INCREMENTAL))) {
      throw new UnusableBackup(
          "%s has backup format %s, but this version of DChat reads up to format %d"
              .formatted(file, format.replaceAll("[^0-9]", "?"), INCREMENTAL));
    }
  }

  /** Reads a line. Returns empty if it is longer than {@code maxBytes}. */
  private static Optional<String> line(DataInputStream in, int maxBytes) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (byte next = in.readByte(); next != '\n'; next = in.readByte()) {
      line.write(next);
      if (line.size() > maxBytes) {
        return Optional.empty();
      }
    }
    return Optional.of(line.toString(StandardCharsets.UTF_8));
  }

  private static int checksum(byte[] part) {
    CRC32C crc = new CRC32C();
    crc.update(part);
    return (int) crc.getValue();
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
