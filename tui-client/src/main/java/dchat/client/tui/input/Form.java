package dchat.client.tui.input;

/** What a password is needed for. A form with several questions goes through several of these. */
public sealed interface Form {
  record SignIn(String name) implements Form {}

  record Register(String name, Enrolment enrolment) implements Form {}

  record RegisterAgain(String name, Enrolment enrolment, Secret first) implements Form {}

  record OldPassword() implements Form {}

  record NewPassword(Secret old) implements Form {}

  record NewPasswordAgain(Secret old, Secret first) implements Form {}

  record DeleteAccount() implements Form {}

  /** Returns the prompt. */
  default String prompt() {
    return switch (this) {
      case SignIn(String name) -> "password of " + name;
      case Register(String name, Enrolment enrolment) -> "new password for " + name;
      case RegisterAgain r -> "once more";
      case OldPassword o -> "current password";
      case NewPassword n -> "new password";
      case NewPasswordAgain n -> "once more";
      case DeleteAccount d -> "password, to delete the account";
    };
  }
}
