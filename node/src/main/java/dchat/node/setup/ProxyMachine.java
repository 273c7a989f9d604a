package dchat.node.setup;

import dchat.node.config.OwnAddress;
import java.net.Inet6Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What is known about the machine of a proxy.
 *
 * @param version what the proxy prints as its version; empty if it is unknown
 */
record ProxyMachine(boolean hasIpv6, String version) {
  static final ProxyMachine UNKNOWN = new ProxyMachine(true, "");

  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

  static ProxyMachine of(SetupProxy proxy) {
    if (!OwnAddress.isOwn(proxy.address())) {
      return UNKNOWN;
    }
    Optional<String> version =
        switch (proxy.kind()) {
          case CADDY -> SetupService.output("caddy", "version");
          case NGINX -> SetupService.output("sh", "-c", "nginx -v 2>&1");
          case HAPROXY, APACHE -> Optional.empty();
        };
    return new ProxyMachine(ownIpv6(), version.orElse(""));
  }

  private static boolean ownIpv6() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .anyMatch(Inet6Address.class::isInstance);
    } catch (SocketException e) {
      return true;
    }
  }

  boolean isAtLeast(int... wanted) {
    Matcher found = VERSION.matcher(version);
    return found.find()
        && Arrays.compare(
                Stream.of(found.group().split("\\.")).mapToInt(Integer::parseInt).toArray(), wanted)
            >= 0;
  }
}
