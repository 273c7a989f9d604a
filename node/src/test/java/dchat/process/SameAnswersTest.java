package dchat.process;

import static dchat.process.RandomRequests.GUEST;
import static dchat.process.RandomRequests.MODERATOR;
import static dchat.process.RandomRequests.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.compat.OldJar;
import dchat.process.RandomRequests.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends random histories of requests to version 0.3.0 and to this version. Every reader must get
 * the same answers from both, and from this version after it has migrated the old node's data.
 */
@Tag("processes")
@Timeout(1800)
@Tag("extended")
@Tag("upgrades")
class SameAnswersTest {
  private static final int USUAL_HISTORIES = 15;
  private static final long FIRST_SEED = Long.getLong("dchat.histories.first", 1);
  private static final long END_SEED =
      FIRST_SEED + Long.getLong("dchat.histories", USUAL_HISTORIES);

  /** Lists of rooms grow with each history, so new nodes take over after this many. */
  private static final int HISTORIES_PER_CLUSTER = 100;

  private static final int REQUESTS = 45;

  /** Every fifth history continues after the migration. */
  private static final int CONTINUED = 5;

  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          2,
          ApiClient.ADMIN_TOKEN_SETTING,
          "dchat.http.events.ring-events=" + ComparedNodes.EVENTS_IN_MEMORY,
          "dchat.http.events.gather-for=0s",
          "dchat.accounts.argon2id.memory-kib=8",
          "dchat.accounts.limits.logins-per-address.at-once=10000",
          "dchat.accounts.limits.registrations.at-once=10000",
          "dchat.accounts.limits.lookups.at-once=10000");

  @BeforeAll
  static void needsAnOlderVersion() {
    OldJar.assumePresent(SameAnswersTest.class);
  }

  static LongStream firstSeeds() {
    return LongStream.iterate(FIRST_SEED, seed -> seed < END_SEED, s -> s + HISTORIES_PER_CLUSTER);
  }

  @ParameterizedTest
  @MethodSource("firstSeeds")
  void every_reader_gets_the_answers_of_the_old_version(long firstSeed) {
    NodeProcess oldNode = cluster.node(0);
    oldNode.useJar(OldJar.PATH);
    startAlone(oldNode, cluster.node(1));
    var old = new ObservedNode(cluster.http(), oldNode);
    var fresh = new ObservedNode(cluster.http(), cluster.node(1));
    var nodes = new ComparedNodes(old, fresh);
    createAccounts(nodes, old, fresh);
    List<RandomRequests> histories =
        LongStream.range(firstSeed, Math.min(END_SEED, firstSeed + HISTORIES_PER_CLUSTER))
            .mapToObj(seed -> new RandomRequests(seed, nodes))
            .toList();

    List<Action> accepted = send(histories, REQUESTS);
    compareEverything(histories, nodes);
    assertThat(accepted).hasSizeGreaterThan(histories.size() * REQUESTS / 2);
    if (histories.size() >= USUAL_HISTORIES) {
      assertThat(accepted).contains(Action.values());
    }

    oldNode.terminate();
    assertThat(oldNode.awaitExit()).isZero();
    oldNode.useThisVersion();
    startAlone(oldNode);
    nodes.repeatReads();

    List<RandomRequests> continued =
        histories.subList(0, Math.ceilDiv(histories.size(), CONTINUED));
    send(continued, REQUESTS / 2);
    compareEverything(continued, nodes);
  }

  private void startAlone(NodeProcess... nodes) {
    Stream.of(nodes).forEach(node -> node.start(node.id() + "=" + node.raftAddress()));
    Stream.of(nodes).forEach(cluster::awaitReady);
  }

  private void createAccounts(ComparedNodes nodes, ObservedNode... each) {
    for (ObservedNode node : each) {
      node.useToken("admin", ApiClient.ADMIN_TOKEN);
      // A node stores the first policy shortly after its start.
      Await.until(
          "the policy is changed",
          ProcessCluster.TIMEOUT,
          () ->
              node.send("admin", "PATCH", "/v1/policy", "{\"rooms.max-per-person\":1000}")
                  .isSuccess());
    }
    RandomRequests.ACCOUNTS.forEach(nodes::register);
    nodes.write("admin", "PUT", "/v1/accounts/" + OWNER + "/role", "{'role':'owner'}");
    nodes.write("admin", "PUT", "/v1/accounts/" + MODERATOR + "/role", "{'role':'moderator'}");
  }

  private static List<Action> send(List<RandomRequests> histories, int count) {
    List<Action> accepted = new ArrayList<>();
    for (RandomRequests history : histories) {
      accepted.addAll(history.send(count));
      history.compareListsAndEvents();
    }
    return accepted;
  }

  private static void compareEverything(List<RandomRequests> histories, ComparedNodes nodes) {
    // An event in memory lacks later reactions, and a restart must not change what is read here.
    nodes.replaceEventsInMemory();
    nodes.awaitSearchIndexes();
    histories.forEach(RandomRequests::compareMessages);
    for (String reader : List.of(GUEST, "ann", "Bob", MODERATOR, OWNER)) {
      nodes.readEvents(reader, 0);
      nodes.readSnapshot(reader);
      for (String path :
          List.of(
              "/messages",
              "/v1/rooms",
              "/v1/rooms/general/messages?limit=200",
              "/v1/deleted-rooms",
              "/v1/dms",
              "/v1/dms/" + (reader.equals("ann") ? "bob" : "ann") + "/messages?limit=200",
              "/v1/unread",
              "/v1/search?q=hello",
              "/v1/reports",
              "/v1/restrictions",
              "/v1/files",
              "/v1/audit",
              "/v1/accounts/" + reader + "/export")) {
        nodes.read(reader, path);
      }
    }
  }
}
