package dchat.client.tui.outbox;

import dchat.client.api.files.SharedFile;

/**
 * Files on their way to the cluster. Their message holds its place in the outbox meanwhile.
 *
 * @param id of the message
 * @param names what the reader calls them
 * @param sent how many bytes have arrived
 * @param size of all files; 0 if it isn't known yet
 * @param waitingFor why it doesn't go on; may be empty
 */
public record Upload(String id, String names, long sent, long size, String waitingFor) {
  /** Returns the state in one line. */
  public String label() {
    String progress =
        size == 0 ? "" : ", %d %% of %s".formatted(100 * sent / size, SharedFile.words(size));
    return names + progress + (waitingFor.isEmpty() ? "" : " (" + waitingFor + ")");
  }

  /** Returns the reason for holding back the messages behind it. */
  String missing() {
    return "held back, because the upload of " + names + " didn't finish";
  }
}
