package dchat.client.fake;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Creates clients for tests that aren't about timeouts. On a busy machine, the usual ones expire,
 * and the client then repeats a request, asks another node or gives up.
 */
public final class PatientClient {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private PatientClient() {}

  public static ClusterClient of(List<URI> nodes) {
    ClientSettings usual = ClientSettings.of(nodes);
    return new ClusterClient(
        new ClientSettings(
            nodes,
            Optional.empty(),
            TIMEOUT,
            TIMEOUT,
            usual.maxHops(),
            usual.firstPause(),
            usual.longestPause(),
            Optional.empty(),
            Optional.empty()));
  }
}
