package dchat.backup;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A row of a backup, decoded only as far as shared files are concerned. */
sealed interface BackupRow {
  /** The first byte of a chunk of rows since files have checksums. */
  byte VERSION = 2;

  CBORFactory CBOR = new CBORFactory();

  /** A part of a shared file. It has no bytes if no node had a good copy. */
  record Part(long file, long number, byte[] bytes, int start, int end) implements BackupRow {}

  /** Stands for all parts of one of the {@link HeldFiles}. */
  record Held(long file, long fingerprint) implements BackupRow {}

  /** A row of another table, at this place in its chunk. */
  record Other(int start, int end) implements BackupRow {}

  /** Splits a chunk into its CBOR arrays. Returns none for a chunk of another version. */
  static List<BackupRow> split(byte[] chunk) {
    List<BackupRow> rows = new ArrayList<>();
    if (chunk[0] != VERSION) {
      return rows;
    }
    try (JsonParser cbor = CBOR.createParser(chunk)) {
      // The version is also a CBOR number.
      cbor.nextToken();
      while (cbor.nextToken() != null) {
        int start = (int) cbor.currentTokenLocation().getByteOffset();
        String table = cbor.nextTextValue();
        if ("chat_file_part".equals(table)) {
          long file = cbor.nextLongValue(0);
          long number = cbor.nextLongValue(0);
          cbor.nextToken();
          rows.add(new Part(file, number, cbor.getBinaryValue(), start, skipToEnd(cbor)));
        } else if (HeldFiles.ROW.equals(table)) {
          rows.add(new Held(cbor.nextLongValue(0), cbor.nextLongValue(0)));
          skipToEnd(cbor);
        } else {
          rows.add(new Other(start, skipToEnd(cbor)));
        }
      }
    } catch (IOException e) {
      throw new UnusableBackup("a backup has rows that can't be read: " + e.getMessage());
    }
    return rows;
  }

  private static int skipToEnd(JsonParser cbor) throws IOException {
    while (!cbor.getParsingContext().inRoot()) {
      cbor.nextToken();
    }
    return (int) cbor.currentLocation().getByteOffset();
  }
}
