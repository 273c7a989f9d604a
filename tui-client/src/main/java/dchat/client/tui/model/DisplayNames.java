package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.DisplayName;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;

/**
 * What people are called, by the names of their accounts. Everything else in the model contains
 * only the names of accounts, so an old message shows the present name.
 */
public record DisplayNames(Map<String, DisplayName> byAccount) {
  static final DisplayNames NONE = new DisplayNames(Map.of());

  public DisplayNames {
    byAccount = Map.copyOf(byAccount);
  }

  /** Returns the name that readers see. It contains the account if others have a similar name. */
  public String of(String account) {
    DisplayName shown = byAccount.get(account);
    return shown == null ? account : shown.name() + (shown.mistakable() ? " @" + account : "");
  }

  /** Returns the name for a narrow column, where the end of a name may be missing. */
  public String brief(String account) {
    DisplayName shown = byAccount.get(account);
    return shown == null || shown.mistakable() ? account : shown.name();
  }

  /** Returns the label of a conversation: {@code #room} or the other person. */
  public String label(ConversationId conversation) {
    return conversation.isDirect() && byAccount.containsKey(conversation.name())
        ? of(conversation.name())
        : conversation.label();
  }

  /** Returns whether a word of somebody's display name begins like this, ignoring accents. */
  boolean isCalled(String account, String beginning) {
    DisplayName shown = byAccount.get(account);
    String wanted = plain(beginning);
    return shown != null
        && !wanted.isEmpty()
        && Arrays.stream(plain(shown.name()).split("[^\\p{L}\\p{N}]+"))
            .anyMatch(word -> word.startsWith(wanted));
  }

  private static String plain(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFKD)
        .replaceAll("\\p{M}+", "")
        .toLowerCase(Locale.ROOT);
  }
}
