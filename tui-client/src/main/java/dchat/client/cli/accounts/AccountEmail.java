package dchat.client.cli.accounts;

import dchat.client.api.accounts.EmailCalls;
import dchat.client.cli.common.ApiOptions;
import dchat.client.text.EmailText;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code dchat account email}. */
@Command(
    name = "email",
    description = {
      "Show or set your own e-mail address, if the chat sends mail.",
      "Once you have confirmed it, you get an e-mail when no device can notify you."
    },
    footer = {
      "",
      "Examples:",
      "  dchat account email ann@example.org",
      "  dchat account email --off"
    })
final class AccountEmail implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ApiOptions api;

  @Parameters(
      paramLabel = "ADDRESS",
      arity = "0..1",
      description = "Gets a confirmation link, unless it is confirmed already.")
  private Optional<String> address = Optional.empty();

  @Option(names = "--off", description = "Remove your address.")
  private boolean off;

  @Override
  public Integer call() {
    if (off && address.isPresent()) {
      throw new ParameterException(spec.commandLine(), "give an address or --off, not both");
    }
    if (off) {
      return api.asUser().run(EmailCalls.remove(), EmailText.REMOVED);
    }
    return api.asUser()
        .run(
            address.map(EmailCalls::set).orElseGet(EmailCalls::read),
            email -> EmailText.describe(email, "dchat account email"));
  }
}
