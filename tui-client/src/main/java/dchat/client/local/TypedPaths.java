package dchat.client.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the files that a reader means: typed with or without quotes, pasted, or dropped into the
 * terminal, which adds quotes, backslashes or {@code file://}.
 */
public final class TypedPaths {
  private static final int MOST_COMPLETIONS = 200;

  private final Path home;
  private final Path folder;

  /**
   * @param folder where names without a folder are
   */
  public TypedPaths(Path home, Path folder) {
    this.home = home;
    this.folder = folder;
  }

  /** A word, and where it is in the line. */
  private record Word(String text, int start, int end) {}

  /** Returns the files, also those that don't exist. */
  public List<Path> in(String line) throws IOException {
    List<Word> words = words(line);
    List<Path> found = new ArrayList<>();
    int at = 0;
    while (at < words.size()) {
      int next = at + 1;
      Path file = path(words.get(at).text());
      // A name with spaces may have no quotes.
      for (int end = words.size(); end > at && !Files.exists(file); end--) {
        Path longer = path(line.substring(words.get(at).start(), words.get(end - 1).end()));
        if (Files.exists(longer)) {
          file = longer;
          next = end;
        }
      }
      found.addAll(Files.exists(file) ? List.of(file) : matching(file));
      at = next;
    }
    return found;
  }

  /**
   * Possible names for the last word of a line.
   *
   * @param length of that word in the line
   */
  public record Completions(int length, List<String> names) {}

  /** Completes the last word, as a shell does. */
  public Completions completing(String line) {
    List<Word> words = words(line);
    Word last =
        words.isEmpty() || words.getLast().end() < line.length()
            ? new Word("", line.length(), line.length())
            : words.getLast();
    int slash = last.text().lastIndexOf('/') + 1;
    String typedFolder = last.text().substring(0, slash);
    String beginning = last.text().substring(slash);
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.list(path(typedFolder))) {
      files
          .filter(file -> file.getFileName().toString().startsWith(beginning))
          .filter(file -> !beginning.isEmpty() || !file.getFileName().toString().startsWith("."))
          .sorted()
          .limit(MOST_COMPLETIONS)
          .map(
              file ->
                  escaped(typedFolder + file.getFileName()) + (Files.isDirectory(file) ? "/" : " "))
          .forEach(names::add);
    } catch (IOException | UncheckedIOException e) {
      // There is no such folder.
    }
    return new Completions(line.length() - last.start(), names);
  }

  private static String escaped(String name) {
    return Shell.WINDOWS ? name : name.replaceAll("[\\s'\"\\\\]", "\\\\$0");
  }

  /** Splits a line as a shell does. */
  private static List<Word> words(String line) {
    List<Word> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    int start = -1;
    char quote = 0;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (quote == 0 && Character.isWhitespace(c)) {
        if (start >= 0) {
          words.add(new Word(word.toString(), start, i));
        }
        word.setLength(0);
        start = -1;
        continue;
      }
      start = start < 0 ? i : start;
      boolean escapes = c == '\\' && quote != '\'' && !Shell.WINDOWS && i + 1 < line.length();
      if (escapes) {
        i++;
        word.append(line.charAt(i));
      } else if (quote == 0 && isQuote(line, i)) {
        quote = c;
      } else if (c == quote) {
        quote = 0;
      } else {
        word.append(c);
      }
    }
    if (start >= 0) {
      words.add(new Word(word.toString(), start, line.length()));
    }
    return words;
  }

  /** Returns whether a quote begins here. An apostrophe within a name has no partner. */
  private static boolean isQuote(String line, int at) {
    char c = line.charAt(at);
    return (c == '"' || c == '\'') && line.indexOf(c, at + 1) > 0;
  }

  Path path(String typed) {
    try {
      if (typed.startsWith("file:/")) {
        return Path.of(URI.create(typed.replace(" ", "%20")));
      }
      boolean atHome = typed.equals("~") || typed.startsWith("~/") || typed.startsWith("~\\");
      return atHome
          ? home.resolve(typed.substring(Math.min(2, typed.length())))
          : folder.resolve(typed);
    } catch (InvalidPathException e) {
      return unusable(typed);
    } catch (IllegalArgumentException e) {
      return unusable(typed);
    }
  }

  /** Returns a path that doesn't exist, for the message about it. */
  private Path unusable(String typed) {
    return folder.resolve(typed.replaceAll("[^\\p{L}\\p{N}._-]+", "_"));
  }

  /** Returns the files that a name with {@code *} or {@code ?} stands for, or the name itself. */
  private static List<Path> matching(Path pattern) throws IOException {
    Optional<Path> parent =
        Optional.ofNullable(pattern.toAbsolutePath().getParent()).filter(Files::isDirectory);
    String name = String.valueOf(pattern.getFileName());
    if (parent.isEmpty() || !name.matches(".*[*?].*")) {
      return List.of(pattern);
    }
    List<Path> found = new ArrayList<>();
    String glob = name.replaceAll("[\\[\\]{}\\\\]", "\\\\$0");
    try (DirectoryStream<Path> files = Files.newDirectoryStream(parent.get(), glob)) {
      for (Path file : files) {
        if (Files.isRegularFile(file) && !file.getFileName().toString().startsWith(".")) {
          found.add(file);
        }
      }
    }
    found.sort(null);
    return found.isEmpty() ? List.of(pattern) : found;
  }
}
