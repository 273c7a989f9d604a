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
        new StreamEvent.Erased(Optional.empty()));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void the_message_and_its_reminder_leave_the_screen_and_the_draft_stays(StreamEvent loss) {
    c.stream(new StreamEvent.Reminded(8, 5))
        .answerLast(Request.Message.class, new Outcome.Done<>(SECRET))
        .type("my answer");
    assertThat(c.screen()).contains("reminder: bob in #ops: the secret");
    assertThat(c.stream(loss).screen()).contains("my answer").doesNotContain("secret");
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
