package dchat.http.access;

import dchat.chat.command.AccountCommand.KeepAlive;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.SessionRef;
import dchat.http.HttpFixture;
import dchat.http.access.AccessModel.Grant;
import dchat.http.access.AccessModel.Kind;
import dchat.http.access.AccessModel.Login;
import dchat.http.access.AccessModel.Rank;
import dchat.http.access.AccessModel.User;
import dchat.sim.Situations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One history without single sign-on. {@link AccessModel} predicts every response. After each step,
 * all valid sessions must work, and whatever has just ended is tried once more.
 */
final class AccessRun {
  private static final int STEPS = 300;

  final AccessModel model = new AccessModel();
  final AccessNode node;
  final Situations situations;
  final AccessSessions sessions = new AccessSessions(this);
  final AccessCodes codes = new AccessCodes(this);
  final AccessAccounts accounts = new AccessAccounts(this);
  final AccessModeration moderation = new AccessModeration(this);
  final Login admin;

  private final long seed;
  private final Random random;
  private final List<String> history = new ArrayList<>();
  private final Set<Grant> triedAfterEnd = new HashSet<>();
  private long cleanedAt = model.now;
  private int numbers;

  AccessRun(long seed, AccessNode node, Situations situations) {
    this.seed = seed;
    this.node = node;
    this.situations = situations;
    random = new Random(new Random(seed).nextLong());
    admin = model.new Login(node.fixture().adminToken.orElseThrow().text(), model.administrator, 0);
  }

  void play() {
    play(List.of());
  }

  /** Plays a history in which about every fifth step is about a page. */
  void playWithPaging() {
    play(Collections.nCopies(8, new AccessPaging(this)::page));
  }

  private void play(List<Runnable> more) {
    node.accepts(new FoundPolicy(Map.of()));
    cleanUp();
    accounts.populate();
    List<Runnable> own = List.of(this::reachDeadline, this::pause, this::cleanUp);
    List<Runnable> actions =
        new ArrayList<>(
            List.of(this::tryAny, this::tryAny, moderation::readmit, accounts::populate));
    // Without some of the actions, the others follow each other more often.
    Stream.of(own, sessions.actions(), codes.actions(), accounts.actions(), moderation.actions())
        .flatMap(List::stream)
        .filter(action -> percent(65))
        .forEach(actions::add);
    actions.addAll(more);
    for (int step = 1; step <= STEPS; step++) {
      advanceTo(model.now + 1_000);
      oneOf(actions).run();
      check();
      if (step == STEPS * 2 / 3) {
        happened("the node restarts");
        node.restart();
        triedAfterEnd.removeIf(grant -> grant.kind == Kind.SESSION || grant.kind == Kind.HOOK);
        check();
      }
    }
  }

  void check() {
    for (Grant grant : List.copyOf(model.grants)) {
      if (grant.isValid() ? grant.kind == Kind.SESSION : triedAfterEnd.add(grant)) {
        grant.trial.accept(grant);
      }
    }
  }

  private void tryAny() {
    Kind kind = oneOf(List.of(Kind.values()));
    boolean isValid = percent(70);
    any(model.grants, it -> it.kind == kind && it.isValid() == isValid)
        .ifPresent(grant -> grant.trial.accept(grant));
  }

  // --- time

  /** Tries something in its last millisecond. The check after the step tries it in the next one. */
  private void reachDeadline() {
    Kind kind = oneOf(List.of(Kind.SESSION, Kind.INVITATION, Kind.RESET, Kind.BAN, Kind.MUTE));
    any(model.valid(kind, it -> it.endsAt() - model.now < 8 * AccessModel.DAY), it -> true)
        .ifPresent(grant -> outlive(grant, percent(50) ? grant.endsAt() : grant.expiresAt));
  }

  void outlive(Grant grant, long end) {
    advanceTo(end - 1);
    check();
    if (percent(50)) {
      grant.trial.accept(grant);
    }
    advanceTo(end);
  }

  private void pause() {
    advanceTo(model.now + oneOf(List.of(AccessFactor.STEP, AccessModel.MINUTE, AccessModel.HOUR)));
  }

  /** Two of three sessions stay in daily use. */
  void advanceTo(long time) {
    while (model.now < time) {
      if (time - model.now > AccessModel.DAY) {
        model.present().stream()
            .flatMap(user -> model.sessions(user).stream())
            .filter(login -> login.id % 3 > 0)
            .forEach(this::use);
      }
      model.now = Math.min(time, model.now + AccessModel.DAY);
      node.fixture().nowMillis = model.now;
    }
  }

  /** Records the use for the node, which limits such commands by the real clock. */
  void use(Login login) {
    if (login != admin) {
      boolean isAccepted = node.accepts(new KeepAlive(new SessionRef(login.user.id, login.id)));
      expect("a command of " + login.state(), login.isValid(), isAccepted);
      login.usedAt = isAccepted ? model.now : login.usedAt;
    }
  }

  private void cleanUp() {
    happened("the leader cleans up");
    node.accepts(new CleanUp(LogCommand.LATEST_FORMAT, model.now - cleanedAt));
    cleanedAt = model.now;
    for (int i = 0; i < 3; i++) {
      node.accepts(new CleanUp());
    }
  }

  // --- choices

  /** Mostly returns a sender who has the rank, and sometimes one who lacks it. */
  Login actor(Rank needed) {
    boolean hasRank = percent(75);
    return any(model.present(), user -> user.is(needed) == hasRank)
        .filter(user -> percent(90))
        .flatMap(sessions::of)
        .orElse(admin);
  }

  User user() {
    return oneOf(model.present());
  }

  User user(Predicate<User> preferred) {
    return any(model.present(), preferred).filter(user -> percent(80)).orElseGet(this::user);
  }

  /** Mostly returns the present password, and otherwise a wrong one. */
  Grant password(User user) {
    if (percent(85)) {
      return user.password;
    }
    var wrong = model.new Grant(Kind.PASSWORD, newSecret(), user, user);
    wrong.revoke("wrong");
    return wrong;
  }

  boolean percent(int chance) {
    return random.nextInt(100) < chance;
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  <T> Optional<T> any(List<T> choices, Predicate<T> fits) {
    return Optional.of(choices.stream().filter(fits).toList())
        .filter(it -> !it.isEmpty())
        .map(this::oneOf);
  }

  String newName(String prefix) {
    return prefix + ++numbers;
  }

  String newSecret() {
    return newName("a-secret-that-is-long-enough-for-a-token-");
  }

  // --- results

  AccessRequest to(String action) {
    return new AccessRequest(this, action);
  }

  void happened(String what) {
    history.add(Duration.ofMillis(model.now - HttpFixture.T0) + " " + what);
  }

  void expect(String what, Object expected, Object actual) {
    if (!expected.equals(actual)) {
      throw failure("%s: expected %s, got %s".formatted(what, expected, actual));
    }
  }

  AssertionError failure(String what) {
    return new AssertionError(
        "seed %d: %s%nThe history, newest first:%n%s"
            .formatted(seed, what, String.join("\n", history.reversed())));
  }
}
