package dchat.chat.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.ApproveDevice;
import dchat.chat.command.AccountCommand.ChangePassword;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.AccountCommand.EndSession;
import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.AccountCommand.InviteLimited;
import dchat.chat.command.AccountCommand.KeepAlive;
import dchat.chat.command.AccountCommand.LogIn;
import dchat.chat.command.AccountCommand.LogOut;
import dchat.chat.command.AccountCommand.PasswordFailed;
import dchat.chat.command.AccountCommand.Register;
import dchat.chat.command.AccountCommand.RegisterFrom;
import dchat.chat.command.AccountCommand.ResetPassword;
import dchat.chat.command.AccountCommand.RevokeInvitation;
import dchat.chat.command.AccountCommand.SetDisplayName;
import dchat.chat.command.AccountCommand.SignIn;
import dchat.chat.command.AccountCommand.SignInFailed;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.ChatCommand.RoomAdd;
import dchat.chat.command.ChatCommand.RoomDelete;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.FileCommand.AddPreview;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.FileCommand.SetPicture;
import dchat.chat.command.ImportCommand.EndImport;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.ImportRoom;
import dchat.chat.command.MessageCommand.DeleteDirect;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.MessageCommand.MoveMarkers;
import dchat.chat.command.MessageCommand.Pin;
import dchat.chat.command.MessageCommand.React;
import dchat.chat.command.MessageCommand.Recover;
import dchat.chat.command.MessageCommand.RestrictPins;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.CloseReport;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.ModerationCommand.Lift;
import dchat.chat.command.ModerationCommand.Note;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.PushCommand.FoundPush;
import dchat.chat.command.PushCommand.RecordPush;
import dchat.chat.command.PushCommand.SetPush;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.RetentionCommand.EraseGuest;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToPublicRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.AddUnownedRoom;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.RecoverRoom;
import dchat.chat.command.RoomCommand.RemoveFromRoom;
import dchat.chat.command.RoomCommand.RestoreRoom;
import dchat.chat.command.RoomCommand.RestoreRoomAs;
import dchat.chat.command.RoomCommand.SetTopic;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.AllowLimitedCalls;
import dchat.chat.command.WebhookCommand.EndHookCall;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.RemoveHook;
import dchat.chat.command.WebhookCommand.RenewHook;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares every command with the bytes in {@code commands.txt}. Journals contain such bytes, so
 * its lines never change. A new command needs a new example here and a new line there.
 */
class CommandCodecTest {
  private static final SessionRef ANN = new SessionRef(3, 70_000);
  private static final SessionRef LATER = new SessionRef(5_000_000_000L, Long.MAX_VALUE);
  private static final Origin MEMBER = Origin.member(ANN, "192.0.2.1");
  private static final ImportCommand.Post IMPORTED =
      new ImportCommand.Post(
          "m2",
          "ann",
          Optional.of(3L),
          "hi",
          Optional.empty(),
          Optional.of(new ThreadRef("m1", true)),
          5,
          6,
          true,
          Map.of("👍", List.of(3L)),
          List.of("f1"));
  private static final Origin ADMINISTRATOR = Origin.administrator("2001:db8::1");
  private static final Conversation ROOM = new Conversation.InRoom("general");
  private static final Conversation DIRECT = new Conversation.With(23, "bob");
  private static final Conversation.Group GROUP =
      new Conversation.Group(
          List.of(new Conversation.With(23, "bob"), new Conversation.With(24, "carl")));
  private static final Optional<String> KEY = Optional.of("k1");
  private static final Register REGISTER =
      new Register("r1", "ann", "$argon2id$v=19$m=1,t=2$c2$aA");
  private static final LogIn LOG_IN =
      new LogIn("s1", 3, 24, "ab".repeat(32), true, 255, 65_536, Optional.of("$argon2id$new"));

  private static List<LogCommand> examples() {
    var reply = new Chat("m2", "ann", "yes", "general", Optional.of("m1"));
    var edit = new EditMessage(ANN, ROOM, "m1", "no");
    var slowDown =
        new ChangeRoom(
            MEMBER,
            "general",
            Optional.empty(),
            OptionalInt.of(5),
            Optional.empty(),
            Optional.empty());
    return List.of(
        new Chat("m1", "ann", "hello \uD83D\uDE00\n\tworld, ünïcode", "general"),
        new Chat("m1", "ann", "x".repeat(300), "general"),
        reply,
        new RoomAdd("a1", "ann", "ops"),
        new RoomDelete("a2", "ann", "ops"),
        new AsMember(ANN, new Chat("m1", "ann", "hi", "general")),
        new AsMember(LATER, reply),
        new AsMember(ANN, new RoomAdd("a1", "ann", "ops")),
        new AsMember(ANN, new RoomDelete("a2", "ann", "ops")),
        REGISTER,
        LOG_IN,
        new LogIn("s1", 3, 24, "ab", false, 0, 1, Optional.empty()),
        new LogOut(ANN),
        new KeepAlive(LATER),
        new PasswordFailed(3),
        new ChangePassword("c1", ANN, 5, "phc", Optional.empty()),
        new ChangePassword("c1", ANN, 5, "phc", Optional.of("hash")),
        new DeleteAccount(ANN, 5),
        new SetTopic("t1", ANN, "general", "Lunch"),
        new SetTopic("t1", ANN, "general", ""),
        new DeleteMessage(ANN, "general", "m1"),
        new SendDirect("d1", ANN, 23, "hi"),
        new SendDirect("d2", ANN, 23, "yes", Optional.of("d1")),
        new DeleteDirect(ANN, 23, "d1"),
        edit,
        new EditMessage(ANN, DIRECT, "d1", "no"),
        new React(ANN, ROOM, "m1", "👍", true),
        new React(ANN, DIRECT, "d1", "❤️", false),
        new MoveMarker(ANN, ROOM, 256),
        new MoveMarker(ANN, DIRECT, 70_000),
        new MoveMarkers(List.of(new MoveMarker(ANN, ROOM, 256), new MoveMarker(LATER, DIRECT, 7))),
        new FoundPolicy(Map.of("guests", "deny"), 0),
        new FoundPolicy(Map.of("guests", "deny"), 6),
        new FoundPolicy(Map.of(), 6),
        new ChangePolicy(ADMINISTRATOR, Map.of("retention", "30d")),
        new ChangePolicy(ADMINISTRATOR, Map.of("files.keep", "30d")),
        new SetPicture(ANN, 23, Optional.of("f1")),
        new SetPicture(ANN, 23, Optional.empty()),
        new SetRole(MEMBER, 23, Role.MODERATOR),
        new AddPrivateRoom(MEMBER, "ops"),
        slowDown,
        new ChangeRoom(
            ADMINISTRATOR,
            "ops",
            Optional.of(true),
            OptionalInt.empty(),
            Optional.of("policy"),
            Optional.of(23L)),
        new AddToRoom(MEMBER, "ops", 23),
        new AddToPublicRoom(MEMBER, "ops", 23),
        new RemoveFromRoom(MEMBER, "ops", 23),
        new RestoreRoom(MEMBER, "ops"),
        new RestoreRoomAs(MEMBER, 70_000, "ops-2"),
        new Restrict(
            MEMBER,
            "b1",
            Restriction.Kind.BAN,
            Restriction.Subject.address("192.0.2.0/24"),
            Optional.empty(),
            "spam",
            0),
        new Restrict(
            ADMINISTRATOR,
            "b2",
            Restriction.Kind.MUTE,
            Restriction.Subject.account(23, "bob"),
            Optional.of("general"),
            "",
            3_600_000),
        new Lift(MEMBER, "b1"),
        new Report(MEMBER, "p1", "general", "m1", "rude"),
        new CloseReport(MEMBER, "p1"),
        new Invite(MEMBER, "code", 5, 86_400_000),
        new RevokeInvitation(MEMBER, "code"),
        new RegisterFrom(REGISTER, Optional.of("code"), "192.0.2.1", Optional.empty()),
        new RegisterFrom(REGISTER, Optional.empty(), "192.0.2.1", Optional.empty()),
        new RegisterFrom(REGISTER, Optional.empty(), "192.0.2.1", Optional.of("Ann Müller")),
        new SetDisplayName(MEMBER, 23, Optional.of("Ann Müller")),
        new SetDisplayName(ADMINISTRATOR, 23, Optional.empty()),
        new PeopleCommand.SetDeactivated(MEMBER, 23, true),
        new RoomCommand.SetPosting(
            MEMBER, "news", true, Optional.of(new Posters(List.of(3L), List.of("oncall")))),
        new PeopleCommand.SetStatus(MEMBER, 3, "away", OptionalLong.of(86_400_000)),
        new Mentioning(
            new Mentions(
                List.of("ann", "here", "oncall"),
                List.of(3L),
                List.of("oncall"),
                List.of(23L),
                false),
            new ChatCommand.Chat("m1", "bob", "@ann @here @oncall", "ops").encoded()),
        new AttentionCommand.Join(ANN, new Conversation.InRoom("ops"), true),
        new AttentionCommand.SetQuietHours(ANN, "Europe/Berlin", "daily 22:00-07:00"),
        new AttentionCommand.BreakThrough(ANN, new Conversation.InRoom("ops"), true),
        new AttentionCommand.Star(ANN, new Conversation.InRoom("ops"), true),
        new AttentionCommand.SetLevel(ANN, new Conversation.InRoom("ops"), "muted"),
        new AttentionCommand.MarkUnread(ANN, new Conversation.InRoom("ops"), 17),
        new AttentionCommand.ReadActivity(ANN, 17),
        new AttentionCommand.Save(ANN, new Conversation.InRoom("ops"), "m1", true),
        new AttentionCommand.SetReminder(ANN, new Conversation.InRoom("ops"), "m1", 86_400_000),
        new AttentionCommand.FireReminder(),
        new PeopleCommand.SetLimited(MEMBER, 23, true, Optional.of(List.of(0L, 7L))),
        new PeopleCommand.SetLimited(MEMBER, 23, false, Optional.empty()),
        new AccountCommand.AcceptInvitation(MEMBER, "code"),
        new InviteLimited(MEMBER, "code", 2, 86_400_000, List.of(7L)),
        new AttentionCommand.SetDefaultRoom(MEMBER, "ops", false),
        new InThread(
            new ThreadRef("m1", true), new ChatCommand.Chat("m2", "bob", "yes", "ops").encoded()),
        new Expecting(17, new ChatCommand.Chat("m2", "bob", "yes", "ops").encoded()),
        new AttentionCommand.FollowThread(ANN, new Conversation.InRoom("ops"), "m1", true),
        new AttentionCommand.ReadThread(ANN, new Conversation.InRoom("ops"), "m1", 17),
        new AttentionCommand.ReadThreads(ANN, 17),
        new PeopleCommand.SetPause(MEMBER, OptionalLong.empty()),
        new PeopleCommand.SetGroup(ADMINISTRATOR, "oncall", List.of(3L, 23L)),
        new PeopleCommand.ChangeGroup(MEMBER, "oncall", List.of(24L), List.of(3L)),
        new PeopleCommand.DeleteGroup(MEMBER, "oncall"),
        new PagingCommand.SetPaging(MEMBER, "oncall", 300, Optional.of("backup")),
        new PagingCommand.StopPaging(ADMINISTRATOR, "oncall"),
        new PagingCommand.TakePages(MEMBER, List.of(41L, 70_001L)),
        new PagingCommand.AdvancePage(41),
        new SignIn(LOG_IN, "terminal on laptop", "192.0.2.1"),
        new SsoCommand.SsoSignIn(
            "answer",
            new SsoCommand.Identity("https://login.example.org", "248", "ann@example.org"),
            "sealed",
            new SsoCommand.Newcomer(
                List.of("ann", "ann.lee"),
                Optional.of("Ann Lee"),
                Optional.of("example.org"),
                List.of("sre"),
                Optional.empty(),
                true),
            new SsoCommand.NewSession("hash", false, 1_000, 2_000, "laptop", "192.0.2.1")),
        new SsoCommand.SsoLink(
            MEMBER, "answer", new SsoCommand.Identity("https://a.example", "248", "ann"), ""),
        new SsoCommand.SsoUnlink(ADMINISTRATOR, 23),
        new SsoCommand.SsoConfirm(23, 70_000, "sealed", Optional.of(List.of("sre"))),
        new SsoCommand.SsoDoubt(23, 70_000, "sealed", Optional.empty(), true, false, "no profile"),
        new SsoCommand.SsoMove("https://a.example", "https://b.example/"),
        new SsoCommand.SsoRefuse(23, 70_000),
        new TwoFactorCommand.OfferSecret(
            "t1",
            23,
            70_000,
            new TwoFactorCommand.Secret("JBSWY3DPEHPK3PXP".repeat(2)),
            Optional.of(new TwoFactorCommand.Code("123456", 56_666_666)),
            "192.0.2.1"),
        new TwoFactorCommand.UseCode(
            MEMBER, "t2", TwoFactorCommand.Purpose.TURN_ON, new TwoFactorCommand.Code("123456", 1)),
        new TwoFactorCommand.SignInWithCode(
            new SignIn(
                new LogIn("t3", 23, 24, "hash", false, 1_000, 2_000, Optional.empty()),
                "laptop",
                "192.0.2.1"),
            new TwoFactorCommand.Code("123456", 1)),
        new TwoFactorCommand.RemoveSecondFactor(ADMINISTRATOR, 23),
        new SignInFailed(3, "192.0.2.1"),
        new EndSession(MEMBER, 70_000),
        new ApproveDevice(MEMBER, "ab", "terminal", "192.0.2.7", true),
        new AllowReset(MEMBER, 23, "hash", 86_400_000),
        new ResetPassword("w1", 23, "hash", "phc", "192.0.2.1"),
        new EraseAccount(MEMBER, 23, true),
        new EraseGuest(MEMBER, "gus"),
        new Recover(
            ADMINISTRATOR,
            "m9",
            "ann",
            true,
            Optional.of("general"),
            false,
            Optional.empty(),
            "found again",
            1_700_000_000_000L,
            Optional.of("m1"),
            List.of("ann")),
        new RecoverRoom(ADMINISTRATOR, "ops"),
        new AddUnownedRoom(ADMINISTRATOR, "ops"),
        new Note(ADMINISTRATOR, "backup", "chat.zip"),
        new CleanUp(0),
        new CleanUp(6),
        new CleanUp(8, 60_000),
        new RetentionCommand.ConfirmTime(ADMINISTRATOR, 1_700_000_000_000L),
        new AddFile(ANN, new SharedFile("f1", "a cat.png", "image/png", 300_000, 640, 480)),
        new AddFilePart(ANN, "f1", 2, new byte[] {1, -1, 0}),
        new AddPreview(ANN, "f1", 4, 3, new byte[] {1, -1, 0}),
        new PostFiles(ANN, "m1", ROOM, List.of("f1", "f2"), "look", Optional.of("m0")),
        new PostFiles(ANN, "d1", DIRECT, List.of("f1"), "", Optional.empty()),
        // These also show that a repetition of an earlier request is recognised.
        edit.once(KEY),
        new React(ANN, DIRECT, "d1", "❤️", false).once(KEY),
        slowDown.once(KEY),
        new ChangePolicy(ADMINISTRATOR, Map.of("retention", "30d")).once(KEY),
        new Pin(ANN, ROOM, "m1", true),
        new Pin(ANN, DIRECT, "d1", false).once(KEY),
        new RestrictPins(ANN, ROOM, true),
        new ImportRoom(MEMBER, "slack-C1", "ops", "On call", Optional.of("forever")),
        new ImportMessage(
            MEMBER,
            "slack-C1-1355517523.000005",
            "ops",
            70_000,
            "bob",
            Optional.of(23L),
            "hi",
            Optional.of("m1"),
            1_355_517_523_000L,
            1_355_517_524_000L,
            true,
            Map.of("👍", List.of(3L)),
            List.of()),
        new ImportMessage(
            ADMINISTRATOR,
            "m1",
            "general",
            0,
            "bob",
            Optional.empty(),
            "hi",
            Optional.empty(),
            1_355_517_523_000L,
            0,
            false,
            Map.of(),
            List.of()),
        new ImportMessage(
            MEMBER,
            "m2",
            "general",
            0,
            "bob",
            Optional.empty(),
            "look",
            Optional.empty(),
            1_355_517_523_000L,
            0,
            false,
            Map.of(),
            List.of("f1")),
        new EndImport(MEMBER, "slack-C1", Optional.of(List.of(3L))),
        new ImportCommand.ImportReply(MEMBER, 7, IMPORTED),
        new ImportCommand.RecountThreads(MEMBER),
        new ImportCommand.ImportJoins(MEMBER, "slack-C1", List.of(3L), List.of(4L)),
        new ImportCommand.ImportMember(MEMBER, "slack-C1", 4),
        new ImportCommand.ArchiveImport(MEMBER, "slack-C1"),
        new ImportCommand.ChooseAccount(MEMBER, "slack.U1", Optional.of(3L)),
        new ImportCommand.AddPlaceholder(MEMBER, "slack.U1", "ann-imported"),
        new ImportCommand.ImportDirect(
            MEMBER, List.of(new ImportCommand.Participant(3, 8)), 9, IMPORTED),
        new ImportCommand.EndDirectImport(MEMBER, List.of(3L)),
        new AddBot(MEMBER, "b1", "backup", "phc", "ab".repeat(32), 255),
        new AccountCommand.RenewBot(MEMBER, 23, "phc", "ab".repeat(32), 255),
        new AccountCommand.EndSessionOf(MEMBER, 23, 24),
        new AddHook(MEMBER, "h1", "alerts", "ops", "ab".repeat(32)),
        new AddHook(
            MEMBER,
            "h2",
            "deploy",
            "ops",
            "ab".repeat(32),
            Optional.of(new AddHook.Target("https://ci.example.org/deploy", "!deploy"))),
        new RenewHook(ADMINISTRATOR, "alerts", "cd".repeat(32)),
        new RemoveHook(MEMBER, "alerts").once(KEY),
        new RemoveHook(MEMBER, "alerts"),
        new AllowLimitedCalls(MEMBER, "deploy", true),
        new AddHook(
            MEMBER,
            "r1",
            "nightly",
            "ops",
            "ab".repeat(32),
            Optional.empty(),
            Optional.of(
                new WebhookCommand.AlarmChange(Optional.of("oncall"), Optional.of(90_000L)))),
        new WebhookCommand.SetHookAlarm(
            MEMBER, "nightly", new WebhookCommand.AlarmChange(Optional.of(""), Optional.empty())),
        new WebhookCommand.SignOfLife("ab".repeat(32)),
        new WebhookCommand.CheckSilence("nightly"),
        new PostByHook(
            "ab".repeat(32),
            "m1",
            Optional.empty(),
            "down",
            PostByHook.Delivery.of("c"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(new PostByHook.Beyond(false, 3, List.of("oncall")))),
        new PostByHook(
            "ab".repeat(32),
            "m1",
            Optional.of("Grafana"),
            "🔴 db1 is down",
            new PostByHook.Delivery("12ef", "db1", "bad")),
        new PostByHook(
            "ab".repeat(32),
            "m1",
            Optional.empty(),
            "db1 is down",
            PostByHook.Delivery.of("12ef"),
            Optional.of(new PostByHook.Arrival("34", "56")),
            Optional.of("f1"),
            Optional.empty()),
        new PostByHook(
            "ab".repeat(32),
            "m1",
            Optional.empty(),
            "db1 is down",
            PostByHook.Delivery.of("12ef", "78"),
            Optional.of(PostByHook.Arrival.ofAlerts("34", "78")),
            Optional.empty(),
            Optional.of(
                new NamedThread(
                    "78",
                    Optional.of("m0"),
                    Optional.of(NamedThread.State.FIRING),
                    List.of("9a"),
                    true))),
        new WebhookCommand.AddHookFilePart(
            "ab".repeat(32),
            new SharedFile("f1", "message.txt", "text/plain", 2, 0, 0),
            0,
            new byte[] {104, 105}),
        new EndHookCall("deploy", 255, "m2", "deployed", false),
        new SetPush(ANN, List.of("#ops", "@bob"), "https://push.example.org/a1", "BCVx", "BTBZ"),
        new FoundPush("BP4z", "yfWP"),
        new VerificationCommand.Verify(true),
        new VerificationCommand.ReportHashes(
            70_000, "node1", "26", true, Map.of("chat_room", "00ff")),
        new HealthCommand.UpdateMatters(
            List.of(new HealthCommand.Matter("away:node1", "Away.", "Start it.")),
            List.of(new HealthCommand.Ending("backup", "Stored."))),
        new HealthCommand.RecordBackup(),
        new HealthCommand.RecordFolder("node0", "/mnt", List.of(1L, 2L)),
        new FileCommand.ChecksumFiles(),
        new MessageCommand.SendToGroup("d1", ANN, GROUP, "hi", Optional.of("d0")),
        new MessageCommand.DeleteInGroup(ANN, GROUP, "d1"),
        new EditMessage(ANN, GROUP, "d1", "no"),
        new MoveMarker(ANN, GROUP, 255),
        new MessageCommand.MoveMarkers(List.of(new MoveMarker(ANN, GROUP, 255))),
        new ChangeRoom(
            MEMBER,
            "ops",
            Optional.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of("sre"),
            Optional.of(false)),
        new RecordPush(255, List.of("https://push.example.org/a1")),
        new MailCommand.SetAddress(ANN, "ann@example.org", "c2VjcmV0"),
        new MailCommand.ProvideAddress(3, "ann@example.org", "c2VjcmV0"),
        new MailCommand.RecordMail(
            List.of(new MailCommand.Outcome(3, 17, MailCommand.Kind.BOUNCED, 255))),
        new MailCommand.RemoveAddress(ANN),
        new MailCommand.ConfirmAddress(3, 17),
        new MailCommand.StopMail(3, 17),
        new MailCommand.RecordMail(
            Arrays.stream(MailCommand.Kind.values())
                .filter(kind -> kind != MailCommand.Kind.BOUNCED)
                .map(kind -> new MailCommand.Outcome(3, 17, kind, 255))
                .toList()),
        new AttentionCommand.ReadThread(ANN, ROOM, "m1", 17, 18),
        new MoveMarker(ANN, GROUP, 255, 17, 300),
        new MoveMarkers(
            List.of(new MoveMarker(ANN, ROOM, 256, 0, 300), new MoveMarker(LATER, DIRECT, 7))));
  }

  @Test
  void every_command_is_written_as_it_always_was() throws IOException {
    List<String> written =
        examples().stream()
            .map(example -> name(example) + ' ' + HexFormat.of().formatHex(example.encoded()))
            .toList();
    List<String> stored = stored();

    assertThat(written).filteredOn(line -> !stored.contains(line)).as("new lines").isEmpty();
    assertThat(written).hasSameSizeAs(stored);
  }

  @Test
  void every_command_is_read_as_it_was_written() {
    for (LogCommand example : examples()) {
      assertThat(LogCommand.decode(example.encoded()))
          .usingRecursiveComparison()
          .withStrictTypeChecking()
          .isEqualTo(example);
    }
  }

  @Test
  void there_is_an_example_of_every_command() {
    assertThat(examples().stream().map(Object::getClass).distinct())
        .containsExactlyInAnyOrderElementsOf(RecordCodec.recordsOf(LogCommand.class).toList());
  }

  @Test
  void every_result_is_decoded_as_it_was_encoded() {
    assertThat(CommandCodec.decodeResult(CommandCodec.encode(new Accepted(Long.MAX_VALUE, true))))
        .isEqualTo(new Accepted(Long.MAX_VALUE, true));
    for (Reason reason : Reason.values()) {
      assertThat(CommandCodec.decodeResult(CommandCodec.encode(new Rejected(reason))))
          .isEqualTo(new Rejected(reason));
    }
  }

  @Test
  void an_unknown_format_is_refused() {
    for (int format : new int[] {0, LogCommand.LATEST_FORMAT + 1, 255}) {
      byte[] bytes = examples().getFirst().encoded();
      bytes[0] = (byte) format;
      assertThatIllegalArgumentException()
          .isThrownBy(() -> LogCommand.decode(bytes))
          .withMessageContaining("format");
    }
  }

  @Test
  void a_truncated_or_extended_command_is_refused() {
    byte[] bytes = examples().getFirst().encoded();
    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThatIllegalArgumentException().isThrownBy(() -> LogCommand.decode(cut));
    }
    byte[] longer = Arrays.copyOf(bytes, bytes.length + 1);
    assertThatIllegalArgumentException().isThrownBy(() -> LogCommand.decode(longer));
  }

  /** Entries are committed before they are read, so nothing else may happen to any of them. */
  @Tag("gate")
  @Test
  void damaged_bytes_are_either_decoded_or_refused() {
    var random = new Random(7);
    List<LogCommand> examples = examples();
    int refused = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = examples.get(i % examples.size()).encoded();
      for (int flips = random.nextInt(4); flips >= 0; flips--) {
        bytes[1 + random.nextInt(bytes.length - 1)] = (byte) random.nextInt();
      }
      try {
        LogCommand.decode(bytes);
      } catch (IllegalArgumentException e) {
        refused++;
      }
    }
    assertThat(refused).isBetween(1, 19_999);
  }

  private static String name(LogCommand example) {
    return example instanceof Once once
        ? "Once:" + once.wrapped().getClass().getSimpleName()
        : example.getClass().getSimpleName();
  }

  private static List<String> stored() throws IOException {
    try (InputStream file = CommandCodecTest.class.getResourceAsStream("commands.txt")) {
      return new String(file.readAllBytes(), StandardCharsets.US_ASCII).lines().toList();
    }
  }
}
