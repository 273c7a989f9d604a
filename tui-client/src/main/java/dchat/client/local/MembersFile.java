package dchat.client.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.RememberedNodes.Members;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Stores the members that were last discovered through the given URLs. It is only a cache: if
 * concurrent processes lose an entry, the next discovery writes it again.
 */
public final class MembersFile {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final Path file;
  private final String key;

  /** Uses the {@link StateFolder}. Older clients keep {@code members.json} there, without ids. */
  public MembersFile(Map<String, String> environment, List<URI> given) {
    file = StateFolder.of(environment).resolve("nodes.json");
    key = given.stream().map(URI::toString).sorted().collect(Collectors.joining(","));
  }

  /** Returns no nodes if the entry is missing or damaged. */
  public Members read() {
    JsonNode entry = content().path(key);
    var urls = entry.path("nodes").valueStream().map(JsonNode::asText);
    return new Members(
        entry.path("chat").asText(),
        urls.flatMap(url -> ClusterClient.parseAddress(url).stream()).toList());
  }

  /** Stores the members if possible. */
  public void write(Members members) {
    ObjectNode all = content();
    ObjectNode entry = all.putObject(key).put("chat", members.chat());
    members.nodes().forEach(node -> entry.withArray("nodes").add(node.toString()));
    try {
      PrivateFile.createFolder(file.getParent());
      PrivateFile.write(file, all.toPrettyString() + "\n");
    } catch (IOException e) {
      // Without this file, only the given nodes are asked.
    }
  }

  private ObjectNode content() {
    try {
      return MAPPER.readTree(Files.readString(file)) instanceof ObjectNode known
          ? known
          : MAPPER.createObjectNode();
    } catch (IOException e) {
      return MAPPER.createObjectNode();
    }
  }
}
