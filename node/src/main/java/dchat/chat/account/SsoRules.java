package dchat.chat.account;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.AccountCommand.LogIn;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.RequestIds;
import dchat.chat.command.Role;
import dchat.chat.command.SsoCommand;
import dchat.chat.command.SsoCommand.Identity;
import dchat.chat.command.SsoCommand.SsoConfirm;
import dchat.chat.command.SsoCommand.SsoDoubt;
import dchat.chat.command.SsoCommand.SsoLink;
import dchat.chat.command.SsoCommand.SsoRefuse;
import dchat.chat.command.SsoCommand.SsoSignIn;
import dchat.chat.command.SsoCommand.SsoUnlink;
import dchat.chat.event.PersonalEvent;
import dchat.chat.mail.MailRules;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** The rules of single sign-on. An account belongs to issuer and subject, never to a name. */
public final class SsoRules {
  static final String THROUGH_PROVIDER = "through single sign-on";

  /** No account can have this name. */
  static final AuditLog.Author PROVIDER = new AuditLog.Author(0, "single sign-on", "");

  private final CommandBatch batch;
  private final AccountRules accounts;
  private final LinkTables links;

  /** Creates the rules for one batch. */
  public SsoRules(CommandBatch batch, AccountRules accounts) {
    this.batch = batch;
    this.accounts = accounts;
    links = new LinkTables(batch.tables().sql());
  }

  /** Starts a session, which also lifts an earlier refusal. */
  public ChatResult signIn(SsoSignIn command, Moment now) throws SQLException {
    String id = RequestIds.providerAnswer(command.answer());
    Optional<ChatResult> earlier = batch.repeated(id, command.session().tokenHash());
    if (earlier.isPresent()) {
      return earlier.get();
    }
    Optional<Link> link = links.of(command.identity());
    if (link.isEmpty()) {
      Optional<Reason> rejection = new NewcomerRules(batch, accounts).register(command, now);
      if (rejection.isPresent()) {
        return new Rejected(rejection.get());
      }
    }
    Account account = batch.account(link.map(Link::account).orElse(now.index())).orElseThrow();
    if (startSession(account, command, now) instanceof Rejected rejected) {
      return rejected;
    }
    return batch.once(
        id,
        command.session().tokenHash(),
        Optional.empty(),
        now.index(),
        () -> {
          save(account.id(), command.identity(), command.sealed(), link, now);
          if (link.isPresent()) {
            var actor = new Actor(Optional.of(account), Role.MEMBER, command.session().address());
            batch.audit(actor, AuditLog.Act.on(account, "sign-in", THROUGH_PROVIDER), now);
          }
        });
  }

  private ChatResult startSession(Account account, SsoSignIn command, Moment now)
      throws SQLException {
    SsoCommand.NewSession session = command.session();
    var logIn =
        new LogIn(
            command.answer(),
            account.id(),
            account.passwordIndex(),
            session.tokenHash(),
            session.takeover(),
            session.idleMillis(),
            session.totalMillis(),
            Optional.empty());
    var device = new Session.Device(session.device(), session.address());
    return accounts.startSession(logIn, Optional.of(device), now);
  }

  /** Links the sender's account. That replaces a link to a former provider. */
  public ChatResult link(Actor actor, SsoLink command, Moment now) throws SQLException {
    if (actor.account().isEmpty()) {
      return new Rejected(Reason.SIGN_IN_REQUIRED);
    }
    Account account = actor.account().get();
    Identity identity = command.identity();
    Optional<Link> same = links.of(identity);
    boolean isTaken =
        same.isPresent()
            ? same.get().account() != account.id()
            : links
                .of(account.id())
                .filter(other -> other.identity().issuer().equals(identity.issuer()))
                .isPresent();
    return batch.once(
        RequestIds.providerAnswer(command.answer()),
        account.id() + " " + command.sealed(),
        isTaken ? Optional.of(Reason.SSO_LINKED) : Optional.empty(),
        now.index(),
        () -> {
          save(account.id(), identity, command.sealed(), same, now);
          batch.audit(actor, AuditLog.Act.on(account, "sso-link", ""), now);
        });
  }

  /** Some providers send a refresh token only the first time, so an earlier one stays. */
  private void save(long account, Identity identity, String sealed, Optional<Link> old, Moment now)
      throws SQLException {
    links.deleteDoubt(account);
    links.save(
        new Link(
            account,
            identity,
            sealed.isEmpty() ? old.map(Link::sealed).orElse("") : sealed,
            now.index(),
            now.atMillis(),
            false,
            old.map(Link::given).orElse(List.of())));
  }

  /** Removes a link. The sessions end, because the wrong person may have started them. */
  public ChatResult unlink(Actor actor, SsoUnlink command, Moment now) throws SQLException {
    Optional<Account> account = batch.account(command.account());
    if (account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    new FormerIdentities(batch).unlinking(account.get());
    if (!links.delete(command.account())) {
      return new Accepted(now.index(), true);
    }
    new MailRules(batch).unlinked(command.account());
    if (!actor.is(command.account())) {
      accounts.save(accounts.withoutDevices(account.get(), Session.End.LOGGED_OUT));
      batch.tell(new PersonalEvent.SessionsChanged(now.index(), command.account()));
    }
    batch.audit(actor, AuditLog.Act.on(account.get(), "sso-unlink", ""), now);
    return new Accepted(now.index(), false);
  }

  /** Stores the next refresh token, and gives and takes what the person's groups stand for. */
  public ChatResult confirm(SsoConfirm command, Moment now) throws SQLException {
    Optional<Link> checked = unchanged(command.account(), command.version());
    if (checked.isPresent()) {
      renew(checked.get(), command.sealed(), command.groups(), now.atMillis(), now);
      links.deleteDoubt(command.account());
    }
    return new Accepted(now.index(), checked.isEmpty());
  }

  /** Stores why a check was incomplete, and whatever it has brought. */
  public ChatResult doubt(SsoDoubt command, Moment now) throws SQLException {
    Optional<Link> checked = unchanged(command.account(), command.version());
    if (checked.isPresent()) {
      long confirmedAt = command.vouched() ? now.atMillis() : checked.get().checkedAtMillis();
      if (command.renewed()) {
        renew(checked.get(), command.sealed(), command.groups(), confirmedAt, now);
      }
      links.save(
          new IncompleteCheck(command.account(), command.vouched(), command.reason(), confirmedAt));
    }
    return new Accepted(now.index(), checked.isEmpty());
  }

  private void renew(
      Link link, String next, Optional<List<String>> groups, long confirmedAtMillis, Moment now)
      throws SQLException {
    List<String> given =
        groups.isPresent()
            ? new ProviderGroupRules(batch, accounts, link).follow(groups.get(), now)
            : link.given();
    String sealed = next.isEmpty() ? link.sealed() : next;
    links.save(
        new Link(
            link.account(), link.identity(), sealed, now.index(), confirmedAtMillis, false, given));
  }

  /** Follows a provider to its new URL. */
  public ChatResult move(SsoCommand.SsoMove command, Moment now) throws SQLException {
    return new Accepted(now.index(), !links.move(command.from(), command.to()));
  }

  /**
   * Ends all sessions, and the codes with which the person could return under another name. Their
   * bots and outgoing webhooks stop. Incoming ones can't read and go on, because the provider gives
   * the same answer for a token that has only expired.
   */
  public ChatResult refuse(SsoRefuse command, Moment now) throws SQLException {
    Optional<Link> checked = unchanged(command.account(), command.version());
    if (checked.isPresent()) {
      Link link = checked.get();
      Account account = batch.account(link.account()).orElseThrow();
      links.save(
          new Link(
              account.id(), link.identity(), "", now.index(), now.atMillis(), true, link.given()));
      new PreparedAccess(batch).revokeCodesFrom(account);
      accounts.saveLapsed(account.without(all -> true, Session.End.REFUSED), now.atMillis());
      batch.tell(new PersonalEvent.SessionsChanged(now.index(), account.id()));
      if (batch.ruleSet().followsHolders()) {
        accounts.revokeReset(account.id());
        new PreparedAccess(batch).stopHooksOf(account, hook -> hook.target().isPresent(), now);
        new BotRules(batch, accounts).stopAllOf(account, now);
      }
      batch.audit(PROVIDER, AuditLog.Act.on(account, "sso-refused", ""), now);
    }
    return new Accepted(now.index(), checked.isEmpty());
  }

  /** The person may have signed in again while the provider was asked about their old token. */
  private Optional<Link> unchanged(long account, long version) throws SQLException {
    return links.of(account).filter(link -> link.version() == version && !link.refused());
  }
}
