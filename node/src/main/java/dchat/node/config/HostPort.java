package dchat.node.config;

import dchat.raft.cluster.AddressSyntax;

/**
 * A TCP address.
 *
 * @param host name, IPv4 address, or IPv6 address in brackets; not resolved
 * @param port 1 to 65535
 */
public record HostPort(String host, int port) {
  /**
   * @throws IllegalArgumentException if host or port isn't valid
   */
  public HostPort {
    host = AddressSyntax.host(host);
    port = AddressSyntax.port(port);
  }

  /**
   * @throws IllegalArgumentException if {@code text} isn't {@code host:port}
   */
  public static HostPort parse(String text) {
    return AddressSyntax.parse(text, HostPort::new);
  }

  /** Returns whether this is a wildcard address, which can only be used for listening. */
  public boolean isEveryInterface() {
    return AddressSyntax.isEveryInterface(host);
  }

  /** Returns whether only this machine can connect to the address. Looks up no names. */
  boolean isLoopback() {
    return host.equals("localhost")
        || host.equals("[::1]")
        || host.matches("127(\\.[0-9]{1,3}){3}");
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
