package dchat.client.cli.messages;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ConversationConverter;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.FilesOption;
import dchat.client.cli.common.NameOption;
import dchat.client.cli.common.NodesOption;
import dchat.client.cli.common.OutputOption;
import dchat.client.cli.common.PartialFile;
import dchat.client.local.DownloadFolder;
import dchat.client.unicode.Sanitizer;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Saves files of messages. */
@Command(
    name = "save",
    description = {
      "Save a file that somebody has sent.",
      "Nothing is overwritten. If the command is interrupted, the next one continues."
    },
    footer = {
      "",
      "Examples:",
      "  dchat save ops                       the files of the latest message that has any",
      "  dchat save ops log.txt               the latest file with this name",
      "  dchat save @ann log.txt --to /tmp/ann.txt"
    })
public final class SaveCommand implements Callable<Integer> {
  /** How many pages of a conversation to search. */
  private static final int MOST_PAGES = 50;

  @Spec private CommandSpec spec;
  @Mixin private NodesOption nodes;
  @Mixin private NameOption name;
  @Mixin private OutputOption output;

  @Parameters(
      index = "0",
      paramLabel = "ROOM",
      converter = ConversationConverter.class,
      description = ConversationConverter.DESCRIPTION)
  private ConversationId conversation;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "The file's name, or its id from 'dchat tail -o json'.")
  private Optional<String> wanted = Optional.empty();

  @Option(
      names = "--to",
      paramLabel = "PATH",
      description = "A folder, or a new file. Default: the current folder.")
  private Path to = Path.of("");

  @Override
  public Integer call() throws IOException, InterruptedException {
    PartialFile.refuseDash(spec, to);
    try (ClusterClient client = nodes.connectAsUser(name.given(), Optional.empty())) {
      List<SharedFile> found = new ArrayList<>();
      int searched = find(client, found);
      if (searched != ExitCode.OK) {
        return searched;
      }
      boolean isFolder = Files.isDirectory(to.toAbsolutePath());
      if (!isFolder && found.size() > 1) {
        throw new ParameterException(
            spec.commandLine(),
            "the message has %d files, so --to needs a folder".formatted(found.size()));
      }
      for (SharedFile file : found) {
        int code = save(client, file, isFolder);
        if (code != ExitCode.OK) {
          return code;
        }
      }
      return ExitCode.OK;
    }
  }

  /** Adds the wanted files of the latest message that has any, and returns the exit code. */
  private int find(ClusterClient client, List<SharedFile> found) {
    Part part = new Part.Newest();
    for (int pages = 0; pages < MOST_PAGES; pages++) {
      Outcome<MessagePage> outcome = client.library().read(conversation, part);
      if (outcome instanceof Outcome.Failed<?> failed) {
        boolean definite = failed instanceof Outcome.Rejected;
        return Answers.fail(
            spec, failed.detail(), definite ? ExitCode.REJECTED : ExitCode.NO_LEADER);
      }
      if (outcome instanceof Outcome.Done(MessagePage page)) {
        for (ChatEvent message : page.lines().reversed()) {
          message.details().files().stream().filter(this::fits).forEach(found::add);
          if (!found.isEmpty()) {
            return ExitCode.OK;
          }
        }
        if (!page.older() || page.lines().isEmpty()) {
          break;
        }
        part = new Part.Before(page.lines().getFirst().index());
      }
    }
    String what = wanted.map(file -> "no file " + file).orElse("no file");
    return Answers.fail(
        spec, "there is " + what + " in " + conversation.label(), ExitCode.REJECTED);
  }

  private boolean fits(SharedFile file) {
    return wanted.isEmpty()
        || composed(file.name()).equalsIgnoreCase(composed(wanted.get()))
        || file.id().equals(wanted.get());
  }

  /** Names from macOS have their accents as separate characters. */
  private static String composed(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFC);
  }

  private int save(ClusterClient client, SharedFile file, boolean isFolder)
      throws IOException, InterruptedException {
    Path target = to.toAbsolutePath();
    Outcome<Long> result =
        new DownloadFolder(isFolder ? target : target.getParent())
            .save(
                file,
                isFolder ? Optional.empty() : Optional.of(target.getFileName().toString()),
                part -> client.downloads().file(file, part, FilesOption.meter(spec, file)),
                path -> tell(file, path));
    return switch (result) {
      case Outcome.Done<?> done -> ExitCode.OK;
      case Outcome.Rejected(String code, String detail) -> Answers.refused(spec, code, detail);
      case Outcome.Unavailable(String detail) ->
          Answers.fail(
              spec, "not saved: " + detail + "; the next attempt continues", ExitCode.NO_LEADER);
      case Outcome.Unknown(String detail) ->
          Answers.fail(spec, "not saved: " + detail, ExitCode.FAILED);
    };
  }

  private void tell(SharedFile file, Path saved) {
    PrintWriter out = spec.commandLine().getOut();
    String path = saved.toString();
    out.println(
        output.isJson()
            ? JsonNodeFactory.instance
                .objectNode()
                .put("path", path)
                .put("name", file.name())
                .put("size", file.size())
                .toString()
            : "saved " + Sanitizer.line(path) + ", " + SharedFile.words(file.size()));
    out.flush();
  }
}
