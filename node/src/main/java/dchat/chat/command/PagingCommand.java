package dchat.chat.command;

import java.util.List;
import java.util.Optional;

/** Commands for pages: mentions of a group that repeat until somebody takes them. */
public sealed interface PagingCommand extends LogCommand {
  int MIN_SECONDS = 10;
  int MAX_SECONDS = 86_400;
  int MAX_TAKEN_AT_ONCE = 500;

  /**
   * Makes mentions of a group page, or changes how.
   *
   * @param everySeconds the time between two rounds
   * @param then the group that is called too from the third round on
   */
  @Stored(name = "set_paging", format = LogCommand.PAGING)
  record SetPaging(Origin origin, String group, int everySeconds, Optional<String> then)
      implements PagingCommand, ByModerator {
    /** Refuses invalid names, and an interval outside the limits. */
    public SetPaging {
      if (!ChatSyntax.isName(group)
          || !then.map(name -> ChatSyntax.isName(name) && !name.equals(group)).orElse(true)
          || everySeconds < MIN_SECONDS
          || everySeconds > MAX_SECONDS) {
        throw new IllegalArgumentException("the groups or the interval aren't valid");
      }
    }
  }

  /** Makes mentions of a group ordinary again, and stops its pages. */
  @Stored(name = "stop_paging", format = LogCommand.PAGING)
  record StopPaging(Origin origin, String group) implements PagingCommand, ByModerator {}

  /**
   * Takes pages. They are named by their ids, so a late repetition can't take a later page.
   *
   * @param pages the log indexes of the messages that paged
   */
  @Stored(name = "take_pages", format = LogCommand.PAGING)
  record TakePages(Origin origin, List<Long> pages) implements PagingCommand, ByAnyAccount {
    /** As many pages as one entry can take without making other writes wait. */
    public static final int PORTION = 50;

    /** Refuses an empty or a longer list. */
    public TakePages {
      pages = List.copyOf(pages);
      if (pages.isEmpty() || pages.size() > MAX_TAKEN_AT_ONCE) {
        throw new IllegalArgumentException("no pages, or too many");
      }
    }
  }

  /** Posts the round or notice that a thread's page is due for at this entry's time, if any. */
  @Stored(name = "advance_page", format = LogCommand.PAGING)
  record AdvancePage(long root) implements PagingCommand, ByNode {}
}
