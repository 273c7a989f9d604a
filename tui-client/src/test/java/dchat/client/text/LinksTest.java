package dchat.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinksTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      textBlock =
          """
          https://example.test/issues?status=open|blocked https://example.test/issues?status=open%7Cblocked
          https://example.test/q?expr=up{job=x}&a=%20 https://example.test/q?expr=up%7Bjob=x%7D&a=%20
          https://example.test/100%/a^b https://example.test/100%25/a%5Eb
          https://example.test/#/room/#ops https://example.test/#/room/%23ops
          https://example.test/app/[id]/page https://example.test/app/%5Bid%5D/page
          https://example.test/?tag[]=1 https://example.test/?tag[]=1
          http://[::1]:9000/a|b[0] http://[::1]:9000/a%7Cb%5B0%5D
          www.example.test/grün,blau https://www.example.test/gr%C3%BCn,blau
          """)
  void signs_that_a_url_cannot_contain_are_encoded(String written, String opened) {
    assertThat(Links.in("see " + written + ", please"))
        .extracting(Links.Link::url)
        .containsExactly(opened);
  }

  @Test
  void every_address_that_is_shown_as_a_link_can_be_opened() {
    String signs = "!#$%&'()*+,-./:;=?@[\\]^_{|}~a1Fü";
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      var address = new StringBuilder(random.nextBoolean() ? "https://example.test/" : "http://a");
      random.ints(8, 0, signs.length()).forEach(at -> address.append(signs.charAt(at)));
      assertThat(Links.url(address.toString())).as("%s", address).isPresent();
    }
  }
}
