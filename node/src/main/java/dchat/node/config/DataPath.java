package dchat.node.config;

import dchat.node.config.StartException.BadSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads the path of a data folder, where a typo would start an empty chat in a strange place. */
public final class DataPath {
  /** HOCON keeps these quotes, and neither it nor Java expands a shell's tildes and variables. */
  private static final Pattern MISTYPED =
      Pattern.compile("(?s)['\"`‘’‚“”„«»~].*|.*['\"`‘’“”«»]|(.*/)?\\$[{A-Za-z].*");

  private DataPath() {}

  /**
   * Replaces {@code ~/} by the home folder. Earlier versions took all of these characters
   * literally, so a folder of that name is still used.
   *
   * @throws BadSettings if the path is in quotes, has a variable, or begins with another tilde
   */
  public static Path of(String text) {
    Path literal = Path.of(text);
    if (text.startsWith("~/")) {
      return Files.exists(literal)
          ? literal
          : Path.of(System.getProperty("user.home"), text.substring(2));
    }
    String[] files = literal.toFile().list();
    if (MISTYPED.matcher(text).matches() && (files == null || files.length == 0)) {
      throw new BadSettings(
          "The data folder %s would have a quote, a tilde or a $ in its name. Write the full path, in a configuration file with straight double quotes: \"/srv/chat\""
              .formatted(text));
    }
    return literal;
  }
}
