package dchat.sso;

import dchat.chat.account.Account;
import dchat.chat.account.IncompleteCheck;
import dchat.chat.account.Link;
import dchat.chat.account.LinkQueries;
import dchat.service.OidcSettings;
import dchat.service.Services;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Whether the provider has recently vouched for a linked person. It follows from the replicated
 * state, the settings and the time, so all nodes report the same.
 *
 * @param reason why the person or their groups aren't confirmed, as a part of a sentence
 */
record Standing(
    Account account,
    Link link,
    Optional<IncompleteCheck> doubt,
    Status status,
    Optional<String> reason) {

  enum Status {
    CONFIRMED,
    /** The provider is asked, but hasn't vouched for the person. */
    UNCONFIRMED,
    /** The provider isn't asked. */
    UNCHECKED,
    REFUSED
  }

  /** Returns the standing of each link, those of the oldest accounts first. Blocks on the disk. */
  static List<Standing> all(Services services) {
    var links = new LinkQueries(services.history());
    Map<Long, IncompleteCheck> doubts = links.doubts();
    Optional<TokenSeal> seal = services.accountSettings().oidc().map(TokenSeal::new);
    return links.all().stream()
        .flatMap(
            link ->
                services
                    .accounts()
                    .withId(link.account())
                    .map(
                        one ->
                            of(
                                one,
                                link,
                                Optional.ofNullable(doubts.get(one.id())),
                                seal,
                                services))
                    .stream())
        .toList();
  }

  private static Standing of(
      Account account,
      Link link,
      Optional<IncompleteCheck> doubt,
      Optional<TokenSeal> seal,
      Services services) {
    Optional<String> noted = doubt.map(IncompleteCheck::reason);
    if (link.refused()) {
      return new Standing(account, link, doubt, Status.REFUSED, noted);
    }
    Optional<String> unchecked = whyUnchecked(link, seal, services);
    if (unchecked.isPresent()) {
      return new Standing(account, link, doubt, Status.UNCHECKED, unchecked);
    }
    if (doubt.filter(one -> !one.vouched()).isPresent()) {
      return new Standing(account, link, doubt, Status.UNCONFIRMED, noted);
    }
    long interval = services.accountSettings().oidc().orElseThrow().checkEvery().toMillis();
    return services.clock().millis() - link.checkedAtMillis() > 2 * interval
        ? new Standing(
            account, link, doubt, Status.UNCONFIRMED, Optional.of("the check is overdue"))
        : new Standing(account, link, doubt, Status.CONFIRMED, noted);
  }

  private static Optional<String> whyUnchecked(
      Link link, Optional<TokenSeal> seal, Services services) {
    Optional<OidcSettings> settings = services.accountSettings().oidc();
    if (settings.isEmpty()) {
      return Optional.of("single sign-on is turned off");
    }
    if (services.moderation().isDeactivated(link.account())) {
      return Optional.of("the account is deactivated");
    }
    // The token of another provider must not be sent to this one.
    String issuer = link.identity().issuer();
    if (!settings.get().isIssuer(issuer) && !settings.get().isPreviousIssuer(issuer)) {
      return Optional.of(
          "there is no usable refresh token, because the link is to %s; if the provider has moved,"
                  .formatted(issuer)
              + " set dchat.accounts.oidc.previous-issuer");
    }
    if (link.sealed().isEmpty()) {
      return Optional.of(
          "there is no usable refresh token; signing in through the provider stores one, if the"
              + " client may have refresh tokens");
    }
    return seal.flatMap(key -> key.open(link.sealed(), link.identity())).isPresent()
        ? Optional.empty()
        : Optional.of(
            "there is no usable refresh token; if the client secret has changed, set"
                + " dchat.accounts.oidc.previous-client-secret");
  }

  long id() {
    return account.id();
  }

  /** Returns whether the leader asks the provider about this person. */
  boolean isChecked() {
    return status == Status.CONFIRMED || status == Status.UNCONFIRMED;
  }

  /** Returns when the provider last vouched for the person. Refusals of 0.4.0 didn't keep that. */
  Optional<Long> confirmedAtMillis() {
    return link.refused()
        ? doubt.map(IncompleteCheck::confirmedAtMillis)
        : Optional.of(link.checkedAtMillis());
  }
}
