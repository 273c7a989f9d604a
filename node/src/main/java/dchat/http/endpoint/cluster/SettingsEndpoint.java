package dchat.http.endpoint.cluster;

import static org.apache.pekko.http.javadsl.server.Directives.get;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.service.SharedSettings;
import dchat.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** Gives a joining server this node's {@link SharedSettings}. */
public final class SettingsEndpoint extends Endpoint {
  private final Config config;
  private final Supplier<Map<String, String>> backups;

  /**
   * @param backups reads the settings of this machine's nightly backups; blocks
   */
  public SettingsEndpoint(Context context, Config config, Supplier<Map<String, String>> backups) {
    super(context);
    this.config = config;
    this.backups = backups;
  }

  @Override
  public Route routes() {
    return api.resource("/v1/cluster/settings", () -> get(() -> asAdministrator(this::read)));
  }

  private HttpResponse read(Request request) {
    request.parameters();
    return answerFromDatabase(() -> describe(hasJoinCode(request)));
  }

  /**
   * The admin token alone must not reveal the client secret. Backup jobs have that token, and the
   * secret decrypts the refresh tokens in their backups.
   */
  private boolean hasJoinCode(Request request) {
    Path ca = Path.of(config.getString("dchat.raft.tls.ca"));
    return request
        .header(SharedSettings.PROOF_HEADER)
        .filter(proof -> CertificateAuthority.isProof(proof, request.token().orElse(""), ca))
        .isPresent();
  }

  private ObjectNode describe(boolean withSecrets) {
    Map<String, Object> all =
        new SharedSettings(config, services.accountSettings().oidc(), services.mail()).values();
    Map<String, Object> sent = new TreeMap<>(all);
    sent.keySet().removeIf(key -> !withSecrets && SharedSettings.SECRETS.contains(key));
    for (String ca : List.of(SharedSettings.PROVIDER_CA, SharedSettings.MAIL_CA)) {
      sent.computeIfPresent(ca, (key, file) -> certificates(file).orElse(null));
    }
    all.keySet().removeAll(sent.keySet());
    ObjectNode body = Json.object().putPOJO("settings", sent).putPOJO("withheld", all.keySet());
    settings.publicHost().ifPresent(host -> body.put("publicHost", host));
    return body.putPOJO("backups", backups.get());
  }

  /** Leaves out any key that the file also contains. */
  private static Optional<String> certificates(Object file) {
    try {
      String pem = Files.readString(Path.of(file.toString().strip()), StandardCharsets.ISO_8859_1);
      return Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")
          .matcher(pem)
          .results()
          .map(block -> block.group() + "\n")
          .reduce(String::concat);
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
