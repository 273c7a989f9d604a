package dchat.node.setup;

import dchat.node.config.NodeSettings;
import dchat.node.restore.Restoration;
import dchat.node.restore.Restoration.Restored;
import dchat.service.MailSettings;
import dchat.storage.WorkFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes this machine the first server of a restored chat. */
record SetupRestore(Restoration restoration, PrintStream out) {
  private static final Pattern NUMBERED = Pattern.compile("(.*)-([0-9]{1,6})");

  /** Restores the whole backup before it touches a running node. */
  void run(Installation installation, MachineOptions machine)
      throws IOException, SQLException, GeneralSecurityException {
    String next = successor(restoration.header().cluster());
    String unused = installation.formerCluster().equals(Optional.of(next)) ? successor(next) : next;
    SetupPlan plan =
        installation.plan(machine.clusterName().orElse(unused), Optional.empty(), Optional.empty());
    Restored restored;
    try (var work = new WorkFolder(WorkFolder.Work.RESTORE, plan.data(), out)) {
      restored = restoration.fill(work.path());
      SetupFiles.inheritOwner(work.path());
      installation.install(plan, work::publish);
    }
    restoration.report(restored, plan.data());
    out.printf(
        "%nThe cluster is now called %s, and has a new join code, admin token and CA.%n%n",
        plan.cluster());
    installation.explain(
        plan, "Delete the DNS records of all other addresses until their machines have joined.");
    out.println("On a machine of the old cluster, add --start-over to it.");
    out.println();
    reportMissing(restored, machine.config());
    if (installation.nightly().isEmpty() && SetupBackups.current().isEmpty()) {
      out.println("Missing: nightly backups. Run: sudo dchat setup --backups DIR");
    }
    if (installation.formerCluster().isEmpty()) {
      out.printf(
          "Backups contain no settings. Add yours to %s and restart the node before other machines"
              + " join, so that they copy them.%n",
          machine.config());
    }
  }

  /** Returns chat-2 for chat, and chat-3 for chat-2. */
  private static String successor(String cluster) {
    Matcher name = NUMBERED.matcher(cluster);
    return name.matches()
        ? "%.56s-%s".formatted(name.group(1), Integer.parseInt(name.group(2)) + 1)
        : "%.56s-2".formatted(cluster);
  }

  private void reportMissing(Restored restored, Path config) {
    NodeSettings settings = SetupName.settings(config);
    if (settings.clients().publicHost().isEmpty()) {
      out.println(
          "Missing: a DNS name. If the chat had one, run: sudo dchat setup --name NAME --acme (or"
              + " --proxy)");
    }
    if (settings.accounts().oidc().isEmpty() && !restored.issuers().isEmpty()) {
      out.printf(
          "Missing: single sign-on (dchat.accounts.oidc). Accounts are linked to %s%n",
          String.join(", ", restored.issuers()));
    }
    if (settings.mail().isEmpty()
        && restored.mailAddresses() > 0
        && !MailSettings.isTurnedOff(settings.config().getConfig("dchat.mail"))) {
      out.println("Missing: e-mail (dchat.mail). Confirmed addresses: " + restored.mailAddresses());
    }
    for (Map.Entry<String, URI> hook : restored.targets().entrySet()) {
      URI url = hook.getValue();
      if (settings.clients().hookTargets().refusal(url).isPresent()) {
        out.printf(
            "Missing: %s://%s in dchat.http.hooks.allowed-targets, for the webhook %s%n",
            url.getScheme(), url.getAuthority(), hook.getKey());
      }
    }
  }
}
