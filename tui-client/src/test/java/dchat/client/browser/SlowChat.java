package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;

/**
 * A user's page whose responses a test can hold back. The user has two private rooms, USER-a and
 * USER-b, with threads, reactions, and links and quotes that lead to messages that aren't loaded.
 */
record SlowChat(String user, Page page) {
  private static final String NETWORK =
      """
      {
        const direct = fetch.bind(window);
        const pending = new Set();
        let gate;
        window.fetch = (url, options) => {
          const response = direct(url, options);
          if (!gate || !/\\/v1\\/(?!events)/.test(url)) return response;
          const { promise } = gate;
          const held = response.then((arrived) => arrived.clone().blob().then(() => promise).then(() => arrived));
          pending.add(held);
          return held.finally(() => pending.delete(held));
        };
        window.network = {
          hold() {
            gate = Promise.withResolvers();
          },
          async release() {
            gate.resolve();
            do {
              await Promise.allSettled(pending);
              for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
            } while (pending.size);
          },
          async call(method, path, body) {
            const headers = { Authorization: `Bearer ${JSON.parse(localStorage['dchat.me']).token}` };
            const response = await direct(`/v1/${path}`, { method, headers, body: JSON.stringify(body) });
            if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
            return response.json();
          },
        };
      }
      """;

  private static final String FILL =
      """
      async rooms => {
        const put = (path, body) => network.call('PUT', `rooms/${path}`, body);
        const post = (room, id, text, more) =>
          put(`${room}/messages/${room}-${id}`, { text: `Earlier: ${text}`, ...more });
        const oldest = [];
        for (const room of rooms) {
          await put(room, { private: true });
          oldest.push((await post(room, 'first', 'the oldest')).index);
          await post(room, 'old', 'an old reply', { thread: `${room}-first` });
          for (let i = 0; i < 110; i += 10) {
            await Promise.all(Array.from({ length: 10 }, (_, j) => post(room, i + j, 'small talk')));
          }
        }
        for (const room of rooms) {
          await post(room, 'link', `${location.origin}/#/message/${oldest.pop()}`);
          await post(room, 'quote', 'see above', { replyTo: `${room}-first` });
          await post(room, 'root', 'a question');
          await post(room, 'reply', 'an answer', { thread: `${room}-root` });
          for (const path of ['root/reactions/👍', 'first/pin', 'first/saved', 'old/saved']) {
            await put(`${room}/messages/${room}-${path}`);
          }
        }
      }
      """;

  /** Registers the user, fills both rooms, and opens the first one. */
  static SlowChat open(DemoInBrowser demo, String user) {
    var chat = new SlowChat(user, demo.member(user));
    Page page = chat.page;
    page.evaluate("() => " + NETWORK);
    page.evaluate(FILL, chat.rooms());
    page.locator("nav li").getByText(user + "-a").click();
    page.addInitScript(NETWORK);
    // The stream has delivered all messages. A new page has only the latest ones.
    DemoInBrowser.reload(page);
    assertThat(page.locator(".reactions")).isInViewport();
    return chat;
  }

  private List<String> rooms() {
    return List.of(user + "-a", user + "-b");
  }

  /** Holds back the responses to all further requests. Events still arrive. */
  void holdResponses() {
    page.evaluate("network.hold()");
  }

  /** Returns when the page has drawn the held responses, and those of any follow-up requests. */
  void releaseResponses() {
    page.evaluate("network.release()");
  }

  /** Returns the room in the heading, with the open thread if it has the cursor or is alone. */
  String destination() {
    return (String)
        page.evaluate(
            """
            () => {
              const heading = document.querySelector('h1');
              const isCovered = !heading.checkVisibility({ visibilityProperty: true });
              const thread = document.querySelector(isCovered ? '.thread' : '.thread:focus-within');
              return heading.textContent.slice(1) + (thread ? `/${thread.dataset.pane}` : '');
            }
            """);
  }

  /** Returns the user's new messages according to the node, as "DESTINATION: TEXT". */
  List<String> posted() {
    Object found =
        page.evaluate(
            """
            async ([user, rooms]) => {
              const read = (room) => network.call('GET', `rooms/${room}/messages?limit=30`);
              return (await Promise.all(['general', ...rooms].map(read)))
                .flatMap(({ messages }) => messages)
                .filter((message) => message.user === user && !message.text.startsWith('Earlier: '))
                .sort((a, b) => a.index - b.index)
                .map(({ room, thread, text }) => `${room}${thread ? `/thread/${thread}` : ''}: ${text}`);
            }
            """,
            List.of(user, rooms()));
    return ((List<?>) found).stream().map(String::valueOf).toList();
  }
}
