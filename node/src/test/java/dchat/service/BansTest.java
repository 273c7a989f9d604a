package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dchat.chat.command.Restriction;
import dchat.chat.moderation.Moderation;
import dchat.net.Subnet;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class BansTest {
  private static final Moderation EVERYBODY_IS_BANNED =
      new Moderation(
          Optional.empty(),
          Map.of(),
          Map.of(
              "r1",
              new Restriction(
                  "r1",
                  Restriction.Kind.BAN,
                  Restriction.Subject.address("0.0.0.0/0"),
                  Optional.empty(),
                  "",
                  OptionalLong.empty())));

  @Test
  void an_administrator_at_the_nodes_machine_can_always_lift_a_ban() throws Exception {
    Optional<InetAddress> own =
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
            .findFirst();
    assertThat(refusal(InetAddress.getByName("127.0.0.1"))).isEmpty();
    assertThat(refusal(InetAddress.getByName("203.0.113.9"))).isPresent();
    assumeThat(own).isPresent();
    assertThat(refusal(own.get())).isEmpty();
  }

  @Test
  void a_range_is_parsed_once_and_forgotten_when_the_restrictions_change() {
    var ranges = new BannedRanges();
    Subnet first = ranges.range(EVERYBODY_IS_BANNED.restrictions(), "0.0.0.0/0");

    assertThat(ranges.range(EVERYBODY_IS_BANNED.restrictions(), "0.0.0.0/0")).isSameAs(first);
    assertThat(ranges.range(Map.of(), "0.0.0.0/0")).isNotSameAs(first);
  }

  private static Optional<Refusal> refusal(InetAddress address) {
    return Bans.refusal(EVERYBODY_IS_BANNED, new BannedRanges(), address, 0);
  }
}
