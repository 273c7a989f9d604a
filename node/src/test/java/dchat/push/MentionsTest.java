package dchat.push;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The same texts as in {@code text.test.js}. */
class MentionsTest {
  @Test
  void people_are_called_as_in_the_clients() {
    assertThat(Mentions.in("Ann: look, @bob. and (@Carl-) at x@dora.org"))
        .containsExactlyInAnyOrder("ann", "bob", "bob.", "carl", "carl-");
    assertThat(Mentions.in("`@ann` ```\n@ann``` https://example.org/@ann annie@ann")).isEmpty();
    assertThat(Mentions.in("see ann: @ ")).isEmpty();
    assertThat(Mentions.in("NAME  SIZE\n@ann  1\n@bob  2\n")).isEmpty();
  }
}
