package dchat.client.api.messages;

import java.util.List;

/** The result of reading a {@link Part} of a conversation. */
public sealed interface PartOutcome {
  /**
   * Messages, oldest first.
   *
   * @param older whether there may be others before them
   * @param newer whether there may be others after them
   */
  record Page(List<ChatEvent> lines, boolean older, boolean newer) implements PartOutcome {
    public Page {
      lines = List.copyOf(lines);
    }
  }

  /**
   * Nothing could be read.
   *
   * @param definite whether another attempt would give the same answer
   */
  record Failed(boolean definite, String reason) implements PartOutcome {}
}
