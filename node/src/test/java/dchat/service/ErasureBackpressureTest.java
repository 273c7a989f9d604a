package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ErasureBackpressureTest {
  private final Map<String, PeerCalls> running = new HashMap<>();
  private final Set<String> backingUp = new HashSet<>();
  private List<String> members = List.of("leader", "follower", "dead");
  private final ErasureBackpressure leader = start("leader");

  @Test
  void any_member_can_pause_erasure_and_a_dead_one_delays_nothing() {
    start("follower");
    for (String member : running.keySet()) {
      backingUp.add(member);
      assertThat(leader.isOn()).isCompletedWithValue(true);
      backingUp.clear();
      assertThat(leader.isOn()).isCompletedWithValue(false);
    }
  }

  @Test
  void the_pause_ends_when_its_member_is_removed() {
    start("follower");
    backingUp.add("follower");
    assertThat(leader.isOn()).isCompletedWithValue(true);
    members = List.of("leader");
    assertThat(leader.isOn()).isCompletedWithValue(false);
  }

  private ErasureBackpressure start(String name) {
    var calls =
        new PeerCalls(
            "test",
            () -> status(name),
            (to, text) ->
                Optional.ofNullable(running.get(to)).ifPresent(peer -> peer.receive(text)));
    running.put(name, calls);
    return new ErasureBackpressure(calls, () -> backingUp.contains(name), Runnable::run);
  }

  private RaftStatus status(String name) {
    var all = new Membership(members.stream().map(id -> Member.voter(new NodeId(id), id)).toList());
    return new RaftStatus(
        new NodeId(name),
        RaftStatus.Role.FOLLOWER,
        1,
        Optional.empty(),
        0,
        0,
        0,
        0,
        all,
        true,
        false,
        Optional.empty());
  }
}
