package dchat.node.setup;

import dchat.node.config.StartException.InTheWay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/** Checks this machine before anything is written. */
final class SetupChecks {
  private static final long NEEDED_MIB = 512;

  private SetupChecks() {}

  /** Refuses an address that doesn't belong to this machine, because it is nearly always a typo. */
  static void requireOwnAddress(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      if (!address.isAnyLocalAddress() && NetworkInterface.getByInetAddress(address) != null) {
        return;
      }
      List<String> own = ownAddresses();
      throw new InTheWay(
          "%s isn't an address of this machine, which has %s. Give one of them with --address, or add --nat if others reach it at %s."
              .formatted(host, own.isEmpty() ? "none" : String.join(", ", own), host));
    } catch (UnknownHostException e) {
      throw new InTheWay(host + " is unknown here. Give an IP address with --address.", e);
    } catch (SocketException e) {
      throw new InTheWay("can't list this machine's addresses: " + e.getMessage(), e);
    }
  }

  /** Returns the IPv4 addresses at which other machines might reach this one. */
  static List<String> ownAddresses() {
    try {
      return Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> address.getAddress().length == 4 && !address.isLoopbackAddress())
          .map(InetAddress::getHostAddress)
          .toList();
    } catch (SocketException e) {
      return List.of();
    }
  }

  /**
   * @param otherwise what else the administrator can do
   */
  static void requireFreePort(int port, String otherwise) {
    try {
      new ServerSocket(port).close();
    } catch (IOException e) {
      throw new InTheWay(
          String.valueOf(e.getMessage()).contains("Permission denied")
              ? "Only root can use port %d. Run this with sudo, or %s.".formatted(port, otherwise)
              : "Port %d is in use. Stop the program that uses it, or %s."
                  .formatted(port, otherwise),
          e);
    }
  }

  /** Refuses a folder whose disk is nearly full. */
  static void requireSpace(Path folder) {
    Path existing = folder.toAbsolutePath();
    while (!Files.exists(existing)) {
      existing = existing.getParent();
    }
    try {
      long free = Files.getFileStore(existing).getUsableSpace() >> 20;
      if (free < NEEDED_MIB) {
        throw new InTheWay(
            "The disk of %s has only %d MiB left. Free at least %d MiB, or mount a larger disk there."
                .formatted(folder, free, NEEDED_MIB));
      }
    } catch (IOException e) {
      throw new InTheWay("can't tell how much space " + folder + " has: " + e.getMessage(), e);
    }
  }
}
