package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.messages.Library;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Entry;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Loaded;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import dchat.client.tui.text.Filter;
import java.util.List;
import java.util.Optional;

/** Finds accounts for the switcher, because the client knows only those that have left a trace. */
final class AccountSearch {
  private static final Source SWITCHER = new Source.Switcher(false);
  private static final int SHORTEST_PREFIX = 2;

  private AccountSearch() {}

  /** Asks for names, if the switcher needs others than before. */
  static Step find(Model model, Mode.Choosing before) {
    if (!(model.pane().mode() instanceof Mode.Choosing list)
        || !(list.source().equals(SWITCHER) || list.source() instanceof Source.Forward)
        || !(model.identity() instanceof Identity.Member)) {
      return Step.of(model);
    }
    Optional<String> prefix = prefix(list);
    return prefix.isEmpty() || prefix.equals(prefix(before))
        ? Step.of(model)
        : Step.of(
            model,
            Cmd.Query.of(
                model,
                new Request.Names(prefix.get()),
                (m, names) ->
                    Lists.arrived(
                        m, list.source(), Optional.empty(), names.map(AccountSearch::entries))));
  }

  /** Nodes limit these requests, so the prefix grows only while its answer is cut off. */
  private static Optional<String> prefix(Mode.Choosing list) {
    String word = DirectMessages.bare(Filter.plain(list.filter()).strip().split("\\s+")[0]);
    int length = SHORTEST_PREFIX;
    if (word.length() < length) {
      return Optional.empty();
    }
    while (length < word.length() && isCutOff(list, word.substring(0, length))) {
      length++;
    }
    return Optional.of(word.substring(0, length)).filter(Names::isValid);
  }

  private static boolean isCutOff(Mode.Choosing list, String prefix) {
    return list.loaded().entries().stream()
            .filter(
                entry ->
                    entry instanceof Entry.Chatting person
                        && Filter.plain(person.id().name()).startsWith(prefix))
            .count()
        >= Library.MOST_NAMES;
  }

  private static Loaded entries(List<String> names) {
    return Loaded.of(
        names.stream().map(name -> new Entry.Chatting(ConversationId.direct(name), false)));
  }
}
