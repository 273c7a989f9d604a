package dchat.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dchat.net.Subnet;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Decides about addresses as values, and never connects to one. */
class AllowedTargetsTest {
  private static final String PUBLIC = "93.184.215.14";

  private static boolean isAllowed(String entry, String url, String address) {
    AllowedTargets targets = AllowedTargets.of("dchat.http.hooks.allowed-targets", List.of(entry));
    return targets.refusal(URI.create(url), Subnet.address(address).orElseThrow()).isEmpty();
  }

  @Test
  void nothing_is_allowed_by_default() {
    assertThat(
            AllowedTargets.of("dchat.http.hooks.allowed-targets", List.of())
                .refusal(URI.create("https://ci.example.org/deploy")))
        .hasValueSatisfying(
            why ->
                assertThat(why)
                    .startsWith("https://ci.example.org isn't allowed")
                    .endsWith("dchat.http.hooks.allowed-targets"));
  }

  @ParameterizedTest
  @CsvSource({
    "https://ci.example.org,      https://ci.example.org/deploy?now=1, true",
    "https://CI.example.org/,     HTTPS://ci.example.ORG:443/,         true",
    "https://ci.example.org:8443, https://ci.example.org:8443/,        true",
    "https://ci.example.org,      http://ci.example.org/,              false",
    "https://ci.example.org,      https://ci.example.org:8443/,        false",
    "https://ci.example.org,      https://ci.example.org.evil.test/,   false",
    "https://ci.example.org,      https://evil.test/ci.example.org,    false",
    "https://*.example.org,       https://ci.example.org/,             true",
    "https://*.example.org,       https://example.org/,                false",
    "https://*.example.org,       https://badexample.org/,             false",
    "https://*,                   https://anything.test/,              true",
    "https://*,                   http://anything.test/,               false",
  })
  void an_entry_allows_one_scheme_host_and_port(String entry, String url, boolean allowed) {
    assertThat(isAllowed(entry, url, PUBLIC)).isEqualTo(allowed);
    assertThat(
            AllowedTargets.of("dchat.http.hooks.allowed-targets", List.of(entry))
                .refusal(URI.create(url))
                .isEmpty())
        .isEqualTo(allowed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1",
        "10.1.2.3",
        "172.31.0.1",
        "192.168.0.1",
        "100.64.0.1",
        "169.254.1.1",
        "0.0.0.0",
        "224.0.0.1",
        "255.255.255.255",
        "::1",
        "::",
        "::ffff:10.0.0.1",
        "fe80::1",
        "fd00::1",
        "64:ff9b::a00:1",
        "2002:a00:1::"
      })
  void only_an_entry_with_the_name_allows_private_addresses(String address) {
    String url = "https://ci.example.org/";
    assertThat(isAllowed("https://ci.example.org", url, address)).isTrue();
    assertThat(isAllowed("https://*.example.org", url, address)).isFalse();
    assertThat(isAllowed("https://*", url, address)).isFalse();
  }

  @Test
  void a_private_address_in_a_url_needs_an_entry_with_it() {
    AllowedTargets everything =
        AllowedTargets.of("dchat.http.hooks.allowed-targets", List.of("https://*"));
    assertThat(everything.refusal(URI.create("https://10.0.0.1/"))).isPresent();
    assertThat(everything.refusal(URI.create("https://[::1]/"))).isPresent();
    assertThat(everything.refusal(URI.create("https://[2606:2800::1]/"))).isEmpty();
    AllowedTargets named =
        AllowedTargets.of(
            "dchat.http.hooks.allowed-targets", List.of("http://10.0.0.1:80", "http://[::1]:8080"));
    assertThat(named.refusal(URI.create("http://10.0.0.1/"))).isEmpty();
    assertThat(named.refusal(URI.create("http://[::1]:8080/"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"ci.example.org", "ftp://ci.example.org", "https://a/b", "https://a*", ""})
  void an_invalid_entry_is_refused_with_an_example(String entry) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> AllowedTargets.of("dchat.http.hooks.allowed-targets", List.of(entry)))
        .withMessageContaining("https://ci.example.org");
  }
}
