package dchat.client.tui.model;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What tells a conversation from another one of the same name.
 *
 * @param existed a moment at which it existed, by the cluster's clock. While the id is unknown, a
 *     room that was created later is a different one
 * @param refusedId an id that the name no longer leads to, although nodes still list it
 */
record Origin(Instant existed, OptionalLong permanentId, OptionalLong refusedId) {
  static final Origin UNKNOWN =
      new Origin(Instant.EPOCH, OptionalLong.empty(), OptionalLong.empty());

  /** Returns whether a node's id belongs to another conversation. */
  boolean differsFrom(OptionalLong other) {
    return other.isPresent() && permanentId.isPresent() && !other.equals(permanentId);
  }

  /**
   * @param created empty if it is known to be the same room
   */
  boolean isSame(Optional<Instant> created, OptionalLong other) {
    return other.isPresent() && permanentId.isPresent()
        ? other.equals(permanentId)
        : existed.equals(Instant.EPOCH) || created.filter(at -> at.isAfter(existed)).isEmpty();
  }

  Origin existedAt(Instant at) {
    return existed.isBefore(at) ? new Origin(at, permanentId, refusedId) : this;
  }

  Origin identified(OptionalLong next) {
    return next.isPresent() && !next.equals(refusedId)
        ? new Origin(existed, next, refusedId)
        : this;
  }

  Origin refused(OptionalLong old) {
    return new Origin(existed, OptionalLong.empty(), old).identified(permanentId);
  }
}
