package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.command.AttentionCommand.SetReminder;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.event.PersonalEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The timers of several nodes share one log. The test decides what becomes of their proposals. */
class DueTimerTest {
  private static final long DUE = ChatFixture.T0 + 60_000;

  private ChatFixture chat;
  private People people;

  private final class Node {
    private final List<LogCommand> proposed = new ArrayList<>();
    private CompletableFuture<Boolean> outcome = new CompletableFuture<>();
    private boolean leads = true;
    private long clockErrorMillis;
    private final DueTimer timer =
        new DueTimer(
            () -> leads,
            chat.chat::lastAppliedIndex,
            chat.queries,
            () -> Instant.ofEpochMilli(people.now + clockErrorMillis),
            command -> {
              proposed.add(command);
              return outcome;
            });

    Node look() {
      timer.run();
      return this;
    }

    void commit() {
      proposed.forEach(people::accepted);
      lose();
    }

    void lose() {
      proposed.clear();
      outcome.complete(true);
      outcome = new CompletableFuture<>();
    }
  }

  @BeforeEach
  void setReminder(@TempDir Path folder) {
    chat = new ChatFixture(folder);
    people = new People(chat);
    people.join("ann");
    remind("m1", DUE);
  }

  @AfterEach
  void close() {
    chat.close();
  }

  private void remind(String id, long atMillis) {
    people.accepted(people.as("ann", ChatFixture.say(id, "general", id)));
    people.accepted(
        new SetReminder(people.session("ann"), new Conversation.InRoom("general"), id, atMillis));
  }

  private void assertReminded(String... ids) {
    assertThat(
            new ActivityHistory(chat.queries)
                .activity(people.account("ann"), Long.MAX_VALUE, 100, false)
                .items()
                .reversed())
        .map(item -> item.message().id())
        .containsExactly(ids);
    assertThat(chat.events)
        .filteredOn(PersonalEvent.Reminded.class::isInstance)
        .hasSize(ids.length);
  }

  @Test
  void only_the_leader_proposes_and_only_what_is_due() {
    var node = new Node();
    people.now = DUE - 1;
    assertThat(node.look().proposed).isEmpty();
    people.now = DUE;
    node.leads = false;
    assertThat(node.look().proposed).isEmpty();
    node.leads = true;
    assertThat(node.look().look().proposed).hasSize(1);
    node.commit();
    assertThat(node.look().proposed).isEmpty();
    assertReminded("m1");
  }

  @Test
  void the_next_leader_fires_what_the_last_one_could_not_commit() {
    people.now = DUE;
    new Node().look().lose();
    assertReminded();
    new Node().look().commit();
    assertReminded("m1");
  }

  @Test
  void a_reminder_that_two_leaders_propose_fires_once() {
    remind("later", DUE + 60_000);
    people.now = DUE;
    Node last = new Node().look();
    Node next = new Node().look();
    assertThat(List.of(last, next)).allMatch(node -> node.proposed.size() == 1);
    last.commit();
    next.commit();
    assertReminded("m1");
  }

  @Test
  void reminders_fire_once_and_in_order_after_the_cluster_was_down() {
    remind("earlier", DUE - 1_000);
    people.now += Duration.ofDays(3).toMillis();
    for (int starts = 0; starts < 2; starts++) {
      chat.reopen();
      new Node().look().commit();
      assertReminded("earlier", "m1");
    }
  }

  @Test
  void the_time_of_the_log_decides_and_not_the_clock_of_the_timer() {
    var node = new Node();
    node.clockErrorMillis = 120_000;
    assertThat(node.look().proposed).hasSize(1);
    node.commit();
    assertReminded();
  }
}
