package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AccountCommand;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.EndSession;
import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.AccountCommand.RevokeInvitation;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.CloseReport;
import dchat.chat.command.ModerationCommand.Lift;
import dchat.chat.command.ModerationCommand.Note;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Origin;
import dchat.chat.command.Restriction;
import dchat.chat.command.Restriction.Subject;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.RemoveFromRoom;
import dchat.chat.command.RoomCommand.RestoreRoom;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies every kind of command as every kind of user. The state machine alone decides. */
class PermissionsTest {
  /**
   * Rita owns the room, Olga the chat, and Mona is a moderator. "out" has signed out, and the
   * session of "late" has expired.
   */
  private static final List<String> PEOPLE =
      List.of("guest", "member", "rita", "mona", "olga", "muted", "banned", "out", "late");

  /** "." means accepted, "-" that guests can't send it, "gone" that the session has ended. */
  private static final String EXPECTED =
      """
      post                 .            .           .           .           .   muted       gone gone gone
      post-in-private      unknown-room unknown-room .          unknown-room unknown-room unknown-room gone gone gone
      create-room          .            .           .           .           .   muted       gone gone gone
      delete-room          not-allowed  not-allowed .           .           .   muted       gone gone gone
      delete-general       room-protected room-protected room-protected room-protected room-protected muted gone gone gone
      topic                -            not-allowed .           .           .   muted       gone gone gone
      topic-general        -            not-allowed not-allowed .           .   muted       gone gone gone
      direct               -            .           .           .           .   muted       gone gone gone
      delete-message       -            not-yours   .           .           .   not-yours   gone gone gone
      delete-in-general    -            not-yours   not-yours   .           .   not-yours   gone gone gone
      read-marker          -            .           .           .           .   .           gone gone gone
      private              -            not-allowed .           not-allowed .   not-allowed gone gone gone
      slow-mode            -            not-allowed .           .           .   not-allowed gone gone gone
      invite-to-private    -            unknown-room .          unknown-room unknown-room unknown-room gone gone gone
      remove-from-private  -            unknown-room .          unknown-room unknown-room unknown-room gone gone gone
      restore-room         -            not-allowed .           .           .   not-allowed gone gone gone
      mute                 -            not-allowed not-allowed .           .   not-allowed gone gone gone
      mute-in-room         -            not-allowed .           .           .   not-allowed gone gone gone
      ban                  -            not-allowed not-allowed .           .   not-allowed gone gone gone
      ban-address          -            not-allowed not-allowed .           .   not-allowed gone gone gone
      ban-moderator        -            not-allowed not-allowed not-allowed .   not-allowed gone gone gone
      lift                 -            not-allowed not-allowed .           .   not-allowed gone gone gone
      report               -            .           .           .           .   .           gone gone gone
      close-report         -            not-allowed .           .           .   not-allowed gone gone gone
      invitation           -            not-allowed not-allowed .           .   not-allowed gone gone gone
      revoke-invitation    -            not-allowed not-allowed .           .   not-allowed gone gone gone
      reset-password       -            not-allowed not-allowed .           .   not-allowed gone gone gone
      reset-moderator      -            not-allowed not-allowed not-allowed .   not-allowed gone gone gone
      role                 -            not-allowed not-allowed not-allowed .   not-allowed gone gone gone
      policy               -            not-allowed not-allowed not-allowed .   not-allowed gone gone gone
      erase-account        -            not-allowed not-allowed not-allowed .   not-allowed gone gone gone
      end-own-session      -            .           .           .           .   .           gone gone gone
      note                 -            not-allowed not-allowed not-allowed .   not-allowed gone gone gone
      """;

  @TempDir Path folder;
  private People people;

  @Test
  void the_state_machine_decides_by_role_room_and_restriction() {
    try (var node = new ChatFixture(folder)) {
      people = new People(node);
      people.join("olga");
      for (String name : List.of("member", "rita", "mona", "muted", "banned", "out", "other")) {
        people.join(name);
      }
      people.accepted(new SetRole(people.by("olga"), people.account("mona"), Role.MODERATOR));
      people.accepted(restrict("m", Restriction.Kind.MUTE, "muted", Optional.empty()));
      people.accepted(restrict("b", Restriction.Kind.BAN, "banned", Optional.empty()));
      people.accepted(new AccountCommand.LogOut(people.session("out")));
      String actual = "";
      for (String line : EXPECTED.lines().toList()) {
        String[] cells = line.split(" +");
        StringBuilder row = new StringBuilder(cells[0]);
        for (int i = 0; i < PEOPLE.size(); i++) {
          row.append(' ').append(answer(cells[0], PEOPLE.get(i)));
        }
        actual += row + "\n";
      }
      assertThat(actual).isEqualTo(EXPECTED.replaceAll(" +", " "));
    }
  }

  private Restrict restrict(String id, Restriction.Kind kind, String name, Optional<String> room) {
    return restrict(People.ADMINISTRATOR, id, kind, name, room);
  }

  private Restrict restrict(
      Origin origin, String id, Restriction.Kind kind, String name, Optional<String> room) {
    var subject = Subject.account(people.account(name), name);
    return new Restrict(origin, id, kind, subject, room, "spam", 0);
  }

  private String answer(String what, String who) {
    boolean guest = who.equals("guest");
    if (who.equals("late") && people.session("late") == null) {
      people.join("late");
    }
    String room = "room" + people.id();
    people.accepted(people.create("rita", room));
    String message = people.id();
    LogCommand posted = people.as("other", new ChatCommand.Chat(message, "other", "hi", room));
    people.accepted(posted);
    Origin origin = guest ? People.ADMINISTRATOR : people.by(who);
    LogCommand command =
        switch (what) {
          case "post" -> people.post(who, "general", "hi");
          case "post-in-private" -> {
            people.accepted(people.makePrivate("rita", room));
            yield people.post(who, room, "hi");
          }
          case "create-room" -> people.create(who, "new" + room);
          case "delete-room" -> people.delete(who, room);
          case "delete-general" -> people.delete(who, "general");
          default -> guest ? null : forMembers(what, who, room, message, origin);
        };
    if (command == null) {
      return "-";
    }
    long before = people.now;
    if (who.equals("late")) {
      people.now += 2_000_000;
    }
    String answer = people.answer(command);
    // The other sessions must not expire.
    people.now = before + 1;
    return answer.equals("ok") ? "." : answer.equals("session-ended") ? "gone" : answer;
  }

  private LogCommand forMembers(
      String what, String who, String room, String message, Origin origin) {
    var session = people.session(who);
    return switch (what) {
      case "topic" -> new RoomCommand.SetTopic(people.id(), session, room, "news");
      case "topic-general" -> new RoomCommand.SetTopic(people.id(), session, "general", "news");
      case "direct" ->
          new MessageCommand.SendDirect(people.id(), session, people.account("other"), "hi");
      case "delete-message" -> new MessageCommand.DeleteMessage(session, room, message);
      case "delete-in-general" -> {
        String inGeneral = people.id();
        people.accepted(
            people.as("other", new ChatCommand.Chat(inGeneral, "other", "hi", "general")));
        yield new MessageCommand.DeleteMessage(session, "general", inGeneral);
      }
      case "read-marker" ->
          new MessageCommand.MoveMarker(session, new Conversation.InRoom("general"), 1);
      case "private" -> change(origin, room, Optional.of(true), OptionalInt.empty());
      case "slow-mode" -> change(origin, room, Optional.empty(), OptionalInt.of(10));
      case "invite-to-private" -> {
        people.accepted(people.makePrivate("rita", room));
        yield new AddToRoom(origin, room, people.account("other"));
      }
      case "remove-from-private" -> {
        people.accepted(people.makePrivate("rita", room));
        people.accepted(new AddToRoom(people.by("rita"), room, people.account("other")));
        yield new RemoveFromRoom(origin, room, people.account("other"));
      }
      case "restore-room" -> {
        people.accepted(people.delete("rita", room));
        yield new RestoreRoom(origin, room);
      }
      case "mute" ->
          restrict(origin, people.id(), Restriction.Kind.MUTE, target(), Optional.empty());
      case "mute-in-room" ->
          restrict(origin, people.id(), Restriction.Kind.MUTE, target(), Optional.of(room));
      case "ban" -> restrict(origin, people.id(), Restriction.Kind.BAN, target(), Optional.empty());
      case "ban-address" ->
          new Restrict(
              origin,
              people.id(),
              Restriction.Kind.BAN,
              Subject.address("10.9.0.0/16"),
              Optional.empty(),
              "",
              0);
      case "ban-moderator" -> {
        String name = target();
        people.accepted(new SetRole(People.ADMINISTRATOR, people.account(name), Role.MODERATOR));
        yield restrict(origin, people.id(), Restriction.Kind.BAN, name, Optional.empty());
      }
      case "lift" -> {
        String id = people.id();
        people.accepted(restrict(id, Restriction.Kind.MUTE, target(), Optional.empty()));
        yield new Lift(origin, id);
      }
      case "report" -> new Report(origin, people.id(), room, message, "spam");
      case "close-report" -> {
        String id = people.id();
        people.accepted(new Report(people.by("other"), id, room, message, "spam"));
        yield new CloseReport(origin, id);
      }
      case "invitation" -> new Invite(origin, people.id(), 10, 1_000);
      case "revoke-invitation" -> new RevokeInvitation(origin, people.id());
      case "reset-password" -> new AllowReset(origin, people.account("other"), "hash", 1_000);
      case "reset-moderator" -> new AllowReset(origin, people.account("mona"), "hash", 1_000);
      case "role" -> new SetRole(origin, people.account(target()), Role.MODERATOR);
      case "policy" -> new ChangePolicy(origin, Map.of("rooms.max", "5000"));
      case "erase-account" -> new EraseAccount(origin, people.account(target()), true);
      case "end-own-session" -> new EndSession(origin, 1);
      case "note" -> new Note(origin, "backup", "node0");
      default -> throw new IllegalArgumentException(what);
    };
  }

  private static ChangeRoom change(
      Origin origin, String room, Optional<Boolean> hidden, OptionalInt slowMode) {
    return new ChangeRoom(origin, room, hidden, slowMode, Optional.empty(), Optional.empty());
  }

  /** Registers a new member as the target of a command. */
  private String target() {
    String name = "target" + people.id();
    people.join(name);
    return name;
  }
}
