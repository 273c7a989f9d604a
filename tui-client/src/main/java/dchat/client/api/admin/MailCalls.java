package dchat.client.api.admin;

import static dchat.client.api.transport.Json.object;

import dchat.client.api.Call;
import java.util.Optional;

/** Calls about the chat's mail server. */
public final class MailCalls {
  /**
   * The result of a test mail.
   *
   * @param answer from the mail server, or why there is none; empty if the node has no mail server
   */
  public record MailTest(String outcome, String node, Optional<String> answer) {
    public boolean isAccepted() {
      return outcome.equals("accepted");
    }
  }

  private MailCalls() {}

  public static Call<MailTest> test(String address) {
    return Call.of("POST", "/v1/mail/test", object().put("address", address))
        .returning(MailTest.class)
        .once();
  }
}
