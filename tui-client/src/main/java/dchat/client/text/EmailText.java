package dchat.client.text;

import dchat.client.api.accounts.EmailCalls.Email;
import java.util.List;
import java.util.stream.Stream;

/** Describes the reader's e-mail address. */
public final class EmailText {
  public static final String REMOVED = "you get no e-mails";

  private EmailText() {}

  /**
   * Returns the status and the next step.
   *
   * @param command how the reader sets an address in this client
   */
  public static List<String> describe(Email email, String command) {
    String template =
        switch (email.status()) {
          case "confirmed" ->
              "e-mail notifications go to %1$s"
                  + (email.undelivered() ? ", but the last one couldn't be delivered" : "");
          case "unconfirmed" ->
              (email.undelivered()
                      ? "the confirmation to %1$s couldn't be delivered;"
                      : "to confirm %1$s, open the link in the e-mail that DChat sends there;")
                  + " %2$s %1$s sends it again";
          case "stopped" -> "e-mails to %1$s were stopped; %2$s ADDRESS sends a new confirmation";
          case "refused" ->
              "the mail server refused %1$s, so it gets no e-mails; %2$s ADDRESS changes it";
          default -> REMOVED + "; %2$s ADDRESS turns them on";
        };
    return Stream.concat(
            Stream.of(template.formatted(email.address(), command)),
            email
                .inUse()
                .map(
                    old ->
                        "e-mail notifications still go to %2$s; %1$s %2$s keeps it"
                            .formatted(command, old))
                .stream())
        .toList();
  }
}
