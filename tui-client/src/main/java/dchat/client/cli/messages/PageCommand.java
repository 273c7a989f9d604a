package dchat.client.cli.messages;

import dchat.client.api.common.Reply;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.threads.OpenPages;
import dchat.client.api.threads.PageCalls;
import dchat.client.api.threads.PageStatus;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ExitCode;
import dchat.client.text.Formats;
import dchat.client.text.PageText;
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
      description = "List the waiting and unanswered pages, newest first. A * marks yours.",
      footer = {"", "Example:", "  dchat page list -o json | jq '.pages[].id'"})
  static final class All implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Option(names = "--before", paramLabel = "ID", description = "List the pages below this id.")
    private Optional<Long> before = Optional.empty();

    @Override
    public Integer call() {
      return api.asUser().run(PageCalls.list(before), reply -> lines(OpenPages.of(reply.body())));
    }

    private static List<String> lines(OpenPages pages) {
      List<String> lines = Formats.list(pages.all(), All::line, PageText.NONE);
      return pages.more()
          ? Formats.join(
              lines, List.of("for older ones, add --before " + pages.all().getLast().id()))
          : lines;
    }

    private static String line(OpenPages.Item page) {
      ChatEvent message = page.message();
      return "%s %d  %s  %-15s  %s %s: %s"
          .formatted(
              page.mine() ? "*" : " ",
              page.id(),
              Formats.time(message.at()),
              PageText.badge(page.status(), name -> name),
              message.conversation().label(),
              message.user(),
              message.text());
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

    @Option(names = "--all", description = "Take all of your pages. Those of other groups stay.")
    private boolean all;

    @Override
    public Integer call() {
      if (all != ids.isEmpty()) {
        throw new ParameterException(spec.commandLine(), "give either the ids of pages or --all");
      }
      api.asUser();
      return all
          ? api.with(PageCalls.list(Optional.empty()), this::takeMine)
          : take(ids.stream().distinct().toList());
    }

    private int takeMine(Reply list) {
      OpenPages pages = OpenPages.of(list.body());
      if (pages.more()) {
        api.remark(List.of(PageText.ONLY_NEWEST));
      }
      return pages.mine().isEmpty()
          ? api.print(PageCalls.nothingTaken(), List.of(PageText.NONE_MINE))
          : take(pages.mine().stream().map(OpenPages.Item::id).toList());
    }

    private int take(List<Long> wanted) {
      return api.run(
          PageCalls.take(wanted),
          reply -> PageText.taken(wanted, PageCalls.taken(reply), api.reader()),
          reply ->
              PageCalls.taken(reply).stream().allMatch(one -> one.state() == PageStatus.State.TAKEN)
                  ? ExitCode.OK
                  : ExitCode.REJECTED);
    }
  }
}
