package dchat.node;

import static dchat.chat.People.ADMINISTRATOR;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.PagingCommand.AdvancePage;
import dchat.chat.command.PagingCommand.SetPaging;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.PeopleCommand.SetLimited;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoundCountTest {
  @Test
  void rounds_count_also_if_not_everybody_can_read_their_room(@TempDir Path folder) {
    try (var node = new ChatFixture(folder)) {
      var people = new People(node);
      List.of("olga", "carla").forEach(people::join);
      people.accepted(people.create("olga", "ops"));
      people.accepted(new SetGroup(ADMINISTRATOR, "oncall", List.of()));
      people.accepted(new SetPaging(ADMINISTRATOR, "oncall", 10, Optional.empty()));
      List<String> groups = List.of("oncall");
      var mentions = new Mentions(groups, List.of(), groups, List.of(), false);
      long page =
          people.accepted(new Mentioning(mentions, people.post("olga", "ops", "help").encoded()));

      assertThat(countedInNextRound(node, people, page)).isEqualTo(1);
      people.accepted(
          new SetLimited(ADMINISTRATOR, people.account("carla"), true, Optional.of(List.of())));
      assertThat(countedInNextRound(node, people, page)).isEqualTo(1);
      people.accepted(people.makePrivate("olga", "ops"));
      assertThat(countedInNextRound(node, people, page)).isEqualTo(1);
    }
  }

  private static long countedInNextRound(ChatFixture node, People people, long page) {
    node.events.clear();
    people.now += 10_000;
    var rounds = new RoundCount();
    rounds.onApplied(people.accepted(new AdvancePage(page)), node.events);
    return rounds.total();
  }
}
