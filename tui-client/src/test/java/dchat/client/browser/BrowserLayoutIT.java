package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The date above the messages, the buttons below them, and the messages on paper. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserLayoutIT {
  /** Makes the messages "days-1" to "days-30" a day older, because a node's clock can't be set. */
  private static final String BACKDATE =
      """
      const parse = JSON.parse;
      const backdate = (key, value) => /^days-([12]?\\d|30)$/.test(value?.id)
        ? { ...value, at: new Date(Date.parse(value.at) - 86_400_000).toISOString() }
        : value;
      JSON.parse = (text) => parse(text, backdate);
      Response.prototype.json = async function () { return JSON.parse(await this.text()); };
      """;

  /** Returns the labels of the buttons that are cut off, or that overlap another. */
  private static final String CROWDED =
      """
      (buttons) => buttons.filter((button) => {
        const box = button.getBoundingClientRect();
        const overlaps = (other) => box.left < other.right - 1 && other.left < box.right - 1
          && box.top < other.bottom - 1 && other.top < box.bottom - 1;
        return button.scrollWidth > button.clientWidth || box.right > innerWidth
          || buttons.some((other) => other !== button && overlaps(other.getBoundingClientRect()));
      }).map((button) => button.innerText)
      """;

  private final JsonClient http = new JsonClient();
  private DemoInBrowser demo;
  private String token;
  private Page page;
  private String room;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
    var bob = Map.of("name", "bob", "password", DemoInBrowser.PASSWORD);
    http.send("POST", url("/v1/accounts"), "", bob);
    token = http.send("POST", url("/v1/session"), "", bob).path("token").asText();
  }

  @AfterEach
  void closePages() {
    demo.browser.closePages();
    assertThat(demo.browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    http.close();
    if (demo != null) {
      demo.close();
    }
  }

  @Test
  void the_date_of_the_first_message_stays_in_sight_and_covers_nothing() {
    createRoom("days");
    page.addInitScript(BACKDATE);
    DemoInBrowser.reload(page);
    postUpTo(1, 70);
    assertThat(row(70)).isInViewport();
    awaitDate("Today");

    scrollTo(10);
    awaitDate("Yesterday");
    screenshot("date");
    Locator timeline = page.locator(".timeline");
    assertThat(timeline.evaluate("(all) => getComputedStyle(all, '::before').position"))
        .isEqualTo("static");
    assertThat(page.locator(".lines").boundingBox().y).isGreaterThan(timeline.boundingBox().y + 10);
    page.setViewportSize(390, 700);
    scrollTo(35);
    awaitDate("Today");
    screenshot("date-phone");
  }

  private void awaitDate(String day) {
    String script = "(all) => getComputedStyle(all, '::before').content";
    eventually(
        TIMEOUT,
        () -> assertThat(page.locator(".timeline").evaluate(script)).isEqualTo('"' + day + '"'));
  }

  @Test
  void five_buttons_fit_on_a_phone() {
    createRoom("phone");
    postUpTo(1, 40);
    post(41, Map.of("text", "As I said", "replyTo", "phone-1"));
    row(41).locator(".quote").click();
    assertThat(row(1)).isInViewport();
    postUpTo(42, 70);
    post(71, Map.of("text", "@phone look"));
    Locator buttons = page.locator(".hints button");
    assertThat(buttons).hasCount(5);
    for (int width : List.of(1366, 700, 412, 390, 360, 320)) {
      page.setViewportSize(width, 700);
      eventually(TIMEOUT, () -> assertThat(buttons.count()).isEqualTo(5));
      screenshot("buttons-" + width);
      assertThat(buttons.evaluateAll(CROWDED)).as("at %d pixels", width).isEqualTo(List.of());
    }
    page.locator(".hints .urgent").click();
    assertThat(row(71)).isInViewport();
  }

  @Test
  void printing_gives_all_loaded_messages_whole_and_reads_none(@TempDir Path folder)
      throws Exception {
    assumeTrue(WebBrowser.program("pdftotext").isPresent(), "pdftotext isn't installed");
    createRoom("paper");
    postUpTo(1, 60);
    String wide = "wide ".repeat(300) + "margin";
    post(61, Map.of("text", "```\n" + "x\n".repeat(40) + "inside\n" + wide + "\n```"));
    post(62, Map.of("text", "y\n".repeat(40) + "between\n" + "y\n".repeat(40) + "closing"));
    assertThat(page.locator(".folded")).hasCount(2);
    scrollTo(10);
    post(63, Map.of("text", "@paper the last one"));
    assertThat(page.locator(".hints .urgent")).isVisible();
    double top = row(10).boundingBox().y;

    assertThat(printed(folder))
        .containsSubsequence(IntStream.rangeClosed(1, 60).mapToObj(n -> "Note " + n + ".").toList())
        .containsSubsequence("#paper", "inside", "margin", "between", "closing", "the last one")
        .containsOnlyOnce("closing")
        .doesNotContain("Show all", "general", "Latest");
    assertThat(row(10).boundingBox().y).isEqualTo(top);
    assertThat(page.locator(".hints .urgent")).isVisible();

    row(62).locator(".end").hover();
    row(62).locator("[aria-keyshortcuts=t]").click();
    assertThat(page.locator(".thread .folded")).isVisible();
    assertThat(printed(folder)).containsSubsequence("between", "closing").doesNotContain("Note");
  }

  private String printed(Path folder) throws IOException {
    Path pdf = folder.resolve("page.pdf");
    page.pdf(new Page.PdfOptions().setPath(pdf));
    Process reader = new ProcessBuilder("pdftotext", pdf.toString(), "-").start();
    return new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /** Creates an account and a room of the same name. */
  private void createRoom(String name) {
    room = name;
    page = demo.member(name);
    page.setViewportSize(1366, 700);
    say(page, "/create " + name);
    DemoInBrowser.press(page, "Create room");
    assertThat(page.locator("h1")).hasText("#" + name);
  }

  private void postUpTo(int first, int last) {
    IntStream.rangeClosed(first, last).forEach(n -> post(n, Map.of("text", "Note " + n + ".")));
  }

  private void post(int number, Map<String, String> message) {
    http.send("PUT", url("/v1/rooms/" + room + "/messages/" + room + "-" + number), token, message);
    row(number).waitFor();
  }

  private Locator row(int number) {
    return page.locator("[data-id='" + room + "-" + number + "']");
  }

  /** Turns the wheel until a message is at the top. */
  private void scrollTo(int number) {
    Locator list = page.locator(".lines");
    list.hover();
    page.mouse().wheel(0, row(number).boundingBox().y - list.boundingBox().y);
    eventually(
        TIMEOUT,
        () -> assertThat(row(number).boundingBox().y - list.boundingBox().y).isBetween(-2.0, 2.0));
  }

  private URI url(String path) {
    return demo.page("").resolve(path);
  }

  private void screenshot(String name) {
    Screenshots.takeIfWanted(page, Path.of("target", "layout", name + ".png"));
  }
}
