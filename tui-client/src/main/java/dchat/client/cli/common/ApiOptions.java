package dchat.client.cli.common;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.Outcome;
import dchat.client.api.files.Download;
import dchat.client.api.files.SharedFile;
import dchat.client.api.transport.Paging;
import dchat.client.local.DownloadFolder;
import dchat.client.text.PeopleText;
import dchat.client.tui.model.PeopleRequest;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Options of commands that send one request to the HTTP API and print the answer. They act on
 * behalf of the signed-in user, or as administrator if the admin token is given.
 */
public final class ApiOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private NodesOption nodes;
  @Mixin private NameOption name;
  @Mixin private AdminTokenOption adminToken;
  @Mixin private TimeoutOption timeout;
  @Mixin private OutputOption output;

  /** Sends a request, prints the answer, and returns the exit code. */
  public int run(PeopleRequest request) {
    return print(send(request), answer -> lines(answer, request));
  }

  /** Does the same for a list that comes in pages. */
  public int list(PeopleRequest request) {
    return print(Paging.all(request.path(), this::get), answer -> lines(answer, request));
  }

  /** Returns the answer to a request as people read it. */
  public static List<String> lines(JsonNode answer, PeopleRequest request) {
    return new PeopleText(ZoneId.systemDefault()).lines(answer, request.done());
  }

  public Outcome get(String path) {
    return send(PeopleRequest.get(path));
  }

  /** Sends a request and returns the answer. */
  public Outcome send(PeopleRequest request) {
    try (ClusterClient client = connect()) {
      return client.request(
          request.method(),
          request.path(),
          request.body(),
          timeout.value(),
          new ProgressNotes(spec));
    }
  }

  /**
   * Prints a long answer while it arrives, and returns the exit code.
   *
   * @param folder where to save the files that it names, if anywhere
   */
  public int download(String path, Optional<Path> folder) throws IOException, InterruptedException {
    List<SharedFile> files = new ArrayList<>();
    PrintWriter out = spec.commandLine().getOut();
    try (ClusterClient client = connect()) {
      Download download = client.downloads().json(path, out, !output.isJson(), files::add);
      return switch (download) {
        case Download.Whole whole -> {
          out.println();
          out.flush();
          yield folder.isPresent() ? save(client, files, folder.get()) : ExitCode.OK;
        }
        case Download.Refused(String code, String detail) -> Answers.refused(spec, code, detail);
        case Download.NotThere(String detail) ->
            Answers.fail(spec, "no answer: " + detail, ExitCode.NO_LEADER);
        case Download.Broken(String detail) ->
            Answers.fail(
                spec, "incomplete: " + detail + "; didn't ask another node", ExitCode.FAILED);
      };
    }
  }

  private int save(ClusterClient client, List<SharedFile> files, Path folder)
      throws IOException, InterruptedException {
    int code = ExitCode.OK;
    for (SharedFile file : files) {
      Download saved =
          new DownloadFolder(Files.createDirectories(folder))
              .save(
                  file,
                  Optional.empty(),
                  part -> client.downloads().file(file, part, FilesOption.meter(spec, file)),
                  path -> {});
      if (!(saved instanceof Download.Whole)) {
        code = Answers.fail(spec, "not saved: " + file.name(), ExitCode.FAILED);
      }
    }
    return code;
  }

  /** Connects as the user given by {@code --name}, or as the default user. */
  ClusterClient connect() {
    return nodes.connectAsUser(name.given(), adminToken.token());
  }

  /**
   * Prints the answer, or why there is none, and returns the exit code.
   *
   * @param text converts the answer to readable lines, which must be safe for a terminal
   */
  public int print(Outcome outcome, Function<JsonNode, List<String>> text) {
    return Answers.print(
        spec,
        outcome,
        answer -> {
          output.print(answer, text);
          return ExitCode.OK;
        });
  }
}
