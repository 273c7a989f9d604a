package dchat.client.cli.messages;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.PinCalls;
import dchat.client.api.messages.PinCalls.Pins;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ConversationConverter;
import dchat.client.text.Formats;
import dchat.client.text.RoomText;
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

/** Lists pinned messages, pins others, and decides who may do that. */
@Command(
    name = "pin",
    description = "Pin a message for everybody in a conversation, or list the pinned ones.",
    footer = {
      "",
      "Examples:",
      "  dchat pin ops                   list the pinned messages",
      "  dchat pin ops 01KD2H7Q          pin this one; 'dchat tail -o json' shows its id",
      "  dchat pin ops 01KD2H7Q --off    unpin it"
    })
public final class PinCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ApiOptions api;

  @Parameters(
      index = "0",
      paramLabel = "ROOM",
      converter = ConversationConverter.class,
      description = ConversationConverter.DESCRIPTION)
  private ConversationId conversation;

  @Parameters(index = "1", arity = "0..1", paramLabel = "MESSAGE", description = "Its id.")
  private Optional<String> message = Optional.empty();

  @Option(names = "--off", description = "Unpin the message.")
  private boolean off;

  @Option(
      names = "--allow",
      paramLabel = "WHO",
      description = "Who may pin in this room: members, or moderators (and the room's owner).")
  private Optional<String> allow = Optional.empty();

  @Override
  public Integer call() {

    if (allow.isPresent()) {
      return restrict(allow.get());
    }
    return message.isPresent()
        ? api.asUser()
            .run(PinCalls.set(conversation, message.get(), !off), off ? "unpinned" : "pinned")
        : api.asUser().run(PinCalls.list(conversation), PinCommand::lines);
  }

  private int restrict(String who) {
    if (conversation.isDirect() || message.isPresent() || off) {
      throw new ParameterException(
          spec.commandLine(), "--allow needs a room, without a message and without --off");
    }
    boolean restricted = "moderators".equals(who);
    if (!restricted && !"members".equals(who)) {
      throw new ParameterException(spec.commandLine(), "--allow takes members or moderators");
    }
    String name = conversation.name();
    return api.asUser()
        .run(RoomCalls.restrictPinning(name, restricted), RoomText.pinning(name, restricted));
  }

  private static List<String> lines(Pins pins) {
    return Formats.list(
        pins.messages(),
        pin -> pin.id() + "  " + pin.user() + ": " + pin.text(),
        "no message is pinned here");
  }
}
