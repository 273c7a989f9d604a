package dchat.chat.search;

/** A search that can't be run. The message tells the person who typed it what to change. */
public final class InvalidSearchException extends RuntimeException {
  InvalidSearchException(String message) {
    super(message, null, false, false);
  }
}
