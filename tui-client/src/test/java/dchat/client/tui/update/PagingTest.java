package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.accounts.GroupCalls;
import dchat.client.api.accounts.GroupCalls.Group;
import dchat.client.api.accounts.GroupCalls.Paging;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.EventJson;
import dchat.client.api.threads.PageCalls;
import dchat.client.api.transport.Json;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Mentionable;
import dchat.client.tui.model.Request;
import dchat.client.tui.text.Frame;
import dchat.client.tui.text.Tone;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages in the terminal: notifications, the confirmation before sending, and /take. */
class PagingTest {
  private static final Group ONCALL =
      new Group(
          "oncall",
          List.of("bob"),
          Optional.of(new Paging(300, Optional.of("backup"))),
          List.of("bob"));
  private static final Audience PAGES =
      new Audience(
          1, List.of(), List.of(), List.of(), List.of(), List.of("oncall"), List.of("bob"));

  private static final Request<PageCalls.Open> LIST = new Request.OpenPages();
  private static final Request<PageCalls.Open> OWN = new Request.OwnPages();
  private static final Group BACKUP = new Group("backup", List.of("ann"));

  private final Account ann = new Account(120, 24, "ops", "dev").connect().enter("/room ops");
  private final TestClient c = ann.c;

  private void groups(Group... all) {
    c.stream(new StreamEvent.PeopleChanged(false));
    c.people(DisplayNames.NONE, new Mentionable(Map.of(), Optional.of(List.of(all))));
  }

  private ObjectNode message(long index, String room, String user, String text) {
    return Json.object()
        .put("index", index)
        .put("id", "m" + index)
        .put("type", "chat")
        .put("room", room)
        .put("user", user)
        .put("member", true)
        .put("at", c.model.now().toString())
        .put("text", text);
  }

  private ObjectNode root(long id, String room, String state) {
    ObjectNode root = message(id, room, "bob", "@oncall disk " + id + " is full");
    root.put("replies", 0).put("threadVersion", id);
    root.putObject("page").put("id", id).put("state", state);
    return root;
  }

  private ObjectNode reply(long index, String flag, ObjectNode root) {
    root.put("replies", 1).put("threadVersion", index);
    return message(index, root.get("room").asText(), "dchat", "No answer.")
        .put(flag, true)
        .put("thread", root.get("id").asText())
        .set("root", root);
  }

  private static ObjectNode paged(ObjectNode message) {
    return message.put("cause", "group").put("paged", true);
  }

  private TestClient receive(ObjectNode message) {
    return c.stream(new StreamEvent.Happened(EventJson.event(message, "ann").orElseThrow()));
  }

  private ObjectNode open(long id, String room, boolean mine) {
    return Json.object()
        .put("id", id)
        .put("state", "waiting")
        .put("mine", mine)
        .put("called", mine)
        .set("message", root(id, room, "waiting"));
  }

  private TestClient list(Request<PageCalls.Open> request, ObjectNode... pages) {
    ObjectNode body = Json.object();
    body.putArray("pages").addAll(List.of(pages));
    return c.answer(request, new Reply(body, false).as(PageCalls.Open.class));
  }

  private List<Call<?>> takes() {
    return c.actions().stream().filter(call -> call.path().endsWith("/take")).toList();
  }

  private long count(Request<?> request) {
    return c.requests().stream().filter(request::equals).count();
  }

  private boolean isPaged() {
    return c.statusLine().contains("PAGED (/take)");
  }

  @Test
  void a_page_rings_through_every_setting_and_a_round_shows_the_root() {
    ann.quietHours = Optional.of(quietAllDay());
    ann.enter("/notify nothing").enter("/pause 2h").enter("/set notify none");
    assertThat(c.model.chat().attention().quietHours().include(c.model.now())).isTrue();

    receive(paged(root(100, "ops", "waiting"))).pass(Duration.ofMinutes(5));
    receive(paged(reply(101, "round", root(100, "ops", "waiting"))));

    var expected = new Cmd.Notify("PAGE: #ops bob", "@oncall disk 100 is full", Optional.empty());
    assertThat(c.requested(Cmd.Notify.class)).containsExactly(expected, expected);
    assertThat(ann.bells()).isEqualTo(2);
  }

  @Test
  void a_round_does_not_pass_off_the_root_as_the_reply_that_paged() {
    ObjectNode root = root(100, "ops", "waiting");
    root.withObjectProperty("page").put("id", 101);
    receive(paged(reply(102, "round", root)));
    assertThat(c.requested(Cmd.Notify.class).getLast().title())
        .isEqualTo("PAGE: #ops in the thread of bob");
  }

  private static ObjectNode quietAllDay() {
    ObjectNode quiet = Json.object().put("timeZone", "UTC").put("hours", "daily all day");
    quiet.withArray("periods").addObject().put("from", 0).put("to", 7 * 24 * 60);
    return quiet;
  }

  @Test
  void an_ordinary_mention_in_the_same_second_does_not_swallow_a_page() {
    receive(message(99, "dev", "bob", "@ann look").put("cause", "mention"));
    receive(paged(root(100, "dev", "waiting")));
    assertThat(c.requested(Cmd.Notify.class).getLast().title()).startsWith("PAGE");
  }

  @Test
  void only_the_notice_in_the_room_wakes_others_at_the_loudest_level() {
    ann.enter("/notify all").enter("/room dev");
    receive(reply(101, "round", root(100, "ops", "waiting")).put("cause", "thread"));
    receive(reply(102, "pageNotice", root(100, "ops", "unanswered")).put("cause", "thread"));
    assertThat(c.pass(Duration.ofSeconds(30)).requested(Cmd.Notify.class)).isEmpty();
    receive(reply(103, "pageNotice", root(100, "ops", "unanswered")).put("alsoInRoom", true));
    assertThat(c.requested(Cmd.Notify.class)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"taken", "unanswered", "of-a-newer-node"})
  void a_round_that_arrives_after_the_end_is_silent(String state) {
    receive(paged(reply(101, "round", root(100, "dev", state))));
    assertThat(ann.bells()).isZero();
  }

  @Test
  void an_edit_and_a_round_of_an_earlier_page_do_not_pass_a_pause() {
    ann.enter("/pause 2h");
    ObjectNode again = root(100, "dev", "waiting");
    again.withObjectProperty("page").put("id", 200);
    receive(paged(reply(101, "round", again)));
    receive(paged(root(100, "dev", "waiting")).put("type", "message_edit").put("index", 102));
    assertThat(ann.bells()).isZero();
  }

  @Test
  void rounds_and_notices_are_not_new_replies() {
    receive(root(100, "ops", "waiting"));
    receive(reply(101, "round", root(100, "ops", "waiting")));
    receive(reply(102, "pageNotice", root(100, "ops", "unanswered")));
    assertThat(c.screen()).contains("1 reply").doesNotContain("(new)");
    receive(reply(103, "member", root(100, "ops", "unanswered")).put("user", "carl"));
    assertThat(c.screen()).contains("(new)");
  }

  @Test
  void the_status_line_shows_a_page_at_once() {
    assertThat(receive(root(99, "ops", "waiting")).statusLine()).doesNotContain("PAGED");
    assertThat(receive(paged(root(100, "dev", "waiting"))).statusLine()).contains("PAGED (/take)");
  }

  @Test
  void a_page_turns_the_whole_status_line_red() {
    Frame frame = c.view.draw(receive(paged(root(100, "dev", "waiting"))).model);
    assertThat(frame.cells().get(frame.rows() - 2))
        .map(Frame.Cell::tone)
        .containsOnly(Tone.BAR_ERROR);
  }

  @Test
  void the_badge_follows_the_page() {
    assertThat(receive(root(100, "ops", "waiting")).screen()).contains("[Paging]");
    receive(reply(101, "pageNotice", root(100, "ops", "unanswered")).put("alsoInRoom", true));
    assertThat(c.screen()).contains("[Nobody answered]").doesNotContain("[Paging]");

    ObjectNode taken = root(100, "ops", "taken");
    taken.withObjectProperty("page").put("takenBy", "carl");
    receive(reply(102, "pageNotice", taken));
    assertThat(c.screen()).contains("[Taken by carl]").doesNotContain("[Nobody answered]");

    ObjectNode over = root(100, "ops", "waiting");
    over.remove("page");
    assertThat(receive(reply(103, "pageNotice", over)).screen()).doesNotContain("[Taken");
  }

  @Test
  void a_burst_of_pages_rings_once_says_where_and_causes_one_request_at_a_time() {
    groups(ONCALL);
    for (int id = 100; id < 2_100; id++) {
      receive(paged(root(id, "dev", "waiting")));
    }
    assertThat(c.pass(Duration.ofMinutes(2)).screen()).containsOnlyOnce("you are paged in #dev");
    assertThat(count(OWN)).isOne();
    assertThat(ann.bells()).isOne();

    list(OWN, open(100, "dev", true));
    receive(paged(root(2_100, "dev", "waiting")));
    assertThat(count(OWN)).isOne();
    c.pass(Duration.ofSeconds(2));
    assertThat(count(OWN)).isEqualTo(2);
  }

  @Test
  void people_who_are_not_on_call_never_ask_for_pages() {
    groups(ONCALL);
    receive(root(100, "ops", "waiting")).pass(Duration.ofMinutes(2));
    assertThat(count(OWN)).isZero();
  }

  @Test
  void a_client_that_starts_or_reconnects_during_a_page_shows_it() {
    c.people(DisplayNames.NONE, new Mentionable(Map.of(), Optional.of(List.of(ONCALL, BACKUP))));
    list(OWN, open(100, "dev", true));
    assertThat(isPaged()).isTrue();

    ann.disconnect();
    c.pass(Duration.ofSeconds(5)).stream(
        new StreamEvent.Live(URI.create("http://127.0.0.1:9000"), true));
    c.people(DisplayNames.NONE);
    assertThat(count(OWN)).isEqualTo(2);
    list(OWN);
    assertThat(isPaged()).isFalse();
  }

  @Test
  void the_groups_may_arrive_before_the_snapshot() {
    c.restart().stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9000")));
    c.people(DisplayNames.NONE, new Mentionable(Map.of(), Optional.of(List.of(ONCALL, BACKUP))));
    c.snapshot(Map.of(), "ops");
    list(OWN, open(100, "ops", true));
    assertThat(isPaged()).isTrue();
  }

  @Test
  void the_second_group_is_paged_only_once_it_is_called() {
    groups(ONCALL, BACKUP);
    list(OWN, open(100, "ops", true).put("called", false)).pass(Duration.ofSeconds(2));
    assertThat(isPaged()).isFalse();
    receive(paged(reply(101, "round", root(100, "ops", "waiting"))));
    list(OWN, open(110, "ops", true).put("called", false), open(100, "ops", true));
    assertThat(isPaged()).isTrue();
  }

  @Test
  void a_refused_request_is_not_repeated() {
    groups(ONCALL, BACKUP);
    c.answer(OWN, new Outcome.Rejected<>("not-allowed", "No.")).pass(Duration.ofMinutes(2));
    assertThat(count(OWN)).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_status_line_drops_a_page_that_has_ended(boolean isTold) {
    receive(paged(root(100, "ops", "waiting")));
    list(OWN, open(100, "ops", true)).pass(Duration.ofSeconds(2));
    receive(reply(101, "member", root(90, "ops", "").without("page")));
    receive(reply(102, "member", root(100, "ops", "waiting")));
    assertThat(count(OWN)).as("replies cause no request").isOne();
    if (isTold) {
      c.stream(new StreamEvent.PreferencesChanged(103));
    } else {
      c.pass(Duration.ofSeconds(30));
    }
    assertThat(count(OWN)).isEqualTo(2);
    list(OWN);
    assertThat(isPaged()).isFalse();
    c.pass(Duration.ofMinutes(5));
    assertThat(count(OWN)).isEqualTo(2);
  }

  @Test
  void neither_an_outdated_answer_nor_a_failure_hides_a_page() {
    groups(ONCALL, BACKUP);
    receive(paged(root(100, "ops", "waiting")));
    list(OWN).pass(Duration.ofSeconds(2));
    c.answer(OWN, new Outcome.Unavailable<>("no leader")).pass(Duration.ofSeconds(2));
    assertThat(isPaged()).isTrue();
    assertThat(count(OWN)).isEqualTo(3);
  }

  @Test
  void hundreds_of_other_pages_do_not_push_own_ones_off_the_screen() {
    c.enter("/pages");
    var pages = LongStream.range(100, 600).mapToObj(id -> open(id, "dev", id == 100));
    assertThat(list(LIST, pages.toArray(ObjectNode[]::new)).screen()).contains("* 100 ", " 101 ");
  }

  @Test
  void pages_are_listed_with_the_ids_that_take_accepts() {
    c.enter("/pages");
    assertThat(list(LIST, open(100, "dev", true)).lastNote())
        .startsWith("* 100 ")
        .endsWith("#dev bob: @oncall disk 100 is full");
    c.enter("/take 100");
    assertThat(takes()).containsExactly(PageCalls.take(List.of(100L)));
  }

  static Stream<JsonNode> takeCases() {
    return Examples.take().valueStream();
  }

  @ParameterizedTest
  @MethodSource("takeCases")
  void take_does_what_the_shared_table_says(JsonNode example) {
    Map<String, Long> ids = new HashMap<>();
    List<ObjectNode> own = new ArrayList<>();
    long id = 100;
    for (String place : List.of("thread", "here", "elsewhere")) {
      JsonNode listed = example.path(place);
      for (JsonNode page : listed.isTextual() ? List.of(listed) : listed) {
        String kind = page.asText();
        String room = "elsewhere".equals(place) ? "dev" : "ops";
        id += 10;
        happen(id, room, kind);
        if (List.of("mine", "not yet").contains(kind)) {
          own.addFirst(open(id, room, true).put("called", "mine".equals(kind)));
        }
        if ("thread".equals(place)) {
          c.press(Key.control('t'));
          ids.put("take thread", id);
        }
        ids.put("mine".equals(kind) ? "take " + place : kind, id);
      }
    }
    long asked = count(OWN);
    c.enter("/take");
    if (count(OWN) > asked) {
      list(OWN, own.toArray(ObjectNode[]::new));
    }

    String does = example.get("does").asText();
    if ("name rob".equals(does)) {
      answerThatRobTook(ids.get("taken by rob"));
    } else {
      assertThat(takes())
          .isEqualTo(
              Stream.ofNullable(ids.get(does)).map(it -> PageCalls.take(List.of(it))).toList());
    }
    if ("explain".equals(does)) {
      assertThat(c.screen()).contains(example.get("says").asText(), "* 120 ");
    }
    assertThat(c.screen().contains("/take all")).isEqualTo("ask".equals(does));
  }

  /** Sends the events of a page of the shared table. */
  private void happen(long id, String room, String kind) {
    ObjectNode root = root(id, room, "waiting");
    switch (kind) {
      case "none" -> receive(root.without("page"));
      case "other", "not yet" -> receive(root);
      case "resolved", "firing" -> receive(root.put("state", kind).without("page"));
      default -> receive(paged(root.deepCopy()));
    }
    if ("stopped".equals(kind)) {
      receive(reply(id + 1, "pageNotice", root.without("page")));
    }
    if (kind.startsWith("taken by ")) {
      root.withObjectProperty("page").put("state", "taken").put("takenBy", kind.split(" ")[2]);
      receive(reply(id + 1, "pageNotice", root));
    }
  }

  private void answerThatRobTook(long id) {
    ObjectNode body = Json.object();
    body.putArray("pages")
        .add(
            open(id, "ops", true)
                .put("state", "taken")
                .put("takenBy", "rob")
                .put("takenAt", c.model.now().toString()));
    assertThat(takes()).isEmpty();
    c.answer(
        new Request.Api<>(PageCalls.upTo(id)), PageCalls.upTo(id).read(new Reply(body, false)));
    assertThat(c.lastNote()).startsWith("no page is calling you; rob took the last one");
  }

  @Test
  void take_does_not_choose_among_several_pages() {
    c.enter("/take");
    assertThat(list(OWN, open(100, "ops", true), open(90, "ops", true)).screen())
        .contains("none was taken", "* 100 ", "* 90 ");
    assertThat(takes()).isEmpty();
  }

  @Test
  void take_all_leaves_other_teams_pages_and_says_who_was_faster() {
    c.enter("/take all");
    list(
        OWN,
        open(4, "ops", true),
        open(3, "ops", false),
        open(5, "ops", true).put("called", false),
        open(2, "dev", true),
        open(1, "dev", true));
    ObjectNode answer = Json.object();
    Map.of(4, "ann", 2, "ann", 1, "carl")
        .forEach(
            (id, name) ->
                answer
                    .withArray("pages")
                    .addObject()
                    .put("id", id)
                    .put("state", "taken")
                    .put("takenBy", name));
    var take = new Request.Action<>(PageCalls.take(List.of(4L, 2L, 1L)));
    c.answer(take, take.call().read(new Reply(answer, false)));
    assertThat(c.texts("ops")).endsWith("2 pages taken by ann", "1 page taken by carl");
  }

  @Test
  void a_message_that_pages_waits_for_a_yes() {
    c.enter("@oncall help").answerLast(Request.Reach.class, new Outcome.Done<>(PAGES));
    assertThat(c.screen()).contains("This pages @oncall and calls bob. Send? y/n");
    assertThat(c.pass(Duration.ofMinutes(1)).sent()).isEmpty();
    assertThat(c.enter("y").sent()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 'This pages @oncall, but nobody will be called. Send?'",
    "bob carl, 'This pages @oncall and calls bob, carl. Send?'",
    "a b c d e f g, 'This pages @oncall and calls a, b, c, d, e and 2 more. Send?'"
  })
  void the_question_names_who_will_be_called(String names, String question) {
    ObjectNode body = Json.object();
    body.putArray("pages").add("oncall");
    Stream.of(names.split(" "))
        .filter(name -> !name.isEmpty())
        .forEach(body.putArray("called")::add);
    c.enter("@oncall help")
        .answerLast(Request.Reach.class, new Reply(body, false).as(Audience.class));
    assertThat(c.screen()).contains(question);
  }

  @Test
  void retrying_everything_asks_again_about_a_page_that_was_declined() {
    c.enter("@oncall help").answerLast(Request.Reach.class, new Outcome.Done<>(PAGES));
    assertThat(c.enter("n").lastNote()).contains("/retry asks again");
    assertThat(c.enter("/retry all").sent()).isEmpty();
    assertThat(c.answerLast(Request.Reach.class, new Outcome.Done<>(PAGES)).enter("y").sent())
        .hasSize(1);
  }

  @Test
  void the_groups_stay_known_when_reading_them_fails() {
    groups(ONCALL);
    c.stream(new StreamEvent.PeopleChanged(false)).people(DisplayNames.NONE);
    assertThat(c.model.chat().presence().mentionable().pagingGroups()).containsExactly(ONCALL);
  }

  @Test
  void an_edit_is_not_asked_about() {
    receive(message(100, "ops", "ann", "help")).press(Key.control('x')).type("e").enter(" @oncall");
    assertThat(c.answerLast(Request.Reach.class, new Outcome.Done<>(PAGES)).sent()).hasSize(1);
  }

  @Test
  void without_an_answer_a_page_waits_and_is_asked_about_later() {
    c.enter("help, @oncall")
        .answerLast(Request.Reach.class, new Outcome.Unavailable<>("no leader"));
    c.pass(Duration.ofSeconds(5)).answerLast(Request.Reach.class, new Outcome.Done<>(PAGES));
    assertThat(c.screen()).contains("This pages @oncall");
    assertThat(c.sent()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/pause 2h", "/pause", "/notify nothing", "/notify", "/notify none", "/quiet"})
  void only_people_on_call_are_reminded_that_pages_still_ring(String typed) {
    groups(ONCALL, new Group("backup", List.of("carl")));
    assertThat(c.enter(typed).screen()).doesNotContain("on call");
    groups(ONCALL, new Group("backup", List.of("ann")));
    assertThat(c.enter(typed).screen()).contains("you are on call");
  }

  @ParameterizedTest
  @CsvSource({"/t,/theme", "/p,/pair", "/pa,/pair", "/ta,/take", "/pag,/pages"})
  void the_commands_of_paging_complete_last(String begun, String completed) {
    assertThat(c.type(begun).press(Key.Name.TAB).screen()).contains("ann> " + completed);
  }

  @Test
  void a_group_may_be_called_paging() {
    assertThat(c.enter("/group paging add bob").actions().getLast())
        .isEqualTo(GroupCalls.add("paging", List.of("bob")));
  }

  @Test
  void the_list_of_groups_shows_paging_and_who_gets_no_push() {
    var groups = new GroupCalls.Groups(List.of(ONCALL));
    c.enter("/group").answer(new Request.Action<>(GroupCalls.list()), new Outcome.Done<>(groups));
    assertThat(c.screen())
        .contains("@oncall: bob", "@oncall pages every 5m", "push notifications for: bob");
  }
}
