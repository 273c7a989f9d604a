package dchat.sim;

import dchat.raft.StateMachine;
import dchat.verification.Tables;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** A {@link SimulatedStateMachine} as the verifier of one incarnation sees it. */
record SimulatedTables(
    SimulatedNode node,
    StateMachine stateMachine,
    RepairRules rules,
    StageModel model,
    String schemaVersion,
    BooleanSupplier isDead,
    boolean predateVerifications)
    implements Tables {

  @Override
  public Reading readAt(long index) {
    Map<String, String> hashes = state().hashes();
    if (!hashes.containsValue(SimulatedStateMachine.UNREADABLE)) {
      hashes.put("chat_account", "version" + schemaVersion);
    }
    model.reads(index, hashes);
    return new Reading() {
      @Override
      public Map<String, String> hash(boolean indexes) {
        return hashes;
      }

      @Override
      public void cancel() {}
    };
  }

  @Override
  public boolean isUnverifiedCopy() {
    return state().isUnverifiedCopy();
  }

  @Override
  public void confirmCopy() {
    state().confirmCopy();
    model.snapshots().confirmsCopy();
    rules.onConfirmed(node);
  }

  @Override
  public void copyAside() {
    state();
    if (node.disk().isFull()) {
      throw new IllegalStateException("no space for a copy of the tables");
    }
    model.snapshots().copiesAside();
    rules.onCopiedAside(node);
  }

  private SimulatedStateMachine state() {
    if (isDead.getAsBoolean()) {
      throw new IllegalStateException("the node is dead");
    }
    return node.state();
  }
}
