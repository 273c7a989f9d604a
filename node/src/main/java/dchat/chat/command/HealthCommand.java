package dchat.chat.command;

import java.util.List;

/** Commands with which the cluster warns its owners. */
public sealed interface HealthCommand extends LogCommand {

  /** The most matters that are stored, and that one command may open or end. */
  int MAX_MATTERS = 100;

  /**
   * Something that owners should look at.
   *
   * @param name the same for as long as it is the same matter, such as {@code away:node2}
   * @param text what is wrong
   * @param advice what to do
   */
  record Matter(String name, String text, String advice) {}

  /**
   * The end of a matter.
   *
   * @param text for those who were warned; empty to end it without a message
   */
  record Ending(String name, String text) {}

  /**
   * Opens and ends matters, and writes to the next owner who has missed something. An entry has
   * room for one message, so the leader repeats this until it has no effect.
   */
  @Stored(name = "update_matters", format = LogCommand.VERIFIED_REPLICAS)
  record UpdateMatters(List<Matter> opened, List<Ending> ended) implements HealthCommand, ByNode {
    /**
     * @throws IllegalArgumentException if there are too many
     */
    public UpdateMatters {
      if (opened.size() > MAX_MATTERS || ended.size() > MAX_MATTERS) {
        throw new IllegalArgumentException("too many matters");
      }
      opened = List.copyOf(opened);
      ended = List.copyOf(ended);
    }
  }

  /** Records that an administrator has just checked and stored a backup. */
  @Stored(name = "record_backup", format = LogCommand.VERIFIED_REPLICAS)
  record RecordBackup() implements HealthCommand, ByNode {}

  /**
   * Records what a machine's backup folder contains.
   *
   * @param backups the times at which its newest backups were made
   */
  @Stored(name = "record_backup_folder", format = LogCommand.RULES_OF_0_13_0)
  record RecordFolder(String machine, String path, List<Long> backups)
      implements HealthCommand, ByNode {
    public static final int MAX_BACKUPS = 50;

    /**
     * @throws IllegalArgumentException if there is no backup, or there are too many
     */
    public RecordFolder {
      if (backups.isEmpty() || backups.size() > MAX_BACKUPS) {
        throw new IllegalArgumentException("a folder needs 1 to " + MAX_BACKUPS + " backups");
      }
      backups = List.copyOf(backups);
    }
  }
}
