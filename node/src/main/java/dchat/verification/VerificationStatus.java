package dchat.verification;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What this node has learned from verifications since its start.
 *
 * @param verifiedAt when a majority last had the same tables as this node
 */
public record VerificationStatus(
    Optional<Latest> latest, List<Difference> differences, Optional<Instant> verifiedAt) {

  /** The status before the first verification. */
  public static final VerificationStatus NONE =
      new VerificationStatus(Optional.empty(), List.of(), Optional.empty());

  /**
   * The latest verification.
   *
   * @param complete whether every member has reported, or the time for that is over
   * @param hashingTime how long this node took; empty until it is done
   */
  public record Latest(
      long index, Comparison comparison, boolean complete, Optional<Duration> hashingTime) {}
}
