package dchat.sso;

import dchat.chat.account.Account;
import dchat.chat.account.IncompleteCheck;
import dchat.chat.account.Link;
import dchat.chat.account.LinkQueries;
import dchat.chat.command.ChatResult;
import dchat.chat.command.LogCommand;
import dchat.chat.command.SsoCommand;
import dchat.chat.command.SsoCommand.Identity;
import dchat.chat.command.SsoCommand.SsoConfirm;
import dchat.chat.command.SsoCommand.SsoDoubt;
import dchat.chat.command.SsoCommand.SsoRefuse;
import dchat.chat.command.SsoPolicy;
import dchat.service.OidcSettings;
import dchat.service.Outcome;
import dchat.service.Services;
import dchat.sso.OpenIdProvider.Answer;
import dchat.sso.OpenIdProvider.Profile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the provider about people, and stores its answers. All methods block. */
final class ProviderChecks {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderChecks.class);
  private static final String NO_PROFILE =
      "the provider renews the token but sends no profile, as Authelia does for a deleted user";
  private static final String NOT_ADMITTED = "the provider lists no group of sso.admit-groups";

  private final OidcSettings settings;
  private final Services services;
  private final TokenSeal seal;
  private final Admission admission;

  /** Commands that the cluster hasn't stored yet. They may hold the only valid token. */
  private final Set<SsoCommand> unsaved = ConcurrentHashMap.newKeySet();

  private final Map<Long, Long> failureStoredAtMillis = new ConcurrentHashMap<>();
  private Optional<OpenIdProvider> provider = Optional.empty();

  /** Some providers have no profile for anybody, and then its absence means nothing. */
  private volatile boolean sendsProfiles;

  /**
   * What the provider has said about a person.
   *
   * @param version of the link after the answer was stored
   * @param cleared the objections that the answer disproves
   * @param isExplicit false for an error that needn't be about the person
   */
  record Reply(
      long account,
      long version,
      long atMillis,
      Set<Objection> cleared,
      Optional<Objection> objection,
      boolean isExplicit,
      String reason) {

    /** Returns whether the objection is clear enough if there is nobody else to ask. */
    boolean needsNoWitness() {
      return has(Objection.NOT_RENEWED) && isExplicit
          || has(Objection.LEFT) && cleared.contains(Objection.NO_CLAIM);
    }

    boolean has(Objection other) {
      return objection.equals(Optional.of(other));
    }
  }

  ProviderChecks(OidcSettings settings, Services services) {
    this.settings = settings;
    this.services = services;
    seal = new TokenSeal(settings);
    admission = new Admission(services);
  }

  /** Loading the library would delay the node's start. */
  synchronized OpenIdProvider provider() {
    if (provider.isEmpty()) {
      provider = Optional.of(new OpenIdProvider(settings, services.clock()));
    }
    return provider.get();
  }

  /** Tries again to store earlier answers. */
  void saveEarlier() {
    List.copyOf(unsaved).forEach(this::save);
  }

  /** Returns whether this node leads, and the stored tokens are the latest. */
  boolean mayAsk() {
    return services.consensus().status().isLeader() && unsaved.isEmpty();
  }

  /** Asks about these people at the same time. Returns nothing unless {@link #mayAsk}. */
  List<Reply> askAll(List<Standing> people) {
    if (!mayAsk()) {
      return List.of();
    }
    List<Supplier<Reply>> replies =
        people.stream()
            .map(one -> CompletableFuture.supplyAsync(() -> ask(one), Thread::startVirtualThread))
            .toList()
            .stream()
            .map(CompletableFuture::join)
            .toList();
    return replies.stream().map(Supplier::get).toList();
  }

  /** Stores the answer at once, unless its meaning depends on the answers about the others. */
  private Supplier<Reply> ask(Standing person) {
    Identity identity = person.link().identity();
    String token = seal.open(person.link().sealed(), identity).orElseThrow();
    Reply reply;
    try {
      Answer answer = provider().refresh(token, identity, services.policy().sso());
      if (answer.profile() == Profile.SENT) {
        sendsProfiles = true;
      } else if (answer.profile() != Profile.UNKNOWN && !sendsProfiles) {
        return () -> renewed(person, token, answer);
      }
      reply = renewed(person, token, answer);
    } catch (ProviderException e) {
      reply = failed(person, e);
    }
    Reply stored = reply;
    return () -> stored;
  }

  /**
   * A failed check is repeated every minute, but its reason is stored once per interval at most.
   */
  private Reply failed(Standing person, ProviderException failure) {
    long now = services.clock().millis();
    String reason = failure.getMessage();
    Optional<String> stored =
        person.doubt().filter(one -> !one.vouched()).map(IncompleteCheck::reason);
    long storedAt = failureStoredAtMillis.getOrDefault(person.id(), 0L);
    long version = person.link().version();
    if (stored.isEmpty()
        || !stored.get().equals(reason) && now - storedAt >= settings.checkEvery().toMillis()) {
      failureStoredAtMillis.put(person.id(), now);
      submit(SsoDoubt.only(person.id(), version, reason));
    }
    return new Reply(
        person.id(),
        version,
        now,
        Set.of(),
        Optional.of(Objection.NOT_RENEWED),
        failure.kind() == ProviderException.Kind.REFUSED,
        reason);
  }

  private Reply renewed(Standing person, String token, Answer answer) {
    SsoPolicy policy = services.policy().sso();
    Link link = person.link();
    String next = answer.refreshToken().orElse(token);
    boolean isStored = next.equals(token) && !seal.isOutdated(link.sealed(), link.identity());
    var confirm =
        new SsoConfirm(
            link.account(),
            link.version(),
            isStored ? "" : seal.seal(next, link.identity()),
            answer.groups());
    boolean hasLeft = admission.seemsEnded(link, answer);
    Optional<String> unconfirmed =
        whyUnconfirmed(person, answer, policy)
            .or(() -> Optional.of(Admission.LEFT).filter(any -> hasLeft));
    Optional<String> frozen = answer.whyGroupsAreKept(link);
    answer
        .remark()
        .filter(why -> frozen.isPresent())
        .ifPresent(
            why ->
                LOG.warn(
                    "single sign-on: {} keeps their groups: {}", person.account().name(), why));
    Optional<String> reason = unconfirmed.or(() -> frozen);
    long version =
        save(
            reason
                .<SsoCommand>map(why -> SsoDoubt.of(confirm, unconfirmed.isEmpty(), why))
                .orElse(confirm));
    new ProvidedAddress(services).change(link.account(), answer.claims()).ifPresent(this::submit);
    return new Reply(
        link.account(),
        version,
        services.clock().millis(),
        Objection.clearedBy(answer, policy),
        objection(person, answer, policy, hasLeft),
        true,
        reason.orElse(""));
  }

  private Optional<String> whyUnconfirmed(Standing person, Answer answer, SsoPolicy policy) {
    if (Objection.lacksRequiredGroup(answer, settings, policy)) {
      return Optional.of(NOT_ADMITTED + answer.remark().map(why -> " (" + why + ")").orElse(""));
    }
    return lacksProfile(person, answer) ? Optional.of(NO_PROFILE) : Optional.empty();
  }

  /** A new leader may have seen no profile yet, so an earlier leader's doubt stays. */
  private boolean lacksProfile(Standing person, Answer answer) {
    boolean wasMissed = person.doubt().map(IncompleteCheck::reason).equals(Optional.of(NO_PROFILE));
    return switch (answer.profile()) {
      case SENT -> false;
      case EMPTY, DENIED -> sendsProfiles || wasMissed;
      case UNKNOWN -> wasMissed;
    };
  }

  private Optional<Objection> objection(
      Standing person, Answer answer, SsoPolicy policy, boolean hasLeft) {
    if (answer.profile() == Profile.DENIED && lacksProfile(person, answer)) {
      return Optional.of(Objection.NO_PROFILE);
    }
    // People can choose to be in too many groups, so unreadable groups don't admit them.
    if (Objection.lacksRequiredGroup(answer, settings, policy)) {
      return Optional.of(Objection.NOT_ADMITTED);
    }
    if (hasLeft) {
      return Optional.of(Objection.LEFT);
    }
    return answer.lacksClaim() && person.link().hasRoleOrGroups()
        ? Optional.of(Objection.NO_CLAIM)
        : Optional.empty();
  }

  /** Acts on an objection that is about this person, and not a fault of the provider. */
  void uphold(Reply reply) {
    var noGroups = new SsoConfirm(reply.account(), reply.version(), "", Optional.of(List.of()));
    if (reply.has(Objection.NO_CLAIM)) {
      submit(
          reply.reason().equals(NO_PROFILE) ? SsoDoubt.of(noGroups, false, NO_PROFILE) : noGroups);
      return;
    }
    // Another owner may have been refused since the answer.
    if (reply.has(Objection.LEFT)
        && new LinkQueries(services.history())
            .of(reply.account())
            .filter(admission::isLastOwner)
            .isPresent()) {
      return;
    }
    String name = services.accounts().withId(reply.account()).map(Account::name).orElse("nobody");
    LOG.info("single sign-on: the provider refuses {}: {}", name, reply.reason());
    // Only a stored list of groups records that the person has left.
    long version =
        reply.has(Objection.LEFT) && !reply.cleared().contains(Objection.NO_CLAIM)
            ? save(SsoDoubt.of(noGroups, false, reply.reason()))
            : reply.version();
    // The stored reason may be that of an earlier outage.
    submit(SsoDoubt.only(reply.account(), version, reply.reason()));
    submit(new SsoRefuse(reply.account(), version));
  }

  /** Returns the link's next version, or 0 if the command had no effect. */
  private long save(SsoCommand command) {
    unsaved.add(command);
    if (!(submit(command) instanceof Outcome.Applied(ChatResult result))) {
      return 0;
    }
    unsaved.remove(command);
    return result instanceof ChatResult.Accepted(long index, boolean replayed) && !replayed
        ? index
        : 0;
  }

  Outcome submit(LogCommand command) {
    return services.consensus().submitUntilKnown(command).toCompletableFuture().join();
  }
}
