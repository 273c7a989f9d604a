package dchat.client.tui.input;

/**
 * A new password for a name, before signing in with it.
 *
 * @param code of an invitation, or for a lost password; empty if none is needed
 */
public record Enrolment(Kind kind, String code) {
  /** What the password is for. */
  public enum Kind {
    REGISTER,
    RESET
  }

  public static Enrolment register(String invitation) {
    return new Enrolment(Kind.REGISTER, invitation);
  }

  public static Enrolment reset(String code) {
    return new Enrolment(Kind.RESET, code);
  }

  /** Doesn't contain the code. */
  @Override
  public String toString() {
    return "Enrolment " + kind;
  }
}
