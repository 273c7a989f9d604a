package dchat.client.cli.messages;

import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.threads.PageCalls;
import dchat.client.api.threads.PageLists;
import dchat.client.api.threads.PageStatus;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.IntervalConverter;
import dchat.client.text.PageText;
import java.time.Duration;
import java.time.Instant;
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

/** Lists and takes pages. */
@Command(
    name = "page",
    description = {
      "List and take pages: mentions of a group that repeat until somebody takes them.",
      "To page a group, mention it in a message. 'dchat group paging' turns that on."
    },
    footer = {"", "Examples:", "  dchat page list", "  dchat page take --all"},
    subcommands = {PageCommand.All.class, PageCommand.Take.class})
public final class PageCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "add a command: list or take");
  }

  /** {@code dchat page list}. */
  @Command(
      name = "list",
      description = "List the waiting and unanswered pages. Yours come first, marked with a *.",
      footer = {
        "",
        "Examples:",
        "  dchat page list -o json | jq '.pages[].id'",
        "  dchat page list --since 7d"
      })
  static final class All implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Option(
        names = "--since",
        paramLabel = "DURATION",
        converter = IntervalConverter.class,
        description =
            "List all pages of this period instead, newest first, with who took them and how fast.")
    private Optional<Duration> since = Optional.empty();

    @Override
    public Integer call() {
      PageLists lists = new PageLists(api.asUser()::send);
      if (since.isEmpty()) {
        return api.show(lists.open(), PageCalls.Open.class, PageText::list);
      }
      long start = Math.max(0, Instant.now().getEpochSecond() - since.get().toSeconds());
      return api.show(
          lists.since(Instant.ofEpochSecond(start)), PageCalls.History.class, PageText::history);
    }
  }

  /** {@code dchat page take}. */
  @Command(
      name = "take",
      description = {
        "Take pages, which ends their rounds.",
        "Also succeeds if somebody else was faster, and says who."
      },
      footer = {"", "Examples:", "  dchat page take 4711", "  dchat page take --all"})
  static final class Take implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "ID", description = "Ids from 'dchat page list'.")
    private List<Long> ids = List.of();

    @Option(names = "--all", description = "Take all pages that are calling you. The others stay.")
    private boolean all;

    @Override
    public Integer call() {
      if (all != ids.isEmpty()) {
        throw new ParameterException(spec.commandLine(), "give either the ids of pages or --all");
      }
      api.asUser();
      if (!all) {
        return take(ids);
      }
      Outcome<Reply> own = new PageLists(api::send).mine();
      return Answers.print(
          spec, own.flatMap(list -> list.as(PageCalls.Open.class)), this::takeMine);
    }

    private int takeMine(PageCalls.Open open) {
      api.remark(PageText.more(open));
      return open.calling().isEmpty()
          ? Answers.fail(spec, PageText.NONE_MINE, ExitCode.REJECTED)
          : take(open.calling().stream().map(PageCalls.Item::id).toList());
    }

    private int take(List<Long> wanted) {
      return api.run(
          PageCalls.take(wanted.stream().distinct().toList()),
          PageText::taken,
          done ->
              done.pages().stream().allMatch(PageStatus::isTaken)
                  ? ExitCode.OK
                  : ExitCode.REJECTED);
    }
  }
}
