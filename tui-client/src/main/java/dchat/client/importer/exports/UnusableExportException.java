package dchat.client.importer.exports;

import java.io.IOException;

/** A file can't be imported. The message tells people why, and what to do. */
public final class UnusableExportException extends IOException {
  private static final long serialVersionUID = 1L;

  UnusableExportException(String message) {
    super(message);
  }

  UnusableExportException(String message, IOException cause) {
    super(message, cause);
  }
}
