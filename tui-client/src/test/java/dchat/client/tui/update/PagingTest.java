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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
      new Audience(1, List.of(), Optional.empty(), Optional.empty(), List.of("oncall"));

  private static final Request<PageCalls.Open> LIST = new Request.Api<>(PageCalls.list());

  private final Account ann = new Account(120, 24, "ops", "dev").connect().enter("/room ops");
  private final TestClient c = ann.c;

  private void groups(Group... all) {
    c.stream(new StreamEvent.PeopleChanged());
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
        .set("message", root(id, room, "waiting"));
  }

  private TestClient list(ObjectNode... pages) {
    ObjectNode body = Json.object();
    body.putArray("pages").addAll(List.of(pages));
    return c.answer(LIST, PageCalls.list().read(new Reply(body, false)));
  }

  private List<Call<?>> takes() {
    return c.actions().stream().filter(call -> call.path().endsWith("/take")).toList();
  }

  private long listRequests() {
    return c.requests(Request.Api.class).stream().filter(LIST::equals).count();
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
  void a_burst_of_pages_rings_once_says_where_and_causes_no_requests() {
    groups(ONCALL);
    for (int id = 100; id < 300; id++) {
      receive(paged(root(id, "dev", "waiting")));
    }
    assertThat(c.pass(Duration.ofMinutes(2)).screen()).containsOnlyOnce("you are paged in #dev");
    assertThat(listRequests()).isZero();
    assertThat(ann.bells()).isOne();
  }

  @Test
  void pages_are_listed_with_the_ids_that_take_accepts() {
    c.enter("/pages");
    assertThat(list(open(100, "dev", true)).lastNote())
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
    List<ObjectNode> pages = new ArrayList<>();
    example.get("here").forEach(whose -> pages.add(open(100 + pages.size(), "ops", isMine(whose))));
    long firstElsewhere = 100 + pages.size();
    example
        .get("elsewhere")
        .forEach(whose -> pages.add(open(100 + pages.size(), "dev", isMine(whose))));
    c.enter("/take");
    list(pages.toArray(ObjectNode[]::new));

    String does = example.get("does").asText();
    switch (does) {
      case "take here" -> assertThat(takes()).containsExactly(PageCalls.take(List.of(100L)));
      case "take elsewhere" ->
          assertThat(takes()).containsExactly(PageCalls.take(List.of(firstElsewhere)));
      default -> assertThat(takes()).isEmpty();
    }
    assertThat(c.screen().contains("none was taken")).isEqualTo("ask".equals(does));
  }

  private static boolean isMine(JsonNode whose) {
    return "mine".equals(whose.asText());
  }

  @Test
  void take_does_not_choose_among_several_pages() {
    c.enter("/take");
    assertThat(list(open(100, "ops", true), open(90, "ops", true)).screen())
        .contains("none was taken", "* 100 ", "* 90 ");
    assertThat(takes()).isEmpty();
  }

  @Test
  void take_in_a_thread_never_takes_another_page() {
    receive(root(100, "ops", "taken")).press(Key.control('t')).enter("/take");
    assertThat(takes()).containsExactly(PageCalls.take(List.of(100L)));

    ObjectNode resolved = root(100, "ops", "taken");
    resolved.remove("page");
    receive(reply(101, "pageNotice", resolved)).enter("/take");
    assertThat(takes()).hasSize(1);
    assertThat(listRequests()).isZero();
  }

  @Test
  void take_all_leaves_other_teams_pages_and_says_who_was_faster() {
    c.enter("/take all");
    list(open(4, "ops", true), open(3, "ops", false), open(2, "dev", true), open(1, "dev", true));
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
    assertThat(c.screen()).contains("This pages @oncall until somebody takes it. Send? y/n");
    assertThat(c.pass(Duration.ofMinutes(1)).sent()).isEmpty();
    assertThat(c.enter("y").sent()).hasSize(1);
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
    c.stream(new StreamEvent.PeopleChanged()).people(DisplayNames.NONE);
    c.enter("@oncall help").answerLast(Request.Reach.class, new Outcome.Unavailable<>("no leader"));
    assertThat(c.screen()).contains("This pages @oncall");
  }

  @Test
  void an_edit_is_not_asked_about() {
    receive(message(100, "ops", "ann", "help")).press(Key.control('x')).type("e").enter(" @oncall");
    assertThat(c.answerLast(Request.Reach.class, new Outcome.Done<>(PAGES)).sent()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"help, @OnCall.", "*@oncall* help", "/me calls @oncall", "> @oncall: hi"})
  void without_an_answer_the_list_of_groups_decides(String typed) {
    groups(ONCALL);
    c.enter(typed).answerLast(Request.Reach.class, new Outcome.Unavailable<>("no leader"));
    assertThat(c.screen()).contains("This pages @oncall");
    assertThat(c.sent()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"type `@oncall`", "ask @oncall-leads", "/msg bob ask @oncall"})
  void the_list_of_groups_does_not_hold_back_other_messages(String typed) {
    groups(ONCALL);
    c.enter(typed).answerLast(Request.Reach.class, new Outcome.Unavailable<>("no leader"));
    assertThat(c.sent()).hasSize(1);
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
