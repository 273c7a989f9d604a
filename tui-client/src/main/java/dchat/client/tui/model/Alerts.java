package dchat.client.tui.model;

import dchat.client.api.messages.ChatEvent;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Recent and upcoming notifications.
 *
 * @param rang the times of the latest ones, by what they are limited for
 */
public record Alerts(Map<String, Instant> rang, List<Delayed> delayed) {
  static final Alerts NONE = new Alerts(Map.of(), List.of());

  /** A message on the screen, which notifies unless the user sees it in time. */
  public record Delayed(ChatEvent event, Instant due) {}

  public Alerts {
    rang = Map.copyOf(rang);
    delayed = List.copyOf(delayed);
  }
}
