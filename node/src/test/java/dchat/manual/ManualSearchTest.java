package dchat.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** People find the right section with their own words. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManualSearchTest {
  private final ManualSearch search = new ManualSearch();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          proxy                               | install/one-server#
          kubernetes                          | k8s/README#dchat-on-kubernetes
          reset password                      | admin/moderation#reset-a-users-password
          I forgot my password                | using/signing-in#
          How do I mute a room?               | using/notifications#mute-a-room
          lost my phone 2FA                   | admin/two-factor#if-someone-loses-their-phone
          disk is full                        | operate/disk-space#
          NO QUORUM                           | operate/troubleshooting#nobody-can-post
          Let's Encrypt                       | install/certificates#
          docker compose                      | install/container#
          migrate from slack                  | admin/import#import-from-slack
          send alerts from Grafana            | integrate/webhooks#
          upgrading without downtime          | operate/upgrade#
          nightly backups                     | operate/backup#back-up-every-night
          add another server                  | operate/membership#add-a-node
          employee left the company           | admin/deactivation#
          delete old messages automatically   | admin/retention#
          no notifications on my iPhone       | using/notifications#in-a-browser-or-on-a-phone
          which ports must the firewall open  | install/requirements#network
          login with Google                   | admin/single-sign-on-providers#google-workspace
          wake up whoever is on call          | admin/on-call#
          how do I stop the nodes             | operate/upgrade#stop
          one of the servers died             | operate/failures#
          how much RAM do I need              | install/requirements#
          can I make video calls              | concepts#what-dchat-doesnt-do
          invite a customer to one room       | admin/limited-accounts#invite-a-customer
          """)
  void the_answer_is_among_the_first_three_hits(String question, String place) {
    assertThat(places(question).stream().limit(3)).anyMatch(found -> found.startsWith(place));
  }

  @ParameterizedTest
  @CsvSource({
    "mute a room, using/notifications",
    "how do I mute a channel, using/notifications",
    "forgot password, using/browser",
    "change my password, using/browser",
    "change my nickname, using/",
    "delete a message I sent, using/",
    "log in, using/signing-in",
    "log out, using/",
    "offline, using/browser#work-offline",
    "send a private message, using/",
    "light theme, using/",
    "how to quit, using/terminal",
    "scroll up in history, using/"
  })
  void everyday_words_find_the_user_guide_first(String question, String place) {
    assertThat(places(question).getFirst()).startsWith(place);
  }

  @Test
  void capitals_punctuation_and_endings_make_no_difference() {
    assertThat(places("  RESETTING Passwords?! ")).isEqualTo(places("reset password"));
    assertThat(new Stems().of("reply replies replied replying")).hasSize(1);
    assertThat(new Stems().of("create creates created creating creation")).hasSize(1);
  }

  @Test
  void a_question_without_a_known_word_finds_nothing() {
    assertThat(List.of("", "how do I", "(*[", "xyzzy", "密码")).flatMap(this::places).isEmpty();
  }

  @Test
  void a_node_leaves_out_the_pages_for_contributors_because_it_does_not_serve_them() {
    assertThat(places("simulator seeds")).noneMatch(place -> place.startsWith("develop/"));
  }

  @Test
  void the_excerpt_is_the_matching_row_of_a_table() {
    assertThat(search.find("NO QUORUM"))
        .anyMatch(hit -> hit.excerpt().startsWith("clients show NO QUORUM: no majority"));
  }

  @Test
  void the_excerpt_of_a_long_paragraph_starts_at_the_matching_sentence() {
    assertThat(search.find("function keys on Windows"))
        .anyMatch(hit -> hit.excerpt().contains("function keys"));
  }

  @Test
  void the_excerpt_is_the_start_of_a_section_whose_heading_has_all_the_words() {
    ManualSearch.Hit hit = search.find("mute a room").getFirst();
    assertThat(hit.excerpt()).isEqualTo(hit.section().passages().getFirst());
  }

  @Test
  void a_table_loses_its_header_and_its_bars_but_a_command_keeps_its_pipe() {
    String page =
        """
        # Page

        | action | guest | member | owner |
        |---|---|---|---|
        | read the log | | yes | `on\\|off` |

        Run `dchat manual | less`.
        """;
    assertThat(Section.of("page", page).getFirst().passages())
        .containsExactly("read the log: yes; on|off", "Run dchat manual | less.");
  }

  @Test
  void a_list_item_loses_its_bullet_even_after_an_empty_line() {
    assertThat(Section.of("page", "# Page\n\n- one\n- two\n\n1. three\n").getFirst().passages())
        .containsExactly("one", "two", "three");
  }

  @Test
  void a_missing_apostrophe_makes_no_difference() {
    assertThat(places("node wont start")).isEqualTo(places("node won't start"));
    assertThat(places("lets encrypt")).isEqualTo(places("Let's Encrypt"));
  }

  @Test
  void a_page_is_split_at_its_headings_but_not_at_comments_in_code() {
    String page =
        """
        # A node's `id`

        See [the **guide**](a.md#b).

        ## Twice

        ```sh
        # costs $1
        ```

        ## Twice

        | a | b |
        """;
    assertThat(Section.of("page", page.replace("\n", "\r\n")))
        .extracting(Section::title, Section::anchor, Section::passages)
        .containsExactly(
            tuple("A node's id", "a-nodes-id", List.of("See the guide.")),
            tuple("A node's id > Twice", "twice", List.of("# costs $1")),
            tuple("A node's id > Twice", "twice-1", List.of("a: b")));
  }

  private List<String> places(String question) {
    return search.find(question).stream()
        .map(hit -> hit.section().page() + "#" + hit.section().anchor())
        .toList();
  }
}
