package dchat.client.api.events;

/** Ends the reading loop while a frame is being handled. */
final class SessionOverException extends RuntimeException {
  private final String code;

  SessionOverException(String code, String detail) {
    super(detail, null, false, false);
    this.code = code;
  }

  String code() {
    return code;
  }
}
