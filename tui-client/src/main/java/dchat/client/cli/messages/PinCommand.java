package dchat.client.cli.messages;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.transport.Paging;
import dchat.client.cli.common.ApiOptions;
import dchat.client.tui.model.PeopleRequest;
import dchat.client.unicode.Sanitizer;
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

  @Parameters(index = "0", paramLabel = "ROOM", description = "The room, or @NAME.")
  private String room;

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
    ConversationId conversation = ConversationId.parse(room);
    if (allow.isPresent()) {
      return api.run(pinning(conversation, allow.get()));
    }
    if (message.isPresent()) {
      String pin = conversation.path(message.get()) + "/pin";
      PeopleRequest change =
          new PeopleRequest(
              off ? "DELETE" : "PUT", pin, Optional.empty(), off ? "unpinned" : "pinned");
      return api.run(change);
    }
    String pins = conversation.path() + "/messages?pinned=true";
    return api.print(Paging.messages(pins, api::get), PinCommand::lines);
  }

  private PeopleRequest pinning(ConversationId conversation, String who) {
    if (conversation.isDirect() || message.isPresent() || off) {
      throw new ParameterException(
          spec.commandLine(), "--allow needs a room, without a message and without --off");
    }
    return PeopleRequest.pinning(conversation.name(), who)
        .orElseThrow(
            () ->
                new ParameterException(spec.commandLine(), "--allow takes members or moderators"));
  }

  private static List<String> lines(JsonNode page) {
    List<String> lines = new ArrayList<>();
    for (JsonNode one : page.path("messages")) {
      String author = one.path(one.has("from") ? "from" : "user").asText();
      lines.add(
          Sanitizer.line(
              one.path("id").asText() + "  " + author + ": " + one.path("text").asText()));
    }
    return lines.isEmpty() ? List.of("no message is pinned here") : lines;
  }
}
