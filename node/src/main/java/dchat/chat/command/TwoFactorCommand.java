package dchat.chat.command;

import java.util.Optional;

/**
 * Commands for the second factor of a password. The rules check the codes, so that all nodes share
 * the used codes and the count of wrong ones. With the same {@code id} and code, a command is a
 * repetition and needs no new code.
 */
public sealed interface TwoFactorCommand extends LogCommand {

  /** What the chat shares with an authenticator app: 160 bits. */
  record Secret(String base32) {
    /**
     * Checks the syntax.
     *
     * @throws IllegalArgumentException if it isn't 32 characters of base32
     */
    public Secret {
      if (!base32.matches("[A-Z2-7]{32}")) {
        throw new IllegalArgumentException("the secret isn't valid");
      }
    }

    @Override
    public String toString() {
      return "Secret[hidden]";
    }
  }

  /**
   * A code that somebody has entered.
   *
   * @param value six digits, or the SHA-256 of anything else, which may be a recovery code
   * @param step the time step in which it has arrived. The log's own time can be ahead for a while
   *     after a wrong clock was set back
   */
  record Code(String value, long step) {
    @Override
    public String toString() {
      return "Code[hidden]";
    }
  }

  /** What a signed-in person enters a code for. The log contains the names. */
  enum Purpose {
    /** To confirm the secret of {@link OfferSecret}. */
    TURN_ON,
    TURN_OFF,
    NEW_RECOVERY_CODES,
    /** To link the account to single sign-on, which asks for no code afterwards. */
    LINK
  }

  /**
   * Stores a secret that takes effect with its first code.
   *
   * @param passwordIndex identifies the password that was checked
   * @param code for the present secret, if there is one
   */
  @Stored(name = "offer_secret", format = LogCommand.RULES_OF_0_5_0)
  record OfferSecret(
      String id,
      long account,
      long passwordIndex,
      Secret secret,
      Optional<Code> code,
      String address)
      implements TwoFactorCommand, ByNode {}

  /** Does something with the sender's second factor. */
  @Stored(name = "use_code", format = LogCommand.RULES_OF_0_5_0)
  record UseCode(Origin origin, String id, Purpose purpose, Code code)
      implements TwoFactorCommand, ByAnyAccount {}

  /** Starts a session. If the policy demands a second factor, the code may confirm the first. */
  @Stored(name = "sign_in_with_code", format = LogCommand.RULES_OF_0_5_0)
  record SignInWithCode(AccountCommand.SignIn signIn, Code code)
      implements TwoFactorCommand, ByNode {}

  /** Removes the second factor of somebody who has lost it. */
  @Stored(name = "remove_second_factor", format = LogCommand.RULES_OF_0_5_0)
  record RemoveSecondFactor(Origin origin, long account) implements TwoFactorCommand, ByOwner {}
}
