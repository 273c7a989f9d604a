package dchat.client.tui.model;

import dchat.client.api.messages.MessageDetails;
import dchat.client.tui.input.Editor;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * What the disk keeps of an unfinished message.
 *
 * @param replyTo the message that it answers, without its text
 * @param conversationId the permanent id of the conversation in which it was typed
 */
public record StoredDraft(
    String text, Optional<MessageDetails.Quote> replyTo, OptionalLong conversationId) {
  static StoredDraft of(Draft draft, OptionalLong conversationId) {
    return new StoredDraft(
        draft.message().kept(),
        draft
            .about()
            .filter(about -> about.act() == Mode.Act.REPLY)
            .map(about -> new MessageDetails.Quote(about.line().id(), about.line().user(), "")),
        conversationId);
  }

  Draft restored() {
    return new Draft(
        Editor.of(text),
        replyTo
            .map(quote -> new Line(0, Instant.EPOCH, Line.Kind.CHAT, quote.user(), "", quote.id()))
            .map(line -> new Mode.About(Mode.Act.REPLY, line, Editor.EMPTY)));
  }

  /**
   * Appends the draft that another client has stored for the same place. If the name has meant two
   * rooms, both texts belong to the older one, where neither can be posted by mistake.
   */
  public StoredDraft and(StoredDraft other) {
    OptionalLong older =
        LongStream.concat(conversationId.stream(), other.conversationId.stream()).min();
    return new StoredDraft(text + "\n" + other.text, replyTo, older);
  }
}
