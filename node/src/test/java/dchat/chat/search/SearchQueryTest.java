package dchat.chat.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchQueryTest {
  private static final ZonedDateTime NOW =
      ZonedDateTime.parse("2026-03-30T00:30+02:00[Europe/Berlin]");

  private static SearchQuery query(String text) {
    return new SearchQuery(text, NOW);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          deploy from:ann in:ops             | deploy                | [ann]        | [ops]
          FROM:@Ann In:#ops deploy           | deploy                | [@Ann]       | [#ops]
          from: ann, in:\u00a0ops red fish   | red fish              | [ann]        | [ops]
          from:ann,bob from:me in:ops,dev    | ''                    | [ann, bob, me] | [ops, dev]
          from:“Zoë Müller” in:@bob,@carl    | ''                    | [Zoë Müller] | [@bob,@carl]
          "mail from:ann" in:ops             | "mail from:ann"       | []           | [ops]
          error: see http://x/in:y login:ann | error: see http://x/in:y login:ann | [] | []
          built on: Linux has: nothing       | built on: Linux has: nothing       | [] | []
          """)
  void filters_are_taken_out_of_the_words(
      String text, String words, String authors, String places) {
    assertThat(query(text).words()).isEqualTo(words);
    assertThat(query(text).authors()).hasToString(authors);
    assertThat(query(text).places()).hasToString(places);
  }

  @ParameterizedTest
  @CsvSource({
    // Summer time begins on this day, so it has 23 hours.
    "on:yesterday, 2026-03-28T23:00:00Z, 2026-03-29T22:00:00Z",
    "on: Today, 2026-03-29T22:00:00Z, 2026-03-30T22:00:00Z",
    "on:1.2.2026, 2026-01-31T23:00:00Z, 2026-02-01T23:00:00Z",
    "during:2026-02, 2026-01-31T23:00:00Z, 2026-02-28T23:00:00Z",
    "after:2025 before:2026/1/3, 2025-12-31T23:00:00Z, 2026-01-02T23:00:00Z"
  })
  void days_begin_in_the_time_zone_of_the_reader(String text, Instant from, Instant until) {
    assertThat(query(text).period())
        .isEqualTo(new Period(from.toEpochMilli(), until.toEpochMilli()));
  }

  @ParameterizedTest
  @CsvSource({
    "before:2026-02-30, before:2026-02-30 isn't a date",
    "after: 3/1/2026, after:3/1/2026 isn't a date",
    "on:monday, on:monday isn't a date",
    "fish on:, isn't a date",
    "after:2026-03-01 before:2026-03-02, No day matches",
    "has:link, has:file",
    "fish from:, Add a name",
    "from: in:ops, Add a name",
    "'fish from:\" , \"', Add a name",
    "in:#, Add a room",
    "-from:ann, can't exclude"
  })
  void a_wrong_filter_is_refused_with_the_reason(String text, String reason) {
    assertThatThrownBy(() -> query(text))
        .isInstanceOf(InvalidSearchException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          red fis from:ann | Red fish, reduce red!          | [Red] [fish], reduce [red]!
          invoice download | Download the invoices          | [Download] the [invoices]
          "quick red" red  | a quick, red fox               | a [quick, red] fox
          strasse koln     | 👍 Grüße, Straße in Ko\u0308ln! | 👍 Grüße, [Straße] in [Ko\u0308ln]!
          softhyphen full  | soft\u00adhyphen Ｆｕｌｌ      | [soft\u00adhyphen] [Ｆｕｌｌ]
          天気 iphone      | 東京の天気とiPhoneです         | 東京の[天気]と[iPhone]です
          has:file         | file                           | file
          2.3.1 var/lo     | 1 of 3: v2.3.1 in /var/log     | 1 of 3: [v2.3.1] in /[var/log]
          """)
  void matches_are_positions_in_the_original_text(String search, String text, String marked) {
    assertThat(marked(text, query(search).matchesIn(text))).isEqualTo(marked);
  }

  @Test
  void parts_of_a_file_name_are_marked() {
    String name = "AcmeContract2027_v2.PDF";
    assertThat(marked(name, query("contract 2027 pdf").matchesInFileName(name)))
        .isEqualTo("Acme[Contract][2027]_v2.[PDF]");
  }

  @Test
  void a_long_log_has_only_its_first_matches() {
    assertThat(query("error").matchesIn("error ".repeat(5_000)))
        .hasSize(Match.MAX_PER_TEXT)
        .startsWith(new Match(0, 5));
  }

  private static String marked(String text, List<Match> matches) {
    var marked = new StringBuilder(text);
    matches.reversed().forEach(match -> marked.insert(match.end(), ']').insert(match.start(), '['));
    return marked.toString();
  }

  @Test
  void the_terms_of_a_period_cover_exactly_its_quarters_of_an_hour() {
    long quarter = 15 * 60_000;
    var random = new Random(1);
    for (int i = 0; i < 500; i++) {
      long from = random.nextLong(1, 3_000_000) * quarter;
      long until = from + random.nextLong(1, 2L << random.nextInt(21)) * quarter;
      List<Wanted.Term> terms = TimeTerms.covering(new Period(from, until));
      assertThat(terms).hasSizeLessThan(300);
      for (long at : List.of(from - 1, from, random.nextLong(from, until), until - 1, until)) {
        assertThat(terms.stream().anyMatch(term -> TimeTerms.of(at).startsWith(term.text())))
            .as("%d in %d to %d", at, from, until)
            .isEqualTo(at >= from && at < until);
      }
    }
  }
}
