package dchat.chat.command;

import java.util.List;
import java.util.regex.Pattern;

/** Commands for e-mail to people who are away. */
public sealed interface MailCommand extends LogCommand {

  /**
   * Gives the sender's account an address, which then gets a confirmation.
   *
   * @param secret random; the tokens of the address's links are derived from it
   */
  @Stored(name = "set_email", format = LogCommand.RULES_OF_0_12_0)
  record SetAddress(SessionRef session, String address, String secret)
      implements MailCommand, InSession {
    private static final int MAX_LENGTH = 254;
    private static final String ATOM = "[A-Za-z0-9!#$&'*+/=?^_`{|}~-]+";
    private static final String LABEL = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?";

    // Replicas check this too, so it mustn't depend on the version of a library.
    private static final Pattern ADDRESS =
        Pattern.compile("(?=[^@]{1,64}@)%1$s(?:\\.%1$s)*@%2$s(?:\\.%2$s)+".formatted(ATOM, LABEL));

    /** Refuses an invalid address, and a secret that is empty or too long. */
    public SetAddress {
      check(address, secret);
    }

    private static void check(String address, String secret) {
      if (!isAddress(address) || secret.isEmpty() || secret.length() > MAX_LENGTH) {
        throw new IllegalArgumentException("the address or the secret isn't valid");
      }
    }

    /** Returns whether this is one plain address in ASCII, without a name, quotes or a route. */
    public static boolean isAddress(String text) {
      return text.length() <= MAX_LENGTH && ADDRESS.matcher(text).matches();
    }

    @Override
    public String toString() {
      return "SetAddress[" + session + "]";
    }
  }

  /**
   * Gives a linked account the address that the sign-in provider has verified, unless its owner has
   * set, stopped or removed one.
   *
   * @param secret as in {@link SetAddress}
   */
  @Stored(name = "provide_email", format = LogCommand.RULES_OF_0_13_0)
  record ProvideAddress(long account, String address, String secret)
      implements MailCommand, ByNode {
    /** Refuses the same as {@link SetAddress}. */
    public ProvideAddress {
      SetAddress.check(address, secret);
    }

    @Override
    public String toString() {
      return "ProvideAddress[" + account + "]";
    }
  }

  /** Removes the address of the sender's account. */
  @Stored(name = "remove_email", format = LogCommand.RULES_OF_0_12_0)
  record RemoveAddress(SessionRef session) implements MailCommand, InSession {}

  /**
   * Confirms an address. The node has checked the link's token.
   *
   * @param since the log index at which the address was set
   */
  @Stored(name = "confirm_email", format = LogCommand.RULES_OF_0_12_0)
  record ConfirmAddress(long account, long since) implements MailCommand, ByNode {}

  /** Stops the mails to an address, like {@link ConfirmAddress}. */
  @Stored(name = "stop_email", format = LogCommand.RULES_OF_0_12_0)
  record StopMail(long account, long since) implements MailCommand, ByNode {}

  /** Records what the leader has sent, so that the next one doesn't repeat it. */
  @Stored(name = "record_mail", format = LogCommand.RULES_OF_0_12_0)
  record RecordMail(List<Outcome> outcomes) implements MailCommand, ByNode {
    public static final int MAX_OUTCOMES = 200;

    /** Refuses a longer list. */
    public RecordMail {
      outcomes = List.copyOf(outcomes);
      if (outcomes.size() > MAX_OUTCOMES) {
        throw new IllegalArgumentException("too many outcomes");
      }
    }

    boolean needsRulesOf0130() {
      return outcomes.stream().anyMatch(outcome -> outcome.kind() == Kind.BOUNCED);
    }
  }

  /**
   * What became of a mail. It is ignored if the account has set an address since.
   *
   * @param since the log index at which the address was set
   * @param index of the newest message that the mail was about, or 0
   */
  record Outcome(long account, long since, Kind kind, long index) {}

  /** The mail that was sent, or why none was. */
  enum Kind {
    CONFIRMATION,
    MESSAGES,
    /** The server knows no such address. */
    REFUSED,
    /** This mail was refused or given up, but the next one may arrive. */
    BOUNCED
  }
}
