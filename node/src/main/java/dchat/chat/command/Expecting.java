package dchat.chat.command;

import java.util.OptionalLong;

/**
 * A command that posts a message only if its name for the conversation still leads to the one that
 * the author means.
 *
 * @param conversationId as in the API: the index of the entry that created the room, the group, or
 *     the account of the only partner
 * @param message the encoded command, which may be an {@link InThread}
 */
@Stored(name = "expecting", format = LogCommand.RULES_OF_0_5_0)
public record Expecting(long conversationId, byte[] message) implements LogCommand, Sent.Wrapper {

  /**
   * Where a message goes.
   *
   * @param author empty for a guest
   * @param requestId the id under which the message is accepted
   */
  public record Target(Conversation where, OptionalLong author, String requestId) {}

  /**
   * @throws IllegalArgumentException if the command doesn't post a person's message
   */
  public Expecting {
    targetOf(LogCommand.decode(message));
  }

  /** Takes the decoded message, so that callers decode it only once. */
  public static Target targetOf(LogCommand message) {
    LogCommand post = message instanceof InThread reply ? reply.wrapped() : message;
    String requestId =
        switch (post) {
          case ChatCommand.Chat chat -> chat.id();
          case AsMember(SessionRef _, ChatCommand.Chat chat) -> chat.id();
          case MessageCommand.DirectMessage direct ->
              RequestIds.direct(direct.session().account(), direct.id());
          case FileCommand.PostFiles files ->
              files.conversation().room().isPresent()
                  ? files.id()
                  : RequestIds.direct(files.session().account(), files.id());
          default ->
              throw new IllegalArgumentException("only a new message expects a conversation");
        };
    OptionalLong author = post.sender().stream().mapToLong(SessionRef::account).findAny();
    return new Target(post.where().orElseThrow(), author, requestId);
  }

  @Override
  public LogCommand withoutPlacement() {
    return wrapped().withoutPlacement();
  }

  @Override
  public LogCommand wrapped() {
    return LogCommand.decode(message);
  }
}
