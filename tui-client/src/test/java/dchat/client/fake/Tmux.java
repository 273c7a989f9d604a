package dchat.client.fake;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A real terminal for tests: one window of a separate tmux server. */
public final class Tmux implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(120);

  private final Path socket;

  /**
   * Runs {@code command} and then a shell, which keeps the terminal open.
   *
   * @param folder the folder for the server's socket
   */
  public Tmux(
      Path folder, int columns, int rows, Map<String, String> environment, List<String> command) {
    socket = folder.resolve("tmux");
    List<String> start = new ArrayList<>();
    start.addAll(List.of("new-session", "-d", "-x", "" + columns, "-y", "" + rows));
    environment.forEach((name, value) -> start.addAll(List.of("-e", name + "=" + value)));
    String words = String.join(" ", command.stream().map(w -> "'" + w + "'").toList());
    start.add("sh -c \"" + words + "; echo exit \\$?; exec sh\"");
    run(start);
  }

  public static boolean isInstalled() {
    try {
      return new ProcessBuilder("tmux", "-V").start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Types text as it is. */
  public Tmux type(String text) {
    run(List.of("send-keys", "-l", text));
    return this;
  }

  /** Presses keys, which are given by their names in tmux. */
  public Tmux press(String... keys) {
    List<String> send = new ArrayList<>(List.of("send-keys"));
    send.addAll(List.of(keys));
    run(send);
    return this;
  }

  /** Pastes text as a bracketed paste. */
  public Tmux paste(String text) {
    run(List.of("set-buffer", text));
    run(List.of("paste-buffer", "-p", "-r"));
    return this;
  }

  /** Changes the background, which tmux then reports to a program that asks. */
  public Tmux background(String colour) {
    run(List.of("set", "-w", "window-style", "bg=" + colour));
    return this;
  }

  public Tmux resize(int columns, int rows) {
    run(List.of("resize-window", "-x", "" + columns, "-y", "" + rows));
    return this;
  }

  public String screen() {
    return run(List.of("capture-pane", "-p"));
  }

  /** Returns the screen with the control sequences for its colours. */
  public String colouredScreen() {
    return run(List.of("capture-pane", "-p", "-e"));
  }

  /** Returns the screen as a selection would copy it, with wrapped rows joined. */
  public String selection() {
    return run(List.of("capture-pane", "-p", "-J"));
  }

  /** Accepts text for the clipboard from now on, and deletes the last paste. */
  public Tmux allowCopying() {
    run(List.of("set", "-g", "set-clipboard", "on", ";", "delete-buffer"));
    return this;
  }

  public String clipboard() {
    return run(List.of("show-buffer"));
  }

  public String cursor() {
    return run(List.of("display-message", "-p", "#{cursor_x},#{cursor_y}")).strip();
  }

  public boolean isOnAlternateScreen() {
    return run(List.of("display-message", "-p", "#{alternate_on}")).strip().equals("1");
  }

  /** Returns whether the program receives mouse events. */
  public boolean isReportingMouse() {
    return run(List.of("display-message", "-p", "#{mouse_any_flag}")).strip().equals("1");
  }

  /** Returns the client's process in the terminal. */
  public ProcessHandle process() {
    long shell = Long.parseLong(run(List.of("display-message", "-p", "#{pane_pid}")).strip());
    return ProcessHandle.of(shell)
        .orElseThrow()
        .descendants()
        .filter(p -> p.info().command().filter(c -> c.endsWith("java")).isPresent())
        .findFirst()
        .orElseThrow();
  }

  public Tmux awaitText(String text) {
    Eventually.eventually(TIMEOUT, () -> assertThat(screen()).contains(text));
    return this;
  }

  public Tmux awaitPattern(String pattern) {
    Eventually.eventually(TIMEOUT, () -> assertThat(screen()).containsPattern(pattern));
    return this;
  }

  private String run(List<String> arguments) {
    List<String> command =
        new ArrayList<>(List.of("tmux", "-u", "-f", "/dev/null", "-S", socket.toString()));
    command.addAll(arguments);
    try {
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().put("LC_ALL", "C.UTF-8");
      builder.environment().remove("TMUX");
      Process process = builder.start();
      String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException("tmux hangs");
      }
      return out;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Waits for the programs, because they save files when their terminal goes away. */
  @Override
  public void close() {
    CompletableFuture<?>[] ends =
        run(List.of("list-panes", "-a", "-F", "#{pane_pid}"))
            .lines()
            .filter(line -> line.matches("[0-9]+"))
            .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
            .flatMap(ProcessHandle::descendants)
            .map(ProcessHandle::onExit)
            .toArray(CompletableFuture<?>[]::new);
    run(List.of("kill-server"));
    CompletableFuture.allOf(ends).completeOnTimeout(null, 5, TimeUnit.SECONDS).join();
  }
}
