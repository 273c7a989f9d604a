package dchat.chat.command;

import java.util.Optional;

/** A command that guests can send too, sent by a signed-in user under the account's name. */
public record AsMember(SessionRef session, ChatCommand command)
    implements LogCommand, Sent.InSession {
  @Override
  public Optional<Conversation> where() {
    return command.where();
  }

  @Override
  public Need needs() {
    return command.needs();
  }

  @Override
  public String text() {
    return command.text();
  }
}
