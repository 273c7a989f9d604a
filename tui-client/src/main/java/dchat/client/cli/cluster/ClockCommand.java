package dchat.client.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dchat.client.api.Outcome;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.ExitCode;
import dchat.client.tui.model.PeopleRequest;
import dchat.client.unicode.Sanitizer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows and confirms the time that erasure goes by. */
@Command(
    name = "clock",
    description = {
      "Show the time that erasure goes by, or confirm it.",
      "After the clocks have jumped, or the cluster was off for more than a day, erasure",
      "lags behind until an owner confirms the time."
    },
    footer = {"", "Examples:", "  dchat clock", "  dchat clock --confirm"})
public final class ClockCommand implements Callable<Integer> {
  private static final String PATH = "/v1/clock";

  @Spec private CommandSpec spec;
  @Mixin private ApiOptions api;

  @Option(
      names = "--confirm",
      description = "Confirm this computer's time. Whatever is due by then will be erased.")
  private boolean confirms;

  @Override
  public Integer call() {
    if (confirms) {
      Outcome confirmed = api.send(confirmation());
      if (!(confirmed instanceof Outcome.Done)) {
        return api.print(confirmed, answer -> List.of());
      }
    }
    Outcome state = api.get(PATH);
    int code = api.print(state, this::lines);
    if (confirms
        && state instanceof Outcome.Done(JsonNode clock, boolean replayed)
        && waits(clock)) {
      return Answers.fail(
          spec,
          "the cluster's clocks are more than a day ahead of this computer's. Set the wrong ones"
              + " right",
          ExitCode.FAILED);
    }
    return code;
  }

  /** Sends this computer's time, so that wrong clocks in the cluster don't confirm themselves. */
  private static PeopleRequest confirmation() {
    String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    JsonNode body = JsonNodeFactory.instance.objectNode().put("time", now);
    return new PeopleRequest("POST", PATH + "/confirm", Optional.of(body), "");
  }

  private static boolean waits(JsonNode clock) {
    return clock.path("needsConfirmation").asBoolean();
  }

  private List<String> lines(JsonNode clock) {
    String advice = confirms ? "" : " If the clocks are right: dchat clock --confirm";
    return Stream.of(
            "clocks:  " + clock.path("time").asText(),
            "counted: " + clock.path("counted").asText("not until all nodes are upgraded"),
            waits(clock)
                ? "Erasure lags behind the clocks." + advice
                : "Nothing needs confirmation.")
        .map(Sanitizer::line)
        .toList();
  }
}
