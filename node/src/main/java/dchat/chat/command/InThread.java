package dchat.chat.command;

/**
 * A command that posts or recovers a message, as a reply in a thread.
 *
 * @param message the encoded command
 */
@Stored(name = "in_thread", format = LogCommand.VERIFIED_REPLICAS)
public record InThread(ThreadRef thread, byte[] message) implements LogCommand, Sent.Wrapper {

  /**
   * @throws IllegalArgumentException if the command doesn't post a message
   */
  public InThread {
    if (!posts(LogCommand.decode(message))) {
      throw new IllegalArgumentException("only a new message can be a reply");
    }
  }

  private static boolean posts(LogCommand command) {
    return command instanceof ChatCommand.Chat
        || command instanceof AsMember(SessionRef _, ChatCommand.Chat _)
        || command instanceof MessageCommand.DirectMessage
        || command instanceof FileCommand.PostFiles
        || command instanceof MessageCommand.Recover;
  }

  @Override
  public LogCommand withoutPlacement() {
    return wrapped();
  }

  @Override
  public LogCommand wrapped() {
    return LogCommand.decode(message);
  }
}
