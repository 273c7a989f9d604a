package dchat.node.setup;

import dchat.net.PrivateNetworks;
import dchat.net.Subnet;
import dchat.node.config.StartException.BadSettings;
import dchat.node.setup.SetupProxy.Kind;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code dchat setup} about a reverse proxy. */
final class ProxyOptions {
  @Option(
      names = "--proxy",
      paramLabel = "PROXY",
      description =
          "Instead of --acme: serve the name through your caddy, nginx, haproxy or apache, and"
              + " print its configuration. 'off' disables this.")
  private Optional<String> kind = Optional.empty();

  @Option(
      names = "--proxy-address",
      paramLabel = "IP",
      description =
          "The address from which the proxy connects, or its network if that address changes, such"
              + " as 172.18.1.0/24. Default: this machine's.")
  private Optional<String> address = Optional.empty();

  @Option(
      names = "--proxy-port",
      paramLabel = "PORT",
      description = "The port at which people reach the proxy. Default: 443.")
  private Optional<Integer> port = Optional.empty();

  boolean areGiven() {
    return kind.isPresent() || address.isPresent() || port.isPresent();
  }

  /** Combines the options with the proxy that the machine has. */
  Optional<SetupProxy> over(Optional<SetupProxy> present, String ownAddress) {
    Optional<Kind> chosen =
        kind.isPresent() ? kind.flatMap(ProxyOptions::kind) : present.map(SetupProxy::kind);
    if (chosen.isEmpty() && (address.isPresent() || port.isPresent())) {
      throw new BadSettings("--proxy-address and --proxy-port need --proxy.");
    }
    if (port.filter(given -> given < 1 || given > 65_535).isPresent()) {
      throw new BadSettings("--proxy-port must be 1 to 65535, not " + port.get() + ".");
    }
    if (chosen.isEmpty()) {
      return Optional.empty();
    }
    String from = numeric(address.or(() -> present.map(SetupProxy::address)).orElse(ownAddress));
    if (Subnet.isLoopback(from.split("/")[0]) && !Subnet.isLoopback(ownAddress)) {
      throw new BadSettings(
          "The proxy will connect to %s, so it won't come from %s. Give its machine's IP address with --proxy-address. To join a server whose own address is %2$s, change that address first: see 'dchat manual operate/membership'."
              .formatted(ownAddress, from));
    }
    int at = port.or(() -> present.map(SetupProxy::port)).orElse(SetupName.HTTPS);
    return Optional.of(new SetupProxy(chosen.get(), from, at));
  }

  /** Returns empty for none. */
  static Optional<Kind> kind(String typed) {
    String name = typed.strip();
    if (name.isEmpty() || name.equalsIgnoreCase(SetupName.OFF)) {
      return Optional.empty();
    }
    return Optional.of(
        Stream.of(Kind.values())
            .filter(known -> name.matches("(?i)" + known + "2?"))
            .findAny()
            .orElseThrow(
                () ->
                    new BadSettings(
                        "The proxy must be caddy, nginx, haproxy or apache, not '%s'. For another one, choose any of these and adapt its lines."
                            .formatted(typed))));
  }

  private static String network(String typed) {
    try {
      Subnet network = Subnet.parse(typed);
      if (network.hasHostBits()) {
        // As "ip address" prints it, which would trust the proxy's whole network.
        throw new BadSettings(
            "'%s' is an address with a network's size. Give --proxy-address either the address alone, or the network."
                .formatted(typed));
      }
      boolean isPrivate = PrivateNetworks.contain(typed.split("/")[0]);
      if (isPrivate ? network.isWiderThan(8, 7) : network.isWiderThan(24, 48)) {
        throw new BadSettings(
            "Anyone in %s could forge a client's address. Give only the proxy's network with --proxy-address."
                .formatted(typed));
      }
      return typed.replaceAll("\\s", "");
    } catch (IllegalArgumentException e) {
      throw new BadSettings("--proxy-address: " + e.getMessage() + ".", e);
    }
  }

  private static String numeric(String host) {
    if (host.contains("/")) {
      return network(host);
    }
    try {
      return Subnet.address(host).isPresent()
          ? host.strip()
          : InetAddress.getByName(host).getHostAddress();
    } catch (UnknownHostException e) {
      throw new BadSettings(host + " is unknown here. Give an IP address with --proxy-address.", e);
    }
  }
}
