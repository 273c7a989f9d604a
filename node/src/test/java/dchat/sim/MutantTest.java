package dchat.sim;

import static dchat.sim.Mutant.edit;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulator has to find each of these well-known mistakes within 500 seeds, or as many
 * variations of the first. Most are found within a few. The search for a rare one starts at the
 * seed that found it before, to save time, and prints a line if that has changed.
 */
@Tag("simulation")
@Tag("extended")
@Tag("seeds")
class MutantTest {
  private static final String RAFT = "src/main/java/dchat/raft/";
  private static final String VERIFICATION = "src/main/java/dchat/verification/";
  private static final String LIFECYCLE = "src/main/java/dchat/lifecycle/Lifecycle.java";

  /** Set this to 1 to see how many seeds each mutant really takes. */
  private static final long FIRST_SEED = Long.getLong("dchat.sim.mutant-first-seed", 0);

  private static final long MAX_SEEDS = 500;

  /** About four seconds. */
  private static final long MANY_RUNS = 20;

  @TempDir Path classes;

  static Stream<Mutant> mutants() {
    return Stream.of(
        new Mutant(
            "votes twice in a term",
            1,
            List.of(
                edit(
                    RAFT + "Voting.java",
                    "replica.persistent().votedFor().map(candidate::equals).orElse(true)",
                    "true"),
                edit(
                    RAFT + "Voting.java",
                    "if (replica.persistent().votedFor().isEmpty())",
                    "if (true)"),
                edit(
                    RAFT + "log/PersistentState.java",
                    "if (votedFor.isPresent() && !votedFor.get().equals(candidate))",
                    "if (false)"))),
        Mutant.of(
            "forgets its vote in a crash",
            RAFT + "log/Journal.java",
            "return new Recovered(term, votedFor, log.copy(), findings);",
            "return new Recovered(term, Optional.empty(), log.copy(), findings);"),
        Mutant.of(
            "sends its vote before it is durable",
            RAFT + "Voting.java",
            ".filter(replica.persistent()::isVoteDurable)",
            ""),
        Mutant.of(
            "acknowledges entries before they are durable",
            RAFT + "Follower.java",
            "Math.min(verifiedIndex, persistent.durableIndex())",
            "verifiedIndex"),
        Mutant.of(
            "counts itself before its entries are durable",
            RAFT + "Peers.java",
            "return replica.persistent().durableIndex();",
            "return replica.log().lastIndex();"),
        Mutant.of(
            "commits an entry of an older term by counting replicas",
            RAFT + "Commitment.java",
            "heldByMajority >= firstIndexOfTerm ?",
            "true ?"),
        Mutant.of(
            "truncates at the previous index",
            RAFT + "Follower.java",
            "if (known == entries.size()) {\n      return;\n    }\n",
            "known = 0;\n    if (entries.isEmpty()) {\n      return;\n    }\n"),
        Mutant.of(
            "commits more than a message has verified",
            RAFT + "Follower.java",
            "Math.min(append.leaderCommit(), append.lastIndex())",
            "Math.min(append.leaderCommit(), log.lastIndex())"),
        Mutant.of(
            "commits a forwarded command's index before its log is verified",
            RAFT + "Role.java",
            "onCommitted(reply.committedIndex());",
            "replica.advanceCommit(Math.min(reply.committedIndex(), replica.log().lastIndex()));"),
        Mutant.of(
                "counts a stale vote",
                RAFT + "Role.java",
                "isNewer(reply) ? stepDown(reply) : isStale(reply) ? this : onVoteReply(reply)",
                "isNewer(reply) ? stepDown(reply) : onVoteReply(reply)")
            .foundBefore(99_000_000_301L),
        Mutant.of(
                "considers a longer log more up-to-date",
                RAFT + "log/RaftLog.java",
                "return otherLastTerm > lastTerm()",
                "return otherLastIndex > lastIndex()")
            .foundBefore(9),
        Mutant.of(
                "takes a late write for the one that replaced its entries",
                RAFT + "log/PersistentState.java",
                "    inFlightIndex = Math.min(inFlightIndex, index - 1);\n",
                "")
            .foundBefore(371),
        Mutant.of(
                "counts learners",
                RAFT + "Commitment.java",
                "membership.voters().stream()",
                "membership.members().stream()")
            .foundBefore(41),
        Mutant.of(
                "reads without asking a majority",
                RAFT + "ReadRounds.java",
                "!peers.areMajority(peer -> peer.answeredRound() >= round)",
                "false")
            .foundBefore(21),
        new Mutant(
            "finds a waiting client by its index alone",
            1,
            List.of(
                edit(RAFT + "Applier.java", "found.term() == entry.term()", "true"),
                edit(
                    RAFT + "Applier.java",
                    "waiting.tailMap(commitIndex, false)",
                    "new TreeMap<>()"))),
        Mutant.of(
                "accepts an answer to a request from before its restart",
                RAFT + "Replica.java",
                "new LeaderRequests(this, setup.random().nextLong())",
                "new LeaderRequests(this, 0)")
            .foundBefore(34),
        Mutant.of(
                "reports a transfer as soon as it steps down",
                RAFT + "LeadershipTransfer.java",
                "replica.awaitSuccessor(h.request().to(), h.request().replyTo())",
                "h.answer(new RaftActor.Done(\"handed over\", Optional.of(h.target())))")
            .foundBefore(12),
        Mutant.of(
            "takes entries of another chat",
            RAFT + "RaftActor.java",
            "!otherChats.isFromAnother(message)",
            "true"),
        new Mutant(
            "counts a voter that has lost its data",
            166,
            List.of(
                edit(
                    RAFT + "cluster/Membership.java",
                    "return recorded.isPresent() ? recorded.equals(disk) : !recordsDisks();",
                    "return true;"),
                edit(RAFT + "Voting.java", "return admitted && !hasOtherDisk;", "return true;"),
                edit(RAFT + "Voting.java", "&& !(beginsChat && awaitedChat().isPresent())", ""),
                edit(RAFT + "Voting.java", "&& !isUnknown", ""))),
        new Mutant(
            "promotes a learner that needs a snapshot",
            14,
            List.of(
                edit(RAFT + "MembershipChanges.java", "&& match >= log.baseIndex()", ""),
                edit(
                    RAFT + "MembershipChanges.java",
                    "&& !log.isAsLarge(match + 1, keptBytes)",
                    ""))),
        Mutant.of(
                "keeps leading although its entries don't arrive",
                RAFT + "Standstill.java",
                "isServed || !othersCanElect(peers)",
                "true")
            .foundBefore(4),
        Mutant.of(
                "keeps leading although its tables hang",
                RAFT + "ApplyWatchdog.java",
                "role.handOver();",
                "")
            .foundBefore(85),
        Mutant.of(
                "forgets in a crash that it has heard of a chat",
                RAFT + "log/PersistentState.java",
                "state.findings = contents.findings();",
                "")
            .foundBefore(88),
        Mutant.of(
                "gives entries the time of the leader's own clock",
                RAFT + "AgreedClock.java",
                "if (agreeing >= majority)",
                "if (true)")
            .foundBefore(6),
        Mutant.of(
                "keeps the configured timeouts on a slow line",
                RAFT + "TimeoutRange.java",
                "roundTrip.compareTo(LOCAL) < 0",
                "true")
            .foundBefore(16),
        Mutant.of(
                "stores a chunk of a snapshot after a gap",
                RAFT + "SnapshotReceiver.java",
                "part.chunk() == nextChunk",
                "part.chunk() >= nextChunk")
            .foundBefore(15),
        Mutant.of(
                "never repeats a lost chunk of a snapshot",
                RAFT + "SnapshotSender.java",
                "window.repeatIfOverdue(setup.nanos().getAsLong());",
                "")
            .foundBefore(25),
        Mutant.of(
                "keeps lost entries in its send window",
                RAFT + "Inflights.java",
                "batches.forEach(batch -> window.dropped(batch.sent()));",
                "")
            .foundBefore(12),
        Mutant.of(
                "forgets earlier commands when it installs a snapshot",
                "src/test/java/dchat/sim/SimulatedStateMachine.java",
                "    effects.forEach((index, id) -> seen.put(id, index));\n",
                "")
            .foundBefore(25));
  }

  /** The gate's seeds must find these. The first four behave as 0.4.0 did. */
  static Stream<Mutant> repairMutants() {
    return Stream.of(
        new Mutant(
            "sends disputed tables when its opponent is silent",
            1,
            List.of(
                edit(
                    VERIFICATION + "Verification.java",
                    "when verdict != Verdict.VERIFIED",
                    "when verdict == Verdict.DISPUTED"),
                edit(
                    VERIFICATION + "Round.java",
                    "differs ? Verdict.DISPUTED",
                    "comparison.differing().containsKey(self) ? Verdict.DISPUTED"),
                edit(
                    VERIFICATION + "VerifiedStateMachine.java",
                    "allowsSnapshot() && !lifecycle.isContradicted()",
                    "allowsSnapshot()"))),
        Mutant.of(
            "remembers its cluster only in memory during a repair",
            LIFECYCLE,
            "|| stage instanceof Stage.Joining",
            "|| stage instanceof Stage.Joining || stage instanceof Stage.Rejoining"),
        Mutant.of(
            "gives up its vote as soon as it is outvoted",
            VERIFICATION + "Verifier.java",
            "new Retiring(failure == null && done)",
            "new Retiring(true)"),
        Mutant.of(
            "lets tables from before verifications outvote others",
            LIFECYCLE,
            "change(new Stage.Upgraded());",
            ""),
        Mutant.of(
            "overwrites disputed tables without a copy",
            VERIFICATION + "VerifiedStateMachine.java",
            "tables.copyAside();",
            ""),
        Mutant.of(
            "retires a voter that the others need",
            RAFT + "MembershipChanges.java",
            "canCommitWithout(from.from())",
            "true"),
        Mutant.of(
            "lets a copy confirm its source",
            VERIFICATION + "Verifier.java",
            "begun.unverifiedCopy() || lifecycle.isUpgraded()",
            "lifecycle.isUpgraded()"));
  }

  /** The gate's seeds must find these, too. */
  static Stream<Mutant> slowDiskMutants() {
    return Stream.of(
        Mutant.of(
            "ignores votes that arrive after its timeout",
            RAFT + "PreCandidate.java",
            "candidacy.isPresent() &&",
            "false &&"),
        Mutant.of(
            "supports another election while it writes its vote",
            RAFT + "Voting.java",
            "&& !isRoundUnderWay()",
            ""),
        Mutant.of(
            "gives up its campaign while it writes its own vote",
            RAFT + "Candidate.java",
            "replica.voting().isRoundUnderWay()",
            "false"),
        Mutant.of(
            "ends a round as soon as its own vote is durable",
            RAFT + "Voting.java",
            " + replica.diskHealth().writeTime().toNanos()",
            ""),
        Mutant.of(
            "compacts what a slow voter lacks while it follows",
            RAFT + "Role.java",
            "replica.timeouts()::mayReturnSoon",
            "voter -> false"));
  }

  @ParameterizedTest
  @MethodSource("slowDiskMutants")
  void finds_on_slow_disks(Mutant mutant) throws ReflectiveOperationException {
    requireFound(mutant, "searchSlowDisks", SlowDisksTest.DEFAULT_RUNS);
  }

  @Test
  void finds_a_commit_by_an_outcome_from_another_term() throws ReflectiveOperationException {
    var mutant =
        Mutant.of(
            "commits by an outcome from another term",
            RAFT + "Role.java",
            "if (reply.term() == replica.term()) {",
            "if (true) {");
    requireFound(mutant, "searchLateOutcomes", LateOutcomeTest.RUNS);
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void finds(Mutant mutant) throws ReflectiveOperationException {
    requireFound(mutant, "search", MAX_SEEDS);
  }

  @ParameterizedTest
  @MethodSource("repairMutants")
  void finds_in_repairs(Mutant mutant) throws ReflectiveOperationException {
    requireFound(mutant, "searchRepairs", RepairSimulationTest.DEFAULT_RUNS);
  }

  private void requireFound(Mutant mutant, String method, long seeds)
      throws ReflectiveOperationException {
    Class<?> search = mutant.load(classes).loadClass(MutantSearch.class.getName());
    long first = FIRST_SEED == 0 ? mutant.foundBefore() : FIRST_SEED;
    String found =
        (String) search.getMethod(method, long.class, long.class).invoke(null, first, seeds);
    if (FIRST_SEED != 0 || isSlow(found)) {
      System.out.println("mutant '" + mutant + "', searched from seed " + first + ": " + found);
    }
    assertThat(found).as(mutant + ", found within " + seeds + " seeds").isNotEmpty();
  }

  /** Returns whether the search should start at another seed. */
  private static boolean isSlow(String found) {
    return !found.isEmpty()
        && Long.parseLong(found.replaceFirst("(?s)run (\\d+), .*", "$1")) > MANY_RUNS;
  }
}
