package dchat.client.demo;

import dchat.client.api.messages.ChatEvent;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The history from one node or event stream, to be compared with the acknowledged messages. One
 * thread may add events while another reads.
 */
final class TourHistory {
  private static final int SHOWN_DIGEST_CHARACTERS = 12;

  private final Map<String, Long> places = new HashMap<>();
  private final List<String> faults = new ArrayList<>();
  private final MessageDigest digest;
  private long last;

  TourHistory() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }

  synchronized void add(ChatEvent event) {
    if (event.index() <= last) {
      faults.add("index " + event.index() + " comes after " + last);
    }
    last = event.index();
    if (places.put(event.id(), event.index()) != null) {
      faults.add("message " + event.id() + " occurs twice");
    }
    digest.update((event + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the index of the last event. */
  synchronized long last() {
    return last;
  }

  /** Returns the number of events. */
  synchronized int size() {
    return places.size();
  }

  /**
   * Returns what is wrong with the history, or an empty list if it contains every acknowledged
   * message once, in order and at its index.
   *
   * @param acknowledged the acknowledged index of each message, by id
   */
  synchronized List<String> faults(Map<String, Long> acknowledged) {
    List<String> all = new ArrayList<>(faults);
    acknowledged.forEach(
        (id, index) -> {
          Long found = places.get(id);
          if (found == null) {
            all.add("message " + id + ", acknowledged with index " + index + ", is lost");
          } else if (!found.equals(index)) {
            all.add(
                "message %s is at index %d, but was acknowledged with %d"
                    .formatted(id, found, index));
          }
        });
    return all;
  }

  /** Returns a hash of all events in order. Call it once. */
  synchronized String fingerprint() {
    return HexFormat.of().formatHex(digest.digest()).substring(0, SHOWN_DIGEST_CHARACTERS);
  }
}
