package dchat.verification;

import dchat.chat.command.LogCommand;
import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.chat.command.VerificationCommand.Verify;
import dchat.lifecycle.Lifecycle;
import dchat.lifecycle.Stage;
import dchat.raft.StateMachine;
import dchat.raft.log.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The chat as consensus sees it. Passes the entries about verifications to {@link Verification},
 * and sends peers no state that other nodes contradict.
 */
final class VerifiedStateMachine implements StateMachine {

  private final Tables tables;
  private final Lifecycle lifecycle;
  private final StateMachine chat;
  private final Verification verification;

  /** Verifications up to this index were about a state that a snapshot has replaced. */
  private long installedIndex;

  /** The stage in which the tables were copied aside. One copy per dispute is enough. */
  private Optional<Stage> keptIn = Optional.empty();

  VerifiedStateMachine(Tables tables, Lifecycle lifecycle, Verification verification) {
    this.lifecycle = lifecycle;
    this.tables = tables;
    this.chat = tables.stateMachine();
    this.verification = verification;
  }

  /**
   * Commits after each {@link Verify} entry, because a reader can see the tables only as they are
   * between two transactions.
   */
  @Override
  public List<byte[]> apply(List<LogEntry> entries) {
    if (tables.isUnverifiedCopy() && verification.verifiedIndex() > installedIndex) {
      tables.confirmCopy();
    }
    List<byte[]> results = new ArrayList<>(entries.size());
    List<ReportHashes> reports = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      Optional<LogCommand> command = candidate(entries.get(i));
      if (command.isPresent() && command.get() instanceof ReportHashes report) {
        reports.add(report);
      } else if (command.isPresent() && command.get() instanceof Verify verify) {
        results.addAll(chat.apply(entries.subList(results.size(), i + 1)));
        reports.forEach(verification::onReport);
        reports.clear();
        verification.onVerify(entries.get(i).index(), verify, tables.isUnverifiedCopy());
      }
    }
    results.addAll(chat.apply(entries.subList(results.size(), entries.size())));
    reports.forEach(verification::onReport);
    return results;
  }

  /** Decodes only what may concern verifications, so that messages aren't decoded twice. */
  private static Optional<LogCommand> candidate(LogEntry entry) {
    if (entry.kind() != LogEntry.Kind.COMMAND
        || LogCommand.formatOf(entry.payload()) != LogCommand.VERIFIED_REPLICAS) {
      return Optional.empty();
    }
    try {
      return Optional.of(LogCommand.decode(entry.payload()));
    } catch (RuntimeException e) {
      // The chat rejects it.
      return Optional.empty();
    }
  }

  @Override
  public Optional<SnapshotReader> openSnapshotForPeer() {
    return verification.allowsSnapshot() && !lifecycle.isContradicted()
        ? chat.openSnapshotForPeer()
        : Optional.empty();
  }

  @Override
  public boolean isBeingBackedUp() {
    return chat.isBeingBackedUp();
  }

  @Override
  public boolean isContradicted() {
    return lifecycle.isContradicted();
  }

  @Override
  public SnapshotWriter receiveSnapshot() {
    // Here, the copy doesn't contain the snapshot yet.
    keepIfContradicted();
    SnapshotWriter writer = chat.receiveSnapshot();
    return new SnapshotWriter() {
      @Override
      public void write(byte[] chunk) {
        writer.write(chunk);
      }

      @Override
      public Optional<byte[]> request() {
        return writer.request();
      }

      @Override
      public void install(byte[] label) {
        keepIfContradicted();
        verification.beforeInstall();
        installedIndex = chat.lastAppliedIndex();
        writer.install(label);
      }

      @Override
      public void close() {
        writer.close();
      }
    };
  }

  /** Disputed tables may be the last correct ones. */
  private void keepIfContradicted() {
    Optional<Stage> stage = Optional.of(lifecycle.stage());
    if (lifecycle.isContradicted() && !keptIn.equals(stage)) {
      tables.copyAside();
      keptIn = stage;
    }
  }

  @Override
  public long lastAppliedIndex() {
    return chat.lastAppliedIndex();
  }

  @Override
  public Optional<String> historyId() {
    return chat.historyId();
  }

  @Override
  public long makeDurable() {
    return chat.makeDurable();
  }

  @Override
  public SnapshotReader openSnapshot() {
    return chat.openSnapshot();
  }

  @Override
  public int formatOf(byte[] command) {
    return chat.formatOf(command);
  }

  @Override
  public int readableFormat() {
    return chat.readableFormat();
  }

  @Override
  public int formatInUse() {
    return chat.formatInUse();
  }

  @Override
  public Optional<byte[]> installedLabel() {
    return chat.installedLabel();
  }
}
