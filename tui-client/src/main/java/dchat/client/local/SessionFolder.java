package dchat.client.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.Names;
import dchat.client.api.common.Session;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stores the sessions of signed-in users on this machine: one file per name and chat, readable only
 * by its owner. A token is used only for the cluster it came from, recognised by a common node and
 * by the id of the chat. The id alone isn't enough, because any server could claim it.
 */
public final class SessionFolder {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String CHAT_SIGN = "@";
  private static final String ENDING = ".json";
  private static final Pattern TOKEN = Pattern.compile("[\\x21-\\x7E]{1,128}");
  private static final Pattern FILE_SAFE = Pattern.compile("[A-Za-z0-9_-]{1,64}");

  private final Path folder;
  private final Supplier<List<URI>> nodes;

  /**
   * A stored session.
   *
   * @param nodes where its chat was at that time
   * @param scripts whether it was started for scripts
   */
  private record Stored(
      Path file, Session session, List<URI> nodes, boolean scripts, FileTime written) {}

  /**
   * @param folder created when needed
   * @param nodes the presently known addresses of the cluster
   */
  public SessionFolder(Path folder, Supplier<List<URI>> nodes) {
    this.folder = folder;
    this.nodes = nodes;
  }

  /** Returns the folder in the {@link StateFolder}. */
  public static SessionFolder of(Map<String, String> environment, Supplier<List<URI>> nodes) {
    return new SessionFolder(StateFolder.of(environment).resolve("sessions"), nodes);
  }

  /** Returns the stored session of a name, in capital or small letters, if it can be used. */
  public Optional<Session> read(String name) {
    return usable().stream()
        .map(Stored::session)
        .filter(session -> session.name().equalsIgnoreCase(name))
        .findFirst();
  }

  /**
   * Returns the session for scripts: the last one that was started for them, or that of the person
   * who uses the chat here.
   *
   * @param reader the name in the chat
   */
  public Optional<Session> forScripts(Optional<String> reader) {
    List<Stored> usable = usable();
    return usable.stream()
        .filter(Stored::scripts)
        .map(Stored::session)
        .findFirst()
        .or(() -> reader.flatMap(this::read))
        .or(() -> usable.stream().map(Stored::session).findFirst());
  }

  /** Stores the session for the next start of the chat. */
  public void write(Session session) throws IOException {
    write(session, all().stream().anyMatch(known -> known.scripts && isSame(known, session)));
  }

  /** Stores the session for scripts, whoever uses the chat here. */
  public void writeForScripts(Session session) throws IOException {
    write(session, true);
  }

  private void write(Session session, boolean scripts) throws IOException {
    Path file = file(session);
    ObjectNode root = MAPPER.createObjectNode();
    root.put("token", session.token()).put("scripts", scripts);
    session.chat().ifPresent(id -> root.put("chat", id));
    nodes.get().forEach(node -> root.withArray("nodes").add(node.toString()));
    PrivateFile.createFolder(folder);
    PrivateFile.write(file, root.toPrettyString() + "\n");
    for (Stored known : all()) {
      if (isSame(known, session) && !known.file.equals(file)) {
        Files.deleteIfExists(known.file);
      }
    }
  }

  /** Deletes an ended session, unless another client has replaced it. */
  public void delete(Session over) throws IOException {
    for (Stored known : all()) {
      if (known.session.token().equals(over.token())) {
        Files.deleteIfExists(known.file);
      }
    }
  }

  private static boolean isSame(Stored known, Session session) {
    return known.session.name().equalsIgnoreCase(session.name())
        && known.session.chat().equals(session.chat());
  }

  /** Returns the sessions of this cluster, the latest first. */
  private List<Stored> usable() {
    List<String> here = nodes.get().stream().map(SessionFolder::withoutLocalName).toList();
    return all().stream()
        .filter(
            known -> known.nodes.stream().anyMatch(node -> here.contains(withoutLocalName(node))))
        .sorted(Comparator.comparing(Stored::written).reversed())
        .toList();
  }

  /** Other names of a node aren't looked up, because that can take long without a network. */
  private static String withoutLocalName(URI node) {
    return node.toString().replaceFirst("//localhost\\b", "//127.0.0.1");
  }

  private List<Stored> all() {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(ENDING))
          .flatMap(file -> read(file).stream())
          .toList();
    } catch (IOException e) {
      // Nobody has signed in yet.
      return List.of();
    }
  }

  /** Returns empty if the file is damaged, so that the user has to sign in again. */
  private static Optional<Stored> read(Path file) {
    String stem = file.getFileName().toString().replaceFirst("\\.json$", "");
    String name = stem.split(CHAT_SIGN, 2)[0];
    try {
      JsonNode root = MAPPER.readTree(Files.readString(file));
      List<URI> nodes = new ArrayList<>();
      root.path("nodes")
          .forEach(node -> ClusterClient.parseAddress(node.asText()).ifPresent(nodes::add));
      String token = root.path("token").asText("");
      String chat = root.path("chat").asText("");
      boolean scripts = root.path("scripts").asBoolean();
      return Names.isValid(name) && TOKEN.matcher(token).matches() && !chat.isEmpty()
          ? Optional.of(
              new Stored(
                  file,
                  new Session(name, token, Optional.of(chat)),
                  nodes,
                  scripts,
                  Files.getLastModifiedTime(file)))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Path file(Session session) {
    if (!Names.isValid(session.name())) {
      throw new IllegalArgumentException("no name of a person");
    }
    String chat =
        session
            .chat()
            .filter(id -> FILE_SAFE.matcher(id).matches())
            .map(id -> CHAT_SIGN + id)
            .orElse("");
    return folder.resolve(session.name() + chat + ENDING);
  }
}
