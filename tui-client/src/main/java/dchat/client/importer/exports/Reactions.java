package dchat.client.importer.exports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the reactions to a message. */
final class Reactions {
  /** A message has no more here. */
  private static final int MAX_EMOJI = 20;

  /** Keeps a message small enough for one request. */
  private static final int MAX_REACTIONS = 1_000;

  private Reactions() {}

  static void add(
      Map<String, List<String>> reactions,
      Optional<String> emoji,
      People.Author author,
      Spool spool) {
    if (emoji.isEmpty()) {
      spool.omit(Omitted.CUSTOM_EMOJI, 1);
    } else if (author.account().isEmpty()) {
      spool.omit(Omitted.REACTIONS, 1);
    } else if (reactions.size() == MAX_EMOJI && !reactions.containsKey(emoji.get())
        || reactions.values().stream().mapToInt(List::size).sum() == MAX_REACTIONS) {
      spool.omit(Omitted.EXCESS_REACTIONS, 1);
    } else {
      List<String> accounts = reactions.computeIfAbsent(emoji.get(), e -> new ArrayList<>());
      if (!accounts.contains(author.account().get())) {
        accounts.add(author.account().get());
      }
    }
  }
}
