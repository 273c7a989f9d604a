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
import dchat.chat.command.ImportCommand;
import dchat.chat.command.ImportCommand.EndImport;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.ImportReply;
import dchat.chat.command.ImportCommand.ImportRoom;
import dchat.chat.command.ImportCommand.Post;
import dchat.chat.command.Policy;
import dchat.chat.command.RequestIds;
import dchat.chat.command.ThreadRef;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.RoomMemberRules;
import dchat.chat.conversation.RoomRules;
import dchat.chat.conversation.RoomVisibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.file.FileTables;
import dchat.chat.message.MessageTables;
import dchat.chat.moderation.AuditLog;
import dchat.chat.retention.RunningImports;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** The rules for imports. Has those for rooms and their messages, and passes on the others. */
public final class ImportRules {
  private final CommandBatch batch;
  private final ChatTables tables;
  private final MessageTables messages;
  private final RoomRules rooms;
  private final ImportedMessages imported;
  private final ImportedThreads threads;
  private final ImportedRoomRules importedRooms;
  private final DirectImportRules directs;

  public ImportRules(CommandBatch batch, RoomRules rooms, RoomMemberRules members) {
    this.batch = batch;
    this.rooms = rooms;
    tables = batch.tables();
    messages = tables.messages();
    imported = new ImportedMessages(batch);
    threads = new ImportedThreads(batch);
    importedRooms = new ImportedRoomRules(batch, members);
    directs = new DirectImportRules(batch);
  }

  /** Applies a command of an owner or an administrator. */
  public ChatResult apply(Actor actor, ImportCommand command, Moment now) throws SQLException {
    return switch (command) {
      case ImportRoom room -> begin(actor, room, now);
      case ImportMessage message -> add(actor, message, now);
      case ImportReply reply ->
          add(actor, batch.roomMadeAt(reply.room()), reply.room(), reply.post(), now);
      case ImportCommand.RecountThreads recount -> threads.recount(now);
      case EndImport end -> end(actor, end, now);
      case ImportCommand.ImportJoins joins -> importedRooms.join(joins, now);
      case ImportCommand.ImportMember member -> importedRooms.admit(actor, member, now);
      case ImportCommand.ArchiveImport archive -> importedRooms.archive(actor, archive, now);
      case ImportCommand.ChooseAccount choice -> directs.choose(actor, choice, now);
      case ImportCommand.AddPlaceholder add -> directs.addPlaceholder(add, now);
      case ImportCommand.ImportDirect message -> directs.add(actor, message, now);
      case ImportCommand.EndDirectImport end -> directs.end(end, now);
    };
  }

  private ChatResult begin(Actor actor, ImportRoom command, Moment now) throws SQLException {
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
      if (batch.ruleSet().importsRoomsByPolicy()) {
        room = batch.room(room.name()).orElseThrow();
      }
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

  private ChatResult add(Actor actor, ImportMessage command, Moment now) throws SQLException {
    Optional<Room> room =
        batch.room(command.room()).filter(found -> found.createdIndex() == command.created());
    return add(actor, room, command.created(), command.post(), now);
  }

  private ChatResult add(Actor actor, Optional<Room> room, long created, Post post, Moment now)
      throws SQLException {
    Optional<Account> author = post.account().flatMap(batch::account);
    List<FileTables.Stored> files = imported.files(actor, post);
    ChatResult result =
        batch.once(
            post.id(),
            // The other chat's message may have been edited since.
            "import\0" + created,
            obstacle(room, post, files),
            now.index(),
            () ->
                imported.insert(
                    post,
                    Place.of(room.orElseThrow()),
                    author.map(Account::name).orElse(post.user()),
                    author.map(Account::id),
                    now));
    // A message that was deleted since stays empty.
    if (result instanceof Accepted(long index, boolean replayed)
        && (!replayed || messages.isThere(index))) {
      if (replayed) {
        if (author.isPresent() && messages.assign(index, author.get())) {
          threads.authorChanged(index, author.get().id(), now);
          batch.markStale(now);
        }
        imported.react(index, post, now);
      }
      imported.attach(files, index);
      if (post.thread().isPresent() && room.isPresent()) {
        ThreadRef thread = post.thread().get();
        threads.attach(index, Place.of(room.get()), thread.rootId(), thread.alsoInRoom(), now);
      }
    }
    return result;
  }

  /** An archived room still takes its history. */
  private static Optional<Reason> obstacle(
      Optional<Room> room, Post post, List<FileTables.Stored> files) {
    if (room.isEmpty()) {
      return Optional.of(Reason.UNKNOWN_ROOM);
    }
    return files.size() < post.files().size() ? Optional.of(Reason.UNKNOWN_FILE) : Optional.empty();
  }

  private ChatResult end(Actor actor, EndImport command, Moment now) throws SQLException {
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
    new RunningImports(tables.sql()).endRoom(room.get().createdIndex());
    batch.historyChanged(now);
    return new Accepted(now.index(), !isHidden);
  }

  private Set<Long> existing(List<Long> members) {
    return members.stream()
        .filter(member -> batch.account(member).isPresent())
        .collect(Collectors.toSet());
  }
}
