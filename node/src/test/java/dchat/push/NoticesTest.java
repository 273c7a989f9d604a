package dchat.push;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.push.Notices.Notice;
import dchat.push.Notices.Place;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How many notifications somebody gets, and when. */
class NoticesTest {
  private static final String SERVICE = "example.org:443";
  private static final Place PHONE = new Place(SERVICE, 7, "@bob", 0);
  private static final long PAUSE = Notices.PAUSE.toMillis();

  private final Notices notices = new Notices();

  private static Notice notice(Place place, long index, long due) {
    return new Notice(place, 3, index, List.of(), index, due, due, 0);
  }

  @Test
  void three_thousand_messages_are_one_notification_of_the_last() {
    for (long index = 1; index <= 3_000; index++) {
      notices.add(notice(PHONE, index, 100));
    }
    notices.add(notice(new Place(SERVICE, 7, "#ops", 0), 3_001, 100));
    List<Notice> due = notices.take(100, 8);
    assertThat(due).extracting(Notice::last).containsExactly(3_000L, 3_001L);
    assertThat(notices.sentUpTo(4_000)).isZero();
    due.forEach(notice -> notices.finished(notice, 100));
    assertThat(notices.sentUpTo(4_000)).isEqualTo(4_000);
  }

  @Test
  void an_earlier_message_is_shown_if_the_last_one_is_gone() {
    for (long index = 1; index <= 9; index++) {
      notices.add(notice(PHONE, index, 100));
    }
    assertThat(notices.take(100, 8).getFirst().messages()).containsExactly(9L, 8L, 7L, 6L, 5L, 4L);
  }

  @Test
  void a_conversation_rests_after_a_notification() {
    notices.add(notice(PHONE, 1, 100));
    Notice first = notices.take(100, 8).getFirst();
    notices.add(notice(PHONE, 2, 100));
    assertThat(notices.take(100, 8)).as("while the first is being sent").isEmpty();
    notices.finished(first, 100);
    notices.add(notice(PHONE, 3, 101));
    assertThat(notices.take(99 + PAUSE, 8)).isEmpty();
    assertThat(notices.take(100 + PAUSE, 8)).extracting(Notice::last).containsExactly(3L);
  }

  @Test
  void a_failed_notification_is_sent_again_with_newer_messages() {
    notices.add(notice(PHONE, 1, 100));
    Notice first = notices.take(100, 8).getFirst();
    notices.add(notice(PHONE, 2, 101));
    notices.failed(first, 5_000);
    assertThat(notices.take(4_999, 8)).isEmpty();
    assertThat(notices.take(5_000, 8))
        .containsExactly(new Notice(PHONE, 3, 1, List.of(1L), 2, 101, 5_000, 1));
  }

  @Test
  void few_are_sent_at_once_and_the_oldest_first() {
    for (long session = 1; session <= 5; session++) {
      notices.add(notice(new Place(SERVICE, session, "@bob", 0), 10 - session, 100));
    }
    List<Notice> first = notices.take(100, 2);
    assertThat(first).extracting(Notice::first).containsExactly(5L, 6L);
    assertThat(notices.take(100, 2)).isEmpty();
    notices.finished(first.getFirst(), 100);
    assertThat(notices.take(100, 2)).extracting(Notice::first).containsExactly(7L);
  }

  @Test
  void a_failing_service_takes_neither_the_connections_nor_the_room_of_others() {
    for (long session = 1; session <= Notices.MAX + 2; session++) {
      notices.add(notice(new Place("hanging", session, "@bob", 0), session, 100));
    }
    assertThat(notices.take(100, 2)).hasSize(2);
    assertThat(notices.areTooMany()).isTrue();

    notices.setFailing("hanging", true);
    assertThat(notices.areTooMany()).isFalse();
    assertThat(notices.add(notice(new Place("hanging", 1, "#ops", 0), 20_000, 101))).isFalse();
    assertThat(notices.add(notice(PHONE, 20_000, 101))).isTrue();
    assertThat(notices.take(101, 2)).extracting(Notice::place).containsExactly(PHONE);
  }
}
