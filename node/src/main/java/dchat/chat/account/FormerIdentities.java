package dchat.chat.account;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Restriction;
import dchat.chat.command.Sha256;
import dchat.chat.command.SsoCommand.Identity;
import dchat.chat.moderation.InheritedRestrictions;
import dchat.storage.Statements;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Recognises a person who returns through the provider after their account was deleted or unlinked.
 * Otherwise a new account would free them from a ban, a mute, a limit or a deactivation.
 */
record FormerIdentities(CommandBatch batch) {
  private record Former(long account, long barredAtMillis) {}

  private Statements sql() {
    return batch.tables().sql();
  }

  /** Call this before an account loses its link. */
  void unlinking(Account account) throws SQLException {
    Optional<Link> link = new LinkTables(sql()).of(account.id());
    if (link.isPresent() && batch.ruleSet().followsHolders()) {
      forget(link.get().identity());
      sql()
          .update(
              "INSERT INTO chat_former_identity (hash, account, barred_at) VALUES (?, ?, 0)",
              hash(link.get().identity()),
              account.id());
    }
  }

  /** Call this before an account is deleted. Nothing stays of somebody without a restriction. */
  void deleting(Account account, Moment now) throws SQLException {
    unlinking(account);
    var restrictions = new InheritedRestrictions(batch).of(account.id(), now);
    if (batch.moderation().isDeactivated(account.id())
        || batch.moderation().isLimited(account.id())
        || restrictions.stream().anyMatch(r -> isBan(r) && r.untilMillis().isEmpty())) {
      // Without the account, so that it outlasts an erasure.
      sql()
          .update(
              "UPDATE chat_former_identity SET account = 0, barred_at = ? WHERE account = ?",
              now.atMillis(),
              account.id());
    } else if (restrictions.isEmpty()) {
      sql().update("DELETE FROM chat_former_identity WHERE account = ?", account.id());
    }
  }

  /**
   * Returns why this person gets no new account. Only an invitation that was made after the
   * deletion lifts a bar, because the person may have kept an earlier one.
   */
  Optional<Reason> obstacle(Identity identity, Optional<String> invitation, Moment now)
      throws SQLException {
    Optional<Former> found = find(identity);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Former former = found.get();
    boolean isBarred =
        former.account() == 0
            ? invitation.isEmpty() || !isMadeSince(invitation.get(), former.barredAtMillis(), now)
            : batch.moderation().isDeactivated(former.account());
    if (isBarred) {
      return Optional.of(Reason.DEACTIVATED);
    }
    return new InheritedRestrictions(batch)
        .of(former.account(), now).stream()
            .filter(FormerIdentities::isBan)
            .findAny()
            .map(ban -> Reason.BANNED);
  }

  private boolean isMadeSince(String invitation, long millis, Moment now) throws SQLException {
    return batch.tables().codes().isInvitationValid(invitation, now.atMillis())
        && sql()
            .exists(
                "SELECT 1 FROM chat_invitation WHERE code = ? AND made_at > ?", invitation, millis);
  }

  /** Gives a new account the restrictions of the person's former one. */
  void returned(Identity identity, Account account, LimitRules limits, Moment now)
      throws SQLException {
    Optional<Former> former = find(identity);
    if (former.isPresent()) {
      new InheritedRestrictions(batch).copy(former.get().account(), account, now);
      limits.inherit(former.get().account(), account, now);
      forget(identity);
    }
  }

  private static boolean isBan(Restriction restriction) {
    return restriction.kind() == Restriction.Kind.BAN && restriction.room().isEmpty();
  }

  private Optional<Former> find(Identity identity) throws SQLException {
    return sql()
        .first(
            "SELECT account, barred_at FROM chat_former_identity WHERE hash = ?",
            row -> new Former(row.getLong(1), row.getLong(2)),
            hash(identity));
  }

  private void forget(Identity identity) throws SQLException {
    sql().update("DELETE FROM chat_former_identity WHERE hash = ?", hash(identity));
  }

  /** Leaves out the issuer, because the provider may move to another URL. */
  private static String hash(Identity identity) {
    byte[] subject = identity.subject().getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(Sha256.of(subject));
  }
}
