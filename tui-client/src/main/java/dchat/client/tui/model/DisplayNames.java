package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.DisplayName;
import dchat.client.tui.text.Filter;
import dchat.client.unicode.Grapheme;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What people are called, by the names of their accounts. Everything else in the model contains
 * only the names of accounts, so an old message shows the present name.
 *
 * @param limited the limited accounts, with the permanent ids of their rooms
 * @param addedBy who added each limited account, by the permanent id of the room
 */
public record DisplayNames(
    Map<String, DisplayName> byAccount,
    Set<String> deactivated,
    Map<String, List<Long>> limited,
    Map<String, Map<Long, String>> addedBy) {
  public static final DisplayNames NONE = new DisplayNames(Map.of());

  public DisplayNames {
    byAccount = Map.copyOf(byAccount);
    deactivated = Set.copyOf(deactivated);
    limited = Map.copyOf(limited);
    addedBy = Map.copyOf(addedBy);
  }

  /** Creates the names of a chat whose accounts are all active. */
  public DisplayNames(Map<String, DisplayName> byAccount) {
    this(byAccount, Set.of(), Map.of(), Map.of());
  }

  /** Returns the active limited accounts in a conversation, apart from the reader's. */
  public List<String> externals(Conversation where, Optional<String> me) {
    return limited.keySet().stream()
        .filter(name -> !deactivated.contains(name) && !me.equals(Optional.of(name)))
        .filter(
            name ->
                where.id() instanceof ConversationId.Direct(List<String> others)
                    ? others.contains(name)
                    : limited.get(name).contains(where.permanentId().orElse(-1)))
        .sorted()
        .toList();
  }

  /** Lists the {@link #externals}, and then who added them, which a narrow screen may cut off. */
  public String describeExternals(Conversation where, Optional<String> me) {
    List<String> names = externals(where, me);
    var text = new StringBuilder(String.join(", ", names));
    for (String name : names) {
      String by = addedBy.getOrDefault(name, Map.of()).get(where.permanentId().orElse(-1));
      if (by != null && !where.id().isDirect()) {
        text.append("; ").append(by).append(" added ").append(name);
      }
    }
    return text.toString();
  }

  /** Returns whether this is a direct conversation whose other people are all deactivated. */
  public boolean isDeactivated(ConversationId conversation) {
    return conversation instanceof ConversationId.Direct(List<String> others)
        && deactivated.containsAll(others);
  }

  /** Returns the name that readers see. It contains the account if others have a similar name. */
  public String of(String account) {
    DisplayName shown = byAccount.get(account);
    String name =
        shown == null ? account : shown.name() + (shown.mistakable() ? " @" + account : "");
    return deactivated.contains(account)
        ? name + " (deactivated)"
        : name + (limited.containsKey(account) ? " (external)" : "");
  }

  /** Returns the name for a narrow column, where the end of a name may be missing. */
  public String brief(String account) {
    DisplayName shown = byAccount.get(account);
    return shown == null || shown.mistakable() ? account : shown.name();
  }

  /** Returns the label of a conversation: {@code #room} or the other people. */
  public String label(ConversationId conversation) {
    return conversation instanceof ConversationId.Direct(List<String> others)
        ? label(others)
        : conversation.label();
  }

  private String label(List<String> people) {
    return people.stream().anyMatch(byAccount::containsKey)
        ? people.stream()
            .map(name -> byAccount.containsKey(name) ? of(name) : "@" + name)
            .collect(Collectors.joining(", "))
        : "@" + String.join(",", people);
  }

  /** Returns a label that fits. A group shows its first people and counts the rest: "@bob +3". */
  public String label(ConversationId conversation, int width) {
    String label = label(conversation);
    if (Grapheme.width(label) <= width
        || !(conversation instanceof ConversationId.Direct(List<String> others))
        || others.size() == 1) {
      return Grapheme.fit(label, width);
    }
    int shown = others.size() - 1;
    int space = Math.max(1, width - " +1".length());
    while (shown > 1 && Grapheme.width(label(others.subList(0, shown))) > space) {
      shown--;
    }
    return Grapheme.fit(label(others.subList(0, shown)), space) + " +" + (others.size() - shown);
  }

  /** Returns whether a word of somebody's display name begins like this, ignoring accents. */
  boolean isCalled(String account, String beginning) {
    DisplayName shown = byAccount.get(account);
    String wanted = Filter.plain(beginning);
    return shown != null
        && !wanted.isEmpty()
        && Arrays.stream(Filter.plain(shown.name()).split("[^\\p{L}\\p{N}]+"))
            .anyMatch(word -> word.startsWith(wanted));
  }
}
