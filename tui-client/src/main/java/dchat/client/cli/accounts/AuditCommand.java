package dchat.client.cli.accounts;

import dchat.client.api.moderation.ModerationCalls;
import dchat.client.cli.common.ApiOptions;
import dchat.client.text.AuditText;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the audit log. */
@Command(
    name = "audit",
    description = "Show who did what, when and why, newest first.",
    footer = {"", "Example:", "  dchat audit --limit 10"})
public final class AuditCommand implements Callable<Integer> {
  @Mixin private ApiOptions api;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "50",
      description = "How many entries, up to 1000. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Override
  public Integer call() {
    return api.run(ModerationCalls.audit(limit), AuditText::of);
  }
}
