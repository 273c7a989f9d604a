package dchat.chat.legacy;

import dchat.chat.CommandBatch;
import dchat.chat.RuleSet;
import dchat.chat.command.NamedThread;
import dchat.chat.command.WebhookCommand.PostByHook.Arrival;
import dchat.chat.message.PostingRules;
import dchat.chat.paging.PageRules;
import dchat.chat.paging.PageTables;
import dchat.chat.thread.FollowerRules;
import dchat.chat.webhook.Hook;
import dchat.chat.webhook.HookCopies;
import dchat.chat.webhook.HookRules;
import dchat.chat.webhook.HookThreadRules;
import dchat.chat.webhook.Reported;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;

/** The rules of 0.9.0 to 0.11.0, for formats 13 and 14, where they differ from today's. */
public class Rules090 extends Rules0120 {
  @Override
  public boolean remembersAdmittedGroups() {
    return false;
  }

  @Override
  public PageRules pages(CommandBatch batch) {
    return new Pages0110(batch);
  }

  @Override
  public FollowerRules followers(CommandBatch batch) {
    return new Pages0110.Followers(batch);
  }

  /** A thread knows only its last message, and loses its key even while it pages. */
  @Override
  protected HookRules hooks(CommandBatch batch, PostingRules posting) {
    var copies =
        new HookCopies(batch.tables().sql()) {
          @Override
          protected boolean lags(Arrival arrival, long message, List<Request> recent) {
            return false;
          }
        };
    var threads =
        new HookThreadRules(batch) {
          @Override
          protected void makeRoom(Hook hook) throws SQLException {
            for (long root : keys.surplus(hook, 1)) {
              batch.tables().hooks().forgetThread(root);
            }
          }

          @Override
          protected Reported after(Reported before, NamedThread named, int truncated) {
            return named.state().isEmpty()
                ? before
                : new Reported(named.fires(), named.alerts(), 0);
          }
        };
    return new HookRules(batch, posting, copies, threads);
  }

  /** A second group could be deleted, and a new group with its name must not inherit that role. */
  @Override
  protected void replacedBy(RuleSet next, Statements sql) throws SQLException {
    if (!(next instanceof Rules090)) {
      new PageTables(sql).forgetDeletedSecondGroups();
    }
  }

  @Override
  public boolean keepsLimitedFromPrograms() {
    return false;
  }

  @Override
  public boolean auditsInFull() {
    return false;
  }

  @Override
  public boolean marksWebhookMessages() {
    return false;
  }

  @Override
  public boolean ignoresPlaceholdersForOwner() {
    return false;
  }

  @Override
  public boolean reportsEachFailedCall() {
    return false;
  }
}
