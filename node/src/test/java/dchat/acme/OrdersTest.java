package dchat.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrdersTest {
  private static final Duration RETRY = Duration.ofMinutes(1);
  private static final Instant START = Instant.parse("2027-01-04T00:00:00Z");

  private static final Instant SOON = START.plusSeconds(10);
  private static final Instant TOMORROW = START.plus(Duration.ofDays(1));
  private static final List<String> NAMES = List.of("chat.test");
  private static final Orders BEGUN = Orders.NONE.at("ca", NAMES).begun(START, false);

  @Test
  void the_backoff_doubles_from_a_minute_to_four_hours_even_if_each_order_ends_in_a_crash() {
    List<Long> minutes = new ArrayList<>();
    for (Orders orders = BEGUN; minutes.size() < 10; ) {
      Instant next = orders.next(orders.last(), RETRY, true);
      minutes.add(Duration.between(orders.last(), next).toMinutes());
      orders = orders.at("ca", NAMES).begun(next, false);
    }
    assertThat(minutes).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 240L, 240L);
  }

  @Test
  void no_wait_applies_to_other_names_or_another_ca() {
    for (Orders orders : List.of(BEGUN, BEGUN.succeeded("ca"), BEGUN.failed("limit", TOMORROW))) {
      assertThat(orders.at("ca", NAMES).next(SOON, RETRY, true)).isAfter(SOON);
      assertThat(orders.at("another", NAMES).next(SOON, RETRY, true)).isEqualTo(SOON);
      assertThat(orders.at("ca", List.of("chat.test", "n1.chat.test")).next(SOON, RETRY, true))
          .isEqualTo(SOON);
    }
  }

  @Test
  void a_corrected_record_is_tried_at_once_but_not_before_the_ca_allows_it() {
    Orders failed = Orders.NONE.begun(START, true);
    assertThat(failed.next(SOON, RETRY, false)).isAfter(SOON);
    assertThat(failed.next(SOON, RETRY, true)).isEqualTo(SOON);
    assertThat(failed.failed("limit", TOMORROW).next(SOON, RETRY, true)).isEqualTo(TOMORROW);
  }

  @Test
  void a_requested_retry_skips_the_backoff_once_but_not_a_rate_limit(@TempDir Path temp)
      throws IOException {
    var folder = new AcmeFolder(temp.resolve("acme"));
    folder.requestRetry();
    assertThat(folder.path()).as("root must not create it").doesNotExist();

    assertThat(nextAfter(BEGUN, folder, 2)).isEqualTo(SOON);
    assertThat(nextAfter(BEGUN, folder, 0)).isEqualTo(START.plus(RETRY));
    assertThat(nextAfter(BEGUN.failed("limit", TOMORROW), folder, 1)).isEqualTo(TOMORROW);
  }

  private static Instant nextAfter(Orders orders, AcmeFolder folder, int requests)
      throws IOException {
    folder.save(orders);
    for (int i = 0; i < requests; i++) {
      folder.requestRetry();
    }
    folder.applyRetryRequest();
    return folder.orders().next(SOON, RETRY, true);
  }

  @Test
  void an_upgrade_keeps_the_issuer_and_ends_the_wait_of_0_5_0(@TempDir Path temp)
      throws IOException {
    Files.write(
        temp.resolve("orders.properties"),
        List.of(
            "directory=ca",
            "asked=ca",
            "last=" + START,
            "failures=2",
            "unsaved=2",
            "obstructed=false",
            "not-before=" + Instant.EPOCH));
    Orders orders = new AcmeFolder(temp).orders().at("ca", NAMES);

    assertThat(orders.directory()).isEqualTo("ca");
    assertThat(orders.next(SOON, RETRY, true)).isEqualTo(SOON);
  }

  @Test
  void the_record_and_the_account_survive_a_restart(@TempDir Path temp) throws Exception {
    Orders orders = Orders.NONE.at("ca", NAMES).begun(START, true).failed("a = b\nü", START);
    var folder = new AcmeFolder(temp.resolve("acme"));
    folder.save(orders);

    assertThat(folder.orders()).isEqualTo(orders);
    assertThat(folder.accountKey().getPrivate()).isEqualTo(folder.accountKey().getPrivate());
  }

  @Test
  void a_damaged_record_allows_no_order_at_once(@TempDir Path temp) throws IOException {
    Files.write(temp.resolve("orders.properties"), new byte[] {(byte) 0xff, 0, 0});
    Orders orders = new AcmeFolder(temp).orders();

    assertThat(orders.at("ca", NAMES).next(orders.last(), RETRY, true))
        .isEqualTo(orders.last().plus(RETRY));
  }
}
