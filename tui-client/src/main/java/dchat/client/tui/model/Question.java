package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.Command;
import dchat.client.text.Excerpts;
import dchat.client.tui.input.Challenge;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Secret;
import dchat.client.tui.text.LongText;
import dchat.client.tui.text.TextSplitter;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A question that the reader must confirm. Only a complete line counts as an answer, so that keys
 * typed by accident don't.
 */
public sealed interface Question {
  /** Asks whether to end the session on another device. */
  record TakeOver(String name, Secret password) implements Question {}

  /** Asks the same after a code of the second factor. */
  record TakeOverWithCode(Challenge.SignIn signIn, Secret code) implements Question {}

  /** Asks whether to delete a sent message. */
  record TakeBack(Command command, String text) implements Question {}

  /** Asks whether to delete a room for everyone. */
  record DeleteRoom(ConversationId room) implements Question {}

  /**
   * Asks whether to send a request although somebody loses something.
   *
   * @param isOnlyForPeople whether a script goes on without an answer
   */
  record GoOn(ApiAction<?> change, boolean isOnlyForPeople) implements Question {
    public GoOn(ApiAction<?> change) {
      this(change, false);
    }
  }

  /** Asks whether to send a long paste as several messages. */
  record Paste(String text, String warning) implements Question {}

  /**
   * Asks whether to send a text as a file, because it is too long for a message.
   *
   * @param offer empty while a node looks up the names in the file
   */
  record AsFile(String text, LongText parts, Optional<LongText.Offer> offer) implements Question {}

  /**
   * Asks whether to send a password over an unencrypted connection. If so, runs {@code command}.
   */
  record SendUnencrypted(Cmd command, String node) implements Question {}

  /** Asks whether to send the waiting command with this id despite a warning about its readers. */
  record Notify(String id, String warning) implements Question {}

  /** Asks whether to post an input that begins with a slash, but isn't a command. */
  record Slip(Editor input) implements Question {}

  /** Asks whether to open one of a message's links and rooms. If not, the next one is offered. */
  record Open(List<String> targets, int at) implements Question {}

  /** Asks whether to copy one of a message's code blocks. If not, the next one is offered. */
  record Block(List<String> blocks, int at) implements Question {}

  /** Asks whether to forward a copy of a message below a comment. If not, its link is sent. */
  record Copy(Line line, Command.Say comment) implements Question {}

  /** What a typed line means as an answer. */
  enum Answer {
    YES,
    NO,
    /** Send the file, but don't notify the people in it. */
    ONLY_FILE,
    /** The line isn't an answer but was meant for the chat. */
    NEITHER
  }

  /** Interprets {@code typed} as an answer. To delete a room, the reader must type its name. */
  default Answer answer(String typed) {
    String word = typed.strip();
    if (this instanceof Copy) {
      return word.matches("(?i)c|copy")
          ? Answer.YES
          : word.matches("(?i)l|link") ? Answer.NO : Answer.NEITHER;
    }
    if (this instanceof DeleteRoom(ConversationId room)
        && (word.equals(room.name()) || word.equals(room.label()))) {
      return Answer.YES;
    }
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "y", "yes" -> this instanceof DeleteRoom ? Answer.NEITHER : Answer.YES;
      case "f" -> this instanceof AsFile ? Answer.ONLY_FILE : Answer.NEITHER;
      case "", "n", "no" -> Answer.NO;
      default -> Answer.NEITHER;
    };
  }

  /** The question in words, for a screen of {@code columns}. */
  default String prompt(int columns) {
    return switch (this) {
      case TakeOver(String name, Secret password) ->
          name + " is signed in on another device. Take over? y/n ";
      case TakeOverWithCode(Challenge.SignIn signIn, Secret code) ->
          new TakeOver(signIn.name(), signIn.password()).prompt(columns);
      case TakeBack(Command command, String text) ->
          "delete \"" + Grapheme.fit(Sanitizer.line(text), columns / 2) + "\"? y/n ";
      case DeleteRoom(ConversationId room) ->
          "delete #" + Grapheme.fit(room.name(), columns / 4) + " for everyone? Type its name: ";
      case GoOn _ -> "go on? y/n ";
      case SendUnencrypted(Cmd command, String node) ->
          "send the password unencrypted to " + Grapheme.fit(node, columns / 3) + "? y/n ";
      case Notify(String id, String warning) -> warning + ". Send? y/n ";
      case Slip(Editor input) ->
          Grapheme.fit(Sanitizer.line(input.text()).strip().split(" ", 2)[0], columns / 4)
              + " isn't a command. Post this as a message? y/n ";
      case Open(List<String> targets, int at) ->
          "%d/%d open %s? y/n "
              .formatted(
                  at + 1, targets.size(), Grapheme.fit(targets.get(at), Math.max(8, columns - 28)));
      case Block(List<String> all, int at) ->
          "%d/%d copy \"%s\"? y/n "
              .formatted(
                  at + 1, all.size(), Grapheme.fit(Sanitizer.line(all.get(at)), columns / 2));
      case Copy any -> "forward a quoted copy (c) or only a link (l)? ";
      case AsFile file ->
          file.offer()
              .map(Question::prompt)
              .orElse("too long for a message; looking up names ... ");
      case Paste(String text, String warning) ->
          "send %d pasted lines as %d messages? %sy/n "
              .formatted(text.lines().count(), TextSplitter.of(text).size(), warning);
    };
  }

  private static String prompt(LongText.Offer offer) {
    return offer.people().isEmpty()
        ? "too long for a message; send the long part as a file? y/n "
        : "send as a file? y notifies %s, f doesn't, n cancels "
            .formatted(Excerpts.listed(offer.people(), 1));
  }
}
