package dchat.chat.health;

import dchat.chat.command.HealthCommand.RecordFolder;
import dchat.chat.event.PublicHistory;
import java.util.List;
import java.util.stream.Stream;

/** Reads what single checks of the health need. All methods block on the disk. */
public record HealthQueries(PublicHistory history) {

  /** Returns what each machine has last seen in its backup folder with this path. */
  public List<RecordFolder> folders(String path) {
    return history
        .reading()
        .withHandle(
            handle ->
                handle
                    .select("SELECT machine, backups FROM chat_backup_folder WHERE path = ?", path)
                    .map((row, _) -> folder(row.getString(1), path, row.getString(2)))
                    .list());
  }

  private static RecordFolder folder(String machine, String path, String backups) {
    return new RecordFolder(
        machine, path, Stream.of(backups.split(",")).map(Long::valueOf).toList());
  }

  /** Counts the e-mail addresses whose owners expect mails. */
  public int confirmedAddresses() {
    String count = "SELECT count(*) FROM chat_mail WHERE status = 'confirmed'";
    return history.reading().withHandle(handle -> handle.select(count).mapTo(Integer.class).one());
  }
}
