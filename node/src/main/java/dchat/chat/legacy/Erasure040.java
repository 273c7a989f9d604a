package dchat.chat.legacy;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.AccountRules;
import dchat.chat.moderation.PolicyRules;
import dchat.chat.retention.ErasureRules;
import dchat.chat.retention.ErasureTables;
import dchat.chat.retention.EventErasureTables;
import dchat.chat.retention.ExpiryTables;
import dchat.chat.retention.PersonErasureTables;
import dchat.storage.Statements;

/** How 0.4.0 erases. Messages expire only in the order of the log. */
class Erasure040 extends ErasureRules {

  /**
   * A step erases any number of a person's messages outside of threads, and the last one replaces
   * the name everywhere.
   */
  static class People extends PersonErasureTables {
    People(Statements sql, EventErasureTables events) {
      super(sql, events, false);
    }

    @Override
    protected int partOfPerson() {
      return Integer.MAX_VALUE;
    }

    @Override
    protected long partOfRenaming() {
      return Long.MAX_VALUE;
    }
  }

  /** A direct conversation leaves the lists with its last event, even if earlier ones stay. */
  static class Expiry extends ExpiryTables {
    Expiry(Statements sql, EventErasureTables events) {
      super(sql, events, false);
    }

    @Override
    protected void relistDirects(long upTo) {}
  }

  Erasure040(CommandBatch batch, AccountRules accounts, PolicyRules policy) {
    super(batch, accounts, policy, tables(batch.tables().sql()));
  }

  private static ErasureTables tables(Statements sql) {
    var events = new EventErasureTables(sql);
    return new ErasureTables(
        new People(sql, events), ErasureTables.of(sql, false).rooms(), new Expiry(sql, events));
  }

  @Override
  protected void searchExpiredLater(Moment now) {}
}
