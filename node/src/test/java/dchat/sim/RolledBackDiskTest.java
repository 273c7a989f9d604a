package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.raft.PeerMessage;
import dchat.raft.RaftActor;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After a disk was rolled back, no snapshot overwrites the last copy of an acknowledged write. */
@Tag("simulation")
@Tag("gate")
class RolledBackDiskTest {
  private static final String SHORT_LOG =
      "compaction { after-bytes = 500, keep-entries = 2, keep-for-peers-bytes = 500 }";
  private static final int ENOUGH_TO_COMPACT = 40;

  private final SimulatedSystem world = SimulatedSystem.start();
  private final Sites sites =
      new Sites(
          world,
          1,
          Line.of(1, 1000),
          ConfigFactory.parseString(SHORT_LOG)
              .withFallback(ConfigFactory.load().getConfig("dchat.raft")));
  private final SimulatedNode holder = sites.cluster().nodes().get(0);
  private final SimulatedNode rolledBack = sites.cluster().nodes().get(1);
  private final SimulatedNode absent = sites.cluster().nodes().get(2);
  private final List<String> acknowledged = new ArrayList<>();

  @BeforeEach
  void start() {
    sites.settle();
    sites.runFor(Duration.ofSeconds(3));
    restartUnder(holder, rolledBack, absent);
    write(holder, 3);
  }

  @AfterEach
  void close() {
    sites.close();
    world.close();
  }

  /** With one election on each side, both histories have a leader in the same term. */
  @ParameterizedTest
  @CsvSource({"0,1", "0,3", "1,1", "1,3", "2,4"})
  void the_only_node_with_a_write_puts_it_aside(int electionsBefore, int electionsAfter) {
    writeAndRollBack(electionsBefore, 1);
    for (int i = 0; i < electionsAfter; i++) {
      restartUnder(absent, rolledBack);
      write(absent, ENOUGH_TO_COMPACT);
    }
    restartUnder(absent, rolledBack);

    holder.start();

    onlyTheHolderPutsItsDataAside();
  }

  @Test
  void a_majority_keeps_its_data_if_the_node_with_the_other_history_is_elected() {
    writeAndRollBack(3, ENOUGH_TO_COMPACT);
    restartUnder(absent, rolledBack);
    write(absent, 1);

    restartUnder(holder, absent, rolledBack);

    onlyTheHolderPutsItsDataAside();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 110})
  void a_node_that_was_only_away_keeps_its_data(int elections) {
    absent.crash(false);
    for (int i = 0; i < elections; i++) {
      restartUnder(holder, rolledBack);
    }
    write(holder, ENOUGH_TO_COMPACT);

    absent.start();
    sites.settle();

    assertThat(sites.snapshotChunks()).isPositive();
    assertThat(absent.aside()).isEmpty();
  }

  private void onlyTheHolderPutsItsDataAside() {
    sites.runFor(Duration.ofMinutes(1));

    assertThat(sites.snapshotChunks()).isPositive();
    assertThat(
            Stream.concat(holder.aside().stream(), Stream.of(absent.state()))
                .flatMap(state -> state.effects().values().stream()))
        .containsAll(acknowledged);
    assertThat(List.of(absent, rolledBack)).allMatch(node -> node.aside().isEmpty());
    assertThat(sites.cluster().nodes())
        .extracting(node -> node.status().orElseThrow().progress())
        .containsOnly(RaftStatus.Progress.UP_TO_DATE);
  }

  /** Leaves all nodes stopped, and the holder with writes that no other disk has. */
  private void writeAndRollBack(int elections, int writes) {
    absent.crash(false);
    SimulatedNode.Copy earlier = rolledBack.copy();
    for (int i = 0; i < elections; i++) {
      restartUnder(holder, rolledBack);
    }
    write(holder, writes);
    holder.crash(false);
    sites.cluster().setBack(rolledBack, earlier);
  }

  private void restartUnder(SimulatedNode leader, SimulatedNode... followers) {
    sites.cluster().nodes().stream().filter(SimulatedNode::isUp).forEach(node -> node.crash(false));
    sites.setWire(message -> withoutRivalsOf(leader.id(), message));
    leader.start();
    Stream.of(followers).forEach(SimulatedNode::start);
    sites.await(leader.id() + " leads", leader::isLeader);
    sites.setWire(message -> message);
    sites.runFor(Duration.ofMillis(200));
  }

  private static PeerMessage withoutRivalsOf(NodeId leader, PeerMessage message) {
    return message instanceof PeerMessage.PreVoteRequest && !message.from().equals(leader)
        ? new PeerMessage.ReadIndexRequest(message.header(), 0)
        : message;
  }

  private void write(SimulatedNode leader, int count) {
    for (int i = 0; i < count; i++) {
      List<Optional<RaftActor.ProposeReply>> replies = new ArrayList<>();
      sites.propose(leader, 10, replies::add);
      sites.runFor(Duration.ofMillis(50));
      var committed = (RaftActor.Committed) replies.getFirst().orElseThrow();
      acknowledged.add(leader.state().effects().get(committed.index()));
    }
  }
}
