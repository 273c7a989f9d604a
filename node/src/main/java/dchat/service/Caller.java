package dchat.service;

import dchat.chat.account.Account;
import dchat.chat.command.SessionRef;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A signed-in user who sends a request.
 *
 * @param account the account as of the arrival of the request
 */
public record Caller(Account account, SessionRef session) {
  public long id() {
    return account.id();
  }

  public String name() {
    return account.name();
  }

  /** Returns the account of a reader, or empty for a guest. */
  public static OptionalLong idOf(Optional<Caller> reader) {
    return reader.map(caller -> OptionalLong.of(caller.id())).orElseGet(OptionalLong::empty);
  }
}
