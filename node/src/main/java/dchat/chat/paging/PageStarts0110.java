package dchat.chat.paging;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.paging.PageTables.Group;
import dchat.chat.thread.ReplyRules;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What 0.11.0 did in place of {@link PageStarts}. Entries of format 14 keep that effect. */
record PageStarts0110(
    CommandBatch batch, PageTables tables, RoundRules rounds, PageEndings endings) {
  /** An alert that fires again this soon continues its page. */
  private static final Duration FLAPPING = Duration.ofMinutes(30);

  void called(long root, List<Group> groups, boolean isByProgram, Moment now) throws SQLException {
    CommandBatch.Added added = batch.addedAt(now.index()).orElseThrow();
    Optional<StoredPage> earlier = endings.checked(root, now);
    boolean isRepeat =
        isByProgram
            && earlier.isPresent()
            && tables.everPaged(root).containsAll(groups.stream().map(Group::name).toList());
    if (isRepeat && absorbsRepeat(earlier.get())) {
      if (earlier.get().isResolved()) {
        tables.setResolved(root, 0);
        new ReplyRules(batch).summaryChanged(root, now.index());
      }
      return;
    }

    if (earlier.filter(StoredPage::isWaiting).isEmpty()) {
      // Only a group that has answered is spared the alert's next repeats.
      if (earlier.filter(StoredPage::isTakenAndUnresolved).filter(this::absorbsRepeat).isEmpty()) {
        tables.remove(root);
      }
      tables.start(root, now.index(), batch.clockMillis());
      new ReplyRules(batch).summaryChanged(root, now.index());
    } else if (!tables.groupsOf(root).containsAll(groups)) {
      // A group that joins gets several rounds, but an escalation isn't undone.
      int count = Math.min(earlier.orElseThrow().rounds(), RoundRules.FIRST_ESCALATED_ROUND - 1);
      tables.advance(root, PageState.WAITING, count, now.index(), batch.clockMillis());
    }
    tables.addGroups(root, groups);
    rounds.call(rounds.onCall(groups, false, added.place(), added.author()), root, now);
  }

  private boolean absorbsRepeat(StoredPage page) {
    if (page.state().isStopped()
        || page.isResolved()
            && !PageStarts.isRecent(page.resolvedAtMillis(), FLAPPING, batch.clockMillis())) {
      return false;
    }
    return page.state() == PageState.WAITING
        || PageStarts.isRecent(page.changedAtMillis(), PageStarts.SILENCE, batch.clockMillis());
  }
}
