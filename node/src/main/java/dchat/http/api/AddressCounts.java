package dchat.http.api;

import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.net.Subnet;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the open connections or streams of each address. Thread-safe. */
public final class AddressCounts {
  private final Map<InetAddress, Integer> counts = new ConcurrentHashMap<>();

  /** Returns the new count for this address. */
  public int add(InetAddress address) {
    return counts.merge(Subnet.site(address), 1, Integer::sum);
  }

  public void remove(InetAddress address) {
    counts.computeIfPresent(Subnet.site(address), (site, n) -> n == 1 ? null : n - 1);
  }

  public int of(InetAddress address) {
    return counts.getOrDefault(Subnet.site(address), 0);
  }

  /**
   * @param what plural noun, for example {@code connections}
   */
  public static Problem tooMany(String what) {
    return Problem.of(
            ProblemType.TOO_MANY_REQUESTS,
            "Too many "
                + what
                + " are open. Close some, or raise dchat.http.limits.connections-per-address.")
        .with("Retry-After", "1");
  }
}
