package dchat.client.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** The outcome of a request to the cluster. */
public sealed interface Outcome {
  /**
   * The request was executed. A change is committed.
   *
   * @param replayed whether it was committed before, so that the cluster only repeated its answer
   */
  record Done(JsonNode body, boolean replayed) implements Outcome {
    /** Returns the log index of a command. */
    public long index() {
      return body.path("index").asLong();
    }
  }

  /** Every other outcome. */
  sealed interface Failed extends Outcome {
    String detail();
  }

  /** The cluster refused the request. Sending it again gives the same answer. */
  record Rejected(String code, String detail) implements Failed {}

  /** A change may or may not be committed. Retry with the same id to find out. */
  record Unknown(String detail) implements Failed {}

  /** No node accepted the request in time. It was not executed. */
  record NoLeader(String detail) implements Failed {}

  /** Returns the body of the answer if the request was executed. */
  default Optional<JsonNode> answer() {
    return this instanceof Done done ? Optional.of(done.body()) : Optional.empty();
  }

  /** Returns whether the cluster refused the request with one of these codes. */
  default boolean isRejected(String... codes) {
    return this instanceof Rejected rejected && List.of(codes).contains(rejected.code());
  }
}
