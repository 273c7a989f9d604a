package dchat.client.cli.accounts;

import dchat.client.api.Call;
import dchat.client.api.admin.HookCalls;
import dchat.client.api.admin.HookCalls.Credential;
import dchat.client.api.admin.HookCalls.Hook;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.cli.common.ApiOptions;
import dchat.client.text.Formats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Webhooks: other programs post messages, or answer them. */
@Command(
    name = "hook",
    description = {
      "Let other programs post: Alertmanager, Grafana, GitLab, or anything that can post to Slack.",
      "Uses your session, or the admin token."
    },
    footer = {
      "",
      "Examples:",
      "  dchat hook add alerts --room ops",
      "  dchat hook add deploy --room ops --to https://ci.example.org/deploy --on '!deploy'"
    },
    subcommands = {
      HookCommand.Add.class,
      HookCommand.All.class,
      HookCommand.Change.class,
      HookCommand.Renew.class,
      HookCommand.Remove.class
    })
public final class HookCommand implements Runnable {
  private static final String URL_NOTE =
      "Enter this address where a program asks for a Slack webhook. It is a secret and isn't"
          + " shown again. Programs on other machines need the name of a node that they can"
          + " reach.";
  private static final String SECRET_NOTE =
      "With this secret, the program can check that a request comes from the chat. It isn't"
          + " shown again.";

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "add a command: add, list, set, renew or remove");
  }

  private static int print(
      CommandSpec spec, ApiOptions api, Outcome<Reply> outcome, List<String> notes) {
    return api.show(
        outcome,
        Credential.class,
        made -> List.of(made.url().orElse(made.secret())),
        made -> {
          Secrets.explain(spec, made.url().isPresent() ? URL_NOTE : SECRET_NOTE);
          return api.remark(notes);
        });
  }

  /** {@code dchat hook add}. */
  @Command(
      name = "add",
      description = {
        "Print an address at which programs can post in one room.",
        "With --to and --on: send messages of the room to a program, post its answers, and print"
            + " the secret that signs the requests."
      },
      footer = {
        "",
        "Examples:",
        "  dchat hook add alerts --room ops --pages oncall",
        "  dchat hook add nightly-backup --room ops --pages oncall --expect 25h",
        "  dchat hook add deploy --room ops --to https://ci.example.org/deploy --on '!deploy'"
      })
  static final class Add implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "NAME", description = "The author of the messages.")
    private String name;

    @Option(
        names = "--room",
        required = true,
        paramLabel = "ROOM",
        description = "The room in which they appear.")
    private String room;

    @Option(
        names = "--to",
        paramLabel = "URL",
        description =
            "A program that gets messages of the room. dchat.http.hooks.allowed-targets has to"
                + " contain it.")
    private Optional<String> target;

    @Option(
        names = "--on",
        paramLabel = "WORD",
        description = "Send the messages that begin with this word, such as '!deploy'.")
    private Optional<String> word;

    @Mixin private AlarmOptions alarms;
    @Mixin private IfMissing ifMissing;

    @Override
    public Integer call() {
      if (target.isPresent() != word.isPresent()) {
        throw new ParameterException(
            spec.commandLine(), "--to URL and --on WORD must be used together");
      }
      if (target.isPresent() && alarms.isGiven()) {
        throw new ParameterException(spec.commandLine(), "--to takes neither --pages nor --expect");
      }
      String where = room.replaceFirst("^#", "");
      Call<Credential> add =
          target.isPresent()
              ? HookCalls.addOutgoing(name, where, target.get(), word.get(), Secrets.next())
              : HookCalls.addIncoming(name, where, alarms.read(), Secrets.next());
      return ifMissing.create(
          api,
          name,
          add,
          outcome -> print(spec, api, outcome, alarms.describe(name)),
          new ExistingHook(api, name, where, target, word, alarms)::update);
    }
  }

  /** {@code dchat hook list}. */
  @Command(
      name = "list",
      description = "List the webhooks, their rooms and settings, and when they were used.",
      footer = {"", "Example:", "  dchat hook list"})
  static final class All implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Override
    public Integer call() {
      return api.run(HookCalls.list(), all -> lines(all.hooks()));
    }

    private static List<String> lines(List<Hook> hooks) {
      return Formats.join(
          Formats.list(hooks, All::line, "there are no webhooks; 'dchat hook add' creates one"),
          hooks.stream()
              .filter(Hook::stopped)
              .map(hook -> ExistingHook.STOPPED.formatted(hook.name()))
              .toList());
    }

    private static String line(Hook hook) {
      return hook.name()
          + hook.room().map(room -> "  in #" + room).orElse("  its room is deleted")
          + hook.to().map(url -> ", sends \"" + hook.word() + "\" to " + url).orElse("")
          + (hook.limited() ? ", also for limited accounts" : "")
          + hook.pages().map(group -> ", pages @" + group).orElse("")
          + hook.expect().map(seconds -> expecting(hook, seconds)).orElse("")
          + (", by " + hook.by())
          + hook.lastUsed()
              .map(at -> ", last used " + Formats.time(at))
              .orElse(hook.lastHeard().isPresent() ? "" : ", never used");
    }

    private static String expecting(Hook hook, long seconds) {
      return (hook.silent() ? ", SILENT" : "")
          + (", expects a request every " + Formats.length(Duration.ofSeconds(seconds)))
          + hook.lastHeard()
              .map(at -> ", last heard " + Formats.time(at))
              .orElse(", not heard yet");
    }
  }

  /** {@code dchat hook set}. */
  @Command(
      name = "set",
      description = "Change the settings of a webhook. Those that you leave out stay.",
      footer = {
        "",
        "Examples:",
        "  dchat hook set alerts --pages oncall",
        "  dchat hook set nightly-backup --no-expect",
        "  dchat hook set helpdesk --limited allow"
      })
  static final class Change implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "NAME", description = "The name of the webhook.")
    private String name;

    @Mixin private AlarmOptions alarms;

    @Option(names = "--no-pages", description = "Page only the groups that a message mentions.")
    private boolean noPages;

    @Option(names = "--no-expect", description = "Stop expecting requests.")
    private boolean noExpect;

    @Option(
        names = "--limited",
        paramLabel = "allow|deny",
        description =
            "Whether limited accounts can call an outgoing webhook. A new one denies them.")
    private Optional<String> limited = Optional.empty();

    @Override
    public Integer call() {
      HookCalls.Alarms set = alarms.read();
      if (limited.isPresent() == (alarms.isGiven() || noPages || noExpect)
          || noPages && set.pages().isPresent()
          || noExpect && set.expect().isPresent()) {
        throw new ParameterException(
            spec.commandLine(),
            "give --pages or --no-pages, and/or --expect or --no-expect; for an outgoing webhook,"
                + " only --limited");
      }
      if (limited.isPresent()) {
        return allowLimited(limited.get());
      }
      List<String> lines = new ArrayList<>(alarms.describe(name));
      if (noPages) {
        lines.add(name + " pages only the groups that its messages mention");
      }
      if (noExpect) {
        lines.add(name + " no longer expects requests");
      }
      return api.run(HookCalls.change(name, set, noPages, noExpect), reply -> lines);
    }

    private int allowLimited(String choice) {
      boolean allowed = choice.equals("allow");
      if (!allowed && !choice.equals("deny")) {
        throw new ParameterException(spec.commandLine(), "--limited must be allow or deny");
      }
      return api.run(
          HookCalls.allowLimited(name, allowed),
          "limited accounts " + (allowed ? "can" : "can't") + " call " + name);
    }
  }

  /** {@code dchat hook renew}. */
  @Command(
      name = "renew",
      description =
          "Print a new address or secret for a webhook. The old one stops working at once.",
      footer = {"", "Example:", "  dchat hook renew alerts"})
  static final class Renew implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "NAME", description = "The name of the webhook.")
    private String name;

    @Override
    public Integer call() {
      Call<Reply> renew = HookCalls.renew(name, Secrets.next()).returning(Reply.class);
      return print(spec, api, api.send(renew), List.of());
    }
  }

  /** {@code dchat hook remove}. */
  @Command(
      name = "remove",
      description = "Remove a webhook. Its messages stay.",
      footer = {"", "Example:", "  dchat hook remove alerts"})
  static final class Remove implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "NAME", description = "The name of the webhook.")
    private String name;

    @Override
    public Integer call() {
      return api.run(HookCalls.remove(name), "the webhook " + name + " is removed");
    }
  }
}
