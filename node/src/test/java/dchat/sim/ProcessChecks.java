package dchat.sim;

import dchat.raft.cluster.NodeId;
import java.util.function.BooleanSupplier;

/** Assertions about one process. What its actors do after its death has no effect, and passes. */
record ProcessChecks(
    Simulation simulation, NodeId node, BooleanSupplier isDead, Situations situations) {

  void require(boolean holds, String otherwise) {
    if (!holds && !isDead.getAsBoolean()) {
      simulation.fail(new Violation(node + " " + otherwise));
    }
  }

  void equal(String what, Object expected, Object actual) {
    if (!expected.equals(actual)) {
      require(false, "is wrong about %s: expected %s, got %s".formatted(what, expected, actual));
    }
  }

  void count(String situation) {
    countIf(true, situation);
  }

  void countIf(boolean isReached, String situation) {
    situations.countIf(isReached && !isDead.getAsBoolean(), situation);
  }
}
