package dchat.client.api.accounts;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Codes for invitations and lost passwords. They have only small letters and digits, so that people
 * can type them, but phones begin with a capital and mail programs add a full stop.
 */
public final class Codes {
  private static final Pattern ONE_TIME = Pattern.compile("[a-z2-9]{16}");

  private Codes() {}

  /** Returns the code as the cluster knows it. */
  public static String clean(String typed) {
    return typed.strip().replaceFirst("\\.$", "").toLowerCase(Locale.ROOT);
  }

  /** Returns whether this can be the one-time code for a lost password. */
  public static boolean isOneTime(String typed) {
    return ONE_TIME.matcher(clean(typed)).matches();
  }
}
