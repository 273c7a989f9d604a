package dchat.client.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Route;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The walk notices when the page loses one of its fixes. */
@Tag("extended")
@Tag("seeds")
class BrowserWalkMutantsIT {
  private static final int SEEDS = 6;
  private static final int STEPS = 500;

  /** Each one replaces a piece of the bundle, in which only properties have kept their names. */
  enum Mutant {
    KEEPS_COPIES(
        "return\\{\\.\\.\\.([\\w$]+),\\s*data:\\w+,\\s*drafts:\\w+,\\s*search:",
        "return $1;$0",
        WalkJudge.FORGETS),
    TAKES_SECOND_CLICKS(
        "addEventListener\\(\"mousedown\",\\s*[\\w$]+,\\s*!0\\);\\s*addEventListener\\(\"click\"",
        "void(\"click\"",
        "one gesture does one thing"),
    LEAVES_BUTTONS_OPEN(
        "\\.closest\\(\"\\.deeds > \\[aria-expanded]\"\\)", "", "they stay after another tap"),
    LEAVES_BUTTONS_UNDER_THE_HEADER(
        "marginTop=\\s*`\\$\\{Math\\.max\\(0,", "$0 0*", "the buttons of a message can be hit"),
    LEAVES_THE_FOCUS_BEHIND(
        "&&\\s*(?=document\\.querySelector\\([\\w$]+\\)\\?\\.focus\\()",
        "&&false&&",
        "what covers the chat has the focus"),
    CLOSES_CHANGED_DIALOGS(
        "&&\\s*!this\\.hasSomethingToLose\\(\\)", "", "a click outside keeps a changed dialog"),
    ASKS_WITHOUT_AN_ANSWER(
        "async isCleared\\((\\w+)\\)\\{",
        "$0if(!navigator.onLine)return this.report($1,{state:'asking',reason:'May notify many.'});",
        "the outbox empties");

    private final String pattern;
    private final String replacement;
    private final String fault;

    Mutant(String pattern, String replacement, String fault) {
      this.pattern = pattern;
      this.replacement = replacement;
      this.fault = fault;
    }

    long placesIn(String bundle) {
      return Pattern.compile(pattern).matcher(bundle).results().count();
    }

    void install(BrowserContext profile) {
      profile.route(
          "**/bundle.js",
          route -> {
            APIResponse original = route.fetch();
            assertThat(placesIn(original.text())).as("the places where %s applies", this).isOne();
            String changed = original.text().replaceFirst(pattern, replacement);
            route.fulfill(new Route.FulfillOptions().setResponse(original).setBody(changed));
          });
    }
  }

  @ParameterizedTest(name = "{0}")
  @EnumSource
  void the_walk_fails_with(Mutant mutant, @TempDir Path data) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      int own = seed;
      Throwable failure =
          catchThrowable(
              () ->
                  Walk.run(
                      own, STEPS, Files.createDirectory(data.resolve("" + own)), mutant::install));
      if (failure != null) {
        assertThat(failure).hasMessageContaining(mutant.fault);
        System.out.println(mutant + ": " + failure.getMessage().split("; see ")[0]);
        return;
      }
    }
    fail("%s survived %d walks of %d steps", mutant, SEEDS, STEPS);
  }
}
