package dchat.node.config;

import dchat.net.Subnet;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;

/** Compares an IP address with this machine's. Names are ignored, because DNS may lag behind. */
public final class OwnAddress {
  private OwnAddress() {}

  /** Returns whether the host is an IP address of this machine. */
  public static boolean isOwn(String host) {
    return Subnet.address(host).filter(OwnAddress::isOwn).isPresent();
  }

  /** Returns whether the host is an IP address that this machine doesn't have. */
  public static boolean isForeign(String host) {
    return Subnet.address(host).isPresent() && !isOwn(host);
  }

  /** Returns whether this machine has the address. */
  public static boolean isOwn(InetAddress address) {
    try {
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return true;
    }
  }

  /** A node that listens on all addresses starts even if it has lost the one that others use. */
  public static Optional<String> warning(NodeSettings settings) {
    String host = settings.raft().host();
    boolean isTranslated =
        settings.config().getBoolean("dchat.raft.nat")
            || !settings.raftBind().isEveryInterface()
            || settings.raftBind().port() != settings.raft().port();
    return isTranslated || !isForeign(host)
        ? Optional.empty()
        : Optional.of(
            host
                + " is this node's address, but this machine doesn't have it. If the address has"
                + " changed, see 'dchat manual operate/membership'. If the machine is behind NAT,"
                + " set dchat.raft.nat = true.");
  }
}
