package dchat.sso;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dchat.service.OutboundProxy;
import dchat.tls.Authority;
import dchat.tls.Credentials;
import dchat.tls.TlsFiles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections to a provider on loopback. */
@Tag("gate")
class ProviderHttpTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  private static HTTPRequest get(String scheme, int port) {
    return new HTTPRequest(HTTPRequest.Method.GET, URI.create(scheme + "://127.0.0.1:" + port));
  }

  @Test
  void a_private_ca_is_trusted_only_if_it_is_configured(@TempDir Path folder) throws Exception {
    TlsFiles files = new Authority("company").issue(folder, "login");
    var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(Authority.serverContext(files)));
    server.start();
    try {
      HTTPRequest request = get("https", server.getAddress().getPort());
      var trust = files.ca().map(ca -> Credentials.clientContext(ca, InstantSource.system()));

      assertThat(new ProviderHttp(trust, OutboundProxy.NONE).send(request, LONG).getStatusCode())
          .isEqualTo(404);
      assertThatThrownBy(
              () -> new ProviderHttp(Optional.empty(), OutboundProxy.NONE).send(request, LONG))
          .hasMessageContaining("set dchat.accounts.oidc.ca-file");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void a_provider_that_stays_silent_is_given_up() throws Exception {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      HTTPRequest request = get("http", silent.getLocalPort());

      assertThatThrownBy(
              () ->
                  new ProviderHttp(Optional.empty(), OutboundProxy.NONE)
                      .send(request, Duration.ofMillis(50)))
          .hasMessageContaining("didn't answer within");
    }
  }
}
