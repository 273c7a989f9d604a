package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.http.api.HttpSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpServerTest extends HttpTest {
  @Test
  void a_port_in_use_is_reported() throws Exception {
    try (var node = new HttpFixture(KIT, folder.resolve("one"))) {
      int port = node.server.address().getPort();
      assertThatThrownBy(
              () ->
                  node.start(HttpFixture.settings("port = " + port))
                      .toCompletableFuture()
                      .get(10, TimeUnit.SECONDS))
          .cause()
          .isInstanceOf(IllegalStateException.class)
          .hasMessageStartingWith("can't listen for clients on 127.0.0.1:" + port + ": ")
          .hasMessageContaining("in use");
    }
  }

  @Test
  void the_defaults_are_valid_and_redirect() {
    HttpSettings settings = HttpFixture.settings();
    assertThat(settings.forward()).isFalse();
    assertThat(settings.redirectStatus()).isEqualTo(302);
    assertThat(settings.publicHost()).isEqualTo(Optional.empty());
    assertThat(settings.publicScheme()).isEqualTo("https");
    assertThat(settings.maxTextLength()).isEqualTo(16_384);
    assertThat(settings.proposeTimeout()).isGreaterThan(Duration.ofSeconds(5));
  }

  @ParameterizedTest
  @CsvSource({
    "port = 70000, dchat.http.port",
    "redirect-status = 303, dchat.http.redirect-status",
    "not-leader = ask, dchat.http.not-leader",
    "public-scheme = ftp, dchat.http.public-scheme",
    "public-host = \"https://chat.example.org\", dchat.http.public-host",
    "max-text-length = 0, dchat.http.max-text-length",
    "events.heartbeat-interval = 11 s, dchat.http.events.heartbeat-interval",
    "events.gather-for = 2 s, dchat.http.events.gather-for",
    "events.ring-events = 0, dchat.http.events.ring-events"
  })
  void an_invalid_setting_is_refused_and_named(String override, String key) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HttpFixture.settings(override))
        .withMessageStartingWith(key + " must be ");
  }

  /** Otherwise the connection would be closed without a response. */
  @Test
  void a_connection_lasts_longer_than_the_longest_request() {
    var timeouts =
        HttpServer.adapted(KIT.system(), HttpFixture.settings("propose-timeout = 90 s"))
            .getTimeouts();
    assertThat(timeouts.idleTimeout().toSeconds())
        .isGreaterThan(timeouts.requestTimeout().toSeconds());
  }
}
