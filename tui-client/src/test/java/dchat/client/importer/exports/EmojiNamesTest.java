package dchat.client.importer.exports;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmojiNamesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      value = {
        "done :tada::tada:= done 🎉🎉",
        "hi :wave::skin-tone-3:= hi 👋🏼",
        "root:x:0:0:root= root:x:0:0:root",
        "crate::key::Foo at fe80::a:b= crate::key::Foo at fe80::a:b",
        "`:key:` and :key:= `:key:` and 🔑",
      })
  void only_what_was_meant_is_changed(String written, String shown) {
    assertThat(new EmojiNames().inText(written)).isEqualTo(shown);
  }
}
