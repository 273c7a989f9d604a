package dchat.chat.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("a test changes the default locale")
class WantedTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # German, French, Turkish, Greek
          Wir wohnen in der Hauptstraße        | hauptstrasse
          Die Hauptstrasse ist gesperrt        | Hauptstraße
          Grüße aus Köln                       | GRUSSE
          un café crème                        | creme
          İstanbul'da                          | istanbul
          Ο δρόμος προς την Αθήνα              | ΔΡΟΜΟΣ
          # Russian, Arabic with and without vowels, Persian with a zero-width non-joiner
          Ёлка стоит в углу                    | елка
          ذَهَبَ الوَلَدُ إلى المَدرَسة        | المدرسة
          نمی‌خواهم                            | نمیخواهم
          # Hindi, Chinese, Japanese in three scripts, Korean, Thai
          यह मेरी किताब है                     | मेरी
          我家住在上海东边                     | 上海
          我们明天开会                         | 开会
          东京的茶很好                         | 茶
          東京都の天気は晴れです               | 天気
          明日ミーティングがあります           | ミーティング
          明日ﾐｰﾃｨﾝｸﾞがあります                  | ミーティング
          오늘팀회의가있습니다                 | 회의
          ไปกินข้าวกัน                         | กิน
          # Other widths, invisible characters, parts of names
          Ｆｕｌｌ ｗｉｄｔｈ                    | full
          soft­hyphen                          | softhyphen
          see PLT-3699 on node.js              | plt 3699 js
          新しいiPhoneを買った                 | iphone
          # Typed without a space
          released v2.3.1.                     | 2.3.1
          released 2.3.1                       | v2.3.1
          down: 10.0.4.12:9000                 | 10.0.4.12 down
          at 00:11:22:33:44:55                 | 00:11:22:33:44:55
          at 2001:7f8:4::b02e:2                | 2001:7f8:4::b02e:2
          failed at 2027-01-15T10:00:03Z       | 2027-01-15
          see you at 10:30am                   | 10:30
          from 10.0.4.120 to 10.0.4.12         | 10.0.4.12
          see /var/log/nginx/error.log         | log/ngi
          two pull requests                    | pull-request two
          買ったのは新しい白のiPhone           | 新しいiPhone
          天気は東京で                         | 東京/天気
          iPad和iPhone                         | iPhone，iPad
          # The last word may be incomplete
          deployment finished                  | finished deplo
          """)
  void a_message_is_found(String text, String question) {
    assertThat(Wanted.of(question).matches(text, List.of())).isTrue();
    assertThat(wholeTerms(question))
        .allSatisfy(forms -> assertThat(Words.terms(text, List.of())).containsAnyElementsOf(forms));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          मेरा घर          | मेरी
          мой стол         | мои
          我们明天开会     | 会开
          deployment       | deplo finished
          finished deplo   | deployment
          quick and red    | "quick red"
          red quick        | "quick red"
          a quickly red    | "quick red"
          reddish          | "red"
          two invoices     | "invoice"
          it is here       | its here
          1.2.3            | 2.3.1
          10.0.4.120       | 10.0.4.12
          OPS-7 at 12      | OPS-12
          /log/var         | /var/log
          新しい1.2.3      | 新しい2.3.1
          v2.3.1           | "2.3.1"
          """)
  void another_message_is_not_found(String text, String question) {
    assertThat(Wanted.of(question).matches(text, List.of())).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"invoice, invoices", "patch, patches", "policy, policies", "key, keys"})
  void singular_and_plural_find_each_other(String singular, String plural) {
    assertThat(Wanted.of(singular + " ok").matches("ok " + plural, List.of())).isTrue();
    assertThat(Wanted.of(plural).matches(singular, List.of())).isTrue();
  }

  private static List<List<String>> wholeTerms(String question) {
    return Wanted.of(question).terms().stream()
        .filter(term -> !term.isBeginning())
        .map(term -> term.alternatives().stream().map(Wanted.Term::text).toList())
        .toList();
  }

  @Test
  void words_in_quotes_follow_each_other() {
    for (String question :
        List.of("\"quick red\"", "fox \"quick red\"", "“Quick red”", "„quick red“", "\"quick re")) {
      assertThat(Wanted.of(question).matches("the quick, red fox", List.of()))
          .as(question)
          .isTrue();
    }
    assertThat(Wanted.of("\"明天开会\"").matches("我们明天开会吧", List.of())).isTrue();
  }

  @Test
  void punctuation_and_emoji_are_not_words() {
    for (String question : List.of("", "\"\"", "... --- ...", "👍", "❤️", "\u0338")) {
      assertThat(Wanted.of(question).phrases()).as(question).isEmpty();
    }
  }

  /** Lower case must not depend on the language of the machine. */
  @Test
  void the_locale_makes_no_difference() {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("tr"));
      assertThat(Wanted.of("IRIS").matches("iris", List.of())).isTrue();
    } finally {
      Locale.setDefault(before);
    }
  }
}
