package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which settings are shared, and when two nodes agree on them. */
class SharedSettingsTest {
  private static Map<String, String> digests(String text) {
    Config config = ConfigFactory.parseString(text).withFallback(ConfigFactory.defaultReference());
    return new SharedSettings(
            config,
            OidcSettings.from(config.getConfig("dchat.accounts.oidc"), OutboundProxy.NONE),
            Optional.empty())
        .digests();
  }

  private static List<String> marked(String mark) throws IOException {
    String text = Files.readString(Path.of("src/main/resources/reference.conf"));
    return ConfigFactory.parseString(text.replaceAll("(?m)^.*= \\$\\{.*$", "")).entrySet().stream()
        .filter(setting -> setting.getValue().origin().comments().contains(" " + mark))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Test
  void the_reference_marks_exactly_the_shared_settings() throws IOException {
    assertThat(marked("[must agree]")).hasSameElementsAs(SharedSettings.MUST_AGREE);
    assertThat(marked("[copied]")).hasSameElementsAs(SharedSettings.MAY_DIFFER);
  }

  @Test
  void every_http_limit_is_copied() {
    assertThat(ConfigFactory.defaultReference().withOnlyPath("dchat.http.limits").entrySet())
        .map(Map.Entry::getKey)
        .isNotEmpty()
        .isSubsetOf(SharedSettings.MAY_DIFFER);
  }

  @Test
  void another_spelling_is_not_a_difference_but_another_secret_is(@TempDir Path folder)
      throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "first\r\n");
    String one =
        """
        dchat.accounts.oidc { issuer = "https://id.test", client-id = 7, require-groups = true }
        dchat.accounts.oidc.client-secret = first
        dchat.http.hooks.allowed-targets = ["https://a.test", "https://b.test"]
        """;
    String two =
        """
        dchat.accounts.oidc { issuer = "https://id.test/", client-id = "7", require-groups = yes }
        dchat.accounts.oidc { client-secret-file = "%s", allow-unchecked = no }
        dchat.http.hooks.allowed-targets = ["https://b.test", "https://a.test"]
        dchat.http.outbound-proxy.url = "http://proxy.test"
        """;

    assertThat(digests(one))
        .isEqualTo(digests(two.formatted(secret)))
        .isNotEqualTo(digests(one.replace("first", "second")));
  }
}
