package dchat.client.api.threads;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.Locale;
import java.util.stream.Stream;

/** The state of a page. */
public enum PageState {
  WAITING,
  UNANSWERED,
  TAKEN,
  /** A state that only a newer node knows. */
  UNKNOWN;

  @JsonCreator
  static PageState of(String wireName) {
    return Stream.of(values())
        .filter(one -> one.wireName().equals(wireName))
        .findAny()
        .orElse(UNKNOWN);
  }

  /** Returns the name in the API. */
  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
