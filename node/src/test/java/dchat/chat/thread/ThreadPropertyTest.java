package dchat.chat.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.command.ThreadRef;
import dchat.chat.event.ChatEvent;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares summaries, followers and unread counts with {@link ThreadModel} after random histories,
 * on a replica that applies each entry alone and on one that applies them in batches. More seeds:
 * {@code -Ddchat.thread.seeds=500}.
 */
@Tag("gate")
class ThreadPropertyTest {
  private static final int ROUNDS = 10;
  private static final int STEPS = 20;
  private static final List<String> PEOPLE = List.of("ann", "bob", "carl", "dora");
  private static final List<String> PAIR = PEOPLE.subList(0, 2);
  private static final PageRequest NEWEST =
      new PageRequest(Long.MAX_VALUE, PageRequest.Direction.BEFORE, 200, "");

  private final List<ThreadModel> threads = new ArrayList<>();
  private final Map<Long, String> rootAuthors = new HashMap<>();
  private final List<LogCommand> waiting = new ArrayList<>();
  private Random random;
  private ChatFixture leader;
  private People people;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("dchat.thread.seeds", 3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void threads_are_those_of_the_model(long seed, @TempDir Path folder) {
    random = new Random(seed);
    try (var first = new ChatFixture(folder.resolve("a"));
        var follower = follower(folder.resolve("b"), seed)) {
      PEOPLE.forEach(new People(follower)::join);
      leader = first;
      people = new People(leader);
      PEOPLE.forEach(people::join);
      for (int round = 0; round < ROUNDS; round++) {
        begin(round % 3 == 1);
        for (int step = 0; step < STEPS; step++) {
          act(any(threads));
        }
        follower.commit(waiting.toArray(LogCommand[]::new));
        waiting.clear();
        PEOPLE.forEach(person -> List.of(leader, follower).forEach(node -> compare(node, person)));
      }
    }
    assertThat(threads).anyMatch(thread -> thread.unread("ann") > 0);
  }

  ChatFixture follower(Path folder, long seed) {
    return new ChatFixture(folder);
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private long commit(LogCommand command) {
    waiting.add(command);
    people.accepted(command);
    return leader.chat.lastAppliedIndex();
  }

  private Conversation where(boolean isDirect, String person) {
    String other = person.equals("ann") ? "bob" : "ann";
    return isDirect
        ? new Conversation.With(people.account(other), other)
        : new Conversation.InRoom("general");
  }

  private LogCommand message(boolean isDirect, String author) {
    String id = "m" + (leader.chat.lastAppliedIndex() + 1);
    return isDirect
        ? MessageCommand.DirectMessage.of(
            id, people.session(author), where(true, author), "text", Optional.empty())
        : people.as(author, new ChatCommand.Chat(id, author, "text", "general"));
  }

  private void begin(boolean isDirect) {
    String author = any(isDirect ? PAIR : PEOPLE);
    long root = commit(message(isDirect, author));
    rootAuthors.put(root, author);
    threads.add(new ThreadModel(root, isDirect, isDirect ? Set.copyOf(PAIR) : Set.of(author)));
  }

  private void act(ThreadModel thread) {
    String person = any(thread.isDirect ? PAIR : PEOPLE);
    int choice = random.nextInt(20);
    if (thread.replies().isEmpty()) {
      if (!thread.isRootDeleted) {
        reply(thread, person);
      }
    } else if (choice < 9) {
      reply(thread, person);
    } else if (choice < 12) {
      long reply = any(thread.replies());
      delete(thread, reply, thread.author(reply));
      thread.delete(reply);
    } else if (choice == 12 && !thread.isRootDeleted) {
      delete(thread, thread.root, rootAuthors.get(thread.root));
      thread.isRootDeleted = true;
    } else {
      attend(thread, person);
    }
  }

  private void reply(ThreadModel thread, String author) {
    Optional<String> mentioned =
        Optional.of(any(thread.isDirect ? PAIR : PEOPLE))
            .filter(one -> random.nextInt(3) == 0 && !one.equals(author));
    long named =
        thread.replies().isEmpty() || random.nextBoolean() ? thread.root : any(thread.replies());
    LogCommand reply =
        new InThread(new ThreadRef("m" + named, false), message(thread.isDirect, author).encoded());
    if (mentioned.isPresent()) {
      var mentions =
          new Mentions(
              List.of(mentioned.get()),
              List.of(people.account(mentioned.get())),
              List.of(),
              List.of(),
              false);
      reply = new Mentioning(mentions, reply.encoded());
    }
    thread.reply(commit(reply), author, mentioned);
  }

  private void delete(ThreadModel thread, long message, String author) {
    SessionRef session = people.session(author);
    commit(
        where(thread.isDirect, author) instanceof Conversation.With other
            ? new MessageCommand.DeleteDirect(session, other.partner(), "m" + message)
            : new MessageCommand.DeleteMessage(session, "general", "m" + message));
  }

  private void attend(ThreadModel thread, String person) {
    SessionRef session = people.session(person);
    Conversation where = where(thread.isDirect, person);
    String id = "m" + thread.root;
    long upTo = any(thread.replies());
    switch (random.nextInt(7)) {
      case 0 -> {
        commit(new AttentionCommand.FollowThread(session, where, id, true));
        thread.follow(person);
      }
      case 1, 2 -> {
        commit(new AttentionCommand.FollowThread(session, where, id, false));
        thread.leave(person);
      }
      case 3 -> commit(new MessageCommand.MoveMarker(session, where, upTo));
      case 4 -> {
        commit(new AttentionCommand.ReadThreads(session, upTo));
        threads.forEach(each -> each.read(person, upTo));
      }
      default -> {
        commit(new AttentionCommand.ReadThread(session, where, id, upTo));
        thread.read(person, upTo);
      }
    }
  }

  private void compare(ChatFixture node, String person) {
    long account = people.account(person);
    var history = new ThreadHistory(node.queries);
    List<ThreadModel> living =
        threads.stream().filter(thread -> !thread.replies().isEmpty()).toList();
    living.stream()
        .filter(thread -> !thread.isDirect || PAIR.contains(person))
        .forEach(thread -> compare(history, thread, person));
    assertThat(history.followed(account, Long.MAX_VALUE, 100, false).items())
        .map(entry -> entry.root().index())
        .isEqualTo(
            living.stream()
                .filter(thread -> thread.isFollowedBy(person))
                .sorted(Comparator.comparing(thread -> -thread.replies().getLast()))
                .map(thread -> thread.root)
                .toList());
    ConversationHistory.Unread unread =
        new ConversationHistory(node.queries).unreadInJoined(account);
    assertThat(unread.threads().newest())
        .as(person)
        .map(entry -> List.of(entry.root().index(), (long) entry.unread(), (long) entry.mentions()))
        .containsExactlyInAnyOrderElementsOf(
            living.stream()
                .filter(thread -> thread.unread(person) > 0)
                .map(thread -> List.of(thread.root, thread.unread(person), thread.mentions(person)))
                .toList());
    assertThat(
            new ActivityHistory(node.queries).activity(account, Long.MAX_VALUE, 200, true).items())
        .hasSize(unread.activity());
  }

  private void compare(ThreadHistory history, ThreadModel thread, String person) {
    ThreadHistory.Replies found =
        history
            .replies(
                OptionalLong.of(people.account(person)),
                where(thread.isDirect, person),
                "m" + thread.root,
                NEWEST)
            .orElseThrow();
    assertThat(
            found.page().items().stream()
                .filter(reply -> reply.text().isPresent())
                .map(ChatEvent::index))
        .containsExactlyElementsOf(thread.replies());
    var root = (Threading.Root) found.root().details().threading();
    assertThat(root.summary().replies()).isEqualTo(thread.replies().size());
    assertThat(root.summary().lastReply()).isEqualTo(thread.replies().getLast());
    assertThat(root.summary().authors()).isEqualTo(thread.authors());
    assertThat(root.following()).isEqualTo(thread.isFollowedBy(person));
  }
}
