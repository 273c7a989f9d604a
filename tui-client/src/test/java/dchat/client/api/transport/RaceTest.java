package dchat.client.api.transport;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.transport.Race.State;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which server a client chooses, and from which addresses. */
class RaceTest {
  private static final int NONE = -1;
  private static final CompletableFuture<State> FROZEN = new CompletableFuture<>();
  private static final CompletableFuture<State> DEAD = completedFuture(State.SILENT);
  private static final CompletableFuture<State> CUT_OFF = completedFuture(State.NOT_READY);
  private static final CompletableFuture<State> READY = completedFuture(State.READY);

  @Test
  void the_present_server_stays_unless_another_is_better() throws InterruptedException {
    assertThat(winner(List.of(READY, READY, FROZEN))).isZero();
    assertThat(winner(List.of(CUT_OFF, CUT_OFF, DEAD))).as("during an election").isZero();
    assertThat(winner(List.of(DEAD, DEAD, DEAD))).as("without a network").isEqualTo(NONE);
  }

  @Test
  void a_ready_server_replaces_one_that_is_frozen_dead_or_cut_off() throws InterruptedException {
    for (CompletableFuture<State> failed : List.of(FROZEN, DEAD, CUT_OFF)) {
      assertThat(winner(List.of(failed, failed, READY))).isEqualTo(2);
    }
  }

  @Test
  void without_a_majority_any_server_that_answers_is_better_than_none() throws Exception {
    assertThat(winner(List.of(FROZEN, DEAD, CUT_OFF))).isEqualTo(2);
  }

  @Test
  void only_those_who_came_by_a_public_name_use_the_public_names() {
    assertThat(learned("https://chat.example.org")).isEqualTo("https://n1.chat.example.org");
    assertThat(learned("https://server1.lan:443")).isEqualTo("https://server1.lan:9000");
    assertThat(learned("https://10.0.0.10:9000")).isEqualTo("https://server1.lan:9000");
    assertThat(learned("https://localhost:9000")).isEqualTo("https://server1.lan:9000");
  }

  private static String learned(String seed) {
    var addresses = new Addresses(List.of(URI.create(seed)), Optional.empty());
    addresses.learn(
        List.of(URI.create("https://server1.lan:9000")),
        List.of(URI.create("https://n1.chat.example.org")));
    return addresses.all().getLast().toString();
  }

  private static int winner(List<CompletableFuture<State>> probes) throws InterruptedException {
    return Race.winner(IntStream.range(0, probes.size()).boxed().toList(), probes::get)
        .orElse(NONE);
  }
}
