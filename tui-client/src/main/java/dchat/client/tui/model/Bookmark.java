package dchat.client.tui.model;

/**
 * The reader's place in a conversation. It follows their scrolling, but not a lookup.
 *
 * @param bottom the log index of the last message on the screen
 * @param skippedAfter later messages were skipped, and are new until the reader reaches the end
 */
public record Bookmark(
    Pane.Anchor anchor, long bottom, long skippedAfter, boolean isAmongNew, Left left) {
  /**
   * The state when the reader last left.
   *
   * @param readTo a message of somebody else after this index hadn't been read
   */
  public record Left(long seen, long readTo, boolean hadUnread) {}
}
