package dchat.chat.command;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Commands that import the rooms of another chat. */
public sealed interface ImportCommand extends LogCommand {

  /**
   * Begins to import a room of another chat. Nobody sees it until {@link EndImport}, so that people
   * can't write between its old messages.
   *
   * @param id identifies the room in the other chat
   * @param retention as in {@link RoomCommand.ChangeRoom}
   */
  @Stored(name = "import_room", format = 7)
  record ImportRoom(Origin origin, String id, String room, String topic, Optional<String> retention)
      implements ImportCommand, ByOwner {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public ImportRoom {
      if (!ChatSyntax.isId(id)
          || !ChatSyntax.isName(room)
          || ChatSyntax.forbiddenCharacter(topic).isPresent()) {
        throw new IllegalArgumentException("id, room or topic isn't valid");
      }
    }
  }

  /**
   * Posts a message of another chat with its author and time. An import can be repeated: then this
   * only adds accounts and reactions that were missing.
   *
   * @param created log index at which the room was created
   * @param user the author's name
   * @param account the author's account; empty if there is none
   * @param editedAtMillis 0 if never
   * @param reactions accounts by emoji
   * @param files the ids of files that the sender has stored
   */
  @Stored(name = "import_message", format = 7)
  record ImportMessage(
      Origin origin,
      String id,
      String room,
      long created,
      String user,
      Optional<Long> account,
      String text,
      Optional<String> replyTo,
      long writtenAtMillis,
      long editedAtMillis,
      boolean pinned,
      Map<String, List<Long>> reactions,
      @JsonInclude(NON_EMPTY) List<String> files)
      implements ImportCommand, ByOwner {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public ImportMessage {
      if (!ChatSyntax.isId(id) || !ChatSyntax.isName(user)) {
        throw new IllegalArgumentException("id or user isn't valid");
      }
      if (text.isEmpty() || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("text is empty or has forbidden characters");
      }
      if (!reactions.keySet().stream().allMatch(ChatSyntax::canBeEmoji)) {
        throw new IllegalArgumentException("not an emoji");
      }
      // Most messages have none, and then their encoding has no such field.
      files = Optional.ofNullable(files).map(List::copyOf).orElse(List.of());
    }

    public ImportMessage withoutFiles() {
      return new ImportMessage(
          origin,
          id,
          room,
          created,
          user,
          account,
          text,
          replyTo,
          writtenAtMillis,
          editedAtMillis,
          pinned,
          reactions,
          List.of());
    }
  }

  /**
   * Shows a room whose messages have been imported.
   *
   * @param id as in {@link ImportRoom}
   * @param members the accounts that may see a private room; empty for a public one
   */
  @Stored(name = "end_import", format = 7)
  record EndImport(Origin origin, String id, Optional<List<Long>> members)
      implements ImportCommand, ByOwner {}
}
