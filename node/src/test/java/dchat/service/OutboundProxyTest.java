package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.typesafe.config.ConfigFactory;
import dchat.net.ProxyRules;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The proxy's settings, as people write them. */
class OutboundProxyTest {
  private static final URI OUTSIDE = URI.create("https://login.example.org/token");

  private static OutboundProxy proxy(String url, Object except) {
    return OutboundProxy.from(
        ConfigFactory.parseMap(Map.of("url", url, "except", except)).atKey("outbound-proxy"));
  }

  @ParameterizedTest
  @CsvSource({
    "http://proxy:3128, proxy:3128,",
    "' HTTP://my_proxy.corp:8080/ ', my_proxy.corp:8080,",
    "proxy:3128, proxy:3128,",
    "http://proxy, proxy:80,",
    "http://[fd00::1]:3128, [fd00::1]:3128,",
    "http://ann:p%40ss+1@proxy:3128, proxy:3128, ann:p@ss+1",
    "http://CORP\\ann:p@ss/100%@proxy:3128, proxy:3128, CORP\\ann:p@ss/100%",
    "token@proxy:3128, proxy:3128, token:"
  })
  void urls_are_understood(String url, String address, String credentials) {
    ProxyRules.Server server = proxy(url, "").serverFor(OUTSIDE).orElseThrow();

    assertThat(server).hasToString(address);
    assertThat(
            server
                .credentials()
                .map(token -> new String(Base64.getDecoder().decode(token), StandardCharsets.UTF_8))
                .orElse(null))
        .isEqualTo(credentials);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "socks5://ann:hush@proxy:1080",
        "https://ann:hush@proxy",
        "http://ann:hush@proxy:99999",
        "http://ann:hush@",
        "http://proxy/hush.pac"
      })
  void a_bad_url_is_refused_without_being_quoted(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> proxy(url, ""))
        .withMessageStartingWith("dchat.http.outbound-proxy.url must be a URL such as")
        .withMessageNotContaining("hush");
  }

  @ParameterizedTest
  @CsvSource({
    "example.org, https://example.org, true",
    "example.org, https://LOGIN.example.org., true",
    "example.org, https://badexample.org, false",
    "'a.test, .Example.org', https://login.example.org, true",
    "'<local> 10.0.0.0/99;*.example.org', https://login.example.org, true",
    "example.org:443, https://example.org, true",
    "example.org:8443, https://example.org, false",
    "10.0.0.0/8, https://10.1.2.3, true",
    "10.0.0.0/8, https://11.1.2.3, false",
    "fd00::1, https://[fd00:0::1], true",
    "[fd00::1]:8443, https://[fd00::1]:8443, true",
    "*, https://example.org, true",
    "',', https://example.org, false",
    "'', https://localhost:8443, true",
    "'', https://[::1], true",
    "'', http://example.org, true"
  })
  void exceptions_are_reached_directly(String except, URI url, boolean isDirect) {
    assertThat(proxy("proxy:3128", except).serverFor(url).isEmpty()).isEqualTo(isDirect);
  }

  @Test
  void exceptions_may_be_a_list() {
    assertThat(proxy("proxy:3128", List.of("a.test", "example.org")).serverFor(OUTSIDE)).isEmpty();
  }
}
