package dchat.client.tui;

import dchat.client.api.accounts.DeviceCodes;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.text.CodeText;
import dchat.client.tui.model.Msg;
import dchat.client.unicode.Sanitizer;
import java.util.Optional;
import java.util.function.Consumer;

/** Waits for the approval of a code, of one at a time. Thread-safe. */
final class CodeEffects {
  private final DeviceCodes codes;
  private final Consumer<Msg> post;
  private Optional<Thread> waiting = Optional.empty();

  CodeEffects(DeviceCodes codes, Consumer<Msg> post) {
    this.codes = codes;
    this.post = post;
  }

  /** Shows a new code, and gives up the one before. */
  synchronized void start() {
    stop();
    waiting = Optional.of(Thread.startVirtualThread(this::signIn));
  }

  synchronized void stop() {
    waiting.ifPresent(Thread::interrupt);
    waiting = Optional.empty();
  }

  /** Points to codes if the chat has single sign-on, because the reader may have no password. */
  void suggest() {
    codes
        .provider()
        .ifPresent(
            name -> tell("to sign in with " + name + ": close any prompt with Esc, then /pair"));
  }

  private void signIn() {
    try {
      Outcome<Session> outcome =
          codes.signIn(code -> CodeText.instructions(code).forEach(this::tell));
      if (!Thread.currentThread().isInterrupted()) {
        post.accept(new Msg.CodeEnded(outcome));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void tell(String line) {
    post.accept(new Msg.Told(Sanitizer.line(line), false));
  }
}
