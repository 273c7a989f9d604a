package dchat.node.setup;

import dchat.http.api.AdminToken;
import dchat.node.config.OwnAddress;
import dchat.node.setup.SetupFiles.Content;
import dchat.node.setup.SetupFiles.Reader;
import dchat.tls.CertificateAuthority;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration of one machine.
 *
 * @param address where peers and clients reach it
 * @param members URLs of the members to join; empty for the first machine
 * @param name that people use instead of the address
 * @param folder of the configuration
 * @param data the node's data folder
 */
record SetupPlan(
    String id,
    String cluster,
    String address,
    int httpPort,
    int raftPort,
    boolean open,
    List<URI> members,
    Optional<SetupName> name,
    Path folder,
    Path data) {

  static final String CONFIG = "dchat.conf";
  static final String AUTHORITY = "ca.pem";
  static final String CERTIFICATE = "node.pem";
  static final String KEY = "node-key.pem";
  static final String ADMIN_TOKEN = "admin-token";
  static final String CLIENT_ENVIRONMENT = "client.env";
  static final String JOIN_COMMAND = "join-command";

  /** Returns the plan for joining these members. */
  SetupPlan joining(List<URI> urls) {
    return new SetupPlan(id, cluster, address, httpPort, raftPort, open, urls, name, folder, data);
  }

  URI url() {
    return URI.create("https://" + address + ":" + httpPort);
  }

  /** Returns the code with which others join through this machine. */
  JoinCode code(byte[] secret) {
    return new JoinCode(cluster, secret, address + ":" + httpPort, open);
  }

  private Map<String, Content> keys(JoinCode code, AdminToken token)
      throws GeneralSecurityException {
    CertificateAuthority authority = code.authority();
    CertificateAuthority.Issued keys = authority.issue(id, hosts());
    Map<String, Content> files = new LinkedHashMap<>();
    files.put(AUTHORITY, new Content(Reader.EVERYBODY, authority.certificate()));
    files.put(CERTIFICATE, new Content(Reader.EVERYBODY, keys.certificate()));
    files.put(KEY, new Content(Reader.THE_SERVICE, keys.key()));
    files.put(ADMIN_TOKEN, new Content(Reader.THE_SERVICE, token.text() + "\n"));
    return files;
  }

  /** Returns the files that move a configured machine to this cluster. All else stays. */
  Map<String, Content> changedFiles(JoinCode code, AdminToken token)
      throws GeneralSecurityException, IOException {
    Map<String, Content> files = keys(code, token);
    Path old = folder.resolve(JOIN_COMMAND);
    // The old command has the paths of certificates as they are on a new machine.
    String command = Files.exists(old) ? Files.readString(old) : command(code) + "\n";
    files.put(
        JOIN_COMMAND,
        new Content(
            Reader.THE_OWNER, command.replaceFirst("--join \\S+", "--join " + code.text())));
    String config = Files.readString(folder.resolve(CONFIG));
    config = withNodeSetting(config, "cluster-name", "\"" + cluster + "\"");
    config = withNodeSetting(config, "join", "[" + join() + "]");
    files.put(CONFIG, new Content(Reader.AS_BEFORE, config));
    return files;
  }

  /**
   * Changes the line that this class wrote, or appends one if an administrator has edited that.
   * Config's own editor, ConfigDocument, corrupts {@code include required(...)}.
   */
  private static String withNodeSetting(String config, String key, String value) {
    var line = Pattern.compile("(?m)^(    " + key + " = )(\"[^\"]*\"|\\[.*\\])$").matcher(config);
    boolean isUnique = Pattern.compile(key + "\\h*[=:]").matcher(config).results().count() == 1;
    return isUnique && line.find()
        ? config.substring(0, line.end(1)) + value + config.substring(line.end())
        : "%s\ndchat.node.%s = %s\n".formatted(config, key, value);
  }

  /** Returns all files of a new machine. */
  Map<String, Content> files(JoinCode code, AdminToken token) throws GeneralSecurityException {
    Map<String, Content> files = keys(code, token);
    files.put(
        CONFIG,
        new Content(Reader.EVERYBODY, name.isPresent() ? SetupName.included(config()) : config()));
    files.put(CLIENT_ENVIRONMENT, new Content(Reader.EVERYBODY, clientEnvironment()));
    files.put(JOIN_COMMAND, new Content(Reader.THE_OWNER, command(code) + "\n"));
    var machine = new SetupName.Machine(httpPort, false, 0, folder, data);
    name.ifPresent(chosen -> files.putAll(chosen.contents(machine)));
    return files;
  }

  /** Returns the command that makes another machine a member. */
  String command(JoinCode code) {
    return code.command() + name.map(chosen -> chosen.options(httpPort)).orElse("");
  }

  private List<String> hosts() {
    return Stream.concat(
            name.stream().flatMap(chosen -> chosen.forOwnCertificate(id).stream()),
            Stream.of(address, "localhost", "127.0.0.1"))
        .distinct()
        .toList();
  }

  private String join() {
    return members.stream().map(url -> "\"" + url + "\"").collect(Collectors.joining(", "));
  }

  private String config() {
    return """
    # This machine's node, written by 'dchat setup'. Restart the service after a change.
    # All settings with their defaults: reference.conf, in /usr/share/doc/dchat or in the archive.
    dchat {
      node {
        id = "%s"
        cluster-name = "%s"
        data = "%s"
        # Used only while the node has no data.
        join = [%s]
      }
      raft {
        host = "%s"
        port = %d
        bind-host = 0.0.0.0%s
        tls {
          enabled = true
          certificate = "%s"
          key = "%s"
          ca = "%s"
        }
      }
      http {
        host = 0.0.0.0
        port = %d
        tls = ${dchat.raft.tls}
        admin-token-file = "%s"
      }
      # The policy of a new chat. Afterwards its owners change it.
      accounts {
        guests = %s
        registration = %s
        new-rooms = directory
        limited.add = moderators
        invite-owner = true
      }
    }
    """
        .formatted(
            id,
            cluster,
            data,
            join(),
            address,
            raftPort,
            OwnAddress.isForeign(address) ? "\n    nat = true" : "",
            folder.resolve(CERTIFICATE),
            folder.resolve(KEY),
            folder.resolve(AUTHORITY),
            httpPort,
            folder.resolve(ADMIN_TOKEN),
            open ? "allow" : "deny",
            open ? "open" : "invite");
  }

  /**
   * Returns environment variables for the launcher, so that {@code dchat chat} on this machine
   * needs no options.
   */
  private String clientEnvironment() {
    return "DCHAT_NODES=%s%nDCHAT_CA=%s%n".formatted(url(), folder.resolve(AUTHORITY));
  }
}
