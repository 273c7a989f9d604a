package dchat.client.api.transport;

import java.time.Duration;

/** Compares durations. */
final class Durations {
  private Durations() {}

  static Duration longer(Duration a, Duration b) {
    return a.compareTo(b) > 0 ? a : b;
  }

  static Duration shorter(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }
}
