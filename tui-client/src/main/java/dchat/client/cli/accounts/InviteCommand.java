package dchat.client.cli.accounts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.BrowserTrust;
import dchat.client.api.Call;
import dchat.client.api.ClusterClient;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.accounts.AccountCalls.Invitation;
import dchat.client.api.accounts.Codes;
import dchat.client.api.common.Reply;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ApiOptions;
import dchat.client.text.AccountText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Creates, lists and revokes invitations. */
@Command(
    name = "invite",
    description = "Print a code and a link that people can use to register.",
    footer = {"", "Example:", "  dchat invite --uses 10 --expires 7d"})
public final class InviteCommand implements Callable<Integer> {
  private static final Duration LOOK = Duration.ofSeconds(2);

  private static final String WARNING =
      "Browsers will show a warning at this link, because they don't know the chat's certificate."
          + " How to avoid that: \"One name for the chat\" in `dchat manual install/certificates`.";

  @Spec private CommandSpec spec;
  @Mixin private ApiOptions api;

  @Option(
      names = "--uses",
      paramLabel = "N",
      defaultValue = "1",
      description = "How many people can use the invitation. Default: ${DEFAULT-VALUE}.")
  private int uses;

  @Option(
      names = "--expires",
      paramLabel = "TIME",
      defaultValue = "7d",
      description = "How long the invitation is valid: 12h, 7d, 1d12h. Default: ${DEFAULT-VALUE}.")
  private String expires;

  @Option(
      names = "--limited-to",
      split = ",",
      paramLabel = "ROOM",
      description = "Create limited accounts, which see only these rooms.")
  private List<String> rooms;

  @ArgGroup private Instead instead = new Instead();

  /** What to do instead of creating an invitation. */
  static final class Instead {
    @Option(names = "--list", description = "List the valid invitations instead, newest first.")
    private boolean list;

    @Option(names = "--revoke-all", description = "Revoke all invitations.")
    private boolean revokesAll;

    @Option(names = "--revoke", paramLabel = "CODE", description = "Revoke this invitation.")
    private Optional<String> revoked = Optional.empty();

    @Option(
        names = "--accept",
        paramLabel = "CODE",
        description = "Join this invitation's rooms with your limited account.")
    private Optional<String> accepted = Optional.empty();
  }

  @Override
  public Integer call() {
    if (instead.list) {
      return api.run(AccountCalls.invitations(), AccountText::invitations);
    }
    if (instead.accepted.isPresent()) {
      String code = Codes.clean(instead.accepted.get());
      return api.run(AccountCalls.acceptInvitation(code), "you are in the invitation's rooms now");
    }
    if (instead.revokesAll) {
      return api.run(AccountCalls.revokeAllInvitations(), "all invitations are revoked");
    }
    if (instead.revoked.isPresent()) {
      String code = Codes.clean(instead.revoked.get());
      return api.run(AccountCalls.revokeInvitation(code), "the invitation is no longer valid");
    }
    Call<Invitation> invite = AccountCalls.invite(uses, expires, Optional.ofNullable(rooms));
    return api.with(
        invite.returning(Reply.class),
        reply -> Answers.print(spec, invite.read(reply), made -> print(reply, made)));
  }

  private int print(Reply reply, Invitation invitation) {
    List<String> lines = new ArrayList<>(AccountText.invitation(invitation));
    invitation.warning().ifPresent(warning -> lines.add("warning: " + warning));
    if (isRefused(invitation.link()) && reply.body() instanceof ObjectNode json) {
      json.put("trusted", false);
      lines.add(WARNING);
    }
    return api.print(reply, lines);
  }

  private static boolean isRefused(String link) {
    return ClusterClient.parseAddress(link)
        .filter(address -> BrowserTrust.refuses(address, LOOK))
        .isPresent();
  }
}
