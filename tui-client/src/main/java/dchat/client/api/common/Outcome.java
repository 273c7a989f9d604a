package dchat.client.api.common;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The outcome of any request to the cluster.
 *
 * @param <T> the type of the answer
 */
public sealed interface Outcome<T> {
  /** The request was executed. A change is committed. */
  record Done<T>(T value) implements Outcome<T> {}

  /** Every other outcome. */
  sealed interface Failed<T> extends Outcome<T> {
    String detail();
  }

  /** The cluster refused the request. Sending it again gives the same answer. */
  record Rejected<T>(String code, String detail) implements Failed<T> {}

  /**
   * The request was sent, but no complete answer arrived. A change may or may not be committed.
   * Retry with the same id to find out.
   */
  record Unknown<T>(String detail) implements Failed<T> {}

  /** No node could serve the request in time, for example without a leader. Nothing was changed. */
  record Unavailable<T>(String detail) implements Failed<T> {}

  /** Returns the answer if the request was executed. */
  default Optional<T> answer() {
    return this instanceof Done<T>(T value) ? Optional.of(value) : Optional.empty();
  }

  /** Returns whether the cluster refused the request with one of these codes. */
  default boolean isRejected(String... codes) {
    return this instanceof Rejected<T> rejected && List.of(codes).contains(rejected.code());
  }

  /** Converts the answer, or keeps the failure. */
  default <U> Outcome<U> map(Function<T, U> convert) {
    return flatMap(value -> new Done<>(convert.apply(value)));
  }

  /** Continues with the answer, or keeps the failure. */
  default <U> Outcome<U> flatMap(Function<T, Outcome<U>> next) {
    return switch (this) {
      case Done<T>(T value) -> next.apply(value);
      case Rejected<T>(String code, String detail) -> new Rejected<>(code, detail);
      case Unknown<T>(String detail) -> new Unknown<>(detail);
      case Unavailable<T>(String detail) -> new Unavailable<>(detail);
    };
  }
}
