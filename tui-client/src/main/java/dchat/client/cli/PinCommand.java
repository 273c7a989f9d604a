package dchat.client.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Outcome;
import dchat.client.api.Talk;
import dchat.client.tui.model.PeopleRequest;
import dchat.client.tui.text.Sanitizer;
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
final class PinCommand implements Callable<Integer> {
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
    String talk = Talk.ofLabel(room);
    if (allow.isPresent()) {
      return AccountCommand.send(api, pinning(talk, allow.get()));
    }
    if (message.isPresent()) {
      String pin = Talk.path(talk, message.get()) + "/pin";
      PeopleRequest change =
          new PeopleRequest(
              off ? "DELETE" : "PUT", pin, Optional.empty(), off ? "unpinned" : "pinned");
      return AccountCommand.send(api, change);
    }
    return api.print(allPins(talk), PinCommand::lines);
  }

  private PeopleRequest pinning(String talk, String who) {
    if (Talk.isDirect(talk) || message.isPresent() || off) {
      throw new ParameterException(
          spec.commandLine(), "--allow needs a room, without a message and without --off");
    }
    return PeopleRequest.pinning(talk, who)
        .orElseThrow(
            () ->
                new ParameterException(spec.commandLine(), "--allow takes members or moderators"));
  }

  /** Returns all pages as one, or the first failure. */
  private Outcome allPins(String talk) {
    Outcome all = page(talk, "");
    while (all instanceof Outcome.Done(ObjectNode newer, boolean replayed)
        && newer.hasNonNull("prev")) {
      all = page(talk, "&before=" + newer.get("prev").asText());
      if (all instanceof Outcome.Done(ObjectNode older, boolean again)) {
        older.withArrayProperty("messages").addAll(newer.withArrayProperty("messages"));
        older.set("next", newer.get("next"));
      }
    }
    return all;
  }

  private Outcome page(String talk, String cursor) {
    String path = Talk.path(talk) + "/messages?pinned=true" + cursor;
    return api.send(new PeopleRequest("GET", path, Optional.empty(), ""));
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
