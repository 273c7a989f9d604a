package dchat.client.cli.accounts;

import dchat.client.api.accounts.LimitCalls;
import dchat.client.cli.common.Agreement;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ExitCode;
import dchat.client.text.AccountText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for limited accounts. */
final class Limits {
  private Limits() {}

  /** {@code dchat account limit}. */
  @Command(
      name = "limit",
      description = {
        "Let a member or a bot see only the rooms it is added to. For owners.",
        "It stays in its private rooms, but no longer owns them. Its bots and webhooks stop."
      },
      footer = {"", "Example:", "  dchat account limit gus --rooms design,launch"})
  static final class Limit implements Callable<Integer> {
    @Mixin private ApiOptions api;
    @Mixin private Agreement agreement;

    @Parameters(paramLabel = "NAME", description = "The name of the account.")
    private String name;

    @Option(
        names = "--rooms",
        required = true,
        split = ",",
        paramLabel = "ROOM",
        description = "All of its public rooms. Use --rooms= for none.")
    private List<String> rooms;

    @Override
    public Integer call() {
      return agreement.afterPreview(
          api,
          name,
          "limit",
          List.of(),
          () ->
              api.run(
                  LimitCalls.limit(name, Optional.of(rooms)),
                  done -> AccountText.limited(name, done)));
    }
  }

  /** {@code dchat account rooms}. */
  @Command(
      name = "rooms",
      description = "List the rooms that a limited account can read. For owners.",
      footer = {"", "Example:", "  dchat account rooms gus"})
  static final class Rooms implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "NAME", description = "The name of the account.")
    private String name;

    @Override
    public Integer call() {
      return api.run(
          LimitCalls.get(name).returning(LimitCalls.Access.class),
          access -> AccountText.access(name, access));
    }
  }

  /** {@code dchat account unlimit}. */
  @Command(
      name = "unlimit",
      description = "Let a limited account see all public rooms. For owners.",
      footer = {"", "Example:", "  dchat account unlimit gus"})
  static final class Unlimit implements Callable<Integer> {
    @Mixin private ApiOptions api;
    @Mixin private Agreement agreement;

    @Parameters(paramLabel = "NAME", description = "The name of the account.")
    private String name;

    @Override
    public Integer call() {
      return agreement.givenIfAsked(List.of(name + " can then read all public rooms"))
          ? api.run(LimitCalls.lift(name), name + " is no longer limited")
          : ExitCode.FAILED;
    }
  }
}
