package dchat.node.restore;

import dchat.backup.BackupContent;
import dchat.backup.BackupFolder;
import dchat.backup.BackupHeader;
import dchat.chat.ChatListener;
import dchat.chat.ChatStateMachine;
import dchat.chat.account.LinkQueries;
import dchat.chat.command.Policy;
import dchat.chat.event.PublicHistory;
import dchat.chat.health.HealthQueries;
import dchat.chat.snapshot.BackupFile;
import dchat.chat.snapshot.OlderBackup;
import dchat.chat.snapshot.RestoredAccess;
import dchat.node.config.StartException;
import dchat.storage.DataFolder;
import dchat.storage.OlderTables;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a checked backup into a node's databases. */
public final class Restoration {
  private final BackupFile backup;
  private final boolean keepTokens;
  private final PrintStream out;

  /**
   * Reads and checks the whole backup.
   *
   * @param source a backup, or a folder for its newest one
   * @param clusterName of the new cluster, if it is known
   * @param parent the folder in which the data folder will be
   * @param skipsFiles whether stored files may be missing or damaged
   */
  public Restoration(
      Path source,
      Path parent,
      Optional<String> clusterName,
      boolean keepTokens,
      boolean skipsFiles,
      PrintStream out)
      throws IOException {
    this.keepTokens = keepTokens;
    this.out = out;
    Path file = Files.isDirectory(source) ? BackupFolder.read(source).newest() : source;
    if (!file.equals(source)) {
      out.println("the newest backup is " + file);
    }
    BackupContent content = BackupContent.of(file);
    if (!skipsFiles) {
      // Both fail at once, whereas reading a large backup takes many minutes.
      content.requirePresent();
      requireSpace(file, content.bytes(), parent);
    }
    backup = BackupFile.check(content, skipsFiles);
    requireSpace(file, backup.restoredBytes(), parent);
    if (backup.header().isEmpty()) {
      throw new StartException.InTheWay(file + " is the backup of an empty cluster");
    }
    if (clusterName.equals(Optional.of(backup.header().cluster()))) {
      throw new StartException.InTheWay(
          "%s is a backup of cluster %s. The new cluster needs another name, because the old nodes"
                  .formatted(file, clusterName.get())
              + " might come back");
    }
  }

  private static void requireSpace(Path file, long bytes, Path parent) throws IOException {
    Path existing =
        Stream.iterate(parent, Path::getParent).filter(Files::exists).findFirst().orElseThrow();
    long free = Files.getFileStore(existing).getUsableSpace() >> 20;
    long needed = (bytes >> 20) + 32;
    if (free < needed) {
      throw new StartException.InTheWay(
          "%s needs at least %s MiB, but the disk of %s has only %s MiB left. Free some space, or mount a larger disk there"
              .formatted(file, needed, parent, free));
    }
  }

  public BackupHeader header() {
    return backup.header();
  }

  /**
   * What an administrator has to know about the restored chat.
   *
   * @param issuers the providers that accounts are linked to
   * @param targets the URLs of outgoing webhooks, by name
   * @param mailAddresses the number of confirmed ones
   */
  public record Restored(
      Policy policy,
      RestoredAccess access,
      List<String> issuers,
      Map<String, URI> targets,
      int mailAddresses) {}

  private static Restored describe(
      DataFolder folder, ChatStateMachine chat, RestoredAccess access) {
    var moderation = chat.view().moderation();
    Map<String, URI> targets = new TreeMap<>();
    for (var hook : moderation.hooks().values()) {
      hook.target().ifPresent(target -> targets.put(hook.name(), URI.create(target.url())));
    }
    var history = new PublicHistory(folder.chat().reader());
    List<String> issuers = new LinkQueries(history).issuers();
    int addresses = new HealthQueries(history).confirmedAddresses();
    return new Restored(moderation.policy(), access, issuers, targets, addresses);
  }

  private RestoredAccess.Tokens tokens() {
    return keepTokens ? RestoredAccess.Tokens.KEEP : RestoredAccess.Tokens.END;
  }

  /** Creates the databases in an empty folder. */
  public Restored fill(Path folder) throws SQLException {
    BackupHeader header = backup.header();
    try (DataFolder fresh = DataFolder.openForRestore(folder, header.cluster())) {
      new RestoreRecord(fresh.journal().writer()).save(header);
      String schema = fresh.chat().schemaVersion();
      if (header.schema().equals(schema)) {
        try (ChatStateMachine chat = chatIn(fresh)) {
          RestoredAccess access = chat.restore(backup, tokens());
          return describe(fresh, chat, access);
        }
      }
      requireOlderRelease(backup, Integer.parseInt(schema));
    }
    return migrate(folder);
  }

  private static void requireOlderRelease(BackupFile backup, int present) {
    String schema = backup.header().schema();
    int version = schema.matches("[0-9]{1,9}") ? Integer.parseInt(schema) : Integer.MAX_VALUE;
    String mismatch =
        "%s has tables of version %s, but this DChat has version %d: "
            .formatted(backup.path(), schema, present);
    if (version > present) {
      throw new StartException.InTheWay(
          mismatch + "restore it with the newer DChat that created it");
    }
    if (version < OlderBackup.OLDEST_SCHEMA) {
      throw new StartException.InTheWay(
          mismatch
              + "it is older than 0.2.0, so restore it with the DChat that created it, then start"
              + " this DChat on the folder to upgrade it");
    }
  }

  private Restored migrate(Path folder) throws SQLException {
    BackupHeader header = backup.header();
    try (OlderTables older = new OlderTables(folder, header.cluster(), header.schema())) {
      OlderBackup.load(backup, older.writer());
    }
    try (DataFolder migrated = DataFolder.openForRestore(folder, header.cluster())) {
      RestoredAccess access = OlderBackup.finish(backup, migrated.chat().writer(), tokens());
      try (ChatStateMachine chat = chatIn(migrated)) {
        return describe(migrated, chat, access);
      }
    }
  }

  private static ChatStateMachine chatIn(DataFolder folder) {
    return new ChatStateMachine(folder.chat().writer(), folder.chat().reader(), ChatListener.all());
  }

  /** Prints what was restored into {@code data}, and what no longer works. */
  public void report(Restored restored, Path data) {
    BackupHeader header = header();
    Instant madeAt = header.madeAt();
    out.printf(
        "restored cluster %s up to entry %d, backed up by %s at %s, into %s%n",
        header.cluster(), header.index(), header.node(), madeAt, data);
    restored
        .access()
        .lostFiles()
        .forEach(file -> out.println("skipped a missing or damaged file: " + file));
    out.println(
        "policy: "
            + restored.policy().values().entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining(" ")));
    warnings(restored.policy()).forEach(out::println);
    int invitations = restored.access().invitations();
    out.printf(
        "%s and all codes for lost passwords from the backup no longer work%n",
        invitations == 1 ? "1 invitation" : invitations + " invitations");
    printTokens(restored.access());
    out.println(
        "the backup doesn't include changes made since "
            + madeAt
            + ": repeat later erasures, deleted accounts, bans, roles and new passwords."
            + " Passwords that were changed since work again."
            + " Second factors are as they were then, but without recovery codes."
            + " 'dchat audit' on the old cluster lists them, if it still runs");
  }

  private void printTokens(RestoredAccess access) {
    String state = keepTokens ? "keep their tokens, even if revoked since" : "are stopped";
    if (!access.webhooks().isEmpty()) {
      out.printf(
          "these webhooks %s: %s. 'dchat hook renew NAME' gives one a new token%n",
          state, String.join(", ", access.webhooks()));
    }
    if (!access.bots().isEmpty()) {
      out.printf(
          "these bots %s: %s. 'dchat account renew NAME' gives one a new token%n",
          state, String.join(", ", access.bots()));
    }
    if (!keepTokens && !(access.webhooks().isEmpty() && access.bots().isEmpty())) {
      out.println(
          "their alerts don't arrive until then. If no token was revoked since the backup,"
              + " restore again with --keep-tokens");
    }
  }

  /** The policy comes from the backup, whatever the node's configuration says. */
  private static List<String> warnings(Policy policy) {
    List<String> open = new ArrayList<>();
    if (policy.guestsMayRead()) {
      open.add(policy.guestsMayWrite() ? "Guests can read and write" : "Guests can read");
    }
    if (policy.isRegistrationOpen()) {
      open.add((open.isEmpty() ? "E" : "e") + "veryone can register");
    }
    return open.isEmpty()
        ? List.of()
        : List.of(
            String.join(", and ", open)
                + ". To close the chat when it runs: dchat policy set guests=deny"
                + " registration=invite");
  }
}
