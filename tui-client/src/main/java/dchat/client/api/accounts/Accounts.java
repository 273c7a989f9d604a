package dchat.client.api.accounts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.common.Binding;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.transport.Delivery;
import dchat.client.api.transport.Json;
import dchat.client.api.transport.Problem;
import dchat.client.api.transport.Request;
import dchat.client.api.transport.Transport;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Registers accounts, signs in, and changes or deletes accounts. Each call blocks until its outcome
 * is certain or its time is up. Repeating a call with the same key is safe.
 */
public final class Accounts {
  /** Longer than for other requests, because nodes hash passwords slowly, especially under load. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** How long signing out may take, so that an unreachable cluster doesn't delay the user. */
  private static final Duration GOODBYE = Duration.ofSeconds(3);

  /**
   * The code if this client itself refuses to send a password over an unencrypted connection. The
   * detail is the node's address.
   */
  public static final String UNENCRYPTED = Problem.UNENCRYPTED;

  /** The code if another device is signed in. Its session ends only with a takeover. */
  public static final String SIGNED_IN_ELSEWHERE = "already-logged-in";

  private static final String WRONG_PASSWORD = "bad-credentials";

  private final Transport transport;
  private final Duration budget;

  /**
   * The result of signing in.
   *
   * @param newCodes present if this sign-in has turned on the second factor
   * @param codesLeft the number of unused recovery codes, if a code was needed
   */
  public record SignedIn(
      Session session, Optional<TwoFactor.RecoveryCodes> newCodes, Optional<Integer> codesLeft) {}

  public Accounts(Transport transport, Duration budget) {
    this.transport = transport;
    this.budget = budget;
  }

  /** Registers an account. The index of the outcome has no meaning. */
  public Outcome<Reply> register(String name, String password, String key) {
    return register(name, password, "", key);
  }

  /**
   * Same as the other method.
   *
   * @param invitation the invitation's code; empty for none
   */
  public Outcome<Reply> register(String name, String password, String invitation, String key) {
    ObjectNode body = Json.object().put("name", name).put("password", usual(password));
    if (!invitation.isEmpty()) {
      body.put("invitation", Codes.clean(invitation));
    }
    return run(secret("POST", "/v1/accounts", body).key(key));
  }

  /** Replaces a lost password with the one-time code of a moderator. */
  public Outcome<Reply> resetPassword(String name, String code, String fresh, String key) {
    ObjectNode body = Json.object().put("resetCode", Codes.clean(code)).put("new", usual(fresh));
    return run(secret("PUT", "/v1/accounts/" + name + "/password", body).key(key));
  }

  /**
   * Starts a session. {@link ClusterClient#use} makes the client use it.
   *
   * @param takeover whether to end the session of another device
   */
  public Outcome<Session> signIn(String name, String password, boolean takeover, String key) {
    return signIn(name, password, "", takeover, key).map(SignedIn::session);
  }

  /**
   * Same as the other method.
   *
   * @param code from an authenticator app, or a recovery code; empty for none
   */
  public Outcome<SignedIn> signIn(
      String name, String password, String code, boolean takeover, String key) {
    ObjectNode who = TwoFactor.withCode(code).put("name", name).put("takeover", takeover);
    who.put("device", deviceName());
    return proven(
            password, form -> secret("POST", "/v1/session", who.put("password", form)).key(key))
        .map(Reply::body)
        .map(
            body ->
                new SignedIn(
                    new Session(
                        asRegistered(name, body),
                        Json.text(body, "token"),
                        transport.chatOfLeader()),
                    Binding.read(body, TwoFactor.RecoveryCodes.class)
                        .answer()
                        .filter(any -> body.has("recoveryCodes")),
                    Optional.of(body.path("recoveryCodesLeft"))
                        .filter(JsonNode::isInt)
                        .map(JsonNode::asInt)));
  }

  public TwoFactor twoFactor() {
    return new TwoFactor(this);
  }

  /** Returns this client's name in the list of sessions. Nodes take 64 characters. */
  static String deviceName() {
    String name = "terminal on " + hostName();
    return name.substring(0, Math.min(name.length(), 64));
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "an unnamed computer";
    }
  }

  /**
   * Returns the name as registered, from a node's answer. It may differ from the user's input only
   * in case.
   */
  private static String asRegistered(String name, JsonNode body) {
    return Json.optional(body, "name").filter(name::equalsIgnoreCase).orElse(name);
  }

  /** Ends the session. No node accepts its token afterwards. */
  public Outcome<Reply> signOut(Session session) {
    Request request = Request.command("DELETE", "/v1/session").waiting(PATIENCE);
    return Delivery.send(transport, request.as(Optional.of(session)), GOODBYE, progress -> {});
  }

  /**
   * Sets a new password. That ends all sessions and starts a new one.
   *
   * @param renewed receives the new session, unless an earlier attempt has already started it
   */
  public Outcome<Reply> changePassword(
      Session session, String old, String fresh, String key, Consumer<Session> renewed) {
    ObjectNode change = Json.object().put("new", usual(fresh));
    Outcome<Reply> outcome =
        proven(
            old,
            form -> endingSession(session, "PUT", "/password", change.put("old", form)).key(key));
    outcome
        .answer()
        .flatMap(reply -> Json.optional(reply.body(), "token"))
        .ifPresent(token -> renewed.accept(new Session(session.name(), token, session.chat())));
    return outcome;
  }

  /** Deletes the account. Its messages stay and are marked. */
  public Outcome<Reply> delete(Session session, String password) {
    return proven(
        password,
        form -> endingSession(session, "DELETE", "", Json.object().put("password", form)));
  }

  /** Returns a request that contains a password. */
  static Request secret(String method, String path, ObjectNode body) {
    return Request.command(method, path).json(body).waiting(PATIENCE).with(Request.Trait.SECRET);
  }

  /** Returns a request about the user's own account that ends the session. */
  private static Request endingSession(
      Session session, String method, String below, ObjectNode body) {
    return secret(method, "/v1/accounts/me" + below, body)
        .as(Optional.of(session))
        .with(Request.Trait.ENDS_SESSION);
  }

  /** Returns a new password in NFC, so that all systems and programs send the same characters. */
  private static String usual(String password) {
    return Normalizer.normalize(password, Normalizer.Form.NFC);
  }

  /**
   * Sends a request with a password that must match. If NFC is refused, sends the password as it
   * was typed, because an older client may have registered it like that.
   */
  Outcome<Reply> proven(String password, Function<String, Request> request) {
    String usual = usual(password);
    Outcome<Reply> first = run(request.apply(usual));
    return first.isRejected(WRONG_PASSWORD) && !usual.equals(password)
        ? run(request.apply(password))
        : first;
  }

  Outcome<Reply> run(Request request) {
    return Delivery.send(transport, request, budget, progress -> {});
  }
}
