package dchat.node.setup;

import dchat.node.config.ShellWords;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StartException.InTheWay;
import dchat.node.setup.SetupFiles.Content;
import dchat.node.setup.SetupFiles.Reader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The folder for the package's nightly backups.
 *
 * @param folder empty to make none any longer
 * @param incremental the default for {@code dchat backup --incremental}, unless this machine
 *     already makes backups
 */
public record SetupBackups(Optional<Path> folder, String incremental) {
  /** Shows the service that the folder's disk is mounted. */
  static final String MARKER = ".dchat-backups";

  private static final String UNIT = "dchat-backup.service";
  private static final Path DROP_IN = Path.of("/etc/systemd/system", UNIT + ".d", "folder.conf");

  /** The services' environment file. */
  static final Path DEFAULTS = Path.of("/etc/default/dchat");

  private static final Pattern FOLDER = Pattern.compile("(?m)^Environment=\"DCHAT_BACKUPS=(.+)\"$");
  private static final Pattern OPTIONS = Pattern.compile("(?m)^\\h*DCHAT_BACKUP_OPTIONS=(.+)$");
  private static final Pattern INCREMENTAL = Pattern.compile("DCHAT_BACKUP_INCREMENTAL=(\\w+)");

  /** These have a meaning in a unit file. */
  private static final Pattern SPECIAL = Pattern.compile("[\\p{Cntrl}\"'\\\\%$:]");

  /** The service has its own, empty ones. */
  private static final List<Path> TEMPORARY = List.of(Path.of("/tmp"), Path.of("/var/tmp"));

  /**
   * @param own the node's folders, which may be lost together
   * @throws BadSettings if backups wouldn't be safe there
   */
  static SetupBackups of(String given, List<Path> own) {
    if (given.equals("off")) {
      return new SetupBackups(Optional.empty(), "auto");
    }
    if (!given.startsWith("/") || SPECIAL.matcher(given).find()) {
      throw new BadSettings(
          "--backups needs 'off', or a full path without quotes, \\, %, $ or :, such as"
              + " /mnt/backups/dchat.");
    }
    Path folder = Path.of(given).normalize();
    if (own.stream().anyMatch(folder::startsWith) || folder.getNameCount() == 0) {
      throw new BadSettings(
          "Backups need a separate folder that outlives the node's. Choose one other than %s."
              .formatted(folder));
    }
    return new SetupBackups(Optional.of(folder), "auto");
  }

  /**
   * Returns "folder", "incremental" and "options" of this machine's backups; empty if it makes
   * none.
   */
  public static Map<String, String> current() {
    return read(DROP_IN, DEFAULTS);
  }

  static Map<String, String> read(Path dropIn, Path defaults) {
    Map<String, String> found = new TreeMap<>();
    last(FOLDER, dropIn).ifPresent(folder -> found.put("folder", folder));
    last(INCREMENTAL, dropIn).ifPresent(when -> found.put("incremental", when));
    if (!found.isEmpty()) {
      // The file may be readable only by root, but systemd has passed it on to the node.
      last(OPTIONS, defaults)
          .or(() -> Optional.ofNullable(System.getenv("DCHAT_BACKUP_OPTIONS")))
          .ifPresent(options -> found.put("options", options));
    }
    return found;
  }

  /** Adds another machine's options to the environment file, unless that has its own. */
  static void adoptOptions(String options, Path defaults) throws IOException {
    if (last(OPTIONS, defaults).isEmpty()) {
      String text = Files.exists(defaults) ? Files.readString(defaults) : "";
      String line = "\nDCHAT_BACKUP_OPTIONS=" + options.replaceAll("\\R", " ") + "\n";
      SetupFiles.replace(defaults, new Content(Reader.AS_BEFORE, text + line));
    }
  }

  private static Optional<String> last(Pattern line, Path file) {
    try {
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      return line.matcher(text).results().map(match -> match.group(1)).reduce((one, next) -> next);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Creates the folder, and makes sure that it is writable.
   *
   * @throws InTheWay if it isn't, or if the folder above it is missing, as without a mount
   */
  void prepare(boolean forService) {
    folder.ifPresent(path -> prepare(path, forService));
  }

  private static void prepare(Path path, boolean forService) {
    if (forService && TEMPORARY.stream().anyMatch(path::startsWith)) {
      throw new BadSettings("%s is a temporary folder. Choose another.".formatted(path));
    }
    if (!Files.isDirectory(path.getParent())) {
      throw new InTheWay("%s doesn't exist. Mount or create it first.".formatted(path.getParent()));
    }
    try {
      if (!Files.isDirectory(path)) {
        Files.createDirectory(
            path,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
      Files.writeString(
          path.resolve(MARKER), "DChat makes nightly backups only beside this file.\n");
    } catch (IOException e) {
      throw new InTheWay(
          "Can't create files in %s. Run this with sudo, and check that it is a folder to which root may write."
              .formatted(path),
          e);
    }
  }

  /**
   * Returns what the service needs to know about a folder.
   *
   * @param earlier the drop-in so far. If it makes full backups, scripts may rely on them
   */
  String dropIn(Path earlier) {
    String kind = Files.exists(earlier) ? last(INCREMENTAL, earlier).orElse("false") : incremental;
    return """
    # Written by "dchat setup --backups".
    [Unit]
    RequiresMountsFor="%1$s"

    [Service]
    Environment="DCHAT_BACKUPS=%1$s"
    Environment=DCHAT_BACKUP_INCREMENTAL=%2$s
    ReadWritePaths="-%1$s"
    """
        .formatted(folder.orElseThrow(), kind);
  }

  /**
   * Tells the service, and makes the first backup with it, so that mistakes show now.
   *
   * @return false if that backup has failed
   */
  boolean enable(PrintStream out, Path data, boolean backsUpNow) {
    try {
      if (folder.isEmpty()) {
        Files.deleteIfExists(DROP_IN);
      } else {
        Files.createDirectories(DROP_IN.getParent());
        // The node reads it for joining machines, whatever root's umask is.
        Files.setPosixFilePermissions(
            DROP_IN.getParent(), PosixFilePermissions.fromString("rwxr-xr-x"));
        SetupFiles.replace(
            DROP_IN, new SetupFiles.Content(SetupFiles.Reader.EVERYBODY, dropIn(DROP_IN)));
      }
    } catch (IOException e) {
      throw new InTheWay("Can't write %s. Run this with sudo.".formatted(DROP_IN), e);
    }
    SetupService.reload();
    if (folder.isEmpty()) {
      out.println("This machine no longer makes nightly backups. Existing ones are kept.");
      return true;
    }
    out.println("This machine backs up to %s every night.".formatted(folder.get()));
    if (isOnSameDisk(folder.get(), data)) {
      out.println("That is the disk of the node's data. Copy the backups elsewhere, too.");
    }
    return !backsUpNow || backUp(out);
  }

  private static boolean backUp(PrintStream out) {
    out.println("Making the first backup ...");
    boolean isMade = SetupService.run(UNIT);
    out.println(
        isMade
            ? "The backup is complete and checked."
            : "The backup has failed. 'journalctl -u dchat-backup' shows why.");
    return isMade;
  }

  private static boolean isOnSameDisk(Path one, Path other) {
    try {
      return Files.getFileStore(one).equals(Files.getFileStore(other));
    } catch (IOException e) {
      return false;
    }
  }

  /** Says what to do on a machine without the package's timer. */
  void explain(PrintStream out) {
    out.println(
        folder
            .map(path -> "Run this every night: dchat backup --into " + ShellWords.quoted(path))
            .orElse("Without the package's service, DChat makes no backups by itself."));
  }
}
