package dchat.http.access;

import dchat.http.PlainClient.Answer;
import dchat.http.access.AccessModel.Grant;
import dchat.http.access.AccessModel.Kind;
import dchat.http.access.AccessModel.Login;
import dchat.http.access.AccessModel.Rank;
import dchat.http.access.AccessModel.User;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The actions of an {@link AccessRun} that change roles and the policy, or take access away. */
final class AccessModeration {
  private final AccessRun run;
  private final AccessModel model;

  AccessModeration(AccessRun run) {
    this.run = run;
    model = run.model;
  }

  List<Runnable> actions() {
    return List.of(
        this::changeRank,
        this::changeRank,
        this::changePolicy,
        this::changePolicy,
        this::changePolicy,
        this::deactivate,
        this::limit,
        this::restrict,
        this::restrict,
        this::delete,
        this::read,
        () -> post(run.user()));
  }

  private User target() {
    User user = run.percent(50) ? run.user(it -> it.is(Rank.MODERATOR)) : run.user();
    if (run.percent(40)) {
      run.accounts.equip(user);
    }
    return user;
  }

  private void changeRank() {
    User user = target();
    setRank(run.actor(Rank.OWNER), user, run.oneOf(List.of(Rank.values())));
  }

  void setRank(Login actor, User user, Rank rank) {
    run.to("set a role")
        .by(actor, Rank.OWNER)
        .unless(user.isLimited && rank.compareTo(Rank.MODERATOR) >= 0, "limited")
        .unless(rank != user.rank && model.isLastOwner(user), "last owner")
        .send(
            "PUT /v1/accounts/" + user.name + "/role", "role", rank.name().toLowerCase(Locale.ROOT))
        .ifPresent(ok -> model.setRank(user, rank));
  }

  private void changePolicy() {
    List<String> setting =
        List.of(
            run.oneOf(
                    List.of(
                        "registration invite invite open closed",
                        "sessions many many one",
                        "passwords everybody owners",
                        "two-factor optional owners everybody"))
                .split(" "));
    setPolicy(
        run.actor(Rank.OWNER), setting.getFirst(), run.oneOf(setting.subList(1, setting.size())));
  }

  void setPolicy(Login actor, String setting, String value) {
    run.to("set the policy")
        .by(actor, Rank.OWNER)
        .send("PATCH /v1/policy", setting, value)
        .ifPresent(ok -> model.policy.put(setting, value));
  }

  void limit() {
    User user = target();
    if (user.is(Rank.MODERATOR) && run.percent(60)) {
      setRank(run.admin, user, Rank.MEMBER);
    }
    String path = " /v1/accounts/" + user.name + "/limited";
    AccessRequest request =
        run.to(user.isLimited ? "lift a limit" : "limit").by(run.actor(Rank.OWNER), Rank.OWNER);
    if (user.isLimited) {
      request.send("DELETE" + path).ifPresent(ok -> model.setLimit(user, false, true));
    } else {
      List<String> rooms = run.percent(50) ? List.of("general") : List.of();
      request
          .unless(user.is(Rank.MODERATOR), "of " + user.rank)
          .unless(!rooms.isEmpty() && model.has(user, Kind.BAN), "banned")
          .send("PUT" + path, "rooms", rooms)
          .ifPresent(ok -> model.setLimit(user, true, !rooms.isEmpty()));
    }
    post(user);
  }

  private void deactivate() {
    User user = target();
    Login actor = run.actor(Rank.OWNER);
    run.to("deactivate")
        .by(actor, Rank.OWNER)
        .unless(actor.user == user, "own")
        .unless(!user.isDeactivated && model.isLastOwner(user), "last owner")
        .send("PUT /v1/accounts/" + user.name + "/deactivation")
        .filter(ok -> !user.isDeactivated)
        .ifPresent(
            ok -> {
              user.isDeactivated = true;
              model.endAccess(user, "deactivated");
              model.revoke(Kind.RESET, user, "deactivated");
            });
  }

  private void restrict() {
    User user = target();
    Login actor = run.actor(Rank.MODERATOR);
    String kind = run.oneOf(List.of("ban", "ban", "kick", "mute", "mute"));
    String duration = run.oneOf(List.of("", "1h"));
    Optional<Grant> own =
        run.any(model.valid(Kind.MUTE, it -> it.user == actor.user), any -> run.percent(50));
    String id = own.map(it -> it.text).orElse(run.newName("r"));
    run.to("restrict")
        .by(actor, Rank.MODERATOR)
        .unless(!model.outranks(actor.user, user), "of " + user.rank)
        .unless(own.isPresent(), "replaces an own mute")
        .send(
            "PUT /v1/restrictions/" + id, "kind", kind, "account", user.name, "duration", duration)
        .ifPresent(
            ok -> {
              boolean mutes = "mute".equals(kind);
              Grant made =
                  model.grant(mutes ? Kind.MUTE : Kind.BAN, id, user, actor.user, it -> post(user));
              if (!duration.isEmpty() || "kick".equals(kind)) {
                made.expiresAt =
                    model.now + (duration.isEmpty() ? AccessModel.MINUTE : AccessModel.HOUR);
              }
              if (mutes) {
                model.revoke(Kind.HOOK, user, "maker muted");
              } else {
                model.endAccess(user, "banned");
              }
              post(user);
            });
  }

  void readmit() {
    run.any(model.present(), it -> it.isDeactivated)
        .ifPresent(
            user ->
                run.to("reactivate")
                    .by(run.actor(Rank.OWNER), Rank.OWNER)
                    .send("DELETE /v1/accounts/" + user.name + "/deactivation")
                    .ifPresent(ok -> user.isDeactivated = false));
    for (Kind kind : List.of(Kind.BAN, Kind.MUTE)) {
      run.any(model.valid(kind, it -> !it.user.isDeleted), any -> true)
          .ifPresent(
              restriction -> {
                Login actor = run.actor(Rank.MODERATOR);
                run.to("lift")
                    .by(actor, Rank.MODERATOR)
                    .unless(actor.user == restriction.user, "own")
                    .send("DELETE /v1/restrictions/" + restriction.text)
                    .ifPresent(ok -> restriction.revoke("lifted"));
              });
    }
  }

  private void delete() {
    User user = target();
    Grant password = run.password(user);
    AccessRequest request = run.to("delete").unless(model.isLastOwner(user), "last owner");
    Optional<Answer> answer =
        run.percent(50)
            ? run.sessions
                .of(user)
                .flatMap(
                    own ->
                        request
                            .by(own, Rank.MEMBER)
                            .needs(password)
                            .send("POST /v1/accounts/me/deletion", "password", password.text))
            : request
                .by(run.actor(Rank.OWNER), Rank.OWNER)
                .send(
                    "DELETE /v1/accounts/"
                        + user.name
                        + (run.percent(30) ? "?messages=erase" : ""));
    if (answer.isPresent()) {
      model.delete(user);
      run.to("add a bot")
          .by(run.admin, Rank.OWNER)
          .unless(true, "name reserved")
          .send("POST /v1/bots", "name", user.name);
      run.any(model.present(), it -> it.rank == Rank.MODERATOR)
          .flatMap(run.sessions::of)
          .ifPresent(
              moderator ->
                  run.to("restore an account")
                      .by(moderator, Rank.OWNER)
                      .send("POST /v1/accounts/" + user.name + "/reset"));
    }
  }

  private void post(User user) {
    run.sessions
        .of(user)
        .ifPresent(
            login ->
                run.to("post")
                    .by(login, Rank.MEMBER)
                    .unless(model.has(user, Kind.MUTE), "muted")
                    .unless(!user.isInGeneral, "limited")
                    .send(
                        run.newName("PUT /v1/rooms/general/messages/m"),
                        "text",
                        run.newName("hello")));
  }

  private void read() {
    User other = run.user();
    run.sessions
        .of(run.user())
        .ifPresent(
            login -> {
              String list = run.oneOf(List.of("audit", "hooks", "invitations"));
              run.to("read " + list).by(login, Rank.MODERATOR).send("GET /v1/" + list);
              String detail = run.oneOf(List.of("holdings", "erasure", "export"));
              boolean isOwn = other == login.user && "export".equals(detail);
              run.to("read " + detail)
                  .by(login, isOwn ? Rank.MEMBER : Rank.OWNER)
                  .send("GET /v1/accounts/" + other.name + "/" + detail);
            });
  }
}
