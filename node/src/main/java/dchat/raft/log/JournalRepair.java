package dchat.raft.log;

import dchat.raft.cluster.NodeId;
import dchat.storage.Damage;
import dchat.storage.RootCause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans the journal, rewrites it if it is damaged, and scans it again. The rewrite is a checkpoint
 * that includes the entries. One transaction stores it, and only then are the rows that it replaces
 * deleted, so a crash at any step leaves either the old journal or an intact one.
 *
 * <p>Used only by the {@link EventJournal}, between its writes.
 */
final class JournalRepair {
  private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

  /** The pause between two pages of a scan, which limits it to about 8 MiB a second. */
  private static final Duration PAUSE = Duration.ofMillis(62);

  private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

  /** How often a rewrite waits for compaction. An idle or short log may never be compacted. */
  static final int MAX_WAITS = 4;

  /** The journal's actor. */
  interface Owner {
    long lastSequenceNr();

    /** Returns a scan that expects the current state. */
    JournalScan newScan();

    /** Runs the scan's next step on another thread, and passes the result to {@link #onStep}. */
    void step(JournalScan scan, Duration after);

    /** Starts to store the current state. Returns false if no snapshot can describe it. */
    boolean rewrite();

    /** Returns whether the log is larger than usual. A rewrite needs three times its memory. */
    boolean awaitsCompaction();

    /** Requests another check. Replaces an earlier call that isn't due yet. */
    void checkAgain(Duration after);
  }

  private final NodeId self;
  private final JournalChecks checks;
  private final Owner journal;

  /** The check in progress answers the first {@link #beingAnswered}, the next one all others. */
  private final List<JournalChecks.Request> requests = new ArrayList<>();

  private int beingAnswered;
  private boolean checkpointedDuringScan;
  private boolean rewritten;
  private int waitsForCompaction;

  /** The last event that the rewrite in progress replaces. */
  private OptionalLong rewriting = OptionalLong.empty();

  JournalRepair(NodeId self, JournalChecks checks, Owner journal) {
    this.self = self;
    this.checks = checks;
    this.journal = journal;
  }

  void onRequest(JournalChecks.Request request) {
    requests.add(request);
    beginIfRequested();
  }

  private void beginIfRequested() {
    if (beingAnswered == 0 && !requests.isEmpty()) {
      beingAnswered = requests.size();
      rewritten = false;
      scan(Duration.ZERO);
    }
  }

  private void scan(Duration after) {
    checkpointedDuringScan = false;
    rewriting = OptionalLong.empty();
    journal.step(journal.newScan(), after);
  }

  void onStep(JournalScan scan, JournalScan.Result result) {
    switch (result) {
      case JournalScan.Unfinished() -> journal.step(scan, PAUSE);
      case JournalScan.Damaged(var reason) -> onDamaged(reason);
      case JournalScan.Replayed(var highest) when highest > journal.lastSequenceNr() ->
          onDamaged("record " + highest + " was never written");
      case JournalScan.Replayed _ -> {
        waitsForCompaction = 0;
        if (rewritten) {
          LOG.info("{} has rewritten its journal, which is intact again", self);
        }
        end();
      }
      case JournalScan.Unavailable(var reason) -> {
        LOG.warn("{} couldn't check its journal, and will try again later: {}", self, reason);
        end();
      }
    }
  }

  private void onDamaged(String reason) {
    if (checkpointedDuringScan) {
      // The scan may have seen a newer snapshot than it expected, or missed deleted events.
      scan(PAUSE);
    } else if (rewritten) {
      giveUp(reason);
    } else {
      LOG.error(
          "The journal of {} is damaged: {}. The node rewrites it from memory. Check its disk",
          self,
          reason);
      rewritten = true;
      rewriting = OptionalLong.of(journal.lastSequenceNr());
      if (journal.awaitsCompaction() && waitsForCompaction++ < MAX_WAITS) {
        postpone("its log has to be compacted first");
      } else if (!journal.rewrite()) {
        giveUp(reason);
      }
    }
  }

  /** Call it before a checkpoint is stored, and before the events that it replaces are deleted. */
  void onCheckpoint() {
    checkpointedDuringScan = true;
  }

  void onNotStored(long sequenceNr, Throwable cause) {
    if (Damage.isIn(cause)) {
      onDamagedPage(sequenceNr);
    } else if (isRewriting(sequenceNr)) {
      postpone(RootCause.describe(cause));
    }
  }

  void onDeleted(long sequenceNr) {
    if (isRewriting(sequenceNr)) {
      scan(Duration.ZERO);
    }
  }

  /** Recovery skips the replaced events, but damaged pages would block all later deletions. */
  void onNotDeleted(long sequenceNr, Throwable cause) {
    if (Damage.isIn(cause)) {
      onDamagedPage(sequenceNr);
    } else {
      onDeleted(sequenceNr);
    }
  }

  /** An ordinary checkpoint can meet a page that no scan reads. A scan in progress goes on. */
  private void onDamagedPage(long sequenceNr) {
    reportUnrepairable(JournalScan.DAMAGED_PAGE);
    if (isRewriting(sequenceNr)) {
      end();
    }
  }

  private boolean isRewriting(long sequenceNr) {
    return rewriting.equals(OptionalLong.of(sequenceNr));
  }

  private void postpone(String reason) {
    LOG.warn("{} can't rewrite its journal now, and will try again soon: {}", self, reason);
    journal.checkAgain(RETRY_AFTER);
    end();
  }

  private void giveUp(String reason) {
    reportUnrepairable(reason);
    end();
  }

  private void reportUnrepairable(String reason) {
    LOG.error("{} can't repair its journal: {}. Check its disk", self, reason);
    checks.unrepairable("the journal is damaged and can't be rewritten: " + reason);
  }

  private void end() {
    List<JournalChecks.Request> answered = requests.subList(0, beingAnswered);
    answered.forEach(request -> request.done().complete(null));
    answered.clear();
    beingAnswered = 0;
    rewriting = OptionalLong.empty();
    beginIfRequested();
  }
}
