package dchat.client.tui.update;

import dchat.client.api.accounts.EmailCalls;
import dchat.client.api.accounts.EmailCalls.Email;
import dchat.client.text.EmailText;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import java.util.List;

/** {@code /email}. The help lists it only if the chat sends mail. */
final class EmailCommand {
  static final String NAME = "/email";

  private EmailCommand() {}

  static Step run(Model model, String argument) {
    if ("off".equalsIgnoreCase(argument)) {
      return Actions.ask(model, ApiAction.of(EmailCalls.remove(), EmailText.REMOVED));
    }
    if (!argument.matches("|\\S+@\\S+")) {
      return Step.of(model.error("use /email ADDRESS, or /email off"));
    }
    var call = argument.isEmpty() ? EmailCalls.read() : EmailCalls.set(argument);
    return Actions.ask(model, new ApiAction<>(call, EmailCommand::describe));
  }

  /** Finds out whether the chat sends mail, and reports an address that was refused. */
  static Step check(Model model) {
    if (!(model.identity() instanceof Identity.Member)) {
      return Step.of(model);
    }
    return Step.of(
        model,
        Cmd.Query.of(
            model,
            new Request.OwnEmail(),
            (m, outcome) -> Step.of(outcome.answer().map(email -> learn(m, email)).orElse(m))));
  }

  private static Model learn(Model model, Email email) {
    Model known = model.ui(model.ui().role(model.ui().role().withMail()));
    return "refused".equals(email.status()) || email.undelivered()
        ? known.warning(describe(email).getFirst())
        : known;
  }

  private static List<String> describe(Email email) {
    return EmailText.describe(email, NAME);
  }
}
