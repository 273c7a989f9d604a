package dchat.verification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotGateTest {

  private final List<CompletableFuture<Verdict>> verifications = new ArrayList<>();
  private long nanos;
  private final SnapshotGate gate =
      new SnapshotGate(
          () -> {
            verifications.add(new CompletableFuture<>());
            return verifications.getLast();
          },
          () -> nanos);

  @ParameterizedTest
  @CsvSource({"VERIFIED, true", "UNVERIFIED, true", "DISPUTED, false", "OUTVOTED, false"})
  void a_snapshot_waits_for_one_verification(Verdict verdict, boolean open) {
    assertThat(gate.isOpen()).isFalse();
    assertThat(gate.isOpen()).isFalse();
    verifications.getFirst().complete(verdict);
    assertThat(gate.isOpen()).isEqualTo(open);
    assertThat(verifications).hasSize(1);
  }

  @Test
  void a_peer_that_needs_one_snapshot_after_another_does_not_wait_before_each() {
    gate.isOpen();
    nanos += 3 * SnapshotGate.OPEN_FOR.toNanos();
    verifications.getFirst().complete(Verdict.UNVERIFIED);
    nanos += 3 * SnapshotGate.OPEN_FOR.toNanos();
    assertThat(gate.isOpen()).isTrue();
  }

  @Test
  void a_later_snapshot_needs_another_verification() {
    gate.isOpen();
    verifications.getFirst().complete(Verdict.VERIFIED);
    nanos += SnapshotGate.OPEN_FOR.toNanos();
    assertThat(gate.isOpen()).isFalse();
    assertThat(verifications).hasSize(2);
  }
}
