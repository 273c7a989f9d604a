package dchat.client.cli.common;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.files.SharedFile;
import dchat.client.local.LocalFile;
import dchat.client.local.Shell;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The files of a message. */
public final class FilesOption {
  private static final String INPUT = "-";
  private static final String NAMED_INPUT = "=-";
  private static final String UNNAMED = "input.txt";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = {
        "A file to send with the message. Repeat the option for more, up to 10.",
        "NAME=- sends standard input under that name."
      })
  private List<String> files = List.of();

  @Option(
      names = "--keep-location",
      description = "Send photos unchanged, with their location data.")
  private boolean keepsLocation;

  private boolean begun;

  public boolean isGiven() {
    return !files.isEmpty();
  }

  /** Returns whether the cluster has a part of them. */
  public boolean haveBegun() {
    return begun;
  }

  /** Returns whether one of the files is the standard input. */
  public boolean readsInput() {
    return files.stream().anyMatch(FilesOption::isInput);
  }

  private static boolean isInput(String file) {
    return file.equals(INPUT) || file.endsWith(NAMED_INPUT);
  }

  /**
   * Opens all files, so that nothing is sent if one is missing.
   *
   * @throws IOException with a sentence for the user
   */
  public List<LocalFile> open() throws IOException {
    if (keepsLocation && !isGiven()) {
      throw new ParameterException(spec.commandLine(), "--keep-location needs --file");
    }
    if (files.stream().filter(FilesOption::isInput).count() > 1) {
      throw new ParameterException(spec.commandLine(), "standard input can be only one file");
    }
    List<LocalFile> open = new ArrayList<>();
    for (String file : files) {
      if (isInput(file)) {
        String name = file.equals(INPUT) ? UNNAMED : file.substring(0, file.length() - 2);
        open.add(prepared(LocalFile.copy(name, "standard input", System.in)));
      } else {
        open.add(prepared(LocalFile.open(Path.of(file))));
      }
    }
    return open;
  }

  private LocalFile prepared(LocalFile file) throws IOException {
    return keepsLocation ? file : file.withoutLocation(note -> Answers.complain(spec, note));
  }

  /**
   * Refuses a message that consists of more files, because a shell has replaced a pattern.
   *
   * @param words of the message
   */
  public void refusePattern(List<String> words) {
    if (isGiven()
        && !words.isEmpty()
        && words.stream().allMatch(word -> Files.isRegularFile(Path.of(word)))) {
      throw new ParameterException(
          spec.commandLine(), words.getFirst() + " is a file; write --file before each file");
    }
  }

  /**
   * Stores the files for a message.
   *
   * @param message its id
   * @param stored receives the files
   * @return the last answer
   */
  public Outcome<Reply> store(
      ClusterClient client,
      List<LocalFile> files,
      String message,
      Duration patience,
      List<SharedFile> stored)
      throws IOException, InterruptedException {
    Outcome<Reply> last = new Outcome.Unavailable<>("no file");
    Map<Integer, SharedFile> sent = new TreeMap<>();
    for (int at : LocalFile.largestFirst(files)) {
      LocalFile file = files.get(at);
      SharedFile shared = file.in(message, at);
      LongConsumer meter = meter(spec, shared);
      last =
          client.upload(
              shared,
              file.content(),
              patience,
              bytes -> {
                begun = true;
                meter.accept(bytes);
              },
              new ProgressNotes(spec));
      if (last instanceof Outcome.Failed) {
        return last;
      }
      sent.put(at, shared);
    }
    stored.addAll(sent.values());
    return last;
  }

  /** Shows on a terminal how much of a file has arrived. */
  public static LongConsumer meter(CommandSpec spec, SharedFile file) {
    if (!Shell.isTerminal(2)) {
      return bytes -> {};
    }
    PrintWriter err = spec.commandLine().getErr();
    return bytes -> {
      err.print("\r\u001b[K");
      if (bytes < file.size()) {
        err.printf("%s %d %% ...", file.label(), 100 * bytes / file.size());
      }
      err.flush();
    };
  }
}
