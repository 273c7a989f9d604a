package dchat.client.api.messages;

import java.util.List;

/**
 * Whom a text would reach.
 *
 * @param unreachable the people it names who can't read the conversation
 * @param confirm whether the sender should be asked first
 */
public record Audience(int notified, List<String> unreachable, boolean confirm) {
  /** Lets a message go without a question. */
  public static final Audience NOBODY = new Audience(0, List.of(), false);

  public Audience {
    unreachable = List.copyOf(unreachable);
  }
}
