package dchat.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transitions, including those that the simulator rarely or never reaches. */
class LifecycleTest implements Lifecycle.Place {
  private Optional<String> stored = Optional.empty();

  @ParameterizedTest
  @CsvSource({
    "upgraded restart, Upgraded",
    "upgraded verified, Member",
    "overruled, Member",
    "disputed upgraded restart, Disputed",
    "disputed restart verified-earlier, Disputed",
    "disputed verified restart, Member",
    "disputed overruled restart, Outvoted",
    "disputed wipe, New",
    "outvoted verified, Outvoted",
    "outvoted disputed upgraded, Outvoted",
    "outvoted trusted restart, Member",
    "outvoted wipe restart, Member"
  })
  void events_lead_to_a_stage(String events, String stage) {
    Lifecycle node = start(false);
    for (String event : events.split(" ")) {
      switch (event) {
        case "upgraded" -> node.upgraded();
        case "disputed" -> node.disputed(List.of("chat_room"), 7);
        case "outvoted" -> node.outvoted(List.of("chat_room"), 7);
        case "verified" -> node.verified(7);
        case "verified-earlier" -> node.verified(6);
        case "trusted" -> node.trusted();
        case "overruled" -> node.overruled();
        case "restart", "wipe" -> node = start("wipe".equals(event));
        default -> throw new IllegalArgumentException(event);
      }
    }

    assertThat(node.stage().getClass().getSimpleName()).isEqualTo(stage);
  }

  private Lifecycle start(boolean isEmpty) {
    Lifecycle node = Lifecycle.resume(this);
    node.opened(isEmpty, false);
    return node;
  }

  @Override
  public Optional<String> readStage() {
    return stored;
  }

  @Override
  public void writeStage(Optional<String> stage) {
    stored = stage;
  }

  @Override
  public void setAside() {
    throw new AssertionError("no repair has begun");
  }
}
