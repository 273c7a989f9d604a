package dchat.http.api;

import dchat.chat.ChatView;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AsMember;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.FileCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MailCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.Sent;
import dchat.chat.command.TwoFactorCommand;
import dchat.chat.conversation.Room;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.service.Refusal;
import dchat.service.SingleSignOn;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Turns rejections of the state machine and refusals of the services into problems. */
public final class Rejections {
  private Rejections() {}

  /**
   * Says that there is no such room, and suggests one whose name differs only in capitals.
   *
   * @param reader the account that must be able to see that room; empty for a guest
   */
  public static Problem unknownRoom(String name, ChatView chat, OptionalLong reader) {
    return misspelledRoom(name, chat, reader).orElseGet(() -> of(Reason.UNKNOWN_ROOM, name));
  }

  /** The same, but empty if there is no room to suggest. */
  static Optional<Problem> misspelledRoom(String name, ChatView chat, OptionalLong reader) {
    return chat.rooms().values().stream()
        .filter(room -> room.isVisibleTo(reader))
        .map(Room::name)
        .filter(other -> other.equalsIgnoreCase(name) && !other.equals(name))
        .min(Comparator.naturalOrder())
        .map(other -> "There is no room %s. Did you mean %s?".formatted(name, other))
        .map(detail -> Problem.ofField(ProblemType.UNKNOWN_ROOM, "room", detail));
  }

  /**
   * @param about the name, room or message concerned
   */
  public static Problem of(Reason reason, String about) {
    return switch (reason) {
      case UNKNOWN_ROOM ->
          Problem.ofField(ProblemType.UNKNOWN_ROOM, "room", "There is no room " + about + ".");
      case ROOM_EXISTS ->
          Problem.ofField(
              ProblemType.ROOM_EXISTS, "room", "The room " + about + " already exists.");
      case ROOM_ARCHIVED ->
          Problem.ofField(
              ProblemType.ROOM_ARCHIVED,
              "room",
              "This room is archived, so it can only be read. Its owner or a moderator can"
                  + " unarchive it.");
      case CONVERSATION_CHANGED ->
          Problem.ofField(
              ProblemType.CONVERSATION_CHANGED,
              "conversationId",
              "This name no longer leads to the conversation that you mean, so nothing was"
                  + " stored.");
      case ROOM_PROTECTED ->
          Problem.ofField(
              ProblemType.ROOM_PROTECTED, "room", "The room " + about + " can't be deleted.");
      case ID_REUSED ->
          Problem.ofField(
              ProblemType.ID_REUSED, "id", "This id was already used for a different command.");
      case NAME_REGISTERED ->
          unauthorized(
                  ProblemType.NAME_REGISTERED,
                  "The name " + about + " is registered. Sign in to use it.")
              .about("user");
      case NAME_TAKEN ->
          Problem.ofField(
              ProblemType.NAME_TAKEN,
              "name",
              "The name " + about + " is taken, or looks like one that is.");
      case BAD_CREDENTIALS -> unauthorized(ProblemType.BAD_CREDENTIALS, "Wrong name or password.");
      case PASSWORDS_OFF ->
          Problem.of(
              ProblemType.PASSWORDS_OFF,
              "Passwords are turned off for your account. Use single sign-on in a browser."
                  + " In a terminal, run 'dchat login' without a name.");
      case CODE_REQUIRED ->
          unauthorized(
                  ProblemType.CODE_REQUIRED,
                  "Enter the code from your authenticator app, or a recovery code.")
              .about("code");
      case WRONG_CODE ->
          unauthorized(
                  ProblemType.WRONG_CODE,
                  "Wrong code, or it has been used already. If it is from your app, check that the"
                      + " clock of your phone is right.")
              .about("code");
      case CODE_USED ->
          unauthorized(ProblemType.CODE_USED, "This code was already used. Wait for the next one.")
              .about("code");
      case TOO_MANY_CONFIRMATIONS ->
          Problem.of(
              ProblemType.TOO_MANY_ATTEMPTS,
              "You have asked for too many confirmations. Try again tomorrow.");
      case CONFIRMATIONS_STOPPED ->
          Problem.of(
                  ProblemType.INVALID_ADDRESS,
                  "Somebody at this address has stopped your confirmations for up to 30 days. Check"
                      + " its spelling.")
              .about("address");
      case TOO_MANY_CODES -> Problem.of(ProblemType.TOO_MANY_ATTEMPTS, "Too many wrong codes.");
      case TWO_FACTOR_REQUIRED ->
          Problem.of(
              ProblemType.TWO_FACTOR_REQUIRED,
              "Your account must have two-factor authentication here. If it has none yet, sign in"
                  + " with a browser or with 'dchat login' to set it up.");
      case TWO_FACTOR_OFF ->
          Problem.of(ProblemType.TWO_FACTOR_OFF, "Two-factor authentication is off.");
      case NO_SECRET_OFFERED ->
          Problem.of(
              ProblemType.TWO_FACTOR_OFF,
              "No two-factor setup is in progress. Start it again with your password.");
      case UNKNOWN_CODE ->
          Problem.of(
              ProblemType.UNKNOWN_CODE,
              "No device is waiting with this code. Check it for typos. A code works once, and"
                  + " for ten minutes.");
      case ALREADY_LOGGED_IN ->
          Problem.of(
              ProblemType.ALREADY_LOGGED_IN,
              "Another device is signed in. Set takeover to end its session.");
      case SESSION_ENDED ->
          unauthorized(ProblemType.SESSION_ENDED, "This session has ended. Sign in again.");
      case UNKNOWN_ACCOUNT ->
          Problem.ofField(
              ProblemType.UNKNOWN_ACCOUNT, "user", "There is no account " + about + ".");
      case UNKNOWN_MESSAGE ->
          Problem.ofField(
              ProblemType.UNKNOWN_MESSAGE,
              "id",
              "That message isn't here. It may have been deleted.");
      case UNKNOWN_THREAD ->
          Problem.ofField(
              ProblemType.UNKNOWN_THREAD,
              "thread",
              "The thread's first message isn't in this conversation, was deleted, or is from a"
                  + " time when the room was private.");
      case UNKNOWN_FILE ->
          Problem.of(
              ProblemType.UNKNOWN_FILE,
              "There is no such file, or not all of it has arrived. Send it again.");
      case UNKNOWN_HOOK ->
          Problem.of(
              ProblemType.UNKNOWN_HOOK,
              "There is no webhook with this name or address. It may have been removed or"
                  + " stopped, or have a new address.");
      case UNKNOWN_GROUP ->
          Problem.ofField(ProblemType.UNKNOWN_GROUP, "name", "There is no group " + about + ".");
      case UNKNOWN_PAGE ->
          Problem.ofField(
              ProblemType.UNKNOWN_PAGE,
              "pages",
              "This page is over, or it is in a room that you can't read.");
      case GROUP_LIMIT ->
          Problem.of(
              ProblemType.GROUP_LIMIT,
              "There can be at most %d groups, with %d members each."
                  .formatted(PeopleCommand.MAX_GROUPS, PeopleCommand.MAX_GROUP_MEMBERS));
      case GROUP_IN_USE ->
          Problem.of(ProblemType.GROUP_IN_USE, "Pages depend on this group. " + about);
      case NOT_PAGING ->
          Problem.ofField(
              ProblemType.UNKNOWN_GROUP,
              "pages",
              "There is no paging group %s. Create the group and turn paging on first: dchat group paging %<s"
                  .formatted(about));
      case TOKEN_TAKEN ->
          Problem.ofField(
              ProblemType.WRONG_FIELD_TYPE,
              "token",
              "This token is already in use. Choose a new one for each bot and webhook.");
      case NOT_YOURS ->
          Problem.ofField(ProblemType.NOT_YOURS, "id", "You can only change your own messages.");
      case SAVED_LIMIT ->
          Problem.of(
              ProblemType.SAVED_LIMIT,
              "You have saved %d messages, which is the limit. Remove some first."
                  .formatted(AttentionCommand.Save.MAX_SAVED));
      case TIME_PASSED ->
          Problem.ofField(
              ProblemType.WRONG_FIELD_TYPE, "remindAt", "The time must not be in the past.");
      case TOO_MANY_REPORTS ->
          Problem.of(
              ProblemType.NOT_ALLOWED,
              "This report wasn't sent, because you have reported this message several times."
                  + " The moderators have your earlier reports.");
      case TOO_MANY_REACTIONS ->
          Problem.ofField(
              ProblemType.TOO_MANY_REACTIONS,
              "emoji",
              "This message has too many different reactions. Choose one of the existing emoji.");
      case NOT_ALLOWED ->
          Problem.of(ProblemType.NOT_ALLOWED, "Only moderators and the room's owner may do this.");
      case SIGN_IN_REQUIRED -> signInRequired();
      case BANNED, MUTED -> restricted(reason, "A moderator has " + reason.code() + " you.");
      case DEACTIVATED -> Problem.of(ProblemType.DEACTIVATED, Refusal.ACCOUNT_IS_DEACTIVATED);
      case ACCOUNT_DEACTIVATED ->
          Problem.of(
              ProblemType.ACCOUNT_DEACTIVATED,
              "This person's account is deactivated. An owner can reactivate it.");
      case LIMITED_ACCOUNT ->
          Problem.of(
              ProblemType.LIMITED_ACCOUNT,
              "A limited account can only take part in its own conversations. It can't manage rooms"
                  + " or people, or be a moderator or an owner.");
      case POSTING_RESTRICTED ->
          Problem.ofField(
              ProblemType.POSTING_RESTRICTED,
              "room",
              "Only some people may post in this room. You can react, and reply in threads.");
      case SLOW_MODE ->
          Problem.of(
              ProblemType.SLOW_MODE, "This room is in slow mode. Wait before you post again.");
      case ROOM_LIMIT ->
          Problem.of(
              ProblemType.ROOM_LIMIT,
              "There are too many rooms. Delete one that is no longer needed.");
      case NAME_RESERVED ->
          Problem.ofField(ProblemType.RESERVED_NAME, "name", "The name " + about + " is reserved.");
      case REGISTRATION_CLOSED ->
          Problem.of(ProblemType.REGISTRATION_CLOSED, "Registration is closed.");
      case INVITATION_INVALID ->
          Problem.of(
              ProblemType.INVITATION_INVALID,
              "You need a valid invitation to register. If you have one, it is used up, expired or"
                  + " revoked. Ask a moderator for a new one.");
      case SSO_NOT_ADMITTED ->
          Problem.of(
              ProblemType.SSO_NOT_ADMITTED,
              "No account here is linked to you. If you have one, sign in with its password and"
                  + " link it. Otherwise ask an owner for an invitation.");
      case SSO_LINK_FIRST ->
          Problem.of(
              ProblemType.SSO_LINK_FIRST,
              "An account with your name exists. If it is yours, sign in with its password and link"
                  + " it.");
      case SSO_LINKED ->
          Problem.of(
              ProblemType.SSO_LINKED,
              "This account, or your account at the provider, is linked to another one. Ask an"
                  + " owner to remove that link.");
      case SSO_REFUSED -> Problem.of(ProblemType.SSO_REFUSED, SingleSignOn.REFUSED);
      case LAST_OWNER ->
          Problem.of(
              ProblemType.LAST_OWNER,
              "This is the last owner. Make another account an owner first.");
      case MALFORMED ->
          Problem.of(ProblemType.INTERNAL, "The cluster couldn't read or store the command.");
    };
  }

  /** Returns the problem for a command that the sender's role doesn't allow. */
  public static Problem notAllowed(LogCommand command) {
    return Problem.of(
        ProblemType.NOT_ALLOWED,
        switch (command) {
          case AccountCommand.ApproveDevice approve ->
              "A bot signs in with its token, not with a code.";
          case PagingCommand.TakePages take ->
              "A bot can't take a page, and a limited account only if it is on call.";
          case AccountCommand.AcceptInvitation accept ->
              "You already have a full account. To join a private room, ask one of its members.";
          case AccountCommand.RenewBot renew ->
              "Only owners may do this, and only for a bot that isn't banned.";
          case PeopleCommand.SetDeactivated _, TwoFactorCommand.RemoveSecondFactor _ ->
              "Only owners may do this, and not to their own account.";
          case MailCommand.SetAddress set -> "A bot has no e-mail address.";
          case TwoFactorCommand.OfferSecret offer -> "A bot has a token, and no second factor.";
          case AccountCommand.AllowReset reset ->
              "Only moderators may do this, and only for accounts with a lower role.";
          case Sent.By by when by.lowestRole() != Role.MEMBER -> onlyFor(by.lowestRole());
          case AccountCommand.SetDisplayName set when set.name().isPresent() ->
              "Only owners may change somebody else's display name.";
          case AccountCommand.SetDisplayName remove ->
              "Only moderators may remove somebody else's display name.";
          case PeopleCommand.SetStatus clear -> "Only moderators may clear somebody else's status.";
          case FileCommand.SetPicture picture ->
              "Only moderators may remove somebody else's picture.";
          case RoomCommand.RestoreRoom _, RoomCommand.RestoreRoomAs _ ->
              "Only moderators and the room's former owner may do this.";
          case RoomCommand.ChangeRoom room when room.hidden().isPresent() ->
              "Only the room's owner and owners of the chat may decide who sees it.";
          case RoomCommand.ChangeRoom room when room.retention().isPresent() ->
              "Only owners of the chat may keep other people's messages for a shorter time.";
          case RoomCommand.AddPrivateRoom add when add.sender().isEmpty() ->
              "The admin token can create only public rooms. Sign in to create a private one.";
          case RoomCommand.AddPrivateRoom _,
              ChatCommand.RoomAdd _,
              AsMember(_, ChatCommand.RoomAdd _) ->
              "Only moderators may create rooms.";
          case ModerationCommand.Restrict restrict when restrict.room().isEmpty() ->
              "This needs a moderator or owner whose role is higher than that person's.";
          case ModerationCommand.Restrict restrict ->
              "Only moderators and the room's owner may do this, and only to people with a lower"
                  + " role.";
          default -> "Only moderators and the room's owner may do this.";
        });
  }

  /** Says that something needs this role. */
  public static String onlyFor(Role role) {
    return "Only " + role.code() + "s may do this.";
  }

  /** Returns the problem for a message that came too soon after the last one in a slow room. */
  static Problem slowMode(Duration left) {
    return waiting(
        ProblemType.SLOW_MODE, "This room is in slow mode. You can post again in %s.", left);
  }

  /** Returns the problem for a code that came too soon after several wrong ones. */
  public static Problem tooManyCodes(Duration left) {
    return waiting(
        ProblemType.TOO_MANY_ATTEMPTS,
        "Too many wrong codes. Try again in %s, or enter a recovery code.",
        left);
  }

  private static Problem waiting(ProblemType type, String detail, Duration left) {
    long seconds = Math.ceilDiv(left.toMillis(), 1_000);
    String wait =
        seconds < 120
            ? seconds + (seconds == 1 ? " second" : " seconds")
            : Math.round(seconds / 60.0) + " minutes";
    return Problem.of(type, detail.formatted(wait)).with("Retry-After", Long.toString(seconds));
  }

  /** Turns a refusal into a problem. Its text is already written for people. */
  public static Problem of(Refusal refusal) {
    String detail = refusal.getMessage();
    Problem general =
        switch (refusal.reason()) {
          case SIGN_IN_REQUIRED -> signInRequired();
          case BANNED -> Problem.of(ProblemType.BANNED, detail);
          case SESSION_ENDED ->
              unauthorized(ProblemType.SESSION_ENDED, detail).withMember("reason", "signed-out");
          case SESSION_REVOKED ->
              unauthorized(ProblemType.SESSION_ENDED, detail).withMember("reason", "revoked");
          case SESSION_SUPERSEDED -> unauthorized(ProblemType.SESSION_SUPERSEDED, detail);
          case BAD_CREDENTIALS -> unauthorized(ProblemType.BAD_CREDENTIALS, detail);
          case TOO_MANY_COMMANDS -> Problem.of(ProblemType.TOO_MANY_COMMANDS, detail);
          case TOO_MANY_ATTEMPTS -> Problem.of(ProblemType.TOO_MANY_ATTEMPTS, detail);
          case PASSWORD_LENGTH -> Problem.of(ProblemType.PASSWORD_LENGTH, detail);
          case COMMON_PASSWORD -> Problem.of(ProblemType.COMMON_PASSWORD, detail);
          case FORBIDDEN_CHARACTER -> Problem.of(ProblemType.FORBIDDEN_CHARACTER, detail);
          case TOO_LONG -> Problem.of(ProblemType.TEXT_TOO_LONG, detail);
          case TOO_LARGE -> Problem.of(ProblemType.BODY_TOO_LARGE, detail);
          case OVERLOADED -> Problem.of(ProblemType.OVERLOADED, detail);
          case NO_QUORUM -> Problem.of(ProblemType.NO_QUORUM, detail);
          case BEHIND -> Problem.of(ProblemType.BEHIND, detail);
          // Clients already treat this status as a write that may be stored.
          case NOT_APPLIED -> Problem.of(ProblemType.OUTCOME_UNKNOWN, detail);
        };
    Problem problem = refusal.field().map(general::about).orElse(general);
    return refusal
        .retryAfter()
        .map(
            wait -> problem.with("Retry-After", Long.toString(Math.ceilDiv(wait.toMillis(), 1000))))
        .orElse(problem);
  }

  private static Problem signInRequired() {
    return unauthorized(ProblemType.SIGN_IN_REQUIRED, "Sign in first.");
  }

  static Problem restricted(Reason reason, String detail) {
    return Problem.of(reason == Reason.BANNED ? ProblemType.BANNED : ProblemType.MUTED, detail);
  }

  static Problem unauthorized(ProblemType type, String detail) {
    boolean ended = type == ProblemType.SESSION_ENDED || type == ProblemType.SESSION_SUPERSEDED;
    // RFC 6750, section 3.1: so that libraries know that they have to sign in again.
    return Problem.of(type, detail)
        .with("WWW-Authenticate", ended ? "Bearer error=\"invalid_token\"" : "Bearer");
  }

  public static HttpResponse overloaded(String reason) {
    return Problem.of(ProblemType.OVERLOADED, reason).with("Retry-After", "1").response();
  }

  public static Problem upgradeUnderWay(String reason) {
    return Problem.of(
            ProblemType.UPGRADE_UNDER_WAY,
            "The cluster is being upgraded (%s). Try again when all nodes run the new version."
                .formatted(reason))
        .with("Retry-After", "30");
  }

  public static HttpResponse outcomeUnknown(String reason) {
    return Problem.of(ProblemType.OUTCOME_UNKNOWN, reason).response();
  }
}
