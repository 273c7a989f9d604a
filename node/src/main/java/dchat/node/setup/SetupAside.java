package dchat.node.setup;

import dchat.io.DurableFile;
import dchat.node.config.FirstStartMarker;
import dchat.storage.SetAside;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.stream.Stream;

/** Stops a machine's node, and keeps its data and configuration under dated names. */
record SetupAside(SetupPlan plan, PrintStream out, Runnable afterStep) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("'before-'yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  /** Does nothing on a new machine. */
  void run(Instant now) throws IOException {
    Path config = plan.folder().resolve(TIME.format(now));
    Path data = Path.of(plan.data() + "." + TIME.format(now));
    if (Files.exists(config) || Files.exists(data)) {
      run(now.plusSeconds(1));
      return;
    }
    boolean isConfigured = Files.exists(plan.folder());
    if (isConfigured && plan.folder().equals(SetupService.CONFIG) && SetupService.isInstalled()) {
      SetupService.stop();
    }
    if (SetAside.isNodesFolder(plan.data())) {
      SetAside.requireStopped(plan.data());
    }
    if (isConfigured) {
      copyConfiguration(config);
      out.println("The old configuration is in " + config);
      afterStep.run();
    }
    Files.deleteIfExists(FirstStartMarker.of(plan.data()));
    if (Files.exists(plan.data(), LinkOption.NOFOLLOW_LINKS)) {
      Files.move(plan.data(), data, StandardCopyOption.ATOMIC_MOVE);
      out.println("The old data is in " + data);
    }
    DurableFile.syncFolder(data.getParent());
    afterStep.run();
  }

  private void copyConfiguration(Path target) throws IOException {
    Files.createDirectory(target, DurableFile.mode(target, "rwx------"));
    try (Stream<Path> files = Files.list(plan.folder())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        DurableFile.replace(
            target.resolve(file.getFileName()),
            Files.readAllBytes(file),
            copy -> SetupFiles.copyAccess(file, copy));
      }
    }
    DurableFile.syncFolder(plan.folder());
  }
}
