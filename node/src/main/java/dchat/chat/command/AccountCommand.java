package dchat.chat.command;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * Commands for accounts, sessions and invitations. They contain hashes, never passwords or tokens.
 */
public sealed interface AccountCommand extends LogCommand {

  /**
   * Creates an account.
   *
   * @param id the request's id; the same id with the same name and password is a repetition
   * @param phc the password's hash in PHC format
   */
  @Stored(name = "register", format = 2, array = true)
  record Register(String id, String name, String phc) implements AccountCommand, ByNode {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public Register {
      if (!ChatSyntax.isId(id) || !ChatSyntax.isName(name)) {
        throw new IllegalArgumentException("id or name isn't valid");
      }
    }
  }

  /**
   * Creates an account.
   *
   * @param invitation the code of an invitation
   * @param displayName as in {@link SetDisplayName}
   */
  @Stored(name = "register", format = 4)
  record RegisterFrom(
      AccountCommand.Register account,
      Optional<String> invitation,
      String address,
      @JsonInclude(NON_EMPTY) Optional<String> displayName)
      implements AccountCommand, ByNode {

    /**
     * @throws IllegalArgumentException if the display name isn't valid
     */
    public RegisterFrom {
      // Earlier versions don't write this field.
      displayName = Optional.ofNullable(displayName).flatMap(given -> given);
      requireDisplayName(displayName);
    }
  }

  /**
   * Sets or removes the name that others see beside the account's own name.
   *
   * @param name empty to remove it
   */
  @Stored(name = "set_display_name", format = 7)
  record SetDisplayName(Origin origin, long account, Optional<String> name)
      implements AccountCommand, ByAnyAccount {
    /**
     * @throws IllegalArgumentException if the name isn't valid
     */
    public SetDisplayName {
      requireDisplayName(name);
    }
  }

  private static void requireDisplayName(Optional<String> name) {
    if (!name.map(ChatSyntax::canBeDisplayName).orElse(true)) {
      throw new IllegalArgumentException("the display name isn't valid");
    }
  }

  /**
   * Creates an account for a program and signs it in. Needs no invitation.
   *
   * @param id the request's id; a repetition replaces the token, because the client may never have
   *     received it
   * @param phc the hash of the same token in PHC format, so that it can be used as a password
   * @param tokenHash SHA-256 of the token in hexadecimal digits
   * @param validMillis how long the session lasts
   */
  @Stored(name = "add_bot", format = 7)
  record AddBot(
      Origin origin, String id, String name, String phc, String tokenHash, long validMillis)
      implements AccountCommand, ByOwner {
    /**
     * @throws IllegalArgumentException if the name isn't valid
     */
    public AddBot {
      if (!ChatSyntax.isName(name)) {
        throw new IllegalArgumentException("name isn't valid");
      }
    }
  }

  /** Replaces all tokens and the password of a bot. The fields are those of {@link AddBot}. */
  @Stored(name = "renew_bot", format = LogCommand.RULES_OF_0_5_0)
  record RenewBot(Origin origin, long account, String phc, String tokenHash, long validMillis)
      implements AccountCommand, ByOwner {}

  /**
   * Deletes an account and its session. Its messages stay.
   *
   * @param passwordIndex identifies the password that was checked
   */
  @Stored(name = "delete_account", format = 2, array = true)
  record DeleteAccount(SessionRef session, long passwordIndex)
      implements AccountCommand, InSession {}

  /**
   * Creates an invitation.
   *
   * @param uses how many people may register with it
   */
  @Stored(name = "invite", format = 4)
  record Invite(Origin origin, String code, int uses, long validMillis)
      implements AccountCommand, ByModerator {}

  /** Creates an invitation for limited accounts, which are added to the rooms with these ids. */
  @Stored(name = "invite_limited", format = LogCommand.RULES_OF_0_7_0)
  record InviteLimited(Origin origin, String code, int uses, long validMillis, List<Long> rooms)
      implements AccountCommand, ByModerator {
    /** Refuses an empty list, and too many rooms. */
    public InviteLimited {
      rooms = List.copyOf(rooms);
      if (rooms.isEmpty() || rooms.size() > PeopleCommand.SetLimited.MAX_ROOMS) {
        throw new IllegalArgumentException("no rooms, or too many");
      }
    }
  }

  /** Adds an existing limited account to the rooms of an {@link InviteLimited}. */
  @Stored(name = "accept_invitation", format = LogCommand.RULES_OF_0_8_0)
  record AcceptInvitation(Origin origin, String code) implements AccountCommand, ByAnyAccount {}

  /** Makes an invitation invalid. */
  @Stored(name = "revoke_invitation", format = 4)
  record RevokeInvitation(Origin origin, String code) implements AccountCommand, ByModerator {}

  /**
   * Starts a session.
   *
   * @param id the request's id; a repetition replaces the session it started before, because the
   *     client may never have received the token
   * @param passwordIndex identifies the password that was checked
   * @param tokenHash SHA-256 of the token in hexadecimal digits
   * @param takeover whether to end another session
   * @param newPhc the same password hashed with the current parameters, if the stored hash uses
   *     different ones
   */
  @Stored(name = "log_in", format = 2, array = true)
  record LogIn(
      String id,
      long account,
      long passwordIndex,
      String tokenHash,
      boolean takeover,
      long idleMillis,
      long totalMillis,
      Optional<String> newPhc)
      implements AccountCommand, ByNode {}

  /**
   * Starts a session on one of an account's devices.
   *
   * @param device a name that the owner recognises, for example {@code terminal on laptop}
   */
  @Stored(name = "sign_in", format = 4)
  record SignIn(AccountCommand.LogIn logIn, String device, String address)
      implements AccountCommand, ByNode {}

  /**
   * Starts a session of the sender's account on another device, which has shown a code.
   *
   * @param tokenHash as in {@link LogIn}; only the other device knows the token
   * @param address the other device's
   * @param takeover whether to end the sender's session, if only one is allowed
   */
  @Stored(name = "approve_device", format = LogCommand.VERIFIED_REPLICAS)
  record ApproveDevice(
      Origin origin, String tokenHash, String device, String address, boolean takeover)
      implements AccountCommand, ByAnyAccount {}

  /** Records a wrong password for an account. */
  @Stored(name = "password_failed", format = 2, array = true)
  record PasswordFailed(long account) implements AccountCommand, ByNode {}

  /** Records a wrong password. */
  @Stored(name = "sign_in_failed", format = 4)
  record SignInFailed(long account, String address) implements AccountCommand, ByNode {}

  /** Records that a session is in use. */
  @Stored(name = "keep_alive", format = 2, array = true)
  record KeepAlive(SessionRef session) implements AccountCommand, InSession {}

  /** Ends the session. */
  @Stored(name = "log_out", format = 2, array = true)
  record LogOut(SessionRef session) implements AccountCommand, InSession {}

  /** Ends another session of the same account. */
  @Stored(name = "end_session", format = 4)
  record EndSession(Origin origin, long session) implements AccountCommand, ByAnyAccount {}

  /** Ends a session of any account. */
  @Stored(name = "end_session_of", format = LogCommand.RULES_OF_0_5_0)
  record EndSessionOf(Origin origin, long account, long session)
      implements AccountCommand, ByOwner {}

  /**
   * Sets a new password, ends all sessions and starts a new one, so that anyone who knew the old
   * password or token is signed out.
   *
   * @param passwordIndex identifies the old password that was checked
   * @param tokenHash as in {@link LogIn}; empty if an earlier version wrote the command, which
   *     keeps the old session
   */
  @Stored(name = "change_password", format = 2, array = true)
  record ChangePassword(
      String id,
      SessionRef session,
      long passwordIndex,
      String phc,
      @Stored(name = "change_password", format = 3) Optional<String> tokenHash)
      implements AccountCommand, InSession {}

  /**
   * Lets the owner of an account choose a new password.
   *
   * @param codeHash SHA-256 of a code that is valid once
   */
  @Stored(name = "allow_reset", format = 4)
  record AllowReset(Origin origin, long account, String codeHash, long validMillis)
      implements AccountCommand, ByModerator {}

  /**
   * Sets a new password with the code of {@link AllowReset}. All sessions end.
   *
   * @param phc the new password's hash in PHC format
   */
  @Stored(name = "reset_password", format = 4)
  record ResetPassword(String id, long account, String codeHash, String phc, String address)
      implements AccountCommand, ByNode {}
}
