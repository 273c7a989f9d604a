package dchat.chat.imports;

import dchat.chat.Actor;
import dchat.chat.ChatTables;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.ImportCommand.EndImport;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.ImportRoom;
import dchat.chat.command.MessageCommand.Pin;
import dchat.chat.command.Policy;
import dchat.chat.command.RequestIds;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.RoomRules;
import dchat.chat.conversation.RoomVisibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.file.FileTables;
import dchat.chat.message.MessageRules;
import dchat.chat.message.MessageTables;
import dchat.chat.message.MessageTables.Message;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rules for messages of another chat. They don't count as unread and aren't sent to event
 * streams, because nobody wants a notification for each message of the last ten years.
 */
public final class ImportRules {
  /** The mark of imported messages. */
  static final String IMPORTED = "imported";

  private final CommandBatch batch;
  private final ChatTables tables;
  private final MessageTables messages;
  private final RoomRules rooms;

  public ImportRules(CommandBatch batch, RoomRules rooms) {
    this.batch = batch;
    this.rooms = rooms;
    tables = batch.tables();
    messages = tables.messages();
  }

  public ChatResult begin(Actor actor, ImportRoom command, Moment now) throws SQLException {
    String id = RequestIds.importedRoom(command.id());
    OptionalLong known = batch.accepted(id);
    if (known.isPresent()) {
      keepAll(known.getAsLong(), command.retention());
      return new Accepted(now.index(), true);
    }
    // Everyone who moves to a new chat wants to find the old messages in general.
    boolean isGeneral = command.room().equals(Room.GENERAL) && !messages.generalHasMessages();
    Optional<Reason> obstacle =
        isGeneral ? Optional.empty() : batch.permissions().toNameRoom(command.room());
    if (obstacle.isPresent()) {
      return new Rejected(obstacle.get());
    }
    Room room;
    if (isGeneral) {
      Room general = batch.room(Room.GENERAL).orElseThrow();
      room = general.topic().isEmpty() ? general.about(command.topic()) : general;
    } else {
      room = hidden(actor, command, now);
      rooms.create(room);
    }
    tables.rooms().setTopic(room);
    if (command.retention().isPresent()) {
      room = room.keeping(command.retention());
    }
    if (!room.settings().equals(Room.Settings.DEFAULT)) {
      tables
          .rooms()
          .saveSettings(
              room, isGeneral ? Optional.empty() : actor.account().map(owner -> owner.id()));
    }
    batch.change(room);
    batch.remember(id, room.createdIndex());
    return new Accepted(now.index(), false);
  }

  /** Somebody who imports again may have decided to keep old messages. */
  private void keepAll(long created, Optional<String> retention) throws SQLException {
    Optional<Room> room = batch.roomMadeAt(created);
    if (room.isPresent() && retention.equals(Optional.of(Policy.FOREVER))) {
      Room changed = room.get().keeping(retention);
      tables.rooms().saveSettings(changed, Optional.empty());
      batch.change(changed);
    }
  }

  private Optional<Room> imported(OptionalLong created) {
    return created.isPresent() ? batch.roomMadeAt(created.getAsLong()) : Optional.empty();
  }

  private static Room hidden(Actor actor, ImportRoom command, Moment now) {
    Room room =
        new Room(command.room(), now.index(), now.atMillis(), command.topic())
            .with(Room.Settings.DEFAULT.with(Set.of()));
    return actor
        .account()
        .map(owner -> new Room.Owner(OptionalLong.of(owner.id()), owner.name()))
        .map(room::ownedBy)
        .orElse(room);
  }

  public ChatResult add(Actor actor, ImportMessage command, Moment now) throws SQLException {
    Optional<Room> room =
        batch.room(command.room()).filter(found -> found.createdIndex() == command.created());
    Optional<Account> author = command.account().flatMap(batch::account);
    List<FileTables.Stored> files = files(actor, command);
    ChatResult result =
        batch.once(
            command.id(),
            // The other chat's message may have been edited since.
            "import\0" + command.created(),
            obstacle(room, command, files),
            now.index(),
            () -> insert(command, room.orElseThrow(), author, now));
    // A message that was deleted since stays empty.
    if (result instanceof Accepted(long index, boolean replayed)
        && (!replayed || messages.isThere(index))) {
      if (replayed) {
        if (author.isPresent()) {
          messages.assign(index, author.get());
        }
        react(index, command.reactions(), now);
      }
      tables.files().attach(files, index);
    }
    return result;
  }

  private static Optional<Reason> obstacle(
      Optional<Room> room, ImportMessage command, List<FileTables.Stored> files) {
    if (room.isEmpty()) {
      return Optional.of(Reason.UNKNOWN_ROOM);
    }
    if (room.get().isArchived()) {
      return Optional.of(Reason.ROOM_ARCHIVED);
    }
    return files.size() < command.files().size()
        ? Optional.of(Reason.UNKNOWN_FILE)
        : Optional.empty();
  }

  /** Returns those files of a message that the sender has stored, and that no message has yet. */
  private List<FileTables.Stored> files(Actor actor, ImportMessage command) throws SQLException {
    List<FileTables.Stored> free = new ArrayList<>();
    for (String id : command.files()) {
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

  private void insert(ImportMessage command, Room room, Optional<Account> author, Moment now)
      throws SQLException {
    long index = now.index();
    Optional<Message> answered =
        command.replyTo().isPresent()
            ? batch.message(command.replyTo().get(), room)
            : Optional.empty();
    tables.insert(
        new ChatEvent(
            index,
            ChatEvent.Type.CHAT,
            command.id(),
            author.map(Account::name).orElse(command.user()),
            command.room(),
            Optional.of(command.text()),
            // Nothing may lie in the future.
            Math.min(command.writtenAtMillis(), now.atMillis())),
        room.createdIndex(),
        author.map(account -> new SessionRef(account.id(), 0)));
    tables.mark(index, IMPORTED);
    if (command.pinned()) {
      tables.mark(index, Pin.MARK);
    }
    if (answered.isPresent()) {
      messages.refer(index, answered.get());
    }
    if (command.editedAtMillis() > 0) {
      messages.edited(index, Math.min(command.editedAtMillis(), now.atMillis()));
    }
    react(index, command.reactions(), now);
  }

  private void react(long message, Map<String, List<Long>> reactions, Moment now)
      throws SQLException {
    for (Map.Entry<String, List<Long>> reaction : reactions.entrySet()) {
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

  public ChatResult end(Actor actor, EndImport command, Moment now) throws SQLException {
    Optional<Room> room = imported(batch.accepted(RequestIds.importedRoom(command.id())));
    if (room.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    boolean isHidden = room.get().settings().members().filter(Set::isEmpty).isPresent();
    Optional<Set<Long>> members = command.members().map(this::existing);
    if (isHidden) {
      if (members.filter(Set::isEmpty).isPresent()) {
        // Otherwise nobody could enter the room.
        return new Rejected(Reason.UNKNOWN_ACCOUNT);
      }
      rooms.show(actor, room.get(), members, now);
      batch.audit(
          actor,
          AuditLog.Act.of("import", room.get().name()).in(batch.room(room.get().name()).get()),
          now);
    } else {
      // Clients that show the room have to read it again.
      batch.addEvent(
          RoomVisibility.event(ChatEvent.Type.ROOM_CHANGE, actor, room.get(), now), actor);
    }
    batch.historyChanged(now);
    return new Accepted(now.index(), !isHidden);
  }

  private Set<Long> existing(List<Long> members) {
    return members.stream()
        .filter(member -> batch.account(member).isPresent())
        .collect(Collectors.toSet());
  }
}
