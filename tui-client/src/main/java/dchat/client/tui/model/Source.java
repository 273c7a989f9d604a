package dchat.client.tui.model;

import dchat.client.api.ConversationId;

/** What the list shows. */
public sealed interface Source {
  /**
   * Rooms, people and threads.
   *
   * @param joins whether the reader joins the room that they go to
   */
  record Switcher(boolean joins) implements Source {}

  /**
   * The rooms and people to which a message of the open conversation can be forwarded.
   *
   * @param from the conversation of the message
   */
  record Forward(Line line, String comment, ConversationId from) implements Source {}

  /** Mentions and replies, newest first. */
  record Activity(boolean onlyUnread) implements Source {}

  /** The followed threads, the latest reply first. Threads with a draft precede them. */
  record Threads(boolean onlyUnread) implements Source {}

  /** The saved messages, the last saved first. */
  record Saved() implements Source {}

  /** All rooms that the reader may read. */
  record Directory() implements Source {}

  /** The results of a search, or the pinned messages with {@code words} as their heading. */
  record Search(String words, boolean isPins) implements Source {}
}
