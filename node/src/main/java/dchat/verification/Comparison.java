package dchat.verification;

import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the reports for one index show so far.
 *
 * @param agreeing the members that have the majority's hashes; empty if there is no majority
 * @param differing by member, the tables that differ from the majority's. Without a majority, each
 *     table is compared with the majority for that table, or else with every other member's
 * @param silent the members without a report
 */
public record Comparison(
    List<NodeId> agreeing, SortedMap<NodeId, List<String>> differing, List<NodeId> silent) {

  /** Stands in for the hash of a table that its database has found damaged. */
  static final String DAMAGED = "damaged";

  /** Follows the schema version in the report of a node that remembers a dispute. */
  static final String DISPUTED = " disputed";

  /** Compares the reports of the members, and ignores all others. */
  static Comparison of(Membership membership, Map<NodeId, ReportHashes> all) {
    SortedMap<NodeId, ReportHashes> reports = new TreeMap<>(all);
    reports.keySet().removeIf(id -> membership.find(id).isEmpty());
    Optional<ReportHashes> majority =
        reports.values().stream()
            .filter(report -> hasMajority(report, membership, reports))
            .findFirst();
    List<ReportHashes> references =
        majority.map(List::of).orElseGet(() -> List.copyOf(reports.values()));
    SortedMap<NodeId, List<String>> differing = new TreeMap<>();
    reports.forEach(
        (id, report) ->
            differing.put(
                id,
                differingTables(report, references).stream()
                    .filter(
                        table -> majority.isPresent() || !wins(report, table, membership, reports))
                    .toList()));
    differing.values().removeIf(List::isEmpty);
    return new Comparison(
        reports.keySet().stream()
            .filter(id -> majority.isPresent() && !differing.containsKey(id))
            .toList(),
        Collections.unmodifiableSortedMap(differing),
        membership.members().stream()
            .map(Member::id)
            .filter(id -> !reports.containsKey(id))
            .toList());
  }

  /** Returns whether a majority of the voters has the same hashes. */
  public boolean hasMajority() {
    return !agreeing.isEmpty();
  }

  /**
   * An unverified copy repeats the mistakes of the node that it came from. If it counted, one bad
   * disk could outvote a good one. So it counts only when no voter contradicts it, is silent or
   * remembers a dispute. A voter that reports its own damage does none of that.
   */
  private static boolean hasMajority(
      ReportHashes candidate, Membership membership, Map<NodeId, ReportHashes> reports) {
    if (!damagedTables(candidate).isEmpty()) {
      return false;
    }
    List<NodeId> same =
        reports.keySet().stream()
            .filter(membership::isVoter)
            .filter(id -> reports.get(id).hashes().equals(candidate.hashes()))
            .toList();
    long damaged =
        reports.keySet().stream()
            .filter(id -> membership.isVoter(id) && !damagedTables(reports.get(id)).isEmpty())
            .count();
    boolean isUnanimous =
        same.size() + damaged == membership.voters().size()
            && same.stream().map(reports::get).noneMatch(Comparison::isDisputed);
    return isUnanimous && membership.isMajority(same)
        || membership.isMajority(
            same.stream().filter(id -> !reports.get(id).unverifiedCopy()).toList());
  }

  /** Returns whether an independent majority has the same hash of this one table. */
  private static boolean wins(
      ReportHashes report, String table, Membership membership, Map<NodeId, ReportHashes> reports) {
    return damagedTables(report).isEmpty()
        && membership.isMajority(
            reports.keySet().stream()
                .filter(id -> !reports.get(id).unverifiedCopy())
                .filter(id -> damagedTables(reports.get(id)).isEmpty())
                .filter(
                    id ->
                        Objects.equals(
                            reports.get(id).hashes().get(table), report.hashes().get(table)))
                .toList());
  }

  static boolean isDisputed(ReportHashes report) {
    return report.schema().endsWith(DISPUTED);
  }

  /** A damaged database ends the hashing, so its report says nothing about other tables. */
  private static List<String> differingTables(ReportHashes report, List<ReportHashes> references) {
    List<String> damaged = damagedTables(report);
    return !damaged.isEmpty()
        ? damaged
        : references.stream()
            .filter(reference -> damagedTables(reference).isEmpty())
            .flatMap(reference -> differingTables(report.hashes(), reference.hashes()))
            .distinct()
            .sorted()
            .toList();
  }

  private static Stream<String> differingTables(
      Map<String, String> these, Map<String, String> others) {
    return Stream.concat(these.keySet().stream(), others.keySet().stream())
        .filter(table -> !Objects.equals(these.get(table), others.get(table)));
  }

  private static List<String> damagedTables(ReportHashes report) {
    return report.hashes().keySet().stream()
        .filter(table -> DAMAGED.equals(report.hashes().get(table)))
        .toList();
  }
}
