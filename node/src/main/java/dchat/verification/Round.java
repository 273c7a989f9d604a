package dchat.verification;

import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One verification as one node sees it: the reports for an index, and what follows from them. */
final class Round {

  private final NodeId self;
  private final String schema;
  private final long index;
  private final Map<NodeId, ReportHashes> reports = new HashMap<>();
  private Optional<Duration> hashingTime = Optional.empty();
  private boolean expired;

  /**
   * @param schema the version of this node's tables
   */
  Round(NodeId self, String schema, long index) {
    this.self = self;
    this.schema = schema;
    this.index = index;
  }

  long index() {
    return index;
  }

  /**
   * Adds a report from the log. One in this node's name is ignored: a node that replays the log may
   * find what it reported about data that it has replaced since.
   */
  void addFromLog(ReportHashes report) {
    if (report.index() == index
        && report.schema().replace(Comparison.DISPUTED, "").equals(schema)
        && !report.node().equals(self.value())) {
      reports.put(new NodeId(report.node()), report);
    }
  }

  void addOwn(ReportHashes report, Duration took) {
    reports.put(self, report);
    hashingTime = Optional.of(took);
  }

  /** Stops waiting for silent members. Late reports still count. */
  void expire() {
    expired = true;
  }

  VerificationStatus.Latest compare(Membership membership) {
    Comparison comparison = Comparison.of(membership, reports);
    return new VerificationStatus.Latest(
        index, comparison, expired || comparison.silent().isEmpty(), hashingTime);
  }

  /**
   * Returns the tables in which others contradict this node. Without a majority, it also shares the
   * dispute of a node with the same tables, whose opponent may be away.
   */
  Optional<List<String>> contradiction(Comparison comparison) {
    boolean sharesDispute =
        !comparison.hasMajority()
            && reports.keySet().stream()
                .anyMatch(id -> Comparison.isDisputed(reports.get(id)) && agreesWith(id));
    return Optional.ofNullable(comparison.differing().get(self))
        .or(() -> sharesDispute ? Optional.of(List.of()) : Optional.empty());
  }

  /** Returns whether a node has rejected its own tables without asking for a decision. */
  boolean hasGivenUp(NodeId node) {
    ReportHashes report = reports.get(node);
    return report.hashes().containsValue(Comparison.DAMAGED) && !Comparison.isDisputed(report);
  }

  /** Returns whether this node and the other one have reported the same hashes. */
  boolean agreesWith(NodeId other) {
    return reports.containsKey(self)
        && reports.containsKey(other)
        && reports.get(self).hashes().equals(reports.get(other).hashes());
  }

  /** Returns what a comparison shows about this node, or empty if more reports are needed. */
  Optional<Verdict> verdict(VerificationStatus.Latest latest) {
    Comparison comparison = latest.comparison();
    if (comparison.agreeing().contains(self)) {
      return Optional.of(Verdict.VERIFIED);
    }
    boolean differs = contradiction(comparison).isPresent();
    if (differs && comparison.hasMajority()) {
      return Optional.of(Verdict.OUTVOTED);
    }
    return latest.complete()
        ? Optional.of(differs ? Verdict.DISPUTED : Verdict.UNVERIFIED)
        : Optional.empty();
  }
}
