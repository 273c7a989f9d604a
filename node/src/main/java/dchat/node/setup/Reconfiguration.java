package dchat.node.setup;

import dchat.acme.AcmeSettings;
import dchat.node.config.NodeSettings;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StartException.InTheWay;
import dchat.storage.DataPlace;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Changes the names, the certificate or the port of a node that is set up already.
 *
 * @param before its settings
 * @param chosen its names from now on
 */
record Reconfiguration(MachineOptions machine, NodeSettings before, SetupName chosen, int port) {

  /** Checks the options. Returns empty if they ask for no such change. */
  static Optional<Reconfiguration> of(
      MachineOptions machine, NameOptions names, NodeSettings before, InstantSource clock) {
    machine.requireSameMachine(before);
    int oldPort = before.http().port();
    int port =
        machine
            .httpPort()
            .orElse(names.ordersCertificates() && !orders(before) ? SetupName.HTTPS : oldPort);
    if (!names.areGiven() && port == oldPort) {
      return Optional.empty();
    }
    SetupName chosen =
        names
            .over(SetupName.of(before), before.raft().host(), clock, Prompt::confirm)
            .orElseThrow(() -> new BadSettings("--http-port needs --name on this machine."));
    chosen.refuseAsAddress(before.id().value(), URI.create(before.clientUrl()).getHost());
    chosen.refuseProxyPort(port, before.raft().host());
    if (port != oldPort && port != before.clients().formerPort()) {
      SetupChecks.requireFreePort(validPort(port), MachineOptions.ANOTHER_HTTP_PORT);
    }
    if (chosen.acme().isPresent() && !orders(before)) {
      MachineOptions.requirePortEighty();
    }
    return Optional.of(new Reconfiguration(machine, before, chosen, port));
  }

  /** Writes the configuration, and returns whether the node has to be restarted. */
  boolean write() {
    return new SetupChange(machine.folder(), before).apply(chosen, port, machine.data());
  }

  /** Writes the configuration, and restarts the node if necessary. */
  void run(PrintStream out) {
    boolean restarts = write();
    boolean retries = chosen.acme().isPresent() && orders(before);
    if (retries) {
      requestOrder();
    }
    if (!restarts && chosen.proxy().isPresent()) {
      out.print(instructions());
      return;
    }
    if (!restarts) {
      out.println(
          retries
              ? "Nothing has changed. If a certificate is due, the node tries again now."
              : "The node uses this certificate, within ten seconds if it is new.");
      return;
    }
    if (machine.startsService()) {
      SetupService.restart();
    }
    explain(out);
  }

  private void requestOrder() {
    try {
      AcmeSettings.from(before.config()).orElseThrow().requestRetry();
    } catch (IOException e) {
      throw new InTheWay("Can't write to %s. Run this with sudo.".formatted(e.getMessage()), e);
    }
  }

  private void explain(PrintStream out) {
    boolean hasOwnName = chosen.nodeHost().filter(name -> !name.equals(SetupName.OFF)).isPresent();
    out.println(
        "%s is configured for %s.%s Run the same command on the other machines%s."
            .formatted(
                before.id(),
                chosen.url(port),
                machine.startsService() ? "" : " Restart it now.",
                hasOwnName
                    ? ", each with its own --node-name"
                    : chosen
                        .proxy()
                        .map(used -> ", with --proxy-address " + used.address())
                        .orElse("")));
    int closed = before.clients().formerPort();
    if (port != before.http().port()
        && chosen.proxy().filter(used -> used.port() == before.http().port()).isEmpty()) {
      out.println(
          "Port %d stays open for older links and webhooks%s."
              .formatted(
                  before.http().port(),
                  closed > 0 && closed != port ? ", but " + closed + " doesn't" : ""));
    }
    Optional<String> former =
        SetupName.of(before).map(SetupName::host).filter(host -> !host.equals(chosen.host()));
    if (former.isPresent()) {
      out.println(
          former.get()
              + " no longer works on this machine. Update the URLs in webhooks, bots and links.");
      out.println("Users must sign in and allow notifications again under the new name.");
    }
    if (before.accounts().oidc().isPresent()
        && !SetupName.of(before)
            .map(name -> name.url(before.http().port()))
            .orElse("")
            .equals(chosen.url(port))) {
      out.println("Add this redirect URI at your provider: " + chosen.url(port) + "/sign-in");
    }
    if (SetupName.of(before).filter(SetupName::isTrusted).isPresent() && !chosen.isTrusted()) {
      out.println("Browsers will show a warning until you add --certificate or --acme.");
    }
    out.println();
    out.print(instructions());
  }

  private String instructions() {
    List<URI> others =
        chosen.proxy().isPresent() && before.data() instanceof DataPlace.Folder(Path data)
            ? Installation.otherVoters(before, data)
            : List.of();
    URI own = URI.create("https://" + before.raft().host() + ":" + port);
    return chosen.instructions(before.id().value(), own, others, machine.folder());
  }

  private static boolean orders(NodeSettings settings) {
    return SetupName.of(settings).flatMap(SetupName::acme).isPresent();
  }

  private static int validPort(int port) {
    if (port < 1 || port > 65_535) {
      throw new BadSettings("--http-port must be 1 to 65535, not " + port + ".");
    }
    return port;
  }
}
