package dchat.chat.command;

import java.util.List;

/** Commands for push notifications. */
public sealed interface PushCommand extends LogCommand {

  /**
   * Lets this session's device get notifications while the chat is closed there.
   *
   * @param muted conversations that older entries have muted on this device; stored, but ignored
   * @param address at the push service of the browser; empty to get none any longer
   * @param key the browser's public key, and {@code secret} its secret, for encryption
   */
  @Stored(name = "set_push", format = 7, array = true)
  record SetPush(SessionRef session, List<String> muted, String address, String key, String secret)
      implements PushCommand, InSession {
    public static final int MAX_MUTED = 1_000;

    /**
     * @throws IllegalArgumentException if too many conversations are muted
     */
    public SetPush {
      if (muted.size() > MAX_MUTED) {
        throw new IllegalArgumentException("too many muted conversations");
      }
      muted = List.copyOf(muted);
    }
  }

  /**
   * Gives the chat the keys with which it signs notifications, unless it has some. All devices
   * trust the first ones.
   */
  @Stored(name = "found_push", format = 7)
  record FoundPush(String publicKey, String privateKey) implements PushCommand, ByNode {}

  /**
   * Records which notifications the leader has sent, so that the next one doesn't repeat them.
   *
   * @param upTo the log index up to which nothing is left to send
   * @param ended addresses of devices that no longer exist, as their push service has reported
   */
  @Stored(name = "record_push", format = 7)
  record RecordPush(long upTo, List<String> ended) implements PushCommand, ByNode {}
}
