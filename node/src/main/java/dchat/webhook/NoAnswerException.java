package dchat.webhook;

/** A program gave no usable answer. The message is a part of a sentence that people can read. */
final class NoAnswerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NoAnswerException(String why) {
    super(why);
  }

  NoAnswerException(String why, Throwable cause) {
    super(why, cause);
  }
}
