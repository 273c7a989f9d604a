package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.model.Entry;
import dchat.client.tui.model.Loaded;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Source;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The terminal drops what a node would now refuse it. */
class ForgettingTest {
  private static final ConversationId OPS = ConversationId.room("ops");
  private static final ChatEvent SECRET = event(5, ChatEvent.Type.CHAT, "the secret", "m");
  private static final StreamEvent ANY_ERASED = new StreamEvent.Erased(Optional.empty());

  private final TestClient c =
      TestClient.live(160, 24)
          .signedIn(new Session("ann", "token"))
          .connect("ops")
          .enter("/join ops")
          .stream(new StreamEvent.Happened(SECRET));

  private static ChatEvent event(long index, ChatEvent.Type type, String text, String id) {
    return new ChatEvent(index, type, "bob", text, OPS, id, TestClient.START);
  }

  static Stream<StreamEvent> losses() {
    return Stream.of(
        new StreamEvent.Happened(event(9, ChatEvent.Type.ROOM_DELETE, "", "room 9")),
        new StreamEvent.Happened(event(9, ChatEvent.Type.MESSAGE_DELETE, "", "m")),
        new StreamEvent.Erased(Optional.of(Set.of(5L))),
        ANY_ERASED,
        new StreamEvent.Snapshot(9, List.of(), List.of()));
  }

  private TestClient lose(StreamEvent loss) {
    c.stream(loss);
    return c.requests(Request.Quoted.class).isEmpty()
        ? c
        : c.answerLast(Request.Quoted.class, new Outcome.Rejected<>("unknown-message", "gone"));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void forwarding_ends_with_its_message(StreamEvent loss) {
    assertThat(c.enter("/forward look").model.pane().mode()).isInstanceOf(Mode.Choosing.class);
    assertThat(lose(loss).screen()).contains("no longer available").doesNotContain("secret");
  }

  @Test
  void the_erasure_of_somebody_else_leaves_reminders_and_forwarding_alone() {
    c.stream(new StreamEvent.Reminded(8, 5))
        .answerLast(Request.Message.class, new Outcome.Done<>(SECRET));
    Mode forwarding = c.enter("/forward look").model.pane().mode();
    assertThat(c.stream(ANY_ERASED).model.pane().mode()).isEqualTo(forwarding);
    c.answerLast(Request.Quoted.class, new Outcome.Done<>(SECRET));
    assertThat(c.model.pane().mode()).isEqualTo(forwarding);
    assertThat(c.texts("ops")).anyMatch(text -> text.startsWith("reminder:"));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void the_message_and_its_reminder_leave_the_screen_and_the_draft_stays(StreamEvent loss) {
    c.stream(new StreamEvent.Reminded(8, 5))
        .answerLast(Request.Message.class, new Outcome.Done<>(SECRET))
        .type("my answer");
    assertThat(c.screen()).contains("reminder: bob in #ops: the secret");
    assertThat(lose(loss).screen()).contains("my answer").doesNotContain("secret");
  }

  @ParameterizedTest
  @MethodSource("losses")
  void open_search_results_are_read_again(StreamEvent loss) {
    Loaded found = Loaded.of(Stream.of(new Entry.Found(SECRET, Optional.empty())));
    c.model = Lists.show(c.model, Mode.Choosing.of(new Source.Search("the", false), found));
    assertThat(c.screen()).contains("the secret");
    assertThat(c.stream(loss).screen()).doesNotContain("secret");
    assertThat(c.requests()).contains(new Request.Search("the", Optional.empty()));
  }

  @Test
  void the_expiry_of_other_messages_changes_nothing() {
    c.stream(new StreamEvent.Erased(Optional.of(Set.of(4L))));
    assertThat(c.screen()).contains("the secret");
  }
}
