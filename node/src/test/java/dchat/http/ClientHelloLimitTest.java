package dchat.http;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.HexFormat;
import javax.net.ssl.SSLException;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages are written in hexadecimal. */
class ClientHelloLimitTest {
  private static final String SUITE = "1301";

  private static String vector(String content) {
    return "%04x%s".formatted(content.length() / 2, content);
  }

  private static String extension(int type, String list) {
    return "%04x%s".formatted(type, vector(vector(list)));
  }

  private static ByteString hello(String suites, String extensions) {
    String body = "0303" + "00".repeat(32) + "00" + vector(suites) + "0100" + extensions;
    return ByteString.fromArray(HexFormat.of().parseHex("0100" + vector(body)));
  }

  private static void assertRefused(ByteString messages, String reason) {
    assertThatThrownBy(() -> ClientHelloLimit.check(messages))
        .isInstanceOf(SSLException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void large_key_shares_tickets_and_unknown_extensions_pass() {
    String large = vector("ab".repeat(1700));
    String extensions =
        extension(51, ("11ec" + large).repeat(3))
            + extension(0xfe0d, large)
            + extension(41, large + "00000000");
    assertThatCode(() -> ClientHelloLimit.check(hello(SUITE, vector(extensions))))
        .doesNotThrowAnyException();
  }

  @Test
  void tls_12_needs_no_extensions() {
    assertThatCode(() -> ClientHelloLimit.check(hello(SUITE, ""))).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 01000161",
    "5, 000101",
    "10, 001d",
    "13, 0403",
    "17, 010000",
    "41, 00016100000000",
    "47, 00023000",
    "50, 0403",
    "51, 7a7a000101"
  })
  void a_long_list_is_refused(int type, String item) {
    assertRefused(hello(SUITE, vector(extension(type, item.repeat(400)))), "too long");
  }

  @Test
  void all_lists_count_together() {
    assertRefused(hello(SUITE.repeat(200), vector(extension(13, "0403".repeat(200)))), "too long");
  }

  @Test
  void a_second_hello_cannot_hide_behind_the_first() {
    assertRefused(hello(SUITE, "").concat(hello(SUITE.repeat(400), "")), "another message");
  }

  @Test
  void a_damaged_hello_causes_no_other_exception() {
    String extensions = extension(51, "001d000101") + extension(41, "00016100000000");
    ByteString valid = hello(SUITE, vector(extensions));
    for (int at = 1; at < valid.size(); at++) {
      assertRefused(valid.take(at), "malformed");
      for (int value = 0; value < 256; value++) {
        byte[] bytes = valid.toArray();
        bytes[at] = (byte) value;
        // This fails for an exception of any other type.
        catchThrowableOfType(
            SSLException.class, () -> ClientHelloLimit.check(ByteString.fromArray(bytes)));
      }
    }
  }
}
