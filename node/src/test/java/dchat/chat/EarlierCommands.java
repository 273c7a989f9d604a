package dchat.chat;

import dchat.chat.command.AccountCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.Once;
import dchat.chat.command.Policy;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.SsoCommand.SsoConfirm;
import dchat.chat.command.SsoCommand.SsoDoubt;
import dchat.chat.command.TwoFactorCommand.SignInWithCode;
import dchat.chat.command.WebhookCommand.PostByHook;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Builds the commands that old logs contain. */
public final class EarlierCommands {
  private EarlierCommands() {}

  /** Returns what an earlier release wrote in place of this command, if anything. */
  public static Optional<LogCommand> before(LogCommand command) {
    return switch (command) {
      case AccountCommand.RegisterFrom(var account, var invitation, var address, var name)
          when name.isPresent() ->
          Optional.of(
              new AccountCommand.RegisterFrom(account, invitation, address, Optional.empty()));
      case AccountCommand.RegisterFrom register -> Optional.of(register.account());
      case AccountCommand.SignIn signIn -> Optional.of(signIn.logIn());
      case SignInWithCode withCode -> Optional.of(withCode.signIn());
      case AccountCommand.SignInFailed failed ->
          Optional.of(new AccountCommand.PasswordFailed(failed.account()));
      case PostByHook post
          when LogCommand.formatOf(post.encoded()) >= LogCommand.VERIFIED_REPLICAS ->
          Optional.of(
              new PostByHook(
                  post.tokenHash(), post.id(), post.user(), post.text(), post.delivery()));
      case Once once -> Optional.of(once.wrapped());
      case MoveMarker move when !move.equals(move.withoutConditions()) ->
          Optional.of(move.withoutConditions());
      case SsoDoubt doubt when doubt.renewed() ->
          Optional.of(
              new SsoConfirm(doubt.account(), doubt.version(), doubt.sealed(), doubt.groups()));
      case FoundPolicy found when found.rules() > 0 -> Optional.of(policyBefore(found));
      case CleanUp(int rules, long millis) when rules > 0 ->
          Optional.of(
              new CleanUp(rulesBefore(rules), rules > LogCommand.VERIFIED_REPLICAS ? millis : 0));
      default -> Optional.empty();
    };
  }

  private static FoundPolicy policyBefore(FoundPolicy found) {
    Map<String, String> values = new LinkedHashMap<>(found.values());
    if (found.rules() <= LogCommand.RULES_OF_0_8_0) {
      values.keySet().removeIf(key -> key.startsWith("limited."));
    }
    return new FoundPolicy(Policy.knownTo0120(values), rulesBefore(found.rules()));
  }

  private static int rulesBefore(int rules) {
    return rules >= LogCommand.VERIFIED_REPLICAS ? rules - 1 : 0;
  }
}
