package dchat.client.cli.accounts;

import dchat.client.api.admin.PolicyCalls;
import dchat.client.api.admin.PolicyCalls.PolicyPreview;
import dchat.client.cli.common.Agreement;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ExitCode;
import dchat.client.text.ModerationText;
import dchat.client.text.Warnings;
import java.util.List;
import java.util.Map;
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
    return api.run(PolicyCalls.get(), ModerationText::policy);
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
      return PolicyCalls.preview(changes)
          .map(preview -> api.with(preview, this::change))
          .orElseGet(() -> change(PolicyPreview.HARMLESS));
    }

    private int change(PolicyPreview preview) {
      List<String> lost = Warnings.erasures(preview);
      if (!lost.isEmpty() && !agreement.given(String.join(", and ", lost), "yes")) {
        return ExitCode.FAILED;
      }
      if (!Warnings.lockedOut(preview).stream().allMatch(line -> agreement.given(line, "yes"))) {
        return ExitCode.FAILED;
      }
      if (!agreement.givenIfAsked(Warnings.opening(changes))) {
        return ExitCode.FAILED;
      }
      int code = api.run(PolicyCalls.change(changes), ModerationText::policy);
      if (code == ExitCode.OK && !lost.isEmpty()) {
        List<String> undo =
            preview.erasures().stream().map(one -> one.setting() + "=" + one.former()).toList();
        Answers.note(spec, "To undo this within a day: dchat policy set " + String.join(" ", undo));
      }
      return code;
    }
  }
}
