package dchat.sso;

import dchat.sso.ProviderChecks.Reply;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Decides whom to ask, and whether an {@link Objection} is about the person or about the provider.
 * After an objection it asks witnesses: other people, even if they aren't due. Earlier answers
 * don't count, because an outage may have begun since. Not thread-safe.
 */
final class CheckRounds {
  private static final int AT_A_TIME = 8;
  private static final int WITNESSES = 3;

  /** After this many answers without a yes, a round goes on only if witnesses are accepted. */
  private static final int HOPELESS = 24;

  /**
   * How often an explicit objection is repeated at once, each time after all witnesses were
   * cleared.
   */
  private static final int REPETITIONS = 3;

  /**
   * Any other error ends access after this many rounds in a row with accepted witnesses. If a
   * provider fails at random, at whatever rate, that happens in about one of a million checks.
   */
  private static final int STRIKES = 10;

  private final ProviderChecks checks;
  private final Supplier<List<Standing>> standings;
  private final Duration checkEvery;
  private final InstantSource clock;
  private final Map<Long, Reply> last = new HashMap<>();
  private final Map<Long, Integer> strikes = new HashMap<>();
  private final Set<Long> askedInRound = new HashSet<>();

  /**
   * Whether somebody with a strike has been accepted. The others may then only be waiting for their
   * turn under a rate limit, so the round adds no strike.
   */
  private boolean hasRecoveryInRound;

  /** How many witnesses were asked, and how many of their answers disprove the objection. */
  private record Testimony(int asked, long cleared) {
    boolean hasMajority() {
      return 2 * cleared > asked;
    }

    boolean isUnanimous() {
      return asked > 0 && cleared == asked;
    }
  }

  CheckRounds(
      ProviderChecks checks,
      Supplier<List<Standing>> standings,
      Duration checkEvery,
      InstantSource clock) {
    this.checks = checks;
    this.standings = standings;
    this.checkEvery = checkEvery;
    this.clock = clock;
  }

  /** Forgets the answers, which go out of date while another node leads. */
  void forget() {
    last.clear();
    strikes.clear();
  }

  /** Asks about everybody who is due, and acts on the objections that hold. */
  void run() {
    List<Standing> all = checked();
    Set<Long> ids = all.stream().map(Standing::id).collect(Collectors.toSet());
    last.keySet().retainAll(ids);
    strikes.keySet().retainAll(ids);
    askedInRound.clear();
    hasRecoveryInRound = false;
    askDue(all);
    for (Objection objection : Objection.values()) {
      List<Reply> accused =
          askedInRound.stream().map(last::get).filter(reply -> reply.has(objection)).toList();
      if (accused.isEmpty()) {
        continue;
      }
      if (all.size() > 1) {
        examine(objection, accused);
      } else if (accused.getFirst().needsNoWitness()) {
        // There will never be a witness, so the answer has to do.
        checks.uphold(accused.getFirst());
      }
    }
  }

  private List<Standing> checked() {
    return standings.get().stream().filter(Standing::isChecked).toList();
  }

  private void askDue(List<Standing> all) {
    List<Standing> due = new ArrayList<>(all.stream().filter(this::isDue).toList());
    // So that people whose check always fails can't keep the others from theirs.
    Collections.shuffle(due);
    List<Reply> replies = ask(due.subList(0, Math.min(HOPELESS, due.size())));
    if (due.size() > HOPELESS
        && (replies.stream().anyMatch(reply -> !reply.has(Objection.NOT_RENEWED))
            || askWitnesses(Objection.NOT_RENEWED).hasMajority())) {
      // A witness may be among the rest, and has a new token then.
      askAgain(due.stream().skip(HOPELESS).map(Standing::id).toList());
    }
  }

  /** Signing in doesn't postpone the check of a doubt, or people could put it off for ever. */
  private boolean isDue(Standing person) {
    Optional<Reply> reply = Optional.ofNullable(last.get(person.id()));
    if (reply.filter(one -> one.has(Objection.NOT_RENEWED)).isPresent()) {
      return true;
    }
    long askedAt =
        person.doubt().isPresent()
            ? reply.map(Reply::atMillis).orElse(0L)
            : person.link().checkedAtMillis();
    return Math.abs(clock.millis() - askedAt) >= checkEvery.toMillis();
  }

  private void examine(Objection objection, List<Reply> accused) {
    Testimony first = askWitnesses(objection);
    if (objection == Objection.NOT_RENEWED) {
      strike(accused, first);
    }
    List<Reply> repeated = accused.stream().filter(Reply::isExplicit).toList();
    for (int i = 0; i < REPETITIONS && !repeated.isEmpty(); i++) {
      if (!(i == 0 ? first : askWitnesses(objection)).isUnanimous()) {
        return;
      }
      List<Reply> replies = askAgain(repeated.stream().map(Reply::account).toList());
      if (replies.stream().anyMatch(reply -> reply.cleared().contains(objection))) {
        // It was a fault for that person, so it may be one for the rest.
        return;
      }
      repeated =
          replies.stream().filter(reply -> reply.has(objection) && reply.isExplicit()).toList();
    }
    repeated.forEach(checks::uphold);
  }

  private void strike(List<Reply> failed, Testimony witnesses) {
    if (!witnesses.hasMajority()) {
      strikes.clear();
    } else if (!hasRecoveryInRound) {
      for (Reply reply : failed) {
        if (strikes.merge(reply.account(), 1, Integer::sum) >= STRIKES) {
          checks.uphold(reply);
        }
      }
    }
  }

  private Testimony askWitnesses(Objection objection) {
    List<Standing> all = checked();
    List<Standing> known =
        all.stream()
            .filter(one -> last.containsKey(one.id()))
            .filter(one -> last.get(one.id()).cleared().contains(objection))
            .toList();
    // This leader hasn't asked about them, or not since their last sign-in.
    List<Standing> others =
        all.stream()
            .filter(
                one ->
                    !last.containsKey(one.id())
                        || last.get(one.id()).version() != one.link().version())
            .toList();
    List<Standing> witnesses =
        (known.isEmpty() ? others : known)
            .stream()
                .sorted(Comparator.comparingLong((Standing one) -> one.link().version()).reversed())
                .limit(WITNESSES)
                .toList();
    long cleared =
        ask(witnesses).stream().filter(reply -> reply.cleared().contains(objection)).count();
    return new Testimony(witnesses.size(), cleared);
  }

  private List<Reply> askAgain(List<Long> accounts) {
    Set<Long> wanted = Set.copyOf(accounts);
    return ask(checked().stream().filter(one -> wanted.contains(one.id())).toList());
  }

  private List<Reply> ask(List<Standing> people) {
    List<Reply> replies = new ArrayList<>();
    for (var portion : people.stream().gather(Gatherers.windowFixed(AT_A_TIME)).toList()) {
      replies.addAll(checks.askAll(portion));
    }
    for (Reply reply : replies) {
      askedInRound.add(reply.account());
      hasRecoveryInRound |=
          strikes.containsKey(reply.account()) && !reply.has(Objection.NOT_RENEWED);
      Reply before = last.put(reply.account(), reply);
      // The version changes with each renewal and each sign-in.
      if (before == null || before.version() != reply.version()) {
        strikes.remove(reply.account());
      }
    }
    return replies;
  }
}
