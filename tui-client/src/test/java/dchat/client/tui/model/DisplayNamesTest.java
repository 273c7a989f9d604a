package dchat.client.tui.model;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.DisplayName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DisplayNamesTest {
  private static final DisplayNames NAMES =
      new DisplayNames(
          Map.of(
              "carl.mueller", new DisplayName("Carl Müller", false),
              "anna2", new DisplayName("Anna Schmidt", true)));

  @Test
  void a_name_that_others_share_comes_with_the_account() {
    assertThat(List.of(NAMES.of("carl.mueller"), NAMES.of("anna2"), NAMES.of("bob")))
        .containsExactly("Carl Müller", "Anna Schmidt @anna2", "bob");
  }

  /** The end of a long name may be missing there, and with it the account. */
  @Test
  void a_narrow_column_shows_the_account_instead_of_a_shared_name() {
    assertThat(NAMES.brief("anna2")).isEqualTo("anna2");
    assertThat(NAMES.brief("carl.mueller")).isEqualTo("Carl Müller");
  }

  @Test
  void only_people_have_other_names_than_their_conversation() {
    assertThat(
            List.of(
                NAMES.label(ConversationId.direct("carl.mueller")),
                NAMES.label(ConversationId.direct("bob")),
                NAMES.label(ConversationId.room("ops"))))
        .containsExactly("Carl Müller", "@bob", "#ops");
  }

  @Test
  void tab_completes_any_word_of_a_name_to_the_account() {
    Chat chat = Chat.EMPTY.presence(Presence.NOBODY.names(NAMES));
    for (String typed : List.of("hi @mull", "hi @MÜL", "hi @carl")) {
      assertThat(Completion.of(typed, chat, List.of()).map(Completion::text))
          .contains("hi @carl.mueller ");
    }
  }
}
