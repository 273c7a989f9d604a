package dchat.client.cli.common;

import dchat.client.local.PrivateFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * A private file that gets its name when it is complete. It is deleted if the program ends earlier,
 * and after {@code kill -9} by the next run. A lock shows that its writer is still running.
 */
public final class PartialFile implements AutoCloseable {
  private final Path target;
  private final Path path;
  private final FileChannel channel;
  private final Thread onSignal = new Thread(this::delete, "delete-partial-file");

  /**
   * @throws IOException if it can't be created; the message is meant for the user
   */
  public PartialFile(Path target) throws IOException {
    this.target = target;
    // Each run has another name, so that none can publish the unfinished file of another.
    String run = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    path = target.resolveSibling(target.getFileName() + "." + run + ".part");
    deleteLeftovers();
    Runtime.getRuntime().addShutdownHook(onSignal);
    try {
      channel = PrivateFile.createNew(path);
    } catch (IOException e) {
      Runtime.getRuntime().removeShutdownHook(onSignal);
      throw new IOException("can't write to " + target + ": " + PrivateFile.describe(e), e);
    }
    try {
      channel.tryLock();
    } catch (IOException e) {
      // Some network file systems have no locks. Then no other run deletes this file either.
    }
  }

  public FileChannel channel() {
    return channel;
  }

  /** Returns where the file is until it is published. */
  public Path path() {
    return path;
  }

  /** Gives the file its name. */
  public void publish() throws IOException {
    publishAs(target);
  }

  /** Gives the file a name in the same folder that wasn't known at the beginning. */
  public void publishAs(Path file) throws IOException {
    // Some network file systems can't rename an open file.
    channel.close();
    Files.move(path, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private void deleteLeftovers() {
    var name = Pattern.compile(Pattern.quote(target.getFileName() + ".") + "[0-9a-f]{8}\\.part");
    try (DirectoryStream<Path> leftovers =
        Files.newDirectoryStream(
            target.toAbsolutePath().getParent(),
            file -> name.matcher(file.getFileName().toString()).matches())) {
      leftovers.forEach(PartialFile::deleteIfAbandoned);
    } catch (IOException e) {
      // A folder may allow writing without listing.
    }
  }

  private static void deleteIfAbandoned(Path file) {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    try (FileChannel leftover = FileChannel.open(file, StandardOpenOption.WRITE)) {
      if (leftover.tryLock() != null) {
        Files.delete(file);
      }
    } catch (IOException | OverlappingFileLockException e) {
      // It belongs to another user or is being written. It isn't in the way.
    }
  }

  private void delete() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      // The next run tries again.
    }
  }

  @Override
  public void close() throws IOException {
    delete();
    try {
      Runtime.getRuntime().removeShutdownHook(onSignal);
    } catch (IllegalStateException e) {
      // The program is ending already.
    }
    channel.close();
  }

  /** Refuses "-", which people type for standard output. */
  public static void refuseDash(CommandSpec spec, Path target) {
    if ("-".equals(target.toString())) {
      throw new ParameterException(
          spec.commandLine(),
          "this command checks what it writes, so it needs a file instead of standard output (-)");
    }
  }
}
