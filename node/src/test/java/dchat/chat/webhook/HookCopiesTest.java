package dchat.chat.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.EarlierCommands;
import dchat.chat.People;
import dchat.chat.command.ChatResult;
import dchat.chat.command.LogCommand;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.PostByHook.Arrival;
import dchat.chat.command.WebhookCommand.PostByHook.Delivery;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Which requests to a webhook are copies. The seeded tests send random states of one service, and
 * require that the room ends in the last one.
 */
@Tag("gate")
class HookCopiesTest {
  private static final int SEEDS = Integer.getInteger("dchat.hooks.seeds", 150);
  private static final List<String> URLS = List.of("a", "b", "c");

  @TempDir Path folder;
  private ChatFixture node;
  private People people;
  private int requests;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    people.accepted(new AddHook(People.ADMINISTRATOR, "request", "alerts", "general", "token"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  /** Returns the command that a node makes of a request. */
  private PostByHook command(String url, String text, String key, String group) {
    return new PostByHook(
        "token",
        key.isEmpty() ? "m" + ++requests : key,
        Optional.empty(),
        text,
        Delivery.of(text + key),
        Optional.of(new Arrival(url, group)),
        Optional.empty(),
        Optional.empty());
  }

  private void send(String url, String text, String key) {
    assertThat(people.apply(command(url, text, key, ""))).isInstanceOf(ChatResult.Accepted.class);
  }

  /** Sends requests such as {@code a:down} and returns what they have posted. */
  private List<String> posted(String arrivals) {
    return posted(arrivals, "");
  }

  private List<String> posted(String arrivals, String group) {
    startAfresh();
    for (String one : arrivals.split(" ")) {
      people.accepted(command(one.split(":")[0], one.split(":")[1], "", group));
    }
    return room();
  }

  private void startAfresh() {
    people.now += 6 * 60_000;
    node.chatEvents.clear();
  }

  private List<String> room() {
    return node.chatEvents.stream().flatMap(event -> event.text().stream()).toList();
  }

  @Test
  void a_second_outage_is_posted() {
    for (String arrivals :
        List.of(
            "a:down a:up a:down",
            "a:down b:up a:down",
            "a:down b:up b:down",
            "a:down b:up c:down",
            "a:down b:down a:up b:up b:down a:down",
            "a:down a:up a:down b:down b:up b:down")) {
      assertThat(posted(arrivals)).as(arrivals).containsExactly("down", "up", "down");
    }
  }

  /** The third request may also be a new outage at another URL. Only a key would tell. */
  @Test
  void a_copy_may_arrive_after_the_next_message_but_not_much_later() {
    assertThat(posted("a:down a:up b:down")).containsExactly("down", "up");
    people.now += 10_000;
    send("c", "down", "");
    assertThat(room()).containsExactly("down", "up", "down");
  }

  /**
   * Either URL b has missed a repeat, or URL a the second message. Only in the latter case is the
   * last request news, but a lost alert is worse than a repeated one.
   */
  @Test
  void an_alert_is_posted_again_if_missed_requests_leave_it_in_doubt() {
    assertThat(posted("a:one b:one a:one b:one b:two a:one", Arrival.ALERTS))
        .containsExactly("one", "two", "one");
    assertThat(posted("a:one b:one b:one b:two a:one", Arrival.ALERTS))
        .containsExactly("one", "two");
  }

  @Test
  void groups_of_alerts_may_overtake_each_other() {
    startAfresh();
    people.accepted(command("a", "disk", "", "disks"));
    people.accepted(command("b", "load", "", "loads"));
    people.accepted(command("a", "load", "", "loads"));
    people.accepted(command("b", "disk", "", "disks"));
    assertThat(room()).containsExactly("disk", "load");
  }

  @Test
  void in_an_old_log_only_the_previous_message_is_compared() {
    startAfresh();
    for (String text : List.of("down", "down", "up", "down")) {
      LogCommand earlier = EarlierCommands.before(command("a", text, "", "")).orElseThrow();
      assertThat(LogCommand.formatOf(earlier.encoded())).isEqualTo(7);
      people.accepted(earlier);
    }
    assertThat(room()).containsExactly("down", "up", "down");
  }

  /** Returns states of which each differs from the one before. */
  private static List<String> states(Random random) {
    List<String> states = new ArrayList<>();
    int state = 0;
    for (int count = random.nextInt(1, 9); count > 0; count--) {
      state = (state + random.nextInt(1, 3)) % 3;
      states.add(List.of("up", "down", "slow").get(state));
    }
    return states;
  }

  private void pause(Random random) {
    people.now += List.of(0, 0, 0, 100, 3_000, 11_000, 400_000).get(random.nextInt(7));
  }

  /** Also through a load balancer, whichever nodes it chooses. */
  @Test
  void a_sender_with_one_url_posts_every_state_once_although_it_retries() {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      startAfresh();
      List<String> states = states(random);
      for (String state : states) {
        for (int attempts = random.nextInt(1, 4); attempts > 0; attempts--) {
          send("a", state, "");
          people.now += random.nextInt(3) * 6_000;
        }
        pause(random);
      }
      assertThat(room()).as("seed %d", seed).isEqualTo(states);
    }
  }

  /** Each URL gets the states in order, at any speed. It may miss any but the last. */
  @Tag("heavy")
  @Test
  void a_sender_that_posts_to_all_urls_ends_in_its_last_state() {
    for (int seed = 0; seed < 3 * SEEDS; seed++) {
      var random = new Random(seed);
      startAfresh();
      List<String> states = states(random);
      boolean isFaulty = seed % 3 > 0;
      List<Deque<String>> waiting =
          Stream.<Deque<String>>generate(() -> new ArrayDeque<>(states))
              .limit(random.nextInt(2, 4))
              .toList();
      while (waiting.stream().anyMatch(queue -> !queue.isEmpty())) {
        int url = random.nextInt(waiting.size());
        Deque<String> queue = waiting.get(url);
        if (isFaulty && queue.size() > 1 && random.nextInt(4) == 0) {
          queue.remove();
        } else if (!queue.isEmpty()) {
          boolean isAnswerLost = isFaulty && random.nextInt(4) == 0;
          send(URLS.get(url), isAnswerLost ? queue.element() : queue.remove(), "");
          if (isFaulty) {
            pause(random);
          }
        }
      }
      assertThat(room()).as("seed %d", seed).endsWith(states.getLast());
      if (!isFaulty) {
        assertThat(room()).as("seed %d, without faults", seed).isEqualTo(states);
      }
    }
  }

  /** It retries at any URL. A state returns no sooner than ten seconds after it was sent. */
  @Test
  void a_sender_that_switches_urls_posts_every_state_once() {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      startAfresh();
      List<String> states = states(random);
      for (String state : states) {
        for (int attempts = random.nextInt(1, 4); attempts > 0; attempts--) {
          send(URLS.get(random.nextInt(3)), state, "");
        }
        people.now += 5_000;
      }
      assertThat(room()).as("seed %d", seed).isEqualTo(states);
    }
  }

  @Tag("heavy")
  @Test
  void a_sender_with_keys_posts_every_state_once_whenever_and_wherever_copies_arrive() {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      startAfresh();
      List<String> states = states(random);
      for (int sent = 0; sent < states.size(); sent++) {
        send(URLS.get(random.nextInt(3)), states.get(sent), "k" + seed + "-" + sent);
        for (int copies = random.nextInt(3); copies > 0; copies--) {
          pause(random);
          int late = random.nextInt(sent + 1);
          send(URLS.get(random.nextInt(3)), states.get(late), "k" + seed + "-" + late);
        }
      }
      assertThat(room()).as("seed %d", seed).isEqualTo(states);
    }
  }
}
