package dchat.node.setup;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.http.api.AdminToken;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StartException.InTheWay;
import dchat.node.setup.SetupPeer.Peer;
import dchat.raft.cluster.NodeId;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Adds this machine to a running cluster.
 *
 * @param replaced the lost member whose place it takes
 */
record SetupJoin(
    JoinCode code, Optional<String> replaced, Map<String, String> environment, PrintStream out) {

  /** Returns the backups to schedule. */
  Optional<SetupBackups> run(Installation installation, MachineOptions machine, InstantSource clock)
      throws IOException, GeneralSecurityException {
    if (machine.isOpen() && !code.open()
        || !machine.clusterName().orElse(code.cluster()).equals(code.cluster())) {
      throw new BadSettings("With --join, the code decides --cluster-name and --open.");
    }
    SetupPlan alone = installation.plan(code.cluster(), Optional.of(code), replaced);
    AdminToken token = currentToken();
    try (var peer = new SetupPeer(code, token)) {
      List<Peer> members = peer.members(code.url(), clock.instant());
      Optional<Peer> lost = replaced.map(id -> lost(id, members, peer));
      SetupPlan plan = joining(alone, members);
      var copied = new CopiedSettings(peer.settings(code.url()), plan.name().isPresent());
      installation.install(
          plan,
          plan.code(code.secret()),
          token,
          copied,
          () -> {
            Installation.allowFirstStart(plan);
            replaced.ifPresent(id -> peer.remove(plan.members(), new NodeId(id)));
          });
      installation.explain(
          plan,
          lost.flatMap(Peer::url)
              .map(URI::getHost)
              .filter(host -> !host.equals(plan.address()))
              .map("Delete the DNS records of the lost machine's address, %s."::formatted)
              .orElse(""));
      Optional<SetupBackups> nightly = copied.adoptBackups(installation.nightly());
      copied.report(out);
      return nightly;
    }
  }

  /** On a configured machine, the launcher puts the old cluster's token into the environment. */
  private AdminToken currentToken() throws GeneralSecurityException {
    AdminToken first = code.firstAdminToken();
    Config given =
        ConfigFactory.parseMap(
            Map.of(
                "admin-token", environment.getOrDefault("DCHAT_ADMIN_TOKEN", ""),
                "admin-token-file", environment.getOrDefault("DCHAT_ADMIN_TOKEN_FILE", "")));
    List<Supplier<Optional<AdminToken>>> sources =
        List.of(
            () -> AdminToken.from(given),
            () -> Optional.of(first),
            () ->
                Prompt.secret("Current admin token, from /etc/dchat/admin-token on a member")
                    .map(AdminToken::of));
    for (var source : sources) {
      Optional<AdminToken> token = source.get();
      if (token.isPresent()) {
        try (var peer = new SetupPeer(code, token.get())) {
          if (peer.isAuthorized(code.url())) {
            return token.get();
          }
        }
      }
    }
    throw new InTheWay(
        "The cluster's admin token has been replaced. Copy the current /etc/dchat/admin-token from"
            + " a member, and run: sudo DCHAT_ADMIN_TOKEN_FILE=FILE dchat setup --join ...");
  }

  private Peer lost(String id, List<Peer> members, SetupPeer peer) {
    Optional<Peer> lost = members.stream().filter(member -> member.id().equals(id)).findAny();
    if (lost.isEmpty()) {
      throw new InTheWay(
          "%s isn't a member. The members are %s. If it was removed already, use --id instead of --replace."
              .formatted(id, members.stream().map(Peer::id).collect(Collectors.joining(", "))));
    }
    if (lost.get().url().filter(peer::isReady).isPresent()) {
      throw new InTheWay(
          id + " is still running. Check the name with 'dchat cluster status', or stop it first.");
    }
    return lost.get();
  }

  private SetupPlan joining(SetupPlan plan, List<Peer> members) {
    boolean taken = members.stream().anyMatch(member -> member.id().equals(plan.id()));
    if (taken && !replaced.equals(Optional.of(plan.id()))) {
      throw new InTheWay(
          "%s is already a member. If this machine takes its place, add --replace %s. Otherwise choose another name with --id."
              .formatted(plan.id(), plan.id()));
    }
    List<URI> urls =
        members.stream()
            .filter(member -> !replaced.equals(Optional.of(member.id())))
            .flatMap(member -> member.url().stream())
            .toList();
    return plan.joining(urls.isEmpty() ? List.of(code.url()) : urls);
  }
}
