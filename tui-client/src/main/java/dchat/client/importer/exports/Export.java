package dchat.client.importer.exports;

import dchat.io.ByteOrderMark;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** An export of another chat. */
public final class Export implements AutoCloseable {
  private static final String ADVICE =
      "; give the .zip file that Slack or Mattermost has exported, or the folder with its files";

  private final Archive archive;
  private final String chat;

  private Export(Archive archive, String chat) {
    this.archive = archive;
    this.chat = chat;
  }

  /**
   * Reads all messages into {@code spool}.
   *
   * @param sender the account that stores the files; empty if nobody is signed in
   * @throws UnusableExportException if it isn't an export
   */
  public static Export open(
      Path path, People people, Readers readers, Spool spool, Optional<String> sender)
      throws IOException {
    Archive archive = Archive.open(path);
    try {
      return new Export(archive, read(archive, path, people, readers, spool, sender));
    } catch (IOException | RuntimeException e) {
      archive.close();
      throw e;
    }
  }

  private static String read(
      Archive archive,
      Path path,
      People people,
      Readers readers,
      Spool spool,
      Optional<String> sender)
      throws IOException {
    // People may have attached files of any name and content, but those lie further down.
    List<String> candidates =
        archive.names().stream()
            .filter(name -> name.matches("(?i).*\\.jsonl?"))
            .sorted(Comparator.comparingLong(Export::depth).thenComparing(Export::isListOfSlack))
            .toList();
    for (String name : candidates) {
      if (isListOfSlack(name)) {
        String root = name.replaceFirst("(?:(?<=^|/)teams/[^/]+/)?[^/]+$", "");
        people.begin("slack");
        new SlackExport(archive, people, readers, spool, sender).read(root);
        return "Slack";
      }
      if (isMattermost(archive, name)) {
        people.begin("mattermost");
        new MattermostExport(archive, name, people, readers, spool, sender).read();
        return "Mattermost";
      }
    }
    throw new UnusableExportException(path + " isn't an export of a chat" + ADVICE);
  }

  /** Returns the name of the other chat. */
  public String chat() {
    return chat;
  }

  /** Opens a file of a message. */
  public InputStream open(Attachment file) throws IOException {
    return archive.open(file.path());
  }

  @Override
  public void close() throws IOException {
    archive.close();
  }

  private static long depth(String path) {
    return path.chars().filter(c -> c == '/').count();
  }

  private static boolean isListOfSlack(String path) {
    String name = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    return name.equals("channels.json") || name.equals("groups.json");
  }

  private static boolean isMattermost(Archive archive, String name) throws IOException {
    try (InputStream file = archive.open(name)) {
      return ByteOrderMark.decodeLeniently(file.readNBytes(4_000))
          .lines()
          .findFirst()
          .orElse("")
          .matches(".*\"type\"\\s*:\\s*\"version\".*");
    }
  }
}
