package dchat.client.api.accounts;

import static dchat.client.api.transport.Json.object;
import static dchat.client.api.transport.Request.encoded;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import dchat.client.api.moderation.ModerationCalls;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Calls about accounts, devices and invitations. {@link Accounts} has those with a password. */
public final class AccountCalls {
  /** The name that stands for the sender's own account. */
  public static final String ME = "me";

  /**
   * @param lastUsed empty if the account has no session
   * @param bot {@code active} or {@code stopped}; empty for a person
   * @param session only for the sender's own account
   */
  public record Account(
      String name,
      String displayName,
      String role,
      boolean online,
      boolean idle,
      boolean deactivated,
      Optional<Instant> lastUsed,
      List<ModerationCalls.Active> restrictions,
      boolean twoFactor,
      boolean limited,
      Optional<String> bot,
      Optional<Expiry> session) {}

  /** When a session ends even though it is used, and from when clients warn of that. */
  public record Expiry(Instant expiresAt, Instant warnAt) {}

  /**
   * @param accounts empty if the sender may only see names
   * @param next present if there is another page
   */
  public record AccountList(
      List<String> names, Optional<List<Account>> accounts, Optional<String> next) {}

  public record ResetCode(String code, Instant expiresAt) {}

  /** What erasing an account would erase, and what would stay. */
  public record ErasurePreview(long messages, long directMessages, List<String> stays) {}

  public record Bot(String token) {}

  public record Device(
      String id, String device, String address, Instant lastUsed, boolean current, boolean push) {}

  /** A device whose session has lapsed. */
  public record PagesOnly(String id, String device, Instant sessionEndedAt) {}

  public record Devices(List<Device> sessions, List<PagesOnly> pagesOnly) {}

  public record Invitation(
      String code,
      String link,
      String by,
      int uses,
      Instant expiresAt,
      boolean limited,
      List<String> rooms,
      Optional<String> warning) {}

  public record Invitations(List<Invitation> invitations) {}

  private AccountCalls() {}

  static String path(String name) {
    return "/v1/accounts/" + encoded(name);
  }

  /**
   * Lists accounts.
   *
   * @param search the first letters of their names, or of a word of their display names. Only
   *     moderators may leave it empty
   * @param role only accounts with this role, for moderators; empty for all
   */
  public static Call<AccountList> list(String search, String role, int limit) {
    String filter =
        (search.isEmpty() ? "" : "&search=" + encoded(search))
            + (role.isEmpty() ? "" : "&role=" + encoded(role));
    return Call.get("/v1/accounts?limit=" + limit + filter, AccountList.class);
  }

  public static Call<Account> me() {
    return Call.get(path(ME), Account.class);
  }

  /** Sets or removes the name that others see. */
  public static Call<Reply> setDisplayName(String account, Optional<String> name) {
    String path = path(account) + "/display-name";
    return name.map(shown -> Call.of("PUT", path, object().put("displayName", shown)))
        .orElseGet(() -> Call.of("DELETE", path));
  }

  public static Call<Reply> setRole(String name, String role) {
    return Call.of("PUT", path(name) + "/role", object().put("role", role));
  }

  /** Allows someone who has lost their password to choose a new one. */
  public static Call<ResetCode> resetPassword(String name) {
    return Call.of("POST", path(name) + "/reset", object()).returning(ResetCode.class);
  }

  /** Reads all data about a person. The answer may be long, so use {@code Downloads.json}. */
  public static Call<Reply> export(String name) {
    return Call.of("GET", path(name) + "/export");
  }

  /** Deletes another person's account. The messages stay. */
  public static Call<Reply> delete(String name) {
    return Call.of("DELETE", path(name) + "?messages=keep");
  }

  public static Call<Reply> reactivate(String name) {
    return Call.of("DELETE", path(name) + "/deactivation");
  }

  public static Call<ErasurePreview> previewErasure(String name) {
    return Call.get(path(name) + "/erasure", ErasurePreview.class);
  }

  /** Erases an account with its messages, or the messages of a guest such as {@code ~gus}. */
  public static Call<Reply> erase(String name) {
    return Call.of("DELETE", path(name) + "?messages=erase");
  }

  /** Creates a bot. The token must be random, and the same if the call is repeated. */
  public static Call<Bot> addBot(String name, String token) {
    ObjectNode body = object().put("name", name).put("token", token);
    return Call.of("POST", "/v1/bots", body).returning(Bot.class);
  }

  public static Call<Devices> devices() {
    return Call.get("/v1/sessions", Devices.class);
  }

  public static Call<Reply> signOutDevice(String id) {
    return Call.of("DELETE", "/v1/sessions/" + encoded(id));
  }

  public static Call<Invitation> invite(int uses, String expires) {
    return invite(uses, expires, Optional.empty());
  }

  /** Creates an invitation. With rooms, its accounts are limited to them. */
  public static Call<Invitation> invite(int uses, String expires, Optional<List<String>> rooms) {
    ObjectNode body = object().put("uses", uses).put("expires", expires);
    rooms.ifPresent(names -> LimitCalls.putRooms(body.put("limited", true), names));
    return Call.of("POST", "/v1/invitations", body).returning(Invitation.class);
  }

  public static Call<Invitations> invitations() {
    return Call.get("/v1/invitations", Invitations.class).reading(Call.Pages.ALL);
  }

  public static Call<Reply> revokeInvitation(String code) {
    return Call.of("DELETE", "/v1/invitations/" + encoded(code));
  }

  /** Adds the sender, a limited account, to the rooms of an invitation. */
  public static Call<Reply> acceptInvitation(String code) {
    return Call.of("POST", "/v1/invitations/" + encoded(code) + "/acceptance");
  }

  public static Call<Reply> revokeAllInvitations() {
    return Call.of("DELETE", "/v1/invitations");
  }
}
