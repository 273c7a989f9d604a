package dchat.client.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.virtual.VirtualNode.State;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the terminal chat sends its messages if node0 has its stream and node1 leads. */
@Tag("gate")
@Isolated("a thread that waits for another test's lock would let the clock run ahead")
class RedirectsTest {
  @TempDir private Path folder;
  private VirtualCluster cluster = new VirtualCluster(0);

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void it_follows_a_redirect_once_and_then_writes_to_the_leader() {
    open();
    say("one");
    cluster.time.pass(120_000);
    cluster.connections.clear();
    say("two");

    assertThat(cluster.posts).containsExactly("node0 redirects", "node1 stores", "node1 stores");
    assertThat(cluster.connections).as("the connection stays open").isEmpty();
    assertThat(cluster.client.status()).isEqualTo("node0>node1* LIVE");
  }

  @Test
  void it_waits_out_a_redirect_without_location() {
    open();
    cluster.lead(Optional.empty());
    cluster.time.after(500, () -> cluster.lead(Optional.of(node(2))));
    say("one");

    assertThat(cluster.posts)
        .startsWith("node0 has no leader")
        .endsWith("node0 redirects", "node2 stores")
        .noneMatch(post -> post.endsWith("forwards"));
  }

  @Test
  void in_a_crowd_it_asks_for_forwarding() {
    cluster.spreadMillis = 2_000;
    open();
    say("one");

    assertThat(cluster.posts).containsExactly("node0 forwards");
    assertThat(cluster.client.status()).isEqualTo("node0>node1* via node0 LIVE");
  }

  @ParameterizedTest
  @CsvSource({"DEAD, 100", "FROZEN, 800"})
  void it_asks_for_forwarding_if_it_cannot_reach_the_leader(State ownUrls, long toStore) {
    cluster.hasPrivateUrls = true;
    cluster.nowhere.state = ownUrls;
    open();
    assertThat(say("one")).isLessThan(toStore);
    cluster.time.pass(60_000);
    assertThat(say("two")).isLessThan(50);

    assertThat(cluster.posts)
        .containsExactly("node0 redirects", "node0 forwards", "node0 forwards");
    assertThat(cluster.client.status()).isEqualTo("node0>node1* via node0 LIVE");
  }

  @Test
  void the_next_leader_gets_messages_directly_again() {
    open();
    node(1).become(State.DRAINING);
    node(1).life++;
    say("one");
    assertThat(cluster.posts).endsWith("node0 forwards");
    cluster.lead(Optional.of(node(2)));
    cluster.time.pass(100);
    assertThat(cluster.client.status()).isEqualTo("node0>node2* LIVE");
    say("two");

    assertThat(cluster.posts).endsWith("node0 redirects", "node2 stores");
  }

  @Test
  void a_leader_that_was_only_slow_gets_messages_directly_again() {
    open();
    say("one");
    node(1).delayMillis = 2_000;
    say("two");
    assertThat(cluster.posts).endsWith("node0 forwards");
    node(1).delayMillis = 10;
    cluster.time.pass(2_000);
    cluster.posts.clear();
    say("three");

    assertThat(cluster.posts).containsExactly("node1 stores");
  }

  @ParameterizedTest
  @CsvSource({"true, 500", "false, 500", "true, 2000", "false, 2000", "true, 6000"})
  void a_frozen_leader_holds_a_redirected_message_no_longer_than_a_forwarded_one(
      boolean knowsIt, long election) {
    long forwarded = 0;
    long redirected = 0;
    for (int seed = 0; seed < 10; seed++) {
      forwarded = Math.max(forwarded, millisAtFrozenLeader(seed, true, knowsIt, election));
      redirected = Math.max(redirected, millisAtFrozenLeader(seed, false, knowsIt, election));
    }
    assertThat(redirected).isBetween(election, forwarded);
  }

  private long millisAtFrozenLeader(int seed, boolean forwards, boolean knowsIt, long election) {
    cluster.close();
    cluster = new VirtualCluster(seed);
    cluster.forwards = forwards;
    cluster.electionMillis = election;
    open();
    if (knowsIt) {
      say("one");
    }
    node(1).become(State.FROZEN);
    return say("two");
  }

  @Test
  void a_refused_copy_ends_the_wait_for_a_leader_that_is_out_of_reach() {
    cluster.hasPrivateUrls = true;
    cluster.nowhere.state = State.FROZEN;
    open();
    cluster.client.type(VirtualCluster.TOO_SOON + "\n");
    cluster.time.pass(1_000);

    assertThat(cluster.requests).filteredOn(load -> load.target().equals("node0 /chat")).hasSize(3);
  }

  @Test
  void a_request_that_hangs_at_the_old_leader_holds_up_no_typing_notice() {
    open();
    say("one");
    node(1).become(State.FROZEN);
    say("two");
    cluster.time.pass(4_000);
    cluster.requests.clear();
    cluster.client.type("three");
    cluster.time.pass(1_000);

    assertThat(cluster.requests).anyMatch(load -> load.target().endsWith("/typing"));
  }

  private void open() {
    cluster.leader = Optional.of(node(1));
    cluster.start(() -> cluster.client.chat(URI.create("http://node0.test"), folder));
    cluster.time.pass(30_000);
  }

  /** Returns the time until the message is stored. */
  private long say(String text) {
    cluster.client.type(text + "\n");
    long millis = cluster.millisUntil(() -> cluster.stored.contains(text));
    cluster.time.pass(50);
    return millis;
  }

  private VirtualNode node(int number) {
    return cluster.nodes.get(number);
  }
}
