package dchat.client.tui.text;

import java.util.List;
import java.util.Locale;

/** Decides whether a message is addressed to somebody, by the same rule as the browser client. */
public final class Mentions {
  private Mentions() {}

  /** Returns whether {@code text} contains {@code @user}, or begins with {@code user:}. */
  public static boolean of(String user, String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    String name = user.toLowerCase(Locale.ROOT);
    return lower.contains(name)
        && (lower.startsWith(name + ":")
            || lower.startsWith(name + ",")
            || calls(Token.in(lower), "@" + name));
  }

  /** A full stop or dash after a mention may belong to the name, as in {@code carl.}. */
  private static boolean calls(List<Token> tokens, String mention) {
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      if (token.kind() == Token.Kind.MENTION && mention.startsWith(token.text())) {
        String rest = mention.substring(token.text().length());
        String next = i + 1 < tokens.size() ? tokens.get(i + 1).typed() : "";
        if (rest.matches("[.-]*") && next.startsWith(rest)) {
          return true;
        }
      }
    }
    return false;
  }
}
