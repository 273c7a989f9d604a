package dchat.push;

import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;

/** Reuses signed tokens, because Apple asks for at most one new token an hour. Thread-safe. */
final class SenderTokens {
  /** The rest of a token's lifetime allows for clocks that differ. */
  private static final long REUSED_MILLIS = SenderKeys.VALID.toMillis() / 2;

  private record Claims(SenderKeys keys, String audience, String contact) {}

  private record Token(String authorization, long signedAtMillis) {
    boolean isUsable(long nowMillis) {
      return Math.abs(nowMillis - signedAtMillis) < REUSED_MILLIS;
    }
  }

  private final Map<Claims, Token> tokens = new HashMap<>();

  /** Returns the header {@code Authorization} for a push service. */
  synchronized String authorization(SenderKeys keys, URI service, String contact, long nowMillis)
      throws GeneralSecurityException {
    var claims = new Claims(keys, SenderKeys.audience(service), contact);
    Token token = tokens.get(claims);
    if (token == null || !token.isUsable(nowMillis)) {
      tokens.values().removeIf(other -> !other.isUsable(nowMillis));
      token = new Token(keys.authorization(service, contact, nowMillis), nowMillis);
      tokens.put(claims, token);
    }
    return token.authorization();
  }
}
