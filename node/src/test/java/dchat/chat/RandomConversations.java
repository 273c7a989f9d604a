package dchat.chat;

import dchat.chat.RandomChoices.Posted;
import dchat.chat.account.Account;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.ChatCommand.RoomAdd;
import dchat.chat.command.ChatCommand.RoomDelete;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.FileCommand.AddPreview;
import dchat.chat.command.FileCommand.ChecksumFiles;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.FileCommand.SetPicture;
import dchat.chat.command.ImportCommand.EndImport;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.ImportRoom;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.DeleteDirect;
import dchat.chat.command.MessageCommand.DeleteInGroup;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.MessageCommand.MoveMarkers;
import dchat.chat.command.MessageCommand.Pin;
import dchat.chat.command.MessageCommand.React;
import dchat.chat.command.MessageCommand.Recover;
import dchat.chat.command.MessageCommand.RestrictPins;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.chat.command.MessageCommand.SendToGroup;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.AddUnownedRoom;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.RecoverRoom;
import dchat.chat.command.RoomCommand.RemoveFromRoom;
import dchat.chat.command.RoomCommand.RestoreRoom;
import dchat.chat.command.RoomCommand.RestoreRoomAs;
import dchat.chat.command.RoomCommand.SetTopic;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.conversation.Room;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;

/** Random commands about rooms, messages and files. */
final class RandomConversations {
  private final RandomCommands all;
  private final RandomChoices a;

  RandomConversations(RandomCommands all, RandomChoices choices) {
    this.all = all;
    a = choices;
  }

  void addAll() {
    addRooms();
    addMessages();
    addFilesAndImports();
    new RandomAttention(all, a).addAll();
    new RandomThreads(all, a).addAll();
    new RandomImports(all, a).addAll();
  }

  /**
   * Returns commands that each read what the ones before have written. Chance alone rarely puts
   * them next to each other, and almost any command in between would insert the waiting rows.
   */
  List<Supplier<? extends LogCommand>> story() {
    return switch (a.below(9)) {
      case 8 -> new RandomImports(all, a).story();
      case 7 -> new RandomThreads(all, a).story();
      case 6 -> new RandomAttention(all, a).story();
      case 0, 1 ->
          List.of(this::addRoom, this::deleteRoom, all.example(RestoreRoom.class), this::post);
      case 2 ->
          List.of(
              this::addRoom,
              this::post,
              all.example(ChangeRoom.class),
              all.example(SetTopic.class),
              this::post,
              all.example(ChangeRoom.class));
      case 3 ->
          List.of(
              all.example(AddFile.class),
              all.example(AddFilePart.class),
              all.example(PostFiles.class),
              all.example(DeleteMessage.class),
              all.example(CleanUp.class));
      case 4 ->
          List.of(
              all.example(ImportRoom.class),
              all.example(ImportMessage.class),
              all.example(EndImport.class),
              all.example(Pin.class));
      default ->
          List.of(
              this::addRoom,
              this::post,
              all.example(EraseAccount.class),
              all.example(CleanUp.class));
    };
  }

  private AsMember asMember(SessionRef session, Function<String, ChatCommand> command) {
    return new AsMember(session, command.apply(a.account(session.account()).name()));
  }

  private AsMember addRoom() {
    return asMember(a.session(), name -> new RoomAdd(a.newId(), name, a.roomName()));
  }

  private AsMember deleteRoom() {
    Room room = a.room();
    return asMember(a.ownerOf(room), name -> new RoomDelete(a.newId(), name, room.name()));
  }

  private AsMember post() {
    Room room = a.room();
    return asMember(a.sessionIn(room), name -> new Chat(a.newId(), name, a.text(), room.name()));
  }

  private AsMember reply() {
    Posted to = a.message();
    return asMember(
        to.reader(), name -> new Chat(a.newId(), name, a.text(), to.room(), Optional.of(to.id())));
  }

  private AsMember memberCommand() {
    return switch (a.below(8)) {
      case 0 -> addRoom();
      case 1 -> deleteRoom();
      case 2, 3 -> reply();
      default -> post();
    };
  }

  private void addRooms() {
    all.add(24, AsMember.class, this::memberCommand);
    all.add(2, RoomAdd.class, () -> new RoomAdd(a.newId(), a.name(), a.roomName()));
    all.add(
        2,
        RoomDelete.class,
        () -> a.earlier(RoomAdd.class),
        made -> new RoomDelete(a.newId(), made.user(), made.room()));
    all.add(2, AddPrivateRoom.class, () -> new AddPrivateRoom(a.by(a.session()), a.roomName()));
    all.add(
        3, SetTopic.class, a::room, r -> new SetTopic(a.newId(), a.ownerOf(r), r.name(), a.text()));
    all.add(
        9,
        ChangeRoom.class,
        a::room,
        r ->
            !a.continues && a.below(3) == 0
                ? renameOrArchive(r)
                : new ChangeRoom(
                    a.governing(r),
                    r.name(),
                    a.flag() ? Optional.of(!r.isPrivate()) : Optional.empty(),
                    a.flag() ? OptionalInt.of(a.below(2) * 60) : OptionalInt.empty(),
                    a.rarely(a.oneOf("1d", "forever", "policy")),
                    a.rarely(a.accountId())));
    all.add(
        4,
        AddToRoom.class,
        a::privateRoom,
        r -> new AddToRoom(a.by(a.sessionIn(r)), r.name(), a.accountId()));
    all.add(
        2,
        RemoveFromRoom.class,
        a::privateRoom,
        r -> new RemoveFromRoom(a.governing(r), r.name(), a.sessionIn(r).account()));
    all.add(5, RestoreRoom.class, a::deletedRoom, r -> new RestoreRoom(a.governing(r), r.name()));
    all.add(
        4,
        RestoreRoomAs.class,
        a::deletedRoom,
        r -> new RestoreRoomAs(a.governing(r), r.createdIndex(), a.roomName()));
    all.add(4, AddUnownedRoom.class, () -> new AddUnownedRoom(People.ADMINISTRATOR, a.roomName()));
    all.add(1, RecoverRoom.class, () -> new RecoverRoom(People.ADMINISTRATOR, a.roomName()));
  }

  private ChangeRoom renameOrArchive(Room room) {
    boolean renames = a.below(3) > 0;
    return new ChangeRoom(
        a.governing(room),
        room.name(),
        Optional.empty(),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty(),
        renames ? Optional.of(a.roomName()) : Optional.empty(),
        renames ? a.rarely(a.flag()) : Optional.of(!room.isArchived()));
  }

  private MoveMarker marker(SessionRef session) {
    Conversation where = a.conversation();
    // A node looks the partner up first, so it proposes no marker for an unknown one.
    if (where instanceof Conversation.With(long _, String name) && name.equals("nobody")) {
      where = new Conversation.InRoom("general");
    }
    return new MoveMarker(session, where, a.index());
  }

  private void addMessages() {
    all.add(5, Chat.class, () -> new Chat(a.newId(), a.name(), a.text(), a.room().name()));
    all.add(
        6,
        SendDirect.class,
        () -> {
          if (a.below(3) > 0) {
            return new SendDirect(a.newId(), a.session(), a.accountId(), a.text());
          }
          Posted to = a.message();
          return new SendDirect(
              a.newId(), to.reader(), to.partner(), a.text(), Optional.of(to.id()));
        });
    all.add(
        4,
        SendToGroup.class,
        () -> new SendToGroup(a.newId(), a.session(), a.group(), a.text(), Optional.empty()));
    all.add(
        2,
        DeleteInGroup.class,
        () -> a.earlier(SendToGroup.class),
        sent ->
            new DeleteInGroup(
                a.sessionOf(sent.session().account()), sent.conversation(), sent.id()));
    all.add(
        3, DeleteMessage.class, a::message, m -> new DeleteMessage(m.reader(), m.room(), m.id()));
    all.add(
        4, DeleteDirect.class, a::message, m -> new DeleteDirect(m.reader(), m.partner(), m.id()));
    all.add(
        4,
        EditMessage.class,
        a::message,
        m -> new EditMessage(m.reader(), m.where(), m.id(), a.text()));
    all.add(
        4,
        React.class,
        a::message,
        m -> new React(m.reader(), m.where(), m.id(), a.oneOf("👍", "🎉"), a.below(3) > 0));
    all.add(3, Pin.class, a::message, m -> new Pin(m.reader(), m.where(), m.id(), a.below(3) > 0));
    all.add(
        1,
        RestrictPins.class,
        a::room,
        r -> new RestrictPins(a.ownerOf(r), new Conversation.InRoom(r.name()), a.below(3) > 0));
    all.add(2, MoveMarker.class, a::session, this::marker);
    all.add(
        1,
        MoveMarkers.class,
        a::session,
        s ->
            new MoveMarkers(
                List.of(
                    marker(s),
                    marker(a.any(a.sessions().filter(other -> other.account() != s.account()))))));
    all.add(
        2,
        Recover.class,
        a::room,
        r -> {
          boolean direct = a.below(3) == 0;
          return new Recover(
              People.ADMINISTRATOR,
              a.newId(),
              a.account().name(),
              direct || a.flag(),
              direct ? Optional.empty() : Optional.of(r.name()),
              r.isPrivate(),
              direct
                  ? Optional.of(a.account().name() + a.rarely("," + a.account().name()).orElse(""))
                  : Optional.empty(),
              a.text(),
              a.now() + a.oneOf(-1, -1, 1) * a.duration(),
              a.rarely(a.message().id()),
              a.accounts().map(Account::name).toList());
        });
  }

  private AddFile newPicture() {
    var file = new SharedFile(a.newId(), "a cat.png", "image/png", 1 + a.below(9), 0, 0);
    return withDimensions(new AddFile(a.session(), file));
  }

  private AddFile withDimensions(AddFile added) {
    int side = a.oneOf(0, 640);
    return new AddFile(added.session(), added.file().withDimensions(side, side));
  }

  private SessionRef uploader(AddFilePart part) {
    return a.sessionOf(part.session().account());
  }

  private void addFilesAndImports() {
    all.add(
        5,
        AddFile.class,
        () -> a.below(4) == 0 ? withDimensions(a.earlier(AddFile.class)) : newPicture());
    all.add(
        7,
        AddFilePart.class,
        () -> a.earlier(AddFile.class),
        added -> {
          byte[] bytes = new byte[(int) added.file().size()];
          bytes[0] = (byte) a.below(256);
          return new AddFilePart(added.session(), added.file().id(), 0, bytes);
        });
    all.add(
        4,
        AddPreview.class,
        () -> a.earlier(AddFilePart.class),
        part ->
            new AddPreview(uploader(part), part.file(), 4, 3, new byte[] {(byte) a.below(256)}));
    all.add(
        4,
        PostFiles.class,
        () -> a.earlier(AddFilePart.class),
        part ->
            new PostFiles(
                uploader(part),
                a.newId(),
                a.conversation(),
                List.of(part.file()),
                a.oneOf("", "hi"),
                Optional.empty()));
    all.add(
        2,
        SetPicture.class,
        () -> a.earlier(AddFilePart.class),
        part ->
            new SetPicture(
                uploader(part),
                part.session().account(),
                a.flag() ? Optional.of(part.file()) : Optional.empty()));
    all.add(4, ChecksumFiles.class, ChecksumFiles::new);
    all.add(
        2,
        ImportRoom.class,
        () ->
            new ImportRoom(
                a.by(Role.OWNER),
                a.newId(),
                a.below(5) == 0 ? Room.GENERAL : a.roomName(),
                a.text(),
                a.rarely("forever")));
    all.add(4, ImportMessage.class, this::importedMessage);
    all.add(
        2,
        EndImport.class,
        () ->
            new EndImport(
                a.by(Role.OWNER),
                a.earlier(ImportRoom.class).id(),
                Optional.of(List.of(a.accountId())).filter(any -> a.flag())));
  }

  private ImportMessage importedMessage() {
    Room room =
        Optional.ofNullable(a.view().rooms().get(a.earlier(ImportRoom.class).room())).orElseThrow();
    Optional<AddFilePart> part =
        a.below(4) == 0 ? Optional.of(a.earlier(AddFilePart.class)) : Optional.empty();
    return new ImportMessage(
        part.map(this::uploader).map(a::by).orElseGet(() -> a.by(Role.OWNER)),
        a.rough && a.flag() ? a.earlier(ImportMessage.class).id() : a.newId(),
        room.name(),
        room.createdIndex(),
        a.name(),
        a.flag() ? Optional.of(a.accountId()) : Optional.empty(),
        a.text(),
        a.rarely(a.message().id()),
        a.now() - a.duration(),
        a.oneOf(0L, a.now()),
        a.flag(),
        Map.of("👍", List.of(a.accountId())),
        part.map(AddFilePart::file).stream().toList());
  }
}
