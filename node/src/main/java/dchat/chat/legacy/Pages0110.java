package dchat.chat.legacy;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentions;
import dchat.chat.paging.PageEndings;
import dchat.chat.paging.PageRules;
import dchat.chat.paging.PageState;
import dchat.chat.paging.PageTables.Group;
import dchat.chat.paging.RoundRules;
import dchat.chat.paging.StoredPage;
import dchat.chat.thread.FollowerRules;
import dchat.chat.thread.FollowerTables;
import dchat.chat.thread.ReplyRules;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Paging in 0.11.0, which took each further message of a program's alert for a repeat. */
final class Pages0110 extends PageRules {
  /** An alert that fires again this soon continues its page. */
  private static final Duration FLAPPING = Duration.ofMinutes(30);

  Pages0110(CommandBatch batch) {
    super(new Endings(new Rounds(batch)));
  }

  @Override
  public boolean isOnCall(String group) {
    return false;
  }

  @Override
  public boolean isSecondGroup(String group) {
    return false;
  }

  @Override
  public Mentions ordinary(LogCommand command, Mentions mentions, Moment now) {
    return mentions;
  }

  @Override
  protected void deletedIn(long root, Moment now) {}

  @Override
  protected void firesWithoutCalling(long root, Moment now) {}

  @Override
  protected void called(long root, List<Group> groups, boolean ignored, Moment now)
      throws SQLException {
    CommandBatch.Added added = batch.addedAt(now.index()).orElseThrow();
    Optional<StoredPage> earlier = endings.checked(root, now);
    boolean isRepeat =
        isByProgram(added)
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
      if (earlier.filter(page -> page.isTakenLately(batch.clockMillis())).isEmpty()) {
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
    long clock = batch.clockMillis();
    if (page.state().isStopped()
        || page.isResolved() && !StoredPage.isRecent(page.resolvedAtMillis(), FLAPPING, clock)) {
      return false;
    }
    return page.state() == PageState.WAITING
        || StoredPage.isRecent(page.changedAtMillis(), StoredPage.SILENCE, clock);
  }

  /** Whoever is called follows the thread, and rounds record nothing for the health. */
  private static final class Rounds extends RoundRules {
    Rounds(CommandBatch batch) {
      super(batch);
    }

    @Override
    public void call(Set<Long> accounts, long root, Moment now) throws SQLException {
      super.call(accounts, root, now);
      if (root != now.index()) {
        long room = batch.addedAt(now.index()).orElseThrow().place().id();
        new Followers(batch).called(root, room, now.index());
      }
    }

    @Override
    protected void recordRound(StoredPage page, int round, boolean callsNobody, Moment now) {}

    @Override
    protected Set<Long> withoutBusy(Set<Long> onCall, StoredPage page) throws SQLException {
      String calls =
          """
          SELECT count(*) FROM chat_activity a JOIN chat_page p ON p.root = a.thread
          WHERE a.account = ? AND a.is_read IN (0, 1) AND a.log_index > ? AND p.rounds > 0
            AND p.last_round = a.message AND %s
          """
              .formatted(StoredPage.IS_WAITING);
      Set<Long> called = new TreeSet<>();
      for (long account : onCall) {
        if (tables.sql().first(calls, row -> row.getInt(1), account, page.lastRound()).orElseThrow()
            < MAX_PER_INTERVAL) {
          called.add(account);
        }
      }
      return called;
    }
  }

  /** Each change of a room or group checks all open pages, and no earlier page is kept. */
  private static final class Endings extends PageEndings {
    Endings(RoundRules rounds) {
      super(rounds);
    }

    @Override
    protected boolean belongsTo(StoredPage page, long message) throws SQLException {
      return tables.belongsToPage(message);
    }

    @Override
    protected void tellTakers(long root, Moment now) {}

    @Override
    protected void roomChanged(String name, boolean isArchived, boolean isPublic, Moment now)
        throws SQLException {
      super.roomChanged(name, true, true, now);
    }

    @Override
    protected void roomDeleted(Moment now) throws SQLException {
      check(tables.detached(), now);
      super.roomDeleted(now);
    }

    @Override
    protected void checkOpen(String condition, Moment now, Object... values) throws SQLException {
      String all = StoredPage.SELECT + StoredPage.IS_OPEN + " ORDER BY 1";
      check(tables.sql().list(all, StoredPage::read), now);
    }

    @Override
    protected void remove(long root) throws SQLException {
      tables.remove(root);
    }
  }

  /** A program's page makes people follow its thread, too. */
  static final class Followers extends FollowerRules {
    Followers(CommandBatch batch) {
      super(batch);
    }

    @Override
    protected String starters() {
      return FollowerTables.STARTERS_IF.formatted(FollowerTables.IS_PERSONAL);
    }

    void called(long root, long conversation, long index) throws SQLException {
      tables.addMentioned(root, index, index);
      tables.addStarters(starters(), root, conversation, index - 1);
    }
  }
}
