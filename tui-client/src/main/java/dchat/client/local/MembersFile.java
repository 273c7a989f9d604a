package dchat.client.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ClusterClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Remembers where the members of a cluster are, so that their state can be shown while the node
 * that is usually asked is away.
 */
public final class MembersFile {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final Path file;

  public MembersFile(Path file) {
    this.file = file;
  }

  /** Returns the file in the {@link StateFolder}. */
  public static MembersFile of(Map<String, String> environment) {
    return new MembersFile(StateFolder.of(environment).resolve("members.json"));
  }

  /** Returns the members of the cluster that was last asked at one of these addresses. */
  public List<URI> read(List<URI> asked) {
    List<URI> members = new ArrayList<>();
    JsonNode known = content();
    for (URI node : asked) {
      known
          .path(node.toString())
          .forEach(member -> ClusterClient.parseAddress(member.asText()).ifPresent(members::add));
    }
    return members.stream().distinct().toList();
  }

  /** Stores the members if possible. */
  public void write(List<URI> asked, List<URI> members) {
    ObjectNode known = content();
    ObjectNode next = known.deepCopy();
    for (URI node : asked) {
      ArrayNode list = next.putArray(node.toString());
      members.forEach(member -> list.add(member.toString()));
    }
    if (next.equals(known)) {
      return;
    }
    try {
      PrivateFile.createFolder(file.getParent());
      PrivateFile.write(file, next.toPrettyString() + "\n");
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
