package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.MessageCommand.MoveMarkers;
import dchat.chat.command.SessionRef;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReadMarkersTest {
  private static final Outcome DONE = new Outcome.Applied(new ChatResult.Accepted(9, false));
  private static final Outcome REFUSED =
      new Outcome.Applied(new ChatResult.Rejected(ChatResult.Reason.UNKNOWN_ROOM));

  private record Proposed(LogCommand command, CompletableFuture<Outcome> outcome) {}

  private final Queue<Proposed> proposed = new ArrayDeque<>();
  private final Queue<Runnable> pauses = new ArrayDeque<>();
  private final ReadMarkers markers =
      new ReadMarkers(
          command -> {
            var one = new Proposed(command, new CompletableFuture<>());
            proposed.add(one);
            return one.outcome();
          },
          pauses::add);

  @Test
  void a_marker_after_a_quiet_moment_is_proposed_at_once() {
    CompletionStage<Outcome> first = markers.move(read(1, "general", 5));
    assertThat(first).isNotDone();
    answer(read(1, "general", 5), DONE);
    assertThat(first).isCompletedWithValue(DONE);

    endPause();
    assertThat(pauses).as("nothing happens without markers").isEmpty();
    markers.move(read(1, "general", 6));
    answer(read(1, "general", 6), DONE);
  }

  @Test
  void two_markers_become_one_only_for_the_same_id_and_with_what_both_have_seen() {
    MoveMarker first = read(1, "general", 5);
    markers.move(first);
    answer(first, DONE);
    var stale = new MoveMarker(first.session(), first.conversation(), 9, 3, 9);

    markers.move(new MoveMarker(first.session(), first.conversation(), 6, 0, 6));
    markers.move(new MoveMarker(first.session(), first.conversation(), 8, 0, 8));
    markers.move(stale);
    endPause();

    answer(new MoveMarker(first.session(), first.conversation(), 8, 0, 6), DONE);
    answer(stale, DONE);
  }

  @Test
  void markers_of_many_people_share_an_entry() {
    markers.move(read(1, "general", 5));
    answer(read(1, "general", 5), DONE);

    List<CompletionStage<Outcome>> outcomes =
        LongStream.range(2, 200).mapToObj(id -> markers.move(read(id, "general", 5))).toList();
    assertThat(proposed).isEmpty();
    endPause();

    assertThat(proposed).hasSize(1);
    assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isNotDone());
    answer(
        together(LongStream.range(2, 200).mapToObj(id -> read(id, "general", 5)).toList()), DONE);
    assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isCompletedWithValue(DONE));
  }

  @Test
  void only_the_newest_marker_of_a_conversation_is_sent() {
    beginPause();
    List<CompletionStage<Outcome>> outcomes =
        List.of(
            markers.move(read(1, "general", 5)),
            markers.move(read(1, "general", 7)),
            markers.move(read(1, "general", 6)));
    endPause();

    answer(read(1, "general", 7), DONE);
    assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isCompletedWithValue(DONE));
  }

  @Test
  void each_entry_has_one_marker_of_a_person() {
    beginPause();
    markers.move(read(1, "general", 5));
    markers.move(read(1, "ops", 5));
    markers.move(read(2, "general", 5));
    markers.move(read(2, "ops", 5));
    endPause();

    answer(together(List.of(read(1, "general", 5), read(2, "general", 5))), DONE);
    answer(together(List.of(read(1, "ops", 5), read(2, "ops", 5))), DONE);
    assertThat(proposed).isEmpty();
  }

  @Test
  void an_entry_has_a_limited_number_of_markers() {
    beginPause();
    LongStream.rangeClosed(1, ReadMarkers.MOST_IN_ENTRY + 2)
        .forEach(id -> markers.move(read(id, "general", 5)));
    endPause();

    assertThat(proposed.stream().map(each -> ((MoveMarkers) each.command()).moves().size()))
        .containsExactly(ReadMarkers.MOST_IN_ENTRY, 2);
  }

  @Test
  void a_refused_marker_does_not_concern_the_others() {
    beginPause();
    CompletionStage<Outcome> good = markers.move(read(1, "general", 5));
    CompletionStage<Outcome> bad = markers.move(read(2, "gone", 5));
    endPause();

    answer(together(List.of(read(1, "general", 5), read(2, "gone", 5))), REFUSED);
    answer(read(1, "general", 5), DONE);
    answer(read(2, "gone", 5), REFUSED);
    assertThat(good).isCompletedWithValue(DONE);
    assertThat(bad).isCompletedWithValue(REFUSED);
  }

  @Test
  void an_unknown_outcome_is_reported_to_everyone() {
    beginPause();
    List<CompletionStage<Outcome>> outcomes = new ArrayList<>();
    outcomes.add(markers.move(read(1, "general", 5)));
    outcomes.add(markers.move(read(2, "general", 5)));
    endPause();

    var unknown = new Outcome.Unknown("no answer");
    answer(together(List.of(read(1, "general", 5), read(2, "general", 5))), unknown);
    assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isCompletedWithValue(unknown));
  }

  private void beginPause() {
    markers.move(read(99, "general", 1));
    answer(read(99, "general", 1), DONE);
  }

  private void endPause() {
    pauses.remove().run();
  }

  private void answer(LogCommand expected, Outcome outcome) {
    Proposed next = proposed.remove();
    assertThat(next.command()).isEqualTo(expected);
    next.outcome().complete(outcome);
  }

  private static MoveMarkers together(List<MoveMarker> moves) {
    return new MoveMarkers(moves);
  }

  private static MoveMarker read(long account, String room, long marker) {
    return new MoveMarker(
        new SessionRef(account, account + 1_000), new Conversation.InRoom(room), marker);
  }
}
