package dchat.chat.account;

import dchat.chat.command.Role;
import dchat.chat.command.SsoCommand.Identity;
import dchat.chat.moderation.Moderation;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Connects an account with a person at an OpenID provider.
 *
 * @param sealed the encrypted refresh token; empty if there is none
 * @param version the log index of the last change
 * @param checkedAtMillis when the provider last accepted or refused the person
 * @param given what the account has from the provider's groups, see {@link ProviderGroupRules}
 */
public record Link(
    long account,
    Identity identity,
    String sealed,
    long version,
    long checkedAtMillis,
    boolean refused,
    List<String> given) {

  static final String SELECT =
      "SELECT account, issuer, subject, label, sealed, version, checked_at, refused, given"
          + " FROM chat_sso_link";

  /** In {@code given} if the last readable groups included one of {@code sso.admit-groups}. */
  static final String ADMITTED = "admitted";

  /** Replaces {@link #ADMITTED} when they no longer do. */
  static final String LEFT = "left";

  /** Returns whether the provider has ever listed an admitted group for the person. */
  public boolean wasInAdmittedGroup() {
    return given.contains(ADMITTED) || hasLeftAdmittedGroups();
  }

  /** Returns whether it has, but not in its last readable list. */
  public boolean hasLeftAdmittedGroups() {
    return given.contains(LEFT);
  }

  /** Returns whether the account has a role or a group from the provider's groups. */
  public boolean hasRoleOrGroups() {
    return !List.of(ADMITTED, LEFT).containsAll(given);
  }

  /**
   * Returns whether this account is the last owner. Owners whom the provider has refused can't sign
   * in, and so can't repair a wrong policy. If that is all of them, the last is the latest.
   *
   * @param links at least the refused ones
   * @param exists whether an account exists
   */
  public boolean isOfLastOwner(Moderation moderation, List<Link> links, LongPredicate exists) {
    List<Long> lockedOut =
        links.stream()
            .filter(other -> other.refused && (!refused || other.version < version))
            .map(Link::account)
            .toList();
    return moderation.role(account) == Role.OWNER
        && moderation.roles().keySet().stream()
            .filter(other -> other != account && moderation.role(other) == Role.OWNER)
            .filter(other -> exists.test(other) && !moderation.isDeactivated(other))
            .allMatch(lockedOut::contains);
  }

  static Link of(ResultSet row) throws SQLException {
    String given = row.getString("given");
    return new Link(
        row.getLong("account"),
        new Identity(row.getString("issuer"), row.getString("subject"), row.getString("label")),
        row.getString("sealed"),
        row.getLong("version"),
        row.getLong("checked_at"),
        row.getLong("refused") != 0,
        given.isEmpty() ? List.of() : List.of(given.split(",")));
  }
}
