package dchat.chat.legacy;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.Permissions;
import dchat.chat.account.Account;
import dchat.chat.account.AccountRules;
import dchat.chat.account.Accounts;
import dchat.chat.account.InvitationRules;
import dchat.chat.account.Session;
import dchat.chat.account.SignInRules;
import dchat.chat.command.AccountCommand.LogIn;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.DeletedRoomTables.Deleted;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.RoomMemberRules;
import dchat.chat.conversation.RoomRules;
import dchat.chat.conversation.RoomVisibility;
import dchat.chat.event.PersonalEvent;
import dchat.chat.message.MessageTables.Message;
import dchat.chat.moderation.Moderation;
import dchat.chat.moderation.PolicyRules;
import dchat.chat.moderation.ReportRules;
import dchat.chat.moderation.RestrictionRules;
import dchat.chat.retention.ErasureRules;
import dchat.chat.retention.Retention;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/** The rules of 0.2.0 and earlier, for formats up to 5, where they differ from those of 0.3.0. */
public final class Rules020 extends Rules030 {
  private static final long DAY_MILLIS = 24L * 60 * 60_000;

  @Override
  protected boolean correctsTime() {
    return false;
  }

  @Override
  protected Optional<SessionRef> author(Actor actor) {
    return Optional.empty();
  }

  /** Any free name is allowed. */
  @Override
  protected Permissions permissions(
      Accounts.Draft accounts, Supplier<Map<String, Room>> rooms, Moderation moderation) {
    return new Permissions(accounts, rooms, moderation) {
      @Override
      protected Optional<Reason> confusion(String name) {
        return Optional.empty();
      }

      @Override
      protected boolean isPartOfPaths(String name) {
        return false;
      }
    };
  }

  /** A shorter period applies at once. */
  @Override
  protected Retention retention(Statements sql) {
    return new Retention(sql) {
      @Override
      protected void change(String subject, OptionalInt before, OptionalInt after, Moment now) {}
    };
  }

  /**
   * Writers lose a room that becomes private. It never gets a new owner, and forgets its last
   * member.
   */
  @Override
  protected RoomMemberRules roomMembers(CommandBatch batch) {
    return new RoomMemberRules(batch) {
      @Override
      protected List<Long> participants(Room room) {
        return List.of();
      }

      @Override
      protected boolean keepsLastMember(Room room) {
        return false;
      }

      @Override
      protected void handOver(Room room, Set<Long> stoppedBots, Moment now) {}

      @Override
      protected void forgetMemberships(long account) throws SQLException {
        batch.tables().memberships().removeFromRooms(account);
      }
    };
  }

  /** A private room stays private, and only moderators restore rooms. */
  @Override
  protected RoomVisibility visibility(CommandBatch batch) {
    return new RoomVisibility(batch) {
      @Override
      protected Optional<Room> revealable(Actor actor, Optional<Room> found) {
        return Optional.empty();
      }

      @Override
      protected void forgetFormerMembers(Room room) {}

      @Override
      protected boolean wasPublic(Deleted room) {
        return false;
      }

      @Override
      protected boolean restoresAsOwner(Actor actor, Deleted room) {
        return false;
      }
    };
  }

  /** Moderators may change everything about a room, and earlier topics are kept. */
  @Override
  protected RoomRules rooms(
      CommandBatch batch, RoomMemberRules members, RoomVisibility visibility) {
    return new RoomRules(batch, members, visibility) {
      @Override
      protected void forgetTopics(Room room, Moment now) {}

      @Override
      protected boolean mayChange(
          Actor actor, Room room, ChangeRoom command, boolean changesReaders) {
        return batch.permissions().moderates(actor, room);
      }

      @Override
      protected Room audienceOfHiding(Room before, Room after) {
        return after;
      }

      @Override
      protected boolean hasSecrets(Room room) {
        return false;
      }

      @Override
      protected boolean erasesOthersMessages(Actor actor, Room before, Room after) {
        return false;
      }
    };
  }

  /**
   * Similar names, late copies of a sign-in and the codes that somebody has made aren't looked at.
   */
  @Override
  protected AccountRules accounts(CommandBatch batch, RoomMemberRules members) {
    return new AccountRules(batch, members) {
      @Override
      protected void takeRoomsOfGuest(Account registered) {}

      @Override
      protected Optional<Account> lookalike(String name) {
        return Optional.empty();
      }

      @Override
      protected boolean isLateCopy(LogIn in, Account account, long atMillis) {
        return false;
      }

      @Override
      protected void rememberRequest(LogIn in, Moment now) {}

      @Override
      protected boolean isSameDevice(Optional<Session.Device> one, Optional<Session.Device> other) {
        return false;
      }

      @Override
      protected boolean isFirstUse(Session session) {
        return false;
      }

      @Override
      public void revokeReset(long account) {}

      @Override
      public void revokePreparedAccess(Account maker, Moment now) {}
    };
  }

  /** Invitations can be created while registration is closed. */
  @Override
  protected InvitationRules invitations(CommandBatch batch) {
    return new InvitationRules(batch) {
      @Override
      protected boolean refusesInvitations() {
        return false;
      }
    };
  }

  /** A deleted account can't return, and the audit log doesn't say who has invited somebody. */
  @Override
  protected SignInRules signIns(CommandBatch batch, AccountRules accounts) {
    return new SignInRules(batch, accounts) {
      @Override
      protected String inviter(String invitation, Moment now) {
        return "";
      }

      @Override
      protected Optional<Account> restorable(long id, Moment now) {
        return Optional.empty();
      }

      @Override
      protected Session.End endByReset() {
        return Session.End.LOGGED_OUT;
      }
    };
  }

  /** Nobody returns to a private room after a ban. */
  @Override
  protected RestrictionRules restrictions(
      CommandBatch batch, SignInRules signIns, RoomMemberRules members) {
    return new RestrictionRules(batch, signIns, members) {
      @Override
      protected void recordStart(Restrict command, Moment now) {}

      @Override
      protected boolean readmit(Actor actor, Restriction ended, Moment now) {
        return false;
      }
    };
  }

  /** A report has no copy of its message, and its author can close it. */
  @Override
  protected ReportRules reports(CommandBatch batch) {
    return new ReportRules(batch) {
      @Override
      protected void keep(String report, Message message) {}

      @Override
      protected boolean isHiddenFrom(Actor actor, long author) {
        return false;
      }

      @Override
      protected boolean moderatorsMayClose(Optional<Room> room) {
        return room.isEmpty();
      }
    };
  }

  /** A clean-up erases only deleted rooms and the old messages of one room. */
  @Override
  protected ErasureRules erasures(CommandBatch batch, AccountRules accounts, PolicyRules policy) {
    var erasure = new Erasure020(batch.tables().sql());
    return new ErasureRules(batch, accounts, policy, erasure.tables()) {
      @Override
      public void count(long passedMillis, Moment now) {}

      @Override
      protected boolean canReturn(EraseAccount command) {
        return false;
      }

      @Override
      protected boolean isFormer(EraseAccount command) {
        return false;
      }

      @Override
      protected void forgetName(String room) {}

      @Override
      protected boolean eraseWhatIsDue(Moment now) throws SQLException {
        return eraseRoom(now, now.atMillis()) || eraseOldMessages(batch, erasure, now);
      }
    };
  }

  private static boolean eraseOldMessages(CommandBatch batch, Erasure020 erasure, Moment now)
      throws SQLException {
    for (Room room : batch.roomsByAge()) {
      OptionalInt days = batch.retention().days(room, batch.policy());
      OptionalLong last =
          days.isPresent()
              ? erasure.eraseBefore(room, now.atMillis() - days.getAsInt() * DAY_MILLIS)
              : OptionalLong.empty();
      if (last.isPresent()) {
        batch.tell(new PersonalEvent.HistoryChanged(now.index(), last.getAsLong()));
        return true;
      }
    }
    return false;
  }
}
