package dchat.client.cli.accounts;

import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.accounts.OffboardingCalls;
import dchat.client.api.cluster.ClusterChange;
import dchat.client.api.common.Reply;
import dchat.client.cli.common.Agreement;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ExitCode;
import dchat.client.text.AccountText;
import dchat.client.text.HoldingsText;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands for somebody who has left, or has come back. */
final class Deactivation {
  private Deactivation() {}

  /** {@code dchat account deactivate}. */
  @Command(
      name = "deactivate",
      description = {
        "End the access of someone who has left. For owners.",
        "Stops their bots and webhooks, and lists them. Their messages, role and rooms stay.",
        "'dchat account reactivate' lets them in again."
      },
      footer = {"", "Example:", "  dchat account deactivate ann"})
  static final class Deactivate implements Callable<Integer> {
    @Mixin private ApiOptions api;
    @Mixin private Agreement agreement;

    @Parameters(paramLabel = "NAME", description = "The name of the account.")
    private String name;

    @Override
    public Integer call() {
      return agreement.afterPreview(
          api,
          name,
          "deactivate",
          List.of(AccountText.deactivating(name)),
          () ->
              api.run(
                  OffboardingCalls.deactivate(name), done -> HoldingsText.deactivated(name, done)));
    }
  }

  /** {@code dchat account reactivate}. */
  @Command(
      name = "reactivate",
      description = "Let a deactivated account sign in again. For owners.",
      footer = {"", "Example:", "  dchat account reactivate ann"})
  static final class Reactivate implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "NAME", description = "The name of the account.")
    private String name;

    @Override
    public Integer call() {
      return api.run(AccountCalls.reactivate(name), AccountText.reactivated(name));
    }
  }

  /** {@code dchat account holdings}. */
  @Command(
      name = "holdings",
      description = {
        "List someone's sessions, bots, webhooks, invitations and reset codes. For owners.",
        "Shows the command that revokes each, or takes it over."
      },
      footer = {"", "Example:", "  dchat account holdings ann"})
  static final class Holdings implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(
        paramLabel = "NAME",
        description = "The name of the account, also of a deleted one.")
    private String name;

    @Override
    public Integer call() {
      return api.run(OffboardingCalls.holdings(name), held -> HoldingsText.list(name, held));
    }
  }

  /** {@code dchat account sign-out}. */
  @Command(
      name = "sign-out",
      description = {"Sign out one of someone's devices. For owners."},
      footer = {"", "Example:", "  dchat account sign-out ann 1042"})
  static final class SignOut implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the account.")
    private String name;

    @Parameters(index = "1", paramLabel = "ID", description = "As in 'dchat account holdings'.")
    private String session;

    @Override
    public Integer call() {
      return api.run(
          OffboardingCalls.signOut(name, session), name + " is signed out on that device");
    }
  }

  /** {@code dchat account renew}. */
  @Command(
      name = "renew",
      description = {
        "Take a bot over, and print its new token. For owners.",
        "Its earlier tokens are revoked, and a stopped bot works again."
      },
      footer = {"", "Example:", "  dchat account renew backup-bot > backup-bot.token"})
  static final class Renew implements Callable<Integer> {
    @Mixin private ApiOptions api;
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = "The name of the bot.")
    private String name;

    @Override
    public Integer call() {
      return api.run(
          OffboardingCalls.renewBot(name, Secrets.next()),
          bot -> List.of(bot.token()),
          bot -> Secrets.explain(spec, "Give this token to the program: it isn't shown again."));
    }
  }

  /** {@code dchat account recover}. */
  @Command(
      name = "recover",
      description = {
        "Get an owner back in. Needs the admin token.",
        "Reactivates the account, lifts its bans, makes it an owner and prints a reset code.",
        "The new password works even if single sign-on refuses the person."
      },
      footer = {"", "Example:", "  dchat account recover ann"})
  static final class Recover implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "NAME", description = "The name of the account.")
    private String name;

    @Option(
        names = "--remove-second-factor",
        description =
            "Also turn two-factor authentication off, if the app and the recovery codes are lost.")
    private boolean removeSecondFactor;

    @Override
    public Integer call() {
      return Answers.print(
          spec, api.send(ClusterChange.recover(name, removeSecondFactor)), this::print);
    }

    private int print(Reply reply) {
      return Answers.print(
          spec,
          reply.as(AccountCalls.ResetCode.class),
          code -> {
            api.print(reply, AccountText.resetCode(code));
            Answers.note(spec, name + " is now an owner");
            return ExitCode.OK;
          });
    }
  }
}
