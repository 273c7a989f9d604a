package dchat.http.api;

import dchat.net.Subnet;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Knows the addresses of the cluster's servers. Looks their names up in the background, because
 * that can take seconds.
 */
final class MemberAddresses {
  private final Supplier<Membership> membership;
  private final Executor blocking;

  /** By host name, as of the last look-up. */
  private final Map<String, Set<InetAddress>> found = new ConcurrentHashMap<>();

  private final AtomicBoolean lookingUp = new AtomicBoolean();
  private volatile Membership followed;

  MemberAddresses(Supplier<Membership> membership, Executor blocking) {
    this.membership = membership;
    this.blocking = blocking;
  }

  /** Looks up new members, so that their addresses are known when they are needed. */
  void follow() {
    Membership now = membership.get();
    if (now != followed) {
      followed = now;
      lookUp(now);
    }
  }

  /**
   * Looks up all names again if this isn't the address of a member, because it may be a new one.
   */
  boolean contain(InetAddress address) {
    Membership now = membership.get();
    boolean known =
        now.members().stream()
            .map(MemberAddresses::host)
            .anyMatch(
                host ->
                    Subnet.address(host).filter(address::equals).isPresent()
                        || found.getOrDefault(host, Set.of()).contains(address));
    if (!known) {
      lookUp(now);
    }
    return known;
  }

  private void lookUp(Membership now) {
    List<String> names =
        now.members().stream()
            .map(MemberAddresses::host)
            .filter(host -> Subnet.address(host).isEmpty())
            .toList();
    if (!names.isEmpty() && lookingUp.compareAndSet(false, true)) {
      blocking.execute(
          () -> {
            names.forEach(this::lookUp);
            lookingUp.set(false);
          });
    }
  }

  private void lookUp(String name) {
    try {
      found.put(name, Set.of(InetAddress.getAllByName(name)));
    } catch (UnknownHostException e) {
      // The last known address is more useful than none.
    }
  }

  private static String host(Member member) {
    String address = member.raftAddress();
    return address.substring(0, address.lastIndexOf(':')).replaceAll("[\\[\\]]", "");
  }
}
