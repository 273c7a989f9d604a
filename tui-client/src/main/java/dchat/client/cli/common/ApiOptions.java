package dchat.client.cli.common;

import dchat.client.api.Call;
import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.ClusterChange;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.files.SharedFile;
import dchat.client.local.DownloadFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Options of commands that send one request to the HTTP API and print the answer. They act on
 * behalf of the signed-in user, or as administrator if the admin token is given.
 */
public final class ApiOptions {
  private static final Set<String> NEEDS_SIGN_IN =
      Set.of("sign-in-required", "session-ended", "session-superseded");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private NodesOption nodes;
  @Mixin private NameOption name;
  @Mixin private AdminTokenOption adminToken;
  @Mixin private TimeoutOption timeout;
  @Mixin private OutputOption output;

  private boolean sendsAdminToken = true;
  private boolean fallsBackToAdminToken;
  private Duration usualTimeout = TimeoutOption.USUAL;

  /**
   * Leaves out the admin token, for routes that accept only sessions. Root on a server has that
   * token without asking for it.
   */
  public ApiOptions asUser() {
    sendsAdminToken = false;
    return this;
  }

  /**
   * Sends the admin token only if a node asks for a sign-in, for routes on which a session can do
   * more. A command that names its user never falls back to it.
   */
  public ApiOptions preferringUser() {
    fallsBackToAdminToken = name.given().isEmpty();
    return asUser();
  }

  /** Waits this long for an answer, unless {@code --timeout} is given. */
  public ApiOptions waiting(Duration usual) {
    usualTimeout = usual;
    return this;
  }

  /** Sends a call, confirms it with one line, and returns the exit code. */
  public int run(Call<Reply> call, String confirmation) {
    return run(call, reply -> List.of(confirmation));
  }

  /** Sends a call, prints the answer, and returns the exit code. */
  public <T> int run(Call<T> call, Function<T, List<String>> text) {
    return run(call, text, answer -> ExitCode.OK);
  }

  /** Does the same, and then lets {@code next} add notes and choose the exit code. */
  public <T> int run(Call<T> call, Function<T, List<String>> text, ToIntFunction<T> next) {
    return show(send(call.returning(Reply.class)), call.answer(), text, next);
  }

  /** Prints an answer that was put together from several calls, and returns the exit code. */
  public <T> int show(Outcome<Reply> outcome, Class<T> type, Function<T, List<String>> text) {
    return show(outcome, type, text, answer -> ExitCode.OK);
  }

  /** Does the same, and then lets {@code next} add notes and choose the exit code. */
  public <T> int show(
      Outcome<Reply> outcome,
      Class<T> type,
      Function<T, List<String>> text,
      ToIntFunction<T> next) {
    return Answers.print(
        spec,
        outcome,
        reply ->
            Answers.print(
                spec,
                reply.as(type),
                answer -> {
                  print(reply, text.apply(answer));
                  return next.applyAsInt(answer);
                }));
  }

  /** Sends a call and continues with its answer, or prints why there is none. */
  public <T> int with(Call<T> call, ToIntFunction<T> next) {
    return Answers.print(spec, send(call), next);
  }

  public <T> Outcome<T> send(Call<T> call) {
    try (ClusterClient client = connect()) {
      Outcome<T> outcome = client.call(call, timeout.orElse(usualTimeout), new ProgressNotes(spec));
      if (fallsBackToAdminToken
          && outcome instanceof Outcome.Rejected(String code, _)
          && NEEDS_SIGN_IN.contains(code)) {
        if (!code.equals("sign-in-required")) {
          spec.commandLine()
              .getErr()
              .println("Your session has ended. Trying the admin token instead.");
        }
        // Without a session, the client also finds the token of a node on this machine.
        try (ClusterClient administrator = nodes.connect(adminToken.token())) {
          return administrator.call(call, timeout.orElse(usualTimeout), new ProgressNotes(spec));
        }
      }
      return outcome;
    }
  }

  public Outcome<Reply> send(ClusterChange change) {
    try (ClusterClient client = connect()) {
      return client.change(change, timeout.value(), new ProgressNotes(spec));
    }
  }

  /**
   * Prints a long answer while it arrives, and returns the exit code.
   *
   * @param folder where to save the files that it names, if anywhere
   */
  public int download(Call<Reply> call, Optional<Path> folder)
      throws IOException, InterruptedException {
    List<SharedFile> files = new ArrayList<>();
    PrintWriter out = spec.commandLine().getOut();
    try (ClusterClient client = connect()) {
      Outcome<Long> download =
          client.downloads().json(call.path(), out, !output.isJson(), files::add);
      return switch (download) {
        case Outcome.Done<?> done -> {
          out.println();
          out.flush();
          yield folder.isPresent() ? save(client, files, folder.get()) : ExitCode.OK;
        }
        case Outcome.Rejected(String code, String detail) -> Answers.refused(spec, code, detail);
        case Outcome.Unavailable(String detail) ->
            Answers.fail(spec, "no answer: " + detail, ExitCode.NO_LEADER);
        case Outcome.Unknown(String detail) ->
            Answers.fail(
                spec, "incomplete: " + detail + "; didn't ask another node", ExitCode.FAILED);
      };
    }
  }

  private int save(ClusterClient client, List<SharedFile> files, Path folder)
      throws IOException, InterruptedException {
    int code = ExitCode.OK;
    for (SharedFile file : files) {
      Outcome<Long> saved =
          new DownloadFolder(Files.createDirectories(folder))
              .save(
                  file,
                  Optional.empty(),
                  part -> client.downloads().file(file, part, FilesOption.meter(spec, file)),
                  path -> {});
      if (!(saved instanceof Outcome.Done)) {
        code = Answers.fail(spec, "not saved: " + file.name(), ExitCode.FAILED);
      }
    }
    return code;
  }

  /** Adds remarks to a text on standard error, so that scripts can go on parsing that text. */
  public int remark(List<String> lines) {
    lines.stream().filter(line -> !output.isJson()).forEach(line -> Answers.note(spec, line));
    return ExitCode.OK;
  }

  /** Returns whether the command names a user who isn't signed in here. */
  public boolean lacksNamedSession() {
    return name.given().isPresent() && reader().isEmpty();
  }

  /** Returns the name of the signed-in user, or an empty string for a guest. */
  public String reader() {
    try (ClusterClient client = connect()) {
      return client.session().map(Session::name).orElse("");
    }
  }

  /** Connects as the user given by {@code --name}, or as the default user. */
  private ClusterClient connect() {
    return nodes.connectAsUser(
        name.given(), sendsAdminToken ? adminToken.token() : Optional.empty());
  }

  /** Prints a reply as JSON, or as these lines for people, and returns the exit code. */
  public int print(Reply reply, List<String> lines) {
    output.print(reply.body(), lines);
    return ExitCode.OK;
  }
}
