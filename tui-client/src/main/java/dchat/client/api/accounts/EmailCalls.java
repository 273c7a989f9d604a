package dchat.client.api.accounts;

import static dchat.client.api.transport.Json.object;

import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import java.util.Optional;

/** Calls about the sender's e-mail address. */
public final class EmailCalls {
  private static final String PATH = "/v1/accounts/me/email";

  /**
   * An account's address.
   *
   * @param status none, unconfirmed, confirmed, stopped or refused
   * @param undelivered whether the last mail to it was given up
   * @param inUse the confirmed address that gets the mails until this one is confirmed
   */
  public record Email(String address, String status, boolean undelivered, Optional<String> inUse) {}

  private EmailCalls() {}

  /** Reads the address. A chat that sends no mail rejects this, unless an address is stored. */
  public static Call<Email> read() {
    return Call.get(PATH, Email.class);
  }

  /** Sets the address, and sends a confirmation unless it is confirmed already. */
  public static Call<Email> set(String address) {
    return Call.of("PUT", PATH, object().put("address", address)).returning(Email.class);
  }

  public static Call<Reply> remove() {
    return Call.of("DELETE", PATH);
  }
}
