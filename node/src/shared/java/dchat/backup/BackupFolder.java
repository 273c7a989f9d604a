package dchat.backup;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a folder whose names end with {@code .backup} or {@code .incremental}. They weren't
 * checked.
 *
 * @param dated those that {@code dchat backup --into} has named, oldest first
 * @param others those with other names or without a readable header, by name
 */
public record BackupFolder(Path path, List<DatedBackup> dated, List<Path> others) {
  private static final int MAX_NAMES = 10;

  /** Lists the folder. */
  public static BackupFolder read(Path path) throws IOException {
    List<DatedBackup> dated = new ArrayList<>();
    List<Path> others = new ArrayList<>();
    String glob = "*{" + DatedBackup.SUFFIX + "," + DatedBackup.INCREMENTAL_SUFFIX + "}";
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path, glob)) {
      for (Path file : files) {
        asDated(file).ifPresentOrElse(dated::add, () -> others.add(file));
      }
    }
    return new BackupFolder(
        path,
        dated.stream().sorted(DatedBackup.OLDEST_FIRST).toList(),
        others.stream().sorted().toList());
  }

  private static Optional<DatedBackup> asDated(Path file) throws IOException {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    try {
      BackupContent content = BackupContent.of(file);
      return DatedBackup.of(file, content.header(), content.bytes());
    } catch (UnusableBackup | NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Returns all files: the dated ones, newest first, then the others. */
  public List<Path> files() {
    return Stream.concat(dated.reversed().stream().map(DatedBackup::file), others.stream())
        .toList();
  }

  /**
   * Returns the newest backup. It never guesses, because an older or empty chat would look like a
   * successful restore.
   *
   * @throws UnusableBackup if there is none, or another file may be the one that is wanted
   */
  public Path newest() {
    if (dated.isEmpty()) {
      throw new UnusableBackup(
          others.isEmpty()
              ? path + " contains no backup"
              : path + " contains no dated backup. Name one of its files: " + names(others));
    }
    List<Path> newestOfEachChat = newestOfEachChat();
    if (newestOfEachChat.size() > 1) {
      throw new UnusableBackup(
          "%s contains backups of %d chats. Name a file; the newest of each are: %s"
              .formatted(path, newestOfEachChat.size(), names(newestOfEachChat)));
    }
    DatedBackup newest = dated.getLast();
    List<Path> rivals = others.stream().filter(file -> mayBeNewer(file, newest)).toList();
    if (!rivals.isEmpty()) {
      throw new UnusableBackup(
          ("%s contains %s, which may be newer than %s, or damaged. Check the folder with"
                  + " `dchat backup --check`, and name the file to restore")
              .formatted(path, names(rivals), newest.file().getFileName()));
    }
    return newest.file();
  }

  private List<Path> newestOfEachChat() {
    List<DatedBackup> newest = new ArrayList<>();
    for (DatedBackup backup : dated.reversed()) {
      if (newest.stream().noneMatch(backup::isOfSameChat)) {
        newest.add(backup);
      }
    }
    return newest.stream()
        .sorted(Comparator.comparing(backup -> backup.header().madeAt()))
        .map(DatedBackup::file)
        .toList()
        .reversed();
  }

  private static boolean mayBeNewer(Path file, DatedBackup newest) {
    try {
      return BackupFormat.header(file).madeAtMillis() > newest.header().madeAtMillis();
    } catch (UnusableBackup e) {
      return true;
    }
  }

  private static String names(List<Path> files) {
    return files.stream()
        .limit(MAX_NAMES)
        .map(file -> file.getFileName().toString())
        .collect(Collectors.joining(", ", "", files.size() > MAX_NAMES ? ", ..." : ""));
  }
}
