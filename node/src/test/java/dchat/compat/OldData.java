package dchat.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The data folders of a small cluster that an older version has written, and what its readers saw.
 * The cluster's name is {@code dchat}. Up to 0.3.0, {@code node0} was killed, so its last changes
 * are still in SQLite's write-ahead log.
 */
public final class OldData {
  /** The commits whose folders every later version can open. */
  public static final List<String> VERSIONS =
      List.of(
          "592d0f0", "4f279f9", "3020de5", "224c263", "68bc6cf", "3b85a65", "44c0db0", "10201d4",
          "83c4353", "ed19a31", "1baaeef", "d384a2b");

  /** The commits whose data also has a webhook and refused requests. */
  public static final List<String> SINCE_0_3_0 = VERSIONS.subList(2, VERSIONS.size());

  /** A single node of 0.4.0, {@code node0}, with a single sign-on link and two alert threads. */
  public static final String SSO_AND_ALERTS = "224c263-sso-alerts";

  public static final List<String> NODES = List.of("node0", "node1", "node2");
  private static final ObjectMapper JSON = new ObjectMapper();

  private OldData() {}

  /**
   * A request that the older version has answered.
   *
   * @param token of the reader's session; empty for a guest
   */
  public record Seen(Optional<String> token, String path, JsonNode answer) {
    /**
     * Returns whether this answer has everything that the older one had. A newer version may add
     * fields, but must not remove or change any.
     */
    public boolean isIn(JsonNode now) {
      JsonNode common = now.deepCopy();
      removeNewFields(common, answer);
      return common.equals(answer);
    }
  }

  /**
   * A request that the older version has refused.
   *
   * @param token of the reader's session; empty for a guest
   */
  public record Refused(Optional<String> token, String path, int status) {}

  /** Returns a time shortly after the version has written its folders. */
  public static Instant writtenAt(String version) {
    return Instant.parse(
        switch (version) {
          case "592d0f0", "4f279f9" -> "2026-12-22T08:35:00Z";
          case "3020de5" -> "2026-12-26T02:42:00Z";
          case "224c263" -> "2026-12-27T14:31:00Z";
          case "68bc6cf" -> "2026-12-30T07:47:00Z";
          case "3b85a65" -> "2026-12-31T08:19:00Z";
          case "44c0db0" -> "2027-01-01T13:54:00Z";
          case "10201d4" -> "2027-01-02T12:41:00Z";
          case "83c4353" -> "2027-01-03T05:53:00Z";
          case "ed19a31" -> "2027-01-04T13:48:00Z";
          case "1baaeef" -> "2027-01-05T10:41:00Z";
          case "d384a2b" -> "2027-01-09T02:44:00Z";
          case SSO_AND_ALERTS -> "2026-12-27T19:12:00Z";
          default -> throw new IllegalArgumentException("no data of " + version);
        });
  }

  /** Returns a version's backup. An incremental one has its files in {@code dchat-files}. */
  public static Path backup(String version) {
    Path full = Path.of("src/test/resources/compat", version + ".backup");
    return Files.exists(full) ? full : full.resolveSibling(version + ".incremental");
  }

  /**
   * Rolls a node's unpacked tables back to the index of the version's backup. From 0.7.0 on, the
   * folders have a later entry, which records that the backup was stored. Those of 0.9.0 also have
   * two later elections, and later ones have clean-ups, which only set the log's clock.
   */
  public static void rollBackToBackup(String version, Path node) throws SQLException {
    Map<String, String> positions =
        Map.of(
            "44c0db0",
            "log_index = 367, applied_at = 1798811575539",
            "10201d4",
            "log_index = 382, applied_at = 1798893608251",
            "83c4353",
            "log_index = 382, term = 3, applied_at = 1798955558262",
            "ed19a31",
            "log_index = 383, applied_at = 1799070452965",
            "1baaeef",
            "log_index = 388, term = 2, applied_at = 1799145633414",
            "d384a2b",
            "log_index = 393, applied_at = 1799462598548");
    Map<String, String> countedTimes =
        Map.of(
            "ed19a31", "clock_at = 1799070408319, counted_at = 1799070406793",
            "1baaeef", "clock_at = 1799145584334, counted_at = 1799145582474");
    if (positions.containsKey(version)) {
      try (var chat = DriverManager.getConnection("jdbc:sqlite:" + node.resolve("chat.db"));
          var sql = chat.createStatement()) {
        sql.execute("DELETE FROM chat_backup");
        sql.execute("UPDATE chat_applied SET " + positions.get(version));
        if (countedTimes.containsKey(version)) {
          sql.execute("DELETE FROM chat_clock");
          sql.execute("UPDATE chat_counted_time SET " + countedTimes.get(version));
        }
      }
    }
  }

  /** Writes the folders of all nodes into {@code folder}, and returns what readers saw. */
  public static List<Seen> unpack(String version, Path folder) throws IOException {
    try (InputStream file = OldData.class.getResourceAsStream("/compat/" + version + ".zip");
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path target = folder.resolve(entry.getName());
        Files.createDirectories(target.getParent());
        Files.copy(zip, target);
      }
    }
    JsonNode all = notes(folder);
    List<Seen> seen = new ArrayList<>();
    for (Map.Entry<String, JsonNode> request : all.path("seen").properties()) {
      if (request.getValue() instanceof ObjectNode answer) {
        // How far the node was. It went on afterwards.
        answer.remove(List.of("cursor", "indexedUpTo"));
      }
      correctNewReplies(request.getValue());
      String[] readerAndPath = request.getKey().split(" ", 2);
      seen.add(new Seen(token(all, readerAndPath[0]), readerAndPath[1], request.getValue()));
    }
    return seen;
  }

  /** Versions before 0.13.0 took a page's notice for an unread reply. Here it is the only reply. */
  private static void correctNewReplies(JsonNode answer) {
    for (JsonNode root : answer.findParents("newReplies")) {
      if (root.has("page") && root.path("repliedBy").toString().equals("[\"dchat\"]")) {
        ((ObjectNode) root).remove("newReplies");
      }
    }
  }

  /** Returns what the version that was unpacked into {@code folder} has refused. */
  public static List<Refused> refused(Path folder) throws IOException {
    JsonNode all = notes(folder);
    List<Refused> refused = new ArrayList<>();
    for (Map.Entry<String, JsonNode> request : all.path("refused").properties()) {
      String[] readerAndPath = request.getKey().split(" ", 2);
      refused.add(
          new Refused(token(all, readerAndPath[0]), readerAndPath[1], request.getValue().asInt()));
    }
    return refused;
  }

  /** Returns the path of a webhook of the version that was unpacked into {@code folder}. */
  public static String webhook(Path folder) throws IOException {
    return notes(folder).required("hook").asText();
  }

  /** Returns all that was recorded with the data that was unpacked into {@code folder}. */
  public static JsonNode notes(Path folder) throws IOException {
    return JSON.readTree(folder.resolve("seen.json").toFile());
  }

  private static Optional<String> token(JsonNode notes, String reader) {
    return Optional.ofNullable(notes.path("token").get(reader)).map(JsonNode::asText);
  }

  private static void removeNewFields(JsonNode now, JsonNode then) {
    if (now instanceof ObjectNode object) {
      object.retain(then.propertyStream().map(Map.Entry::getKey).toList());
      object
          .properties()
          .forEach(field -> removeNewFields(field.getValue(), then.path(field.getKey())));
    }
    for (int i = 0; now.isArray() && i < now.size(); i++) {
      removeNewFields(now.path(i), then.path(i));
    }
  }
}
