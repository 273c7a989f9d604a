package dchat.chat.account;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.PeopleCommand.SetPause;
import dchat.chat.command.PeopleCommand.SetStatus;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.event.PersonalEvent.PeopleChanged;
import dchat.chat.event.PersonalEvent.PreferencesChanged;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Olga owns the chat, and Carl is a member. */
class ProfileRulesTest {
  private static final OptionalLong NO_END = OptionalLong.empty();

  @TempDir Path folder;
  private ChatFixture node;
  private People people;
  private long carl;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    people.join("olga");
    carl = people.join("carl").account();
    node.events.clear();
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void only_the_own_devices_learn_that_a_pause_begins_and_ends() {
    var until = OptionalLong.of(people.now + 60_000);
    long begun = people.accepted(new SetPause(people.by("carl"), until));
    long ended = people.accepted(new SetPause(people.by("carl"), NO_END));
    people.apply(new SetPause(people.by("carl"), NO_END));

    assertThat(node.events)
        .containsExactly(new PreferencesChanged(begun, carl), new PreferencesChanged(ended, carl));
  }

  @Test
  void everybody_learns_of_a_status_which_not_even_an_owner_may_set_for_others() {
    assertThat(people.answer(new SetStatus(people.by("olga"), carl, "fired", NO_END)))
        .isEqualTo("not-allowed");
    long set = people.accepted(new SetStatus(people.by("carl"), carl, "away", NO_END));
    long cleared = people.accepted(new SetStatus(people.by("carl"), carl, "", NO_END));

    assertThat(node.events).containsExactly(new PeopleChanged(set), new PeopleChanged(cleared));
  }

  @Test
  void the_clean_up_erases_what_has_expired() throws Exception {
    var until = OptionalLong.of(people.now + 60_000);
    people.accepted(new SetStatus(people.by("carl"), carl, "at the doctor", until));
    people.accepted(new SetPause(people.by("carl"), until));
    people.accepted(new SetStatus(people.by("olga"), people.account("olga"), "remote", NO_END));

    for (int hour = 0; hour < 6; hour++) {
      people.now += Duration.ofHours(1).toMillis();
      people.apply(new CleanUp());
    }

    assertThat(node.rows("chat_status")).singleElement().asString().contains("remote");
    assertThat(node.rows("chat_pause")).isEmpty();
  }
}
