package dchat.service;

import static dchat.chat.People.ADMINISTRATOR;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.ChatView;
import dchat.chat.People;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.AlarmChange;
import dchat.chat.command.WebhookCommand.SetHookAlarm;
import dchat.chat.command.WebhookCommand.SignOfLife;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SilenceTimerTest {
  @Test
  void a_leader_that_stalls_again_and_again_still_reports_a_silence_once(@TempDir Path folder) {
    try (var node = new ChatFixture(folder)) {
      var people = new People(node);
      people.accepted(new AddHook(ADMINISTRATOR, "h", "nightly", "general", "token"));
      people.accepted(expect(60));
      var timer =
          new SilenceTimer(
              () -> SilenceTimer.Leader.SELF,
              () -> node.chat.view(),
              () -> Instant.ofEpochMilli(people.now),
              command -> CompletableFuture.completedFuture(people.apply(command)));

      for (int second = 0; second < 1_800; second++) {
        people.now += second % 120 == 0 ? 10_000 : 1_000;
        timer.run();
        if (second == 1_000) {
          people.accepted(expect(90));
        }
      }

      assertThat(node.chatEvents).filteredOn(event -> event.user().equals("dchat")).hasSize(1);
    }
  }

  @Test
  void a_leader_that_has_yet_to_apply_a_jump_of_the_clocks_gives_grace(@TempDir Path folder) {
    try (var node = new ChatFixture(folder)) {
      var people = new People(node);
      people.accepted(new AddHook(ADMINISTRATOR, "h", "nightly", "general", "token"));
      people.accepted(expect(60));
      ChatView outdated = node.chat.view();
      people.now -= 3_600_000;
      people.accepted(new SignOfLife("token"));
      people.now += 120_000;

      new SilenceTimer(
              () -> SilenceTimer.Leader.SELF,
              () -> outdated,
              () -> Instant.ofEpochMilli(people.now),
              command -> CompletableFuture.completedFuture(people.apply(command)))
          .run();

      assertThat(node.chatEvents).filteredOn(event -> event.user().equals("dchat")).isEmpty();
    }
  }

  private static SetHookAlarm expect(long seconds) {
    return new SetHookAlarm(
        ADMINISTRATOR, "nightly", new AlarmChange(Optional.empty(), Optional.of(seconds)));
  }
}
