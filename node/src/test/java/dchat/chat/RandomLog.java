package dchat.chat;

import dchat.chat.command.AsMember;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.Conversation;
import dchat.chat.command.Expecting;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.Once;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.SsoCommand;
import dchat.chat.command.WebhookCommand;
import dchat.chat.conversation.Room;
import dchat.raft.log.LogEntry;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/**
 * Writes a random log with repetitions, upgrades, wrong clocks and values that no database should
 * get. Applies each entry alone to one replica, so that the next command can fit the chat's state.
 */
final class RandomLog {
  private static final long DAY = 24L * 60 * 60_000;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** The highest formats of the releases. */
  private static final List<Integer> FORMATS =
      List.of(3, 5, 7, 8, 9, 10, 11, 12, 13, 14, 15, LogCommand.LATEST_FORMAT);

  final List<LogEntry> entries = new ArrayList<>();
  final List<byte[]> results = new ArrayList<>();

  /** The kinds of commands that have had an effect. */
  final Set<Class<?>> effective = new HashSet<>();

  /** The states that pages have had since {@link #focusOnPages}. */
  final Set<String> pageStates = new HashSet<>();

  int accepted;

  /** Gets the kind of each command that has had an effect, and its CPU time in nanoseconds. */
  ObjLongConsumer<Class<?>> onEffect = (kind, nanos) -> {};

  private final Random random;
  private final ChatFixture replica;
  private final RandomChoices choices;
  private final RandomCommands commands;
  private long lastNanos;
  private int release;
  private boolean upgrades = true;
  private long term = 1;
  private long realMillis = ChatFixture.T0;
  private long clockErrorMillis;

  RandomLog(Random random, ChatFixture replica) {
    this.random = random;
    this.replica = replica;
    choices = new RandomChoices(random, replica);
    commands = new RandomCommands(choices, effective);
    // With a power of two as the bound, all small seeds would draw the same first number.
    release = random.nextInt(1_000) % FORMATS.size();
  }

  Set<Class<?>> kindsWithExample() {
    return commands.kinds();
  }

  /** Writes as the release with this highest format does, until the next call. */
  void useFormat(int format) {
    release = FORMATS.indexOf(format);
    upgrades = false;
  }

  /** Makes these commands more frequent, and lets all rooms share so many names. */
  void focusOn(List<Class<? extends LogCommand>> kinds, int roomNames) {
    kinds.forEach(kind -> commands.favour(8, kind));
    choices.roomNames = roomNames;
  }

  /** Writes no commands by or about the accounts and webhooks with these names. */
  void leaveAlone(Predicate<String> names) {
    choices.isLeftAlone = names;
  }

  /** Writes the latest format from now on, and starts a page every few entries. */
  void focusOnPages() {
    useFormat(LogCommand.LATEST_FORMAT);
    commands.hasPages = true;
  }

  void append() {
    passTime();
    if (random.nextInt(choices.rough ? 40 : 80) == 0) {
      choices.rough = !choices.rough;
    }
    // The oldest releases know few commands, so little time is spent with them.
    if (upgrades
        && release < FORMATS.size() - 1
        && random.nextInt(20 << Math.min(3, 3 * release / 2)) == 0) {
      release++;
    }
    if (random.nextInt(60) == 0) {
      term++;
      append(LogEntry.Kind.NO_OP, new byte[0]);
    } else if (random.nextInt(100) == 0) {
      byte[] noise = new byte[1 + random.nextInt(20)];
      random.nextBytes(noise);
      noise[0] = (byte) random.nextInt(3);
      append(LogEntry.Kind.COMMAND, noise);
    } else if (choices.rough && !entries.isEmpty() && random.nextInt(15) == 0) {
      LogEntry repeated = choices.recent(entries);
      append(repeated.kind(), repeated.payload());
    } else {
      append(expecting(command()));
    }
  }

  private void passTime() {
    long passed = random.nextInt(50) == 0 ? random.nextLong(4 * DAY) : random.nextInt(2_000);
    realMillis += passed;
    if (random.nextInt(clockErrorMillis == 0 ? 100 : 10) == 0) {
      clockErrorMillis =
          clockErrorMillis != 0
              ? 0
              : choices.oneOf(400 * DAY, DAY / 8, -DAY / 24, -3 * DAY, -30_000L);
    }
    choices.timePassed(passed, realMillis);
  }

  private LogCommand command() {
    while (true) {
      Optional<LogCommand> command = commands.next();
      // Before that, the databases differ in what they store.
      if (choices.rough
          && replica.chat.formatInUse() >= LogCommand.VERIFIED_REPLICAS
          && random.nextInt(4) == 0) {
        command = command.flatMap(this::withBadText).map(LogCommand.class::cast);
      }
      command = command.map(change -> change.once(choices.rarely("key" + choices.newId())));
      while (command.filter(this::isTooNew).isPresent()) {
        command = EarlierCommands.before(command.get());
      }
      if (command.isPresent()) {
        return command.get();
      }
    }
  }

  /** Gives two of three new messages and markers the id of their conversation, or a wrong one. */
  private LogCommand expecting(LogCommand command) {
    if (command instanceof MessageCommand.MoveMarker move) {
      return withConditions(move);
    }
    if (command instanceof AttentionCommand.ReadThread read && idFor(read).isPresent()) {
      return new AttentionCommand.ReadThread(
          read.session(), read.conversation(), read.messageId(), read.marker(), seen());
    }
    if (command instanceof MessageCommand.MoveMarkers together) {
      return new MessageCommand.MoveMarkers(
          together.moves().stream().map(this::withConditions).toList());
    }
    LogCommand post = command.withoutPlacement();
    boolean isNewMessage =
        post.writesMessage()
            && !(post instanceof MessageCommand.EditMessage || post instanceof WebhookCommand);
    return isNewMessage
        ? idFor(post).<LogCommand>map(id -> new Expecting(id, command.encoded())).orElse(command)
        : command;
  }

  private MessageCommand.MoveMarker withConditions(MessageCommand.MoveMarker move) {
    return idFor(move)
        .map(
            id ->
                new MessageCommand.MoveMarker(
                    move.session(), move.conversation(), move.marker(), id, seen()))
        .orElse(move);
  }

  private long seen() {
    return entries.size() - entries.size() % 20;
  }

  private Optional<Long> idFor(LogCommand post) {
    if (replica.chat.formatInUse() < LogCommand.RULES_OF_0_5_0 || entries.size() % 3 == 0) {
      return Optional.empty();
    }
    Optional<Long> id =
        switch (post.where().orElseThrow()) {
          case Conversation.InRoom room -> choices.view().room(room.name()).map(Room::createdIndex);
          case Conversation.With one -> Optional.of(one.partner());
          case Conversation.Group group ->
              replica
                  .queries
                  .reading()
                  .withHandle(
                      handle ->
                          handle
                              .select(
                                  "SELECT -id FROM chat_conversation WHERE name = ?",
                                  group.storedName(post.sender().orElseThrow().account()))
                              .mapTo(Long.class)
                              .findOne());
        };
    long error = entries.size() % 5 == 0 ? 1 : 0;
    return id.map(right -> right + error);
  }

  private boolean isTooNew(LogCommand command) {
    return LogCommand.formatOf(command.encoded()) > FORMATS.get(release);
  }

  /**
   * Replaces one text somewhere in a value. Returns empty if it has none, or refuses the new one.
   */
  private Optional<Object> withBadText(Object value) {
    return switch (value) {
      case String text -> Optional.of(random.nextBoolean() ? text + '\0' : incompressible());
      case Optional<?> maybe -> maybe.flatMap(this::withBadText).map(Optional::of);
      case List<?> list -> list.stream().findFirst().flatMap(this::withBadText).map(List::of);
      case Record fields when fields.getClass().getRecordComponents().length > 0 ->
          withBadField(fields);
      default -> Optional.empty();
    };
  }

  private Optional<Object> withBadField(Record value) {
    RecordComponent[] fields = value.getClass().getRecordComponents();
    try {
      Object[] values = new Object[fields.length];
      for (int i = 0; i < fields.length; i++) {
        values[i] = fields[i].getAccessor().invoke(value);
      }
      int chosen = random.nextInt(fields.length);
      Optional<Object> bad = withBadText(values[chosen]);
      if (bad.isEmpty()) {
        return bad;
      }
      values[chosen] = bad.get();
      var types = Arrays.stream(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
      return Optional.of(value.getClass().getConstructor(types).newInstance(values));
    } catch (InvocationTargetException refused) {
      return Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  private String incompressible() {
    var text = new StringBuilder();
    random.ints(choices.oneOf(1_900, 5_000), '0', 'z').forEach(text::appendCodePoint);
    return text.toString();
  }

  private void append(LogCommand command) {
    if ((command instanceof PagingCommand.AdvancePage
            || command instanceof WebhookCommand.CheckSilence)
        && random.nextInt(8) > 0) {
      realMillis += 1_000L * PagingCommand.MIN_SECONDS;
    }
    byte[] result = append(LogEntry.Kind.COMMAND, command.encoded());
    if (CommandCodec.decodeResult(result) instanceof Accepted(long index, boolean replayed)) {
      accepted++;
      if (!replayed) {
        tookEffect(command, index);
      }
    }
  }

  private void tookEffect(LogCommand command, long index) {
    tookEffect(command.getClass());
    choices.history.add(command);
    switch (command) {
      case Once once -> tookEffect(once.wrapped(), index);
      case Mentioning mentioning -> {
        mentioning
            .where()
            .ifPresent(
                where ->
                    choices.mentioning.add(
                        new RandomChoices.Written(
                            where, index, mentioning.sender().orElseThrow().account())));
        tookEffect(mentioning.wrapped(), index);
      }
      case SsoCommand.SsoLink link ->
          choices.linked.add(
              new RandomChoices.Linked(link.sender().orElseThrow().account(), index));
      case SsoCommand.SsoConfirm confirm ->
          choices.linked.add(new RandomChoices.Linked(confirm.account(), index));
      case AttentionCommand.FireReminder _ -> choices.reminders.add(index);
      case InThread reply -> tookEffect(reply.withoutPlacement(), index);
      case Expecting post -> tookEffect(post.wrapped(), index);
      case AsMember member -> tookEffect(member.command().getClass());
      default -> {}
    }
  }

  private void tookEffect(Class<?> kind) {
    effective.add(kind);
    onEffect.accept(kind, lastNanos);
  }

  private byte[] append(LogEntry.Kind kind, byte[] payload) {
    long index = replica.chat.lastAppliedIndex() + 1;
    var entry = new LogEntry(index, term, realMillis + clockErrorMillis, kind, payload);
    entries.add(entry);
    long before = THREADS.getCurrentThreadCpuTime();
    results.addAll(replica.chat.apply(List.of(entry)));
    lastNanos = THREADS.getCurrentThreadCpuTime() - before;
    choices.roomsSeen();
    if (commands.hasPages) {
      pageStates.addAll(choices.rows(RandomPaging.STATES));
    }
    return results.getLast();
  }
}
