package dchat.chat.account;

import dchat.chat.command.SsoCommand.Identity;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Writes the links of single sign-on, in the transaction of its connection. */
record LinkTables(Statements sql) {

  Optional<Link> of(long account) throws SQLException {
    return sql.first(Link.SELECT + " WHERE account = ?", Link::of, account);
  }

  Optional<Link> of(Identity identity) throws SQLException {
    return sql.first(
        Link.SELECT + " WHERE issuer = ? AND subject = ?",
        Link::of,
        identity.issuer(),
        identity.subject());
  }

  List<Link> refused() throws SQLException {
    return sql.list(Link.SELECT + " WHERE refused <> 0", Link::of);
  }

  void save(Link link) throws SQLException {
    sql.update("DELETE FROM chat_sso_link WHERE account = ?", link.account());
    sql.update(
        "INSERT INTO chat_sso_link (account, issuer, subject, label, sealed, version, checked_at,"
            + " refused, given) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
        link.account(),
        link.identity().issuer(),
        link.identity().subject(),
        link.identity().label(),
        link.sealed(),
        link.version(),
        link.checkedAtMillis(),
        link.refused() ? 1L : 0L,
        String.join(",", link.given()));
  }

  void save(IncompleteCheck doubt) throws SQLException {
    deleteDoubt(doubt.account());
    sql.update(
        "INSERT INTO chat_sso_doubt (account, vouched, reason, confirmed_at) VALUES (?, ?, ?, ?)",
        doubt.account(),
        doubt.vouched() ? 1L : 0L,
        doubt.reason(),
        doubt.confirmedAtMillis());
  }

  void deleteDoubt(long account) throws SQLException {
    sql.update("DELETE FROM chat_sso_doubt WHERE account = ?", account);
  }

  /** Returns whether any link has moved. */
  boolean move(String from, String to) throws SQLException {
    return sql.update(
            "UPDATE chat_sso_link SET issuer = ? WHERE issuer = ?"
                + " AND subject NOT IN (SELECT subject FROM chat_sso_link WHERE issuer = ?)",
            to,
            from,
            to)
        > 0;
  }

  /** The link has no refresh token then, so owners are warned until the next single sign-on. */
  void liftRefusal(long account) throws SQLException {
    sql.update("UPDATE chat_sso_link SET refused = 0 WHERE account = ?", account);
  }

  /** Returns whether there was a link. */
  boolean delete(long account) throws SQLException {
    deleteDoubt(account);
    return sql.update("DELETE FROM chat_sso_link WHERE account = ?", account) > 0;
  }
}
