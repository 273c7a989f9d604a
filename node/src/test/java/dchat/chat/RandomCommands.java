package dchat.chat;

import dchat.chat.RandomChoices.Posted;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.ChatCommand.RoomAdd;
import dchat.chat.command.ChatCommand.RoomDelete;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MemberCommand.AddFile;
import dchat.chat.command.MemberCommand.AddFilePart;
import dchat.chat.command.MemberCommand.AsMember;
import dchat.chat.command.MemberCommand.ChangePassword;
import dchat.chat.command.MemberCommand.DeleteAccount;
import dchat.chat.command.MemberCommand.DeleteDirect;
import dchat.chat.command.MemberCommand.DeleteMessage;
import dchat.chat.command.MemberCommand.EditMessage;
import dchat.chat.command.MemberCommand.KeepAlive;
import dchat.chat.command.MemberCommand.LogIn;
import dchat.chat.command.MemberCommand.LogOut;
import dchat.chat.command.MemberCommand.MoveMarker;
import dchat.chat.command.MemberCommand.MoveMarkers;
import dchat.chat.command.MemberCommand.PasswordFailed;
import dchat.chat.command.MemberCommand.Pin;
import dchat.chat.command.MemberCommand.PostFiles;
import dchat.chat.command.MemberCommand.React;
import dchat.chat.command.MemberCommand.Register;
import dchat.chat.command.MemberCommand.RestrictPins;
import dchat.chat.command.MemberCommand.SendDirect;
import dchat.chat.command.MemberCommand.SetPicture;
import dchat.chat.command.MemberCommand.SetPush;
import dchat.chat.command.MemberCommand.SetTopic;
import dchat.chat.command.ModerationCommand.AddBot;
import dchat.chat.command.ModerationCommand.AddHook;
import dchat.chat.command.ModerationCommand.AddPrivateRoom;
import dchat.chat.command.ModerationCommand.AddToRoom;
import dchat.chat.command.ModerationCommand.AllowReset;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.ChangeRoom;
import dchat.chat.command.ModerationCommand.ChecksumFiles;
import dchat.chat.command.ModerationCommand.CleanUp;
import dchat.chat.command.ModerationCommand.CloseReport;
import dchat.chat.command.ModerationCommand.ConfirmTime;
import dchat.chat.command.ModerationCommand.EndHookCall;
import dchat.chat.command.ModerationCommand.EndImport;
import dchat.chat.command.ModerationCommand.EndSession;
import dchat.chat.command.ModerationCommand.EraseAccount;
import dchat.chat.command.ModerationCommand.EraseGuest;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.ModerationCommand.FoundPush;
import dchat.chat.command.ModerationCommand.ImportMessage;
import dchat.chat.command.ModerationCommand.ImportRoom;
import dchat.chat.command.ModerationCommand.Invite;
import dchat.chat.command.ModerationCommand.Lift;
import dchat.chat.command.ModerationCommand.Note;
import dchat.chat.command.ModerationCommand.PostByHook;
import dchat.chat.command.ModerationCommand.RecordPush;
import dchat.chat.command.ModerationCommand.Recover;
import dchat.chat.command.ModerationCommand.RecoverRoom;
import dchat.chat.command.ModerationCommand.RegisterFrom;
import dchat.chat.command.ModerationCommand.RemoveFromRoom;
import dchat.chat.command.ModerationCommand.RemoveHook;
import dchat.chat.command.ModerationCommand.RenewHook;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.command.ModerationCommand.ReportHashes;
import dchat.chat.command.ModerationCommand.ResetPassword;
import dchat.chat.command.ModerationCommand.RestoreRoom;
import dchat.chat.command.ModerationCommand.RestoreRoomAs;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.ModerationCommand.RevokeInvitation;
import dchat.chat.command.ModerationCommand.SetDisplayName;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.ModerationCommand.SignIn;
import dchat.chat.command.ModerationCommand.SignInFailed;
import dchat.chat.command.ModerationCommand.Verify;
import dchat.chat.command.Origin;
import dchat.chat.command.Restriction;
import dchat.chat.command.Role;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Has a random example of every command. A new command needs one here. */
final class RandomCommands {
  private static final long DAY = 24L * 60 * 60_000;
  private static final String ADDRESS = "10.0.0.3";

  private final RandomChoices a;
  private final Map<Class<?>, Supplier<? extends LogCommand>> examples = new HashMap<>();

  /** Contains each kind as often as it should occur. */
  private final List<Class<?>> lots = new ArrayList<>();

  RandomCommands(RandomChoices choices) {
    a = choices;
    addAccounts();
    addRooms();
    addMessages();
    addFilesAndImports();
    addModeration();
    addPrograms();
  }

  Set<Class<?>> kinds() {
    return examples.keySet();
  }

  /** Returns empty if the chat lacks something that the chosen kind of command needs. */
  Optional<LogCommand> next() {
    Class<?> kind = lots.get(a.below(lots.size()));
    if (a.view().moderation().founded().isEmpty() && a.below(3) == 0) {
      kind = FoundPolicy.class;
    } else if (a.sessions().count() < 5 && a.flag()) {
      kind = a.accounts().count() < 5 && a.flag() ? Register.class : SignIn.class;
    }
    try {
      return Optional.of(examples.get(kind).get());
    } catch (NoSuchElementException notYet) {
      return Optional.empty();
    }
  }

  private <C extends LogCommand> void add(int weight, Class<C> kind, Supplier<C> example) {
    examples.put(kind, example);
    for (int i = 0; i < weight; i++) {
      lots.add(kind);
    }
  }

  private <T, C extends LogCommand> void add(
      int weight, Class<C> kind, Supplier<T> about, Function<T, C> example) {
    add(weight, kind, () -> example.apply(about.get()));
  }

  private long duration() {
    return a.oneOf(10_000L, DAY, 30 * DAY, 900 * DAY, 900 * DAY);
  }

  private Register register() {
    return new Register(a.newId(), a.name(), "phc");
  }

  private LogIn logIn() {
    Account who = a.account();
    String id = a.newId();
    return new LogIn(
        id,
        who.id(),
        who.passwordIndex(),
        "token " + who.id() + id,
        a.flag(),
        duration(),
        900 * DAY,
        a.rarely("new phc"));
  }

  private long password(SessionRef session) {
    return a.account(session.account()).passwordIndex();
  }

  private void addAccounts() {
    add(1, Register.class, this::register);
    add(
        2,
        RegisterFrom.class,
        () ->
            new RegisterFrom(
                register(),
                a.flag() ? Optional.empty() : Optional.of(a.earlier(Invite.class).code()),
                ADDRESS,
                a.rarely("Carl Müller")));
    add(1, LogIn.class, this::logIn);
    add(4, SignIn.class, () -> new SignIn(logIn(), a.oneOf("phone", "laptop"), ADDRESS));
    add(1, LogOut.class, a::session, LogOut::new);
    add(1, KeepAlive.class, a::session, KeepAlive::new);
    add(
        1,
        EndSession.class,
        a::session,
        s -> new EndSession(a.by(s), a.sessionOf(s.account()).session()));
    add(1, PasswordFailed.class, a::accountId, PasswordFailed::new);
    add(1, SignInFailed.class, () -> new SignInFailed(a.accountId(), ADDRESS));
    add(
        1,
        ChangePassword.class,
        a::session,
        s -> new ChangePassword(a.newId(), s, password(s), "phc", a.rarely("token of " + s)));
    add(1, DeleteAccount.class, a::session, s -> new DeleteAccount(s, password(s)));
    add(1, EraseAccount.class, () -> new EraseAccount(a.by(Role.OWNER), pastAccount(), a.flag()));
    add(1, EraseGuest.class, () -> new EraseGuest(a.by(Role.MODERATOR), a.name()));
    add(
        2,
        AllowReset.class,
        () -> new AllowReset(a.by(Role.OWNER), pastAccount(), a.newId(), duration()));
    add(
        2,
        ResetPassword.class,
        () -> a.earlier(AllowReset.class),
        allowed ->
            new ResetPassword(a.newId(), allowed.account(), allowed.codeHash(), "phc", ADDRESS));
    add(
        2,
        SetDisplayName.class,
        a::session,
        s ->
            new SetDisplayName(
                a.flag() ? a.by(s) : a.by(Role.OWNER),
                s.account(),
                a.oneOf(Optional.of("Ann Lee"), Optional.of("user1"), Optional.empty())));
    add(
        1,
        Invite.class,
        () -> new Invite(a.by(Role.MODERATOR), a.newId(), 1 + a.below(2), duration()));
    add(
        1,
        RevokeInvitation.class,
        () -> new RevokeInvitation(a.by(Role.MODERATOR), a.earlier(Invite.class).code()));
  }

  /** Returns an account that may have been deleted. */
  private long pastAccount() {
    return a.flag() ? a.accountId() : a.earlier(DeleteAccount.class).session().account();
  }

  private AsMember asMember(SessionRef session, Function<String, ChatCommand> command) {
    return new AsMember(session, command.apply(a.account(session.account()).name()));
  }

  private AsMember memberCommand() {
    Room room = a.room();
    return switch (a.below(8)) {
      case 0, 1 -> asMember(a.session(), name -> new RoomAdd(a.newId(), name, a.roomName()));
      case 2, 3 -> asMember(a.ownerOf(room), name -> new RoomDelete(a.newId(), name, room.name()));
      case 4 -> {
        Posted to = a.message();
        yield asMember(
            to.reader(),
            name -> new Chat(a.newId(), name, a.text(), to.room(), Optional.of(to.id())));
      }
      default ->
          asMember(a.sessionIn(room), name -> new Chat(a.newId(), name, a.text(), room.name()));
    };
  }

  private Origin governing(Room room) {
    return a.below(5) == 0 ? People.ADMINISTRATOR : a.by(a.ownerOf(room));
  }

  private void addRooms() {
    add(24, AsMember.class, this::memberCommand);
    add(2, RoomAdd.class, () -> new RoomAdd(a.newId(), a.name(), a.roomName()));
    add(
        2,
        RoomDelete.class,
        () -> a.earlier(RoomAdd.class),
        made -> new RoomDelete(a.newId(), made.user(), made.room()));
    add(2, AddPrivateRoom.class, () -> new AddPrivateRoom(a.by(a.session()), a.roomName()));
    add(3, SetTopic.class, a::room, r -> new SetTopic(a.newId(), a.ownerOf(r), r.name(), a.text()));
    add(
        6,
        ChangeRoom.class,
        a::room,
        r ->
            new ChangeRoom(
                governing(r),
                r.name(),
                a.flag() ? Optional.of(!r.isPrivate()) : Optional.empty(),
                a.flag() ? OptionalInt.of(a.below(2) * 60) : OptionalInt.empty(),
                a.rarely(a.oneOf("1d", "forever", "policy")),
                a.rarely(a.accountId())));
    add(
        4,
        AddToRoom.class,
        a::privateRoom,
        r -> new AddToRoom(a.by(a.sessionIn(r)), r.name(), a.accountId()));
    add(
        2,
        RemoveFromRoom.class,
        a::privateRoom,
        r -> new RemoveFromRoom(governing(r), r.name(), a.sessionIn(r).account()));
    add(5, RestoreRoom.class, a::deletedRoom, r -> new RestoreRoom(governing(r), r.name()));
    add(
        2,
        RestoreRoomAs.class,
        a::deletedRoom,
        r -> new RestoreRoomAs(governing(r), r.createdIndex(), a.roomName()));
    add(1, RecoverRoom.class, () -> new RecoverRoom(People.ADMINISTRATOR, a.roomName()));
  }

  private MoveMarker marker(SessionRef session) {
    return new MoveMarker(session, a.conversation(), a.index());
  }

  private void addMessages() {
    add(5, Chat.class, () -> new Chat(a.newId(), a.name(), a.text(), a.room().name()));
    add(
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
    add(3, DeleteMessage.class, a::message, m -> new DeleteMessage(m.reader(), m.room(), m.id()));
    add(4, DeleteDirect.class, a::message, m -> new DeleteDirect(m.reader(), m.partner(), m.id()));
    add(
        4,
        EditMessage.class,
        a::message,
        m -> new EditMessage(m.reader(), m.where(), m.id(), a.text()));
    add(
        4,
        React.class,
        a::message,
        m -> new React(m.reader(), m.where(), m.id(), a.oneOf("👍", "🎉"), a.below(3) > 0));
    add(3, Pin.class, a::message, m -> new Pin(m.reader(), m.where(), m.id(), a.below(3) > 0));
    add(
        1,
        RestrictPins.class,
        a::room,
        r -> new RestrictPins(a.ownerOf(r), new Conversation.InRoom(r.name()), a.below(3) > 0));
    add(2, MoveMarker.class, a::session, this::marker);
    add(
        1,
        MoveMarkers.class,
        a::session,
        s ->
            new MoveMarkers(
                List.of(
                    marker(s),
                    marker(a.any(a.sessions().filter(other -> other.account() != s.account()))))));
    add(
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
              direct ? Optional.of(a.account().name()) : Optional.empty(),
              a.text(),
              a.now() - duration(),
              a.rarely(a.message().id()),
              a.accounts().map(Account::name).toList());
        });
  }

  private SessionRef uploader(AddFilePart part) {
    return a.sessionOf(part.session().account());
  }

  private void addFilesAndImports() {
    add(
        5,
        AddFile.class,
        () ->
            new AddFile(
                a.session(),
                new SharedFile(a.newId(), "a cat.png", "image/png", 1 + a.below(9), 640, 480)));
    add(
        7,
        AddFilePart.class,
        () -> a.earlier(AddFile.class),
        added -> {
          byte[] bytes = new byte[(int) added.file().size()];
          bytes[0] = (byte) a.below(256);
          return new AddFilePart(added.session(), added.file().id(), 0, bytes);
        });
    add(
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
    add(
        2,
        SetPicture.class,
        () -> a.earlier(AddFilePart.class),
        part ->
            new SetPicture(
                uploader(part),
                part.session().account(),
                a.flag() ? Optional.of(part.file()) : Optional.empty()));
    add(1, ChecksumFiles.class, ChecksumFiles::new);
    add(
        2,
        ImportRoom.class,
        () ->
            new ImportRoom(
                a.by(Role.OWNER),
                a.newId(),
                a.below(5) == 0 ? Room.GENERAL : a.roomName(),
                a.text(),
                a.rarely("forever")));
    add(4, ImportMessage.class, this::importedMessage);
    add(
        2,
        EndImport.class,
        () ->
            new EndImport(
                a.by(Role.OWNER),
                a.earlier(ImportRoom.class).id(),
                a.rarely(List.of(a.accountId()))));
  }

  private ImportMessage importedMessage() {
    Room room =
        Optional.ofNullable(a.view().rooms().get(a.earlier(ImportRoom.class).room())).orElseThrow();
    Optional<AddFilePart> part =
        a.below(4) == 0 ? Optional.of(a.earlier(AddFilePart.class)) : Optional.empty();
    return new ImportMessage(
        part.map(this::uploader).map(a::by).orElseGet(() -> a.by(Role.OWNER)),
        a.below(4) == 0 ? a.earlier(ImportMessage.class).id() : a.newId(),
        room.name(),
        room.createdIndex(),
        a.name(),
        a.flag() ? Optional.of(a.accountId()) : Optional.empty(),
        a.text(),
        a.rarely(a.message().id()),
        a.now() - duration(),
        a.oneOf(0L, a.now()),
        a.flag(),
        Map.of("👍", List.of(a.accountId())),
        part.map(AddFilePart::file).stream().toList());
  }

  private Map<String, String> policy() {
    String days = a.oneOf("1d", "2d", "30d");
    return a.oneOf(
        Map.of("retention", a.oneOf(days, "forever")),
        Map.of("files.keep", days),
        Map.of("rooms.keep-deleted", days),
        Map.of("sessions", a.oneOf("one", "many")),
        Map.of("guests", a.oneOf("allow", "allow", "deny")),
        Map.of("registration", a.oneOf("open", "open", "invite")));
  }

  private Restrict restriction() {
    Account account = a.account();
    Room room = a.room();
    boolean inRoom = a.flag();
    var person = Restriction.Subject.account(account.id(), account.name());
    return new Restrict(
        inRoom ? governing(room) : a.by(Role.MODERATOR),
        a.newId(),
        a.oneOf(Restriction.Kind.values()),
        a.oneOf(
            person,
            person,
            Restriction.Subject.guest(a.name()),
            Restriction.Subject.address("10.0.0.0/8")),
        inRoom ? Optional.of(room.name()) : Optional.empty(),
        a.text(),
        a.oneOf(0L, 10_000L, DAY));
  }

  private void addModeration() {
    add(
        0,
        FoundPolicy.class,
        () ->
            new FoundPolicy(
                Map.of("rooms.keep-deleted", "1d", "retention", a.oneOf("3d", "forever"))));
    add(2, ChangePolicy.class, () -> new ChangePolicy(a.by(Role.OWNER), policy()));
    add(
        2,
        SetRole.class,
        () -> new SetRole(a.by(Role.OWNER), a.accountId(), a.oneOf(Role.values())));
    add(3, Restrict.class, this::restriction);
    add(2, Lift.class, () -> new Lift(a.by(Role.MODERATOR), a.earlier(Restrict.class).id()));
    add(
        2,
        Report.class,
        a::message,
        m -> new Report(a.by(a.session()), a.newId(), m.room(), m.id(), a.text()));
    add(
        1,
        CloseReport.class,
        () -> new CloseReport(a.by(Role.MODERATOR), a.earlier(Report.class).id()));
    add(1, Note.class, () -> new Note(People.ADMINISTRATOR, "backup", "node0"));
    add(14, CleanUp.class, () -> new CleanUp(LogCommand.LATEST_FORMAT, a.lap()));
    add(1, ConfirmTime.class, () -> new ConfirmTime(a.by(Role.OWNER), a.now()));
    add(1, Verify.class, () -> new Verify(a.flag()));
    add(
        1,
        ReportHashes.class,
        () -> new ReportHashes(a.index(), "node1", "27", a.flag(), Map.of("chat_room", "00ff")));
  }

  private Hook hook() {
    return a.any(
        a.view().moderation().hooks().values().stream().sorted(Comparator.comparing(Hook::key)));
  }

  private String pushAddress() {
    return "https://push.example.org/" + a.below(3);
  }

  private void addPrograms() {
    add(
        1,
        AddBot.class,
        () -> new AddBot(a.by(Role.OWNER), a.newId(), a.name(), "phc", a.newId(), duration()));
    add(
        3,
        AddHook.class,
        () ->
            new AddHook(
                a.by(Role.MODERATOR),
                a.newId(),
                a.oneOf("hook" + a.below(3), a.name()),
                a.room().name(),
                a.newId(),
                a.below(4) > 0
                    ? Optional.of(new AddHook.Target("https://ci.example.org", "hi"))
                    : Optional.empty()));
    add(1, RenewHook.class, () -> new RenewHook(a.by(Role.MODERATOR), hook().name(), a.newId()));
    add(1, RemoveHook.class, () -> new RemoveHook(a.by(Role.MODERATOR), hook().name()));
    add(
        4,
        PostByHook.class,
        () ->
            new PostByHook(
                hook().tokenHash(),
                a.newId(),
                a.rarely(a.name()),
                a.text(),
                new PostByHook.Delivery(a.text(), a.oneOf("", "db1"), a.oneOf("", "bad", "good"))));
    add(
        8,
        EndHookCall.class,
        this::hook,
        hook ->
            new EndHookCall(
                hook.name(),
                a.any(hook.target().orElseThrow().waiting().stream()).message(),
                a.newId(),
                a.oneOf("done", ""),
                a.flag()));
    add(
        2,
        SetPush.class,
        () ->
            new SetPush(
                a.session(),
                List.of("#room1"),
                a.oneOf(pushAddress(), pushAddress(), ""),
                "key",
                "secret"));
    add(1, FoundPush.class, () -> new FoundPush("public", "private"));
    add(
        1,
        RecordPush.class,
        () -> new RecordPush(a.index(), a.rarely(pushAddress()).stream().toList()));
  }
}
