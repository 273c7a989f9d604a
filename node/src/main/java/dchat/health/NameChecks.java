package dchat.health;

import dchat.chat.health.StoredMatter;
import dchat.health.Observations.Seen;
import dchat.raft.cluster.NodeId;
import dchat.service.NodeName;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The checks of whether clients could fail over, and whether the certificates get renewed. */
final class NameChecks {
  private NameChecks() {}

  /** Returns the last report of a member. */
  interface Reports extends Function<NodeId, Optional<NodeName>> {
    default Optional<NodeName> of(Seen node) {
      return apply(node.member().id());
    }

    default Stream<NodeName> all(Check.Facts facts) {
      return facts.seen().members().stream().flatMap(node -> of(node).stream());
    }

    /** Returns what the common name resolves to on this node. */
    default List<String> records(Check.Facts facts) {
      return apply(facts.seen().status().self()).map(NodeName::commonAddresses).orElse(List.of());
    }

    /** Returns whether the common name leads to a member, and so not to a load balancer. */
    default boolean leadToMembers(Check.Facts facts) {
      return all(facts)
          .anyMatch(name -> !Collections.disjoint(name.ownAddresses(), records(facts)));
    }
  }

  private static Stream<Seen> votersWithOthers(Check.Facts facts) {
    boolean isAlone = facts.seen().status().membership().voters().size() < 2;
    return facts.seen().members().stream().filter(node -> !isAlone && node.member().isVoter());
  }

  /** Clients can't switch to a node, because it has no name of its own. */
  record Unnamed(Reports reports) implements Check {
    @Override
    public String kind() {
      return "unnamed";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return votersWithOthers(facts)
          .flatMap(node -> problem(node, facts).map(why -> finding(node, why)).stream())
          .toList();
    }

    private Optional<String> problem(Seen node, Facts facts) {
      return reports
          .of(node)
          .filter(name -> name.isWanted() || reports.leadToMembers(facts))
          .map(name -> name.problem().isEmpty() ? misdirection(name, facts) : name.problem())
          .filter(why -> !why.isEmpty());
    }

    /**
     * A wildcard record leads every name to all nodes. After a replacement, one may be outdated.
     */
    private String misdirection(NodeName name, Facts facts) {
      boolean isShared =
          !name.url().isEmpty()
              && reports
                      .all(facts)
                      .filter(other -> !other.url().isEmpty() && port(other) == port(name))
                      .filter(o -> !Collections.disjoint(o.nameAddresses(), name.nameAddresses()))
                      .count()
                  > 1;
      boolean isStale =
          !name.url().isEmpty()
              && !name.nameAddresses().isEmpty()
              && !name.ownAddresses().isEmpty()
              && Collections.disjoint(name.nameAddresses(), name.ownAddresses());
      return isShared || isStale
          ? URI.create(name.url()).getHost() + " leads to another machine"
          : "";
    }

    private static int port(NodeName name) {
      return URI.create(name.url()).getPort();
    }

    private Finding finding(Seen node, String why) {
      return Finding.of(
          kind() + ":" + node.name(),
          "Clients can't switch to %s when their server fails: %s.".formatted(node.name(), why),
          "Each node needs a name of its own, in DNS and in its certificate. See"
              + " `dchat manual install/certificates`.",
          true);
    }

    /** A node that has just started reports no problem before it has looked. */
    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return node.filter(seen -> seen.isSteady() && reports.of(seen).isPresent())
          .map(
              seen ->
                  reports.of(seen).orElseThrow().url().isEmpty()
                      ? ""
                      : "Clients can switch to %s now.".formatted(seen.name()));
    }
  }

  /** The common name lacks a member, or leads to a machine that isn't one. */
  record Records(Reports reports) implements Check {
    @Override
    public String kind() {
      return "records";
    }

    @Override
    public List<Finding> find(Facts facts) {
      if (!areAllKnown(facts) || !reports.leadToMembers(facts)) {
        return List.of();
      }
      List<String> records = reports.records(facts);
      List<String> known = reports.all(facts).flatMap(n -> n.ownAddresses().stream()).toList();
      Stream<String> missing =
          votersWithOthers(facts)
              .filter(
                  node ->
                      reports
                          .of(node)
                          .filter(name -> Collections.disjoint(name.ownAddresses(), records))
                          .isPresent())
              .map(node -> node.name() + " has none");
      Stream<String> surplus =
          records.stream().filter(one -> !known.contains(one)).map(one -> one + " isn't a member");
      List<String> faults = Stream.concat(missing, surplus).toList();
      return faults.isEmpty()
          ? List.of()
          : List.of(
              Finding.of(
                  kind(),
                  "The DNS records of the chat's name don't match its nodes: %s."
                      .formatted(String.join(", ", faults)),
                  "First visits and webhooks depend on them. Give the name one record for each"
                      + " node: see `dchat manual install/certificates`.",
                  true));
    }

    private boolean areAllKnown(Facts facts) {
      return facts.seen().members().stream()
          .filter(node -> !node.member().isObserver())
          .allMatch(node -> reports.of(node).filter(n -> !n.ownAddresses().isEmpty()).isPresent());
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      if (areAllKnown(facts) && reports.leadToMembers(facts)) {
        return Optional.of("The DNS records match the nodes again.");
      }
      boolean allLooked =
          facts.seen().members().stream()
              .allMatch(seen -> seen.isSteady() && reports.of(seen).isPresent());
      return Optional.of("").filter(silently -> allLooked);
    }
  }

  /** A node doesn't get its certificate. Single failures are normal while another node is down. */
  record Renewal(Reports reports) implements Check {
    @Override
    public String kind() {
      return "renewal";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return facts.seen().members().stream()
          .flatMap(
              node ->
                  reports.of(node).filter(name -> !name.renewalTrouble().isEmpty()).stream()
                      .map(name -> finding(node, name)))
          .toList();
    }

    private Finding finding(Seen node, NodeName name) {
      return Finding.of(
          kind() + ":" + node.name(),
          "%s can't get a new certificate: %s".formatted(node.name(), name.renewalTrouble()),
          "Check the DNS records, and that port 80 is open on all nodes. To retry now, run `dchat"
              + " setup --acme` on that server. See `dchat manual install/certificates`.",
          name.keepsFailing());
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return node.filter(seen -> seen.isSteady() && reports.of(seen).isPresent())
          .map(seen -> "The certificate of %s is no longer overdue.".formatted(seen.name()));
    }
  }
}
