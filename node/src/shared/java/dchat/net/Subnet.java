package dchat.net;

import java.math.BigInteger;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** A range of IP addresses. */
public final class Subnet {
  /** Strict, because Java would look up 999.1.1.1 as a host name. */
  private static final Pattern V4 =
      Pattern.compile("(?:(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)(?:\\.(?!$)|$)){4}");

  private static final Pattern V6 = Pattern.compile("[0-9a-fA-F]*+:[0-9a-fA-F:.]{0,44}+");

  private static final int SITE_BYTES = 8;

  private final byte[] address;
  private final int bits;

  private Subnet(byte[] address, int bits) {
    this.address = address;
    this.bits = bits;
  }

  /**
   * @param text {@code 10.0.0.0/8}, {@code ::1}
   * @throws IllegalArgumentException if it is neither an address nor a network
   */
  public static Subnet parse(String text) {
    String[] parts = text.strip().split("/", 2);
    Optional<InetAddress> address = address(parts[0]);
    int most = address.map(a -> a.getAddress().length * 8).orElse(0);
    int bits =
        parts.length == 1 ? most : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : -1;
    if (address.isEmpty() || bits < 0 || bits > most) {
      throw new IllegalArgumentException(
          "'" + text + "' isn't an address or a network such as 10.0.0.0/8");
    }
    return new Subnet(address.get().getAddress(), bits);
  }

  /**
   * Parses what a person's address belongs to. In IPv6, an address without a size stands for its
   * whole {@link #site}.
   */
  public static Subnet ofPerson(String text) {
    boolean isAlone = address(text).filter(Inet6Address.class::isInstance).isPresent();
    return parse(isAlone ? text.strip() + "/" + 8 * SITE_BYTES : text);
  }

  /** Parses a numeric address. Names aren't looked up. */
  public static Optional<InetAddress> address(String text) {
    String bare = text.strip();
    if (!V4.matcher(bare).matches() && !V6.matcher(bare).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(InetAddress.getByName(bare));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns what counts as one address for limits: the whole /64 network in IPv6, because every
   * connection has that many addresses.
   */
  public static InetAddress site(InetAddress address) {
    if (!(address instanceof Inet6Address)) {
      return address;
    }
    byte[] network = address.getAddress();
    Arrays.fill(network, SITE_BYTES, network.length, (byte) 0);
    try {
      return InetAddress.getByAddress(network);
    } catch (UnknownHostException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * @param v4 the fewest fixed bits of an IPv4 range that isn't wider
   * @param v6 the same for IPv6
   */
  public boolean isWiderThan(int v4, int v6) {
    return bits < (address.length == 4 ? v4 : v6);
  }

  /** Returns whether it was written with one of its later addresses, as in 10.0.0.30/24. */
  public boolean hasHostBits() {
    return new BigInteger(1, address).mod(BigInteger.TWO.pow(8 * address.length - bits)).signum()
        > 0;
  }

  public boolean contains(InetAddress other) {
    return contains(other.getAddress());
  }

  /** Same as the other method, but faster for frequent calls. */
  public boolean contains(byte[] its) {
    if (address.length != its.length) {
      return false;
    }
    for (int bit = 0; bit < bits; bit += 8) {
      int mask = bits - bit >= 8 ? 0xff : 0xff << (8 - (bits - bit));
      if (((address[bit / 8] ^ its[bit / 8]) & mask & 0xff) != 0) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the host of a URL is this machine, without asking DNS. */
  public static boolean isLoopback(String host) {
    return host.equalsIgnoreCase("localhost")
        || address(host.replaceAll("[\\[\\]]", ""))
            .filter(InetAddress::isLoopbackAddress)
            .isPresent();
  }
}
