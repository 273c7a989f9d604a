package dchat.client.cli.cluster;

import dchat.client.api.admin.MailCalls;
import dchat.client.api.admin.MailCalls.MailTest;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Commands for the chat's mail server. */
@Command(
    name = "mail",
    description = "Check that the chat can send e-mail.",
    footer = {"", "Examples:", "  dchat mail test ann@example.org"},
    subcommands = MailCommand.SendTest.class)
public final class MailCommand {

  @Command(
      name = "test",
      description =
          "Send a test mail, and print the mail server's answer (owners). Waits up to a minute.",
      footer = {
        "",
        "Examples:",
        "  dchat mail test ann@example.org",
        "  dchat mail test ann@example.org --node https://chat2.example.org"
      })
  static final class SendTest implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "ADDRESS", description = "The recipient.")
    private String address;

    @Override
    public Integer call() {
      return api.waiting(Duration.ofMinutes(1))
          .run(
              MailCalls.test(address),
              test -> List.of(line(test)),
              test -> test.isAccepted() ? ExitCode.OK : ExitCode.FAILED);
    }

    private static String line(MailTest test) {
      String verb = test.isAccepted() ? " sent the mail: " : " couldn't send the mail: ";
      return test.node()
          + test.answer()
              .map(answer -> verb + answer)
              .orElse(" has no mail server. See 'dchat manual admin/mail'.");
    }
  }
}
