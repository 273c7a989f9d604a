package dchat.sso;

import dchat.chat.account.Link;
import dchat.service.OidcSettings;
import dchat.service.Services;
import dchat.service.SingleSignOn;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.Cancellable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the leader ask the provider whether it still accepts each linked person, by using their
 * refresh token. The outcome of each check is replicated, so a new leader continues where the last
 * one has stopped. {@link CheckRounds} decides whose access ends.
 */
public final class AccessChecks {
  private static final Logger LOG = LoggerFactory.getLogger(AccessChecks.class);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private final OidcSettings settings;
  private final Services services;
  private final Executor blocking;
  private final ProviderChecks checks;
  private final CheckRounds rounds;

  /**
   * Creates the checks without starting them.
   *
   * @param blocking runs queries
   */
  public AccessChecks(OidcSettings settings, Services services, Executor blocking) {
    this.settings = settings;
    this.services = services;
    this.blocking = blocking;
    checks = new ProviderChecks(settings, services);
    rounds = new CheckRounds(checks, this::standings, settings.checkEvery(), services.clock());
  }

  /** Starts the checks if there is a provider. */
  public static Cancellable start(Services services, Executor blocking) {
    Optional<OidcSettings> oidc = services.accountSettings().oidc();
    if (oidc.isEmpty()) {
      return Cancellable.alreadyCancelled();
    }
    var checks = new AccessChecks(oidc.get(), services, blocking);
    Duration pause = Collections.min(List.of(LONGEST_PAUSE, oidc.get().checkEvery().dividedBy(2)));
    return services.jobs().every("single sign-on", pause, Thread::startVirtualThread, checks::run);
  }

  /** Checks everybody who is due, if this node leads. Blocks until that is done. */
  public void run() {
    checks.saveEarlier();
    if (!services.consensus().status().isLeader()) {
      services.sso().forget();
      rounds.forget();
    } else if (checks.mayAsk()) {
      moveLinks();
      rounds.run();
      report(CheckWarning.of(standings(), services));
    }
  }

  /**
   * An earlier leader's last tokens must be here, and a majority must be able to store the next.
   */
  private List<Standing> standings() {
    services.consensus().awaitLatest().toCompletableFuture().join();
    return CompletableFuture.supplyAsync(() -> Standing.all(services), blocking).join();
  }

  private void moveLinks() {
    if (settings.previousIssuer().isEmpty()) {
      return;
    }
    List<Link> links = standings().stream().map(Standing::link).toList();
    try {
      IssuerMove.needed(settings, links, () -> checks.provider().issuer()).forEach(checks::submit);
    } catch (ProviderException e) {
      // The checks fail for the same reason, and report it.
      LOG.debug("single sign-on: links will be moved later: {}", e.getMessage());
    }
  }

  private void report(Optional<String> trouble) {
    if (!trouble.equals(services.sso().trouble().map(SingleSignOn.Trouble::description))) {
      trouble.ifPresentOrElse(
          text -> LOG.warn("single sign-on: {}", text),
          () -> LOG.info("single sign-on: the checks work again"));
    }
    services.sso().report(trouble, services.clock().millis());
  }
}
