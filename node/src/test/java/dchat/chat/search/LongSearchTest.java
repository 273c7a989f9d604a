package dchat.chat.search;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.event.ChatEvent;
import dchat.chat.search.SearchIndex.Question;
import dchat.chat.search.SearchWords.Scope;
import dchat.process.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches that stop early. Bob searches, and Ann writes, also where he can't read. */
@Tag("gate")
class LongSearchTest {
  private static final String MATCH = "10.0.4.12";
  private static final String MISS = "10.0.12.4";
  private static final int SEEDS = Integer.getInteger("dchat.search.seeds", 2);

  @TempDir Path folder;

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  @Test
  void hidden_messages_change_no_answer_and_the_cursor_leads_to_every_match_once() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(answers(seed, 40)).as("seed " + seed).isEqualTo(answers(seed, 0));
    }
  }

  /** Log indexes differ between the chats, so an answer names the messages by their ids. */
  private List<String> answers(int seed, int maxHidden) {
    List<String> answers = new ArrayList<>();
    try (ChatFixture node = fixture(folder.resolve(seed + "-" + maxHidden))) {
      var history = new History(new People(node), seed, maxHidden);
      history.write();
      try (SearchIndex index = indexOf(node)) {
        var random = new Random(seed);
        for (String filter : List.of("", " in:ops", " in:alerts", " from:ann")) {
          int limit = 1 + random.nextInt(5);
          int maxMisses = 1 + random.nextInt(6);
          List<String> found = new ArrayList<>();
          for (Optional<Long> next = Optional.of(Long.MAX_VALUE); next.isPresent(); ) {
            var question =
                new Question(MATCH + filter, history.bob(), Optional.empty(), next.get());
            SearchPage page = index.search(question, limit, maxMisses);
            next = page.next();
            assertThat(next.orElse(0L)).isLessThan(question.before());
            List<String> ids = page.items().stream().map(ChatEvent::id).toList();
            found.addAll(ids);
            answers.add(ids + " " + page.stoppedEarly() + " " + next.map(history::visibleAt));
          }
          assertThat(found).as("seed %d%s", seed, filter).isEqualTo(history.matches(filter));
        }
      }
    }
    assertThat(answers).anyMatch(answer -> answer.startsWith("[] true"));
    return answers;
  }

  @Test
  void the_index_skips_the_rest_of_a_hidden_part_once_one_of_its_messages_was_met() {
    try (ChatFixture node = fixture(folder)) {
      var history = new History(new People(node), 1, 0);
      People people = history.people;
      long earlier = people.accepted(people.post("ann", "ops", MATCH));
      long closed = people.accepted(history.setPrivate(true));
      long inPeriod = people.accepted(people.post("ann", "ops", MATCH));
      long opened = people.accepted(history.setPrivate(false));
      long deleted = people.accepted(people.post("ann", "alerts", MATCH));
      people.accepted(people.delete("ann", "alerts"));
      long created = people.accepted(people.create("ann", "alerts"));
      long secret = people.accepted(people.post("ann", "secrets", MATCH));

      var ranges = new HiddenRanges();
      ranges.add(node.queries.reading(), List.of(inPeriod, deleted, secret), people.account("bob"));

      var all = new Scope(history.bob(), List.of(), List.of(), 0, List.of(), false, Period.ALWAYS);
      Function<Long, List<String>> hiddenAt = at -> ranges.narrow(all, at + 1).hidden();
      assertThat(hiddenAt.apply(created)).containsExactly("secrets");
      assertThat(hiddenAt.apply(opened + 1)).containsExactlyInAnyOrder("secrets", "alerts");
      assertThat(hiddenAt.apply(inPeriod)).containsExactlyInAnyOrder("secrets", "alerts", "ops");
      assertThat(hiddenAt.apply(earlier)).containsExactlyInAnyOrder("secrets", "alerts");
      assertThat(ranges.narrow(all, inPeriod + 1).after()).isEqualTo(closed - 1);
    }
  }

  private static SearchIndex indexOf(ChatFixture node) {
    var index = new SearchIndex(node.data(), node.queries, ForkJoinPool.commonPool());
    long last = node.chat.lastAppliedIndex();
    Await.until("all is indexed", Duration.ofSeconds(60), () -> index.indexedIndex() >= last);
    return index;
  }

  /** Writes the same visible messages for a seed, with bursts of hidden ones between them. */
  private static final class History {
    private record Visible(long index, String id, String room, String text) {}

    private final People people;
    private final Random visibleDice;
    private final Random hiddenDice;
    private final int maxHidden;
    private final List<Visible> visible = new ArrayList<>();

    History(People people, int seed, int maxHidden) {
      this.people = people;
      this.maxHidden = maxHidden;
      visibleDice = new Random(seed);
      hiddenDice = new Random(-seed);
      List.of("ann", "bob", "carl").forEach(people::join);
      people.accepted(people.create("ann", "ops"));
      people.accepted(people.create("ann", "alerts"));
      people.accepted(new AddPrivateRoom(people.by("ann"), "secrets"));
    }

    void write() {
      // More hidden rooms than the index skips from the start.
      List<LogCommand> rooms = new ArrayList<>();
      for (int i = 0; i < 210; i++) {
        rooms.add(new AddPrivateRoom(people.by("ann"), "a" + i));
      }
      people.acceptedTogether(rooms);
      mix(List.of("general", "ops"), "alerts");
      people.accepted(people.delete("ann", "alerts"));
      people.accepted(people.create("ann", "alerts"));
      mix(List.of("general", "ops", "alerts"), "secrets");
      List<LogCommand> edits = new ArrayList<>();
      for (int i = 0; i < maxHidden; i++) {
        people.accepted(people.as("ann", new Chat("e" + i, "ann", "draft", "ops")));
        var ops = new Conversation.InRoom("ops");
        edits.add(new EditMessage(people.session("ann"), ops, "e" + i, i % 2 == 0 ? MATCH : MISS));
      }
      people.accepted(setPrivate(true));
      edits.forEach(people::accepted);
      mix(List.of("general", "alerts"), "ops");
      people.accepted(setPrivate(false));
      mix(List.of("general", "ops", "alerts"), "a99");
    }

    private void mix(List<String> rooms, String hiddenRoom) {
      for (int i = 0; i < 25; i++) {
        String room = rooms.get(visibleDice.nextInt(rooms.size()));
        String text = visibleDice.nextInt(4) == 0 ? MATCH : MISS;
        String id = "v" + visible.size();
        long index = people.accepted(people.as("ann", new Chat(id, "ann", text, room)));
        visible.add(new Visible(index, id, room, text));
        if (maxHidden > 0 && hiddenDice.nextInt(3) == 0) {
          people.acceptedTogether(
              hiddenDice
                  .ints(1 + hiddenDice.nextInt(maxHidden), 0, 8)
                  .mapToObj(kind -> hidden(kind, hiddenRoom))
                  .toList());
        }
      }
    }

    private LogCommand hidden(int kind, String room) {
      String text = kind % 2 == 0 ? MATCH : MISS;
      return kind < 2
          ? new SendDirect(people.id(), people.session("ann"), people.account("carl"), text)
          : people.post("ann", room, text);
    }

    LogCommand setPrivate(boolean isPrivate) {
      return new ChangeRoom(
          people.by("ann"),
          "ops",
          Optional.of(isPrivate),
          OptionalInt.empty(),
          Optional.empty(),
          Optional.empty());
    }

    OptionalLong bob() {
      return OptionalLong.of(people.account("bob"));
    }

    /** Fails if a cursor points at anything but a visible message. */
    String visibleAt(long index) {
      return visible.stream().filter(one -> one.index == index).findAny().orElseThrow().id;
    }

    List<String> matches(String filter) {
      return visible.reversed().stream()
          .filter(one -> one.text.equals(MATCH))
          .filter(one -> !filter.contains("in:") || filter.endsWith(one.room))
          .map(Visible::id)
          .toList();
    }
  }
}
