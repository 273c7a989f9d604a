package dchat.node.setup;

import dchat.node.config.StartException.InTheWay;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The systemd service that the package has installed. */
final class SetupService {
  /** The only folder that the service may write to. */
  static final Path DATA = Path.of("/var/lib/dchat");

  /** The folder with the service's configuration. */
  static final Path CONFIG = Path.of("/etc/dchat");

  private static final String NAME = "dchat.service";

  /** How the node's last line begins if it can't start. */
  private static final String LAST_WORDS = "dchat node: ";

  /** How long to wait, because a node that joins may first have to receive the whole chat. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Duration LOOK_EVERY = Duration.ofMillis(200);

  private SetupService() {}

  /** Returns whether systemd runs here and knows the service. */
  static boolean isInstalled() {
    return Files.isDirectory(Path.of("/run/systemd/system"))
        && output("systemctl", "cat", NAME).isPresent();
  }

  /**
   * Starts the service, now and at every boot, and waits until the node is ready.
   *
   * @return false if the node is still busy after two minutes
   * @throws InTheWay if the node ends again; the service is disabled then
   */
  static boolean start(BooleanSupplier ready) {
    boolean started = output("systemctl", "enable", "--now", NAME).isPresent();
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (started && !ready.getAsBoolean()) {
      if (System.nanoTime() > end) {
        return false;
      }
      LockSupport.parkNanos(LOOK_EVERY.toNanos());
      started = !hasEnded();
    }
    if (!started) {
      String reason = reason();
      output("systemctl", "disable", "--now", NAME);
      throw new InTheWay("The node doesn't start: " + reason);
    }
    return true;
  }

  /**
   * Restarts the node if it runs.
   *
   * @throws InTheWay if it doesn't start again
   */
  static void restart() {
    if (output("systemctl", "try-restart", NAME).isEmpty()) {
      throw new InTheWay("The node didn't restart: " + reason());
    }
  }

  /** Stops the node, and clears its failures so that {@link #start} sees only new ones. */
  static void stop() {
    if (output("systemctl", "stop", NAME).isEmpty()) {
      throw new InTheWay("Can't stop the service. Run this with sudo.");
    }
    output("systemctl", "reset-failed", NAME);
  }

  /** Makes systemd read changed units. */
  static void reload() {
    output("systemctl", "daemon-reload");
  }

  /** Runs a unit to its end, and returns whether it has succeeded. */
  static boolean run(String unit) {
    return output("systemctl", "start", unit).isPresent();
  }

  /** Returns whether the node has ended, even if systemd has started it again. */
  private static boolean hasEnded() {
    return output("systemctl", "is-failed", NAME).isPresent()
        || output("systemctl", "show", "--property=NRestarts", "--value", NAME)
            .filter(restarts -> !restarts.equals("0"))
            .isPresent();
  }

  private static String reason() {
    return output("journalctl", "--unit=" + NAME, "--output=cat", "--lines=50").stream()
        .flatMap(String::lines)
        .filter(line -> line.startsWith(LAST_WORDS))
        .reduce((earlier, later) -> later)
        .map(line -> line.substring(LAST_WORDS.length()).replaceFirst("\\.?$", "."))
        .orElse("see 'journalctl -u dchat'.");
  }

  /** Returns what a command prints, or nothing if it fails. */
  static Optional<String> output(String... command) {
    try {
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.waitFor() == 0 ? Optional.of(output.strip()) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
