package dchat.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A backup with a name such as {@code chat-2026-03-01T021700Z-loyw3v5o.backup}: the cluster's name,
 * the time in UTC and the chat's id. An incremental one ends with {@code .incremental}.
 *
 * @param chat the id. A cluster that begins again with empty disks has the same name, but another
 *     id
 * @param bytes the size of its content, including the stored files that it refers to
 */
public record DatedBackup(Path file, String chat, BackupHeader header, long bytes) {
  /** Orders the backups of one chat by its log, because clocks may be wrong. */
  public static final Comparator<DatedBackup> OLDEST_FIRST =
      Comparator.comparingLong((DatedBackup backup) -> backup.header().index())
          .thenComparing(backup -> backup.header().madeAt());

  static final String SUFFIX = ".backup";
  public static final String INCREMENTAL_SUFFIX = ".incremental";

  private static final Pattern CHAT = Pattern.compile(".*Z-([^.]+)\\.[a-z]+");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Returns the name for a backup. It is a plain file name, whatever a node has sent. */
  public static String name(BackupHeader header, String chat, boolean isIncremental) {
    return header.cluster().replaceAll("^[.-]|[^A-Za-z0-9_.-]", "_")
        + "-"
        + TIME.format(header.madeAt())
        + "-"
        + plain(chat)
        + (isIncremental ? INCREMENTAL_SUFFIX : SUFFIX);
  }

  static String plain(String chat) {
    return chat.replaceAll("[^a-z0-9-]", "_");
  }

  /** Returns empty unless the file has exactly the name that belongs to its header. */
  static Optional<DatedBackup> of(Path file, BackupHeader header, long bytes) throws IOException {
    Matcher name = CHAT.matcher(file.getFileName().toString());
    return name.matches()
            && name.group().equals(name(header, name.group(1), BackupFormat.isIncremental(file)))
        ? Optional.of(new DatedBackup(file, name.group(1), header, bytes))
        : Optional.empty();
  }

  public boolean isIncremental() {
    return file.toString().endsWith(INCREMENTAL_SUFFIX);
  }

  /** Returns whether both are backups of the same cluster, with the same history. */
  public boolean isOfSameChat(DatedBackup other) {
    return chat.equals(other.chat) && header.cluster().equals(other.header.cluster());
  }
}
