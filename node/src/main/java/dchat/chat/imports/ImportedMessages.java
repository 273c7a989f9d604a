package dchat.chat.imports;

import dchat.chat.Actor;
import dchat.chat.ChatTables;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.ImportCommand.Post;
import dchat.chat.command.MessageCommand.Pin;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.Place;
import dchat.chat.event.ChatEvent;
import dchat.chat.file.FileTables;
import dchat.chat.message.MessageDetails;
import dchat.chat.message.MessageRules;
import dchat.chat.message.MessageTables;
import dchat.chat.retention.Retention;
import dchat.chat.retention.RunningImports;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Stores messages of another chat. They don't count as unread and aren't sent to event streams,
 * because nobody wants a notification for each message of the last ten years.
 */
final class ImportedMessages {
  /** The mark of imported messages. */
  private static final String IMPORTED = "imported";

  private final CommandBatch batch;
  private final ChatTables tables;
  private final MessageTables messages;

  ImportedMessages(CommandBatch batch) {
    this.batch = batch;
    tables = batch.tables();
    messages = tables.messages();
  }

  /** Returns those files of a message that the sender has stored, and that no message has yet. */
  List<FileTables.Stored> files(Actor actor, Post post) throws SQLException {
    List<FileTables.Stored> free = new ArrayList<>();
    for (String id : post.files()) {
      Optional<FileTables.Stored> file = tables.files().find(id);
      if (file.isPresent()
          && actor.is(file.get().account())
          && file.get().isFree()
          && tables.files().isComplete(file.get())) {
        free.add(file.get());
      }
    }
    return free;
  }

  /** Stores a new message, without its thread and its files. */
  void insert(Post post, Place place, String author, Optional<Long> account, Moment now)
      throws SQLException {
    long index = now.index();
    // Queries leave the quote out for those who may not read it.
    Optional<Long> answered =
        post.replyTo().isPresent()
            ? batch.messages().indexOf(place, post.replyTo().get(), account.orElse(0L))
            : Optional.empty();
    Optional<SessionRef> session = account.map(id -> new SessionRef(id, 0));
    tables.insert(
        new ChatEvent(
            index,
            ChatEvent.Type.CHAT,
            post.id(),
            author,
            place.where(),
            Optional.of(post.text()),
            // Nothing may lie in the future.
            Math.min(post.writtenAtMillis(), now.atMillis()),
            ChatEvent.Standing.of(session),
            MessageDetails.NONE),
        place.id(),
        session);
    tables.mark(index, IMPORTED);
    if (post.pinned()) {
      tables.mark(index, Pin.MARK);
    }
    if (answered.isPresent()) {
      messages.refer(index, answered.get());
    }
    if (post.editedAtMillis() > 0) {
      messages.edited(index, Math.min(post.editedAtMillis(), now.atMillis()));
    }
    react(index, post, now);
    // Without a period nothing expires, and the extra statement would slow down every import.
    if (batch.ruleSet().waitsForImports() && retentionDays(place).isPresent()) {
      new RunningImports(tables.sql()).renew(place.id(), now);
    }
  }

  private OptionalInt retentionDays(Place place) {
    return batch
        .roomMadeAt(place.id())
        .map(room -> Retention.own(room, batch.policy()))
        .orElseGet(batch.policy()::retentionDays);
  }

  /** Adds the reactions that a message lacks. */
  void react(long message, Post post, Moment now) throws SQLException {
    for (Map.Entry<String, List<Long>> reaction : post.reactions().entrySet()) {
      if (messages.countOtherEmoji(message, reaction.getKey()) >= MessageRules.MAX_EMOJI) {
        continue;
      }
      for (long account : reaction.getValue()) {
        if (batch.account(account).isPresent()) {
          messages.addReaction(message, reaction.getKey(), account, now.index());
        }
      }
    }
  }

  /** Gives files to a message. They expire as if they had been uploaded with it. */
  void attach(List<FileTables.Stored> files, long message) throws SQLException {
    batch.tables().files().attach(files, message);
    if (!files.isEmpty() && batch.ruleSet().backdatesImportedFiles()) {
      batch.tables().files().backdate(message, message);
    }
  }
}
