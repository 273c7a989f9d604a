package dchat.client.cli.accounts;

import dchat.client.api.accounts.GroupCalls;
import dchat.client.api.accounts.GroupCalls.Group;
import dchat.client.cli.common.ApiOptions;
import dchat.client.local.Shell;
import dchat.client.text.Formats;
import dchat.client.text.GroupText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Groups: names that mention several people. */
@Command(
    name = "group",
    description = {
      "Manage groups such as @oncall. Mentioning a group notifies its members.",
      "Uses your session, or the admin token. Only moderators may change groups."
    },
    footer = {"", "Examples:", "  dchat group set oncall ann bob", "  dchat group list"},
    subcommands = {
      GroupCommand.All.class,
      GroupCommand.Replace.class,
      GroupCommand.Add.class,
      GroupCommand.Remove.class,
      GroupCommand.Page.class,
      GroupCommand.Delete.class
    })
public final class GroupCommand implements Runnable {
  private static final String GROUP = "The name of the group.";
  private static final String NAMES = "Names of accounts.";

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "add a command: list, set, add, remove, paging or delete");
  }

  private static String bare(String name) {
    return name.replaceFirst("^@", "");
  }

  private static String mention(String group) {
    return "@" + bare(group).toLowerCase(Locale.ROOT);
  }

  /** People also paste lists such as "@ann, @bob", or the lines of a file. */
  private static List<String> accounts(CommandSpec spec, List<String> arguments) {
    List<String> names =
        arguments.stream()
            .flatMap(argument -> Stream.of(argument.split("[,\\s]+")))
            .filter(name -> !name.isEmpty())
            .map(GroupCommand::bare)
            .toList();
    if (names.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "name at least one account");
    }
    return names;
  }

  private static String line(Group group) {
    return mention(group.name())
        + ": "
        + (group.members().isEmpty() ? "no members" : String.join(", ", group.members()));
  }

  /** {@code dchat group list}. */
  @Command(
      name = "list",
      description = {
        "List the groups with their members.",
        "Standard error shows which groups page and, to moderators, who has no device that gets"
            + " push notifications (of other groups only on a terminal). With -o json, these are"
            + " the fields paging and withoutPush."
      },
      footer = {"", "Example:", "  dchat group list"})
  static final class All implements Callable<Integer> {
    private static final String NONE = "there are no groups; 'dchat group set' creates one";

    @Mixin private ApiOptions api;

    @Override
    public Integer call() {
      return api.run(
          GroupCalls.list(),
          all -> Formats.list(all.groups(), GroupCommand::line, NONE),
          all -> api.remark(notes(all.groups())));
    }

    /** Cron mails standard error, so a group that no page calls has notes only on a terminal. */
    private static List<String> notes(List<Group> groups) {
      List<String> second =
          groups.stream()
              .flatMap(one -> one.paging().flatMap(GroupCalls.Paging::then).stream())
              .toList();
      return groups.stream()
          .filter(
              one -> one.paging().isPresent() || second.contains(one.name()) || Shell.isTerminal(2))
          .flatMap(one -> GroupText.notes(one).stream())
          .toList();
    }
  }

  /** {@code dchat group set}. */
  @Command(
      name = "set",
      description = "Create a group, or replace its members.",
      footer = {"", "Example:", "  dchat group set oncall ann bob"})
  static final class Replace implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(index = "0", paramLabel = "GROUP", description = GROUP)
    private String group;

    @Parameters(index = "1..*", paramLabel = "NAME", description = NAMES)
    private List<String> names = List.of();

    /** Otherwise a script with an empty variable would leave nobody on call. */
    @Option(names = "--empty", description = "Leave the group without members.")
    private boolean empty;

    @Override
    public Integer call() {
      if (empty && !names.isEmpty()) {
        throw new ParameterException(spec.commandLine(), "give names or --empty, not both");
      }
      List<String> members = empty ? List.of() : accounts(spec, names);
      return api.run(GroupCalls.set(bare(group), members), line(new Group(group, members)));
    }
  }

  /** {@code dchat group add}. */
  @Command(
      name = "add",
      description = "Add members to a group.",
      footer = {"", "Example:", "  dchat group add oncall carl"})
  static final class Add implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(index = "0", paramLabel = "GROUP", description = GROUP)
    private String group;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "NAME", description = NAMES)
    private List<String> names;

    @Override
    public Integer call() {
      List<String> members = accounts(spec, names);
      return api.run(
          GroupCalls.add(bare(group), members),
          "added to " + mention(group) + ": " + String.join(", ", members));
    }
  }

  /** {@code dchat group remove}. */
  @Command(
      name = "remove",
      description = "Remove members from a group. The group stays, even if it is empty.",
      footer = {"", "Example:", "  dchat group remove oncall ann"})
  static final class Remove implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(index = "0", paramLabel = "GROUP", description = GROUP)
    private String group;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "NAME", description = NAMES)
    private List<String> names;

    @Override
    public Integer call() {
      List<String> members = accounts(spec, names);
      return api.run(
          GroupCalls.remove(bare(group), members),
          "removed from " + mention(group) + ": " + String.join(", ", members));
    }
  }

  /** {@code dchat group paging}. */
  @Command(
      name = "paging",
      description = {
        "Make mentions of a group repeat until somebody takes the page.",
        "Pages notify at every notification level, and during pauses and quiet hours.",
        "Settings that you leave out stay as they are."
      },
      footer = {
        "",
        "Examples:",
        "  dchat group paging oncall --every 10m --then backup",
        "  dchat group paging oncall --off"
      })
  static final class Page implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "GROUP", description = GROUP)
    private String group;

    @Option(
        names = "--every",
        paramLabel = "INTERVAL",
        description = "The time between rounds, from 10s to 24h. A group starts with 5m.")
    private Optional<String> every = Optional.empty();

    @Option(
        names = "--then",
        paramLabel = "GROUP",
        description = "Also call this group, from the third round on. 'none' removes it.")
    private Optional<String> then = Optional.empty();

    @Option(names = "--off", description = "Turn paging off, which ends the group's open pages.")
    private boolean off;

    @Override
    public Integer call() {
      String name = bare(group);
      if (off && (every.isPresent() || then.isPresent())) {
        throw new ParameterException(spec.commandLine(), "--off takes neither --every nor --then");
      }
      if (off) {
        return api.run(GroupCalls.stopPaging(name), GroupText.stopped(name));
      }
      Optional<Long> seconds = every.flatMap(GroupText::interval);
      if (every.isPresent() && seconds.isEmpty()) {
        throw new ParameterException(spec.commandLine(), "--every needs " + GroupText.INTERVALS);
      }
      return api.with(
          GroupCalls.list(),
          all -> {
            GroupCalls.Paging paging = all.changed(name, seconds, then);
            return api.run(GroupCalls.startPaging(name, paging), GroupText.started(name, paging));
          });
    }
  }

  /** {@code dchat group delete}. */
  @Command(
      name = "delete",
      description = "Delete a group. Its name no longer notifies anybody.",
      footer = {"", "Example:", "  dchat group delete oncall"})
  static final class Delete implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "GROUP", description = GROUP)
    private String group;

    @Override
    public Integer call() {
      return api.run(GroupCalls.delete(bare(group)), mention(group) + " is deleted");
    }
  }
}
