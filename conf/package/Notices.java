import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes DChat's licence and the notices of its libraries into the folder that becomes a jar. Fails
 * if a library isn't in {@code licenses/libraries.txt}, or if its licence text is missing.
 *
 * <p>{@code java Notices.java REPOSITORY CLASSES_FOLDER CLASS_PATH}
 */
final class Notices {
  private static final String LIST = "conf/package/licenses/libraries.txt";
  private static final String EMOJI = "node/src/main/resources/dchat/web/emoji.txt";
  private static final String PREACT = "node/src/vendor/preact";
  private static final String IN_JAR = "jar";
  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i)(.*/)?[^/]*(licen[cs]e|notice|copying)[^/]*");
  private static final String INTRODUCTION =
      """
      Third-party notices

      DChat is under the Apache License 2.0. It comes with the works of others that are listed here.
      The numbers refer to the licences and notices below the list. Each library's source code is on
      Maven Central under the listed coordinates, or in the named npm package. DChat changes no
      library's code, but its archive and its Debian package leave out files that they never load.

      """;

  /** A line of the list. An empty artifact stands for all of the group. */
  private record Known(
      String group, String artifact, String licence, List<String> files, String remark) {
    static Known parse(String line) {
      String[] fields = line.split(" \\| ");
      String[] name = fields[0].split(":");
      return new Known(
          name[0],
          name.length > 1 ? name[1] : "",
          fields[1],
          List.of(fields[2].split(" ")),
          fields.length > 3 ? fields[3] : "");
    }

    /** Maven keeps a jar in GROUP/ARTIFACT/VERSION. */
    boolean covers(Path jar) {
      Path folder = jar.getParent().getParent();
      return folder.getParent().endsWith(group.replace('.', '/'))
          && (artifact.isEmpty() || folder.endsWith(artifact));
    }
  }

  private final Path repository;
  private final List<Known> known = new ArrayList<>();
  private final StringBuilder works = new StringBuilder();

  /** Each text with its number. Many libraries share one. */
  private final Map<String, Integer> texts = new LinkedHashMap<>();

  private final List<String> problems = new ArrayList<>();

  private Notices(Path repository) throws IOException {
    this.repository = repository;
    for (String line : Files.readAllLines(repository.resolve(LIST))) {
      if (!line.isBlank() && !line.startsWith("#")) {
        known.add(Known.parse(line));
      }
    }
  }

  public static void main(String[] args) throws IOException {
    Path repository = Path.of(args[0]);
    Notices notices = new Notices(repository);
    List<Path> jars = new ArrayList<>();
    for (String entry : args[2].split(File.pathSeparator)) {
      if (entry.endsWith(".jar")) {
        jars.add(Path.of(entry));
      }
    }
    jars.sort(Comparator.naturalOrder());
    for (Path jar : jars) {
      notices.addLibrary(jar);
    }
    notices.addEmoji();
    if (Files.exists(Path.of(args[1], "dchat/web/bundle.js"))) {
      notices.addPreact();
    }
    if (!notices.problems.isEmpty()) {
      notices.problems.forEach(System.err::println);
      System.exit(1);
    }
    Path folder = Files.createDirectories(Path.of(args[1], "META-INF"));
    write(folder.resolve("LICENSE"), Files.readString(repository.resolve("LICENSE")));
    write(folder.resolve("THIRD-PARTY-NOTICES.txt"), notices.text());
  }

  private void addLibrary(Path jar) throws IOException {
    Known library = known.stream().filter(line -> line.covers(jar)).findFirst().orElse(null);
    if (library == null) {
      problems.add("The licence of " + jar + " is unknown. Add it to " + LIST + ".");
      return;
    }
    List<String> found = new ArrayList<>();
    boolean hasLicence = false;
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : zip.stream().filter(Notices::isLegalFile).toList()) {
        try (InputStream in = zip.getInputStream(entry)) {
          found.add(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
        hasLicence |= !entry.getName().toLowerCase(Locale.ROOT).contains("notice");
      }
    }
    for (String file : library.files()) {
      if (!file.equals(IN_JAR)) {
        found.add(Files.readString(repository.resolve(LIST).resolveSibling(file)));
      } else if (!hasLicence) {
        problems.add(jar + " contains no licence text. Name a copy of it in " + LIST + ".");
      }
    }
    Path version = jar.getParent();
    String name =
        library.group() + ":" + version.getParent().getFileName() + ":" + version.getFileName();
    add(name, library.licence(), library.remark(), found);
  }

  private static boolean isLegalFile(ZipEntry entry) {
    // Bouncy Castle has classes with such names.
    return !entry.getName().endsWith(".class") && LEGAL_FILE.matcher(entry.getName()).matches();
  }

  /** Both programs contain the list of emoji. It begins with its origin and licence. */
  private void addEmoji() throws IOException {
    List<String> header =
        Files.readAllLines(repository.resolve(EMOJI)).stream()
            .takeWhile(line -> line.startsWith("//"))
            .map(line -> line.substring(2).strip())
            .toList();
    add("emojibase-data (emoji.txt)", "MIT", "", List.of(String.join("\n", header)));
  }

  /** The browser client's bundle contains Preact, which isn't a Maven dependency. */
  private void addPreact() throws IOException {
    Path folder = repository.resolve(PREACT);
    String name = Files.readAllLines(folder.resolve("README.txt")).get(0) + " (npm)";
    String licence = Files.readString(folder.resolve("LICENSE"));
    add(name, "MIT", "The node sends it to browsers, with its licence.", List.of(licence));
  }

  private void add(String name, String licence, String remark, List<String> found) {
    List<Integer> numbers = new ArrayList<>();
    for (String text : found) {
      String unix = text.replace("\r\n", "\n").stripTrailing();
      numbers.add(texts.computeIfAbsent(unix, unused -> texts.size() + 1));
    }
    works.append(name + "\n    " + licence + " " + numbers.stream().distinct().toList() + "\n");
    if (!remark.isEmpty()) {
      works.append("    " + remark + "\n");
    }
  }

  private String text() {
    StringBuilder all = new StringBuilder(INTRODUCTION).append(works);
    texts.forEach(
        (text, number) ->
            all.append("\n[" + number + "] " + "=".repeat(74) + "\n\n" + text + "\n"));
    return all.toString();
  }

  /** Leaves an equal file alone, because Maven would pack the jar again. */
  private static void write(Path file, String text) throws IOException {
    if (!Files.exists(file) || !Files.readString(file).equals(text)) {
      Files.writeString(file, text);
    }
  }
}
