package dchat.node.setup;

import dchat.node.config.NodeSettings;
import dchat.node.config.StartException;
import dchat.node.setup.SetupFiles.Content;
import dchat.node.setup.SetupFiles.Reader;
import dchat.tls.TlsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the certificates of {@code dchat setup}. That needs the join code, which only root can
 * read on servers with the package: there, a timer runs {@code dchat setup --renew}. Elsewhere the
 * node does it.
 */
public final class SetupRenewal {
  private static final Logger log = LoggerFactory.getLogger(SetupRenewal.class);
  private static final Pattern CODE = Pattern.compile("--join (\\S+)");
  private static final Duration LOOK_EVERY = Duration.ofDays(1);

  private final Path folder;
  private final InstantSource clock;
  private Instant next = Instant.MIN;

  /**
   * @param certificate the node's, an absolute path
   */
  public SetupRenewal(Path certificate, InstantSource clock) {
    this.folder = certificate.getParent();
    this.clock = clock;
  }

  /** Renews what is due, at most once a day. If that fails, logs the reason. */
  public synchronized void renewIfDue() {
    Instant now = clock.instant();
    if (now.isBefore(next)) {
      return;
    }
    next = now.plus(LOOK_EVERY);
    if (Files.isReadable(folder.resolve(SetupPlan.JOIN_COMMAND))) {
      try {
        renew(folder, now).forEach(file -> log.info("renewed {}", file));
      } catch (RuntimeException e) {
        log.warn("can't renew the certificates in {}: {}", folder, e.getMessage());
      }
    }
  }

  /** Returns the code in the file that {@code dchat setup} has written for later. */
  static JoinCode code(Path command) throws IOException {
    Matcher code = CODE.matcher(Files.readString(command));
    if (!code.find()) {
      throw new StartException.InTheWay(command + " has no join code.");
    }
    return JoinCode.parse(code.group(1));
  }

  /**
   * Issues a new certificate if the machine has got another address, and a new command for machines
   * that join here.
   */
  private static boolean includeAddress(Path folder, JoinCode code)
      throws IOException, GeneralSecurityException {
    Path file = folder.resolve(SetupPlan.CERTIFICATE);
    NodeSettings settings = SetupName.settings(folder.resolve(SetupPlan.CONFIG));
    String host = settings.raft().host();
    try {
      Optional<String> extended = code.authority().extended(Files.readString(file), host);
      if (extended.isPresent()) {
        SetupFiles.replace(file, new Content(Reader.EVERYBODY, extended.get()));
        Path command = folder.resolve(SetupPlan.JOIN_COMMAND);
        String text = Files.readString(command);
        String renewed = code.at(host + ":" + settings.http().port()).text();
        SetupFiles.update(
            command, new Content(Reader.THE_OWNER, text.replace(code.text(), renewed)));
      }
      return extended.isPresent();
    } catch (TlsException otherAuthority) {
      return false;
    }
  }

  /**
   * Renews the certificates in {@code folder} that end soon, or that strict programs refuse. Leaves
   * those of other authorities alone.
   *
   * @return the files that are new
   * @throws StartException if they can't be read or written
   */
  static List<Path> renew(Path folder, Instant now) {
    try {
      JoinCode code = code(folder.resolve(SetupPlan.JOIN_COMMAND));
      var authority = code.authority();
      List<Path> renewed = new ArrayList<>();
      for (String name : List.of(SetupPlan.AUTHORITY, SetupPlan.CERTIFICATE)) {
        Path file = folder.resolve(name);
        Optional<String> better = authority.renewed(Files.readString(file), now);
        if (better.isPresent()) {
          SetupFiles.replace(file, new Content(Reader.EVERYBODY, better.get()));
          renewed.add(file);
        }
      }
      if (Files.exists(folder.resolve(SetupPlan.CONFIG)) && includeAddress(folder, code)) {
        renewed.add(folder.resolve(SetupPlan.CERTIFICATE));
      }
      return renewed;
    } catch (IOException | GeneralSecurityException e) {
      throw new StartException.InTheWay(
          "Can't renew the certificates in %s: %s".formatted(folder, SetupFiles.reason(e)), e);
    }
  }
}
