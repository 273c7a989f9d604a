package dchat.client.api.messages;

import java.util.List;

/**
 * Whom a text would reach.
 *
 * @param unreachable the people it names who can't read the conversation
 * @param away the people it names, or those of a direct conversation, who have no session and no
 *     e-mail address
 * @param misnamed display names after an {@code @}, which are no mentions
 * @param mentions the names in it that exist
 * @param pages the groups that it would page as a new message
 * @param called the accounts that the page would call at once
 */
public record Audience(
    int notified,
    List<String> unreachable,
    List<String> away,
    List<Misnamed> misnamed,
    List<String> mentions,
    List<String> pages,
    List<String> called) {
  /** Lets a message go without a question. */
  public static final Audience NOBODY =
      new Audience(0, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

  public Audience {
    unreachable = List.copyOf(unreachable);
  }

  /** A name as it was typed, and the accounts that may be meant. */
  public record Misnamed(String typed, List<String> accounts) {}
}
