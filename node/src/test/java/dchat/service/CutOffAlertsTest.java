package dchat.service;

import static dchat.chat.People.ADMINISTRATOR;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.PagingCommand.SetPaging;
import dchat.chat.command.PagingCommand.TakePages;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.AlarmChange;
import dchat.chat.command.WebhookCommand.SetHookAlarm;
import dchat.chat.paging.PageQueries;
import dchat.webhook.HookRequests;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories that {@link PagingPromiseTest} reaches only rarely, with {@code max_alerts: 1}. */
class CutOffAlertsTest {
  private ChatFixture node;
  private People people;

  @BeforeEach
  void setUp(@TempDir Path folder) {
    node = new ChatFixture(folder);
    people = new People(node);
    people.accepted(new SetGroup(ADMINISTRATOR, "oncall", List.of(people.join("ann").account())));
    people.accepted(new SetPaging(ADMINISTRATOR, "oncall", 300, Optional.empty()));
    people.accepted(new AddHook(ADMINISTRATOR, people.id(), "alerts", "general", "token"));
    var pages = new AlarmChange(Optional.of("oncall"), Optional.empty());
    people.accepted(new SetHookAlarm(ADMINISTRATOR, "alerts", pages));
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void an_alert_that_replaces_another_behind_the_cut_pages_an_hour_after_the_take() {
    long page = send("node0", "firing", 1);
    people.accepted(new TakePages(people.by("ann"), List.of(page)));
    people.now += 50 * PagingRun.MINUTE;
    send("node0", "firing", 1);
    assertThat(open()).isEmpty();

    people.now += 10 * PagingRun.MINUTE;
    long repeat = send("node0", "firing", 1);
    assertThat(open()).containsExactly(repeat);
  }

  @Test
  void an_outage_pages_if_only_a_short_one_is_listed_before_the_cut() {
    long first = send("node0", "resolved", 1);
    assertThat(open()).containsExactly(first);

    send("node0", "resolved", 0);
    assertThat(open()).isEmpty();
    long second = send("node0", "resolved", 1);
    assertThat(open()).containsExactly(second);
  }

  @Test
  void the_late_copy_of_a_repeat_does_not_undo_the_all_clear() {
    send("node0", "firing", 0);
    send("node1", "firing", 0);
    send("node0", "firing", 0);
    send("node0", "resolved", 0);
    send("node1", "firing", 0);
    assertThat(open()).isEmpty();
  }

  private long send(String host, String status, int truncated) {
    String json =
        """
        {"groupKey": "web", "status": "%1$s", "truncatedAlerts": %2$d,
         "alerts": [{"status": "%1$s", "labels": {"alertname": "Down"}}]}
        """
            .formatted(status, truncated);
    return people.accepted(HookRequests.command(node.chat.view(), "alerts", json, host, 1_000));
  }

  private List<Long> open() {
    return new PageQueries(node.queries)
        .open(people.account("ann"), false, Long.MAX_VALUE, 10).items().stream()
            .map(PageQueries.Open::id)
            .toList();
  }
}
