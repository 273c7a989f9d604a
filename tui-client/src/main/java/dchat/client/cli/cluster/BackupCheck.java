package dchat.client.cli.cluster;

import dchat.backup.BackupContent;
import dchat.backup.BackupFolder;
import dchat.backup.BackupFormat;
import dchat.backup.BackupHeader;
import dchat.backup.IncompleteFiles;
import dchat.backup.StoredFile;
import dchat.backup.UnusableBackup;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/** Lists backups, and checks each as {@code dchat restore} does. Needs no cluster. */
final class BackupCheck {
  private BackupCheck() {}

  /** Checks a file, or the backups in a folder, and returns the exit code. */
  static int run(CommandSpec spec, Path path) throws IOException {
    Set<Path> files = Set.of(path);
    if (Files.isDirectory(path)) {
      files = new LinkedHashSet<>(BackupFolder.read(path).files());
      files.addAll(FolderDamage.backups(path));
    }
    if (files.isEmpty()) {
      return Answers.fail(spec, path + " contains no backup", ExitCode.FAILED);
    }
    Map<Path, Set<StoredFile>> intact = new HashMap<>();
    int code = ExitCode.OK;
    for (Path file : files) {
      try {
        Answers.succeed(spec, describe(file, intact));
      } catch (UnusableBackup e) {
        FolderDamage.requestCheck(file.toAbsolutePath().getParent());
        code = Answers.fail(spec, e.getMessage(), ExitCode.FAILED);
      }
    }
    return code;
  }

  /**
   * @param intact the stored files that needn't be read again, by their folder
   */
  private static String describe(Path file, Map<Path, Set<StoredFile>> intact) throws IOException {
    BackupContent content = BackupContent.of(file);
    Set<StoredFile> known = intact.computeIfAbsent(content.store(), store -> new HashSet<>());
    var incomplete = new IncompleteFiles();
    List<StoredFile> unusable = content.without(known).check(incomplete);
    content.files().stream().filter(stored -> !incomplete.contains(stored)).forEach(known::add);
    unusable.forEach(known::remove);
    boolean isRequested =
        !unusable.isEmpty() && FolderDamage.requestCheck(content.store().getParent().getParent());
    content.requireNone(
        unusable,
        BackupContent.ADVICE
            + (isRequested
                ? ". A new backup into this folder fetches those that the chat still has"
                : ""));
    content.requirePresent();
    BackupHeader header = content.header();
    if (header.isEmpty()) {
      throw new UnusableBackup(file + " is the backup of an empty cluster");
    }
    return String.format(
        Locale.ROOT,
        "%s  %s  %,d bytes%s, cluster %s up to entry %d, by %s at %s",
        file.getFileName(),
        switch (incomplete.count()) {
          case 0 -> "ok";
          case 1 -> "lacks 1 damaged file";
          default -> "lacks " + incomplete.count() + " damaged files";
        },
        content.bytes(),
        BackupFormat.isIncremental(file) ? " with its files in " + StoredFile.FOLDER : "",
        header.cluster(),
        header.index(),
        header.node(),
        header.madeAt());
  }
}
