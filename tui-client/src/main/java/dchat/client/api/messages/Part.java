package dchat.client.api.messages;

/** Which messages of a conversation to read. All indexes are log indexes. */
public sealed interface Part {
  record Newest() implements Part {}

  record Before(long index) implements Part {}

  record After(long index) implements Part {}

  /** All that have this flag, see {@link MessageDetails#is}. */
  record Flagged(String flag) implements Part {}

  /** The messages on both sides of one, and the message itself. */
  record Around(long index) implements Part {}
}
