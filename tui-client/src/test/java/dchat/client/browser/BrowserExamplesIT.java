package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import dchat.client.fake.Examples;
import dchat.client.fake.FoldCase;
import dchat.client.fake.ImitatedTranslator;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Folds and copies the example messages, and seeded combinations of them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserExamplesIT {
  private static final Path HEIGHTS = Path.of("../node/src/test/examples/browser-heights.txt");

  /** The pixels that a window of 700 leaves for messages. */
  private static final double SCREEN = 550;

  /** Returns where a text's first and last visible characters are. */
  private static final String ENDS =
      """
      (root) => {
        const boxes = [];
        const nodes = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
        while (nodes.nextNode()) {
          if (nodes.currentNode.parentElement.closest('.sign, .fold, .cited')) continue;
          const range = new Range();
          range.selectNodeContents(nodes.currentNode);
          boxes.push(...range.getClientRects());
        }
        const [first, last] = [boxes[0], boxes.at(-1)];
        return [first.left, first.top + first.height / 2, last.right, last.top + last.height / 2];
      }
      """;

  /** Returns those of some words that appear in a message, and that no fold clips. */
  private static final String VISIBLE =
      """
      (row, all) => all.filter((words) => {
        const nodes = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
        while (nodes.nextNode()) {
          const [node, range] = [nodes.currentNode, new Range()];
          const at = node.data.indexOf(words);
          if (at < 0) continue;
          range.setStart(node, at);
          range.setEnd(node, at + words.length);
          const { top, height } = range.getBoundingClientRect();
          let isVisible = height > 0;
          for (let frame = node.parentElement; frame !== row; frame = frame.parentElement) {
            const box = frame.getBoundingClientRect();
            const isInside = top + height / 2 > box.top && top + height / 2 < box.bottom;
            isVisible &&= isInside || getComputedStyle(frame).overflowY === 'visible';
          }
          if (isVisible) return true;
        }
        return false;
      })
      """;

  private final Map<String, String> examples = new LinkedHashMap<>();
  private final JsonClient http = new JsonClient();
  private DemoInBrowser demo;
  private Page page;
  private String token;
  private String room;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    for (JsonNode example : Examples.messages()) {
      examples.put(example.path("name").asText(), example.path("text").asText());
    }
    demo = DemoInBrowser.start(1, data);
    page = demo.member("ann");
    // The banners would take the room that a folded message may fill.
    DemoInBrowser.press(page, "Got it");
    page.addLocatorHandler(page.getByText("No thanks"), Locator::click);
    page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
    var bob = Map.of("name", "bob", "password", DemoInBrowser.PASSWORD);
    http.send("POST", url("/v1/accounts"), "", bob);
    http.send("POST", url("/v1/accounts"), "", Map.of("name", "omar", "password", "blue herons"));
    token = http.send("POST", url("/v1/session"), "", bob).path("token").asText();
    http.send("POST", url("/v1/accounts"), "", Map.of("name", "ann.lee", "password", "red kites"));
    ObjectNode group = JsonNodeFactory.instance.objectNode();
    group.putArray("members").add("ann");
    demo.client
        .request("PUT", "/v1/groups/oncall", Optional.of(group), DemoInBrowser.TIMEOUT, step -> {})
        .answer()
        .orElseThrow();
  }

  @BeforeEach
  void createRoom() {
    room = "room-" + UUID.randomUUID().toString().substring(0, 8);
    page.setViewportSize(1366, 700);
    page.locator("#line").click();
    DemoInBrowser.sayInstead(page, "/create " + room);
    DemoInBrowser.press(page, "Create room");
    assertThat(page.locator("h1")).hasText("#" + room);
    post("Hello");
  }

  @AfterEach
  void checkErrors() {
    assertThat(demo.browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    http.close();
    if (demo != null) {
      demo.close();
    }
  }

  /** {@code -Ddchat.golden.write=true} updates the table. */
  @Test
  void the_examples_have_their_recorded_heights() throws IOException {
    List<Locator> rows = examples.values().stream().map(this::post).toList();
    List<Integer> laptop = heights(rows, 1366);
    List<Integer> phone = heights(rows, 390);
    List<String> names = List.copyOf(examples.keySet());
    if (Boolean.getBoolean("dchat.golden.write")) {
      var table = new StringBuilder("  1366    390  pixels in a window of this width\n");
      for (int i = 0; i < names.size(); i++) {
        table.append("%6d %6d  %s\n".formatted(laptop.get(i), phone.get(i), names.get(i)));
      }
      Files.writeString(HEIGHTS, table);
    }
    List<String[]> table =
        Files.readAllLines(HEIGHTS).stream().skip(1).map(row -> row.trim().split(" +", 3)).toList();
    assertThat(table).extracting(row -> row[2]).isEqualTo(names);
    for (int i = 0; i < names.size(); i++) {
      // Another font wraps a line or two differently.
      assertThat(laptop.get(i)).as(names.get(i)).isCloseTo(parse(table, i, 0), within(48));
      assertThat(phone.get(i)).as(names.get(i)).isCloseTo(parse(table, i, 1), within(70));
    }
  }

  private static int parse(List<String[]> table, int row, int column) {
    return Integer.parseInt(table.get(row)[column]);
  }

  private List<Integer> heights(List<Locator> rows, int width) {
    resize(width);
    return rows.stream().map(row -> (int) row.locator(".what").boundingBox().height).toList();
  }

  private void resize(int width) {
    page.setViewportSize(width, 700);
    for (int frame = 0; frame < 3; frame++) {
      page.evaluate("new Promise(requestAnimationFrame)");
    }
  }

  @Test
  void a_fold_shows_what_the_shared_cases_say() throws IOException {
    var softly = new SoftAssertions();
    for (FoldCase example : FoldCase.all()) {
      // A row has 22.5 pixels, and the header and the input have 170.
      page.setViewportSize(1366, (int) Math.ceil(example.screen() * 22.5) + 170);
      Locator row = post(example.text());
      softly
          .assertThat(row.evaluate(VISIBLE, example.words()))
          .as("%s", example)
          .isEqualTo(example.visible());
      softly
          .assertThat(row.getByText("Text is hidden").isVisible())
          .as("the label of %s", example)
          .isEqualTo(example.hidesText());
      Screenshots.takeIfWanted(page, Path.of("target", "folds", example + ".png"));
      if (!example.hidden().isEmpty()) {
        row.locator(".fold:visible").first().click();
        row.getByText("Show less").waitFor();
        softly.assertThat(row.evaluate(VISIBLE, example.words())).isEqualTo(example.words());
        row.getByText("Show less").click();
        row.locator(".folded").waitFor();
        softly.assertThat(row.evaluate(VISIBLE, example.words())).isEqualTo(example.visible());
      }
      page.locator(".lines").evaluate("(list) => (list.scrollTop = list.scrollHeight)");
    }
    softly.assertAll();
  }

  @Test
  void a_paragraph_that_does_not_fit_keeps_its_ends_and_the_readers_mention() {
    String filler = "and so on ".repeat(300);
    Locator row = post("First " + filler + "@ann act " + filler + "Middle " + filler + "Last");
    for (int width : List.of(1366, 390)) {
      resize(width);
      assertThat(row.evaluate(VISIBLE, List.of("First", "@ann", "act", "Middle", "Last")))
          .isEqualTo(List.of("First", "@ann", "act", "Last"));
      Screenshots.takeIfWanted(page, Path.of("target", "folds", "paragraph-" + width + ".png"));
    }
  }

  @Test
  void unfolding_the_second_block_keeps_it_in_place_and_the_focus_in_the_message() {
    String lines = "x\n".repeat(40) + "```\n";
    Locator row = post("```\n" + lines + "and\n```\n" + lines);
    Locator second = row.locator("pre").last();
    assertThat(page.locator(".latest")).hasCount(0);
    double top = second.boundingBox().y;
    row.locator(".fold:visible").last().click();
    assertThat(row.getByText("Show less")).isInViewport();
    assertThat(second.boundingBox().y).isCloseTo(top, within(2.0));
    row.getByText("Show less").press("Enter");
    assertThat(row.locator(".folded .fold:focus")).isInViewport();
    page.keyboard().press("Enter");
    assertThat(row.getByText("Show less")).isFocused();
  }

  @Test
  void the_end_of_a_folded_table_has_the_tables_columns() {
    Locator row =
        post(
            "| zone | count |\n|---|---|\n| a long name | 1 |\n"
                + "| a | 7 |\n".repeat(30)
                + "| z | 99 |");
    assertThat(row.evaluate(VISIBLE, List.of("|", "99"))).isEqualTo(List.of("99"));
    assertThat(row.locator(".end td").last().boundingBox().x)
        .isCloseTo(row.locator("th").nth(1).boundingBox().x, within(1.0));
  }

  @Test
  void a_phones_keyboard_folds_nothing() {
    page.setViewportSize(390, 850);
    Locator row = post("x\n".repeat(25) + "end");
    page.setViewportSize(390, 500);
    post("Next");
    row.click();
    assertThat(row.locator(".deeds")).hasCount(1);
    assertThat(page.locator(".folded")).hasCount(0);
  }

  @Test
  void a_message_that_barely_fits_with_its_excerpt_keeps_its_height() {
    page.setViewportSize(1366, 768);
    String log = "08:36:20 INFO ok\n".repeat(30);
    Locator row = post(log + "08:36:21 INFO paged @ann\n" + log + "We went on.\n".repeat(13));
    Object heights =
        row.evaluate(
            """
            async (row) => {
              const heights = new Set();
              for (let frame = 0; frame < 10; frame++) {
                heights.add(row.offsetHeight);
                await new Promise(requestAnimationFrame);
              }
              return heights.size;
            }
            """);
    assertThat(heights).isEqualTo(1);
    assertThat(row.getByText("Text is hidden")).isHidden();
  }

  @Test
  void the_browsers_search_unfolds_a_message_at_the_word() {
    String block = "```\n" + "x\n".repeat(80) + "```\n";
    String log = "08:36:20 INFO ok\n".repeat(60);
    String text = "y\n".repeat(60);
    for (String around : List.of(log + "08:36:21 INFO %s\n" + log, block + text + "%s\n" + text)) {
      Locator row = post(block + "and\n" + around.formatted("https://a.test/needle"));
      // A test can't open the browser's search bar, which scrolls in the same way.
      row.locator("a").evaluate("(word) => word.scrollIntoView({ block: 'center' })");
      assertThat(row.getByText("Show less")).isVisible();
      assertThat(row.locator("a")).isInViewport();
    }
  }

  @Test
  void a_search_result_opens_at_its_word_also_in_a_translation() {
    String filler = "We went on.\n".repeat(100);
    String id =
        post(filler + "The [zebra](https://a.test/) left.\n" + filler).getAttribute("data-id");
    Page reader = demo.browser.another(page.context(), demo.page(room));
    Locator word = reader.locator("[data-id='" + id + "'] a");
    word.waitFor();
    reader.evaluate(ImitatedTranslator.REPLACING.script());
    word.evaluate("(word) => (word.textContent = 'Steppenpferd')");
    DemoInBrowser.say(reader, "/search zebra");
    reader.locator("aside .hit").click();
    assertThat(reader.locator(".found")).isVisible();
    assertThat(word).isInViewport();
    reader.close();
  }

  @Test
  void every_message_fits_a_screen_and_shows_the_readers_mention() {
    var rows = new LinkedHashMap<String, Locator>();
    withCombinations().forEach((name, text) -> rows.put(name, post(text)));
    assertThat(page.locator(".called").count()).isGreaterThan(15);
    for (int width : List.of(1366, 390)) {
      resize(width);
      rows.forEach(
          (name, row) -> {
            assertThat(row.locator(".what").boundingBox().height).as(name).isLessThan(SCREEN);
            if (row.locator(".mention.me").count() > 0) {
              assertThat(showsMention(row)).as(name + " at " + width).isTrue();
            }
          });
    }
  }

  private static boolean showsMention(Locator row) {
    return (boolean)
        row.evaluate(
            """
            (row) => {
              return [...row.querySelectorAll('.mention.me')].some((name) => {
                row.closest('.lines').scrollTop += name.getBoundingClientRect().top - 250;
                const { x, y, width, height } = name.getBoundingClientRect();
                return document.elementsFromPoint(x + width / 2, y + height / 2).includes(name);
              });
            }
            """);
  }

  @Test
  void unfolding_and_folding_keep_the_readers_place() {
    post(examples.get("javac"));
    post(examples.get("gcc"));
    Locator row = post(examples.get("instructions with twelve blocks"));
    assertThat(row.getByText("Tell me when you are done.").last()).isInViewport();
    double top = row.boundingBox().y;
    row.getByText("Show all 158 lines").click();
    assertThat(row.getByText("Show less")).isInViewport();
    Locator next = post(examples.get("200 lines with @ann"));
    assertThat(row.boundingBox().y).isCloseTo(top, within(2.0));

    page.mouse().wheel(0, 1500);
    eventually(DemoInBrowser.TIMEOUT, () -> assertThat(row.boundingBox().y).isLessThan(-1000));
    assertThat(row.getByText("Show less")).isInViewport();
    row.getByText("Show less").click();
    assertThat(row.getByText("Show all 158 lines")).isInViewport();
    assertThat(next.locator(".cited:not(.end):visible")).not().isInViewport();
    assertThat(page.locator(".hints")).containsText("1 mention");
  }

  @Test
  void the_place_inside_an_unfolded_message_outlasts_an_interruption() {
    Locator row = post("x\n".repeat(100) + "[here](https://a.test/)\n" + "y\n".repeat(100));
    row.getByText("Show all").click();
    Locator place = row.getByText("here");
    double top = place.boundingBox().y;
    page.mouse().wheel(0, top - 300);
    eventually(
        DemoInBrowser.TIMEOUT, () -> assertThat(place.boundingBox().y).isCloseTo(300, within(2.0)));
    assertThat(page.locator(".latest")).isVisible();
    page.locator("nav li").getByText("general").click();
    assertThat(page.locator("h1")).hasText("#general");
    page.locator("nav li").getByText(room).click();
    assertThat(place).isInViewport();
    assertThat(place.boundingBox().y).isCloseTo(300, within(4.0));
  }

  @Test
  void the_shortcut_for_going_back_is_the_browsers_if_there_is_no_way_back() {
    page.evaluate("addEventListener('keydown', (key) => (window.taken = key.defaultPrevented))");
    page.keyboard().press("ControlOrMeta+o");
    assertThat(page.evaluate("window.taken")).isEqualTo(false);
  }

  @Test
  void the_focus_on_a_hidden_link_unfolds_its_message() {
    Locator row = post("[first](https://a.test/1)\n" + "x\n".repeat(60) + "https://a.test/2");
    row.getByText("first").focus();
    page.keyboard().press("Tab");
    assertThat(row.getByText("Show less")).isInViewport();
    assertThat(row.getByText("https://a.test/2").first()).isInViewport();
  }

  @Test
  void every_message_is_copied_whole_and_pasted_back_with_its_structure() {
    withCombinations()
        .forEach(
            (name, text) -> {
              Locator row = post(text);
              Locator next = post("Next");
              row.evaluate("(row) => row.scrollIntoView({ block: 'center' })");
              BoundingBox box = row.locator(".what").boundingBox();
              boolean isRightToLeft = row.locator(".what:dir(rtl)").count() > 0;
              drag(isRightToLeft ? box.x + box.width - 1 : box.x - 4, box.y + 2, next);
              String copy = copy();
              assertThat(essence(copy)).as(name).contains(essence(text));
              page.locator("#line").click();
              page.keyboard().press("ControlOrMeta+v");
              assertThat(essence(page.locator("#line").inputValue()))
                  .as(name)
                  .contains(essence(text));
              page.locator("#line").clear();
            });
  }

  /** Leaves out fences, emphasis and the borders of tables, which a copy doesn't need. */
  private static String essence(String text) {
    return text.replaceAll("(?m)^(```\\w*|\\|[-| :]+\\|)$\n?|[*`]", "")
        .replaceAll("(?m)^\\| | \\|$", "")
        .replace(" | ", "\t")
        .strip();
  }

  @Test
  void one_message_keeps_its_lists_quotes_and_links_in_both_forms() {
    String list = examples.get("nested list");
    assertThat(copyOf(post(list).locator(".typed"))).isEqualTo(list);
    assertThat(copiedHtml())
        .contains("<li>freeze deploys<ul><li>web</li><li>api</li></ul></li><li>tell support</li>");
    page.locator("#line").click();
    page.keyboard().press("ControlOrMeta+v");
    assertThat(page.locator("#line")).hasValue(list);

    String text = "> a <b>\n> c\n\nsee [the plan](https://a.test/?a&b), ~~not~~ now\n7. x\n9. y";
    assertThat(copyOf(post(text).locator(".typed"))).isEqualTo(text);
    assertThat(copiedHtml())
        .contains("<blockquote>a &lt;b&gt;<br>c</blockquote>", "<li value=\"9\">y</li></ol>")
        .contains("<a href=\"https://a.test/?a&amp;b\">the plan</a>");

    String folded = examples.get("git diff, fenced, between two sentences");
    assertThat(essence(copyOf(post(folded).locator(".typed")))).isEqualTo(essence(folded));
    assertThat(page.locator(".folded")).hasCount(1);
  }

  @Test
  void a_transcript_names_the_source_of_a_forwarded_message() {
    Locator first = post("the plan");
    JsonNode last = http.get(url("/v1/rooms/" + room + "/messages?limit=1"), token);
    URI link = demo.page("message/" + last.at("/messages/0/index").asLong());
    Locator forward = post(link.toString()).locator(".forwarded > [dir]");
    assertThat(forward).isInViewport();
    double[] ends = endsOf(first.locator(".typed"));
    drag(ends[0] + 1, ends[1], forward);
    assertThat(copy()).contains("\n> [bob #" + room).endsWith("](" + link + ")\n> the plan");
  }

  @Test
  void a_few_words_and_commands_get_no_signs() {
    Locator row = post("- web\n- ask **the team** first\n- `git push -f`\n> so **they say**");
    row.locator("li").first().dblclick(new Locator.DblclickOptions().setPosition(28, 10));
    assertThat(copy()).isEqualTo("web");
    assertThat(copyOf(row.getByText("the team"))).isEqualTo("the team");
    assertThat(copyOf(row.getByText("they say"))).isEqualTo("they say");
    row.locator("code").click(new Locator.ClickOptions().setClickCount(3));
    assertThat(copy()).isEqualTo("git push -f");

    Locator link = post("see the [contract](https://a.test/c), ~~not~~ now");
    link.getByText("contract").evaluate("(label) => getSelection().selectAllChildren(label)");
    assertThat(copy()).isEqualTo("contract");
    link.getByText("not").dblclick();
    assertThat(copy()).isEqualTo("not");

    post("1. one\n2. and two")
        .getByText("and two")
        .click(new Locator.ClickOptions().setClickCount(3));
    assertThat(copy()).isEqualTo("2. and two");
  }

  @Test
  void a_triple_click_copies_the_whole_line() {
    var copies =
        Map.of(
            "Do **not** run `make deploy` on Friday", "Do not run make deploy on Friday",
            "Do read [the terms](https://a.test/t) now",
                "Do read [the terms](https://a.test/t) now",
            "Do ask @omar, ~~not~~ _me_", "Do ask @omar, ~~not~~ me");
    copies.forEach(
        (text, expected) -> {
          Locator row = post("Above\n" + text + "\nBelow");
          BoundingBox box = row.locator(".what").boundingBox();
          var thrice = new Mouse.ClickOptions().setClickCount(3);
          page.mouse().click(box.x + 5, box.y + box.height / 2, thrice);
          assertThat(copy().strip()).isEqualTo(expected);
        });
  }

  @Test
  void a_drag_from_below_the_list_keeps_bullets_and_links() {
    String text = "- see [the plan](https://a.test/p)\n  - today\n> really";
    double[] ends = endsOf(post(text).locator(".typed"));
    BoundingBox list = page.locator(".lines").boundingBox();
    page.mouse().move(list.x + list.width / 2, list.y + list.height + 5);
    page.mouse().down();
    page.mouse().move(ends[0] + 1, ends[1], new Mouse.MoveOptions().setSteps(3));
    page.mouse().up();
    assertThat(copy()).isEqualTo(text);
  }

  private Map<String, String> withCombinations() {
    var all = new LinkedHashMap<>(examples);
    List<String> texts = new ArrayList<>(examples.values());
    texts.removeIf(text -> text.length() > 5_000);
    for (int seed = 1; seed <= 8; seed++) {
      all.put(
          "seed " + seed,
          new Random(seed)
              .ints(3, 0, texts.size())
              .mapToObj(texts::get)
              .collect(Collectors.joining("\n")));
    }
    return all;
  }

  private Locator post(String text) {
    String id = UUID.randomUUID().toString();
    http.send("PUT", url("/v1/rooms/" + room + "/messages/" + id), token, Map.of("text", text));
    Locator row = page.locator("[data-id='" + id + "']");
    row.waitFor();
    return row;
  }

  private URI url(String path) {
    return demo.page("").resolve(path);
  }

  private String copyOf(Locator text) {
    double[] ends = endsOf(text);
    drag(ends[0] + 1, ends[1], text);
    return copy();
  }

  private void drag(double x, double y, Locator last) {
    // A drag that begins in a selection would move its text.
    page.evaluate("getSelection().removeAllRanges()");
    double[] ends = endsOf(last.locator(".typed").count() > 0 ? last.locator(".typed") : last);
    page.mouse().move(x, y);
    page.mouse().down();
    page.mouse().move(ends[2] - 1, ends[3], new Mouse.MoveOptions().setSteps(3));
    page.mouse().up();
  }

  private static double[] endsOf(Locator text) {
    return ((List<?>) text.evaluate(ENDS))
        .stream().mapToDouble(value -> ((Number) value).doubleValue()).toArray();
  }

  private String copy() {
    page.evaluate("navigator.clipboard.writeText('nothing')");
    page.keyboard().press("ControlOrMeta+c");
    page.waitForCondition(() -> !"nothing".equals(page.evaluate("navigator.clipboard.readText()")));
    return (String) page.evaluate("navigator.clipboard.readText()");
  }

  private String copiedHtml() {
    return (String)
        page.evaluate(
            "navigator.clipboard.read().then(async ([all]) => (await"
                + " all.getType('text/html')).text())");
  }
}
