package dchat.raft;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Knows the other nodes' addresses, for peers and for clients, and sends messages to them. Used
 * only on the RaftActor's thread.
 *
 * <p>An address can be known from the log, from the configuration and from the node itself. After a
 * move, the log's is outdated, and so are some configurations. So the log's address counts as long
 * as the node is heard from there. {@link Copies} keeps a copy from passing for a node that moved.
 */
final class PeerDirectory {
  /** Nodes send each other something at least once a second. */
  static final Duration SILENCE = Duration.ofSeconds(5);

  private final NodeId self;
  private final String raftAddress;
  private final PeerTransport transport;
  private final Supplier<Membership> membership;
  private final LongSupplier monotonicNanos;
  private final Map<NodeId, String> configured;

  /** The address that each node has announced last. */
  private final Map<NodeId, String> introduced = new TreeMap<>();

  /** When each node was last heard from an address. Another node at that address doesn't count. */
  private final Map<Place, Long> heardNanos = new HashMap<>();

  private record Place(NodeId node, String address) {}

  private final Map<NodeId, String> clientUrls = new TreeMap<>();
  private final Map<NodeId, String> newAddresses = new TreeMap<>();
  private final Map<NodeId, String> disks = new TreeMap<>();

  /** The membership that {@link #completed} was built from. */
  private Optional<Membership> completedFrom = Optional.empty();

  private Membership completed = new Membership(List.of());

  /**
   * @param membership returns the membership in force
   */
  PeerDirectory(RaftActor.Setup setup, Supplier<Membership> membership) {
    this.self = setup.self();
    this.raftAddress = setup.raftAddress();
    this.transport = setup.transport();
    this.membership = membership;
    this.monotonicNanos = setup.monotonicNanos();
    this.configured = setup.configuredAddresses();
    clientUrls.put(self, setup.clientUrl());
    newAddresses.put(self, raftAddress);
    disks.put(self, setup.disk());
  }

  // --- what nodes have announced

  /** Records where the sender of a message can be reached. */
  void heard(PeerMessage.Header from) {
    if (from.raftAddress().isPresent()) {
      String address = from.raftAddress().get();
      introduced.put(from.from(), address);
      heardNanos.put(new Place(from.from(), address), monotonicNanos.getAsLong());
    }
  }

  /** Records the address at which a node is known to be, which replaces what was heard before. */
  void isAt(NodeId id, String raftAddress) {
    introduced.put(id, raftAddress);
  }

  /** Records where clients reach {@code id}. */
  void clientUrlIs(NodeId id, String url) {
    learn(clientUrls, id, url);
  }

  /** Records with which disk {@code id} takes part. */
  void diskIs(NodeId id, Optional<String> disk) {
    disk.ifPresent(present -> learn(disks, id, present));
  }

  /** Returns the disk that {@code id} has reported last. */
  Optional<String> disk(NodeId id) {
    return Optional.ofNullable(disks.get(id));
  }

  private void learn(Map<NodeId, String> known, NodeId id, String value) {
    if (!value.equals(known.put(id, value))) {
      completedFrom = Optional.empty();
    }
  }

  // --- where nodes are

  /** Finds a member, or another node that has announced its address. */
  Optional<Member> find(NodeId id) {
    return membership
        .get()
        .find(id)
        .or(
            () ->
                Optional.ofNullable(introduced.get(id)).map(address -> Member.voter(id, address)));
  }

  /** Finds a node, with its latest client URL. */
  Optional<Member> findWithUrl(NodeId id) {
    return find(id)
        .map(
            member ->
                Optional.ofNullable(clientUrls.get(id)).map(member::withClientUrl).orElse(member));
  }

  /** Returns the member with the address at which it can be reached now. */
  Member present(Member member) {
    String logged = member.raftAddress();
    String latest =
        Optional.ofNullable(introduced.get(member.id()))
            .or(() -> Optional.ofNullable(configured.get(member.id())))
            .orElse(logged);
    boolean staysThere = latest.equals(logged) || isHeardFrom(member.id(), logged);
    if (!staysThere && isHeardFrom(member.id(), latest)) {
      learn(newAddresses, member.id(), latest);
    } else if (newAddresses.remove(member.id()) != null) {
      completedFrom = Optional.empty();
    }
    return staysThere ? member : member.withRaftAddress(latest);
  }

  private boolean isHeardFrom(NodeId id, String address) {
    Long heard = heardNanos.get(new Place(id, address));
    return heard != null && monotonicNanos.getAsLong() - heard < SILENCE.toNanos();
  }

  // --- the membership with what was learned since

  /**
   * Returns the membership with every client URL, address and disk learned since. Disks are
   * recorded only when all members have reported one.
   */
  Membership completedMembership() {
    Membership present = membership.get();
    // Called after every message, while the membership hardly ever changes.
    if (completedFrom.isEmpty() || completedFrom.get() != present) {
      completedFrom = Optional.of(present);
      boolean allReport =
          present.members().stream().allMatch(member -> disks.containsKey(member.id()));
      completed = complete(present, present.recordsDisks() || allReport);
    }
    return completed;
  }

  /** Returns the members of a chat that begins, with the disks of those who elected its leader. */
  Membership foundingMembership() {
    return complete(membership.get(), true);
  }

  private Membership complete(Membership present, boolean withDisks) {
    Membership result = present;
    for (Member old : present.members()) {
      NodeId id = old.id();
      Member member = old;
      if (clientUrls.containsKey(id)) {
        member = member.withClientUrl(clientUrls.get(id));
      }
      if (newAddresses.containsKey(id)) {
        member = member.withRaftAddress(newAddresses.get(id));
      }
      if (withDisks && member.disk().isEmpty() && disks.containsKey(id)) {
        member = member.withDisk(disks.get(id));
      }
      result = result.withUpdated(member);
    }
    return result;
  }

  // --- sending

  /**
   * Answers a node at the address that it has announced, or sends to a member. Does nothing for any
   * other id.
   */
  void send(NodeId to, PeerMessage message) {
    senderTo(to).accept(message);
  }

  /** Sends to exactly that address, wherever the node was heard last. */
  void sendTo(NodeId node, String address, PeerMessage message) {
    transport.send(Member.voter(node, address), message);
  }

  /**
   * Sends to every other voter. While a voter isn't heard from the log's address, it is also asked
   * at the configured one.
   */
  void sendToVoters(PeerMessage message) {
    for (Member voter : membership.get().voters()) {
      if (!voter.id().equals(self)) {
        addressesOf(voter)
            .forEach(address -> transport.send(voter.withRaftAddress(address), message));
      }
    }
  }

  private Set<String> addressesOf(Member voter) {
    Set<String> addresses = new TreeSet<>(Set.of(voter.raftAddress()));
    if (!isHeardFrom(voter.id(), voter.raftAddress())) {
      Optional.ofNullable(configured.get(voter.id())).ifPresent(addresses::add);
    }
    return addresses;
  }

  /** Returns a sender to the node's current address that other threads may use. */
  Consumer<PeerMessage> senderTo(NodeId to) {
    Optional<Member> member = find(to);
    Optional<String> announced = Optional.ofNullable(introduced.get(to));
    Optional<Member> receiver =
        member.map(found -> announced.map(found::withRaftAddress).orElse(found));
    return message -> receiver.ifPresent(found -> transport.send(found, message));
  }
}
