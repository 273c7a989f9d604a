package dchat.http.access;

import dchat.http.PlainClient.Answer;
import dchat.http.access.AccessModel.Grant;
import dchat.http.access.AccessModel.Kind;
import dchat.http.access.AccessModel.Login;
import dchat.http.access.AccessModel.Rank;
import dchat.http.access.AccessModel.User;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The actions of an {@link AccessRun} that let others in: invitations, resets, bots and webhooks.
 */
final class AccessAccounts {
  private final AccessRun run;
  private final AccessModel model;

  AccessAccounts(AccessRun run) {
    this.run = run;
    model = run.model;
  }

  List<Runnable> actions() {
    return List.of(
        () -> invite(run.actor(Rank.MODERATOR)),
        () -> allowReset(run.actor(Rank.MODERATOR), run.user()),
        () -> addBot(run.actor(Rank.OWNER)),
        () -> addHook(run.actor(Rank.MODERATOR)),
        () -> register(Optional.empty()),
        this::revokeInvitation,
        this::reset,
        this::renewBot,
        this::renewHook,
        this::recover);
  }

  /** Replaces the people who were deleted, and keeps every rank staffed. */
  void populate() {
    if (model.present().size() < 4) {
      run.moderation.setPolicy(run.admin, "registration", "open");
      for (int i = 0; i < 4; i++) {
        register(Optional.empty());
      }
      run.moderation.setPolicy(run.admin, "registration", "invite");
    }
    for (Rank rank : List.of(Rank.MODERATOR, Rank.OWNER)) {
      if (model.present().stream().filter(it -> it.rank == rank).count() < 2) {
        run.moderation.setRank(
            run.admin, run.user(it -> it.rank == Rank.MEMBER && !it.isLimited), rank);
      }
    }
  }

  /** Gives a user something to lose. */
  void equip(User user) {
    run.sessions
        .of(user)
        .filter(any -> user.is(Rank.MODERATOR))
        .ifPresent(
            login -> {
              invite(login);
              allowReset(login, run.user(it -> !it.is(Rank.MODERATOR)));
              addHook(login);
              addBot(login);
            });
    allowReset(run.admin, user);
  }

  private void invite(Login actor) {
    int uses = run.oneOf(List.of(1, 1, 2));
    int hours = run.oneOf(List.of(1, 30, 7 * 24));
    boolean limits = run.percent(20);
    run.to("invite")
        .by(actor, Rank.MODERATOR)
        .unless(model.isSet("registration", "closed"), "closed")
        .send(
            "POST /v1/invitations",
            "uses",
            uses,
            "expires",
            hours == 7 * 24 ? "" : hours + "h",
            "limited",
            limits,
            "rooms",
            limits ? List.of("general") : "")
        .ifPresent(
            answer -> {
              Grant made =
                  model.grant(
                      Kind.INVITATION,
                      code(answer),
                      actor.user,
                      actor.user,
                      it -> register(Optional.of(it)));
              made.uses = uses;
              made.limits = limits;
              made.expiresAt = model.now + hours * AccessModel.HOUR;
            });
  }

  private void register(Optional<Grant> invitation) {
    if (model.isSet("registration", "open") && invitation.filter(it -> !it.isValid()).isPresent()) {
      run.moderation.setPolicy(run.admin, "registration", "invite");
    }
    String name = run.newName("user");
    String password = run.newSecret();
    AccessRequest request =
        run.to("register")
            .unless(model.isSet("registration", "closed"), "closed")
            .unless(model.isSet("passwords", "owners"), "passwords off");
    if (model.isSet("registration", "invite")) {
      invitation.ifPresentOrElse(request::needs, () -> request.unless(true, "no invitation"));
    }
    request
        .send(
            "POST /v1/accounts",
            "name",
            name,
            "password",
            password,
            "invitation",
            invitation.map(it -> it.text).orElse(""))
        .ifPresent(
            ok -> {
              run.sessions.setPassword(
                  add(name, model.users.isEmpty() ? Rank.OWNER : Rank.MEMBER), password, "");
              model.users.getLast().isLimited = invitation.filter(it -> it.limits).isPresent();
              invitation.filter(it -> --it.uses == 0).ifPresent(it -> it.revoke("used"));
            });
  }

  private User add(String name, Rank rank) {
    var user = new User(name, run.node.index());
    user.rank = rank;
    model.users.add(user);
    return user;
  }

  private void revokeInvitation() {
    Login actor = run.actor(Rank.MODERATOR);
    List<Grant> all = model.valid(Kind.INVITATION, any -> true);
    run.to("list invitations")
        .by(actor, Rank.MODERATOR)
        .send("GET /v1/invitations")
        .ifPresent(
            answer ->
                run.expect(
                    "the invitations",
                    all.stream().map(it -> it.text).sorted().toList(),
                    answer.json().findValuesAsText("code").stream().sorted().toList()));
    Optional<Grant> one = run.any(all, any -> true).filter(any -> run.percent(80));
    run.to("revoke")
        .by(actor, Rank.MODERATOR)
        .send("DELETE /v1/invitations" + one.map(it -> "/" + it.text).orElse(""))
        .ifPresent(ok -> one.map(List::of).orElse(all).forEach(it -> it.revoke("revoked")));
  }

  private void reset() {
    allowReset(run.actor(Rank.MODERATOR), run.user()).ifPresent(this::useReset);
  }

  private Optional<Grant> allowReset(Login actor, User user) {
    return run.to("allow a reset")
        .by(actor, Rank.MODERATOR)
        .unless(!model.outranks(actor.user, user), "of " + user.rank)
        .unless(!model.mayUsePassword(user) || !model.mayUsePassword(actor.user), "passwords off")
        .unless(user.isDeactivated, "deactivated")
        .send("POST /v1/accounts/" + user.name + "/reset")
        .map(answer -> addReset(answer, user, actor.user));
  }

  private Grant addReset(Answer answer, User user, User maker) {
    model.revoke(Kind.RESET, user, "replaced");
    Grant made = model.grant(Kind.RESET, code(answer), user, maker, this::useReset);
    made.expiresAt = model.now + AccessModel.DAY;
    return made;
  }

  private void useReset(Grant code) {
    User user = code.isValid() && run.percent(15) ? run.user() : code.user;
    String password = run.newSecret();
    run.to("reset")
        .needs(code)
        .unless(user != code.user, "another's code")
        .unless(!model.mayUsePassword(user), "passwords off")
        .send(
            "PUT /v1/accounts/" + user.name + "/password", "resetCode", code.text, "new", password)
        .ifPresent(
            ok -> {
              run.sessions.setPassword(user, password, "reset");
              user.holder = Optional.of(code.maker).filter(any -> user.rank == Rank.BOT);
              user.isStopped = false;
              run.sessions.signIn(user.password, "", false);
            });
  }

  private void recover() {
    Login actor = run.percent(50) ? run.admin : run.actor(Rank.OWNER);
    User user = run.user(it -> it.is(Rank.OWNER));
    boolean lostFactor = run.percent(50);
    run.to("recover")
        .by(actor, Rank.MEMBER)
        .unless(actor != run.admin, "no admin token")
        .send("POST /v1/accounts/" + user.name + "/recovery", "removeSecondFactor", lostFactor)
        .ifPresent(
            answer -> {
              user.isDeactivated = false;
              model.setLimit(user, false, true);
              model.revoke(Kind.BAN, user, "lifted");
              model.setRank(user, Rank.OWNER);
              if (lostFactor) {
                user.factor.remove();
              }
              addReset(answer, user, actor.user);
            });
  }

  private void addBot(Login actor) {
    if (model.present().stream().filter(it -> it.holder.isPresent()).count() >= 3) {
      renewBot(actor);
      return;
    }
    String name = run.percent(10) ? run.user().name : run.newName("bot");
    String token = botToken(model.administrator);
    run.to("add a bot")
        .by(actor, Rank.OWNER)
        .unless(isTaken(token), "token taken")
        .unless(model.users.stream().anyMatch(it -> it.name.equals(name)), "name taken")
        .send("POST /v1/bots", "name", name, "token", token)
        .ifPresent(ok -> handOver(add(name, Rank.BOT), token, actor.user));
  }

  private void renewBot() {
    renewBot(run.actor(Rank.OWNER));
  }

  private void renewBot(Login actor) {
    User bot = run.user(it -> it.holder.isPresent());
    String token = botToken(bot);
    run.to("renew a bot")
        .by(actor, Rank.OWNER)
        .unless(bot.rank != Rank.BOT && bot.holder.isEmpty(), "a person")
        .unless(bot == actor.user, "itself")
        .unless(model.has(bot, Kind.BAN), "banned")
        .unless(bot.isDeactivated, "deactivated")
        .unless(isTaken(token), "token taken")
        .send("POST /v1/bots/" + bot.name, "token", token)
        .ifPresent(ok -> handOver(bot, token, actor.user));
  }

  /** Sometimes returns the token of another account. */
  private String botToken(User bot) {
    return run.any(model.valid(Kind.SESSION, it -> it.user != bot), any -> true)
        .filter(any -> run.percent(10))
        .map(it -> it.text)
        .orElseGet(run::newSecret);
  }

  private boolean isTaken(String token) {
    return !model.valid(Kind.SESSION, it -> it.text.equals(token)).isEmpty();
  }

  private void handOver(User bot, String token, User holder) {
    run.sessions.setPassword(bot, token, "renewed");
    run.sessions.start(bot, token, AccessModel.OF_BOTS, model.now + AccessModel.OF_BOTS);
    bot.holder = Optional.of(holder);
    bot.isStopped = false;
  }

  private void addHook(Login actor) {
    String name = run.newName("hook");
    toManageHooks("add a webhook", actor)
        .send("POST /v1/hooks", "name", name, "room", "general")
        .ifPresent(answer -> keepHook(name, answer, actor.user));
  }

  private void renewHook() {
    Login actor = run.actor(Rank.MODERATOR);
    run.any(model.grants, it -> it.kind == Kind.HOOK)
        .ifPresent(
            old ->
                toManageHooks("renew a webhook", actor)
                    .send("POST /v1/hooks/" + old.text)
                    .ifPresent(answer -> keepHook(old.text, answer, actor.user)));
  }

  private AccessRequest toManageHooks(String action, Login actor) {
    return run.to(action)
        .by(actor, Rank.MODERATOR)
        .unless(model.has(actor.user, Kind.MUTE), "muted");
  }

  private void keepHook(String name, Answer answer, User holder) {
    String path = URI.create(answer.json().path("url").asText()).getPath();
    model.valid(Kind.HOOK, it -> it.text.equals(name)).forEach(it -> it.revoke("renewed"));
    model.grant(
        Kind.HOOK,
        name,
        holder,
        holder,
        hook -> run.to("call").needs(hook).send("POST " + path, "text", run.newName("alert")));
  }

  private static String code(Answer answer) {
    return answer.json().path("code").asText();
  }
}
