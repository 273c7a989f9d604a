package dchat.chat.attention;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.ChatResult;
import java.sql.SQLException;

/** Ends a rule that concerns only its sender. */
public final class PreferenceChanges {

  private PreferenceChanges() {}

  /** Accepts the command, and tells the account's devices if it has changed anything. */
  public static ChatResult accept(CommandBatch batch, boolean isChanged, long account, Moment now)
      throws SQLException {
    if (isChanged) {
      batch.tell(batch.tables().preferences().changed(account, now.index()));
    }
    return new ChatResult.Accepted(now.index(), !isChanged);
  }
}
