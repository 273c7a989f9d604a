package dchat.chat;

import dchat.chat.account.Account;
import dchat.chat.account.AccountRules;
import dchat.chat.account.SignInRules;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MemberCommand;
import dchat.chat.command.MemberCommand.AddFile;
import dchat.chat.command.MemberCommand.AddFilePart;
import dchat.chat.command.MemberCommand.AsMember;
import dchat.chat.command.MemberCommand.ChangePassword;
import dchat.chat.command.MemberCommand.DeleteAccount;
import dchat.chat.command.MemberCommand.DeleteDirect;
import dchat.chat.command.MemberCommand.DeleteMessage;
import dchat.chat.command.MemberCommand.InSession;
import dchat.chat.command.MemberCommand.KeepAlive;
import dchat.chat.command.MemberCommand.LogIn;
import dchat.chat.command.MemberCommand.LogOut;
import dchat.chat.command.MemberCommand.MoveMarker;
import dchat.chat.command.MemberCommand.MoveMarkers;
import dchat.chat.command.MemberCommand.PasswordFailed;
import dchat.chat.command.MemberCommand.PostFiles;
import dchat.chat.command.MemberCommand.Register;
import dchat.chat.command.MemberCommand.SetPicture;
import dchat.chat.command.MemberCommand.SetPush;
import dchat.chat.command.MemberCommand.SetTopic;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.ModerationCommand.AddBot;
import dchat.chat.command.ModerationCommand.AddHook;
import dchat.chat.command.ModerationCommand.AddPrivateRoom;
import dchat.chat.command.ModerationCommand.AddToRoom;
import dchat.chat.command.ModerationCommand.AllowReset;
import dchat.chat.command.ModerationCommand.By;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.ChangeRoom;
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
import dchat.chat.command.ModerationCommand.Once;
import dchat.chat.command.ModerationCommand.PostByHook;
import dchat.chat.command.ModerationCommand.RecordPush;
import dchat.chat.command.ModerationCommand.Recover;
import dchat.chat.command.ModerationCommand.RecoverRoom;
import dchat.chat.command.ModerationCommand.RegisterFrom;
import dchat.chat.command.ModerationCommand.RemoveFromRoom;
import dchat.chat.command.ModerationCommand.RemoveHook;
import dchat.chat.command.ModerationCommand.RenewHook;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.command.ModerationCommand.ResetPassword;
import dchat.chat.command.ModerationCommand.RestoreRoom;
import dchat.chat.command.ModerationCommand.RestoreRoomAs;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.ModerationCommand.RevokeInvitation;
import dchat.chat.command.ModerationCommand.SetDisplayName;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.ModerationCommand.SignIn;
import dchat.chat.command.ModerationCommand.SignInFailed;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.RoomMemberRules;
import dchat.chat.conversation.RoomRules;
import dchat.chat.file.FileRules;
import dchat.chat.imports.ImportRules;
import dchat.chat.message.MessageRules;
import dchat.chat.message.PostingRules;
import dchat.chat.moderation.AuditLog;
import dchat.chat.moderation.PolicyRules;
import dchat.chat.moderation.ReportRules;
import dchat.chat.moderation.RestrictionRules;
import dchat.chat.push.PushRules;
import dchat.chat.retention.ErasureRules;
import dchat.chat.webhook.HookCallRules;
import dchat.chat.webhook.HookRules;
import dchat.chat.webhook.HookTables;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Passes each command of a batch to its rule, together with the person who sent it. */
final class Rules {
  private final CommandBatch batch;
  private final PostingRules posting;
  private final MessageRules messages;
  private final FileRules files;
  private final RoomMemberRules roomMembers;
  private final RoomRules rooms;
  private final AccountRules accounts;
  private final SignInRules signIns;
  private final PolicyRules policy;
  private final RestrictionRules restrictions;
  private final ReportRules reports;
  private final ErasureRules erasures;
  private final ImportRules imports;
  private final HookRules hooks;
  private final HookCallRules hookCalls;
  private final PushRules pushes;

  Rules(CommandBatch batch) {
    this.batch = batch;
    posting = new PostingRules(batch);
    messages = new MessageRules(batch);
    files = new FileRules(batch, posting);
    roomMembers = new RoomMemberRules(batch);
    rooms = new RoomRules(batch, roomMembers);
    accounts = new AccountRules(batch, roomMembers);
    signIns = new SignInRules(batch, accounts);
    policy = new PolicyRules(batch, accounts);
    restrictions = new RestrictionRules(batch, signIns, roomMembers);
    reports = new ReportRules(batch);
    erasures = new ErasureRules(batch, accounts, policy);
    imports = new ImportRules(batch, rooms);
    hooks = new HookRules(batch, posting);
    hookCalls = new HookCallRules(batch, posting);
    pushes = new PushRules(batch.tables().sql());
  }

  /** Called for the first log entry. */
  void begin(long atMillis) throws SQLException {
    rooms.begin(atMillis);
  }

  ChatResult apply(LogCommand command, Moment now) throws SQLException {
    return switch (command) {
      case ChatCommand said -> apply(said, Optional.empty(), now);
      case MemberCommand done -> {
        ChatResult result = apply(done, now);
        if (result instanceof Accepted(long index, boolean replayed) && !replayed) {
          hookCalls.posted(done, now);
        }
        yield result;
      }
      case ModerationCommand done -> apply(done, now);
    };
  }

  /** The time of the log was corrected after a jump. */
  void timeWentBack(Moment now) throws SQLException {
    erasures.timeWentBack(now);
  }

  private ChatResult apply(ChatCommand command, Optional<SessionRef> session, Moment now)
      throws SQLException {
    return switch (command) {
      case ChatCommand.Chat message -> posting.post(message, session, now);
      case ChatCommand.RoomAdd add -> rooms.add(add, session, now);
      case ChatCommand.RoomDelete delete -> rooms.delete(delete, session, now);
    };
  }

  private ChatResult apply(MemberCommand command, Moment now) throws SQLException {
    return switch (command) {
      case AsMember(SessionRef session, ChatCommand said) -> {
        accounts.using(session, now.atMillis());
        yield apply(said, Optional.of(session), now);
      }
      case Register register -> accounts.register(register, Optional.empty(), now);
      case LogIn in -> accounts.logIn(in, Optional.empty(), now);
      case LogOut(SessionRef session) -> accounts.logOut(session, now);
      case KeepAlive(SessionRef session) -> accounts.keepAlive(session, now);
      case PasswordFailed(long account) -> accounts.passwordFailed(account, now);
      case ChangePassword change -> accounts.changePassword(change, now);
      case DeleteAccount(SessionRef session, long passwordIndex) ->
          accounts.delete(session, passwordIndex, now);
      case SetTopic topic -> rooms.setTopic(topic, refusal(topic, now), now);
      case MemberCommand.DirectMessage message -> posting.send(message, refusal(message, now), now);
      case DeleteMessage delete -> by(delete, now, a -> messages.deleteMessage(delete, a, now));
      case DeleteDirect delete ->
          by(
              delete,
              now,
              a ->
                  messages.deleteDirect(
                      new Conversation.With(delete.to(), ""), delete.messageId(), a, now));
      case MemberCommand.DeleteInGroup delete ->
          by(
              delete,
              now,
              a -> messages.deleteDirect(delete.conversation(), delete.messageId(), a, now));
      case MemberCommand.Change change -> by(change, now, a -> messages.change(change, a, now));
      case AddFile add -> by(add, now, a -> files.add(add, a, now));
      case AddFilePart part -> by(part, now, a -> files.addPart(part, a, now));
      case PostFiles post -> {
        Optional<Reason> refusal = batch.permissions().refusal(post, now.atMillis());
        Optional<Account> author = accounts.using(post.session(), now.atMillis());
        yield author.isEmpty()
            ? new Rejected(Reason.SESSION_ENDED)
            : files.post(post, author.get(), refusal, now);
      }
      case SetPicture picture -> by(picture, now, a -> files.setPicture(picture, a, now));
      case SetPush push -> by(push, now, a -> pushes.set(push, now));
      case MoveMarker move -> by(move, now, a -> messages.moveMarker(move, now.index()));
      case MoveMarkers(List<MoveMarker> moves) -> {
        ChatResult result = new Accepted(now.index(), false);
        for (MoveMarker move : moves) {
          if (apply(move, now) instanceof Rejected refused) {
            result = refused;
          }
        }
        yield result;
      }
    };
  }

  private ChatResult apply(ModerationCommand command, Moment now) throws SQLException {
    return switch (command) {
      case By by -> authorized(by, now);
      case FoundPolicy found -> {
        erasures.count(0, now);
        yield policy.found(found, now);
      }
      case RegisterFrom register -> signIns.register(register, now);
      case SignIn signIn -> signIns.signIn(signIn, now);
      case SignInFailed failed -> signIns.signInFailed(failed, now);
      case ResetPassword reset -> signIns.resetPassword(reset, now);
      case PostByHook post -> hooks.post(post, now);
      case ModerationCommand.AddHookFilePart part -> hooks.addPart(part, now);
      case EndHookCall end -> hookCalls.end(end, now);
      case FoundPush found -> pushes.found(found, now);
      case RecordPush sent -> pushes.record(sent, now);
      case CleanUp cleanUp -> cleanUp(cleanUp, now);
      case ModerationCommand.Verify verify -> new Accepted(now.index(), false);
      case ModerationCommand.ReportHashes report -> new Accepted(now.index(), false);
      case ModerationCommand.ChecksumFiles checksums -> files.addChecksums(now);
      case Once once -> batch.once(once, now.index(), change -> apply(change, now));
    };
  }

  private ChatResult apply(By command, Actor actor, Moment now) throws SQLException {
    return switch (command) {
      case ChangePolicy change -> policy.change(actor, change, now);
      case SetRole role -> policy.setRole(actor, role, now);
      case AddPrivateRoom add -> rooms.addPrivate(actor, add, now);
      case ChangeRoom change -> rooms.change(actor, change, now);
      case AddToRoom add -> roomMembers.add(actor, add, now);
      case RemoveFromRoom remove -> roomMembers.remove(actor, remove, now);
      case RestoreRoom restore -> rooms.restore(actor, OptionalLong.empty(), restore.room(), now);
      case RestoreRoomAs restore ->
          rooms.restore(actor, OptionalLong.of(restore.deleted()), restore.room(), now);
      case Restrict restrict -> restrictions.restrict(actor, restrict, now);
      case Lift lift -> restrictions.lift(actor, lift, now);
      case Report report -> reports.report(actor, report, now);
      case CloseReport close -> reports.close(actor, close, now);
      case Invite invite -> signIns.invite(actor, invite, now);
      case RevokeInvitation revoke -> signIns.revoke(actor, revoke, now);
      case SetDisplayName set -> signIns.setDisplayName(actor, set, now);
      case AddBot add -> signIns.addBot(actor, add, now);
      case EndSession end -> signIns.endSession(actor, end, now);
      case AllowReset allow -> signIns.allowReset(actor, allow, now);
      case EraseAccount erase -> erasures.erase(actor, erase, now);
      case EraseGuest erase -> erasures.erase(actor, erase, now);
      case ConfirmTime confirm -> erasures.confirm(actor, confirm, now);
      case AddHook add -> hooks.add(actor, add, now);
      case RenewHook renew -> hooks.renew(actor, renew, now);
      case RemoveHook remove -> hooks.remove(actor, remove, now);
      case Note note -> note(actor, note, now);
      case Recover recover -> posting.recover(actor, recover, now);
      case RecoverRoom lost -> rooms.recover(actor, lost.room(), now);
      case ImportRoom room -> imports.begin(actor, room, now);
      case ImportMessage message -> imports.add(actor, message, now);
      case EndImport end -> imports.end(actor, end, now);
    };
  }

  /** Does the first thing that is due. */
  private ChatResult cleanUp(CleanUp command, Moment now) throws SQLException {
    erasures.count(command.passedMillis(), now);
    if (restrictions.readmitNext(now)
        || hooks.announceNextStopped(HookTables.StopCause.ACCESS, now)
        || hooks.announceNextStopped(HookTables.StopCause.RESTORE, now)
        || signIns.announceNextExposedBot(now)) {
      return new Accepted(now.index(), false);
    }
    roomMembers.handOverAll();
    return erasures.cleanUp(now);
  }

  private interface Rule {
    ChatResult apply(Account sender) throws SQLException;
  }

  /** Runs a rule if the sender's session lasts and the sender has the permission. */
  private ChatResult by(InSession command, Moment now, Rule rule) throws SQLException {
    Optional<Reason> refusal = batch.permissions().refusal(command, now.atMillis());
    Optional<Account> author = accounts.using(command.session(), now.atMillis());
    return author.isEmpty() || refusal.isPresent()
        ? new Rejected(refusal.orElse(Reason.SESSION_ENDED))
        : rule.apply(author.get());
  }

  /**
   * Makes the same checks for a command with an id. Its rule has to run in any case, because a
   * repetition gets the first outcome.
   */
  private Optional<Reason> refusal(InSession command, Moment now) throws SQLException {
    accounts.using(command.session(), now.atMillis());
    return accounts
        .obstacle(command.session(), now.atMillis())
        .or(() -> batch.permissions().refusal(command, now.atMillis()));
  }

  /** Applies a command if the sender's session lasts and the sender has the role for it. */
  private ChatResult authorized(By command, Moment now) throws SQLException {
    Optional<Actor> actor = actor(command.origin(), now);
    if (actor.isEmpty()) {
      return new Rejected(Reason.SESSION_ENDED);
    }
    return actor.get().role().includes(command.lowestRole())
        ? apply(command, actor.get(), now)
        : new Rejected(Reason.NOT_ALLOWED);
  }

  /** An administrator with the admin token has the permissions of an owner. */
  private Optional<Actor> actor(Origin origin, Moment now) throws SQLException {
    if (origin.session().isEmpty()) {
      return Optional.of(new Actor(Optional.empty(), Role.OWNER, origin.address()));
    }
    Optional<Account> account = accounts.using(origin.session().get(), now.atMillis());
    return account.map(
        found -> new Actor(account, batch.moderation().role(found.id()), origin.address()));
  }

  /**
   * Records an action outside of the chat. Only nodes may add such notes, on behalf of
   * administrators.
   */
  private ChatResult note(Actor actor, Note command, Moment now) throws SQLException {
    batch.audit(actor, AuditLog.Act.of(command.action(), command.target()), now);
    return new Accepted(now.index(), false);
  }
}
