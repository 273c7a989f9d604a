package dchat.raft;

import dchat.raft.PeerMessage.Header;
import dchat.raft.PeerMessage.Twins;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Distinguishes a copy of a member, such as a cloned virtual machine, from a member that has moved.
 * Both have its id and its disk, but only a copy runs while the member still answers at the
 * recorded address. If a copy took the member's place, each of the two would lack what the other
 * has acknowledged.
 *
 * <p>So a node that receives a member's message from another address probes the recorded one. If
 * that keeps answering, all members and the copy are notified, and the copy never takes part again.
 * Used only on the RaftActor's thread.
 */
final class Copies {
  /**
   * How many probes the recorded address has to answer, each sent after a message from the other
   * address. Messages from both alone prove nothing, because those from before a move may be late.
   */
  private static final int PROOFS = 2;

  /** A copy falls silent when it is notified, so the warning has to outlast its messages. */
  private static final Duration WARN_FOR = Duration.ofHours(1);

  /** A member that was heard from another address than the recorded one. */
  private static final class Suspect {
    private final Header header;
    private long askedNanos;
    private boolean isAnswerDue;
    private int proofs;

    Suspect(Header header, long askedNanos) {
      this.header = header;
      this.askedNanos = askedNanos;
    }
  }

  private record Place(NodeId node, String address) {}

  private final Replica replica;
  private final Logger log;

  /** When each member was last heard from the address that was recorded at that time. */
  private final Map<Place, Long> heardNanos = new HashMap<>();

  private final Map<Place, Suspect> suspects = new LinkedHashMap<>();

  /** The duplicates found so far, each with the time of its latest report. */
  private final Map<Twins, Long> known = new LinkedHashMap<>();

  Copies(Replica replica, Logger log) {
    this.replica = replica;
    this.log = log;
  }

  /** Returns whether the message may be handled: neither its sender nor this node is a copy. */
  boolean admit(PeerMessage message) {
    if (replica.persistent().findings().copyOf().isPresent() || !isFromOriginal(message)) {
      return false;
    }
    if (message instanceof PeerMessage.TwinsFound news) {
      learn(news.twins());
      return false;
    }
    return true;
  }

  private boolean isFromOriginal(PeerMessage message) {
    Header sender = message.header();
    Optional<Member> member = replica.membership().find(sender.from());
    if (member.isEmpty() || sender.raftAddress().isEmpty()) {
      return true;
    }
    var recorded = new Place(sender.from(), member.get().raftAddress());
    if (sender.raftAddress().get().equals(recorded.address())) {
      heardNanos.put(recorded, replica.nanos());
      if (message instanceof PeerMessage.ReadIndexReply reply && reply.requestId() == 0) {
        onAnswer(sender);
      }
      return true;
    }
    Optional<Twins> copied =
        known.keySet().stream().filter(twins -> isCopyIn(twins, sender)).findFirst();
    if (isTimeToAsk(sender)) {
      copied.ifPresentOrElse(this::announce, () -> ask(recorded));
    }
    Long heard = heardNanos.get(recorded);
    return copied.isEmpty() && (heard == null || hasPassed(PeerDirectory.SILENCE, heard));
  }

  private static boolean isCopyIn(Twins twins, Header node) {
    return twins.node().equals(node.from())
        && node.raftAddress().equals(Optional.of(twins.other()))
        && twins.sharedDisk().isPresent()
        && twins.sharedDisk().equals(node.disk());
  }

  private boolean isTimeToAsk(Header sender) {
    var place = new Place(sender.from(), sender.raftAddress().orElseThrow());
    Suspect suspect = suspects.get(place);
    if (suspect == null || isStale(suspect) || !suspect.header.disk().equals(sender.disk())) {
      suspect = new Suspect(sender, replica.nanos());
      suspects.put(place, suspect);
    } else if (!hasPassed(replica.settings().heartbeatInterval(), suspect.askedNanos)) {
      return false;
    }
    suspect.askedNanos = replica.nanos();
    suspect.isAnswerDue = true;
    return true;
  }

  private boolean isStale(Suspect suspect) {
    return hasPassed(
        replica.settings().electionTimeoutMax().plus(PeerDirectory.SILENCE), suspect.askedNanos);
  }

  /** Probes with a read-index request, which every role answers. The id 0 marks the probe. */
  private void ask(Place recorded) {
    var question = new PeerMessage.ReadIndexRequest(replica.header(), 0);
    replica.directory().sendTo(recorded.node(), recorded.address(), question);
  }

  private void onAnswer(Header original) {
    String address = original.raftAddress().orElseThrow();
    // After a move, the suspect's address becomes the recorded one.
    suspects.remove(new Place(original.from(), address));
    suspects.values().removeIf(this::isStale);
    for (Suspect suspect : suspects.values()) {
      if (suspect.header.from().equals(original.from()) && suspect.isAnswerDue) {
        suspect.isAnswerDue = false;
        if (++suspect.proofs >= PROOFS) {
          announce(
              new Twins(
                  original.from(),
                  address,
                  suspect.header.raftAddress().orElseThrow(),
                  original.disk().filter(disk -> suspect.header.disk().equals(Optional.of(disk)))));
        }
      }
    }
  }

  /** A node that is behind doesn't judge: it may have missed a move, and blame the wrong one. */
  private void announce(Twins twins) {
    if (!replica.hasLiveLeader() || replica.commitIndex() < replica.heardCommitIndex()) {
      return;
    }
    learn(twins);
    var news = new PeerMessage.TwinsFound(replica.header(), twins);
    replica.directory().sendTo(twins.node(), twins.other(), news);
    for (Member member : replica.membership().othersThan(replica.self())) {
      replica.directory().sendTo(member.id(), member.raftAddress(), news);
    }
  }

  private void learn(Twins twins) {
    if (isCopyIn(twins, replica.header())) {
      replica.persistent().foundToBeCopyOf(twins.original());
      log.error("{} {}", replica.self(), trouble().orElseThrow());
      return;
    }
    replica.directory().isAt(twins.node(), twins.original());
    if (known.put(twins, replica.nanos()) == null) {
      log.error("{}", describe(twins));
    }
  }

  /** Returns why this node doesn't take part, if it is a copy. */
  Optional<String> trouble() {
    return replica
        .persistent()
        .findings()
        .copyOf()
        .map(
            original ->
                ("is a copy of the node at %s, which has run at the same time, so it doesn't take"
                        + " part. Stop it. To replace that node, stop both, then start this one"
                        + " with an empty data folder or database")
                    .formatted(original));
  }

  List<String> warnings() {
    return known.entrySet().stream()
        .filter(news -> !hasPassed(WARN_FOR, news.getValue()))
        .map(news -> describe(news.getKey()))
        .toList();
  }

  private static String describe(Twins twins) {
    String second =
        twins.sharedDisk().isPresent()
            ? "The second one is a copy of its data, and is ignored for good. Stop it."
            : "The second one has other data, and is ignored while the first one runs. Stop one.";
    return "%s was heard from two addresses at once, %s and %s. %s"
        .formatted(twins.node(), twins.original(), twins.other(), second);
  }

  private boolean hasPassed(Duration time, long sinceNanos) {
    return replica.nanos() - sinceNanos >= time.toNanos();
  }
}
