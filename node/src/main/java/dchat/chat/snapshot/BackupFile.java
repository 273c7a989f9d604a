package dchat.chat.snapshot;

import dchat.chat.command.Sha256;
import dchat.raft.StateMachine;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link Backup} in a file. The whole file is checked before use, so a damaged file changes
 * nothing.
 */
public final class BackupFile {
  private static final int MAX_LINE_BYTES = 64 * 1024;

  /** A part contains at least one row. Even the largest rows are far smaller than this. */
  private static final int MAX_PART_BYTES = 64 * 1024 * 1024;

  /** The file can't be used. The message is one line that names it and the reason. */
  public static final class Unusable extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unusable(String message) {
      super(message);
    }
  }

  private final Path file;
  private final Backup.Header header;

  private BackupFile(Path file, Backup.Header header) {
    this.file = file;
    this.header = header;
  }

  /**
   * Checks the whole file.
   *
   * @throws Unusable if it can't be read, isn't a backup or is incomplete
   */
  public static BackupFile check(Path file) {
    return new BackupFile(file, read(file, part -> {}));
  }

  public Backup.Header header() {
    return header;
  }

  /**
   * Writes the state in parts, in order.
   *
   * @throws Unusable if the file has changed since it was checked, or comes from a version with
   *     other tables
   */
  public void writeTo(StateMachine.SnapshotWriter writer) {
    read(file, part -> write(writer, part));
  }

  private void write(StateMachine.SnapshotWriter writer, byte[] part) {
    try {
      writer.write(part);
    } catch (IllegalArgumentException e) {
      throw new Unusable(file + " was written by another version of DChat: " + e.getMessage());
    }
  }

  private static Backup.Header read(Path file, Consumer<byte[]> parts) {
    MessageDigest digest = Sha256.newDigest();
    try (InputStream raw = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
        DataInputStream in = new DataInputStream(new DigestInputStream(raw, digest))) {
      requireMagic(file, raw, in);
      Backup.Header header =
          line(in, MAX_LINE_BYTES)
              .flatMap(Backup.Header::parse)
              .orElseThrow(() -> new Unusable(file + " is damaged: its second line"));
      int number = 0;
      for (int length = in.readInt(); length != 0; length = in.readInt()) {
        number++;
        int checksum = in.readInt();
        if (length < 0 || length > MAX_PART_BYTES) {
          throw new Unusable(file + " is damaged: part " + number);
        }
        byte[] part = in.readNBytes(length);
        if (part.length < length) {
          throw new EOFException();
        }
        if (Backup.checksum(part) != checksum) {
          throw new Unusable(file + " is damaged: part " + number);
        }
        parts.accept(part);
      }
      byte[] expected = digest.digest();
      byte[] found = raw.readNBytes(Backup.SHA_256_BYTES);
      if (found.length < Backup.SHA_256_BYTES) {
        throw new EOFException();
      }
      if (!Arrays.equals(found, expected) || raw.read() >= 0) {
        throw new Unusable(file + " is damaged: its checksum doesn't match");
      }
      return header;
    } catch (EOFException e) {
      throw new Unusable(file + " is incomplete");
    } catch (NoSuchFileException e) {
      throw new Unusable("there is no file " + file);
    } catch (IOException e) {
      throw new Unusable("can't read " + file + ": " + e.getMessage());
    }
  }

  private static void requireMagic(Path file, InputStream raw, DataInputStream in)
      throws IOException {
    byte[] magic = in.readNBytes(Backup.MAGIC.length());
    if (magic.length < Backup.MAGIC.length() && raw.read() < 0 && isBeginning(magic)) {
      throw new EOFException();
    }
    if (!new String(magic, StandardCharsets.US_ASCII).equals(Backup.MAGIC)) {
      throw new Unusable(file + " isn't a DChat backup");
    }
    String format = line(in, 16).orElseThrow(() -> new Unusable(file + " isn't a DChat backup"));
    if (!format.equals(Integer.toString(Backup.FORMAT))) {
      throw new Unusable(
          "%s has backup format %s, but this version of DChat reads format %d"
              .formatted(file, format.replaceAll("[^0-9]", "?"), Backup.FORMAT));
    }
  }

  private static boolean isBeginning(byte[] bytes) {
    return Backup.MAGIC.startsWith(new String(bytes, StandardCharsets.US_ASCII));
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
}
