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
import java.util.Comparator;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One run of the user's editor on a draft, on a separate thread so that the chat goes on. */
final class ExternalEditor {
  private static final int MAX_BYTES = 1 << 20;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  private final Thread thread;

  /** Starts the editor. Posts exactly one {@link Msg.Edited} or {@link Msg.NotEdited}. */
  ExternalEditor(LentDraft draft, Map<String, String> environment, Consumer<Msg> post) {
    String editor =
        Stream.of("VISUAL", "EDITOR")
            .map(name -> environment.getOrDefault(name, "").strip())
            .filter(value -> !value.isEmpty())
            .findFirst()
            .orElse("vi");
    thread = Thread.startVirtualThread(() -> post.accept(edit(editor, draft)));
  }

  /** Ends the editor, and waits until its file is deleted. */
  void stop() throws InterruptedException {
    thread.interrupt();
    thread.join(STOP_TIMEOUT);
  }

  private static Msg edit(String editor, LentDraft draft) {
    try {
      // A private folder also protects the editor's swap and backup files.
      Path folder = Files.createTempDirectory("dchat-");
      try {
        return edit(editor, draft, folder.resolve("message.md"));
      } finally {
        delete(folder);
      }
    } catch (IOException e) {
      return new Msg.NotEdited("can't use a temporary file: " + PrivateFile.describe(e));
    } catch (InterruptedException e) {
      return new Msg.NotEdited(editor + " was stopped");
    }
  }

  private static Msg edit(String editor, LentDraft draft, Path file)
      throws IOException, InterruptedException {
    String before = draft.draft().editor().text();
    PrivateFile.write(file, before.isEmpty() ? "" : before + "\n");
    int status = run(editor, file);
    if (status != 0) {
      return new Msg.NotEdited(editor + " exited with status " + status);
    }
    if (Files.size(file) > MAX_BYTES) {
      return new Msg.NotEdited("the text is larger than 1 MiB");
    }
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    return new Msg.Edited(draft, text.replaceFirst("\r?\n\\z", ""));
  }

  /** The shell splits the editor's arguments. The trap leaves ^C to the editor. */
  private static int run(String editor, Path file) throws IOException, InterruptedException {
    String script = "trap : INT; " + editor + " \"$1\"";
    Runnable restore = Interrupts.ignore();
    try {
      Process shell =
          new ProcessBuilder("sh", "-c", script, "sh", file.toString()).inheritIO().start();
      try {
        return shell.waitFor();
      } finally {
        shell.descendants().forEach(ProcessHandle::destroy);
        shell.destroy();
      }
    } finally {
      restore.run();
    }
  }

  private static void delete(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      // The folder is gone already, which must not cost the edited text.
    }
  }
}
