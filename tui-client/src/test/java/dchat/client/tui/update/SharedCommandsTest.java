package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.messages.Command;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Settings;
import dchat.client.tui.outbox.Pending;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the table of commands that the browser's tests run, too. */
class SharedCommandsTest {
  private final Account ann = new Account(120, 24, "ops", "dev").unjoined("random");
  private final TestClient c = ann.c;

  static Stream<Arguments> cases() throws IOException {
    JsonNode table =
        new ObjectMapper().readTree(new File("../node/src/test/examples/commands.json"));
    return table
        .required("cases")
        .valueStream()
        .map(
            row ->
                Arguments.of(
                    row.required("typed").asText(),
                    row.required(row.has("terminal") ? "terminal" : "does")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList()));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void typed_text_has_its_listed_effects(String typed, List<String> expected) {
    ann.groups
        .withArray("groups")
        .addObject()
        .put("name", "dba")
        .putObject("paging")
        .put("every", 600)
        .put("then", "backup");
    ann.connect().enter("/room ops").changes.clear();

    ann.enter(typed);

    List<String> effects = new ArrayList<>();
    if (c.screen().contains("as a message? y/n")) {
      assertThat(c.model.outbox().pending()).isEmpty();
      effects.add("ask");
      ann.enter("y");
    }
    effects.addAll(effects());
    assertThat(effects).isEqualTo(expected);
  }

  private List<String> effects() {
    List<String> effects = new ArrayList<>();
    if (c.model.chat().shown().lines().stream().anyMatch(line -> line.kind() == Line.Kind.ERROR)) {
      effects.add("refuse");
    }
    if (!"ops".equals(c.current())) {
      effects.add("open " + c.model.chat().current().label());
    }
    for (Pending pending : c.model.outbox().pending()) {
      var say = (Command.Say) pending.command();
      effects.add("post " + say.conversation().label() + ": " + say.text());
    }
    ann.changes.stream().map(this::effect).forEach(effects::add);
    if (c.model.ui().settings().ringing() == Settings.Ringing.NONE) {
      effects.add("silence this device");
    }
    return effects;
  }

  /** Names a change that the node has received, in the words of the table. */
  private String effect(String change) {
    List<String> parts = List.of(change.split("\\?")[0].split("/"));
    String room = parts.get(3);
    boolean isPut = change.startsWith("PUT");
    return switch (parts.getLast()) {
      case "me" -> (isPut ? "join #" : "leave #") + room;
      case "star" -> (isPut ? "star #" : "unstar #") + room;
      case "notifications" -> "level #" + room + " " + ann.levels.get(room);
      case "paging" -> "paging @" + room + (isPut ? paging() : " off");
      case "email" ->
          "email "
              + (isPut
                  ? c.actions().getLast().body().orElseThrow().get("address").asText()
                  : "off");
      default -> change;
    };
  }

  private String paging() {
    JsonNode body = c.actions().getLast().body().orElseThrow();
    return " every "
        + body.path("every").asInt(300)
        + (body.has("then") ? " then @" + body.get("then").asText() : "");
  }
}
