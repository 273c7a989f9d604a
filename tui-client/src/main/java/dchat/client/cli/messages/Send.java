package dchat.client.cli.messages;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Command.Say;
import dchat.client.api.threads.ThreadLookup;
import dchat.client.api.threads.ThreadRef;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ConversationConverter;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.FilesOption;
import dchat.client.cli.common.NameOption;
import dchat.client.cli.common.NodesOption;
import dchat.client.cli.common.OutputOption;
import dchat.client.cli.common.ProgressNotes;
import dchat.client.cli.common.TimeoutOption;
import dchat.client.local.LocalFile;
import dchat.client.local.NameFile;
import dchat.client.text.Excerpts;
import dchat.client.text.PipedText;
import dchat.client.unicode.Sanitizer;
import dchat.time.TimeOrderedIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Posts one message, waits until it is committed, and reports the outcome by its exit code. */
@Command(
    name = "send",
    preprocessor = MessageWords.class,
    description = {
      "Post a message and wait until it is committed.",
      "Options come before the message, or at its end. After --, there are no options."
    },
    footer = {
      "",
      "Examples:",
      "  dchat send general good morning",
      "  dchat send @bob,carl the build is green",
      "  df -h | dchat send ops -",
      "  dchat send ops --file log.txt see line 40",
      "  mysqldump shop | dchat send ops --file shop.sql=-",
      "  dchat send ops -- \"$SUBJECT\"",
      "  id=$(dchat send ops -o json deploying 2.1 | jq -r .id)",
      "  dchat send ops --thread \"$id\" --also-in-room 2.1 is live",
      "",
      "If the outcome is unknown (exit code 3), send the message again with the --id",
      "that is printed. It won't be posted twice."
    })
public final class Send implements Callable<Integer> {
  /** Far more than a message may have, also if most of it is colours. */
  private static final int LONGEST_INPUT = 1 << 20;

  /** The codes of refusals that end after signing in. */
  private static final Set<String> SIGN_IN_FIRST =
      Set.of("name-registered", "session-ended", "session-superseded", "sign-in-required");

  @Spec private CommandSpec spec;
  @Mixin private NodesOption nodes;
  @Mixin private NameOption name;

  @Parameters(
      index = "0",
      paramLabel = "ROOM",
      converter = ConversationConverter.class,
      description = ConversationConverter.DESCRIPTION)
  private ConversationId conversation;

  @Parameters(
      index = "1",
      arity = "0..*",
      paramLabel = "TEXT",
      description = {
        "The message. Several words are joined with spaces. - reads standard input.",
        "A text that is too long for a message is sent as a file."
      })
  private List<String> words = List.of();

  @Mixin private FilesOption files;

  @Option(
      names = "--id",
      paramLabel = "UUID",
      description = "The message's id. The same id is never posted twice.")
  private Optional<String> id = Optional.empty();

  @Option(
      names = "--thread",
      paramLabel = "MESSAGE",
      converter = ThreadName.Converter.class,
      description = {
        "Reply in the thread of this message: its id, or its link.",
        "With -o json, send prints the id of its own message."
      })
  private Optional<ThreadName> thread = Optional.empty();

  @Option(names = "--also-in-room", description = "Show the reply in the room, too.")
  private boolean alsoInRoom;

  @Mixin private TimeoutOption timeout;
  @Mixin private OutputOption output;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Duration patience = timeout.value();
    Optional<String> given = name.given();
    files.refusePattern(words);
    if (alsoInRoom && thread.isEmpty()) {
      throw wrong("--also-in-room needs --thread");
    }
    String text = text();
    int code = ExitCode.FAILED;
    try {
      code = post(text, given, patience);
      return code;
    } finally {
      if (code != ExitCode.OK && isPiped()) {
        keep(text);
      }
    }
  }

  private int post(String text, Optional<String> given, Duration patience)
      throws IOException, InterruptedException {
    try (ClusterClient client = nodes.connect()) {
      client.use(NameOption.session(given, client));
      Say line =
          new Say(
              id.orElseGet(() -> new TimeOrderedIds(InstantSource.system()).next()),
              client
                  .session()
                  .map(Session::name)
                  .or(() -> given)
                  .or(() -> NameFile.of(System.getenv()).read())
                  .orElseGet(NameFile::ofSystemUser),
              conversation,
              text);
      return switch (place(new ThreadLookup(client, patience), line)) {
        case Outcome.Done(Say placed) -> {
          int code = tell(send(client, placed, patience), line);
          nodes.discover(client);
          yield code;
        }
        case Outcome.Failed<Say> failed -> explain(failed, line);
      };
    }
  }

  /** Puts the message into its thread, if it has one. */
  private Outcome<Say> place(ThreadLookup lookup, Say line) {
    if (thread.isEmpty()) {
      return new Outcome.Done<>(line);
    }
    Outcome<ThreadName.Found> found = thread.get().find(lookup, Optional.of(conversation));
    if (files.isGiven()) {
      // Fail before a file is read from a pipe, which can't be repeated, and before a long upload.
      found = found.flatMap(one -> lookup.repliesAfter(conversation, one.id(), 0).map(page -> one));
    }
    return found.map(one -> line.in(Optional.of(new ThreadRef(one.id(), alsoInRoom))));
  }

  private Outcome<Reply> send(ClusterClient client, Say line, Duration patience)
      throws IOException, InterruptedException {
    List<LocalFile> attached = files.open();
    if (!attached.isEmpty()) {
      return send(client, line, attached, patience);
    }
    Outcome<Reply> outcome = client.send(line, patience, new ProgressNotes(spec));
    boolean tooLong = outcome.isRejected("text-too-long", "body-too-large");
    if (!tooLong || client.session().isEmpty()) {
      return outcome;
    }
    Answers.complain(spec, "too long for a message, so it is sent as the file " + LocalFile.TEXT);
    // The caption depends only on the text, so that a repeated command sends the same message.
    String caption = Excerpts.outerLines(line.text());
    if (!Excerpts.missing(line.text(), caption).isEmpty()) {
      Answers.note(spec, "names that are only in the file notify nobody");
    }
    Say say = new Say(line.id(), line.user(), line.conversation(), caption).in(line.thread());
    return send(client, say, List.of(LocalFile.ofText(line.text(), "the message")), patience);
  }

  /** Keeps a text that came through a pipe, because its writer has no other copy. */
  private void keep(String text) {
    try {
      // Only the user can read a temporary file.
      Path kept = Files.writeString(Files.createTempFile("dchat-unsent-", ".txt"), text + "\n");
      Answers.note(spec, "the text is kept in " + kept);
    } catch (IOException e) {
      Answers.note(spec, "the text was:");
      text.lines().forEach(line -> Answers.note(spec, line));
    }
  }

  /** Stores the files, and then sends a message with them. */
  private Outcome<Reply> send(
      ClusterClient client, Say line, List<LocalFile> attached, Duration patience)
      throws IOException, InterruptedException {
    List<SharedFile> stored = new ArrayList<>();
    Outcome<Reply> last = files.store(client, attached, line.id(), patience, stored);
    if (last instanceof Outcome.Unavailable && files.haveBegun()) {
      Answers.complain(spec, "to continue, repeat the command with --id " + quoted(line.id()));
    }
    return stored.size() < attached.size()
        ? last
        : client.send(line.with(stored), patience, new ProgressNotes(spec));
  }

  private boolean isPiped() {
    return words.equals(List.of("-"));
  }

  private String text() throws IOException {
    boolean piped = isPiped();
    if (words.isEmpty() && files.isGiven()) {
      return "";
    }
    if (words.isEmpty()) {
      throw wrong("add a message, - to read standard input, or a file with --file");
    }
    if (piped && files.readsInput()) {
      throw wrong("standard input can't be both the message and a file");
    }
    String text =
        piped
            ? PipedText.read(System.in, LONGEST_INPUT)
                .map(Send::asLines)
                .orElseThrow(
                    () -> wrong("standard input is too long for a message; use --file NAME=-"))
            : String.join(" ", words);
    // The output of other programs may contain colours or Windows line ends, which nodes refuse.
    String clean = Sanitizer.sendable(text).stripTrailing();
    if (clean.isEmpty()) {
      throw wrong(piped ? "standard input is empty" : "the message is empty");
    }
    return clean;
  }

  /**
   * Keeps the last frame of a progress meter, and puts the names from {@code find -print0} on
   * separate lines. In a text without any LF, a CR ends a line.
   */
  private static String asLines(String piped) {
    String text =
        piped.contains("\n")
            ? Stream.of(piped.split("\n")).map(Send::lastFrame).collect(Collectors.joining("\n"))
            : piped;
    return text.replaceAll("(?<=[^\0\n])\0++(?=[^\n])", "\n");
  }

  /** A meter may erase itself with spaces or a terminal code. */
  private static String lastFrame(String line) {
    return Stream.of(line.split("\r", -1))
        .reduce((shown, next) -> Sanitizer.sendable(next).isBlank() ? shown : next)
        .orElseThrow();
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** Returns the id as one word for a shell, because it may have any visible characters. */
  private static String quoted(String id) {
    String safe = Sanitizer.line(id);
    return safe.matches("[A-Za-z0-9._-]+") ? safe : "'" + safe.replace("'", "'\\''") + "'";
  }

  private int tell(Outcome<Reply> outcome, Say line) {
    return switch (outcome) {
      case Outcome.Done(Reply done) ->
          Answers.succeed(
              spec,
              output.isJson()
                  ? JsonNodeFactory.instance
                      .objectNode()
                      .put("index", done.index())
                      .put("replayed", done.replayed())
                      .put("id", line.id())
                      .toString()
                  : "committed " + done.index() + (done.replayed() ? " (already)" : ""));
      case Outcome.Failed<Reply> failed -> explain(failed, line);
    };
  }

  private int explain(Outcome.Failed<?> failure, Say line) {
    return switch (failure) {
      case Outcome.Rejected<?>(String code, String detail) -> {
        Answers.complain(spec, "rejected: " + detail + " (" + code + ")");
        if (SIGN_IN_FIRST.contains(code)) {
          Answers.note(spec, "sign in with 'dchat login " + line.user() + "'");
        }
        if ("unknown-thread".equals(code)) {
          thread.flatMap(ThreadName::hint).ifPresent(hint -> Answers.note(spec, hint));
        }
        yield ExitCode.REJECTED;
      }
      case Outcome.Unknown<?>(String detail) -> {
        Answers.complain(spec, "outcome unknown: " + detail);
        Answers.note(spec, "to make sure, send the message again with --id " + quoted(line.id()));
        yield ExitCode.UNKNOWN;
      }
      case Outcome.Unavailable<?>(String detail) ->
          Answers.fail(spec, "not sent: " + detail, ExitCode.NO_LEADER);
    };
  }
}
