package dchat.chat.command;

import java.util.Optional;

/**
 * A command that posts or edits a message, with whom its text mentions. A repetition may have other
 * mentions; those of the first one count.
 *
 * @param message the encoded command
 */
@Stored(name = "mentioning", format = LogCommand.VERIFIED_REPLICAS)
public record Mentioning(Mentions mentions, byte[] message) implements LogCommand {
  public LogCommand command() {
    return LogCommand.decode(message);
  }

  @Override
  public Optional<SessionRef> sender() {
    return command().sender();
  }

  @Override
  public Optional<Conversation> where() {
    return command().where();
  }

  @Override
  public Need needs() {
    return command().needs();
  }

  @Override
  public String text() {
    return command().text();
  }
}
