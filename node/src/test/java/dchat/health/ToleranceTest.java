package dchat.health;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.health.HealthRecord;
import dchat.health.Check.Facts;
import dchat.health.NodeReport.Machine;
import dchat.health.NodeReport.Replicas;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.service.Overload;
import dchat.service.PushOutcomes;
import dchat.service.SingleSignOn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * If health says that nodes may fail, then any of them may fail, and can catch up afterwards. The
 * model tries every failure, and every order of the lengths of the remaining logs.
 */
@Tag("gate")
class ToleranceTest {
  private static final int SEEDS = Integer.getInteger("dchat.health.seeds", 300);
  private static final Periods PERIODS = new Periods(Duration.ofMinutes(5));
  private static final Pattern CLAIM = Pattern.compile("survive the failure of (one|\\d) nodes?");
  private static final long TABLE_BYTES = 20L << 30;
  private static final int LEADER = 0;

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5})
  void nodes_may_fail_as_health_says(int voters) {
    Set<Integer> claims = new HashSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      World world = World.random(voters, new Random(seed * 7_919L));
      if (world.votesFor(LEADER, world.running()) > voters / 2) {
        String where = "seed " + seed + ", " + world;
        healthOfEachNode(world)
            .forEach((node, health) -> claims.add(check(world, node, health, where)));
      }
    }
    assertThat(claims).as("every possible claim").hasSize((voters + 1) / 2);
  }

  /** Returns how many failures the summary permits. */
  private static int check(World world, int node, Health health, String where) {
    String context = "%s: n%d says \"%s\"".formatted(where, node, health.summary());
    Matcher claim = CLAIM.matcher(health.summary());
    int failures = claim.find() ? Integer.parseInt(claim.group(1).replace("one", "1")) : 0;
    if (failures > 0) {
      assertThat(world.survives(world.running(), failures)).as(context).isTrue();
    }
    if (failures > 0 && health.summary().substring(claim.end()).equals(".")) {
      assertThat(world.reachedBy(node)).as(context).allMatch(world::canCatchUp);
    }
    if (node == LEADER) {
      assertThat(world.survives(world.reachedBy(LEADER), failures + 1))
          .as("%s, which is too cautious", context)
          .isFalse();
    }
    if (health.state() == Health.State.OK) {
      assertThat(world.dead()).as(context).isEmpty();
      assertThat(world.dropped()).as(context).isEmpty();
    }
    return failures;
  }

  /**
   * A cluster whose first nodes vote. The others are learners.
   *
   * @param dropped pairs of a sender and a receiver whose packets get lost
   */
  private record World(
      int voters, List<Long> freeBytes, Set<Integer> dead, Set<List<Integer>> dropped) {

    static World random(int voters, Random random) {
      int size = voters + random.nextInt(3);
      var world = new World(voters, new ArrayList<>(), new HashSet<>(), new HashSet<>());
      double loss = random.nextDouble(0.25);
      for (int node = 0; node < size; node++) {
        world.freeBytes.add(random.nextLong(TABLE_BYTES / 2, 6 * TABLE_BYTES));
        if (node != LEADER && random.nextInt(10) == 0) {
          world.dead.add(node);
        }
        for (int to = 0; to < size; to++) {
          if (to != node && random.nextDouble() < loss) {
            world.dropped.add(List.of(node, to));
          }
        }
      }
      return world;
    }

    List<Integer> running() {
      return IntStream.range(0, freeBytes.size()).filter(n -> !dead.contains(n)).boxed().toList();
    }

    boolean answers(int one, int other) {
      return !dropped.contains(List.of(one, other)) && !dropped.contains(List.of(other, one));
    }

    List<Integer> reachedBy(int node) {
      return running().stream().filter(other -> answers(node, other)).toList();
    }

    boolean canCatchUp(int node) {
      return freeBytes.get(node) >= TABLE_BYTES;
    }

    long votesFor(int candidate, List<Integer> willing) {
      return willing.stream().filter(node -> node < voters && answers(candidate, node)).count();
    }

    boolean survives(List<Integer> nodes, int failures) {
      List<Integer> voting = nodes.stream().filter(node -> node < voters).toList();
      return failures == 0
          ? alwaysElects(voting)
          : voting.stream().allMatch(node -> survives(without(voting, node), failures - 1));
    }

    /** Any node may have the longest log. If it loses, it still votes for none of the others. */
    private boolean alwaysElects(List<Integer> nodes) {
      return !nodes.isEmpty()
          && nodes.stream()
              .allMatch(
                  node -> votesFor(node, nodes) > voters / 2 || alwaysElects(without(nodes, node)));
    }

    private static List<Integer> without(List<Integer> nodes, int failed) {
      return nodes.stream().filter(node -> node != failed).toList();
    }
  }

  private static Map<Integer, Health> healthOfEachNode(World world) {
    Map<Integer, Observations> seen = new HashMap<>();
    world.running().forEach(node -> seen.put(node, new Observations(PERIODS, status(world, node))));
    for (int round = 1; round <= 4; round++) {
      Map<Integer, NodeReport> reports = new HashMap<>();
      seen.forEach((node, own) -> reports.put(node, report(world.freeBytes().get(node), own)));
      for (int node : world.running()) {
        Map<NodeId, NodeReport> arrived = new HashMap<>();
        world.reachedBy(node).forEach(from -> arrived.put(id(from), reports.get(from)));
        seen.get(node).record(status(world, node), arrived, round * PERIODS.round().toMillis());
      }
    }
    var findings = new Findings(PERIODS, new SingleSignOn(false), node -> Optional.empty());
    Map<Integer, Health> health = new HashMap<>();
    for (int node : world.running()) {
      var facts = new Facts(seen.get(node), new HealthRecord(List.of(), Optional.empty()), 0);
      health.put(node, Health.of(facts, findings.present(facts)));
    }
    return health;
  }

  private static NodeReport report(long freeBytes, Observations seen) {
    var machine = new Machine(freeBytes, 10 * TABLE_BYTES, TABLE_BYTES, "", "", List.of());
    var replicas = new Replicas(List.of(), List.of());
    return new NodeReport(
        "",
        machine,
        replicas,
        seen.absentMillis(),
        0,
        true,
        new NodeReport.Files(false, false),
        Map.of(),
        Map.of(),
        PushOutcomes.Report.NONE,
        Overload.Streams.UNKNOWN);
  }

  private static RaftStatus status(World world, int node) {
    Stream<Member> all =
        IntStream.range(0, world.freeBytes().size())
            .mapToObj(
                n ->
                    Member.voter(id(n), "n" + n + ":1")
                        .with(
                            n < world.voters() ? Member.Suffrage.VOTER : Member.Suffrage.LEARNER));
    var members = new Membership(all.toList());
    Optional<Member> leader = members.find(id(LEADER)).filter(any -> world.answers(node, LEADER));
    var role = RaftStatus.Role.FOLLOWER;
    return new RaftStatus(
        id(node), role, 1, leader, 1, 1, 1, 1, members, true, false, Optional.empty());
  }

  private static NodeId id(int node) {
    return new NodeId("n" + node);
  }
}
