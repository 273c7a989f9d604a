package dchat.http.api;

import dchat.chat.account.Account;
import dchat.chat.command.Role;
import dchat.http.message.Problem;
import dchat.service.BannedRanges;
import dchat.service.Services;
import java.net.InetAddress;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * Refuses requests from banned addresses. Owners of the chat, the admin token and the cluster's own
 * servers are exempt, so that a ban can always be lifted and never separates the cluster.
 */
public final class AddressBans {
  private final Services services;
  private final ClientAddress addresses;
  private final AdminAccess administrators;
  private final MemberAddresses members;
  private final BannedRanges ranges = new BannedRanges();

  /**
   * @param blocking looks up the names of servers
   */
  public AddressBans(
      HttpSettings settings, Services services, AdminAccess administrators, Executor blocking) {
    this.services = services;
    addresses = new ClientAddress(settings);
    this.administrators = administrators;
    members = new MemberAddresses(() -> services.consensus().status().membership(), blocking);
  }

  /** Returns why this request is refused; empty if it isn't. */
  public Optional<Problem> refusal(HttpRequest request) {
    members.follow();
    return refusal(addresses.of(request), OptionalLong.empty())
        .filter(ban -> !isOwner(sender(request)))
        .filter(ban -> administrators.refusal(request).isPresent());
  }

  /**
   * Returns why a request from this address is refused; empty if it isn't.
   *
   * @param reader the account that sends it; empty for a guest
   */
  public Optional<Problem> refusal(Optional<InetAddress> address, OptionalLong reader) {
    return services
        .refusal(address, ranges)
        .filter(ban -> !isOwner(reader) && !members.contain(address.orElseThrow()))
        .map(Rejections::of);
  }

  private OptionalLong sender(HttpRequest request) {
    return Request.bearer(request)
        .flatMap(services.authenticator()::owner)
        .map(Account::id)
        .map(OptionalLong::of)
        .orElseGet(OptionalLong::empty);
  }

  private boolean isOwner(OptionalLong account) {
    return account.isPresent() && services.moderation().role(account.getAsLong()) == Role.OWNER;
  }
}
