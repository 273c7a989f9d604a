package dchat.client.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.client.api.common.Outcome;
import dchat.client.api.files.SharedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.text.Normalizer;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A folder for files that others have sent. Whatever they are called, nothing outside of the folder
 * is written, and nothing in it is replaced. A file gets its name when it is complete.
 */
public final class DownloadFolder {
  /** The limit of most file systems. */
  private static final int LONGEST_NAME = 255;

  /** Room for a number. */
  private static final int RESERVED = 8;

  private static final int LONGEST_ENDING = 20;

  /** Some systems use these for something else. */
  private static final String FORBIDDEN = "/\\:*?\"<>|";

  /** Joins emoji. */
  private static final int JOINER = 0x200d;

  /** Windows takes these for devices, whatever their ending is. */
  private static final Pattern DEVICE =
      Pattern.compile("(?i)(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?");

  private static final Pattern DESKTOP = Pattern.compile("XDG_DOWNLOAD_DIR=\"(.+)\"");

  private final Path folder;

  public DownloadFolder(Path folder) {
    this.folder = folder;
  }

  /**
   * Returns the reader's choice, or the folder in which browsers save.
   *
   * @throws IOException with a sentence for the user if it doesn't exist
   */
  public static Path chosen(Optional<String> typed, Map<String, String> environment)
      throws IOException {
    Path home = StateFolder.home(environment);
    if (typed.isPresent()) {
      Path folder = new TypedPaths(home, home).path(typed.get());
      if (Files.isDirectory(folder)) {
        return folder;
      }
      throw new IOException("there is no folder " + folder + "; /set download-folder changes it");
    }
    return Stream.concat(
            ofDesktop(home, environment).stream(), Stream.of(home.resolve("Downloads")))
        .filter(Files::isDirectory)
        .findFirst()
        .orElse(Path.of("").toAbsolutePath());
  }

  /**
   * Reads the folder from the settings of the desktop, because its name depends on the language.
   */
  private static Optional<Path> ofDesktop(Path home, Map<String, String> environment) {
    Path settings =
        Optional.ofNullable(environment.get("XDG_CONFIG_HOME"))
            .filter(folder -> folder.startsWith("/"))
            .map(Path::of)
            .orElse(home.resolve(".config"))
            .resolve("user-dirs.dirs");
    try (Stream<String> lines = Files.lines(settings)) {
      return lines
          .map(DESKTOP::matcher)
          .filter(Matcher::matches)
          .map(found -> Path.of(found.group(1).replace("$HOME", home.toString())))
          .findFirst();
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  /** Fetches a file into a channel, which may contain its beginning. */
  public interface Transfer {
    Outcome<Long> into(FileChannel part) throws IOException, InterruptedException;
  }

  /**
   * Saves a file.
   *
   * @param name the reader's own choice; empty for the name in the message
   * @param saved receives the path
   * @throws IOException with a sentence for the user if the disk fails or the chosen name is taken
   */
  public Outcome<Long> save(
      SharedFile file, Optional<String> name, Transfer transfer, Consumer<Path> saved)
      throws IOException, InterruptedException {
    Path part = folder.resolve("." + UUID.nameUUIDFromBytes(file.id().getBytes(UTF_8)) + ".part");
    if (name.isPresent() && Files.exists(folder.resolve(name.get()))) {
      throw taken(folder.resolve(name.get()));
    }
    try (FileChannel channel =
        FileChannel.open(
            part, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      lock(channel, file);
      Outcome<Long> result = transfer.into(channel);
      if (result instanceof Outcome.Done) {
        saved.accept(name.isPresent() ? named(part, name.get()) : named(part, file));
      }
      if (result instanceof Outcome.Rejected || channel.size() == 0) {
        Files.deleteIfExists(part);
      }
      return result;
    }
  }

  private static void lock(FileChannel part, SharedFile file) throws IOException {
    try {
      if (part.tryLock() != null) {
        return;
      }
    } catch (OverlappingFileLockException e) {
      // Another thread of this program has it.
    }
    throw new IOException(file.name() + " is being saved already");
  }

  private Path named(Path part, String chosen) throws IOException {
    Path target = folder.resolve(chosen);
    if (!move(part, target)) {
      throw taken(target);
    }
    return target;
  }

  private static IOException taken(Path target) {
    return new IOException(target + " already exists; choose another name");
  }

  private Path named(Path part, SharedFile file) throws IOException {
    String name = safe(file.name());
    int dot = name.lastIndexOf('.');
    int end = dot > 0 && name.length() - dot <= LONGEST_ENDING ? dot : name.length();
    Path target = folder.resolve(name);
    for (int number = 1; !move(part, target); number++) {
      if (Files.isRegularFile(target) && Files.mismatch(part, target) < 0) {
        // Saved before.
        Files.delete(part);
        return target;
      }
      target = folder.resolve(name.substring(0, end) + " (" + number + ")" + name.substring(end));
    }
    return target;
  }

  /** Gives a file its final name. Returns false if there is one with that name. */
  private static boolean move(Path part, Path target) throws IOException {
    try {
      // Unlike moving, linking never replaces a file that appears at the same moment.
      Files.createLink(target, part);
      Files.delete(part);
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    } catch (IOException | UnsupportedOperationException e) {
      return moveWithoutLinks(part, target);
    }
  }

  private static boolean moveWithoutLinks(Path part, Path target) throws IOException {
    try {
      Files.move(part, target);
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    }
  }

  /**
   * Returns a similar name that is only a name on every system: without folders and devices, and
   * not hidden, because a new {@code .profile} would be run at the next login.
   */
  static String safe(String name) {
    StringBuilder safe = new StringBuilder();
    Normalizer.normalize(name, Normalizer.Form.NFC)
        .codePoints()
        .map(c -> FORBIDDEN.indexOf(c) >= 0 ? '_' : c)
        .filter(c -> !Character.isISOControl(c))
        .filter(c -> c == JOINER || Character.getType(c) != Character.FORMAT)
        .filter(c -> Character.getType(c) != Character.SURROGATE)
        .forEach(safe::appendCodePoint);
    String text = safe.toString().strip().replaceFirst("[. ]+$", "").replaceFirst("^\\.", "_");
    if (text.isEmpty() || DEVICE.matcher(text).matches()) {
      text = "_" + text;
    }
    int dot = text.lastIndexOf('.');
    String ending = dot > 0 && text.length() - dot <= LONGEST_ENDING ? text.substring(dot) : "";
    String stem = text.substring(0, text.length() - ending.length());
    while ((stem + ending).getBytes(UTF_8).length > LONGEST_NAME - RESERVED) {
      stem = stem.substring(0, stem.offsetByCodePoints(stem.length(), -1));
    }
    return stem + ending;
  }
}
