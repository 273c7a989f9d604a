package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.messages.Command;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Usage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Commands act on the message or room that the user has chosen. */
class CommandTargetsTest {
  private final Account ann = new Account(120, 24, "ops", "random");
  private final TestClient c = ann.c;

  private long jumpToQuestion(int laterMessages) {
    long question = ann.mention("ops", "@ann may I? https://example.org/asked");
    ann.chatter("ops", laterMessages).post("ops", "https://example.org/later", Optional.empty());
    ann.connect().press(Key.Name.F3).press(Key.Name.ENTER);
    return question;
  }

  @Test
  void keys_and_commands_take_the_highlighted_message() {
    long question = jumpToQuestion(1);

    c.enter("/link").enter("/remind 1h").enter("/saved add").enter("/report bob");
    assertThat(c.enter("/forward").enter("random").requests())
        .contains(new Request.LinkTo(question));
    c.press(Key.control('o')).press(Key.control('t'));

    assertThat(c.commands)
        .contains(new Cmd.CopyLink(question), new Cmd.Open("https://example.org/asked"));
    assertThat(c.requests(Request.Message.class))
        .extracting(one -> one.link().index())
        .containsExactly(question, question);
    assertThat(c.actions().getLast().body().toString()).contains("\"m" + question + "\"");
    assertThat(c.model.chat().place().thread()).contains("m" + question);
  }

  @Test
  void the_highlight_survives_a_question_about_the_hour() {
    long question = jumpToQuestion(60);

    assertThat(c.enter("/remind tomorrow at 2").screen()).contains("2am or 2pm?");
    ann.settle().c.enter("/remind tomorrow at 2pm");

    assertThat(c.requests(Request.Message.class))
        .extracting(one -> one.link().index())
        .containsExactly(question);
  }

  @Test
  void a_highlight_that_has_left_the_screen_does_not_count() {
    jumpToQuestion(1);
    long last = ann.chatter("ops", 40).post("ops", "the last one", Optional.empty());

    assertThat(c.enter("/link").commands).contains(new Cmd.CopyLink(last));
  }

  @Test
  void no_command_ignores_an_argument() {
    var help = (Mode.Help) ann.connect().c.enter("/help").model.pane().mode();
    Stream<String> aliases =
        Stream.of("/query", "/names", "/part", "/nick", "/j", "/buffer", "/away", "/1");
    List<String> all = Stream.concat(help.commands().stream().map(Usage::name), aliases).toList();

    assertThat(all)
        .hasSizeGreaterThan(80)
        .filteredOn(name -> !usesOrRefusesArgument(name))
        .as("only these use it later, with the response to their first request")
        .containsExactly("/quiet", "/restore", "/group");
  }

  private static boolean usesOrRefusesArgument(String name) {
    TestClient bare = afterCommand(name);
    TestClient given = afterCommand(name + " zebra");
    boolean isRefused =
        given.commands.isEmpty()
            && given.model.chat().shown().lines().stream()
                .anyMatch(line -> line.kind() == Line.Kind.ERROR);
    return isRefused
        || !given.screen().equals(bare.screen())
        || !given.requests().equals(bare.requests());
  }

  private static TestClient afterCommand(String typed) {
    TestClient client =
        new Account(120, 24, "ops").chatter("ops", 1).connect().enter("/join ops").c;
    client.enter("still waiting").commands.clear();
    return client.enter(typed);
  }

  @Test
  void part_and_leave_take_the_named_room_and_stay_in_the_open_one() {
    for (String command : List.of("/part #random", "/leave Random", "/close random")) {
      Account user =
          new Account(120, 24, "ops", "random").connect().enter("/join ops").enter(command);

      assertThat(user.joined).as(command).containsExactlyInAnyOrder("general", "ops");
      assertThat(user.c.current()).isEqualTo("ops");
    }
  }

  @Test
  void a_room_name_is_not_a_topic_and_a_dash_clears_it() {
    ann.connect().enter("/join ops").enter("/topic #random").enter("/topic #random for fun");
    c.enter("/topic #1 priority").enter("/topic -");

    assertThat(c.model.outbox().pending())
        .extracting(one -> ((Command.Change) one.command()).body().get("topic"))
        .containsExactly("#1 priority", "");
  }

  @Test
  void away_without_a_text_clears_the_status() {
    assertThat(ann.connect().c.enter("/away").actions()).contains(ProfileCalls.clearStatus());
  }

  @Test
  void commands_that_post_convert_emoji_names() {
    ann.connect().c.enter("/me :tada:").enter("/msg #ops :tada:");

    assertThat(c.model.outbox().pending())
        .extracting(one -> ((Command.Say) one.command()).text())
        .containsExactly("* ann 🎉", "🎉");
  }

  @Test
  void an_invalid_name_is_not_suggested_for_a_new_room() {
    assertThat(ann.connect().c.enter("/buffer +1").lastNote())
        .contains("no room")
        .doesNotContain("/create");
  }

  @Test
  void help_explains_a_named_command() {
    assertThat(ann.connect().c.enter("/help remind").lastNote()).startsWith("/remind [WHEN]: ");
    assertThat(ann.c.enter("/Help TOPIC").lastNote()).contains("topic");
  }

  @Test
  void in_a_pane_that_is_scrolled_back_commands_take_a_message_on_the_screen() {
    TestClient reader = TestClient.live(80, 12);
    for (int i = 1; i <= 30; i++) {
      reader.said("bob", "general", "entry " + 2 * i + ".");
    }
    String screen = reader.press(Key.Name.PAGE_UP).screen();
    long linked = reader.enter("/link").requested(Cmd.CopyLink.class).getLast().index();
    assertThat(screen).contains("entry " + linked + ".");
    assertThat(reader.press(Key.control('t')).screen()).contains("THREAD", "entry " + linked + ".");
  }
}
