package dchat.client.tui;

import dchat.client.api.ClusterClient;
import dchat.client.local.PrivateFile;
import dchat.client.tui.files.OutboxFolder;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.outbox.Pending;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps messages that aren't sent yet and drafts on the disk, and knows whether that works. */
final class Unsent {
  private final ClusterClient client;
  private final Optional<OutboxFolder> outbox;
  private boolean keeps = true;
  private boolean leavesUnfinished;

  /** What stays in the store, by user and conversation. */
  private final Map<String, Map<String, String>> unfinished = new HashMap<>();

  Unsent(ClusterClient client, Optional<OutboxFolder> outbox) {
    this.client = client;
    this.outbox = outbox;
  }

  void leaveUnfinished() {
    leavesUnfinished = true;
  }

  /** Loads the stored messages of that name. */
  Msg.Recalled recall(String name) {
    if (outbox.isEmpty()) {
      return new Msg.Recalled(List.of(), List.of(), false);
    }
    try {
      OutboxFolder.Found found = outbox.get().recall(name);
      client.expect(found.chat());
      keeps = true;
      if (leavesUnfinished) {
        unfinished.computeIfAbsent(name, user -> new HashMap<>()).putAll(found.drafts());
        return new Msg.Recalled(found.lines(), found.problems(), true);
      }
      return new Msg.Recalled(found.lines(), found.problems(), true, found.drafts());
    } catch (IOException e) {
      boolean known = !keeps;
      keeps = false;
      return new Msg.Recalled(
          List.of(), known ? List.of() : List.of(notKept(PrivateFile.describe(e))), false);
    }
  }

  private static String notKept(String reason) {
    return "messages can't be saved and are lost if you leave: " + reason;
  }

  /**
   * Stores messages that must survive this program, before they are shown or sent.
   *
   * @return whether storing works, if that has changed
   */
  Optional<Msg.Keeping> keep(Model before, Model after) {
    if (outbox.isEmpty() || before.outbox() == after.outbox() && before.desks() == after.desks()) {
      return Optional.empty();
    }
    List<Pending> lines = after.everything().kept();
    boolean kept = keeps;
    try {
      Map<String, Map<String, String>> drafts = after.unfinished();
      unfinished.forEach((user, left) -> drafts.merge(user, left, Unsent::with));
      outbox.get().keep(lines, drafts);
      // Storing nothing doesn't prove that it works again.
      keeps |= !lines.isEmpty();
      return kept == keeps ? Optional.empty() : Optional.of(new Msg.Keeping(Optional.empty()));
    } catch (IOException e) {
      keeps = false;
      return kept
          ? Optional.of(new Msg.Keeping(Optional.of(notKept(PrivateFile.describe(e)))))
          : Optional.empty();
    }
  }

  private static Map<String, String> with(Map<String, String> drafts, Map<String, String> left) {
    Map<String, String> all = new HashMap<>(left);
    all.putAll(drafts);
    return all;
  }

  /** Stores what is left when the chat ends. */
  void finish(Model model) {
    try {
      if (outbox.isPresent()) {
        outbox.get().keep(model.everything().kept(), model.unfinished());
      }
    } catch (IOException e) {
      // The reader knows already that nothing can be stored.
    }
  }
}
