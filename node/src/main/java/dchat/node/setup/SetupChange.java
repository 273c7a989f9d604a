package dchat.node.setup;

import dchat.node.config.NodeSettings;
import dchat.node.config.StartException;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StartException.InTheWay;
import dchat.node.setup.SetupFiles.Content;
import dchat.node.setup.SetupFiles.Reader;
import dchat.storage.DataPlace;
import dchat.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Changes the names, the certificate or the port of a machine that is set up already.
 *
 * @param folder of its configuration
 * @param before its settings
 */
record SetupChange(Path folder, NodeSettings before) {
  private static final Pattern FILE_OPTIONS = Pattern.compile(" --(certificate|acme-ca) .*");

  /**
   * Writes the configuration.
   *
   * @param data where the package keeps data, for a node without a data folder
   * @return whether the node has to be restarted
   * @throws StartException if files can't be read or written, or the configuration can't be used
   */
  boolean apply(SetupName name, int port, Path data) {
    int oldPort = before.http().port();
    try {
      var machine =
          new SetupName.Machine(
              port,
              port != oldPort || names().contains("\n  port = "),
              port == oldPort ? before.clients().formerPort() : oldPort,
              folder,
              before.data() instanceof DataPlace.Folder(Path own)
                  ? own.toAbsolutePath()
                  : data.resolve(before.id().value()));
      boolean changed = write(name.contents(machine));
      Path environment = folder.resolve(SetupPlan.CLIENT_ENVIRONMENT);
      if (port != oldPort && Files.exists(environment)) {
        String text = Files.readString(environment).replaceAll(":" + oldPort + "\\b", ":" + port);
        SetupFiles.update(environment, new Content(Reader.EVERYBODY, text));
      }
      Path command = folder.resolve(SetupPlan.JOIN_COMMAND);
      if (Files.exists(command)) {
        JoinCode code = SetupRenewal.code(command);
        JoinCode next = port == oldPort ? code : code.at(before.raft().host() + ":" + port);
        String text = next.command() + options(name, port, Files.readString(command)) + "\n";
        SetupFiles.update(command, new Content(Reader.THE_OWNER, text));
        addToOwnCertificate(name.forOwnCertificate(before.id().value()), code.authority());
      }
      return changed;
    } catch (IOException | GeneralSecurityException e) {
      throw new InTheWay(
          "Can't change the configuration in %s: %s".formatted(folder, SetupFiles.reason(e)), e);
    }
  }

  private String names() throws IOException {
    Path file = folder.resolve(SetupName.CONFIG);
    return Files.exists(file) ? Files.readString(file) : "";
  }

  /** Takes the configuration back if the node couldn't start with it. */
  private boolean write(Map<String, Content> contents) throws IOException {
    Path main = folder.resolve(SetupPlan.CONFIG);
    Path names = folder.resolve(SetupName.CONFIG);
    String oldMain = Files.readString(main);
    String oldNames = names();
    for (Map.Entry<String, Content> file : contents.entrySet()) {
      SetupFiles.update(folder.resolve(file.getKey()), file.getValue());
    }
    boolean changed =
        SetupFiles.update(main, new Content(Reader.AS_BEFORE, SetupName.included(oldMain)))
            || !oldNames.equals(names());
    try {
      SetupName.settings(main);
      return changed;
    } catch (BadSettings e) {
      SetupFiles.replace(main, new Content(Reader.AS_BEFORE, oldMain));
      SetupFiles.replace(names, new Content(Reader.EVERYBODY, oldNames));
      throw e;
    }
  }

  /** A new machine lacks this folder, so it needs the paths that the administrator once gave. */
  private String options(SetupName name, int port, String oldCommand) {
    Matcher given = FILE_OPTIONS.matcher(oldCommand);
    Matcher now = FILE_OPTIONS.matcher(name.options(port));
    boolean areCopies = now.find() && now.group().contains(folder + "/");
    return areCopies && given.find() && given.group(1).equals(now.group(1))
        ? now.replaceFirst(Matcher.quoteReplacement(given.group()))
        : name.options(port);
  }

  private void addToOwnCertificate(List<String> hosts, CertificateAuthority authority)
      throws IOException, GeneralSecurityException {
    Path file = folder.resolve(SetupPlan.CERTIFICATE);
    for (String host : hosts) {
      Optional<String> extended = authority.extended(Files.readString(file), host);
      if (extended.isPresent()) {
        SetupFiles.replace(file, new Content(Reader.EVERYBODY, extended.get()));
      }
    }
  }
}
