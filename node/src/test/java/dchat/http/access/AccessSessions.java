package dchat.http.access;

import dchat.chat.command.LogCommand;
import dchat.chat.command.SessionRef;
import dchat.http.PlainClient.Answer;
import dchat.http.access.AccessModel.Grant;
import dchat.http.access.AccessModel.Kind;
import dchat.http.access.AccessModel.Login;
import dchat.http.access.AccessModel.Rank;
import dchat.http.access.AccessModel.User;
import java.util.List;
import java.util.Optional;

/** The actions of an {@link AccessRun} that start and end sessions. */
final class AccessSessions {
  private final AccessRun run;
  private final AccessModel model;
  private int lateApprovals;

  AccessSessions(AccessRun run) {
    this.run = run;
    model = run.model;
  }

  List<Runnable> actions() {
    return List.of(
        this::signInAnybody,
        this::signInAnybody,
        this::signInOften,
        this::signOut,
        this::endOwn,
        this::endOther,
        this::pair,
        this::pair,
        this::changePassword,
        this::delayCommand,
        this::list);
  }

  /** Returns a session, and signs in if that is necessary and possible. */
  Optional<Login> of(User user) {
    return run.any(model.sessions(user), any -> true).or(() -> enrolAndSignIn(user));
  }

  private Optional<Login> enrolAndSignIn(User user) {
    if (model.needsFactor(user)
        && !user.factor.isOn()
        && user.factor.offered.isEmpty()
        && run.percent(60)) {
      run.codes.offer(user, run.to("get a secret"));
    }
    return signIn(user.password);
  }

  Login start(User user, String token, long idle, long expiresAt) {
    Login login = model.new Login(token, user, run.node.index());
    login.idle = idle;
    login.expiresAt = expiresAt;
    login.trial = grant -> probe(login);
    model.grants.add(login);
    return login;
  }

  /** Asks as a request, an open stream and the state machine would. */
  private void probe(Login login) {
    var authenticator = run.node.fixture().services.authenticator();
    String what = login.user.name + "'s " + login.state() + " " + login.id;
    var caller =
        authenticator
            .member(Optional.of(login.text))
            .handle((it, refusal) -> refusal == null ? it.name() : "nobody");
    run.expect(
        what, login.isValid() ? login.user.name : "nobody", caller.toCompletableFuture().join());
    run.expect(
        "a stream of " + what,
        login.isValid(),
        authenticator.ended(new SessionRef(login.user.id, login.id)).isEmpty());
    run.situations.count(login.state());
    if (!login.isValid()) {
      run.use(login);
    }
  }

  void setPassword(User user, String text, String why) {
    model.revoke(Kind.PASSWORD, user, why);
    model.revoke(Kind.SESSION, user, why);
    model.revoke(Kind.RESET, user, why);
    user.factor.offered = Optional.empty();
    user.password = model.grant(Kind.PASSWORD, text, user, user, this::signIn);
  }

  private void signInAnybody() {
    User user = run.user(it -> it.factor.isOn() || model.needsFactor(it));
    signIn(run.password(user), run.codes.anyCode(user.factor), run.percent(50));
  }

  private void signInOften() {
    User user = run.user(it -> model.sessions(it).size() > 2);
    for (int i = 0; i < 3; i++) {
      signIn(user.password);
    }
  }

  Optional<Login> signIn(Grant password) {
    return signIn(password, run.codes.rightCode(password.user.factor), false);
  }

  /** Signs in. With {@code repeats}, the same request arrives again a little later. */
  Optional<Login> signIn(Grant password, String code, boolean repeats) {
    User user = password.user;
    boolean needsCode = user.factor.isOn() || model.needsFactor(user);
    boolean isFirst = needsCode && !user.factor.isOn();
    boolean takeover = run.percent(70);
    String id = run.newName("request");
    Object[] fields = {
      "name", user.name, "password", password.text, "code", code, "takeover", takeover
    };
    AccessRequest request =
        run.to(isFirst ? "enrol at sign-in" : "sign in")
            .withId(id)
            .needs(password)
            .unless(!model.mayUsePassword(user), "passwords off");
    if (needsCode) {
      request.withCode(user.factor, code, isFirst);
    }
    Optional<Answer> answer =
        request
            .unless(model.has(user, Kind.BAN), "banned")
            .unless(user.isDeactivated, "deactivated")
            .unless(isOccupied(user) && !takeover, "signed in elsewhere")
            .send("POST /v1/session", fields);
    if (answer.isEmpty()) {
      return Optional.empty();
    }
    if (needsCode) {
      user.factor.useUp(code, isFirst, model.now);
    }
    if (isFirst) {
      user.factor.replaceRecoveryCodes(answer.get());
    }
    model.makeRoomForSession(user);
    boolean isBot = user.rank == Rank.BOT;
    long total = isBot ? AccessModel.OF_BOTS : AccessModel.TOTAL;
    Login login =
        start(user, token(answer.get()), isBot ? total : AccessModel.IDLE, model.now + total);
    if (repeats) {
      repeat(login, id, fields)
          .ifPresent(
              again -> {
                login.revoke("repeated");
                start(
                    user,
                    token(again),
                    login.idle,
                    needsCode ? login.expiresAt : model.now + total);
              });
    }
    return Optional.of(login);
  }

  private Optional<Answer> repeat(Login first, String id, Object[] fields) {
    boolean isLate = run.percent(25);
    run.advanceTo(model.now + AccessModel.MINUTE - (isLate ? 0 : 1));
    boolean wasUsed = run.percent(30);
    if (wasUsed && run.percent(50)) {
      signOut(first);
    } else if (wasUsed) {
      run.use(first);
    }
    return run.to("repeat a sign-in")
        .withId(id)
        .unless(isLate, "late")
        .unless(wasUsed, "used")
        .send("POST /v1/session", fields);
  }

  private boolean isOccupied(User user) {
    return model.isSet("sessions", "one") && model.has(user, Kind.SESSION);
  }

  private void signOut() {
    of(run.user()).ifPresent(this::signOut);
  }

  private void signOut(Login login) {
    run.to("sign out").by(login, Rank.MEMBER).send("DELETE /v1/session");
    login.revoke("signed out");
  }

  private void endOwn() {
    User user = run.user();
    Optional<Login> target = of(run.user(user::equals));
    of(user)
        .filter(any -> target.isPresent())
        .ifPresent(
            sender -> {
              run.to("end an own session")
                  .by(sender, Rank.MEMBER)
                  .send("DELETE /v1/sessions/" + target.get().id);
              target.filter(it -> it.user == user).ifPresent(it -> it.revoke("ended"));
            });
  }

  private void endOther() {
    of(run.user())
        .ifPresent(
            target ->
                run.to("end a session")
                    .by(run.actor(Rank.OWNER), Rank.OWNER)
                    .send("DELETE /v1/accounts/" + target.user.name + "/sessions/" + target.id)
                    .ifPresent(ok -> target.revoke("ended by an owner")));
  }

  private void list() {
    of(run.user())
        .ifPresent(
            login ->
                run.expect(
                    "the sessions",
                    model.sessions(login.user).stream().map(it -> Long.toString(it.id)).toList(),
                    run.to("list sessions")
                        .by(login, Rank.MEMBER)
                        .send("GET /v1/sessions")
                        .orElseThrow()
                        .json()
                        .findValuesAsText("id")));
  }

  private void pair() {
    var issued = run.to("show a code").send("POST /v1/device-codes").orElseThrow().json();
    String secret = issued.path("deviceCode").asText();
    String approval = "PUT /v1/device-codes/" + issued.path("code").asText() + "/approval";
    long expiresAt = model.now + 10 * AccessModel.MINUTE;
    // Wrong codes are limited by the real clock.
    boolean isLate = lateApprovals < 5 && run.percent(20);
    lateApprovals += isLate ? 1 : 0;
    run.advanceTo(isLate ? expiresAt : expiresAt - 1);
    Optional<Login> approver = of(run.user());
    boolean takeover = run.percent(70);
    Optional<Answer> approved =
        approver.flatMap(
            by ->
                run.to("approve a device")
                    .by(by, Rank.MEMBER)
                    .unless(isLate, "expired")
                    .unless(by.user.rank == Rank.BOT, "as BOT")
                    .unless(isOccupied(by.user) && !takeover, "signed in elsewhere")
                    .send(approval, "takeover", takeover));
    fetch(secret, approved.isEmpty(), "not approved")
        .ifPresent(
            answer -> {
              Login by = approver.orElseThrow();
              model.makeRoomForSession(by.user);
              Login paired = start(by.user, token(answer), by.idle, by.expiresAt);
              if (run.percent(30)) {
                signOut(paired);
                fetch(secret, true, "signed out");
                of(run.user(by.user::equals))
                    .ifPresent(
                        next ->
                            run.to("approve a device")
                                .by(next, Rank.MEMBER)
                                .unless(true, "used")
                                .send(approval, "takeover", true));
              }
              run.advanceTo(expiresAt + AccessModel.MINUTE);
              fetch(secret, true, "expired");
            });
  }

  private Optional<Answer> fetch(String secret, boolean isRefused, String why) {
    return run.to("fetch a session")
        .unless(isRefused, why)
        .send("POST /v1/session/device", "deviceCode", secret);
  }

  private void changePassword() {
    of(run.user(it -> it.factor.offered.isPresent() || model.has(it, Kind.RESET)))
        .ifPresent(this::changePassword);
  }

  void changePassword(Login login) {
    User user = login.user;
    Grant old = run.password(user);
    String next = run.newSecret();
    run.to("change the password")
        .by(login, Rank.MEMBER)
        .needs(old)
        .unless(!model.mayUsePassword(user), "passwords off")
        .send("PUT /v1/accounts/me/password", "old", old.text, "new", next)
        .ifPresent(
            answer -> {
              setPassword(user, next, "password changed");
              boolean keepsExpiry = user.factor.isOn() || model.needsFactor(user);
              start(
                  user,
                  token(answer),
                  login.idle,
                  login.expiresAt + (keepsExpiry ? 0 : model.now - login.startedAt));
            });
  }

  /** A request passes the node's checks, but is committed only after its credential has ended. */
  private void delayCommand() {
    of(run.user())
        .ifPresent(
            login -> {
              Grant password = login.user.password;
              String code = run.codes.rightCode(login.user.factor);
              delay(
                  password,
                  run.node.hold(
                      "",
                      "POST /v1/session",
                      "name",
                      login.user.name,
                      "password",
                      password.text,
                      "code",
                      code,
                      "takeover",
                      true));
              delay(
                  login,
                  switch (run.oneOf(List.of(0, 1, 2, 3))) {
                    case 0 -> run.node.hold(login.text, "POST /v1/invitations", "uses", 1);
                    case 1 ->
                        run.node.hold(
                            login.text, "POST /v1/accounts/me/deletion", "password", password.text);
                    case 2 ->
                        run.node.hold(
                            login.text,
                            "PUT /v1/accounts/me/password",
                            "old",
                            password.text,
                            "new",
                            run.newSecret());
                    default ->
                        run.node.hold(
                            login.text,
                            run.newName("PUT /v1/rooms/general/messages/m"),
                            "text",
                            "late");
                  });
            });
  }

  private void delay(Grant credential, Optional<LogCommand> command) {
    credential.trial =
        credential.trial.andThen(
            grant -> {
              if (command.isPresent() && !grant.isValid()) {
                run.situations.count("a late command with a " + grant.kind);
                run.expect(
                    command.get() + " after " + grant.state(),
                    false,
                    run.node.accepts(command.get()));
              }
            });
  }

  private static String token(Answer answer) {
    return answer.json().path("token").asText();
  }
}
