package dchat.http.access;

import dchat.http.HttpFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Knows which credentials are valid without single sign-on. It uses no code of the node. */
final class AccessModel {
  static final long MINUTE = Duration.ofMinutes(1).toMillis();
  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;
  static final long IDLE = 2 * DAY;
  static final long TOTAL = 5 * DAY;
  static final long OF_BOTS = 3_650 * DAY;
  static final int MAX_SESSIONS = 10;

  enum Rank {
    MEMBER,
    BOT,
    MODERATOR,
    OWNER
  }

  enum Kind {
    SESSION,
    PASSWORD,
    INVITATION,
    RESET,
    HOOK,
    BAN,
    MUTE
  }

  /** An account, or the holder of the admin token. */
  static final class User {
    final String name;
    final long id;
    Rank rank = Rank.MEMBER;
    AccessFactor factor = new AccessFactor();
    Grant password;
    Optional<User> holder = Optional.empty();
    boolean isStopped;
    boolean isDeactivated;
    boolean isDeleted;
    boolean isLimited;
    boolean isInGeneral = true;

    User(String name, long id) {
      this.name = name;
      this.id = id;
    }

    boolean is(Rank least) {
      return rank.compareTo(least) >= 0;
    }
  }

  /** A credential or a restriction. It is kept after its end, to be tried again. */
  class Grant {
    final Kind kind;
    final String text;
    final User user;
    final User maker;
    long expiresAt = Long.MAX_VALUE;
    Optional<String> revoked = Optional.empty();
    int uses = 1;
    boolean limits;

    /** Sends a request whose result depends on this grant, and checks it. */
    Consumer<Grant> trial = grant -> {};

    Grant(Kind kind, String text, User user, User maker) {
      this.kind = kind;
      this.text = text;
      this.user = user;
      this.maker = maker;
    }

    long endsAt() {
      return expiresAt;
    }

    boolean isValid() {
      return revoked.isEmpty() && now < endsAt();
    }

    String state() {
      return kind
          + " "
          + revoked.orElse(isValid() ? "valid" : now < expiresAt ? "idle" : "expired");
    }

    void revoke(String why) {
      if (isValid()) {
        revoked = Optional.of(why);
      }
    }
  }

  /** A session, or the admin token. */
  final class Login extends Grant {
    final long id;
    final long startedAt = now;
    long usedAt = now;
    long idle = OF_BOTS;

    Login(String token, User user, long id) {
      super(Kind.SESSION, token, user, user);
      this.id = id;
    }

    @Override
    long endsAt() {
      return Math.min(expiresAt, usedAt + idle);
    }
  }

  final User administrator = new User("administrator", 0);
  final List<User> users = new ArrayList<>();
  final List<Grant> grants = new ArrayList<>();
  final Map<String, String> policy = new HashMap<>();
  long now = HttpFixture.T0;

  AccessModel() {
    administrator.rank = Rank.OWNER;
  }

  Grant grant(Kind kind, String text, User user, User maker, Consumer<Grant> trial) {
    var grant = new Grant(kind, text, user, maker);
    grant.trial = trial;
    grants.add(grant);
    return grant;
  }

  List<Grant> valid(Kind kind, Predicate<Grant> which) {
    return grants.stream().filter(it -> it.kind == kind && it.isValid()).filter(which).toList();
  }

  List<Login> sessions(User user) {
    return valid(Kind.SESSION, it -> it.user == user).stream().map(Login.class::cast).toList();
  }

  List<User> present() {
    return users.stream().filter(user -> !user.isDeleted).toList();
  }

  boolean has(User user, Kind kind) {
    return !valid(kind, it -> it.user == user).isEmpty();
  }

  boolean isSet(String setting, String value) {
    return value.equals(policy.get(setting));
  }

  boolean mayUsePassword(User user) {
    return !isSet("passwords", "owners") || user.rank == Rank.OWNER || user.rank == Rank.BOT;
  }

  boolean needsFactor(User user) {
    return isSet("two-factor", "everybody") && user.rank != Rank.BOT
        || isSet("two-factor", "owners") && user.rank == Rank.OWNER;
  }

  boolean isLastOwner(User user) {
    return user.is(Rank.OWNER)
        && present().stream().noneMatch(it -> it != user && it.is(Rank.OWNER) && !it.isDeactivated);
  }

  boolean outranks(User actor, User other) {
    return actor == administrator || !other.is(Rank.MODERATOR) || !other.is(actor.rank);
  }

  void revoke(Kind kind, User user, String why) {
    valid(kind, it -> it.user == user).forEach(it -> it.revoke(why));
  }

  /** Ends the sessions that a new one displaces. A bot's first token has its own device name. */
  void makeRoomForSession(User user) {
    boolean isSingle = isSet("sessions", "one");
    sessions(user).stream()
        .sorted(
            Comparator.comparing((Login it) -> it.text.equals(user.password.text))
                .thenComparing(it -> it.usedAt)
                .thenComparing(it -> it.id)
                .reversed())
        .skip(isSingle ? 0 : MAX_SESSIONS - 1)
        .forEach(it -> it.revoke(isSingle ? "taken over" : "displaced"));
  }

  void setRank(User user, Rank rank) {
    if (rank.compareTo(user.rank) < 0) {
      revokeMadeBy(user, "demoted");
    }
    if (rank != user.rank) {
      revoke(Kind.RESET, user, "of another role");
    }
    user.rank = rank;
  }

  private void revokeMadeBy(User maker, String why) {
    for (Kind kind : List.of(Kind.INVITATION, Kind.RESET, Kind.HOOK)) {
      valid(kind, it -> it.maker == maker).forEach(it -> it.revoke("maker " + why));
    }
  }

  void endAccess(User user, String why) {
    revoke(Kind.SESSION, user, why);
    endPreparedAccess(user, why);
  }

  void setLimit(User user, boolean isLimited, boolean isInGeneral) {
    if (isLimited && (!user.isLimited || isInGeneral != user.isInGeneral)) {
      endPreparedAccess(user, "limited");
    }
    user.isLimited = isLimited;
    user.isInGeneral = isInGeneral;
  }

  private void endPreparedAccess(User user, String why) {
    revokeMadeBy(user, why);
    for (User bot : present()) {
      if (!bot.isStopped && bot.holder.equals(Optional.of(user))) {
        bot.isStopped = true;
        bot.password.revoke("holder " + why);
        endAccess(bot, "stopped");
      }
    }
  }

  void delete(User user) {
    endAccess(user, "deleted");
    revoke(Kind.RESET, user, "deleted");
    user.password.revoke("deleted");
    user.isDeleted = true;
  }
}
