package dchat.client.tui.model;

import java.util.List;
import java.util.Optional;

/**
 * The lines that the demo keeps above the status line.
 *
 * @param report what the latest experiment has shown; may be empty
 * @param hint the next step; may be empty
 */
public record Board(List<Node> nodes, String report, String hint) {
  public static final Board NONE = new Board(List.of(), "", "");

  /**
   * A row of the table.
   *
   * @param role its Raft role, or why it doesn't answer
   * @param log empty if it doesn't answer
   */
  public record Node(String id, String role, Optional<Log> log, boolean isCutOff) {}

  /** A node's term, and the indexes of its last entry and its last committed one. */
  public record Log(long term, long last, long committed) {}

  public Board {
    nodes = List.copyOf(nodes);
  }

  /** Returns whether a node takes itself for the leader, although a later term has begun. */
  public boolean isOutdated(Node node) {
    long term = node.log().map(Log::term).orElse(Long.MAX_VALUE);
    return node.role().equals("leader")
        && nodes.stream().flatMap(one -> one.log().stream()).anyMatch(log -> log.term() > term);
  }
}
