package dchat.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.chat.command.HealthCommand;
import dchat.chat.command.HealthCommand.RecordFolder;
import dchat.chat.command.Sha256;
import dchat.chat.event.PublicHistory;
import dchat.chat.health.HealthQueries;
import dchat.chat.health.HealthRecord;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;

/**
 * Whether a backup folder has lost all its backups, as it seems to when its disk isn't mounted. The
 * content of such a folder isn't recorded, so later backups into it don't end the warning.
 *
 * @param warning empty if all is well
 * @param commands what to propose
 */
public record FolderVerdict(String warning, List<HealthCommand> commands) {
  private static final String LOST =
      "%s on %s has lost all its earlier backups. If its disk isn't mounted, new backups go to the"
          + " wrong disk.";
  private static final String ADVICE =
      "Mount the backup disk, and make a backup. If you meant to replace or empty the folder, make"
          + " one with `--new-folder`. See `dchat manual operate/backup`.";

  /**
   * Compares a folder with its record. Blocks on the disk.
   *
   * @param isNew whether the administrator has said that a new folder is meant
   */
  public static FolderVerdict of(
      RecordFolder seen, boolean isNew, PublicHistory history, long nowMillis) {
    HealthRecord stored = HealthRecord.read(history);
    // Servers that share a folder delete each other's backups, so the records of all count.
    List<RecordFolder> known = new HealthQueries(history).folders(seen.path());
    boolean isApproved =
        isNew
            || known.stream().anyMatch(old -> !Collections.disjoint(old.backups(), seen.backups()));
    boolean isLost =
        !isApproved && known.stream().anyMatch(old -> old.machine().equals(seen.machine()));
    String ofPath = BackupDamage.KIND + "/" + hash(seen.path()) + "-";
    String text = isLost ? Finding.limited(LOST.formatted(seen.path(), seen.machine())) : "";
    var matter = Finding.of(ofPath + hash(seen.machine()), text, ADVICE, true).matter();
    var report = BackupDamage.report(matter, "The backup folder is in order.", stored, nowMillis);
    // A run by hand may name its machine differently, and must not vouch for the wrong folder.
    boolean isDoubtful =
        !isApproved && stored.open().stream().anyMatch(open -> open.name().startsWith(ofPath));
    return new FolderVerdict(text, isLost || isDoubtful ? List.of(report) : List.of(seen, report));
  }

  /** Returns a report's folder, with its texts shortened to what the log takes. */
  public static RecordFolder folder(String machine, String path, List<Long> backups) {
    return new RecordFolder(Finding.limited(machine), Finding.limited(path), backups);
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(Sha256.of(text.getBytes(UTF_8)), 0, 8);
  }
}
