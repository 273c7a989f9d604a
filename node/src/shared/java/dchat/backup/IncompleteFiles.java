package dchat.backup;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Counts the shared files that a backup contains only in part. If no node had a good copy of a
 * file's part, its row has no bytes. Pass it to {@link BackupContent#check}.
 */
public final class IncompleteFiles implements Consumer<byte[]> {
  private final Set<Long> files = new HashSet<>();

  @Override
  public void accept(byte[] rows) {
    for (BackupRow row : BackupRow.split(rows)) {
      if (row instanceof BackupRow.Part part && part.bytes().length == 0) {
        files.add(part.file());
      }
    }
  }

  public boolean contains(StoredFile file) {
    return files.contains(file.index());
  }

  /** Returns the number of such files in the rows so far. */
  public int count() {
    return files.size();
  }
}
