package dchat.chat.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.ChatStorageException;
import dchat.chat.command.Sha256;
import dchat.raft.StateMachine;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The whole chat at one moment as a stream of bytes, with checksums that reveal missing or damaged
 * parts. It is read in parts, so memory use doesn't grow with the chat.
 *
 * <p>It begins with two readable lines: {@code DChat backup 1} (the format's version) and a JSON
 * object, the {@link Header}. Then come the parts of a snapshot, each as its length, its CRC-32C
 * (both four bytes, big-endian) and its bytes; a length of zero; and the SHA-256 of everything
 * before.
 */
public final class Backup implements AutoCloseable {
  static final String MAGIC = "DChat backup ";
  static final int FORMAT = 1;
  static final int SHA_256_BYTES = 32;

  /** Size of a part. Only a single large row can exceed it. */
  private static final int PART_BYTES = 128 * 1024;

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * The description at the beginning of a backup.
   *
   * @param cluster name of the cluster
   * @param node the node that created the backup
   * @param position of the last log entry it contains
   * @param schema version of the tables
   * @param madeAtMillis by the node's clock, in milliseconds since 1970
   */
  public record Header(
      String cluster,
      String node,
      StateMachine.Position position,
      String schema,
      long madeAtMillis) {

    byte[] line() {
      ObjectNode json = JSON.createObjectNode();
      json.put("cluster", cluster);
      json.put("node", node);
      json.put("index", position.index());
      json.put("term", position.term());
      json.put("lastEntryAt", position.timestampMillis());
      json.put("schema", schema);
      json.put("madeAt", madeAtMillis);
      return (json + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Returns empty if a field is missing. */
    static Optional<Header> parse(String line) {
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
                new Header(
                    json.path("cluster").asText(),
                    json.path("node").asText(),
                    new StateMachine.Position(
                        json.path("index").asLong(),
                        json.path("term").asLong(),
                        json.path("lastEntryAt").asLong()),
                    json.path("schema").asText(),
                    json.path("madeAt").asLong()))
            : Optional.empty();
      } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
        return Optional.empty();
      }
    }
  }

  private enum Next {
    HEADER,
    PART,
    NOTHING
  }

  private final StateMachine.SnapshotReader state;
  private final Header header;
  private final MessageDigest digest = Sha256.newDigest();
  private Next next = Next.HEADER;

  /**
   * @param state closed together with this backup
   * @param schema version of the tables that {@code state} comes from
   */
  public Backup(
      StateMachine.SnapshotReader state,
      String cluster,
      String node,
      String schema,
      long madeAtMillis) {
    this.state = state;
    this.header = new Header(cluster, node, state.position(), schema, madeAtMillis);
  }

  /**
   * Returns the next bytes, or empty at the end.
   *
   * @throws ChatStorageException if the tables can't be read
   */
  public Optional<byte[]> next() {
    return switch (next) {
      case HEADER -> {
        next = Next.PART;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes((MAGIC + FORMAT + "\n").getBytes(StandardCharsets.UTF_8));
        bytes.writeBytes(header.line());
        yield digested(bytes.toByteArray());
      }
      case PART -> {
        Optional<byte[]> part = state.nextChunk(PART_BYTES);
        if (part.isPresent()) {
          yield digested(framed(part.get()));
        }
        next = Next.NOTHING;
        digest.update(new byte[Integer.BYTES]);
        yield Optional.of(
            ByteBuffer.allocate(Integer.BYTES + SHA_256_BYTES)
                .putInt(0)
                .put(digest.digest())
                .array());
      }
      case NOTHING -> Optional.empty();
    };
  }

  private static byte[] framed(byte[] part) {
    return ByteBuffer.allocate(2 * Integer.BYTES + part.length)
        .putInt(part.length)
        .putInt(checksum(part))
        .put(part)
        .array();
  }

  private Optional<byte[]> digested(byte[] bytes) {
    digest.update(bytes);
    return Optional.of(bytes);
  }

  static int checksum(byte[] part) {
    CRC32C crc = new CRC32C();
    crc.update(part);
    return (int) crc.getValue();
  }

  @Override
  public void close() {
    state.close();
  }
}
