package dchat.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatView;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterEventsTest {
  private static final Member NODE = Member.voter(new NodeId("node0"), "127.0.0.1:9100");
  private static final RaftStatus STATUS =
      new RaftStatus(
          NODE.id(),
          RaftStatus.Role.LEADER,
          1,
          Optional.of(NODE),
          0,
          0,
          0,
          0,
          Membership.of(NODE),
          true,
          false,
          Optional.empty());

  private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
  private final List<String> lastFrames = new CopyOnWriteArrayList<>();
  private final ClusterEvents events =
      new ClusterEvents(
          kit.system(),
          () -> STATUS,
          () -> false,
          () -> new ChatView(0, 0, Map.of(), null),
          () -> false,
          List::of,
          new ReconnectSpread(true, 1),
          Duration.ofHours(1));

  private final class Reader implements ClusterEvents.Listener {
    private volatile ByteString last = events.frame();

    @Override
    public void onClusterEvent(ByteString frame) {
      last = frame;
    }

    @Override
    public void onHandOver(ByteString frame) {
      last = frame;
      onClose();
    }

    @Override
    public void onClose() {
      lastFrames.add(last.utf8String());
      events.remove(this);
    }
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 180})
  void readers_keep_their_spread_if_a_hand_over_is_too_quick_or_cut_short(int seconds) {
    for (int i = 0; i < 300; i++) {
      events.add(new Reader());
    }
    ManualTime time = ManualTime.get(kit.system());
    time.timePasses(Duration.ofSeconds(1));
    events.closeGradually(Duration.ofSeconds(seconds));
    time.timePasses(Duration.ofMillis(500));
    events.close();
    assertThat(lastFrames).hasSize(300).allMatch(frame -> frame.contains("reconnectSpread"));
  }

  @Test
  void a_hand_over_ends_streams_evenly_and_lets_each_reconnect_at_once() {
    for (int i = 0; i < 300; i++) {
      events.add(new Reader());
    }
    assertThat(events.frame().utf8String()).contains("reconnectSpreadMillis");
    var handedOver = events.closeGradually(Duration.ofMinutes(3));
    for (int left : List.of(200, 100, 0)) {
      assertThat(handedOver).isNotDone();
      ManualTime.get(kit.system()).timePasses(Duration.ofMinutes(1));
      assertThat(events.listening()).isEqualTo(left);
    }
    assertThat(handedOver).isDone();
    assertThat(lastFrames).hasSize(300).noneMatch(frame -> frame.contains("reconnectSpread"));
  }
}
