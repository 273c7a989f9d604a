package dchat.client.cli.messages;

import dchat.client.api.ConversationId;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.api.rooms.RoomCalls.RoomPreview;
import dchat.client.cli.common.Agreement;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.messages.RoomCommand.RoomName;
import dchat.client.text.Warnings;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code dchat room} that decide who has a room on their list. */
final class RoomMembership {
  private RoomMembership() {}

  /** {@code dchat room join}. */
  @Command(
      name = "join",
      description = "Put a public room on your list, so that @here and @channel reach you there.",
      footer = {"", "Example:", "  dchat room join ops"})
  static final class Join implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "ROOM", converter = RoomName.class, description = "The room.")
    private String room;

    @Override
    public Integer call() {
      return api.asUser()
          .run(AttentionCalls.setJoined(ConversationId.room(room), true), "you joined #" + room);
    }
  }

  /** {@code dchat room leave}. */
  @Command(
      name = "leave",
      description = {
        "Take a room off your list.",
        "You can still read a public room. Leaving a private one ends your access, so it asks"
            + " first."
      },
      footer = {"", "Example:", "  dchat room leave random"})
  static final class Leave implements Callable<Integer> {
    @Mixin private ApiOptions api;
    @Mixin private Agreement agreement;

    @Parameters(paramLabel = "ROOM", converter = RoomName.class, description = "The room.")
    private String room;

    @Override
    public Integer call() {
      return api.asUser()
          .with(
              RoomCalls.get(room),
              info -> info.isPrivate() ? api.with(RoomCalls.preview(room), this::ask) : leave());
    }

    private int ask(RoomPreview preview) {
      String warning =
          Warnings.leaving(preview).stream()
              .findFirst()
              .orElse("#" + room + " is private: you can't read it until somebody adds you again");
      return agreement.given(warning, "yes") ? leave() : ExitCode.FAILED;
    }

    private int leave() {
      return api.run(
          AttentionCalls.setJoined(ConversationId.room(room), false), "you left #" + room);
    }
  }

  /** {@code dchat room default}. */
  @Command(
      name = "default",
      description = "Let people start in a public room. For moderators and owners.",
      footer = {"", "Examples:", "  dchat room default news", "  dchat room default alerts --off"})
  static final class Default implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "ROOM", converter = RoomName.class, description = "The room.")
    private String room;

    @Option(names = "--off", description = "Let people find it in the directory instead.")
    private boolean off;

    @Override
    public Integer call() {
      return api.run(
          RoomCalls.setDefault(room, !off),
          off ? "people find #" + room + " in the directory" : "people start in #" + room);
    }
  }
}
