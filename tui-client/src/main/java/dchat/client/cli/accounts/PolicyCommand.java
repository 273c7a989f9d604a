package dchat.client.cli.accounts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dchat.client.api.Outcome;
import dchat.client.cli.common.Agreement;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ExitCode;
import dchat.client.text.Loss;
import dchat.client.tui.model.PeopleRequest;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows and changes the chat's policy. */
@Command(
    name = "policy",
    description = "Show the chat's policy: guests, registration, rooms, retention.",
    footer = {
      "",
      "Examples:",
      "  dchat policy",
      "  dchat policy set guests=deny registration=invite"
    },
    subcommands = PolicyCommand.Change.class)
public final class PolicyCommand implements Callable<Integer> {
  @Mixin private ApiOptions api;

  @Override
  public Integer call() {
    return api.run(PeopleRequest.policy());
  }

  /** {@code dchat policy set}. */
  @Command(
      name = "set",
      description = "Change the policy, and print all of it.",
      footer = {
        "",
        "Keeping messages or deleted rooms for a shorter time erases older ones a day later.",
        "",
        "Examples:",
        "  dchat policy set guests=deny registration=invite",
        "  dchat policy set retention=90d --yes"
      })
  static final class Change implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;
    @Mixin private Agreement agreement;

    @Parameters(
        arity = "1..*",
        paramLabel = "KEY=VALUE",
        description = "A setting and its new value, as 'dchat policy' prints them.")
    private Map<String, String> changes;

    @Override
    public Integer call() {
      CommandLine policy = spec.commandLine().getParent();
      if (!policy.getParseResult().matchedOptions().isEmpty()) {
        // Don't ignore --node there, because then the policy of another cluster would change.
        throw new ParameterException(spec.commandLine(), "options must come after 'set'");
      }
      JsonNode preview = MissingNode.getInstance();
      Optional<PeopleRequest> question = PeopleRequest.previewPolicy(changes);
      if (question.isPresent()) {
        Outcome asked = api.send(question.get());
        if (!(asked instanceof Outcome.Done(JsonNode body, boolean replayed))) {
          return api.print(asked, answer -> List.of());
        }
        preview = body;
      }
      List<String> lost = Loss.MESSAGES.in(preview, ZoneId.systemDefault());
      if (!lost.isEmpty() && !agreement.given(String.join(", and ", lost), "yes")) {
        return ExitCode.FAILED;
      }
      PeopleRequest change = PeopleRequest.changePolicy(changes);
      if (!agreement.givenIfAsked(change.exposes())) {
        return ExitCode.FAILED;
      }
      int code = api.run(change);
      if (code == ExitCode.OK && !lost.isEmpty()) {
        Answers.note(spec, "To undo this within a day: dchat policy set " + Loss.undo(preview));
      }
      return code;
    }
  }
}
