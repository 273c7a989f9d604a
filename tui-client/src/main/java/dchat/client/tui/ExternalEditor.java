package dchat.client.tui;

import dchat.client.local.PrivateFile;
import dchat.client.tui.model.LentDraft;
import dchat.client.tui.model.Msg;
import dchat.client.tui.terminal.Interrupts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One run of the user's editor on a draft, on a separate thread so that the chat goes on. */
final class ExternalEditor {
  private static final int MAX_BYTES = 1 << 20;
  private static final int STOPPED = 143;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

  private final CompletableFuture<Msg> result = new CompletableFuture<>();
  private final Thread thread;

  /** Starts the editor. Posts exactly one {@link Msg.Edited} or {@link Msg.NotEdited}. */
  ExternalEditor(LentDraft draft, Map<String, String> environment, Consumer<Msg> post) {
    String editor =
        Stream.of("VISUAL", "EDITOR")
            .map(name -> environment.getOrDefault(name, "").strip())
            .filter(value -> !value.isEmpty())
            .findFirst()
            .orElse("vi");
    var _ = result.thenAccept(post);
    thread = Thread.startVirtualThread(() -> result.complete(edit(editor, draft)));
  }

  /** Ends the editor, and returns what it has saved once its file is deleted. */
  Msg stop() throws InterruptedException {
    thread.interrupt();
    thread.join(STOP_TIMEOUT.multipliedBy(10));
    return result.getNow(new Msg.NotEdited("the editor didn't stop"));
  }

  private static Msg edit(String editor, LentDraft draft) {
    try {
      // A private folder also protects the editor's swap and backup files.
      Path folder = Files.createTempDirectory("dchat-");
      try {
        return edit(editor, draft, folder.resolve("message.md"));
      } finally {
        PrivateFile.deleteFolder(folder);
      }
    } catch (IOException e) {
      return new Msg.NotEdited("can't use a temporary file: " + PrivateFile.describe(e));
    }
  }

  /** What was saved returns even if the editor fails afterwards, because it has no other copy. */
  private static Msg edit(String editor, LentDraft draft, Path file) throws IOException {
    String before = draft.draft().editor().text();
    PrivateFile.write(file, before.isEmpty() ? "" : before + "\n");
    int status = run(editor, file);
    if (Files.size(file) > MAX_BYTES) {
      return new Msg.NotEdited("the text is larger than 1 MiB");
    }
    String saved = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    String text = saved.replaceFirst("\r?\n\\z", "");
    if (status != 0 && (text.equals(before) || text.isBlank())) {
      return new Msg.NotEdited(editor + " exited with status " + status);
    }
    return text.equals(before)
        ? new Msg.NotEdited(editor + " changed nothing")
        : new Msg.Edited(draft, text);
  }

  /** The shell splits the editor's arguments. The trap leaves ^C to the editor. */
  private static int run(String editor, Path file) throws IOException {
    String script = "trap : INT; " + editor + " \"$1\"";
    Runnable restore = Interrupts.ignore();
    try {
      Process shell =
          new ProcessBuilder("sh", "-c", script, "sh", file.toString()).inheritIO().start();
      try {
        return shell.waitFor();
      } catch (InterruptedException _) {
        end(Stream.concat(shell.descendants(), Stream.of(shell.toHandle())).toList());
        return STOPPED;
      }
    } finally {
      restore.run();
    }
  }

  /** Waits briefly, because a dying editor writes rescue files and resets the terminal. */
  private static void end(List<ProcessHandle> processes) {
    processes.forEach(ProcessHandle::destroy);
    var exits = processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(exits)
        .completeOnTimeout(null, STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    processes.forEach(ProcessHandle::destroyForcibly);
  }
}
