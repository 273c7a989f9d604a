package dchat.node.config;

import java.util.function.Supplier;

/**
 * Why a node can't start, in one line for the user. When it is thrown, nothing has been changed.
 */
public sealed class StartException extends RuntimeException {
  StartException(String line) {
    super(line);
  }

  StartException(String line, Throwable cause) {
    super(line, cause);
  }

  /** The configuration is wrong, so the same start will fail again. */
  public static final class BadSettings extends StartException {
    public BadSettings(String line) {
      super(line);
    }

    public BadSettings(String line, Throwable cause) {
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
  public static final class InTheWay extends StartException {
    public InTheWay(String line) {
      super(line);
    }

    public InTheWay(String line, Throwable cause) {
      super(line, cause);
    }
  }
}
