package dchat.client.api.transport;

import dchat.client.unicode.Sanitizer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The admin token for each node: the one given by the user, or the one that a node on this machine
 * has generated in its data folder.
 */
public final class AdminTokens {
  private static final Pattern LOOPBACK =
      Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[(::|0:0:0:0:0:0:0:)1]");

  private static final String FILE_NAME = "admin-token";
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9_-]{43}");
  private static final int LONGEST_FILE = 45;

  private final Optional<String> given;
  private final Map<URI, String> found = new ConcurrentHashMap<>();

  /**
   * @param given the user's token; if there is one, no files are read
   */
  public AdminTokens(Optional<String> given) {
    this.given = given;
  }

  /** Returns whether the user gave a token. */
  public boolean isGiven() {
    return given.isPresent();
  }

  public Optional<String> of(URI node) {
    return given.or(() -> Optional.ofNullable(found.get(Addresses.origin(node))));
  }

  /**
   * Reads the token of a node that has refused a request without it.
   *
   * @param file the path from the node's response
   * @param refusal the node's reason for refusing the request
   * @return why there is no token; empty if the request can be repeated with the token
   */
  public Optional<String> find(URI node, String file, String refusal) {
    URI origin = Addresses.origin(node);
    if (given.isPresent()
        || found.containsKey(origin)
        || !LOOPBACK.matcher(origin.getHost()).matches()) {
      return Optional.of(refusal);
    }
    try {
      found.put(origin, read(path(file)));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(Sanitizer.line(e.getMessage()));
    }
  }

  /**
   * Returns the path if it can be an admin token's. Any program could listen on that port, so no
   * other file may be read and sent.
   */
  private static Path path(String file) throws IOException {
    try {
      Path path = Path.of(file);
      if (path.isAbsolute() && path.endsWith(FILE_NAME)) {
        return path;
      }
    } catch (InvalidPathException e) {
      // Reported below.
    }
    throw new IOException(
        "The node didn't report where its admin token is. Use --admin-token-file.");
  }

  private static String read(Path file) throws IOException {
    String content;
    try {
      BasicFileAttributes attributes =
          Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      content =
          attributes.isRegularFile() && attributes.size() <= LONGEST_FILE
              ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
              : "";
    } catch (IOException e) {
      throw new IOException(
          "This needs the node's admin token, but you can't read "
              + file
              + ". Run this as the user that runs the node, or use --admin-token-file.",
          e);
    }
    if (!TOKEN.matcher(content).matches()) {
      throw new IOException(file + " doesn't contain an admin token. Use --admin-token-file.");
    }
    return content;
  }
}
