package dchat.chat.attention;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a message says about whom it is meant for.
 *
 * @param names those in its text that mean somebody, in lower case
 * @param reached why it reaches which accounts; only in new events, and never sent to clients
 * @param cause why it reaches the account for which it was read
 */
public record Mentioned(List<String> names, Map<Long, Cause> reached, Optional<Cause> cause) {
  public static final Mentioned NOBODY = new Mentioned(List.of(), Map.of(), Optional.empty());

  /**
   * Parses two columns, which may be null.
   *
   * @param names separated by commas
   */
  public static Mentioned stored(String names, String cause) {
    return names == null && cause == null
        ? NOBODY
        : new Mentioned(
            names == null ? List.of() : List.of(names.split(",")),
            Map.of(),
            Optional.ofNullable(cause).map(Cause::ofCode));
  }

  /** Returns this as one account reads it. */
  public Mentioned forReader(long account) {
    return new Mentioned(names, Map.of(), Optional.ofNullable(reached.get(account)));
  }
}
