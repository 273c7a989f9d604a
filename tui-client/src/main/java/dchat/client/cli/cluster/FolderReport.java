package dchat.client.cli.cluster;

import dchat.backup.BackupFormat;
import dchat.backup.UnusableBackup;
import dchat.client.api.common.Survey;
import dchat.net.Subnet;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the cluster needs in order to notice that a folder has lost all its backups. */
final class FolderReport {
  private static final int MAX_BACKUPS = 50;

  private FolderReport() {}

  /** Returns the times of the newest backups, including renamed and moved ones. */
  static List<Long> backups(Path folder, Path published) throws IOException {
    // The new one comes first, because others may be dated in the future.
    Stream<Long> all =
        FolderDamage.backups(folder.toRealPath()).stream()
            .flatMap(FolderReport::time)
            .sorted(Comparator.reverseOrder());
    return Stream.concat(time(published), all).distinct().limit(MAX_BACKUPS).toList();
  }

  private static Stream<Long> time(Path backup) {
    try {
      return Stream.of(BackupFormat.header(backup).madeAtMillis());
    } catch (UnusableBackup e) {
      return Stream.empty();
    }
  }

  /**
   * Names this machine, because several may use one path for different disks. The host name isn't
   * enough: cloned servers share it, and a container gets a new one whenever it is replaced.
   *
   * @param node the first one that the command was given
   * @return empty if that node runs on this machine, but hasn't answered
   */
  static Optional<String> machine(URI node, Survey survey, Optional<String> hostName) {
    Optional<String> name =
        Subnet.isLoopback(node.getHost())
            ? survey.replies().stream()
                .filter(reply -> reply.from().equals(node))
                .map(reply -> reply.status().node())
                .findAny()
            : Optional.of(node.getHost());
    return name.map(via -> hostName.map(host -> host + " (via " + via + ")").orElse(via));
  }

  /** Returns the host name, unless this is a container or not Linux. */
  static Optional<String> stableHostName() {
    if (System.getenv("KUBERNETES_SERVICE_HOST") != null
        || Stream.of("/.dockerenv", "/run/.containerenv").map(Path::of).anyMatch(Files::exists)) {
      return Optional.empty();
    }
    try {
      return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).stream().findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
