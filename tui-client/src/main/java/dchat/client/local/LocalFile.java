package dchat.client.local;

import dchat.client.api.files.SharedFile;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A file to send. It stays open until it is sent, so that it may be moved meanwhile, as logs are.
 *
 * @param size how much of it to send. A log may grow in the meantime
 */
public record LocalFile(String name, FileChannel content, long size) implements Closeable {
  /** The name of a text that is too long for a message. */
  public static final String TEXT = "message.txt";

  /** What comes from a pipe is copied to the disk first, because nodes ask for its size. */
  private static final long LONGEST_PIPE = 256L << 20;

  private static final String UNKNOWN_TYPE = "application/octet-stream";

  /**
   * Opens a file.
   *
   * @throws IOException with a sentence for the user if it can't be sent
   */
  public static LocalFile open(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a folder; pack it into one file, such as a .zip");
    }
    String name = String.valueOf(file.getFileName());
    try {
      if (Files.isRegularFile(file) && Files.size(file) > 0) {
        FileChannel content = FileChannel.open(file);
        return new LocalFile(name, content, content.size());
      }
      // Pipes, and files that the system makes while they are read, don't know their size.
      try (InputStream in = Files.newInputStream(file)) {
        return copy(name, file.toString(), in);
      }
    } catch (NoSuchFileException e) {
      throw new IOException("there is no file " + file, e);
    } catch (AccessDeniedException e) {
      throw new IOException(file + ": permission denied", e);
    }
  }

  /**
   * Reads everything that a program writes.
   *
   * @param name what others see
   * @param source what the user calls it
   * @throws IOException with a sentence for the user if it can't be sent
   */
  public static LocalFile copy(String name, String source, InputStream in) throws IOException {
    FileChannel content = temporary();
    try {
      byte[] buffer = new byte[64 * 1024];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        ByteBuffer left = ByteBuffer.wrap(buffer, 0, read);
        while (left.hasRemaining()) {
          content.write(left);
        }
        if (content.size() > LONGEST_PIPE) {
          throw new IOException(source + " has more than " + SharedFile.words(LONGEST_PIPE));
        }
      }
      if (content.size() == 0) {
        throw new IOException(source + " is empty");
      }
      return new LocalFile(name, content, content.size());
    } catch (IOException e) {
      content.close();
      throw e;
    }
  }

  private static FileChannel temporary() throws IOException {
    return FileChannel.open(
        Files.createTempFile("dchat-", ".part"),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }

  /**
   * Returns a copy without coordinates if this is a photo that has some, and closes this file then.
   * The original stays as it is.
   *
   * @param notes receives a sentence for the user if something was removed
   */
  public LocalFile withoutLocation(Consumer<String> notes) throws IOException {
    ByteBuffer head = ByteBuffer.allocate(PhotoLocation.HEAD_BYTES);
    content.read(head, 0);
    if (!PhotoLocation.isPhoto(head.flip())) {
      return this;
    }
    if (size > Integer.MAX_VALUE) {
      throw new IOException(name + " is too large to check for location data");
    }
    var copy = new LocalFile(name, temporary(), size);
    try {
      if (content.transferTo(0, size, copy.content) < size) {
        throw new IOException(name + " has become shorter");
      }
      if (!PhotoLocation.removeFrom(copy.content.map(FileChannel.MapMode.READ_WRITE, 0, size))) {
        copy.close();
        return this;
      }
    } catch (IOException e) {
      copy.close();
      throw e;
    }
    close();
    notes.accept(name + " is sent without its location data");
    return copy;
  }

  /** Returns a text that is too long for a message as a file. See {@link #copy}. */
  public static LocalFile ofText(String text, String source) throws IOException {
    return copy(
        TEXT, source, new ByteArrayInputStream((text + "\n").getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Returns this file with an id that follows from its message, so that repeating stores it once.
   */
  public SharedFile in(String message, int position) {
    byte[] place = (message + " " + position).getBytes(StandardCharsets.UTF_8);
    return as(UUID.nameUUIDFromBytes(place).toString());
  }

  /** Returns how the cluster shall know this file. */
  public SharedFile as(String id) {
    String type =
        Optional.ofNullable(URLConnection.guessContentTypeFromName(name)).orElse(UNKNOWN_TYPE);
    return new SharedFile(id, name, type, size, 0, 0);
  }

  @Override
  public void close() throws IOException {
    content.close();
  }

  /**
   * Returns the positions in the order of sending, so that an oversized file is refused at once.
   */
  public static List<Integer> largestFirst(List<LocalFile> files) {
    return IntStream.range(0, files.size())
        .boxed()
        .sorted(Comparator.comparingLong(at -> -files.get(at).size()))
        .toList();
  }
}
