package dchat.chat.account;

import dchat.chat.webhook.Hook;
import java.util.List;

/**
 * What can act or read for a person, apart from their own sessions.
 *
 * @param hooks those of private rooms too
 * @param resets the accounts for which the person has made a reset code
 */
public record Holdings(
    List<Bot> bots, List<Hook> hooks, List<Invitation> invitations, List<Reset> resets) {

  /** A bot whose present token the person got. */
  public record Bot(String name, boolean isStopped) {}

  /** An invitation that is still valid. */
  public record Invitation(String code, int usesLeft, long expiresAtMillis) {}

  /** A reset code for the account with this name. */
  public record Reset(String name, long expiresAtMillis) {}
}
