package dchat.client.api.common;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.text.PlainFormat;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Combines the responses of several nodes. */
class SurveyTest {
  private static final URI FIRST = URI.create("http://127.0.0.1:9000");
  private static final URI SECOND = URI.create("http://127.0.0.1:9001");
  private static final URI UNUSED = URI.create("http://node0:9000");

  @Test
  void a_member_whose_address_the_leader_does_not_know_has_the_one_it_answered_at() {
    List<ClusterStatus.Member> members =
        List.of(
            member("node0", Optional.of(FIRST)),
            member("node1", Optional.empty()),
            member("node2", Optional.empty()));
    Survey survey =
        new Survey(
            List.of(
                reply(UNUSED, status("node0", members)),
                reply(SECOND, status("node1", List.of()))));

    assertThat(survey.addresses()).containsExactly(FIRST, SECOND);
  }

  @Test
  void a_member_that_refuses_is_up_and_its_reason_is_shown() {
    List<ClusterStatus.Member> members =
        List.of(member("node0", Optional.of(FIRST)), member("node1", Optional.of(SECOND)));
    Survey survey =
        Survey.of(
            List.of(
                new Survey(List.of(reply(FIRST, status("node0", members)))),
                Survey.refused(SECOND, "A moderator has banned you.")));

    assertThat(survey.votersUp()).isEqualTo(2);
    assertThat(PlainFormat.status(survey))
        .anyMatch(line -> line.startsWith("node1 ") && line.contains(" refused "))
        .last()
        .isEqualTo("node1 refused: A moderator has banned you.");
  }

  @Test
  void through_a_follower_the_leaders_view_is_shown() {
    Survey follower = new Survey(List.of(reply(SECOND, status("node1", three()))));
    ClusterStatus ofLeader =
        status("node0", List.of(heard("node0", true), heard("node1", true), heard("node2", false)));
    Survey all = follower.with(new Survey(follower.replies(), Map.of(), List.of(ofLeader)));

    assertThat(follower.lacksReports()).isTrue();
    assertThat(all.lacksReports()).as("the leader knows that node2 is down").isFalse();
    assertThat(all.best().map(Survey.Reply::from)).hasValue(SECOND);
    assertThat(PlainFormat.status(all))
        .startsWith("leader node0, term 1, committed 1, 2 of 3 voters up, as node0 sees it")
        .anyMatch(line -> line.matches("node0 +leader +up .*"))
        .anyMatch(line -> line.matches("node2 +voter +DOWN .*"));
  }

  @Test
  void only_a_member_that_is_down_is_an_alarm_whatever_the_names_are() {
    var members = List.of(heard("node0", true), heard("DOWNTOWN", true), heard("node2", false));
    Survey survey = new Survey(List.of(reply(FIRST, status("node0", members))));
    assertThat(PlainFormat.statusLines(survey))
        .filteredOn(PlainFormat.StatusLine::isAlarm)
        .isNotEmpty()
        .noneMatch(line -> line.text().startsWith("DOWNTOWN"))
        .anyMatch(line -> line.text().startsWith("node2"));
  }

  @Test
  void without_the_leaders_view_the_state_of_the_others_is_unknown() {
    assertThat(PlainFormat.status(new Survey(List.of(reply(SECOND, status("node1", three()))))))
        .startsWith(
            "leader node0, term 1, committed 1, 1 of 3 voters up, 2 unknown, as node1 sees it")
        .anyMatch(line -> line.matches("node2 +voter +unknown .*"));
  }

  private static List<ClusterStatus.Member> three() {
    return Stream.of("node0", "node1", "node2").map(id -> member(id, Optional.empty())).toList();
  }

  private static ClusterStatus.Member heard(String id, boolean reachable) {
    return member(id, Optional.empty(), Optional.of(reachable));
  }

  private static Survey.Reply reply(URI from, ClusterStatus status) {
    return new Survey.Reply(from, status, Duration.ofMillis(1));
  }

  private static ClusterStatus status(String node, List<ClusterStatus.Member> members) {
    return new ClusterStatus(
        node,
        "follower",
        Optional.of("node0"),
        1,
        1,
        1,
        1,
        OptionalLong.empty(),
        Optional.empty(),
        members,
        List.of(),
        VerificationStatus.NONE,
        Optional.empty());
  }

  private static ClusterStatus.Member member(String id, Optional<URI> http) {
    return member(id, http, Optional.empty());
  }

  private static ClusterStatus.Member member(
      String id, Optional<URI> http, Optional<Boolean> reachable) {
    return new ClusterStatus.Member(
        id,
        "voter",
        id + ":9100",
        http,
        Optional.empty(),
        id.equals("node0"),
        OptionalLong.empty(),
        OptionalLong.empty(),
        OptionalLong.empty(),
        reachable,
        Optional.empty());
  }
}
