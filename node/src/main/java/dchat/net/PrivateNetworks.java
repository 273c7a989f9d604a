package dchat.net;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/** The addresses that visitors from the Internet can't have, including loopback. */
public final class PrivateNetworks {
  /** {@code ::/64} is the {@link Subnet#site} of {@code ::1}. */
  private static final List<Subnet> ALL =
      Stream.of(
              "127.0.0.0/8",
              "10.0.0.0/8",
              "172.16.0.0/12",
              "192.168.0.0/16",
              "100.64.0.0/10",
              "169.254.0.0/16",
              "::/64",
              "fc00::/7",
              "fe80::/10")
          .map(Subnet::parse)
          .toList();

  private PrivateNetworks() {}

  public static boolean contain(InetAddress address) {
    return ALL.stream().anyMatch(network -> network.contains(address));
  }

  /** Returns false for anything but a numeric address. */
  public static boolean contain(String address) {
    return Subnet.address(address).filter(PrivateNetworks::contain).isPresent();
  }
}
