package dchat.client.cli.accounts;

import dchat.client.api.ClusterClient;
import dchat.client.api.Names;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.accounts.Accounts.SignedIn;
import dchat.client.api.accounts.DeviceCodes;
import dchat.client.api.accounts.TwoFactor;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.cli.common.Agreement;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.NodesOption;
import dchat.client.cli.common.TimeoutOption;
import dchat.client.local.PrivateFile;
import dchat.client.local.SessionFolder;
import dchat.client.text.CodeText;
import dchat.client.text.PipedText;
import dchat.client.text.TwoFactorText;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Signs in and stores the session for all other commands. */
@Command(
    name = "login",
    description = {
      "Sign in on this machine, for all commands except 'dchat chat', which keeps its own name.",
      "The session ends with 'dchat logout', after two weeks without use, and after 90 days, unless"
          + " the nodes have other settings. A bot's session lasts ten years, used or not.",
      "With a name, the password is read from the terminal, or from standard input.",
      "So is the code of two-factor authentication, as the second line, if the account needs one.",
      "Without one, you get a link and a code to approve in any browser, as single sign-on needs."
    },
    footer = {
      "",
      "Examples:",
      "  dchat login",
      "  dchat login ann",
      "  dchat login backup-bot < /etc/dchat/backup-bot.password",
      "  { cat password; oathtool --totp -b @key; } | dchat login ann"
    })
public final class LoginCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private NodesOption nodes;
  @Mixin private TimeoutOption timeout;

  @Parameters(paramLabel = "NAME", arity = "0..1", description = "The registered name.")
  private Optional<String> given = Optional.empty();

  @Option(
      names = "--takeover",
      description = "End the session on another device if only one session is allowed.")
  private boolean takeover;

  @Option(
      names = "--unencrypted",
      description =
          "Allow sending the password over http, where others on the network can read it.")
  private boolean unencrypted;

  private Optional<BufferedReader> piped = Optional.empty();

  @Override
  public Integer call() throws IOException, InterruptedException {
    return given.isPresent() ? withPassword(given.get()) : withCode();
  }

  private int withCode() throws InterruptedException {
    try (ClusterClient client = nodes.connect()) {
      Outcome<Session> outcome =
          new DeviceCodes(client, timeout.value())
              .signIn(
                  code -> CodeText.instructions(code).forEach(line -> Answers.note(spec, line)));
      return Answers.print(spec, outcome, session -> keep(session, client));
    }
  }

  private int withPassword(String name) throws IOException {
    if (!Names.isValid(name)) {
      throw new ParameterException(spec.commandLine(), "'" + name + "' can't be a name");
    }
    String password = password(name);
    try (ClusterClient client = nodes.connect()) {
      if (unencrypted) {
        client.allowUnencryptedPasswords();
      }
      return switch (signIn(client.accounts(timeout.value()), name, password)) {
        case Outcome.Done(SignedIn done) -> {
          showRecoveryCodes(done);
          yield keep(done.session(), client);
        }
        case Outcome.Rejected(String code, String detail)
            when code.equals(Accounts.SIGNED_IN_ELSEWHERE) ->
            Answers.fail(
                spec, name + " is signed in on another device; use --takeover", ExitCode.REJECTED);
        case Outcome.Rejected(String code, String detail) when code.equals(Accounts.UNENCRYPTED) ->
            Answers.fail(
                spec,
                "the password would be sent unencrypted to "
                    + detail
                    + "; use https, or add --unencrypted",
                ExitCode.REJECTED);
        case Outcome.Rejected(String code, String detail)
            when code.equals(TwoFactor.CODE_REQUIRED) ->
            Answers.refused(
                spec, code, "type the code after the password, or pass it as the second line");
        case Outcome.Rejected(String code, String detail) when code.equals(TwoFactor.REQUIRED) ->
            Answers.refused(
                spec, code, TwoFactorText.REQUIRED + "; run this in a terminal to set it up");
        case Outcome.Rejected(String code, String detail) -> Answers.refused(spec, code, detail);
        case Outcome.Failed<?> failed ->
            Answers.fail(spec, "not signed in: " + failed.detail(), ExitCode.NO_LEADER);
      };
    }
  }

  private Outcome<SignedIn> signIn(Accounts accounts, String name, String password)
      throws IOException {
    Outcome<SignedIn> outcome = accounts.signIn(name, password, "", takeover, newKey());
    String prompt = TwoFactorText.CODE_PROMPT;
    // A script would write the secret into its log.
    boolean setsUp = outcome.isRejected(TwoFactor.REQUIRED) && Agreement.canAsk();
    if (setsUp) {
      Outcome<TwoFactor.Setup> setup = accounts.twoFactor().beginRequired(name, password);
      if (setup.answer().isEmpty()) {
        Outcome<SignedIn> refusal = outcome;
        return setup.flatMap(none -> refusal);
      }
      Answers.note(spec, TwoFactorText.REQUIRED);
      TwoFactorText.printed(setup.answer().get()).forEach(spec.commandLine().getErr()::println);
      spec.commandLine().getErr().flush();
      prompt = TwoFactorText.FIRST_CODE_PROMPT;
    } else if (!outcome.isRejected(TwoFactor.CODE_REQUIRED)) {
      return outcome;
    }
    for (Optional<String> code = secret(prompt); code.isPresent(); code = secret(prompt)) {
      outcome = accounts.signIn(name, password, code.get(), takeover, newKey());
      if (!(outcome instanceof Outcome.Failed<?> failed
          && TwoFactor.wantsAnotherCode(failed)
          && Agreement.canAsk())) {
        break;
      }
      Answers.complain(spec, failed.detail());
    }
    if (setsUp && outcome instanceof Outcome.Unknown) {
      Answers.note(spec, "two-factor authentication may be on now, so keep the key in your app");
      Answers.note(spec, TwoFactorText.MISSED_CODES);
    }
    return outcome;
  }

  private void showRecoveryCodes(SignedIn done) {
    TwoFactorText.fewCodes(done.codesLeft()).ifPresent(warning -> Answers.note(spec, warning));
    if (done.newCodes().isPresent()) {
      Answers.note(spec, TwoFactorText.SAVE_CODES);
      done.newCodes().get().recoveryCodes().forEach(code -> Answers.note(spec, code));
    }
  }

  private static String newKey() {
    return UUID.randomUUID().toString();
  }

  /** Stores the session, or ends it if that fails, because nobody could use it. */
  private int keep(Session session, ClusterClient client) {
    try {
      SessionFolder.of(System.getenv(), client::nodes).writeForScripts(session);
    } catch (IOException e) {
      client.accounts(timeout.value()).signOut(session);
      return Answers.fail(
          spec,
          "not signed in, because the session can't be stored: "
              + PrivateFile.describe(e)
              + "; set XDG_STATE_HOME to a folder of yours",
          ExitCode.FAILED);
    }
    client.use(Optional.of(session));
    nodes.discover(client);
    return Answers.succeed(spec, "signed in as " + session.name());
  }

  private String password(String name) throws IOException {
    return secret("password of " + name)
        .orElseThrow(
            () -> new ParameterException(spec.commandLine(), "no password on standard input"));
  }

  /** Reads a line without showing it. Returns empty for an empty one. */
  private Optional<String> secret(String prompt) throws IOException {
    if (Agreement.canAsk()) {
      return Optional.ofNullable(System.console().readPassword("%s: ", prompt))
          .map(String::new)
          .filter(line -> !line.isEmpty());
    }
    if (piped.isEmpty()) {
      piped = Optional.of(new BufferedReader(PipedText.reader(System.in)));
    }
    return Optional.ofNullable(piped.get().readLine()).filter(line -> !line.isEmpty());
  }
}
