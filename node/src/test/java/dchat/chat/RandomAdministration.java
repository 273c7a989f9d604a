package dchat.chat;

import dchat.chat.account.Account;
import dchat.chat.command.AccountCommand.AcceptInvitation;
import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.ApproveDevice;
import dchat.chat.command.AccountCommand.ChangePassword;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.AccountCommand.EndSession;
import dchat.chat.command.AccountCommand.EndSessionOf;
import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.AccountCommand.InviteLimited;
import dchat.chat.command.AccountCommand.KeepAlive;
import dchat.chat.command.AccountCommand.LogIn;
import dchat.chat.command.AccountCommand.LogOut;
import dchat.chat.command.AccountCommand.PasswordFailed;
import dchat.chat.command.AccountCommand.Register;
import dchat.chat.command.AccountCommand.RegisterFrom;
import dchat.chat.command.AccountCommand.RenewBot;
import dchat.chat.command.AccountCommand.ResetPassword;
import dchat.chat.command.AccountCommand.RevokeInvitation;
import dchat.chat.command.AccountCommand.SetDisplayName;
import dchat.chat.command.AccountCommand.SignIn;
import dchat.chat.command.AccountCommand.SignInFailed;
import dchat.chat.command.HealthCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MailCommand;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.CloseReport;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.ModerationCommand.Lift;
import dchat.chat.command.ModerationCommand.Note;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.NamedThread;
import dchat.chat.command.PeopleCommand.ChangeGroup;
import dchat.chat.command.PeopleCommand.DeleteGroup;
import dchat.chat.command.PeopleCommand.SetDeactivated;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.PeopleCommand.SetLimited;
import dchat.chat.command.PeopleCommand.SetPause;
import dchat.chat.command.PeopleCommand.SetStatus;
import dchat.chat.command.Posters;
import dchat.chat.command.PushCommand.FoundPush;
import dchat.chat.command.PushCommand.RecordPush;
import dchat.chat.command.PushCommand.SetPush;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.ConfirmTime;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.RetentionCommand.EraseGuest;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.SetPosting;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.chat.command.VerificationCommand.Verify;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.AddHookFilePart;
import dchat.chat.command.WebhookCommand.AllowLimitedCalls;
import dchat.chat.command.WebhookCommand.EndHookCall;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.RemoveHook;
import dchat.chat.command.WebhookCommand.RenewHook;
import dchat.chat.conversation.Room;
import dchat.chat.webhook.Hook;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Random commands about accounts, moderation and programs. */
final class RandomAdministration {
  private static final long DAY = 24L * 60 * 60_000;
  private static final String ADDRESS = "10.0.0.3";

  private final RandomCommands all;
  private final RandomChoices a;

  RandomAdministration(RandomCommands all, RandomChoices choices) {
    this.all = all;
    a = choices;
  }

  void addAll() {
    addAccounts();
    addPeople();
    addModeration();
    addPrograms();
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
        a.duration(),
        900 * DAY,
        a.rarely("new phc"));
  }

  private long password(SessionRef session) {
    return a.account(session.account()).passwordIndex();
  }

  private void addAccounts() {
    all.add(1, Register.class, this::register);
    all.add(
        2,
        RegisterFrom.class,
        () ->
            new RegisterFrom(
                register(),
                a.flag() ? Optional.empty() : Optional.of(invitation()),
                ADDRESS,
                a.rarely("Carl Müller")));
    all.add(1, LogIn.class, this::logIn);
    all.add(4, SignIn.class, () -> new SignIn(logIn(), a.oneOf("phone", "laptop"), ADDRESS));
    all.add(1, LogOut.class, a::session, LogOut::new);
    all.add(1, KeepAlive.class, a::session, KeepAlive::new);
    all.add(
        1,
        EndSession.class,
        a::session,
        s -> new EndSession(a.by(s), a.sessionOf(s.account()).session()));
    all.add(
        1,
        ApproveDevice.class,
        a::session,
        s -> new ApproveDevice(a.by(s), "device " + a.newId(), "terminal", ADDRESS, a.flag()));
    all.add(1, PasswordFailed.class, a::accountId, PasswordFailed::new);
    all.add(1, SignInFailed.class, () -> new SignInFailed(a.accountId(), ADDRESS));
    all.add(
        1,
        ChangePassword.class,
        a::session,
        s -> new ChangePassword(a.newId(), s, password(s), "phc", a.rarely("token of " + s)));
    all.add(1, DeleteAccount.class, a::session, s -> new DeleteAccount(s, password(s)));
    all.add(
        1, EraseAccount.class, () -> new EraseAccount(a.by(Role.OWNER), pastAccount(), a.flag()));
    all.add(1, EraseGuest.class, () -> new EraseGuest(a.by(Role.MODERATOR), a.name()));
    all.add(
        2,
        AllowReset.class,
        () -> new AllowReset(a.by(Role.OWNER), pastAccount(), a.newId(), a.duration()));
    all.add(
        2,
        ResetPassword.class,
        () -> a.earlier(AllowReset.class),
        allowed ->
            new ResetPassword(a.newId(), allowed.account(), allowed.codeHash(), "phc", ADDRESS));
    all.add(
        2,
        SetDisplayName.class,
        a::session,
        s ->
            new SetDisplayName(
                a.flag() ? a.by(s) : a.by(Role.OWNER),
                s.account(),
                a.oneOf(Optional.of("Ann Lee"), Optional.of("user1"), Optional.empty())));
    all.add(
        1,
        Invite.class,
        () -> new Invite(a.by(Role.MODERATOR), a.newId(), 1 + a.below(2), a.duration()));
    all.add(
        1,
        RevokeInvitation.class,
        () -> new RevokeInvitation(a.by(Role.MODERATOR), a.earlier(Invite.class).code()));
  }

  /** A limited account accepts an invitation, and then loses its room and its inviter. */
  List<Supplier<? extends LogCommand>> story() {
    return List.of(
        () -> new SetLimited(People.ADMINISTRATOR, a.session().account(), true, Optional.empty()),
        all.example(InviteLimited.class),
        all.example(AcceptInvitation.class),
        () -> setHidden(true),
        () -> new RegisterFrom(register(), Optional.of(invitation()), ADDRESS, Optional.empty()),
        () -> setHidden(false),
        () -> new EraseAccount(People.ADMINISTRATOR, inviter().account(), a.flag()),
        all.example(CleanUp.class),
        all.example(CleanUp.class));
  }

  private ChangeRoom setHidden(boolean hidden) {
    return new ChangeRoom(
        a.by(a.ownerOf(a.room())),
        a.room().name(),
        Optional.of(hidden),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private SessionRef inviter() {
    return a.earlier(InviteLimited.class).origin().session().orElseThrow();
  }

  private String invitation() {
    return a.history.stream().anyMatch(InviteLimited.class::isInstance)
        ? a.earlier(InviteLimited.class).code()
        : a.earlier(Invite.class).code();
  }

  private void addPeople() {
    all.add(
        2,
        SetStatus.class,
        a::session,
        s ->
            new SetStatus(
                a.below(4) > 0 ? a.by(s) : a.by(Role.MODERATOR),
                s.account(),
                a.oneOf("away", "für 🙂", ""),
                until()));
    all.add(
        1,
        SetDeactivated.class,
        () -> new SetDeactivated(a.by(Role.OWNER), a.accountId(), a.below(3) == 0));
    all.add(
        3,
        SetLimited.class,
        () ->
            new SetLimited(
                a.by(Role.OWNER),
                a.below(3) == 0 ? a.earlier(SetLimited.class).account() : a.accountId(),
                a.below(4) > 0,
                a.below(4) == 0
                    ? Optional.empty()
                    : Optional.of(List.of(a.room().createdIndex()))));
    all.add(
        3,
        AcceptInvitation.class,
        () -> a.sessionOf(a.earlier(SetLimited.class).account()),
        s -> new AcceptInvitation(a.by(s), invitation()));
    all.add(
        2,
        InviteLimited.class,
        () ->
            new InviteLimited(
                a.by(Role.MODERATOR),
                a.newId(),
                2,
                a.duration(),
                List.of(a.room().createdIndex(), a.room().createdIndex())));
    all.add(
        1,
        SetPosting.class,
        () ->
            new SetPosting(
                a.by(Role.MODERATOR),
                a.any(a.view().rooms().keySet().stream().sorted()),
                a.below(3) == 0,
                a.below(3) == 0
                    ? Optional.empty()
                    : Optional.of(
                        new Posters(
                            accounts(),
                            a.view().moderation().groups().stream()
                                .sorted()
                                .limit(a.below(2))
                                .toList()))));
    all.add(1, SetPause.class, () -> new SetPause(a.by(a.session()), until()));
    all.add(
        2,
        SetGroup.class,
        () ->
            new SetGroup(
                a.by(Role.MODERATOR), a.oneOf("oncall", "sre", Account.key(a.name())), accounts()));
    all.add(
        3,
        ChangeGroup.class,
        () -> new ChangeGroup(a.by(Role.MODERATOR), group(), accounts(), accounts()));
    all.add(1, DeleteGroup.class, () -> new DeleteGroup(a.by(Role.MODERATOR), group()));
  }

  private OptionalLong until() {
    return a.below(3) > 0 ? OptionalLong.of(a.now() + a.duration()) : OptionalLong.empty();
  }

  private String group() {
    return a.any(a.view().moderation().groups().stream().sorted());
  }

  private List<Long> accounts() {
    return Stream.generate(a::accountId).limit(a.below(4)).toList();
  }

  /** Returns an account that may have been deleted. */
  private long pastAccount() {
    return a.flag() ? a.accountId() : a.earlier(DeleteAccount.class).session().account();
  }

  private Map<String, String> policy() {
    String days = a.oneOf("1d", "2d", "30d");
    return a.oneOf(
        Map.of("retention", a.oneOf(days, "forever")),
        Map.of("files.keep", days),
        Map.of("rooms.keep-deleted", days),
        Map.of("limited.add", a.oneOf("members", "moderators"), "limited.passwords", "allow"),
        Map.of(
            "sso.passwords",
            a.oneOf("allow", "allow", "deny"),
            "sso.email",
            a.oneOf("use", "use", "use", "ignore")),
        Map.of("sso.admit-groups", "sre", "sso.owners", "leads", "sso.groups", "oncall=sre"),
        Map.of(
            "sessions",
            a.oneOf("one", "many"),
            "passwords",
            a.oneOf("everybody", "everybody", "everybody", "owners")),
        Map.of(
            "guests",
            a.oneOf("allow", "allow", "deny"),
            "two-factor",
            a.oneOf("optional", "optional", "owners")),
        Map.of("registration", a.oneOf("open", "open", "invite")));
  }

  private Restrict restriction() {
    Account account = a.account();
    Room room = a.room();
    boolean inRoom = a.flag();
    var person = Restriction.Subject.account(account.id(), account.name());
    return new Restrict(
        inRoom ? a.governing(room) : a.by(Role.MODERATOR),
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
    all.add(
        0,
        FoundPolicy.class,
        () ->
            new FoundPolicy(
                Map.of(
                    "rooms.keep-deleted",
                    "1d",
                    "retention",
                    a.oneOf("3d", "forever"),
                    "sso.email",
                    "use")));
    all.add(2, ChangePolicy.class, () -> new ChangePolicy(a.by(Role.OWNER), policy()));
    all.add(
        2,
        SetRole.class,
        () -> new SetRole(a.by(Role.OWNER), a.accountId(), a.oneOf(Role.values())));
    all.add(3, Restrict.class, this::restriction);
    all.add(2, Lift.class, () -> new Lift(a.by(Role.MODERATOR), a.earlier(Restrict.class).id()));
    all.add(
        2,
        Report.class,
        a::message,
        m -> new Report(a.by(a.session()), a.newId(), m.room(), m.id(), a.text()));
    all.add(
        1,
        CloseReport.class,
        () -> new CloseReport(a.by(Role.MODERATOR), a.earlier(Report.class).id()));
    all.add(1, Note.class, () -> new Note(People.ADMINISTRATOR, "backup", "node0"));
    all.add(14, CleanUp.class, () -> new CleanUp(LogCommand.LATEST_FORMAT, a.lap()));
    all.add(1, ConfirmTime.class, () -> new ConfirmTime(a.by(Role.OWNER), a.now()));
    all.add(1, Verify.class, () -> new Verify(a.flag()));
    all.add(
        1,
        ReportHashes.class,
        () -> new ReportHashes(a.index(), "node1", "27", a.flag(), Map.of("chat_room", "00ff")));
  }

  private Hook hook() {
    return a.any(
        a.view().moderation().hooks().values().stream()
            .filter(hook -> !a.isLeftAlone.test(hook.name()))
            .sorted(Comparator.comparing(Hook::key)));
  }

  private NamedThread namedThread() {
    return new NamedThread(
        "key" + a.below(2),
        a.below(4) == 0 ? Optional.of(a.message().id()) : Optional.empty(),
        a.below(4) > 0 ? Optional.of(a.oneOf(NamedThread.State.values())) : Optional.empty(),
        a.flag() ? List.of("alert" + a.below(3)) : List.of(),
        a.below(4) == 0);
  }

  private String pushAddress() {
    return "https://push.example.org/" + a.below(3);
  }

  private void addPrograms() {
    all.add(
        1,
        AddBot.class,
        () -> new AddBot(a.by(Role.OWNER), a.newId(), a.name(), "phc", a.newId(), a.duration()));
    all.add(
        2,
        RenewBot.class,
        () -> new RenewBot(a.by(Role.OWNER), a.botId(), "phc", a.newId(), a.duration()));
    all.add(
        1,
        EndSessionOf.class,
        a::session,
        s -> new EndSessionOf(a.by(Role.OWNER), s.account(), s.session()));
    all.add(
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
    all.add(
        1, RenewHook.class, () -> new RenewHook(a.by(Role.MODERATOR), hook().name(), a.newId()));
    all.add(
        2,
        AllowLimitedCalls.class,
        () -> new AllowLimitedCalls(a.by(Role.MODERATOR), hook().name(), a.below(3) > 0));
    all.add(1, RemoveHook.class, () -> new RemoveHook(a.by(Role.MODERATOR), hook().name()));
    all.add(
        4,
        PostByHook.class,
        () ->
            new PostByHook(
                hook().tokenHash(),
                a.newId(),
                a.rarely(a.name()),
                a.text(),
                new PostByHook.Delivery(
                    a.oneOf("down", "up", a.text()),
                    a.oneOf("", "db1"),
                    a.oneOf("", "bad", "good")),
                a.flag()
                    ? Optional.of(
                        new PostByHook.Arrival(
                            a.oneOf("a", "b"), a.oneOf("", PostByHook.Arrival.ALERTS)))
                    : Optional.empty(),
                a.flag() ? Optional.of("hook-file" + a.below(4)) : Optional.empty(),
                a.flag() ? Optional.of(namedThread()) : Optional.empty()));
    all.add(
        2,
        AddHookFilePart.class,
        () ->
            new AddHookFilePart(
                hook().tokenHash(),
                new SharedFile("hook-file" + a.below(4), "message.txt", "text/plain", 1, 0, 0),
                0,
                new byte[] {(byte) a.below(256)}));
    all.add(
        16,
        EndHookCall.class,
        this::hook,
        hook ->
            new EndHookCall(
                hook.name(),
                a.any(hook.target().orElseThrow().waiting().stream()).message(),
                a.newId(),
                a.oneOf("done", ""),
                a.flag()));
    all.add(
        2,
        SetPush.class,
        () ->
            new SetPush(
                a.session(),
                List.of("#room1"),
                a.oneOf(pushAddress(), pushAddress(), ""),
                "key",
                "secret"));
    all.add(1, HealthCommand.RecordBackup.class, HealthCommand.RecordBackup::new);
    all.add(
        1,
        HealthCommand.RecordFolder.class,
        () -> new HealthCommand.RecordFolder(a.oneOf("a", "b"), "/mnt", List.of(1L + a.below(9))));
    all.add(
        1,
        HealthCommand.UpdateMatters.class,
        () ->
            new HealthCommand.UpdateMatters(
                List.of(new HealthCommand.Matter(a.oneOf("disk", "away"), "Wrong.", "Mend it.")),
                List.of(new HealthCommand.Ending(a.oneOf("disk", "away"), a.oneOf("", "Over.")))));
    all.add(1, FoundPush.class, () -> new FoundPush("public", "private"));
    all.add(
        1,
        RecordPush.class,
        () -> new RecordPush(a.index(), a.rarely(pushAddress()).stream().toList()));
    addMail();
  }

  private void addMail() {
    all.add(
        4,
        MailCommand.SetAddress.class,
        () ->
            new MailCommand.SetAddress(
                a.session(),
                a.oneOf("a@example.org", "A+b@example.org", "c@example.org"),
                a.newId()));
    all.add(
        3,
        MailCommand.ProvideAddress.class,
        () -> Long.parseLong(a.any(a.rows("chat_sso_link").stream()).split("\\|")[0]),
        account ->
            new MailCommand.ProvideAddress(
                account, a.oneOf("a@example.org", "d@example.org"), a.newId()));
    all.add(3, MailCommand.RemoveAddress.class, () -> new MailCommand.RemoveAddress(a.session()));
    all.add(
        3,
        MailCommand.ConfirmAddress.class,
        this::mailOutcome,
        to -> new MailCommand.ConfirmAddress(to.account(), to.since()));
    all.add(
        2,
        MailCommand.StopMail.class,
        this::mailOutcome,
        to -> new MailCommand.StopMail(to.account(), to.since()));
    all.add(
        3,
        MailCommand.RecordMail.class,
        this::mailOutcome,
        outcome -> new MailCommand.RecordMail(List.of(outcome)));
  }

  private MailCommand.Outcome mailOutcome() {
    String[] row =
        a.any(Stream.of("chat_mail", "chat_mail_next").flatMap(table -> a.rows(table).stream()))
            .split("\\|");
    return new MailCommand.Outcome(
        Long.parseLong(row[0]),
        Long.parseLong(row[4]),
        a.oneOf(MailCommand.Kind.values()),
        a.index());
  }
}
