package dchat.client.cli.messages;

import java.io.IOException;
import java.util.Optional;

/**
 * Detects that the reader of standard output has ended, even while there is nothing to write. Java
 * notices that only when it writes, but GNU tail can wait for it. Without GNU tail, the next output
 * line detects it.
 */
final class PipeWatch {
  /** The exit code that shells report for a process killed by writing to a closed pipe. */
  private static final int DIED_OF_SIGPIPE = 128 + 13;

  private PipeWatch() {}

  /**
   * Runs {@code readerGone} once the reader has ended. The returned process waits for that, and
   * ends with this one.
   */
  static Optional<Process> start(Runnable readerGone) {
    String waiting =
        "test -p /dev/stdout && exec tail -f --pid=" + ProcessHandle.current().pid() + " /dev/null";
    try {
      Process watch =
          new ProcessBuilder("sh", "-c", waiting)
              .redirectOutput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      watch
          .onExit()
          .thenAccept(
              ended -> {
                if (ended.exitValue() == DIED_OF_SIGPIPE) {
                  readerGone.run();
                }
              });
      return Optional.of(watch);
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
