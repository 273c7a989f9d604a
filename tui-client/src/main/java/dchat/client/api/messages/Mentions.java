package dchat.client.api.messages;

import java.util.List;
import java.util.Optional;

/**
 * Whom a message addresses, as the nodes have found.
 *
 * @param names in lower case: the accounts and groups in its text, and words such as {@code here}
 * @param cause why it reaches the reader; empty if it doesn't
 */
public record Mentions(List<String> names, Optional<Cause> cause) {
  public static final Mentions NONE = new Mentions(List.of(), Optional.empty());

  public Mentions {
    names = List.copyOf(names);
  }
}
