package dchat.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node stays within the limits of Let's Encrypt, however often it fails or restarts. */
class OrdersTest {
  private static final Duration RETRY = Duration.ofMinutes(15);
  private static final Instant START = Instant.parse("2027-01-04T00:00:00Z");

  @Tag("gate")
  @Test
  void no_sequence_of_failures_and_crashes_exceeds_the_limits() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      double flaps = random.nextDouble();
      double reachesIssue = random.nextDouble() * random.nextInt(2);
      List<Instant> failed = new ArrayList<>();
      List<Instant> issued = new ArrayList<>();
      Orders stored = Orders.NONE;
      for (Instant now = START; now.isBefore(START.plus(Duration.ofDays(10))); ) {
        boolean isClear = random.nextDouble() < flaps;
        if (stored.allow(now, RETRY, isClear)) {
          stored = stored.begun(now, !isClear);
          if (random.nextDouble() < reachesIssue) {
            // The node dies before it has stored the certificate.
            stored = stored.issuing();
            issued.add(now);
          } else {
            failed.add(now);
          }
        }
        now = now.plusSeconds(1 + random.nextInt(240));
      }
      assertThat(failed.size() + issued.size()).as("orders, seed " + seed).isGreaterThan(3);
      assertThat(most(failed, Duration.ofHours(1))).as("failures, seed " + seed).isLessThan(6);
      assertThat(most(issued, Duration.ofDays(7))).as("issued, seed " + seed).isLessThan(5);
    }
  }

  private static long most(List<Instant> times, Duration window) {
    return times.stream()
        .mapToLong(
            from ->
                times.stream()
                    .filter(t -> !t.isBefore(from) && t.isBefore(from.plus(window)))
                    .count())
        .max()
        .orElse(0);
  }

  @Test
  void a_corrected_record_is_tried_at_once_but_not_before_the_ca_allows_it() {
    Orders failed = Orders.NONE.begun(START, true).failed("no", Instant.EPOCH);
    Instant soon = START.plusSeconds(10);
    assertThat(failed.allow(soon, RETRY, false)).isFalse();
    assertThat(failed.allow(soon, RETRY, true)).isTrue();

    Orders limited = failed.failed("too many", START.plus(Duration.ofDays(1)));
    assertThat(limited.allow(START.plus(Duration.ofHours(23)), RETRY, true)).isFalse();
    assertThat(limited.allow(START.plus(Duration.ofHours(25)), RETRY, true)).isTrue();
    assertThat(limited.at("one").at("one").allow(soon, RETRY, true)).isFalse();
    assertThat(limited.at("one").at("another").allow(soon, RETRY, true)).isTrue();
  }

  @Test
  void the_record_and_the_account_survive_a_restart(@TempDir Path temp) throws Exception {
    Orders orders = Orders.NONE.at("ca").begun(START, true).issuing().failed("a = b\nü", START);
    var folder = new AcmeFolder(temp.resolve("acme"));
    folder.save(orders);

    assertThat(folder.orders()).isEqualTo(orders);
    assertThat(folder.accountKey().getPrivate()).isEqualTo(folder.accountKey().getPrivate());
  }

  @Test
  void a_damaged_record_allows_no_order_at_once(@TempDir Path temp) throws IOException {
    Files.write(temp.resolve("orders.properties"), new byte[] {(byte) 0xff, 0, 0});
    Orders orders = new AcmeFolder(temp).orders();

    assertThat(orders.allow(orders.last().plusSeconds(1), RETRY, true)).isFalse();
    assertThat(orders.allow(orders.last().plus(RETRY), RETRY, true)).isTrue();
  }
}
