package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatView;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.FileCommand.ChecksumFiles;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.Policy;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.VerificationCommand.Verify;
import dchat.chat.moderation.Moderation;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HousekeepingTest implements Housekeeping.Log {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int PREVIOUS = LogCommand.LATEST_FORMAT - 1;
  private static final ChatView CHAT =
      new ChatView(1, 1, Map.of(), new Moderation(Optional.of(Policy.DEFAULT), Map.of(), Map.of()));

  private final List<LogCommand> committed = new ArrayList<>();
  private RaftStatus.Role role = RaftStatus.Role.LEADER;
  private long term = 1;
  private long nanos;
  private int formatOfOldestNode = LogCommand.LATEST_FORMAT;
  private int formatInUse = LogCommand.LATEST_FORMAT;
  private int stepsLeft;
  private boolean backpressure;
  private Duration step = Duration.ZERO;
  private final Housekeeping housekeeping =
      new Housekeeping(this, () -> CHAT, () -> formatInUse, Policy.DEFAULT, () -> nanos);

  @Override
  public RaftStatus status() {
    var nobody = new Membership(List.of());
    return new RaftStatus(
        new NodeId("node0"),
        role,
        term,
        Optional.empty(),
        0,
        0,
        0,
        0,
        nobody,
        true,
        false,
        Optional.empty());
  }

  @Override
  public CompletionStage<Outcome> submit(LogCommand command) {
    if (LogCommand.formatOf(command.encoded()) > formatOfOldestNode) {
      return CompletableFuture.completedFuture(new Outcome.UpgradeUnderWay("waiting for node2"));
    }
    committed.add(command);
    nanos += step.toNanos();
    formatInUse = Math.max(formatInUse, LogCommand.formatOf(command.encoded()));
    return CompletableFuture.completedFuture(
        new Outcome.Applied(new Accepted(1, stepsLeft-- <= 0)));
  }

  @Override
  public CompletionStage<Boolean> hasBackpressure() {
    return CompletableFuture.completedFuture(backpressure);
  }

  private boolean lookAfter(Duration pause) {
    nanos += pause.toNanos();
    return housekeeping.look().toCompletableFuture().join();
  }

  @Test
  void clean_ups_carry_only_time_that_no_other_leader_can_have_counted() {
    lookAfter(MINUTE);
    lookAfter(MINUTE.plusSeconds(1));
    role = RaftStatus.Role.FOLLOWER;
    lookAfter(MINUTE);
    role = RaftStatus.Role.LEADER;
    term = 3;
    lookAfter(MINUTE);
    lookAfter(MINUTE);
    lookAfter(Duration.ofDays(400));

    assertThat(committed)
        .map(command -> ((CleanUp) command).passedMillis())
        .containsExactly(0L, 61_000L, 0L, 60_000L, Stopwatch.MAX_LAP.toMillis());
  }

  @ParameterizedTest
  @ValueSource(ints = {PREVIOUS, PREVIOUS - 1})
  void erasure_goes_on_under_the_rules_in_use_until_the_last_node_is_upgraded(int format) {
    formatInUse = format;
    formatOfOldestNode = format;
    lookAfter(MINUTE);
    lookAfter(MINUTE);

    assertThat(committed).containsExactly(new CleanUp(format), new CleanUp(format, 60_000));
  }

  @Test
  void the_previous_release_gets_a_first_policy_with_its_rules() {
    formatOfOldestNode = PREVIOUS;
    var empty = new ChatView(1, 1, Map.of(), new Moderation(Optional.empty(), Map.of(), Map.of()));

    new Housekeeping(this, () -> empty, () -> 0, Policy.DEFAULT, () -> nanos).look();

    assertThat(committed).containsExactly(new FoundPolicy(Policy.DEFAULT.stored(), PREVIOUS));
  }

  @Test
  void the_latest_rules_apply_as_soon_as_the_last_node_is_upgraded() {
    formatInUse = PREVIOUS;
    formatOfOldestNode = PREVIOUS;
    lookAfter(Duration.ZERO);
    assertThat(lookAfter(Duration.ZERO)).isTrue();
    assertThat(committed).containsExactly(new ChecksumFiles());

    formatOfOldestNode = LogCommand.LATEST_FORMAT;
    lookAfter(Duration.ZERO);
    lookAfter(Duration.ZERO);
    assertThat(committed).containsExactly(new ChecksumFiles(), new CleanUp());
  }

  @Test
  void checksums_are_added_as_soon_as_the_last_node_is_upgraded_until_none_is_missing() {
    formatOfOldestNode = 7;
    assertThat(lookAfter(Duration.ZERO)).isTrue();
    assertThat(committed).isEmpty();

    formatOfOldestNode = 8;
    stepsLeft = 2;
    assertThat(lookAfter(Duration.ZERO)).isFalse();
    assertThat(lookAfter(Duration.ZERO)).isFalse();
    assertThat(lookAfter(Duration.ZERO)).isTrue();
    assertThat(lookAfter(Duration.ZERO)).isTrue();
    assertThat(committed)
        .containsExactly(
            new ChecksumFiles(), new ChecksumFiles(), new ChecksumFiles(), new Verify(false));
  }

  @Test
  void erasure_rests_half_as_long_as_its_last_step_took() {
    stepsLeft = 2;
    step = Duration.ofMillis(7);
    assertThat(housekeeping.pause(lookAfter(MINUTE))).isEqualTo(step.dividedBy(2));
    step = Duration.ofSeconds(3);
    assertThat(housekeeping.pause(lookAfter(Duration.ZERO))).hasMillis(200);
    assertThat(housekeeping.pause(lookAfter(Duration.ZERO))).hasSeconds(2);
  }

  @Test
  void backpressure_slows_erasure_to_a_step_a_minute_and_loses_no_time() {
    stepsLeft = 100;
    backpressure = true;
    lookAfter(MINUTE);
    for (int i = 0; i < 7; i++) {
      lookAfter(Duration.ofSeconds(10));
    }
    backpressure = false;
    lookAfter(Duration.ZERO);

    assertThat(committed)
        .map(command -> ((CleanUp) command).passedMillis())
        .containsExactly(0L, 60_000L, 10_000L);
  }

  @Test
  void short_steps_lose_no_time() {
    stepsLeft = 100;
    lookAfter(MINUTE);
    lookAfter(Duration.ofNanos(1_500_000));
    lookAfter(Duration.ofNanos(1_500_000));
    assertThat(committed)
        .map(command -> ((CleanUp) command).passedMillis())
        .containsExactly(0L, 1L, 2L);
  }
}
