package dchat.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The description at the beginning of a backup.
 *
 * @param cluster name of the cluster
 * @param node the node that created the backup
 * @param index of the last log entry that it contains
 * @param term of that entry
 * @param lastEntryAtMillis the time of that entry
 * @param schema version of the tables
 * @param madeAtMillis by the node's clock, in milliseconds since 1970
 */
public record BackupHeader(
    String cluster,
    String node,
    long index,
    long term,
    long lastEntryAtMillis,
    String schema,
    long madeAtMillis) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns the time of the backup in whole seconds. */
  public Instant madeAt() {
    return Instant.ofEpochMilli(madeAtMillis).truncatedTo(ChronoUnit.SECONDS);
  }

  /** Returns whether the node had applied no entry, so that there is nothing to restore. */
  public boolean isEmpty() {
    return index < 1;
  }

  /** Returns the first two lines of the file. */
  public byte[] encoded(int format) {
    ObjectNode json = JSON.createObjectNode();
    json.put("cluster", cluster);
    json.put("node", node);
    json.put("index", index);
    json.put("term", term);
    json.put("lastEntryAt", lastEntryAtMillis);
    json.put("schema", schema);
    json.put("madeAt", madeAtMillis);
    return (BackupFormat.MAGIC + format + "\n" + json + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /** Returns empty if a field is missing. */
  static Optional<BackupHeader> parse(String line) {
    try {
      JsonNode json = JSON.readTree(line);
      boolean complete =
          json.path("cluster").isTextual()
              && json.path("node").isTextual()
              && json.path("index").canConvertToLong()
              && json.path("term").canConvertToLong()
              && json.path("lastEntryAt").canConvertToLong()
              && json.path("schema").isTextual()
              && json.path("madeAt").canConvertToLong();
      return complete
          ? Optional.of(
              new BackupHeader(
                  json.path("cluster").asText(),
                  json.path("node").asText(),
                  json.path("index").asLong(),
                  json.path("term").asLong(),
                  json.path("lastEntryAt").asLong(),
                  json.path("schema").asText(),
                  json.path("madeAt").asLong()))
          : Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
