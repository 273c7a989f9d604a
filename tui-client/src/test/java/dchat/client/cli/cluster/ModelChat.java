package dchat.client.cli.cluster;

import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import dchat.backup.BackupFormat;
import dchat.backup.BackupHeader;
import dchat.backup.Fingerprint;
import dchat.backup.HeldFiles;
import dchat.client.api.transport.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A chat at one moment that has nothing but files, and answers requests for a backup.
 *
 * @param files the number of parts, by log index
 */
record ModelChat(String id, long index, SortedMap<Long, Integer> files) {
  private static final CBORMapper CBOR = new CBORMapper();

  /** Returns the next moment, at which this file has so many parts. */
  ModelChat with(long file, int parts) {
    var next = new TreeMap<>(files);
    next.compute(file, (key, before) -> parts == 0 ? null : parts);
    return new ModelChat(id, index + 1, next);
  }

  /** Returns the rows that a restore must get. */
  byte[] rows() throws IOException {
    return rows(new HeldFiles(new byte[0]));
  }

  private byte[] rows(HeldFiles held) throws IOException {
    var rows = new ByteArrayOutputStream();
    CBOR.writeValue(rows, List.of("chat_applied", index));
    for (long file : files.keySet()) {
      var fingerprint = new Fingerprint();
      var parts = new ByteArrayOutputStream();
      for (int number = 0; number < files.get(file); number++) {
        byte[] bytes = (id + file + "/" + number).repeat(400).getBytes(StandardCharsets.UTF_8);
        fingerprint.add(number, Fingerprint.checksumOf(bytes));
        CBOR.writeValue(parts, List.of("chat_file_part", file, number, bytes));
      }
      long value = fingerprint.value();
      rows.write(
          held.contains(file, value)
              ? CBOR.writeValueAsBytes(List.of(HeldFiles.ROW, file, value))
              : parts.toByteArray());
    }
    return rows.toByteArray();
  }

  /** Returns a backup without the held files. */
  byte[] answer(byte[] held) throws IOException {
    return answer(held, 0);
  }

  byte[] answer(byte[] held, long foundedAtMillis) throws IOException {
    var chunk = new ByteArrayOutputStream();
    chunk.write(2);
    chunk.write(rows(new HeldFiles(held)));
    var bytes = new ByteArrayOutputStream();
    bytes.write(
        new BackupHeader("chat", "node0", index, 1, 0, "1", foundedAtMillis + 1000 * index)
            .encoded(held.length == 0 ? BackupFormat.FULL : BackupFormat.INCREMENTAL));
    bytes.write(BackupFormat.framed(chunk.toByteArray()));
    MessageDigest digest = Bytes.sha256();
    digest.update(bytes.toByteArray());
    bytes.write(BackupFormat.end(digest));
    return bytes.toByteArray();
  }
}
