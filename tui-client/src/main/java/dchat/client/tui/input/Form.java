package dchat.client.tui.input;

import dchat.client.api.accounts.TwoFactor.RecoveryCodes;
import dchat.client.text.TwoFactorText;
import java.util.Optional;

/**
 * What a password or a code is needed for. A form with several questions goes through several of
 * these.
 */
public sealed interface Form {
  record SignIn(String name) implements Form {}

  record Register(String name, Enrolment enrolment) implements Form {}

  record RegisterAgain(String name, Enrolment enrolment, Secret first) implements Form {}

  record OldPassword() implements Form {}

  record NewPassword(Secret old) implements Form {}

  record NewPasswordAgain(Secret old, Secret first) implements Form {}

  record DeleteAccount() implements Form {}

  record TwoFactorPassword(Challenge.Change change) implements Form {}

  /**
   * A code of the second factor.
   *
   * @param problem why the last code has failed; may be empty
   * @param unanswered the last attempt, if its outcome is unknown
   */
  record Code(Challenge challenge, String problem, Optional<Challenge.Attempt> unanswered)
      implements Form {}

  /** Masks the input until the node responds, because it may be the next secret. */
  record Checking() implements Form {}

  /** Takes no input, and shows recovery codes until the reader has saved them. */
  record SaveCodes(RecoveryCodes codes, boolean isCopied) implements Form {}

  /** Returns the prompt. */
  default String prompt() {
    return switch (this) {
      case SignIn(String name) -> "password of " + name;
      case Register(String name, Enrolment enrolment) -> "new password for " + name;
      case RegisterAgain _, NewPasswordAgain _ -> "once more";
      case OldPassword _, TwoFactorPassword _ -> "current password";
      case NewPassword n -> "new password";
      case DeleteAccount d -> "password, to delete the account";
      case Code code ->
          code.challenge().setup().isPresent()
              ? TwoFactorText.FIRST_CODE_PROMPT
              : TwoFactorText.CODE_PROMPT;
      case Checking c -> "please wait";
      case SaveCodes s -> "c copies them, Esc closes";
    };
  }
}
