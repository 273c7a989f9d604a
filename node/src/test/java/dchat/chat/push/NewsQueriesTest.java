package dchat.chat.push;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.attention.Cause;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.chat.command.PushCommand.SetPush;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.SessionRef;
import dchat.chat.command.ThreadRef;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the sender of push notifications finds in the tables. */
class NewsQueriesTest {
  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  @Test
  void messages_edits_and_admissions_are_found_with_their_readers(@TempDir Path folder) {
    try (ChatFixture node = fixture(folder)) {
      var people = new People(node);
      people.join("ann");
      long bob = people.join("bob").account();
      people.accepted(new SetPush(people.session("bob"), List.of(), "phone", "key", "secret"));
      long start = people.accepted(new AddPrivateRoom(people.by("ann"), "staff"));
      people.accepted(new AddToRoom(people.by("ann"), "staff", bob));
      people.accepted(new SendDirect("d1", people.session("ann"), bob, "lunch?"));
      people.accepted(people.as("ann", ChatFixture.say("m1", "general", "look")));
      var general = new Conversation.InRoom("general");
      var edit = new EditMessage(people.session("ann"), general, "m1", "look, @bob");
      long end = people.accepted(naming(bob, edit));
      var queries = new NewsQueries(node.queries);

      assertThat(queries.between(start, end))
          .extracting(news -> describe(news, bob) + describe(queries.audienceOf(news)))
          .containsExactly(
              "#staff ann '' [added mentions true false]",
              "@ann ann 'lunch?' [- all true false]",
              "#general ann 'look, @bob' [- mentions true false]",
              "#general ann 'look, @bob' [mention mentions true false]");
      assertThat(queries.readersOf(queries.at(end).orElseThrow(), bob)).hasSize(1);
      assertThat(new PushHistory(node.queries).before(start, 0)).isEqualTo(start);
    }
  }

  @Test
  void a_reply_is_found_with_its_root_and_the_followers(@TempDir Path folder) {
    try (ChatFixture node = fixture(folder)) {
      var people = new People(node);
      people.join("bob");
      people.accepted(new SetPush(people.session("bob"), List.of(), "phone", "key", "secret"));
      long root = people.accepted(people.as("bob", new Chat("m1", "bob", "anybody?", "general")));
      long reply =
          people.accepted(
              new InThread(
                  new ThreadRef("m1", false), people.post("gus", "general", "yes").encoded()));
      var queries = new NewsQueries(node.queries);

      News news = queries.at(reply).orElseThrow();
      assertThat(news.message().root()).contains(new News.Root(root, "m1", false));
      assertThat(queries.audienceOf(news))
          .extracting(reader -> reader.interest().follows())
          .containsExactly(true);
    }
  }

  @Test
  void a_reminder_is_news_for_its_account_until_it_is_read(@TempDir Path folder) {
    try (ChatFixture node = fixture(folder)) {
      var people = new People(node);
      for (String name : List.of("ann", "bob")) {
        people.accepted(new SetPush(people.join(name), List.of(), name, "key", "secret"));
      }
      SessionRef bob = people.session("bob");
      long start = people.accepted(people.as("bob", new Chat("m1", "bob", "call", "general")));
      var general = new Conversation.InRoom("general");
      people.accepted(new AttentionCommand.SetReminder(bob, general, "m1", people.now + 2));
      long fired = people.accepted(new AttentionCommand.FireReminder());
      var queries = new NewsQueries(node.queries);

      News news = queries.at(fired).orElseThrow();
      assertThat(describe(news, bob.account()) + describe(queries.audienceOf(news)))
          .isEqualTo("#general bob 'call' [reminder all true false]");
      assertThat(queries.readersOf(news, people.account("ann"))).isEmpty();
      assertThat(new PushHistory(node.queries).before(start, 0))
          .as("where the next leader begins")
          .isEqualTo(fired - 1);
      people.accepted(new AttentionCommand.ReadActivity(bob, fired));
      assertThat(queries.audienceOf(news)).isEmpty();
    }
  }

  private static LogCommand naming(long bob, LogCommand message) {
    return new Mentioning(
        new Mentions(List.of("bob"), List.of(bob), List.of(), List.of(), false), message.encoded());
  }

  private static String describe(News news, long reader) {
    return "%s %s '%s' "
        .formatted(news.where().nameFor(reader), news.message().user(), news.message().text());
  }

  private static List<String> describe(List<NewsQueries.Reader> readers) {
    return readers.stream()
        .map(
            one ->
                "%s %s %s %s"
                    .formatted(
                        one.interest().item().map(Cause::code).orElse("-"),
                        one.interest().level(),
                        one.interest().hasJoined(),
                        one.isPaused()))
        .toList();
  }
}
