package dchat.sso;

import dchat.chat.command.MailCommand.ProvideAddress;
import dchat.chat.mail.MailAddresses;
import dchat.service.Services;
import dchat.service.Tokens;
import java.util.Optional;

/** Finds the e-mail address that an account should get from the provider. */
record ProvidedAddress(Services services) {
  /**
   * Returns the command, unless it would change nothing. If it is lost, the next sign-in or check
   * repeats it. Blocks on the disk.
   */
  Optional<ProvideAddress> change(long account, Claims claims) {
    return claims
        .address()
        .filter(_ -> services.mail().isPresent() && services.policy().sso().usesEmail())
        .filter(
            address ->
                new MailAddresses(services.history())
                    .all(account).stream().limit(1).allMatch(old -> old.yieldsTo(address)))
        .map(address -> new ProvideAddress(account, address, new Tokens().next()));
  }
}
