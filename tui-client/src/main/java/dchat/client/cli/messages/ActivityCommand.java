package dchat.client.cli.messages;

import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.cli.common.ApiOptions;
import dchat.client.text.Formats;
import dchat.client.text.PlainFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists what is meant for the signed-in user. */
@Command(
    name = "activity",
    description = {
      "List the messages that mention you or reply to you, newest first.",
      "Each thread that you follow is there with its newest reply.",
      "A * marks unread ones. Listing them doesn't mark them as read."
    },
    footer = {
      "",
      "Examples:",
      "  dchat activity --unread",
      "  dchat activity -o json | jq .unread"
    })
public final class ActivityCommand implements Callable<Integer> {
  @Mixin private ApiOptions api;

  @Option(names = "--unread", description = "List only the unread ones.")
  private boolean unread;

  @Option(
      names = "--before",
      paramLabel = "INDEX",
      description = "List the next " + AttentionCalls.PAGE + " items, below this log index.")
  private Optional<Long> before = Optional.empty();

  @Override
  public Integer call() {
    OptionalLong below = before.map(OptionalLong::of).orElse(OptionalLong.empty());
    // Direct conversations are named after the other people in them.
    return api.asUser()
        .with(
            AccountCalls.me(),
            me ->
                api.run(
                    AttentionCalls.activity(unread, below),
                    reply -> lines(Activity.of(reply.body(), me.name()))));
  }

  private List<String> lines(Activity activity) {
    List<String> lines =
        Formats.list(
            activity.items(), ActivityCommand::line, unread ? "nothing is unread" : "no activity");
    return activity.more()
        ? Formats.join(
            lines, List.of("for older ones, add --before " + activity.items().getLast().index()))
        : lines;
  }

  private static String line(Activity.Item item) {
    ChatEvent message = item.message();
    return "%s %s  %-7s  %s %s%s%s"
        .formatted(
            item.read() ? " " : "*",
            Formats.time(message.at()),
            item.cause().wireName(),
            message.conversation().label(),
            PlainFormat.thread(message),
            message.user(),
            message.type() == ChatEvent.Type.CHAT ? ": " + message.text() : " added you");
  }
}
