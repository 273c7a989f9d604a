package dchat.client.local;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Outcome;
import dchat.client.api.files.SharedFile;
import dchat.client.unicode.Sanitizer;
import dchat.io.ByteOrderMark;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** Reads the beginning of a shared text file, without leaving a copy on the disk. */
public final class FilePreview {
  private static final int MAX_BYTES = 32 * 1024;

  private FilePreview() {}

  /** Returns a text that is safe to show. */
  public static Outcome<String> read(ClusterClient client, SharedFile file) {
    try (FileChannel copy =
        FileChannel.open(
            Files.createTempFile("dchat", ".txt"),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      Outcome<Long> download = client.downloads().file(file, copy, bytes -> {});
      byte[] beginning = Channels.newInputStream(copy.position(0)).readNBytes(MAX_BYTES);
      return download.map(
          size -> decoded(beginning) + (size > MAX_BYTES ? "\n... /save has the rest" : ""));
    } catch (IOException e) {
      return new Outcome.Unavailable<>(PrivateFile.describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Outcome.Unavailable<>("interrupted");
    }
  }

  private static String decoded(byte[] bytes) {
    return Sanitizer.text(Sanitizer.sendable(ByteOrderMark.decodeLeniently(bytes)));
  }
}
