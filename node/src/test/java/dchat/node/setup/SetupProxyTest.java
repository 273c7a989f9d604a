package dchat.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.setup.SetupProxy.Kind;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The lines depend on the proxy's machine. {@code PrintedLinesTest} runs them. */
@Tag("gate")
class SetupProxyTest {
  private static String directives(Kind kind, int port, ProxyMachine machine) {
    List<URI> nodes = List.of(URI.create("https://10.0.0.1:9000"));
    return new SetupProxy(kind, "10.0.0.1", port)
        .lines("chat.example.org", nodes, Path.of("/ca.pem"), machine)
        .replaceAll("#.*", "");
  }

  @ParameterizedTest
  @CsvSource({
    "NGINX, '', ssl http2;, http2 on",
    "NGINX, nginx version: nginx/1.25.0, ssl http2;, http2 on",
    "NGINX, nginx version: nginx/1.25.1 (Ubuntu), http2 on;, ssl http2",
    "CADDY, '', tls_trusted_ca_certs, tls_trust_pool",
    "CADDY, 2.6.2, tls_trusted_ca_certs, tls_trust_pool",
    "CADDY, v2.11.2 h1:abc, tls_trust_pool file, tls_trusted_ca_certs"
  })
  void a_renamed_directive_follows_the_installed_version(
      Kind kind, String version, String used, String unused) {
    assertThat(directives(kind, 443, new ProxyMachine(true, version)))
        .contains(used)
        .doesNotContain(unused);
  }

  @ParameterizedTest
  @EnumSource(names = {"NGINX", "HAPROXY"})
  void ipv6_is_left_out_only_if_the_machine_is_known_to_lack_it(Kind kind) {
    assertThat(directives(kind, 443, ProxyMachine.UNKNOWN)).contains("[::]:443", "[::]:80");
    assertThat(directives(kind, 443, new ProxyMachine(false, "")))
        .contains("443 ssl")
        .doesNotContain("[::]");
  }

  @ParameterizedTest
  @EnumSource
  void a_proxy_on_another_port_leaves_port_80_alone(Kind kind) {
    assertThat(directives(kind, 8443, ProxyMachine.UNKNOWN)).doesNotContainPattern("\\b80\\b");
  }
}
