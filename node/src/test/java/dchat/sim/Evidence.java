package dchat.sim;

import static dchat.sim.SimulatedStateMachine.UNREADABLE;

import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.verification.Comparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What the reports of one verification prove, by the invariants in lifecycle.md. */
record Evidence(Membership members, SortedMap<NodeId, ReportHashes> reports) {
  static final String DISPUTED = " disputed";

  static boolean isDamaged(ReportHashes report) {
    return report.hashes().containsValue(UNREADABLE);
  }

  static boolean remembersDispute(ReportHashes report) {
    return report.schema().endsWith(DISPUTED);
  }

  Comparison comparison() {
    Optional<ReportHashes> winner = intact().stream().filter(this::wins).findAny();
    List<NodeId> agreeing = new ArrayList<>();
    List<NodeId> silent = new ArrayList<>();
    SortedMap<NodeId, List<String>> differing = new TreeMap<>();
    for (Member member : members.members()) {
      if (!reports.containsKey(member.id())) {
        silent.add(member.id());
        continue;
      }
      List<String> tables = suspectTables(reports.get(member.id()), winner);
      if (!tables.isEmpty()) {
        differing.put(member.id(), tables);
      } else if (winner.isPresent()) {
        agreeing.add(member.id());
      }
    }
    return new Comparison(agreeing.stream().sorted().toList(), differing, silent);
  }

  /** Returns whether some tables would win if the reports of these members all counted. */
  boolean wouldWinWith(Predicate<Member> counts) {
    return intact().stream()
        .anyMatch(one -> isMajority(of(counts).stream().filter(sameAs(one)).count()));
  }

  boolean agree(NodeId one, NodeId other) {
    return reports.containsKey(one)
        && reports.containsKey(other)
        && sameAs(reports.get(one)).test(reports.get(other));
  }

  boolean sharesDispute(NodeId node) {
    return reports.keySet().stream()
        .anyMatch(other -> agree(node, other) && remembersDispute(reports.get(other)));
  }

  private boolean wins(ReportHashes candidate) {
    Predicate<ReportHashes> same = sameAs(candidate);
    long content = votes(same.and(it -> !remembersDispute(it)).or(Evidence::isDamaged));
    boolean copiesCount = content == members.voters().size();
    return isMajority(votes(same.and(it -> copiesCount || !it.unverifiedCopy())));
  }

  private List<String> suspectTables(ReportHashes report, Optional<ReportHashes> winner) {
    var tables = new TreeSet<>(report.hashes().keySet());
    if (!isDamaged(report)) {
      List<ReportHashes> others = winner.map(List::of).orElseGet(this::intact);
      others.forEach(other -> tables.addAll(other.hashes().keySet()));
      tables.removeIf(
          table -> {
            Predicate<ReportHashes> same =
                it -> Objects.equals(it.hashes().get(table), report.hashes().get(table));
            return others.stream().allMatch(same)
                || isMajority(votes(same.and(it -> !it.unverifiedCopy() && !isDamaged(it))));
          });
    }
    return List.copyOf(tables);
  }

  private static Predicate<ReportHashes> sameAs(ReportHashes report) {
    Map<String, String> hashes = report.hashes();
    return other -> other.hashes().equals(hashes);
  }

  private List<ReportHashes> intact() {
    return of(any -> true).stream().filter(report -> !isDamaged(report)).toList();
  }

  private long votes(Predicate<ReportHashes> counts) {
    return of(Member::isVoter).stream().filter(counts).count();
  }

  private List<ReportHashes> of(Predicate<Member> who) {
    return members.members().stream()
        .filter(who)
        .map(member -> reports.get(member.id()))
        .filter(Objects::nonNull)
        .toList();
  }

  private boolean isMajority(long votes) {
    return 2 * votes > members.voters().size();
  }
}
