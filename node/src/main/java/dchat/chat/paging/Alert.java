package dchat.chat.paging;

import java.util.List;

/**
 * What the message that a webhook has just posted means for pages.
 *
 * @param groups those that it calls even if its text doesn't mention them
 */
public record Alert(Kind kind, List<String> groups) {

  /** How a message compares with what its thread knew. */
  public enum Kind {
    /** Something fires that nobody has seen, or the message has no state. */
    NEWS,
    /** All that fires was firing before. */
    REPEAT,
    RESOLVED,
    /** All that it lists is resolved, but its sender has left out alerts. */
    UNCERTAIN
  }
}
