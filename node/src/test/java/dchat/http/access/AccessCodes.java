package dchat.http.access;

import dchat.http.access.AccessModel.Grant;
import dchat.http.access.AccessModel.Login;
import dchat.http.access.AccessModel.Rank;
import dchat.http.access.AccessModel.User;
import java.util.List;
import java.util.Optional;

/** The actions of an {@link AccessRun} with second factors. */
final class AccessCodes {
  private static final String TOTP = "/v1/accounts/me/totp";

  private final AccessRun run;
  private final AccessModel model;

  AccessCodes(AccessRun run) {
    this.run = run;
    model = run.model;
  }

  List<Runnable> actions() {
    return List.of(
        this::enrol,
        this::enrol,
        this::enrolWithoutSession,
        this::guess,
        this::replay,
        this::remove,
        () -> withFactor().ifPresent(this::renewRecoveryCodes),
        () -> withFactor().ifPresent(this::turnOff));
  }

  private Optional<Login> withFactor() {
    return run.sessions.of(run.user(user -> user.factor.isOn()));
  }

  /** Returns a code that works, if there is one at this moment. */
  String rightCode(AccessFactor factor) {
    long step = Math.max(step() - 1, factor.usedStep + 1);
    if (!factor.recovery.isEmpty() && (step > step() + 1 || model.now < factor.waitsUntil())) {
      return factor.recovery.getFirst();
    }
    return factor.secret.or(() -> factor.offered).map(it -> AccessFactor.code(it, step)).orElse("");
  }

  /** Also returns missing, early, late, used and replaced codes. */
  String anyCode(AccessFactor factor) {
    Optional<String> code =
        switch (run.oneOf(List.of(0, 1, 2, 3, 4, 5, 6, 7, 8))) {
          case 0 -> Optional.of("");
          case 1 -> run.any(factor.recovery, any -> true);
          case 2 -> run.any(factor.formerCodes, any -> true);
          case 3 ->
              run.any(factor.secrets, any -> true).map(it -> AccessFactor.code(it, step() + 1));
          case 4 -> factor.secret.map(it -> AccessFactor.code(it, factor.usedStep));
          case 5, 6 -> factor.secret.map(this::nearCode);
          default -> Optional.empty();
        };
    return code.orElseGet(() -> rightCode(factor));
  }

  private String nearCode(String secret) {
    return AccessFactor.code(secret, step() + run.oneOf(List.of(-2, -1, -1, 0, 0, 1, 2)));
  }

  private long step() {
    return model.now / AccessFactor.STEP;
  }

  private void enrol() {
    User user = run.user();
    run.sessions
        .of(user)
        .ifPresent(
            login -> {
              offer(
                  user,
                  run.to("get a secret")
                      .by(login, Rank.MEMBER)
                      .unless(!model.mayUsePassword(user), "passwords off"));
              if (run.percent(15)) {
                run.sessions.changePassword(login);
              }
              if (!user.factor.secrets.isEmpty() && run.percent(85)) {
                run.sessions.of(user).ifPresent(this::turnOn);
              }
            });
  }

  private void enrolWithoutSession() {
    User user = run.user(model::needsFactor);
    offer(user, run.to("get a secret").unless(!model.needsFactor(user), "no session"));
    run.sessions.signIn(user.password, anyCode(user.factor), false);
  }

  void offer(User user, AccessRequest request) {
    AccessFactor factor = user.factor;
    Grant password = run.password(user);
    String code = anyCode(factor);
    request.needs(password).unless(user.rank == Rank.BOT, "as BOT");
    if (factor.isOn()) {
      request.withCode(factor, code, false);
    }
    request
        .send("POST " + TOTP, "name", user.name, "password", password.text, "code", code)
        .ifPresent(
            answer -> {
              factor.secrets.add(answer.json().path("secret").asText());
              factor.offered = Optional.of(factor.secrets.getLast());
              factor.failures = 0;
              if (factor.isOn()) {
                useUp(user, code, false);
              }
            });
  }

  private void turnOn(Login login) {
    AccessFactor factor = login.user.factor;
    String code = run.percent(85) ? nearCode(factor.secrets.getLast()) : anyCode(factor);
    run.to("turn on")
        .by(login, Rank.MEMBER)
        .withCode(factor, code, true)
        .send("PUT " + TOTP, "code", code)
        .ifPresent(
            answer -> {
              factor.replaceRecoveryCodes(answer);
              useUp(login.user, code, true);
            });
  }

  private void useUp(User user, String code, boolean isFirst) {
    user.factor.useUp(code, isFirst, model.now);
    if (run.percent(40)) {
      run.sessions.signIn(user.password, code, false);
    }
  }

  private void renewRecoveryCodes(Login login) {
    AccessFactor factor = login.user.factor;
    Grant password = run.password(login.user);
    String code = anyCode(factor);
    String id = run.newName("request");
    String request = "POST " + TOTP + "/recovery-codes";
    Object[] fields = {"password", password.text, "code", code};
    run.to("renew codes")
        .withId(id)
        .by(login, Rank.MEMBER)
        .needs(password)
        .withCode(factor, code, false)
        .send(request, fields)
        .ifPresent(
            answer -> {
              factor.useUp(code, false, model.now);
              factor.replaceRecoveryCodes(answer);
              run.any(model.sessions(login.user), other -> other != login)
                  .ifPresent(
                      other ->
                          run.to("renew codes")
                              .withId(id)
                              .by(other, Rank.MEMBER)
                              .unless(true, "another session's request")
                              .send(request, fields));
              run.sessions.signIn(
                  password, run.percent(50) ? code : factor.formerCodes.getLast(), false);
            });
  }

  private void turnOff(Login login) {
    User user = login.user;
    Grant password = run.password(user);
    String code = anyCode(user.factor);
    run.to("turn off")
        .by(login, Rank.MEMBER)
        .needs(password)
        .unless(model.needsFactor(user), "required")
        .withCode(user.factor, code, false)
        .send("POST " + TOTP + "/removal", "password", password.text, "code", code)
        .ifPresent(ok -> user.factor.remove());
  }

  private void remove() {
    Login actor = run.actor(Rank.OWNER);
    User user = run.user();
    run.to("remove a factor")
        .by(actor, Rank.OWNER)
        .unless(actor.user == user, "own")
        .send("DELETE /v1/accounts/" + user.name + "/totp")
        .ifPresent(ok -> user.factor.remove());
  }

  /** Uses two codes, and then the first one again. */
  private void replay() {
    User user = run.user(it -> it.factor.isOn());
    String code = anyCode(user.factor);
    for (String next : List.of(code, anyCode(user.factor), code)) {
      run.sessions.signIn(user.password, next, false);
    }
  }

  /** Guesses until a wait begins, and tries a right code just before and at its end. */
  private void guess() {
    run.any(model.present(), it -> it.factor.isOn())
        .ifPresent(
            user -> {
              for (int left = run.oneOf(List.of(2, 4, 5, 5, 6, 7, 13)); left > 0; left--) {
                run.advanceTo(user.factor.waitsUntil());
                run.sessions.signIn(user.password, "000000", false);
              }
              run.sessions.signIn(
                  user.password, run.percent(70) ? "000000" : rightCode(user.factor), false);
              for (int early = 1; early >= 0; early--) {
                run.advanceTo(user.factor.waitsUntil() - early);
                run.sessions.signIn(
                    user.password,
                    AccessFactor.code(user.factor.secret.orElseThrow(), step()),
                    false);
              }
            });
  }
}
