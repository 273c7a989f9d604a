package dchat.health;

import dchat.chat.health.StoredMatter;
import dchat.health.Observations.Seen;
import dchat.service.PushOutcomes.Report;
import java.util.List;
import java.util.Optional;

/** A push service accepts nothing from the leader, which sends all notifications. */
final class PushCheck implements Check {
  @Override
  public String kind() {
    return "push";
  }

  @Override
  public List<Finding> find(Facts facts) {
    return ofLeader(facts).failing().entrySet().stream()
        .map(one -> failing(one.getKey(), one.getValue()))
        .toList();
  }

  /** In a matter's name, a colon would introduce a node. */
  private Finding failing(String service, int status) {
    return Finding.of(
        kind() + "/" + service.replace(':', '/'),
        "The push service %s keeps failing (%s), so its devices get no notifications or pages."
            .formatted(service, status == 0 ? "no connection or no response" : "HTTP " + status),
        "Check the leader's firewall and outbound proxy, and search its log for `push service`."
            + " See `dchat manual admin/push`.",
        true);
  }

  /** Neither a new leader nor days without a push show that the service works. */
  @Override
  public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
    String service = matter.name().substring(kind().length() + 1).replace('/', ':');
    Report report = ofLeader(facts);
    if (report.working().contains(service)) {
      return Optional.of("The push service %s accepts notifications again.".formatted(service));
    }
    return report.isKnown() && !report.inUse().contains(service)
        ? Optional.of("No device gets notifications through %s any more.".formatted(service))
        : Optional.empty();
  }

  private static Report ofLeader(Facts facts) {
    return facts
        .seen()
        .status()
        .leader()
        .flatMap(leader -> facts.member(leader.id().value()))
        .flatMap(Seen::report)
        .map(NodeReport::pushes)
        .orElse(Report.NONE);
  }
}
