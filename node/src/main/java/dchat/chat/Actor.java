package dchat.chat;

import dchat.chat.account.Account;
import dchat.chat.command.Role;
import java.util.Optional;

/**
 * The person who runs a moderation command.
 *
 * @param account empty for an administrator with the admin token
 * @param address the client's address
 */
public record Actor(Optional<Account> account, Role role, String address) {

  /** Returns the name for the audit log. No account can have the administrator's name. */
  public String name() {
    return account.map(Account::name).orElse(role == Role.OWNER ? "administrator" : "unknown");
  }

  public Permissions.Person person() {
    return new Permissions.Person(name(), account);
  }

  public boolean is(long id) {
    return account.filter(a -> a.id() == id).isPresent();
  }
}
