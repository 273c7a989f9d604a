package dchat.client.browser;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A client on which one person works with the threads of a room. Each check waits. */
interface Device {
  /** The first message of a thread. */
  record Root(String id, long index) {}

  /** Returns the name of the person's account. */
  String user();

  /** Opens a thread, in place of the open one. */
  void open(Root root);

  /** Writes in the open thread, and doesn't wait until the reply is stored. */
  void reply(String text);

  /** Goes back to the room. */
  void closeThread();

  /** Checks that the open thread has exactly these replies, given by their first lines. */
  void showsReplies(List<String> replies);

  /** Checks that the room has each of these first lines once, and none of the hidden ones. */
  void showsRoom(List<String> messages, List<String> hidden);

  /**
   * Checks the line under a root.
   *
   * @param state {@code Firing}, {@code Resolved}, or empty if the root is no alert
   */
  void showsSummary(Root root, String state, int replies, boolean hasNew);

  /** Checks the alert's state on the one reply that is in the room, too. */
  void showsStateOnReply(String state);

  /** Checks the numbers of unread threads and of unread items in Activity. */
  void showsUnread(int threads, int activity);

  /** Saves the screen, and adds a suffix to the file's name. */
  void picture(Path file) throws IOException;
}
