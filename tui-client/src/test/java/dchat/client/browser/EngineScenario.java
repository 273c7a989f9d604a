package dchat.client.browser;

import static dchat.client.browser.ChatWindow.ROOM;
import static dchat.client.browser.ChatWindow.THREAD;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.WebDriverSession.ENTER;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dchat.client.browser.ChatWindow.Place;
import dchat.client.demo.DemoNode;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;

/** A person reads one room and writes in another, with the steps in which engines differ. */
final class EngineScenario {
  private static final int WIDE = 1366;
  private static final int NARROW = 900;
  private static final double ROUNDING_PIXELS = 2;

  /** Needs more lines beside a panel or in a narrow window than in a wide one. */
  private static final String PARAGRAPH =
      "The importer has failed again during the night, and nobody knows yet why it did. "
          .repeat(3)
          .strip();

  private static final String LONG = PARAGRAPH + "\n" + PARAGRAPH;
  private static final String DRAFT = "one\ntwo\nthree\nfour";

  private final SmallChat chat;
  private final ChatWindow window;
  private final String name;
  private final String reader;
  private final String writer;
  private final String news;
  private final String talk;

  /** The texts that {@link #talk} must have, in order. */
  private final List<String> said = new ArrayList<>();

  /**
   * @param name begins the names of accounts and rooms and the ids of messages, so that scenarios
   *     can share a chat
   */
  EngineScenario(SmallChat chat, ChatWindow window, String name) {
    this.chat = chat;
    this.window = window;
    this.name = name;
    reader = name + ".reader";
    writer = name + ".writer";
    news = name + "-news";
    talk = name + "-talk";
  }

  void play() throws InterruptedException, IOException {
    chat.register(writer);
    chat.register(reader);
    long firstUnread = fillNews();
    fillTalk();
    DemoNode home = chat.leader();
    window.resize(WIDE);
    window.signIn(home.url(), reader);

    highlightsCode();
    keepsThePlace();
    keepsTheMentionUnread(firstUnread);
    followsAboveALongDraft();
    sendsAReplyToTheRoomToo();
    keepsTheDraftOnReload();
    failsOver(home);
    showsAPicture();
    // The reload has sent any read marker that the page was holding back.
    keepsTheMentionUnread(firstUnread);
    window.assertNoErrors();
  }

  /** Returns the index of the first unread message. The mention is two screens below it. */
  private long fillNews() {
    chat.createRoom(reader, news);
    postAll(news, "old", 16, LONG);
    // These never wrap, so it doesn't matter which of the top messages the page holds on to.
    chat.markRead(reader, news, postAll(news, "short", 6, "Thanks!").getLast());
    long firstUnread = postAll(news, "unread", 9, LONG).getFirst();
    chat.post(writer, news, id("mention"), "@" + reader + " could you look at this?");
    postAll(news, "later", 8, LONG);
    return firstUnread;
  }

  /** Fills more than a screen, and leaves nothing unread. */
  private void fillTalk() {
    chat.createRoom(reader, talk);
    postAll(talk, "earlier", 6, LONG).forEach(index -> said.add(LONG));
    chat.markRead(reader, talk, say("question", "Who can help?"));
  }

  private List<Long> postAll(String room, String prefix, int count, String text) {
    List<Long> indexes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      indexes.add(chat.post(writer, room, id(prefix + "-" + i), text));
    }
    return indexes;
  }

  private void highlightsCode() {
    String room = name + "-code";
    chat.createRoom(reader, room);
    chat.post(reader, room, id("code"), "```sql\nSELECT 1\n```");
    window.openRoom(room);
    window.awaitTexts("[data-token]", "SELECT", "1");
  }

  private String id(String label) {
    return name + "-" + label;
  }

  private long say(String label, String text) {
    said.add(text);
    return chat.post(writer, talk, id(label), text);
  }

  /** The panel is open first, because closing it is what would move the mention past the screen. */
  private void keepsThePlace() {
    window.awaitTexts("nav .for-activity .badge", "1 unread");
    window.openActivity();
    window.openRoom(news);
    window.awaitVisible(id("unread-0"));
    // The messages that were read may arrive in a later page.
    eventually(TIMEOUT, () -> window.place(id("old-0")));
    double top = window.place(id("unread-0")).top();

    staysAt(top, "the panel closes", window::closePanel);
    staysAt(top, "the panel opens", window::openActivity);
    staysAt(top, "the panel closes again", window::closePanel);
    staysAt(top, "the window narrows", () -> window.resize(NARROW));
    staysAt(top, "the window widens", () -> window.resize(WIDE));
    staysAt(
        top,
        "a message above grows",
        () -> chat.edit(writer, news, id("old-14"), LONG + "\n" + LONG));
  }

  private void staysAt(double top, String when, Runnable change) {
    double depth = window.place(id("unread-0")).depth();
    change.run();
    eventually(
        TIMEOUT,
        () -> {
          Place now = window.place(id("unread-0"));
          assertThat(now.depth())
              .as("the height above the message when %s", when)
              .isNotCloseTo(depth, within(10 * ROUNDING_PIXELS));
          assertThat(now.top())
              .as("the top of the message when %s", when)
              .isCloseTo(top, within(ROUNDING_PIXELS));
        });
  }

  private void keepsTheMentionUnread(long firstUnread) {
    // A page that marks nothing as read, for example without the focus, must not pass.
    eventually(
        TIMEOUT,
        () ->
            assertThat(chat.unread(reader, news).path("marker").asLong())
                .as("the read marker")
                .isGreaterThanOrEqualTo(firstUnread));
    assertThat(chat.unread(reader, news).path("mentions").asInt()).as("unread mentions").isOne();
    window.awaitTexts("nav .for-activity .badge", "1 unread");
  }

  private void followsAboveALongDraft() {
    window.openRoom(talk);
    window.awaitVisible(id("question"));
    window.focusDraft(ROOM);
    window.type(DRAFT);
    awaitDraft(DRAFT);
    window.awaitVisible(id("question"));
    say("meanwhile", "It is urgent.\nThe customer is waiting.");
    window.awaitVisible(id("meanwhile"));
  }

  private void sendsAReplyToTheRoomToo() {
    window.startThread(id("question"));
    window.awaitTexts(THREAD + " [data-id] .what", "Who can help?");
    window.focusDraft(THREAD);
    window.type("me");
    // The middle of the label is on its words, which engines treat differently from the checkbox.
    window.click(THREAD + " .also");
    window.type(ENTER);
    said.add("me");
    awaitEachMessageOnce();
    window.awaitTexts(THREAD + " .in-thread", "Also sent to the conversation");
    window.click(THREAD + " .close");
    window.awaitTexts(THREAD);
  }

  /** The last word is typed right before the reload, so the page has no time to spare. */
  private void keepsTheDraftOnReload() {
    window.focusDraft(ROOM);
    window.type(" five");
    awaitDraft(DRAFT + " five");
    window.reload();
    awaitDraft(DRAFT + " five");
    awaitEachMessageOnce();
  }

  private void failsOver(DemoNode home) throws InterruptedException {
    window.focusDraft(ROOM);
    home.kill();
    window.type(ENTER);
    said.add(DRAFT + " five");
    awaitEachMessageOnce();
    // A second copy from the resumed stream would come before this message.
    say("answer", "Thank you.");
    awaitEachMessageOnce();
    window.awaitTexts(".outgoing");
    assertThat(chat.texts(reader, talk)).as("the stored messages").isEqualTo(said);
  }

  private void showsAPicture() throws IOException {
    var png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(64, 32, BufferedImage.TYPE_INT_RGB), "png", png);
    chat.share(writer, talk, id("picture"), "chart.png", png.toByteArray());
    window.awaitPicture(id("picture"), 64);
  }

  private void awaitDraft(String text) {
    eventually(TIMEOUT, () -> assertThat(window.draft(ROOM)).as("the draft").isEqualTo(text));
  }

  private void awaitEachMessageOnce() {
    window.awaitTexts(ROOM + " [data-id] .what", said.toArray(String[]::new));
  }
}
