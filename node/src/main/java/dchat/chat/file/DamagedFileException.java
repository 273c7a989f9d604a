package dchat.chat.file;

/** A part of a file is damaged on this node, and no peer has supplied a good copy. */
public final class DamagedFileException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DamagedFileException(String message) {
    super(message);
  }
}
