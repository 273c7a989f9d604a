package dchat.chat.account;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.Role;
import dchat.chat.command.SsoCommand.Newcomer;
import dchat.chat.command.SsoCommand.SsoSignIn;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Decides whether a person whom the provider vouches for gets an account, and under which name. */
final class NewcomerRules {
  private static final int MAX_NAMESAKES = 200;

  private final CommandBatch batch;
  private final AccountRules accounts;

  NewcomerRules(CommandBatch batch, AccountRules accounts) {
    this.batch = batch;
    this.accounts = accounts;
  }

  /** Creates an account whose id is the entry's index, or returns why not. */
  Optional<Reason> register(SsoSignIn command, Moment now) throws SQLException {
    Newcomer person = command.newcomer();
    // The first account owns the chat, and that must not be whoever arrives first.
    if (!batch.moderation().roles().containsValue(Role.OWNER)) {
      return Optional.of(Reason.SSO_NOT_ADMITTED);
    }
    var former = new FormerIdentities(batch);
    Optional<Reason> obstacle = former.obstacle(command.identity(), person.invitation(), now);
    if (obstacle.isPresent()) {
      return obstacle;
    }
    boolean isAdmitted =
        batch.policy().sso().admits(person.domain(), person.groups())
            && !batch.tables().codes().isLimited(person.invitation());
    Optional<String> inviter = isAdmitted ? Optional.empty() : inviter(person, now);
    if (!isAdmitted && inviter.isEmpty()) {
      return Optional.of(
          person.invitation().isPresent() ? Reason.INVITATION_INVALID : Reason.SSO_NOT_ADMITTED);
    }
    if (!person.insists() && mayHaveAccount(person, command.identity().issuer())) {
      return Optional.of(Reason.SSO_LINK_FIRST);
    }
    Optional<String> name = freeName(person.names().getFirst(), now);
    if (name.isEmpty()) {
      return Optional.of(Reason.NAME_TAKEN);
    }
    Account account = Account.registered(now.index(), name.get(), now.atMillis());
    create(account, command, inviter, now);
    former.returned(command.identity(), account, accounts.limits(), now);
    return Optional.empty();
  }

  private void create(Account account, SsoSignIn command, Optional<String> inviter, Moment now)
      throws SQLException {
    Newcomer person = command.newcomer();
    accounts.save(account);
    batch.markStale(now);
    if (person.displayName().isPresent()) {
      accounts.setDisplayName(account, person.displayName(), now.index());
    }
    accounts.useInvitation(person.invitation(), inviter.isPresent(), now);
    String reason = inviter.map(by -> "invited by " + by).orElse(SsoRules.THROUGH_PROVIDER);
    var actor = new Actor(Optional.of(account), Role.MEMBER, command.session().address());
    batch.audit(actor, AuditLog.Act.on(account, "register", reason), now);
  }

  private Optional<String> inviter(Newcomer person, Moment now) throws SQLException {
    return person.invitation().isEmpty()
            || batch.policy().isRegistrationClosed()
            || accounts.limits().hasLostAllRooms(person.invitation(), now)
        ? Optional.empty()
        : new PreparedAccess(batch).inviter(person.invitation().get(), now.atMillis());
  }

  /** Returns whether a person's account with one of these names has no link to this provider. */
  private boolean mayHaveAccount(Newcomer person, String issuer) throws SQLException {
    List<Account> namesakes =
        batch
            .accounts()
            .all()
            .filter(account -> batch.moderation().role(account.id()) != Role.BOT)
            .filter(
                account ->
                    person.names().contains(account.key())
                        || person.displayName().isPresent()
                            && person.displayName().equals(account.displayName()))
            .toList();
    var links = new LinkTables(batch.tables().sql());
    for (Account account : namesakes) {
      if (links.of(account.id()).filter(to -> to.identity().issuer().equals(issuer)).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private Optional<String> freeName(String wanted, Moment now) throws SQLException {
    for (int number = 1; number <= MAX_NAMESAKES; number++) {
      String name = number == 1 ? wanted : ChatSyntax.withEnding(wanted, "-" + number);
      if (!ChatSyntax.isReservedForAccounts(name)
          && !batch.permissions().isReserved(name, now.atMillis())
          && !accounts.isTaken(name)) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }
}
