package dchat.chat;

import dchat.chat.command.AccountCommand.Register;
import dchat.chat.command.AccountCommand.SignIn;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Has a random example of every command. A new command needs one in {@link RandomAdministration} or
 * {@link RandomConversations}.
 */
final class RandomCommands {

  /** Whether most stories are about pages. */
  boolean hasPages;

  private final RandomChoices a;
  private final RandomPaging paging;
  private final RandomAdministration administration;
  private final RandomConversations conversations;
  private final RandomSingleSignOn singleSignOn;
  private final RandomTwoFactor twoFactor;
  private final Map<Class<?>, Supplier<? extends LogCommand>> examples = new HashMap<>();

  /** Contains each kind as often as it should occur. */
  private final List<Class<?>> lots = new ArrayList<>();

  private final List<Supplier<? extends LogCommand>> story = new ArrayList<>();

  /** The kinds that have changed the chat so far. */
  private final Set<Class<?>> effective;

  RandomCommands(RandomChoices choices, Set<Class<?>> effective) {
    this.effective = effective;
    a = choices;
    administration = new RandomAdministration(this, a);
    administration.addAll();
    singleSignOn = new RandomSingleSignOn(this, a);
    singleSignOn.addAll();
    twoFactor = new RandomTwoFactor(this, a);
    twoFactor.addAll();
    conversations = new RandomConversations(this, a);
    conversations.addAll();
    paging = new RandomPaging(this, a);
    paging.addAll();
  }

  Set<Class<?>> kinds() {
    return examples.keySet();
  }

  /** Returns empty if the chat lacks something that the chosen kind of command needs. */
  Optional<LogCommand> next() {
    if (story.isEmpty() && a.below(30) == 0) {
      story.addAll(conversations.story());
    } else if (story.isEmpty() && a.below(200) == 0) {
      story.addAll(a.flag() ? singleSignOn.story() : twoFactor.story());
    } else if (story.isEmpty() && a.below(300) == 0) {
      story.addAll(administration.story());
    } else if (story.isEmpty() && hasPages && a.below(8) == 0) {
      story.addAll(paging.story());
    }
    a.continues = !story.isEmpty();
    try {
      return Optional.of((a.continues ? story.removeFirst() : examples.get(kind())).get());
    } catch (NoSuchElementException | IllegalArgumentException impossible) {
      // The chat may also have a room with a bad name, which most commands refuse.
      return Optional.empty();
    }
  }

  private Class<?> kind() {
    if (a.view().moderation().founded().isEmpty() && a.below(3) == 0) {
      return FoundPolicy.class;
    }
    if (a.sessions().count() < 5 && a.flag()) {
      return a.accounts().count() < 5 && a.flag() ? Register.class : SignIn.class;
    }
    // Only a file that was stored before 0.4.0 needs a checksum later.
    if (a.view().countedTime().isEmpty()
        && a.history.stream().noneMatch(AddFilePart.class::isInstance)
        && a.below(8) == 0) {
      return a.flag() ? AddFile.class : AddFilePart.class;
    }
    // Otherwise a rare kind may have no effect in any log of a run.
    if (a.below(6) == 0) {
      return a.any(lots.stream().distinct().filter(kind -> !effective.contains(kind)));
    }
    return lots.get(a.below(lots.size()));
  }

  Supplier<? extends LogCommand> example(Class<? extends LogCommand> kind) {
    return examples.get(kind);
  }

  <C extends LogCommand> void add(int weight, Class<C> kind, Supplier<C> example) {
    examples.put(kind, example);
    favour(weight, kind);
  }

  void favour(int weight, Class<?> kind) {
    for (int i = 0; i < weight; i++) {
      lots.add(kind);
    }
  }

  <T, C extends LogCommand> void add(
      int weight, Class<C> kind, Supplier<T> about, Function<T, C> example) {
    add(weight, kind, () -> example.apply(about.get()));
  }
}
