package dchat.client.tui.model;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.rooms.UnreadSet;
import dchat.client.api.threads.UnreadThread;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreadThreadsTest {
  @Test
  void a_thread_stays_unread_if_the_report_has_a_newer_name_for_its_room() {
    UnreadSet replies = UnreadSet.EMPTY.withMessage(7);
    var thread = new UnreadThread(5, "m5", ConversationId.room("renamed"), replies);
    var report = new UnreadThreads(true, List.of(thread), 0, 9, true);
    assertThat(report.in(Place.of(ConversationId.room("ops"), "m5"))).contains(replies);
  }

  @Test
  void a_thread_can_be_read_under_the_former_name_of_its_room() {
    var thread = new UnreadThread(5, "m5", ConversationId.room("renamed"), UnreadSet.EMPTY);
    var report = new UnreadThreads(true, List.of(thread), 0, 9, true);
    assertThat(report.without(Place.of(ConversationId.room("ops"), "m6")).all()).hasSize(1);
    assertThat(report.without(Place.of(ConversationId.room("ops"), "m5")).all()).isEmpty();
  }
}
