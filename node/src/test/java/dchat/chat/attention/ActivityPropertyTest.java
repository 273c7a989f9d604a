package dchat.chat.attention;

import static dchat.chat.attention.ActivityModel.PEOPLE;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.attention.ActivityModel.Message;
import dchat.chat.attention.ActivityModel.Place;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.message.ConversationHistory;
import dchat.presence.Presence;
import dchat.service.MentionResolver;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares everybody's activity and badges with a simple model after random histories, on a replica
 * that applies each entry alone and on one that applies them in batches. More seeds: {@code
 * -Ddchat.activity.seeds=500}.
 */
@Tag("gate")
class ActivityPropertyTest {
  private static final int ROUNDS = 12;
  private static final int STEPS = 15;
  private static final List<String> WORDS =
      List.of("ann", "bob", "carl", "dora", "oncall", "here", "all");

  private final ActivityModel model = new ActivityModel();
  private final Place direct = new Place("direct", false, List.of("ann", "bob"));
  private final Place board = new Place("board", false, List.of("ann"));
  private final Place ops = new Place("ops", true, PEOPLE);
  private final List<Place> places =
      List.of(new Place("general", true, PEOPLE), ops, board, direct);
  private final List<LogCommand> waiting = new ArrayList<>();
  private Random random;
  private ChatFixture leader;
  private People people;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("dchat.activity.seeds", 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void activity_and_badges_are_those_of_the_model(long seed, @TempDir Path folder) {
    random = new Random(seed);
    try (var first = new ChatFixture(folder.resolve("a"));
        var follower = follower(folder.resolve("b"), seed)) {
      populate(follower);
      leader = first;
      people = populate(leader);
      for (int round = 0; round < ROUNDS; round++) {
        for (int step = 0; step < STEPS; step++) {
          act(any(PEOPLE), any(places));
        }
        follower.commit(waiting.toArray(LogCommand[]::new));
        waiting.clear();
        PEOPLE.forEach(person -> List.of(leader, follower).forEach(node -> compare(node, person)));
      }
    }
    assertThat(PEOPLE.stream().flatMap(person -> model.activity(person).stream())).isNotEmpty();
  }

  ChatFixture follower(Path folder, long seed) {
    return new ChatFixture(folder);
  }

  private static People populate(ChatFixture node) {
    var people = new People(node);
    PEOPLE.forEach(people::join);
    people.accepted(people.create("ann", "ops"));
    people.accepted(new RoomCommand.AddPrivateRoom(people.by("ann"), "board"));
    people.accepted(
        new PeopleCommand.SetGroup(
            people.by("ann"),
            "oncall",
            ActivityModel.ONCALL.stream().sorted().map(people::account).toList()));
    return people;
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private long commit(LogCommand command) {
    waiting.add(command);
    people.accepted(command);
    return leader.chat.lastAppliedIndex();
  }

  private Conversation where(Place place, String person) {
    String other = person.equals("ann") ? "bob" : "ann";
    return place == direct
        ? new Conversation.With(people.account(other), other)
        : new Conversation.InRoom(place.name);
  }

  private void act(String person, Place place) {
    List<Message> there =
        model.messages.values().stream().filter(message -> message.place() == place).toList();
    int choice = random.nextInt(12);
    if (choice == 0 || !place.mayRead(person)) {
      joinOrLeave(person, place);
    } else if (choice <= 4 || there.isEmpty()) {
      post(
          person,
          place,
          there.isEmpty() || random.nextBoolean() ? Optional.empty() : Optional.of(any(there)));
    } else if (choice <= 7) {
      change(any(there), choice == 7);
    } else {
      follow(person, any(there));
    }
  }

  private void joinOrLeave(String person, Place place) {
    boolean joins = !place.joined.contains(person);
    long account = people.account(person);
    long index;
    if (place == ops) {
      index = commit(new AttentionCommand.Join(people.session(person), where(ops, person), joins));
    } else if (place == board && !person.equals("ann")) {
      index =
          commit(
              joins
                  ? new RoomCommand.AddToRoom(people.by("ann"), "board", account)
                  : new RoomCommand.RemoveFromRoom(people.by("ann"), "board", account));
    } else {
      return;
    }
    if (joins) {
      model.join(place, person, index);
    } else {
      place.joined.remove(person);
    }
  }

  private void post(String person, Place place, Optional<Message> answered) {
    long index = leader.chat.lastAppliedIndex() + 1;
    Optional<String> replyTo = answered.map(message -> "m" + message.index());
    write(
        new Message(index, place, person, answered.map(Message::author), words()),
        text ->
            place == direct
                ? MessageCommand.DirectMessage.of(
                    "m" + index, people.session(person), where(place, person), text, replyTo)
                : people.as(
                    person, new ChatCommand.Chat("m" + index, person, text, place.name, replyTo)));
  }

  private Set<String> words() {
    return WORDS.stream()
        .filter(word -> random.nextInt(4) == 0)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void write(Message message, Function<String, LogCommand> command) {
    var presence = new Presence(InstantSource.system());
    Set<String> connected =
        PEOPLE.stream().filter(person -> random.nextBoolean()).collect(Collectors.toSet());
    connected.forEach(person -> presence.enter(people.account(person)));
    String text =
        "Text "
            + leader.chat.lastAppliedIndex()
            + message.words().stream().map(word -> " @" + word).collect(Collectors.joining());
    Mentions mentions =
        new MentionResolver(leader.chat::view, leader.chat.accounts(), presence).in(text, false);
    LogCommand plain = command.apply(text);
    model.write(
        message,
        commit(mentions.names().isEmpty() ? plain : new Mentioning(mentions, plain.encoded())),
        connected);
  }

  private void change(Message message, boolean deletes) {
    String author = message.author();
    Place place = message.place();
    if (!place.mayRead(author)) {
      return;
    }
    SessionRef session = people.session(author);
    String id = "m" + message.index();
    if (!deletes) {
      write(
          new Message(message.index(), place, author, message.answered(), words()),
          text -> new MessageCommand.EditMessage(session, where(place, author), id, text));
    } else if (place != direct) {
      commit(new MessageCommand.DeleteMessage(session, place.name, id));
      model.delete(message);
    }
  }

  private void follow(String person, Message message) {
    SessionRef session = people.session(person);
    Place place = message.place();
    Conversation where = where(place, person);
    switch (random.nextInt(5)) {
      case 0 -> {
        commit(new AttentionCommand.MarkUnread(session, where, message.index()));
        model.markUnread(message, person);
      }
      case 1 -> {
        commit(new AttentionCommand.ReadActivity(session, message.index()));
        model.readItem(person, message.index());
      }
      case 2 -> {
        boolean mutes = place.muted.add(person) || !place.muted.remove(person);
        commit(new AttentionCommand.SetLevel(session, where, mutes ? "muted" : "all"));
      }
      default -> {
        long upTo = random.nextInt(4) == 0 ? leader.chat.lastAppliedIndex() : message.index();
        commit(new MessageCommand.MoveMarker(session, where, upTo));
        model.read(place, person, upTo);
      }
    }
  }

  private void compare(ChatFixture node, String person) {
    long account = people.account(person);
    var history = new ActivityHistory(node.queries);
    List<ActivityHistory.Item> items = new ArrayList<>();
    ActivityHistory.Activity page;
    do {
      page =
          history.activity(
              account, items.isEmpty() ? Long.MAX_VALUE : items.getLast().index(), 20, false);
      items.addAll(page.items());
    } while (page.more());
    List<ActivityModel.Item> expected = model.activity(person);
    assertThat(
            items.stream()
                .map(
                    item ->
                        List.of(item.index(), item.message().index(), item.cause(), item.read()))
                .toList())
        .as(person)
        .isEqualTo(
            expected.stream()
                .map(item -> List.of(item.index(), item.message(), item.cause(), item.read()))
                .toList());
    assertThat(page.unread()).isEqualTo(expected.stream().filter(item -> !item.read()).count());
    compareBadges(new ConversationHistory(node.queries).unreadInJoined(account), person);
  }

  private void compareBadges(ConversationHistory.Unread unread, String person) {
    Map<String, List<Long>> badges = new HashMap<>();
    unread
        .rooms()
        .forEach(
            room ->
                badges.put(
                    room.room().name(),
                    List.of((long) room.unread(), (long) room.attention().mentions())));
    unread
        .directs()
        .forEach(
            one ->
                badges.put(
                    direct.name, List.of((long) one.unread(), (long) one.attention().mentions())));
    Map<String, List<Long>> expected = new HashMap<>();
    for (Place place : places) {
      long mentions = model.mentions(place, person);
      long count = model.unread(place, person);
      boolean hasBegun =
          place != direct
              || model.messages.values().stream().anyMatch(message -> message.place() == direct);
      if (hasBegun && (place.joined.contains(person) || mentions > 0)) {
        expected.put(place.name, List.of(place == direct ? count : Math.min(count, 1), mentions));
      }
    }
    assertThat(badges).as(person).isEqualTo(expected);
  }
}
