package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.file.PartKey;
import dchat.chat.file.StoredPart;
import dchat.node.PartExchange.Message;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes fetch parts of files from each other. Messages are delivered in the sender's thread. */
@Tag("gate")
class PartExchangeTest {
  private static final byte[] RIGHT = {1, 2, 3};
  private static final byte[] WRONG = {1, 2, 4};
  private static final StoredPart DAMAGED =
      new StoredPart(new PartKey(7, 0), OptionalLong.of(StoredPart.checksumOf(RIGHT)), WRONG);

  private final Map<String, BehaviorTestKit<Message>> running = new HashMap<>();

  private PartExchange start(
      String id, String cluster, String history, byte[] copy, String... members) {
    var membership =
        new Membership(
            Stream.of(members).map(member -> Member.voter(new NodeId(member), member)).toList());
    var status =
        new RaftStatus(
            new NodeId(id),
            RaftStatus.Role.FOLLOWER,
            1,
            Optional.empty(),
            0,
            0,
            0,
            0,
            membership,
            true,
            false,
            Optional.empty());
    var exchange = new PartExchange(cluster, () -> status, this::deliver, Duration.ofMillis(50));
    running.put(
        id,
        BehaviorTestKit.create(
            exchange.serve(() -> Optional.of(history), key -> Optional.of(copy))));
    return exchange;
  }

  private void deliver(String address, Message message) {
    Optional.ofNullable(running.get(address)).ifPresent(actor -> actor.run(message));
  }

  @Test
  void a_node_takes_the_copy_that_matches_although_other_peers_are_wrong_or_stopped() {
    String[] members = {"a", "b", "c", "d"};
    PartExchange asker = start("a", "test", "h1", WRONG, members);
    start("c", "test", "h1", WRONG, members);
    assertThat(asker.recover(DAMAGED)).isEmpty();

    start("d", "test", "h1", RIGHT, members);
    assertThat(asker.recover(DAMAGED)).contains(RIGHT);
  }

  @Test
  void only_members_of_the_same_cluster_and_history_get_a_copy() {
    PartExchange asker = start("a", "test", "h1", WRONG, "a", "b");

    start("b", "other", "h1", RIGHT, "a", "b");
    assertThat(asker.recover(DAMAGED)).isEmpty();
    start("b", "test", "h2", RIGHT, "a", "b");
    assertThat(asker.recover(DAMAGED)).isEmpty();
    start("b", "test", "h1", RIGHT, "b");
    assertThat(asker.recover(DAMAGED)).isEmpty();
    start("b", "test", "h1", RIGHT, "a", "b");
    assertThat(asker.recover(DAMAGED)).contains(RIGHT);
  }
}
