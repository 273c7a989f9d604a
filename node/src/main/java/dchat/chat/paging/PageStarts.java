package dchat.chat.paging;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.paging.PageTables.Group;
import dchat.chat.paging.StoredPage.Course;
import dchat.chat.thread.ReplyRules;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rules for a message that calls paging groups. A new alert pages even if the thread's page was
 * just taken, because the taker may not have seen it, and a missed page is worse than a needless
 * one.
 */
final class PageStarts {
  private static final int ROUNDS_AFTER_NEWS = 4;

  /** The thread's page, as the message finds it. */
  private enum Found {
    WAITING,
    TAKEN_LATELY,
    /** It was taken long ago, given up, stopped or resolved, or there is none. */
    OVER
  }

  private final CommandBatch batch;
  private final PageTables tables;
  private final RoundRules rounds;
  private final PageEndings endings;

  PageStarts(PageEndings endings) {
    this.endings = endings;
    rounds = endings.rounds;
    batch = rounds.batch;
    tables = rounds.tables;
  }

  /**
   * Applies the message that was just stored. Even a repeat is news if it names a group that this
   * thread hasn't paged.
   */
  void called(long root, List<Group> groups, boolean isRepeat, Moment now) throws SQLException {
    Optional<StoredPage> earlier = endings.checked(root, now);
    boolean isNews =
        !isRepeat || !tables.everPaged(root).containsAll(groups.stream().map(Group::name).toList());
    switch (earlier.map(this::found).orElse(Found.OVER)) {
      case WAITING -> {
        if (isNews) {
          join(earlier.orElseThrow(), groups, now);
        }
      }
      case TAKEN_LATELY -> {
        if (isNews) {
          // Its groups stay known, so that their repeats remain silent.
          tables.keep(root);
          start(root, groups, Course.of(now.index()), now);
        }
      }
      case OVER -> replace(root, earlier, groups, now);
    }
  }

  private Found found(StoredPage page) {
    if (page.isWaiting()) {
      return Found.WAITING;
    }
    return page.isTakenLately(batch.clockMillis()) ? Found.TAKEN_LATELY : Found.OVER;
  }

  /** Adds news to a page, but keeps its timer, so that frequent news can't delay escalation. */
  private void join(StoredPage page, List<Group> groups, Moment now) throws SQLException {
    tables.addGroups(page.root(), groups);
    tables.save(
        page.root(), page.course().withNews(now.index(), page.rounds() + ROUNDS_AFTER_NEWS));
    rounds.call(onCall(groups, page.isEscalated(), now), page.root(), now);
  }

  /** A page that nobody has answered passes on its groups, its escalation and its warning. */
  private void replace(long root, Optional<StoredPage> earlier, List<Group> groups, Moment now)
      throws SQLException {
    List<Group> all = new ArrayList<>(groups);
    Course course = Course.of(now.index());
    if (earlier.filter(StoredPage::isOpen).isPresent()) {
      all.addAll(tables.groupsOf(root));
      course = course.afterUnanswered(earlier.get().changedAtMillis());
      endings.ended(earlier.get(), now);
    }
    endings.remove(root);
    start(root, all, course, now);
  }

  /** Starts a page. If it calls nobody, its first round is due at once, to tell the thread. */
  private void start(long root, List<Group> groups, Course course, Moment now) throws SQLException {
    Set<Long> called = onCall(groups, course.isEscalated(), now);
    tables.start(
        root, now.index(), rounds.isNobody(called) ? StoredPage.DUE_AT_ONCE : batch.clockMillis());
    tables.save(root, course);
    tables.addGroups(root, groups);
    new ReplyRules(batch).summaryChanged(root, now.index());
    rounds.call(called, root, now);
  }

  private Set<Long> onCall(List<Group> groups, boolean isEscalated, Moment now)
      throws SQLException {
    CommandBatch.Added added = batch.addedAt(now.index()).orElseThrow();
    return rounds.onCall(groups, isEscalated, added.place(), added.author());
  }
}
