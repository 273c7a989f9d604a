package dchat.chat.command;

/**
 * The thread into which a new message goes.
 *
 * @param rootId the id of its root, or of one of its replies
 * @param alsoInRoom whether the reply is shown among the conversation's messages, too
 */
public record ThreadRef(String rootId, boolean alsoInRoom) {
  /**
   * @throws IllegalArgumentException if the id isn't valid
   */
  public ThreadRef {
    if (!ChatSyntax.isId(rootId)) {
      throw new IllegalArgumentException("the root's id isn't valid");
    }
  }
}
