package dchat.client.tui.outbox;

/** How far the check has come whether a message notifies more people than its sender expects. */
public enum Review {
  DUE,
  /** A node has been asked. */
  RUNNING,
  /** The sender has to confirm the message. */
  QUESTION,
  /** The same, because it pages a group. */
  PAGE_QUESTION,
  DONE
}
