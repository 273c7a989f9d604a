package dchat.service;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** Resolves host names. */
public interface HostLookup {
  /** Returns all addresses of a host, or none if it is unknown. Blocks. */
  List<InetAddress> addresses(String host);

  /** Asks the operating system. */
  static List<InetAddress> system(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }
}
