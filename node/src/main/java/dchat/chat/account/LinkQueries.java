package dchat.chat.account;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.SsoCommand.Identity;
import dchat.chat.event.PublicHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads the links of single sign-on. All methods block on the disk. */
public final class LinkQueries {
  private final ReadOnlyJdbi reading;

  /** Reads from the database of this history. */
  public LinkQueries(PublicHistory history) {
    reading = history.reading();
  }

  /** Returns all links, those of the oldest accounts first. */
  public List<Link> all() {
    return select(" ORDER BY account");
  }

  /** Returns the links of the people whom the provider has refused. */
  public List<Link> refused() {
    return select(" WHERE refused <> 0");
  }

  /** Returns the providers that accounts are linked to. */
  public List<String> issuers() {
    return reading.withHandle(
        handle ->
            handle
                .select(
                    "SELECT DISTINCT issuer FROM chat_sso_link WHERE account IN (SELECT id FROM"
                        + " chat_account WHERE deleted_at IS NULL) ORDER BY issuer")
                .map((row, context) -> row.getString(1))
                .list());
  }

  /** Returns the doubts by account. */
  public Map<Long, IncompleteCheck> doubts() {
    return reading.withHandle(
        handle ->
            handle
                .select(IncompleteCheck.SELECT)
                .map((row, context) -> IncompleteCheck.of(row))
                .collect(Collectors.toMap(IncompleteCheck::account, doubt -> doubt)));
  }

  /** Returns what decides about an account's password. */
  public PasswordUse passwordUse(long account) {
    return reading.withHandle(
        handle ->
            handle.select(PasswordUse.SELECT, account).map((row, _) -> PasswordUse.of(row)).one());
  }

  /** Returns an account's link. */
  public Optional<Link> of(long account) {
    return select(" WHERE account = ?", account).stream().findAny();
  }

  /** Returns the link of a person at a provider. */
  public Optional<Link> of(Identity person) {
    return select(" WHERE issuer = ? AND subject = ?", person.issuer(), person.subject()).stream()
        .findAny();
  }

  private List<Link> select(String condition, Object... values) {
    return reading.withHandle(
        handle ->
            handle
                .select(Link.SELECT + condition, values)
                .map((row, context) -> Link.of(row))
                .list());
  }
}
