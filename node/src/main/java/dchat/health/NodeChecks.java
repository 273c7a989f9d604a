package dchat.health;

import dchat.chat.health.StoredMatter;
import dchat.health.NodeReport.Certificate;
import dchat.health.NodeReport.Difference;
import dchat.health.NodeReport.Machine;
import dchat.health.Observations.Seen;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of what each node reports. */
final class NodeChecks {

  private NodeChecks() {}

  /** Adds how to free the space that a repair has left in use, if the disk is short of it. */
  static String withAsideAdvice(String advice, Seen node) {
    return node.machine()
        .filter(disk -> disk.freeBytes() < Math.max(Disk.wanted(disk), SnapshotSpace.wanted(disk)))
        .filter(machine -> !machine.aside().isEmpty())
        .map(
            machine ->
                Finding.limited(
                    ("%s A repair has left the former data of %s in `%s`, in its data folder. If"
                         + " the disk can't hold both copies, move that folder to another disk, or"
                         + " delete it after `dchat recover`: see `dchat manual operate/repair`.")
                        .formatted(advice, node.name(), machine.aside())))
        .orElse(advice);
  }

  private static String size(long bytes) {
    return bytes < 1L << 30
        ? (bytes >> 20) + " MiB"
        : String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1L << 30));
  }

  /** A disk is nearly full. The warning comes before guests and files are refused. */
  record Disk() implements Check {
    private static final long ENOUGH_BYTES = 5L << 30;

    @Override
    public String kind() {
      return "disk";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return facts.seen().members().stream()
          .flatMap(
              node ->
                  node.machine().filter(disk -> disk.freeBytes() < wanted(disk)).stream()
                      .map(disk -> finding(node, disk)))
          .toList();
    }

    private static Finding finding(Seen node, Machine disk) {
      return Finding.of(
          "disk:" + node.name(),
          "The disk of %s is nearly full: %s of %s are free."
              .formatted(node.name(), size(disk.freeBytes()), size(disk.totalBytes())),
          withAsideAdvice(
              "A node with a full disk stops working. Enlarge the disk, or, while it still has"
                  + " space, keep messages and files for a shorter time.",
              node),
          true);
    }

    private static long wanted(Machine disk) {
      return Math.min(disk.totalBytes() / 10, ENOUGH_BYTES);
    }

    /** Needs more than the limit, so that a disk around it isn't reported again and again. */
    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return node.flatMap(Seen::machine)
          .filter(disk -> disk.freeBytes() >= wanted(disk) * 3 / 2)
          .map(disk -> "The disk of %s has free space again.".formatted(node.orElseThrow().name()));
    }
  }

  /** A node couldn't store a snapshot beside its tables, so it might not return from an absence. */
  record SnapshotSpace() implements Check {
    @Override
    public String kind() {
      return "snapshot";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return facts.seen().members().stream()
          .filter(node -> isLacking(node) && !isOnlyVoter(node, facts))
          .map(node -> finding(node, node.machine().orElseThrow()))
          .toList();
    }

    /** A node that is catching up doesn't count, because its tables include the snapshot. */
    static boolean isLacking(Seen node) {
      return node.works()
          && node.machine().filter(disk -> disk.freeBytes() < wanted(disk)).isPresent();
    }

    /** Nothing is written while the only voter is away. */
    private static boolean isOnlyVoter(Seen node, Facts facts) {
      return facts.seen().voters(any -> true).equals(List.of(node.name()));
    }

    private static Finding finding(Seen node, Machine disk) {
      return Finding.of(
          "snapshot:" + node.name(),
          "%s has too little disk space to catch up after a long absence: it needs %s, and %s are free."
              .formatted(node.name(), size(wanted(disk)), size(disk.freeBytes())),
          withAsideAdvice(
              "Enlarge the disk, or keep messages for a shorter time: see"
                  + " `dchat manual install/requirements`.",
              node),
          true);
    }

    /** The extra quarter is for the write-ahead log, and for what is posted during the absence. */
    private static long wanted(Machine disk) {
      return disk.tableBytes() * 5 / 4;
    }

    /** Needs more than the limit, so that a disk around it isn't reported again and again. */
    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      if (isOnlyVoter(node.orElseThrow(), facts)) {
        return Optional.of("");
      }
      return node.filter(Seen::works)
          .flatMap(Seen::machine)
          .filter(disk -> disk.freeBytes() >= wanted(disk) * 11 / 10)
          .map(
              disk ->
                  "%s has enough disk space to catch up again."
                      .formatted(node.orElseThrow().name()));
    }
  }

  /** A node can't repair a file. A repair that works is too quick to be reported. */
  record DamagedFiles() implements Check {
    @Override
    public String kind() {
      return "files";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return facts.seen().members().stream()
          .filter(node -> node.report().filter(report -> report.files().areDamaged()).isPresent())
          .map(
              node ->
                  Finding.of(
                      "files:" + node.name(),
                      "%s has a damaged file that it hasn't been able to repair."
                          .formatted(node.name()),
                      "`dchat cluster status` names the file. New backups may lack it, and old ones"
                          + " aren't deleted meanwhile. See \"Damaged files\" in"
                          + " `dchat manual operate/repair`.",
                      true))
          .toList();
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return node.flatMap(Seen::report)
          .filter(report -> report.files().areChecked())
          .map(report -> "%s has no damaged files any more.".formatted(node.orElseThrow().name()));
    }
  }

  /** A node has set aside messages that the chat lacks. */
  record Unrecovered() implements Check {
    @Override
    public String kind() {
      return "unrecovered";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return facts.seen().members().stream()
          .flatMap(
              node ->
                  node.machine().map(Machine::unrecovered).stream()
                      .filter(folder -> !folder.isEmpty())
                      .map(folder -> finding(node.name(), folder)))
          .toList();
    }

    private static Finding finding(String node, String folder) {
      return Finding.of(
          "unrecovered:" + node,
          "The chat lacks messages that %s has set aside in `%s`.".formatted(node, folder),
          "Run `dchat recover` on that node's data folder, or delete that `aside-` folder: see"
              + " `dchat manual operate/recovery`.",
          true);
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return node.filter(seen -> seen.report().isPresent())
          .map(Seen::name)
          .map("The messages that %s had set aside were recovered or discarded."::formatted);
    }
  }

  /** A certificate expires soon. */
  record Certificates() implements Check {
    private static final Duration NOTICE = Duration.ofDays(14);

    @Override
    public String kind() {
      return "certificate";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return facts.seen().members().stream().flatMap(node -> find(node, facts)).toList();
    }

    private static Stream<Finding> find(Seen node, Facts facts) {
      return node.machine().stream()
          .flatMap(machine -> machine.certificates().stream())
          // A node that orders its certificate reports the failures, which come earlier.
          .filter(one -> !one.isOrdered())
          .filter(one -> one.expiresAtMillis() - facts.nowMillis() < noticeMillis(one))
          .map(one -> finding(node.name(), one, facts.nowMillis()));
    }

    /** Issuers renew a certificate when a third of its lifetime is left, or earlier. */
    private static long noticeMillis(Certificate one) {
      return one.lifetimeMillis() > 0
          ? Math.min(one.lifetimeMillis() / 4, NOTICE.toMillis())
          : NOTICE.toMillis();
    }

    private static Finding finding(String node, Certificate one, long nowMillis) {
      return Finding.of(
          "certificate:" + node + ":" + one.file(),
          "The certificate `%s` of %s %s on %s."
              .formatted(
                  one.file(),
                  node,
                  one.expiresAtMillis() < nowMillis ? "expired" : "expires",
                  Finding.time(one.expiresAtMillis())),
          "Clients and nodes refuse an expired certificate. Renew it; the node needs no restart."
              + " See `dchat manual install/certificates`.",
          true);
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return node.filter(seen -> seen.report().isPresent())
          .map(seen -> "A certificate of %s was renewed.".formatted(seen.name()));
    }
  }

  /** Returns the newest that any node knows: the one that differed forgets when it restarts. */
  private static Optional<Difference> difference(String node, Check.Facts facts) {
    return facts.seen().members().stream()
        .flatMap(member -> member.report().stream())
        .flatMap(report -> report.replicas().differences().stream())
        .filter(difference -> difference.node().equals(node))
        .max(Comparator.comparingLong(Difference::index).thenComparing(Difference::isRepaired));
  }

  private static Stream<Difference> differences(Check.Facts facts) {
    return facts.seen().members().stream().flatMap(node -> difference(node.name(), facts).stream());
  }

  /** A replica differs from the others. */
  record Differs() implements Check {
    @Override
    public String kind() {
      return "differs";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return differences(facts).filter(one -> !one.isRepaired()).map(Differs::finding).toList();
    }

    private static Finding finding(Difference one) {
      return Finding.of(
          "differs:" + one.node(),
          "The data of %s differs from that of another node.".formatted(one.node()),
          one.isDisputed()
              ? "No majority shows which node is right, so nothing is repaired. Start all nodes, or"
                  + " decide with `dchat cluster trust`. See \"Replicas differ\" in"
                  + " `dchat manual operate/repair`."
              : "The node copies the majority's data automatically. Check its disk.",
          true);
    }

    /** After a repair, {@link Repaired} has the message. */
    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      String name = node.orElseThrow().name();
      if (difference(name, facts).isPresent()) {
        return Optional.of(facts.stored().isOpen("repaired:" + name) ? agrees(name) : "");
      }
      return facts.seen().members().stream()
          .flatMap(member -> member.report().stream())
          .filter(report -> report.replicas().agreeing().contains(name))
          .findAny()
          .map(report -> agrees(name));
    }

    private static String agrees(String node) {
      return "The data of %s agrees with the majority's again.".formatted(node);
    }
  }

  /** A replica has differed. The repair takes seconds, but the cause may still be there. */
  record Repaired() implements Check {
    /** Longer than nodes remember it, so that it isn't found again. */
    private static final Duration SHOWN_FOR = Duration.ofHours(25);

    @Override
    public String kind() {
      return "repaired";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return differences(facts)
          .filter(Difference::isRepaired)
          .map(
              one ->
                  Finding.of(
                      "repaired:" + one.node(),
                      "The data of %s differed from the majority's, and has been repaired."
                          .formatted(one.node()),
                      "Check that node's disk and memory: see `dchat manual operate/repair`.",
                      true))
          .toList();
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return facts.nowMillis() - matter.openedAtMillis() > SHOWN_FOR.toMillis()
          ? Optional.of("")
          : Optional.empty();
    }
  }
}
