package dchat.http.endpoint.account;

import static dchat.http.api.Futures.await;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import dchat.chat.account.PeopleQueries;
import dchat.service.Services;
import dchat.service.SignInLimits;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Limits the registrations of an address. Those that a valid invitation allows don't count, because
 * the invitation limits them, and a whole office may share the address.
 */
final class RegistrationLimit {
  private static final int MAX_INVITATIONS = 1_000;

  private final Services services;
  private final SignInLimits limits;
  private final PeopleQueries queries;
  private final Executor blocking;

  /**
   * With open registration, a used-up invitation isn't refused, so this node counts the uses left.
   */
  private final Map<String, Integer> uses =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
          return size() > MAX_INVITATIONS;
        }
      };

  RegistrationLimit(Services services, Executor blocking) {
    this.services = services;
    this.blocking = blocking;
    limits = services.authenticator().limits();
    queries = new PeopleQueries(services.history());
  }

  /**
   * Runs a registration within the limit.
   *
   * @param registration runs its argument if it has created an account
   * @throws dchat.service.Refusal if the address has made too many attempts
   */
  HttpResponse run(
      String address, Optional<String> invitation, Function<Runnable, HttpResponse> registration) {
    if (invitation.isEmpty()) {
      limits.beforeRegistration(address);
      return registration.apply(() -> {});
    }
    limits.beforeInvited(address);
    var created = new AtomicBoolean();
    boolean counts = false;
    try {
      noteUses(invitation.get());
      HttpResponse response = registration.apply(() -> created.set(true));
      counts = !(created.get() && covers(invitation.get()));
      return response;
    } finally {
      // An attempt that failed, for example on a busy node, has revealed nothing about the code.
      limits.afterInvited(address, counts);
    }
  }

  /** Returns how many more accounts an invitation allows, as far as this node knows. */
  int usesLeft(String invitation) {
    long now = services.clock().millis();
    return await(supplyAsync(() -> queries.usesLeft(invitation, now), blocking));
  }

  /** Looks before the registration, which may take the last use. */
  private void noteUses(String invitation) {
    int left = usesLeft(invitation);
    synchronized (uses) {
      if (left > 0) {
        uses.putIfAbsent(invitation, left);
      } else {
        uses.remove(invitation);
      }
    }
  }

  /** Returns whether an invitation has allowed the registration that has just succeeded. */
  private boolean covers(String invitation) {
    if (!services.policy().isRegistrationOpen()) {
      return true;
    }
    synchronized (uses) {
      return uses.containsKey(invitation) && uses.merge(invitation, -1, Integer::sum) >= 0;
    }
  }
}
