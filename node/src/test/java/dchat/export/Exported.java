package dchat.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.chat.ChatFixture;
import dchat.chat.snapshot.Backup;
import dchat.chat.snapshot.ChatSnapshotReader;
import dchat.node.config.CommandRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * An export that meets {@link MattermostRules}, as Mattermost would show it.
 *
 * @param screen what the command has printed
 */
public record Exported(Map<String, byte[]> entries, List<JsonNode> lines, String screen) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * A root or a reply.
   *
   * @param root is {@code json} itself for a root
   */
  public record Post(JsonNode json, JsonNode root) {
    public String text() {
      return json.get("message").asText();
    }

    /** Returns the log index of the message. */
    public long index() {
      return Long.parseLong(json.at("/dchat/id").asText().split("-")[0]);
    }
  }

  public static Path backUp(ChatFixture chat, Path file) throws IOException {
    var tables = chat.data().chat();
    var state = new ChatSnapshotReader(tables.reader(), damaged -> Optional.empty());
    try (var backup = new Backup(state, "old", "node0", tables.schemaVersion(), ChatFixture.T0);
        OutputStream out = Files.newOutputStream(file)) {
      for (Optional<byte[]> next = backup.next(); next.isPresent(); next = backup.next()) {
        out.write(next.get());
      }
    }
    return file;
  }

  public static Exported of(Path backup, Path zip) throws IOException {
    var screen = new ByteArrayOutputStream();
    var out = new PrintStream(screen, true, UTF_8);
    String[] arguments = {backup.toString(), zip.toString()};
    assertThat(CommandRunner.run("export", new ExportCommand(out, out), arguments, out))
        .as(() -> screen.toString(UTF_8))
        .isZero();
    Map<String, byte[]> entries = new LinkedHashMap<>();
    try (var file = new ZipFile(zip.toFile())) {
      for (ZipEntry entry : Collections.list(file.entries())) {
        entries.put(entry.getName(), file.getInputStream(entry).readAllBytes());
      }
    }
    MattermostRules.check(entries);
    List<JsonNode> lines =
        JSON.readerFor(JsonNode.class).<JsonNode>readValues(entries.get("import.jsonl")).readAll();
    return new Exported(entries, lines, screen.toString(UTF_8));
  }

  public JsonNode json(String entry) throws IOException {
    return JSON.readTree(entries.get(entry));
  }

  /** Returns a number of the manifest, such as {@code exported/messages}. */
  public long count(String path) throws IOException {
    JsonNode found = json("manifest.json").at("/" + path);
    return found.isObject() ? found.get("count").asLong() : found.asLong();
  }

  public List<JsonNode> all(String type) {
    return lines.stream().filter(line -> line.has(type)).map(line -> line.get(type)).toList();
  }

  public List<Post> posts() {
    List<Post> posts = new ArrayList<>();
    for (String type : List.of("post", "direct_post")) {
      for (JsonNode root : all(type)) {
        if (!root.at("/dchat/repeated").asBoolean()) {
          posts.add(new Post(root, root));
        }
        root.path("replies").forEach(reply -> posts.add(new Post(reply, root)));
      }
    }
    return posts;
  }

  public JsonNode user(String name) {
    return find("user", "username", name);
  }

  private JsonNode find(String type, String field, String value) {
    return all(type).stream()
        .filter(one -> one.get(field).asText().equals(value))
        .findFirst()
        .orElseThrow();
  }

  /** Returns what a user can read while active. Every member of a team is in its town square. */
  public List<Post> readBy(String name) {
    boolean isGuest = "system_guest".equals(user(name).get("roles").asText());
    JsonNode teams = user(name).get("teams");
    List<String> joined = teams.path(0).path("channels").findValuesAsText("name");
    return posts().stream()
        .filter(
            post -> {
              if (post.root().has("channel_members")) {
                return post.root()
                    .get("channel_members")
                    .valueStream()
                    .anyMatch(member -> member.asText().equals(name));
              }
              String channel = post.root().get("channel").asText();
              boolean isOpen =
                  find("channel", "name", channel).get("type").asText().equals("O")
                      || channel.equals("town-square");
              return !teams.isEmpty() && (isOpen && !isGuest || joined.contains(channel));
            })
        .toList();
  }

  public List<byte[]> filesOf(Post post) {
    return post.json().path("attachments").findValuesAsText("path").stream()
        .map(path -> entries.get("data/" + path))
        .toList();
  }
}
