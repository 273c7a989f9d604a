package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.AccountCommand.RenewBot;
import dchat.chat.command.AccountCommand.ResetPassword;
import dchat.chat.command.ChatCommand.RoomAdd;
import dchat.chat.command.ChatCommand.RoomDelete;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.ImportCommand.EndImport;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.ImportRoom;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.MessageCommand.Recover;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.RecoverRoom;
import dchat.chat.command.RoomCommand.RemoveFromRoom;
import dchat.chat.command.RoomCommand.RestoreRoom;
import dchat.chat.command.RoomCommand.RestoreRoomAs;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.compat.OldJar;
import dchat.compat.OldStateMachine;
import dchat.raft.log.LogEntry;
import dchat.storage.NodeData;
import dchat.storage.Postgres;
import dchat.storage.PostgresSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * In a rolling upgrade, each replica migrates at another index of the log. Wherever that is, it
 * must get the same results and tables as a replica that has always run this version.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("heavy")
@Tag("extended")
@Tag("upgrades")
class MigratedReplicasAgreeTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private static final int USUAL_SEEDS = 24;

  /** The average number of entries between two migrations. With 1, every index gets one. */
  private static final int MIGRATE_EVERY = Integer.getInteger("dchat.agreement.migrate-every", 60);

  private static final int MAX_OPEN_REPLICAS = 8;
  private static final int ENTRIES_AFTER_UPGRADE = 80;

  /** The commands whose effects a migration has to reconstruct. Each log favours one group. */
  private static final List<List<Class<? extends LogCommand>>> THEMES =
      List.of(
          List.of(RoomAdd.class, RoomDelete.class, RestoreRoom.class, RestoreRoomAs.class),
          List.of(AddPrivateRoom.class, ChangeRoom.class, AddToRoom.class, RemoveFromRoom.class),
          List.of(ImportRoom.class, ImportMessage.class, EndImport.class, RecoverRoom.class),
          List.of(SendDirect.class, DeleteAccount.class, AllowReset.class, ResetPassword.class),
          List.of(SendDirect.class, Recover.class, EraseAccount.class, CleanUp.class),
          List.of(ChangePolicy.class, ChangeRoom.class, CleanUp.class));

  private OldStateMachine.Classes oldVersion;

  @BeforeAll
  void loadOldVersion() throws IOException {
    OldJar.assumePresent(getClass());
    oldVersion = new OldStateMachine.Classes(OldJar.PATH);
  }

  @AfterAll
  void closeOldVersion() throws IOException {
    if (oldVersion != null) {
      oldVersion.close();
    }
  }

  static LongStream seeds() {
    return Agreement.seeds(USUAL_SEEDS);
  }

  static LongStream fewerSeeds() {
    return Agreement.seeds(THEMES.size());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void on_sqlite_the_index_of_the_migration_makes_no_difference(long seed, @TempDir Path folder)
      throws Exception {
    var random = new Random(-seed);
    List<Migrated> open = new ArrayList<>();
    try (var reference = new ChatFixture(folder.resolve("reference"));
        OldStateMachine old = oldVersion.open(folder.resolve("old"))) {
      var history = new History(seed, reference);
      while (history.appendInOldFormat()) {
        history.applyLastTo(old);
        if (random.nextInt(MIGRATE_EVERY) == 0 || history.isAtUpgrade()) {
          Path copy = copyOfChat(folder.resolve("old"), folder.resolve("at" + history.size()));
          open.add(new Migrated(new ChatFixture(copy), history.size(), reference.events.size()));
          history.catchUp(open.getLast());
        }
        if (open.size() > MAX_OPEN_REPLICAS) {
          history.catchUp(open.getFirst());
          open.removeFirst().replica().close();
        }
      }
      history.appendAfterUpgrade();
      for (Migrated migrated : open) {
        history.catchUp(migrated);
      }
    } finally {
      open.forEach(migrated -> migrated.replica().close());
    }
  }

  @ParameterizedTest
  @MethodSource("fewerSeeds")
  void on_postgres_the_index_of_the_migration_makes_no_difference(long seed, @TempDir Path folder)
      throws Exception {
    PostgresSettings database = POSTGRES.server().ordinaryDatabase("migrated" + seed);
    try (var reference = new ChatFixture(folder)) {
      var history = new History(seed, reference);
      int cut = history.upgradeIndex() - new Random(-seed).nextInt(history.upgradeIndex() / 2);
      try (OldStateMachine old = oldVersion.open(database)) {
        while (history.size() < cut && history.appendInOldFormat()) {
          history.applyLastTo(old);
        }
      }
      try (NodeData data = Postgres.open(database);
          var replica = new ChatFixture(data)) {
        var migrated = new Migrated(replica, cut, reference.events.size());
        history.catchUp(migrated);
        history.appendAfterUpgrade();
        history.catchUp(migrated);
      }
    }
  }

  /** Favours the commands whose rules differ between these formats. */
  @ParameterizedTest
  @ValueSource(
      ints = {
        LogCommand.RULES_OF_0_5_0,
        LogCommand.RULES_OF_0_6_0,
        LogCommand.RULES_OF_0_7_0,
        LogCommand.RULES_OF_0_8_0,
        LogCommand.RULES_OF_0_9_0
      })
  void the_last_release_applies_released_formats_in_the_same_way(int format, @TempDir Path folder)
      throws Exception {
    assumeTrue(Files.isRegularFile(OldJar.PREVIOUS), "no last release: -Ddchat.previous.jar=FILE");
    try (var lastRelease = new OldStateMachine.Classes(OldJar.PREVIOUS)) {
      for (long seed : fewerSeeds().toArray()) {
        Path data = folder.resolve("old" + seed);
        try (var reference = new ChatFixture(folder.resolve("reference" + seed));
            OldStateMachine old = lastRelease.open(data)) {
          var history = new History(seed, reference);
          history.formats.replaceAll(any -> format);
          history.log.focusOn(
              List.of(
                  AddBot.class,
                  RenewBot.class,
                  AddHook.class,
                  AddToRoom.class,
                  ChangeRoom.class,
                  RemoveFromRoom.class),
              3);
          while (history.appendInOldFormat()) {
            history.applyLastTo(old);
          }
          try (var replica = new ChatFixture(copyOfChat(data, folder.resolve("new" + seed)))) {
            var migrated = new Migrated(replica, history.size(), reference.events.size());
            history.catchUp(migrated);
            history.appendAfterUpgrade();
            history.catchUp(migrated);
          }
        }
      }
    }
  }

  /** Replicas easily agree on commands that they reject. */
  @Test
  void every_favoured_command_has_an_effect_before_the_upgrade(@TempDir Path folder) {
    Set<Class<?>> effective = new HashSet<>();
    for (long seed = 1; seed <= USUAL_SEEDS; seed++) {
      try (var reference = new ChatFixture(folder.resolve("seed" + seed))) {
        var history = new History(seed, reference);
        history.appendUntilUpgrade();
        effective.addAll(history.log.effective);
      }
    }
    assertThat(THEMES.stream().flatMap(List::stream).filter(kind -> !effective.contains(kind)))
        .as("commands without any effect")
        .isEmpty();
  }

  private static Path copyOfChat(Path from, Path to) throws IOException, SQLException {
    Files.createDirectory(to);
    try (Connection chat = DriverManager.getConnection("jdbc:sqlite:" + from.resolve("chat.db"));
        PreparedStatement copy = chat.prepareStatement("VACUUM INTO ?")) {
      copy.setString(1, to.resolve("chat.db").toString());
      copy.execute();
    }
    return to;
  }

  /**
   * @param index of the last entry that the old version has applied
   * @param earlierEvents the number of events up to there
   */
  private record Migrated(ChatFixture replica, int index, int earlierEvents) {}

  /** A random log that the releases write one after the other. */
  private static final class History {
    private final long seed;
    private final ChatFixture reference;
    private final RandomLog log;

    /** The highest format of each entry before the upgrade to this version. */
    private final List<Integer> formats = new ArrayList<>();

    History(long seed, ChatFixture reference) {
      this.seed = seed;
      this.reference = reference;
      var random = new Random(seed);
      log = new RandomLog(random, reference);
      var favoured = new ArrayList<>(THEMES.get((int) (seed % THEMES.size())));
      favoured.add(MoveMarker.class);
      log.focusOn(favoured, List.of(2, 3, 3, 5, 20).get((int) (seed % 5)));
      plan(3, random.nextBoolean() ? 0 : random.nextInt(120));
      plan(5, random.nextBoolean() ? 0 : random.nextInt(300));
      plan(7, 150 + random.nextInt(300));
    }

    private void plan(int format, int entries) {
      formats.addAll(Collections.nCopies(entries, format));
    }

    int size() {
      return log.entries.size();
    }

    int upgradeIndex() {
      return formats.size();
    }

    boolean isAtUpgrade() {
      return size() == upgradeIndex();
    }

    /** Appends an entry that the old version can read. Returns false if the upgrade is due. */
    boolean appendInOldFormat() {
      if (isAtUpgrade()) {
        return false;
      }
      log.useFormat(formats.get(size()));
      log.append();
      return true;
    }

    void appendUntilUpgrade() {
      while (!isAtUpgrade()) {
        appendInOldFormat();
      }
    }

    void appendAfterUpgrade() {
      appendUntilUpgrade();
      log.focusOnPages();
      for (int i = 0; i < ENTRIES_AFTER_UPGRADE; i++) {
        log.append();
      }
    }

    /** Entries are applied one by one, because some results of 0.3.0 depend on the batch. */
    void applyLastTo(OldStateMachine old) throws ReflectiveOperationException {
      LogEntry entry = log.entries.getLast();
      byte[] result = old.apply(entry);
      if (!Arrays.equals(result, log.results.getLast())) {
        assertThat(CommandCodec.decodeResult(log.results.getLast()))
            .as("seed %d, entry %d: %s", seed, entry.index(), LogCommand.kindOf(entry.payload()))
            .isEqualTo(CommandCodec.decodeResult(result));
      }
    }

    /** Applies the missing entries, and compares the replica with the reference. */
    void catchUp(Migrated migrated) throws SQLException {
      ChatFixture replica = migrated.replica();
      try {
        for (int from = (int) replica.chat.lastAppliedIndex(); from < size(); from += 50) {
          Agreement.apply(log, from, Math.min(size(), from + 50), replica);
        }
        Agreement.assertEqual(replica, reference);
        assertThat(replica.events)
            .isEqualTo(reference.events.subList(migrated.earlierEvents(), reference.events.size()));
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ", migrated after entry " + migrated.index(), e);
      }
    }
  }
}
