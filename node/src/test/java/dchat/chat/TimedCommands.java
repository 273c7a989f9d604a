package dchat.chat;

import dchat.chat.command.FileCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies random commands to a {@link GrownChat}, until each kind has had an effect. */
public final class TimedCommands {
  private static final int ENTRIES_PER_ROUND = 500;
  private static final int FIRST_ROUND_WITH_PAGES = 3;
  private static final int MAX_ROUNDS = 12;

  /** With few, all are soon taken. */
  private static final int ROOM_NAMES = 200;

  /** The first begins a chat, and the second concerns only files from before 0.4.0. */
  private static final Set<Class<?>> WITHOUT_EFFECT =
      Set.of(ModerationCommand.FoundPolicy.class, FileCommand.ChecksumFiles.class);

  private final Map<Class<?>, List<Long>> samples = new HashMap<>();
  private final RandomLog log;

  public TimedCommands(ChatFixture replica) {
    log = new RandomLog(new Random(1), replica);
    log.useFormat(LogCommand.LATEST_FORMAT);
    log.leaveAlone(GrownChat.OTHERS);
    log.onEffect =
        (kind, nanos) -> samples.computeIfAbsent(kind, k -> new ArrayList<>()).add(nanos);
    for (int round = 1; round <= MAX_ROUNDS && !missing().isEmpty(); round++) {
      log.focusOn(round == 1 ? List.of() : missing(), ROOM_NAMES);
      if (round == FIRST_ROUND_WITH_PAGES) {
        log.focusOnPages();
      }
      while (log.entries.size() < round * ENTRIES_PER_ROUND) {
        log.append();
      }
    }
  }

  /** Returns the kinds that have had no effect by chance. */
  public List<Class<? extends LogCommand>> missing() {
    return log.kindsWithExample().stream()
        .filter(kind -> !samples.containsKey(kind) && !WITHOUT_EFFECT.contains(kind))
        .sorted(Comparator.comparing(Class::getName))
        .<Class<? extends LogCommand>>map(kind -> kind.asSubclass(LogCommand.class))
        .toList();
  }

  /** Returns each kind's CPU time in nanoseconds. */
  public Map<String, Long> nanosByKind() {
    return samples.keySet().stream()
        .collect(Collectors.toMap(Class::getSimpleName, kind -> typicalWorst(samples.get(kind))));
  }

  /** The longest tenth is left out, because any commit may have to write a checkpoint. */
  private static long typicalWorst(List<Long> nanos) {
    return nanos.stream().sorted().toList().get((nanos.size() - 1) * 9 / 10);
  }
}
