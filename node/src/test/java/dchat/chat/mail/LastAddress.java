package dchat.chat.mail;

import dchat.chat.event.PublicHistory;
import java.util.Optional;

/** Reads the e-mail address that an account has set last. */
public final class LastAddress {
  private LastAddress() {}

  /** Returns it, whatever its status. */
  public static Optional<MailAddress> of(PublicHistory history, long account) {
    return new MailAddresses(history)
        .all(account).reversed().stream().filter(found -> !found.address().isEmpty()).findFirst();
  }
}
