package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.model.Msg;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Compares the bots' confirmed messages with what each connected node has stored. */
record TrafficCheck(List<Traffic.Receipt> receipts) {
  private static final Duration CATCH_UP = Duration.ofSeconds(10);

  /** Reads the nodes, and reports on the failure that began at that {@link System#nanoTime}. */
  Msg.Told run(DemoCluster cluster, ClusterClient client, long began) throws InterruptedException {
    Map<String, Optional<List<ChatEvent>>> histories = new TreeMap<>();
    for (String id : cluster.connected()) {
      histories.put(id, history(client, cluster.node(id).orElseThrow()));
    }
    return report(histories, began);
  }

  /** Returns empty for a node that is behind, because its missing messages aren't lost. */
  private Optional<List<ChatEvent>> history(ClusterClient client, DemoNode node)
      throws InterruptedException {
    long goal = receipts.stream().mapToLong(Traffic.Receipt::index).max().orElse(0);
    long began = System.nanoTime();
    while (node.isAlive() && System.nanoTime() - began < CATCH_UP.toNanos()) {
      List<ChatEvent> events = new ArrayList<>();
      if (client.refresh(node.url()).filter(r -> r.status().appliedIndex() >= goal).isPresent()
          && client.messages(node.url(), 0, events::add) instanceof Outcome.Done) {
        return Optional.of(events);
      }
      Thread.sleep(100);
    }
    return Optional.empty();
  }

  Msg.Told report(Map<String, Optional<List<ChatEvent>>> histories, long began) {
    List<String> checked = new ArrayList<>();
    String skipped = "";
    int count = receipts.size();
    for (var node : histories.entrySet()) {
      if (node.getValue().isEmpty()) {
        skipped += " " + node.getKey() + " wasn't checked: it is behind or can't be read.";
        continue;
      }
      List<ChatEvent> events = node.getValue().get();
      var history = new TourHistory();
      // Edits and reactions repeat the id of their message.
      events.stream().filter(event -> event.type() == ChatEvent.Type.CHAT).forEach(history::add);
      Map<String, Long> expected = expected(events);
      List<String> faults = history.faults(expected);
      if (!faults.isEmpty()) {
        return new Msg.Told(
            "Check failed on " + node.getKey() + ": " + faults.getFirst() + ".", true);
      }
      count = Math.min(count, expected.size());
      checked.add(node.getKey());
    }
    long slowest =
        receipts.stream()
            .filter(r -> r.confirmedAt() - began >= 0)
            .mapToLong(r -> r.confirmedAt() - r.sentAt())
            .max()
            .orElse(0);
    String verdict =
        checked.isEmpty() || count == 0
            ? ""
            : "All %s confirmed messages are on %s, once and in order."
                .formatted(count, Words.list(checked));
    String removed = count < receipts.size() ? " Deleted or private messages weren't checked." : "";
    String took =
        " The bots' slowest message took " + TourScreen.seconds(Duration.ofNanos(slowest));
    return new Msg.Told((verdict + removed + skipped + took + ".").strip(), false);
  }

  /** Returns the index of each confirmed message that nobody has removed on purpose. */
  private Map<String, Long> expected(List<ChatEvent> events) {
    Map<String, Long> expected = new HashMap<>();
    receipts.forEach(receipt -> expected.put(receipt.id(), receipt.index()));
    long firstVisible =
        events.stream()
            .filter(event -> event.type() == ChatEvent.Type.CHAT)
            .filter(e -> e.conversation().equals(Traffic.ROOM) || expected.containsKey(e.id()))
            .mapToLong(ChatEvent::index)
            .min()
            .orElse(Long.MAX_VALUE);
    long hiddenAt = Long.MAX_VALUE;
    for (ChatEvent event : events) {
      boolean isHere = event.conversation().equals(Traffic.ROOM);
      if (event.type() == ChatEvent.Type.MESSAGE_DELETE) {
        expected.remove(event.id());
      } else if (event.type() == ChatEvent.Type.ROOM_DELETE) {
        // Deleting the room or making it private hides all its messages, under any name.
        expected.values().removeIf(index -> index < firstVisible);
        hiddenAt = isHere ? event.index() : hiddenAt;
      } else if (event.type() == ChatEvent.Type.ROOM_ADD && isHere) {
        // The room is public again, except for what was posted while it was private.
        long from = hiddenAt;
        expected.values().removeIf(index -> index > from && index < event.index());
      }
    }
    return expected;
  }
}
