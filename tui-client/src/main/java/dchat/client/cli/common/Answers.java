package dchat.client.cli.common;

import dchat.client.api.common.Outcome;
import dchat.client.unicode.Sanitizer;
import java.io.PrintWriter;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;

/** Prints what became of a request, in the same words for all commands. */
public final class Answers {
  private Answers() {}

  /**
   * Prints why a request wasn't executed.
   *
   * @param done handles the answer if it was, and returns the exit code
   */
  public static <T> int print(CommandSpec spec, Outcome<T> outcome, ToIntFunction<T> done) {
    return switch (outcome) {
      case Outcome.Done(T answer) -> done.applyAsInt(answer);
      case Outcome.Rejected(String code, String detail) -> refused(spec, code, detail);
      case Outcome.Unknown(String detail) ->
          fail(spec, "outcome unknown: " + detail, ExitCode.UNKNOWN);
      case Outcome.Unavailable(String detail) ->
          fail(spec, "nothing was changed: " + detail, ExitCode.NO_LEADER);
    };
  }

  public static int refused(CommandSpec spec, String code, String detail) {
    return fail(spec, "refused: " + detail + " (" + code + ")", ExitCode.REJECTED);
  }

  /** Prints the reason and returns the exit code. */
  public static int fail(CommandSpec spec, String reason, int exitCode) {
    complain(spec, reason);
    return exitCode;
  }

  /** Prints a line about a problem on standard error. */
  public static void complain(CommandSpec spec, String line) {
    note(spec, "dchat: " + line);
  }

  /** Prints a line for people on standard error, where scripts don't read it. */
  public static void note(CommandSpec spec, String line) {
    write(spec.commandLine().getErr(), line);
  }

  /** Prints a result, and returns the exit code for success. */
  public static int succeed(CommandSpec spec, String line) {
    write(spec.commandLine().getOut(), line);
    return ExitCode.OK;
  }

  private static void write(PrintWriter writer, String line) {
    writer.println(Sanitizer.line(line));
    writer.flush();
  }
}
