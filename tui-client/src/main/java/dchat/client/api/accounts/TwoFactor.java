package dchat.client.api.accounts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.common.Binding;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.transport.Json;
import dchat.client.api.transport.Request;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Changes an account's second factor. A code works once, except in a repetition with the same key.
 */
public final class TwoFactor {
  /** The refusal if the password is right, but a code is needed, too. */
  public static final String CODE_REQUIRED = "code-required";

  /** The refusal if the policy demands a second factor. */
  public static final String REQUIRED = "two-factor-required";

  private static final String PATH = "/v1/accounts/me/totp";

  private final Accounts accounts;

  /**
   * The state of the user's own second factor.
   *
   * @param required whether the policy demands it
   */
  public record State(boolean enabled, boolean required, int recoveryCodesLeft) {}

  /**
   * What an authenticator app needs.
   *
   * @param qr the rows of a QR code without its quiet zone; 1 is dark
   */
  public record Setup(String secret, List<String> qr) {
    @Override
    public String toString() {
      return "Setup";
    }
  }

  /** Codes that each replace the app once. Nodes send them only once. */
  public record RecoveryCodes(List<String> recoveryCodes) {
    @Override
    public String toString() {
      return "RecoveryCodes";
    }
  }

  TwoFactor(Accounts accounts) {
    this.accounts = accounts;
  }

  public static Call<State> state() {
    return Call.get(PATH, State.class);
  }

  /** Removes another person's second factor. */
  public static Call<Reply> remove(String name) {
    return Call.of("DELETE", "/v1/accounts/" + Request.encoded(name) + "/totp");
  }

  /** Returns whether another code may succeed where this one has failed. */
  public static boolean wantsAnotherCode(Outcome<?> outcome) {
    return outcome.isRejected("wrong-code", "code-used", "too-many-attempts");
  }

  /** Gets a secret for someone who can't sign in without one. Signing in turns it on. */
  public Outcome<Setup> beginRequired(String name, String password) {
    String key = UUID.randomUUID().toString();
    ObjectNode body = Json.object().put("name", name);
    return read(proven(PATH, Optional.empty(), body, password, key), Setup.class);
  }

  /**
   * Gets a new secret, which {@link #confirm} turns on.
   *
   * @param code empty unless a second factor is on already
   */
  public Outcome<Setup> begin(Session session, String password, String code, String key) {
    return read(proven(PATH, Optional.of(session), withCode(code), password, key), Setup.class);
  }

  public Outcome<RecoveryCodes> confirm(Session session, String code, String key) {
    Request request = Accounts.secret("PUT", PATH, withCode(code)).as(Optional.of(session));
    return read(accounts.run(request.key(key)), RecoveryCodes.class);
  }

  /** Replaces the recovery codes. */
  public Outcome<RecoveryCodes> renew(Session session, String password, String code, String key) {
    return read(
        proven(PATH + "/recovery-codes", Optional.of(session), withCode(code), password, key),
        RecoveryCodes.class);
  }

  public Outcome<Reply> turnOff(Session session, String password, String code, String key) {
    return proven(PATH + "/removal", Optional.of(session), withCode(code), password, key);
  }

  static ObjectNode withCode(String code) {
    return code.isEmpty() ? Json.object() : Json.object().put("code", code);
  }

  private Outcome<Reply> proven(
      String path, Optional<Session> session, ObjectNode body, String password, String key) {
    return accounts.proven(
        password,
        form ->
            Accounts.secret("POST", path, body.put("password", form))
                .expecting(answer -> answer.has("index") || answer.has("secret"))
                .as(session)
                .key(key));
  }

  private static <T> Outcome<T> read(Outcome<Reply> outcome, Class<T> type) {
    return outcome.flatMap(reply -> Binding.read(reply.body(), type));
  }
}
