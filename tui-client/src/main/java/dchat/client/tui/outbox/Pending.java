package dchat.client.tui.outbox;

import dchat.client.api.ConversationId;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Command;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A command that isn't known to be committed.
 *
 * @param isStored whether it was typed at an earlier time and loaded from the disk
 * @param chat the id of the chat it was written for; empty until a node has reported one
 * @param mayBeCommitted whether an attempt ended without an answer
 * @param rejection why the cluster refused the command; if set, it waits for the reader
 * @param waitingFor what it waits for; may be empty
 * @param notBefore when the next attempt is due
 * @param review whether the sender has to be asked about its audience
 */
public record Pending(
    Command command,
    boolean isStored,
    Optional<String> chat,
    boolean mayBeCommitted,
    Optional<String> rejection,
    String waitingFor,
    Instant notBefore,
    Review review) {

  public static Pending of(Command command) {
    return new Pending(
        command, false, Optional.empty(), false, Optional.empty(), "", Instant.EPOCH, Review.DUE);
  }

  /** Restores a stored command. */
  public static Pending kept(
      Command command, Optional<String> chat, boolean mayBeCommitted, Optional<String> rejection) {
    return new Pending(
        command, true, chat, mayBeCommitted, rejection, "", Instant.EPOCH, Review.DUE);
  }

  public String id() {
    return command.id();
  }

  public boolean isRejected() {
    return rejection.isPresent();
  }

  /** Returns the same command of another user, if guests can send it. */
  public Pending by(String user) {
    Command next =
        switch (command) {
          case Command.Say say when !say.conversation().isDirect() ->
              new Command.Say(
                  say.id(),
                  user,
                  say.conversation(),
                  say.text(),
                  say.replyTo(),
                  say.files(),
                  say.thread(),
                  say.conversationId());
          case Command.AddRoom add -> new Command.AddRoom(add.id(), user, add.conversation());
          default -> command;
        };
    return command(next);
  }

  /** Returns the same command for its conversation under a new name. */
  public Pending to(ConversationId renamed) {
    Command next =
        switch (command) {
          case Command.Say say -> say.to(renamed, say.conversationId());
          case Command.AddRoom add -> add;
          case Command.Change change -> change.to(renamed);
        };
    return command(next);
  }

  /** Returns the same command for whichever conversation has its name. */
  public Pending withoutConversationId() {
    return command instanceof Command.Say say
        ? command(say.to(say.conversation(), OptionalLong.empty()))
        : this;
  }

  Pending withFiles(List<SharedFile> files) {
    return command instanceof Command.Say say ? command(say.with(files)) : this;
  }

  private Pending command(Command next) {
    return new Pending(
        next, isStored, chat, mayBeCommitted, rejection, waitingFor, notBefore, review);
  }

  Pending chat(Optional<String> next) {
    return new Pending(
        command, isStored, next, mayBeCommitted, rejection, waitingFor, notBefore, review);
  }

  public Pending review(Review next) {
    return new Pending(
        command, isStored, chat, mayBeCommitted, rejection, waitingFor, notBefore, next);
  }

  public Pending rejected(String reason) {
    return new Pending(
        command, isStored, chat, mayBeCommitted, Optional.of(reason), "", Instant.EPOCH, review);
  }

  /**
   * Returns the command after an attempt with unknown outcome. It is repeated at {@code next} with
   * the same id.
   */
  public Pending unknown(String reason, Instant next) {
    return new Pending(command, isStored, chat, true, Optional.empty(), reason, next, review);
  }

  public Pending delayed(String reason, Instant next) {
    return new Pending(
        command, isStored, chat, mayBeCommitted, Optional.empty(), reason, next, review);
  }

  public Pending waitingFor(String what, boolean nowMayBeCommitted) {
    return new Pending(
        command,
        isStored,
        chat,
        mayBeCommitted || nowMayBeCommitted,
        rejection,
        what,
        notBefore,
        review);
  }

  /** Resets the command for another attempt. It may still have been committed by an earlier one. */
  Pending again() {
    Review next = review == Review.DONE ? review : Review.DUE;
    return new Pending(
        command, isStored, chat, mayBeCommitted, Optional.empty(), "", Instant.EPOCH, next);
  }
}
