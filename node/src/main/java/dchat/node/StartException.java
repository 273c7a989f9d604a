package dchat.node;

import java.util.function.Supplier;

/**
 * Why a node can't start, in one line for the user. When it is thrown, nothing has been changed.
 */
sealed class StartException extends RuntimeException {
  StartException(String line) {
    super(line);
  }

  StartException(String line, Throwable cause) {
    super(line, cause);
  }

  /** The configuration is wrong, so the same start will fail again. */
  static final class BadSettings extends StartException {
    BadSettings(String line) {
      super(line);
    }

    BadSettings(String line, Throwable cause) {
      super(line, cause);
    }

    /** Returns a value, or says why the setting with this key isn't one. */
    static <T> T named(String key, Supplier<T> value) {
      try {
        return value.get();
      } catch (IllegalArgumentException e) {
        throw new BadSettings(key + ": " + e.getMessage(), e);
      }
    }
  }

  /** Something outside the configuration prevents the start, such as a port in use. */
  static final class InTheWay extends StartException {
    InTheWay(String line) {
      super(line);
    }

    InTheWay(String line, Throwable cause) {
      super(line, cause);
    }
  }
}
