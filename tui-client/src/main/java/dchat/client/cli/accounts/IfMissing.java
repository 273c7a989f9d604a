package dchat.client.cli.accounts;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dchat.client.api.Call;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ApiOptions;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option that lets a script repeat a command which creates something and prints its secret. */
final class IfMissing {
  private static final String NAME_TAKEN = "name-taken";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--if-missing",
      description =
          "If it already exists, keep its secret, print none, and apply the options that you give."
              + " Fails if it has stopped.")
  private boolean isGiven;

  /** Refuses to reuse what has the name. */
  static <T> Outcome<T> conflict(String detail) {
    return new Outcome.Rejected<>(NAME_TAKEN, detail);
  }

  /**
   * Sends the call, and returns the exit code. It tries to create first, because only the leader
   * knows for certain that a name is free.
   *
   * @param created prints the answer of the call
   * @param reuse checks and updates what has the name, and returns notes about it
   */
  int create(
      ApiOptions api,
      String name,
      Call<?> call,
      ToIntFunction<Outcome<Reply>> created,
      Supplier<Outcome<List<String>>> reuse) {
    Outcome<Reply> outcome = api.send(call.returning(Reply.class));
    if (!isGiven || !outcome.isRejected(NAME_TAKEN)) {
      return created.applyAsInt(outcome);
    }
    return Answers.print(
        spec,
        reuse.get(),
        notes -> {
          api.print(
              new Reply(JsonNodeFactory.instance.objectNode().put("name", name), true), List.of());
          return api.remark(notes);
        });
  }
}
