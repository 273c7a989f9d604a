package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.LogCommand;
import dchat.chat.thread.ThreadSummary;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What holds for the tables of threads after every entry of any log. */
public final class ThreadInvariants {

  /** Each query finds the rows that break a rule. */
  private static final Map<String, String> VIOLATIONS =
      Map.of(
          "replies without a root",
          """
          SELECT log_index FROM chat_event e WHERE type = 'chat' AND thread IS NOT NULL
            AND NOT EXISTS (SELECT 1 FROM chat_event r WHERE r.log_index = e.thread
              AND r.type = 'chat' AND r.thread IS NULL AND r.conversation = e.conversation)
          """,
          "summaries without a root",
          """
          SELECT root FROM chat_thread t WHERE NOT EXISTS (SELECT 1 FROM chat_event r
            WHERE r.log_index = t.root AND r.thread IS NULL AND r.conversation = t.conversation)
          """,
          "followers without a root",
          "SELECT root FROM chat_follower WHERE root NOT IN (SELECT log_index FROM chat_event)",
          "deleted accounts that follow",
          """
          SELECT account FROM chat_follower
          WHERE account NOT IN (SELECT id FROM chat_account WHERE deleted_at IS NULL)
          """,
          "followers whose newest reply is gone",
          """
          SELECT root FROM chat_follower f WHERE last_reply > 0 AND NOT EXISTS (SELECT 1
            FROM chat_event WHERE log_index = f.last_reply AND thread = f.root AND text IS NOT NULL)
          """,
          "pages whose message isn't in their thread, or in a room",
          """
          SELECT root FROM chat_page p WHERE NOT EXISTS (SELECT 1 FROM chat_event m
            WHERE m.log_index = p.message AND coalesce(m.thread, m.log_index) = p.root
              AND m.conversation >= 0)
          """,
          "pages that name an erased account",
          """
          SELECT root FROM (SELECT root, taker FROM chat_page UNION SELECT root, taker FROM chat_past_page
            UNION SELECT root, account FROM chat_page_call) AS pages
          WHERE taker NOT IN (SELECT id FROM chat_account)
          """,
          "groups of pages without a root, or that don't page",
          """
          SELECT root FROM chat_page_group WHERE root NOT IN (SELECT log_index FROM chat_event)
            OR active < 2 AND name NOT IN (SELECT s.name FROM chat_paging s JOIN chat_group g ON g.name = s.name)
          """);

  /** An import counts the threads that it has changed at its end. */
  private static final String IS_COUNTED = " NOT IN (SELECT root FROM chat_stale_thread)";

  private record Reply(long root, long index, String author) {}

  private ThreadInvariants() {}

  /** Fails if a summary differs from a recount, or if anything lacks its root. */
  public static void check(ChatFixture replica) throws SQLException {
    long index = replica.chat.lastAppliedIndex();
    // An empty summary outlives its page, because its version tells clients that the page is gone.
    boolean mayHavePaged = replica.chat.formatInUse() >= LogCommand.PAGING;
    try (var sql = Statements.open(replica.data().chat().reader())) {
      for (var violation : VIOLATIONS.entrySet()) {
        assertThat(sql.list(violation.getValue(), row -> row.getLong(1)))
            .as("%s after entry %d", violation.getKey(), index)
            .isEmpty();
      }
      assertThat(
              sql.list(
                  "SELECT root || ' ' || replies || ' ' || last_reply || ' ' || authors FROM"
                      + " chat_thread WHERE (replies > 0 OR last_reply > 0 OR authors <> '' OR"
                      + " state IS NULL AND "
                      + !mayHavePaged
                      + ") AND root"
                      + IS_COUNTED
                      + " ORDER BY root",
                  row -> row.getString(1)))
          .as("summaries after entry %d", index)
          .isEqualTo(recount(sql));
    }
  }

  private static List<String> recount(Statements sql) throws SQLException {
    Map<Long, List<Reply>> threads = new TreeMap<>();
    for (Reply reply :
        sql.list(
            "SELECT thread, log_index, CASE WHEN account IS NULL THEN '~' || author ELSE author END"
                + " FROM chat_event WHERE thread IS NOT NULL AND thread"
                + IS_COUNTED
                + " AND type = 'chat' AND text IS NOT NULL ORDER BY log_index DESC",
            row -> new Reply(row.getLong(1), row.getLong(2), row.getString(3)))) {
      threads.computeIfAbsent(reply.root(), root -> new ArrayList<>()).add(reply);
    }
    return threads.values().stream().map(ThreadInvariants::summary).toList();
  }

  private static String summary(List<Reply> newestFirst) {
    Reply last = newestFirst.getFirst();
    List<String> authors =
        newestFirst.stream()
            .map(Reply::author)
            .distinct()
            .limit(ThreadSummary.MAX_AUTHORS)
            .toList();
    return "%d %d %d %s"
        .formatted(last.root(), newestFirst.size(), last.index(), String.join(",", authors));
  }
}
