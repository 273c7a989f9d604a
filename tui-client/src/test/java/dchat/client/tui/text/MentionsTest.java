package dchat.client.tui.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MentionsTest {
  @Test
  void punctuation_after_a_mention_may_belong_to_the_name() {
    assertThat(Mentions.of("carl.", "hi @Carl. look")).isTrue();
    assertThat(Mentions.of("carl-", "thanks @carl-.")).isTrue();
    assertThat(Mentions.of("carl", "hi @carl.")).isTrue();
    assertThat(Mentions.of("carl.", "carl. or @carl")).isFalse();
    assertThat(Mentions.of("bob.lee", "bob.lee or @bob.")).isFalse();
  }
}
