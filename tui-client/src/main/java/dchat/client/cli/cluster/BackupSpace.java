package dchat.client.cli.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;

/** The free space of a backup folder, less a reserve for a node that may use the same disk. */
record BackupSpace(Path folder, int reserveMebibytes) {
  private static final String INCREMENTAL_ADVICE =
      ". To store each attachment only once, add --incremental (package: to DCHAT_BACKUP_OPTIONS in"
          + " /etc/default/dchat; Helm: set backup.incremental=true)";

  private long reserve() {
    return Math.min((long) reserveMebibytes << 20, folder.toFile().getTotalSpace() / 20);
  }

  /** Returns how many bytes must be freed to write so many. Zero for a disk of unknown size. */
  long shortfall(long bytes) {
    long missing = bytes + reserve() - folder.toFile().getUsableSpace();
    return folder.toFile().getTotalSpace() == 0 ? 0 : Math.max(0, missing);
  }

  /** Stops a download that has used up half of the reserve. */
  void requireReserve() {
    if (shortfall(0) > reserve() / 2) {
      throw new UncheckedIOException(new IOException("the disk is nearly full"));
    }
  }

  String describe(long neededBytes) {
    return String.format(
        Locale.ROOT,
        "The next backup needs %,d bytes. %s has %,d free, of which %,d are kept in reserve"
            + " (--reserve)",
        neededBytes,
        folder,
        folder.toFile().getUsableSpace(),
        reserve());
  }

  String warning(long neededBytes, boolean isIncremental) {
    return "the disk is nearly full: two more backups like this one wouldn't fit. "
        + describe(neededBytes)
        + ". Enlarge the disk, or lower the --keep options"
        + (isIncremental ? "" : INCREMENTAL_ADVICE);
  }
}
