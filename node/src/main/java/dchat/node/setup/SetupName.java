package dchat.node.setup;

import com.typesafe.config.ConfigFactory;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import dchat.node.config.StartException;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StartException.InTheWay;
import dchat.node.setup.SetupFiles.Content;
import dchat.node.setup.SetupFiles.Reader;
import dchat.tls.CertificateAuthority;
import dchat.tls.Credentials;
import dchat.tls.TlsException;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.net.IDN;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name that people use for the chat. It leads to all machines, so a browser that has opened it
 * can switch between them.
 *
 * @param files the certificate for it; empty if the node's own certificate includes the name
 */
record SetupName(String host, Optional<TlsFiles> files) {
  static final String CONFIG = "name.conf";

  private static final String CERTIFICATE = "name.pem";
  private static final String KEY = "name-key.pem";
  private static final String INCLUDE = "include required(\"" + CONFIG + "\")\n";

  /** At least two labels, because browsers and authorities expect a domain. */
  private static final Pattern HOST =
      Pattern.compile("([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)+[a-z]([a-z0-9-]*[a-z0-9])?");

  /**
   * @throws BadSettings if the name isn't one, or the certificate can't be used for it
   */
  static SetupName of(
      String name, Optional<Path> certificate, Optional<Path> key, InstantSource clock) {
    String host = ascii(name);
    if (!HOST.matcher(host).matches()) {
      throw new BadSettings(
          "'%s' isn't a host name such as chat.example.org. Leave out https:// and the port."
              .formatted(name));
    }
    if (certificate.isPresent() != key.isPresent()) {
      throw new BadSettings("--certificate and --key belong together.");
    }
    Optional<TlsFiles> files =
        certificate.map(
            file ->
                new TlsFiles(
                    file.toAbsolutePath(), key.orElseThrow().toAbsolutePath(), Optional.empty()));
    try {
      files.ifPresent(
          pair -> Credentials.load(pair, Credentials.Use.CLIENTS, host, clock).requireValid());
    } catch (TlsException e) {
      throw new BadSettings(e.getMessage(), e);
    }
    return new SetupName(host, files);
  }

  /** Returns a name with other letters as DNS and certificates write it. */
  private static String ascii(String name) {
    try {
      return IDN.toASCII(name.strip()).toLowerCase(Locale.ROOT);
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  /**
   * Returns the options that give another machine the same name, and the port if it is never typed.
   */
  String options(int port) {
    return (port == 443 ? " --http-port 443" : "")
        + " --name "
        + host
        + files
            .map(
                pair ->
                    " --certificate %s --key %s"
                        .formatted(
                            SetupFiles.quoted(pair.certificate()), SetupFiles.quoted(pair.key())))
            .orElse("");
  }

  /** Returns the address that people open. */
  String url(int port) {
    return "https://" + authority(port);
  }

  private String authority(int port) {
    return port == 443 ? host : host + ":" + port;
  }

  /** Returns a node's configuration with this name's included. */
  static String included(String config) {
    return config.contains(INCLUDE) ? config : config + "\n" + INCLUDE;
  }

  /** Returns the files to write beside the node's configuration. */
  Map<String, Content> contents(Path folder, int port) {
    Map<String, Content> contents = new LinkedHashMap<>();
    files.ifPresent(
        pair -> {
          contents.put(KEY, new Content(Reader.THE_SERVICE, read(pair.key())));
          contents.put(CERTIFICATE, new Content(Reader.EVERYBODY, read(pair.certificate())));
        });
    contents.put(CONFIG, new Content(Reader.EVERYBODY, config(folder, port)));
    return contents;
  }

  /**
   * Gives a node that is set up already this name, or renews the certificate for it.
   *
   * @return whether the node has to be restarted
   * @throws StartException if files can't be read or written, or the configuration can't be used
   */
  boolean applyTo(Path folder) {
    Path main = folder.resolve(SetupPlan.CONFIG);
    try {
      String before = Files.readString(main);
      int port = settings(main).http().port();
      boolean changed = false;
      for (Map.Entry<String, Content> file : contents(folder, port).entrySet()) {
        changed |=
            SetupFiles.update(folder.resolve(file.getKey()), file.getValue())
                && file.getKey().equals(CONFIG);
      }
      changed |= SetupFiles.update(main, new Content(Reader.EVERYBODY, included(before)));
      if (changed) {
        try {
          settings(main);
        } catch (BadSettings e) {
          SetupFiles.replace(main, new Content(Reader.EVERYBODY, before));
          throw e;
        }
      }
      Path command = folder.resolve(SetupPlan.JOIN_COMMAND);
      if (Files.exists(command)) {
        JoinCode code = SetupRenewal.code(command);
        SetupFiles.update(
            command, new Content(Reader.THE_OWNER, code.command() + options(port) + "\n"));
        if (files.isEmpty()) {
          addToOwnCertificate(folder.resolve(SetupPlan.CERTIFICATE), code.authority());
        }
      }
      return changed;
    } catch (IOException | GeneralSecurityException e) {
      throw new InTheWay(
          "Can't change the configuration in %s: %s".formatted(folder, SetupFiles.reason(e)), e);
    }
  }

  private void addToOwnCertificate(Path file, CertificateAuthority authority)
      throws IOException, GeneralSecurityException {
    Optional<String> extended = authority.extended(Files.readString(file), host);
    if (extended.isPresent()) {
      SetupFiles.replace(file, new Content(Reader.EVERYBODY, extended.get()));
    }
  }

  static NodeSettings settings(Path config) {
    return NodeSettings.from(NodeConfig.load(Optional.of(config), ConfigFactory.empty()));
  }

  private static String read(Path file) {
    try {
      // Only comments can contain other characters.
      return Files.readString(file, StandardCharsets.ISO_8859_1).replaceAll("[^\\p{ASCII}]", "?");
    } catch (IOException e) {
      throw new BadSettings("can't read " + file + ": " + SetupFiles.reason(e), e);
    }
  }

  private String config(Path folder, int port) {
    String tls =
        files.isEmpty()
            ? ""
            : """
              public-tls {
                certificate = "%s"
                key = "%s"
              }
            """
                .formatted(folder.resolve(CERTIFICATE), folder.resolve(KEY));
    return """
    # The name that people use for the chat, written by 'dchat setup --name'.
    dchat.http {
      public-host = "%s"
      public-scheme = https
      # The name leads to any node, so a redirect to it wouldn't find the leader.
      not-leader = forward
    %s}
    """
        .formatted(authority(port), tls);
  }
}
