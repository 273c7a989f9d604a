package dchat.http;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.account.OneTimeCodes;
import dchat.chat.command.TwoFactorCommand.Secret;

/** Plays the authenticator app, and makes answers about it the same in each run. */
public final class TotpExamples {
  private TotpExamples() {}

  /** Returns the code for the secret in an answer. */
  public static String code(JsonNode answer, long atMillis) {
    var secret = new Secret(answer.path("secret").asText());
    return OneTimeCodes.at(secret, atMillis / OneTimeCodes.STEP_MILLIS);
  }

  static String stable(String json) {
    return json.replaceAll(
            "(\"secret\":\"|secret=)[A-Z2-7]{32}", "$1" + "JBSWY3DPEHPK3PXP".repeat(2))
        .replaceAll("(\"qr\":)\\[[^]]*]", "$1[\"11111110...\",\"10000010...\"]")
        .replaceAll("(\"recoveryCodes\":)\\[[^]]*]", "$1[\"k7mq-2xwp-9dfh-tn4c\",\"...\"]");
  }
}
