package dchat.http.access;

import dchat.http.PlainClient.Answer;
import dchat.http.access.AccessModel.Grant;
import dchat.http.access.AccessModel.Login;
import dchat.http.access.AccessModel.Rank;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A request that must succeed if, and only if, the model has no objection. */
final class AccessRequest {
  private final AccessRun run;
  private final String action;
  private final List<String> objections = new ArrayList<>();
  private Optional<Login> sender = Optional.empty();
  private Map<String, String> headers = Map.of();

  AccessRequest(AccessRun run, String action) {
    this.run = run;
    this.action = action;
  }

  AccessRequest by(Login login, Rank needed) {
    sender = Optional.of(login);
    run.use(login);
    return unless(!login.user.is(needed), "as " + login.user.rank);
  }

  AccessRequest withId(String id) {
    headers = Map.of("Idempotency-Key", id);
    return this;
  }

  AccessRequest unless(boolean holds, String objection) {
    if (holds) {
      objections.add(objection);
    }
    return this;
  }

  AccessRequest needs(Grant grant) {
    return unless(!grant.isValid(), grant.state());
  }

  /** A code is checked, and counted as a guess, only if there was no objection so far. */
  AccessRequest withCode(AccessFactor factor, String code, boolean isFirst) {
    if (objections.isEmpty()) {
      factor.enter(code, isFirst, run.model.now).ifPresent(objections::add);
    }
    return this;
  }

  /** Returns the response if the request has succeeded. */
  Optional<Answer> send(String request, Object... fields) {
    Answer reply = run.node.ask(sender.map(it -> it.text).orElse(""), headers, request, fields);
    boolean isOk = reply.status() == 200 || reply.status() == 201;
    String who = sender.map(it -> it.user.name).orElse("somebody");
    run.happened(who + " " + request + " " + Arrays.toString(fields) + " -> " + reply.status());
    if (isOk != objections.isEmpty() || reply.status() >= 500) {
      throw run.failure(
          "%s has the objections %s, but gets %s".formatted(action, objections, reply.body()));
    }
    // With two objections, either rule could be missing.
    run.situations.countIf(
        objections.size() < 2, action + ": " + (isOk ? "ok" : objections.getFirst()));
    return Optional.of(reply).filter(it -> isOk);
  }
}
