package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.Command;
import dchat.client.api.threads.ThreadRef;
import dchat.client.tui.update.SimulatedNode.Standing;
import java.util.List;
import java.util.Optional;

/**
 * Ends a {@link Simulation} with events that change earlier messages: a page is deleted, and the
 * colleague's account is deactivated, deleted, restored and erased. They come last, because the
 * other checks expect a colleague who can write.
 */
record RareEvents(Simulation simulation, SimulatedCluster cluster) {
  void run() {
    deletePage();
    for (Standing standing : List.of(Standing.DEACTIVATED, Standing.DELETED)) {
      if (simulation.random.nextBoolean()) {
        change(standing);
        simulation.count(Situation.ACCOUNT_RESTORED, standing == Standing.DELETED);
        change(Standing.ACTIVE);
      }
    }
    simulation.count(Situation.ACCOUNT_ERASED, true);
    change(Standing.ERASED);
  }

  private void deletePage() {
    String author = simulation.colleague.name;
    ConversationId room = ConversationId.GENERAL;
    cluster.send(new Command.Say("page", author, room, SimulatedNode.PAGING_GROUP + " help"));
    if (simulation.random.nextBoolean()) {
      ThreadRef thread = new ThreadRef("page", simulation.random.nextBoolean());
      cluster.send(new Command.Say("detail", author, room, "disk").in(Optional.of(thread)));
    }
    simulation.settle();
    happen(() -> cluster.send(Command.Change.delete("unpage", author, room, "page")));
  }

  private void change(Standing standing) {
    happen(() -> cluster.setStanding(simulation.colleague.name, standing));
  }

  private void happen(Runnable event) {
    if (simulation.random.nextInt(3) == 0) {
      simulation.disconnect();
    }
    event.run();
    simulation.settle();
    new SameAsNewClient(simulation).check();
  }
}
