package dchat.client.browser;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Plays {@link EngineScenario} in Firefox and WebKit, one after the other, on one cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserEnginesIT {
  private SmallChat chat;

  @BeforeAll
  void prepare(@TempDir Path data) throws IOException {
    chat = new SmallChat(data);
  }

  @AfterAll
  void stop() {
    if (chat != null) {
      chat.close();
    }
  }

  @Test
  void firefox_reads_writes_and_fails_over(@TempDir Path home) throws Exception {
    play(Engine.FIREFOX, home);
  }

  @Test
  void webkit_reads_writes_and_fails_over(@TempDir Path home) throws Exception {
    play(Engine.WEBKIT, home);
  }

  private void play(Engine engine, Path home) throws Exception {
    String name = engine.name().toLowerCase(Locale.ROOT);
    Optional<String> missing = engine.missing();
    assumeTrue(
        missing.isEmpty(),
        () -> missing.get() + " isn't installed, so the browser client isn't tested in " + name);
    // This also brings back the node that the previous scenario has killed.
    chat.start();
    var processes = new EngineProcesses(engine, home);
    try (processes;
        WebDriverSession session = processes.start()) {
      chat.awaitReady();
      new EngineScenario(chat, new ChatWindow(session), name).play();
    } finally {
      System.out.print(processes.output());
    }
  }
}
