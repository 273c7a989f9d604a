package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.ChatEvent;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AudiencesTest {
  private static final Audience MANY =
      new Audience(34, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

  private final TestClient c =
      TestClient.live(100, 24).signedIn(new Session("ann", "token")).connect();

  private TestClient reaches(Audience audience) {
    return c.answerLast(Request.Reach.class, new Outcome.Done<>(audience));
  }

  @Test
  void a_message_to_a_few_is_sent_without_a_question() {
    assertThat(c.enter("hi @bob").sent()).isEmpty();
    assertThat(
            reaches(
                    new Audience(
                        1, List.of(), List.of(), List.of(), List.of(), List.of(), List.of()))
                .sent())
        .containsExactly("id-1");
  }

  @Test
  void later_messages_wait_behind_the_question() {
    c.enter("@here lunch").enter("second");
    assertThat(reaches(MANY).screen()).contains("notifies 34 people in #general. Send? y/n");
    assertThat(c.pass(Duration.ofMinutes(1)).sent()).isEmpty();
    assertThat(c.enter("y").sent()).containsExactly("id-1");
    assertThat(c.answered("id-1", Examples.committed(9, false)).sent())
        .containsExactly("id-1", "id-2");
  }

  @Test
  void a_display_name_that_is_no_mention_is_sent_with_a_hint() {
    c.enter("@Dana look");
    var dana = new Audience.Misnamed("Dana", List.of("dlevi", "dm"));
    assertThat(
            reaches(
                    new Audience(
                        0, List.of(), List.of(), List.of(dana), List.of(), List.of(), List.of()))
                .screen())
        .contains("to notify Dana, write @dlevi or @dm");
    assertThat(c.sent()).containsExactly("id-1");
  }

  @Test
  void a_mention_of_somebody_who_cannot_read_it_is_sent_with_a_warning() {
    c.enter("can you ask @dana for the key?").enter("it is urgent");
    reaches(
            new Audience(
                20, List.of("dana"), List.of(), List.of(), List.of(), List.of(), List.of()))
        .answered("id-1", Examples.committed(9, false));
    assertThat(c.sent()).containsExactly("id-1", "id-2");
    assertThat(c.screen()).contains("dana can't read #general and won't be notified");
  }

  @Test
  void a_refused_message_can_be_edited() {
    c.enter("@here ask @bob");
    assertThat(
            reaches(
                    new Audience(
                        21, List.of("bob"), List.of(), List.of(), List.of(), List.of(), List.of()))
                .screen())
        .contains("bob can't read #general", "notifies 21 people in #general. Send? y/n");
    assertThat(c.press(Key.Name.ESCAPE).pass(Duration.ofMinutes(1)).sent()).isEmpty();
    assertThat(c.enter("/edit").model.pane().editor().text()).isEqualTo("@here ask @bob");
  }

  @Test
  void a_refused_message_is_sent_on_request_without_another_question() {
    c.enter("@here lunch");
    assertThat(reaches(MANY).enter("n").enter("/retry").sent()).containsExactly("id-1");
  }

  @Test
  void the_advice_about_a_refused_message_goes_with_that_message() {
    c.enter("@here lunch");
    assertThat(reaches(MANY).enter("n").screen()).contains("/edit changes it");
    assertThat(c.enter("/drop").screen()).doesNotContain("/edit changes it");
  }

  @Test
  void the_question_waits_for_a_pause_and_keeps_the_next_draft() {
    c.enter("@here lunch").type("and th");
    assertThat(reaches(MANY).model.pane().mode()).isInstanceOf(Mode.Typing.class);
    c.pass(Duration.ofSeconds(2)).enter("y");
    assertThat(c.sent()).containsExactly("id-1");
    assertThat(c.model.pane().editor().text()).isEqualTo("and th");
  }

  @Test
  void a_slow_answer_is_awaited() {
    assertThat(c.enter("ask @staff").pass(Duration.ofSeconds(7)).sent()).isEmpty();
    assertThat(reaches(MANY).screen()).contains("Send? y/n");
  }

  @Test
  void without_an_answer_a_mention_waits_until_a_node_answers() {
    c.enter("@here flood").enter("second").pass(Duration.ofSeconds(10));
    c.answerLast(Request.Reach.class, new Outcome.Unavailable<>("no leader"));
    assertThat(c.screen()).contains("no leader").doesNotContain("y/n");
    assertThat(c.pass(Duration.ofSeconds(5)).sent()).isEmpty();
    reaches(Audience.NOBODY).answered("id-1", Examples.committed(9, false));
    assertThat(c.sent()).containsExactly("id-1", "id-2");
  }

  @Test
  void a_late_answer_still_leads_to_the_question() {
    c.enter("ask @staff").pass(Duration.ofSeconds(10)).pass(Duration.ofSeconds(10));
    assertThat(c.sent()).isEmpty();
    assertThat(reaches(MANY).screen()).contains("notifies 34 people in #general. Send? y/n");
  }

  @Test
  void a_refused_check_says_why_and_is_repeated_on_request() {
    c.enter("ask @staff")
        .answerLast(Request.Reach.class, new Outcome.Rejected<>("unknown-room", "no such room"));
    assertThat(c.screen()).contains("no such room");
    assertThat(c.enter("/retry").sent()).isEmpty();
    assertThat(reaches(MANY).screen()).contains("Send? y/n");
  }

  @Test
  void an_edit_is_checked_too() {
    c.happened(ChatEvent.Type.CHAT, "ann", "general", "lunch", "m1");
    c.press(Key.control('x')).type("e").enter(" @channel");
    assertThat(c.requests(Request.Reach.class).getLast().text()).isEqualTo("lunch @channel");
    assertThat(reaches(MANY).sent()).isEmpty();
    assertThat(c.enter("yes").sent()).hasSize(1);
  }

  @Test
  void guests_are_not_asked() {
    assertThat(TestClient.live(80, 24).enter("@here hi").sent()).hasSize(1);
  }
}
