package dchat.chat.push;

import dchat.chat.Moment;
import dchat.chat.account.AccountTables;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.PushCommand.FoundPush;
import dchat.chat.command.PushCommand.RecordPush;
import dchat.chat.command.PushCommand.SetPush;
import dchat.storage.Statements;
import java.sql.SQLException;

/**
 * The rules for devices that get notifications while the chat is closed there. {@link
 * AccountTables} removes a device with its session, unless {@link LapsedDevices} keeps it.
 */
public record PushRules(Statements sql) {

  /** The session has been checked. Another one on the same device no longer gets anything. */
  public ChatResult set(SetPush command, Moment now) throws SQLException {
    sql.update(
        "DELETE FROM chat_push WHERE session = ? OR address = ?",
        command.session().session(),
        command.address());
    if (!command.address().isEmpty()) {
      sql.update(
          "INSERT INTO chat_push (session, account, address, key, secret, muted, since, at)"
              + " VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
          command.session().session(),
          command.session().account(),
          command.address(),
          command.key(),
          command.secret(),
          String.join(" ", command.muted()),
          now.index(),
          now.atMillis());
    }
    return new Accepted(now.index(), false);
  }

  public ChatResult found(FoundPush command, Moment now) throws SQLException {
    int added =
        sql.update(
            "INSERT INTO chat_push_sender (only_row, public_key, private_key, sent_index)"
                + " VALUES (1, ?, ?, ?) ON CONFLICT (only_row) DO NOTHING",
            command.publicKey(),
            command.privateKey(),
            now.index());
    return new Accepted(now.index(), added == 0);
  }

  public ChatResult record(RecordPush command, Moment now) throws SQLException {
    sql.update(
        "UPDATE chat_push_sender SET sent_index = ? WHERE sent_index < ?",
        command.upTo(),
        command.upTo());
    for (String address : command.ended()) {
      sql.update("DELETE FROM chat_push WHERE address = ?", address);
    }
    return new Accepted(now.index(), false);
  }
}
