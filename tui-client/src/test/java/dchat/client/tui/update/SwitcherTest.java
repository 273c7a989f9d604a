package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.accounts.DisplayName;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.SearchResults;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The switcher, and the filter that all lists share. */
class SwitcherTest {
  private static final Key SWITCH = Key.control('g');

  /** The rooms of a company of 60, besides #general. */
  private static final String[] ROOMS =
      """
      announcements help-it people-ops office-berlin office-lisbon leadership hiring finance legal
      engineering backend frontend mobile data qa code-review releases architecture proj-checkout
      proj-search proj-migration-2025 proj-billing-v2 security ops incidents infra databases on-call
      inc-2026-11-payment-outage product design support sales marketing customer-feedback
      customer-acme deal-northwind docs random lunch pets running books alerts\
      """
          .split("\\s");

  private static final List<String> PEOPLE =
      List.of("Jonas Müller", "Kenji Tanaka", "Dana Levi", "Ingrid Larsen", "Priya Nair");

  private final TestClient c = company(ROOMS, PEOPLE);

  private static TestClient company(String[] rooms, List<String> people) {
    Map<String, DisplayName> names = new HashMap<>();
    people.forEach(name -> names.put(account(name), new DisplayName(name, false)));
    return TestClient.live(80, 24, rooms)
        .signedIn(new Session("ann", "token"))
        .connect(rooms)
        .people(new DisplayNames(names));
  }

  private static String account(String name) {
    return name.toLowerCase(Locale.ROOT).replace("ü", "ue").replace(' ', '.');
  }

  private String switchTo(String typed) {
    return c.press(SWITCH).enter(typed).current();
  }

  @Test
  void each_of_45_rooms_is_at_most_six_keystrokes_away() {
    List<String> all = Stream.concat(Stream.of("general"), Stream.of(ROOMS)).toList();
    Model start = c.enter("/dm dana.levi").model;
    assertThat(all).hasSize(45).allMatch(room -> keystrokes(start, room) <= 6);
  }

  /** Counts ^G, the first letters of a word of the name, the Down keys, and Enter. */
  private int keystrokes(Model start, String room) {
    for (int keys = 1; keys <= room.length(); keys++) {
      for (String word : room.split("-")) {
        for (int letters = Math.min(keys, word.length()); letters > 0; letters--) {
          c.model = start;
          c.press(SWITCH).type(word.substring(0, letters));
          IntStream.range(letters, keys).forEach(i -> c.press(Key.Name.DOWN));
          if (c.press(Key.Name.ENTER).current().equals(room)) {
            return keys + 2;
          }
        }
      }
    }
    return Integer.MAX_VALUE;
  }

  @Test
  void better_matches_come_first() {
    assertThat(switchTo("ops")).isEqualTo("ops");
    assertThat(switchTo("sea")).isEqualTo("proj-search");
    assertThat(switchTo("proj check")).isEqualTo("proj-checkout");
    assertThat(switchTo("cr")).isEqualTo("code-review");
    assertThat(switchTo("bknd")).isEqualTo("backend");
    assertThat(switchTo(" Lis  OFF ")).isEqualTo("office-lisbon");
    assertThat(switchTo("da")).isEqualTo("data");
    assertThat(switchTo("@da")).isEqualTo("@dana.levi");
    assertThat(switchTo("#dan")).isEqualTo("deal-northwind");
  }

  @Test
  void people_are_found_by_either_name_unless_they_cannot_be_written_to() {
    assertThat(switchTo("muller")).isEqualTo("@jonas.mueller");
    assertThat(switchTo("kenji.t")).isEqualTo("@kenji.tanaka");
    c.people(
        new DisplayNames(
            Map.of("zoe", new DisplayName("Zoe", false)), Set.of("zoe"), Map.of(), Map.of()));
    assertThat(c.guestSaid("zorro", "ops", "hi").press(SWITCH).type("@zo").screen())
        .contains("nothing matches");
  }

  @Test
  void a_person_ranks_above_an_unread_group_that_contains_them() {
    Model start = c.said("dana.levi", "@dana.levi,priya.nair,quiet.one", "hello all").model;

    Map.of(
            "dana",
            "@dana.levi",
            "Dana Levi",
            "@dana.levi",
            "nair",
            "@priya.nair",
            "quiet",
            "@quiet.one",
            "dana priya",
            "@dana.levi,priya.nair,quiet.one")
        .forEach(
            (typed, expected) -> {
              c.model = start;
              assertThat(switchTo(typed)).as(typed).isEqualTo(expected);
            });
  }

  @Test
  void a_followed_thread_is_found_by_its_first_message() {
    ThreadNode node = new ThreadNode(80, 24);
    String root = node.post("ops", "the disk is full");
    node.followed.add(root);
    node.reply(root, "on db2");
    node.connect().press(SWITCH).enter("disk");
    assertThat(node.c.model.chat().place().thread()).contains(root);
  }

  @Test
  void without_a_filter_it_offers_what_is_unread() {
    c.said("bob", "books", "a novel").said("bob", "pets", "@ann a cat");
    assertThat(c.press(Key.control('k')).screen()).containsSubsequence("#pets 1!", "#books");
    assertThat(c.press(Key.Name.ENTER).current()).isEqualTo("pets");
  }

  @Test
  void a_room_that_is_not_joined_says_so_and_is_only_visited() {
    Account ann = new Account(80, 24, "ops").unjoined("far");
    assertThat(ann.connect().c.press(SWITCH).type("far").screen()).contains("#far  (not joined)");
    assertThat(ann.press(Key.Name.ENTER).c.current()).isEqualTo("far");
    assertThat(ann.joined).doesNotContain("far");
  }

  @Test
  void the_chosen_room_stays_chosen_when_the_order_changes() {
    c.press(SWITCH).type("proj").press(Key.Name.DOWN).said("bob", "proj-search", "@ann look");
    assertThat(c.press(Key.Name.ENTER).current()).isEqualTo("proj-checkout");
  }

  @Test
  void a_draft_stays_where_it_was_typed() {
    c.type("between us").press(SWITCH).enter("lunch");
    assertThat(c.model.pane().editor().text()).isEmpty();
    assertThat(c.drafts()).isEqualTo(Map.of("general", "between us"));
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void typing_in_the_list_of_rooms_filters() {
    assertThat(c.press(Key.Name.TAB).type("b").enter("ackend").current()).isEqualTo("backend");
    assertThat(c.press(Key.Name.TAB).type("k").enter("en").current()).isEqualTo("@kenji.tanaka");
    c.press(Key.Name.TAB).send(new Msg.Pasted("lunch\n")).press(Key.Name.ENTER);
    assertThat(c.current()).isEqualTo("lunch");
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void typing_in_the_directory_filters() {
    Account ann = new Account(80, 24, "ops").unjoined("far");
    ann.connect().enter("/rooms").enter("far");
    assertThat(ann.c.current()).isEqualTo("far");
    assertThat(ann.c.sent()).isEmpty();
  }

  @Test
  void no_stray_key_turns_a_filter_into_a_message() {
    c.type("a draft").press(SWITCH).type("/xy").press(Key.Name.LEFT).press(Key.control('x'));
    c.enter("zzy").press(Key.Name.ENTER).press(Key.Name.BACKSPACE);
    assertThat(c.screen()).contains("nothing matches", "filter> /xyzz ");
    assertThat(c.press(Key.Name.ESCAPE).model.pane().editor().text()).isEqualTo("a draft");
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void a_command_works_in_a_list() {
    assertThat(c.press(SWITCH).enter("/room qa").current()).isEqualTo("qa");
    assertThat(c.press(Key.Name.TAB).enter("/room ops").current()).isEqualTo("ops");
  }

  @Test
  void results_are_filtered_also_by_what_was_typed_before_they_arrived() {
    List<ChatEvent> hits = new ArrayList<>();
    for (String text : List.of("red fish", "blue fish")) {
      hits.add(c.said("bob", "pets", text).model.chat().recent().all().getLast());
    }
    c.enter("/search fish").type("BLUE pets");
    c.answerLast(Request.Search.class, new Outcome.Done<>(new SearchResults(hits)));
    assertThat(c.screen()).contains("1-1 of 1", "blue fish").doesNotContain("red fish");
    assertThat(c.press(Key.Name.ENTER).model.pane().chosen()).hasValue(hits.getLast().index());
  }

  @Test
  void a_filtered_item_of_activity_keeps_its_number() {
    Account ann = new Account(80, 24, "ops").unjoined("far");
    ann.mention("ops", "the disk");
    ann.mention("ops", "the network");
    ann.connect().press(Key.Name.F3).c.type("disk");
    assertThat(ann.c.screen()).contains("* 2 bob mentioned").doesNotContain("network");
  }

  @Test
  void join_offers_rooms_with_a_similar_name() {
    c.enter("/join checkout").found(new Outcome.Rejected<>("no-such-room", ""));
    assertThat(c.lastNote()).contains("did you mean #proj-checkout? /create checkout");
    assertThat(c.screen()).contains("JOIN 1-1 of 1", "#proj-checkout");
    assertThat(c.press(Key.Name.ENTER).current()).isEqualTo("proj-checkout");
  }

  @Test
  void a_room_that_join_has_offered_is_joined() {
    Account ann = new Account(80, 24, "ops").unjoined("far");
    ann.connect().c.enter("/join fa").found(new Outcome.Rejected<>("no-such-room", ""));
    ann.press(Key.Name.ENTER);
    assertThat(ann.joined).contains("far");
  }

  @Test
  void a_late_offer_does_not_take_the_keyboard() {
    c.enter("/join checkout").type("hel").found(new Outcome.Rejected<>("no-such-room", ""));
    assertThat(c.lastNote()).contains("did you mean #proj-checkout?");
    assertThat(c.model.pane().mode()).isEqualTo(new Mode.Typing());
  }

  @Test
  void a_thread_that_names_a_missing_room_is_not_offered_as_that_room() {
    ThreadNode node = new ThreadNode(80, 24);
    String root = node.post("ops", "let us move to #warroom");
    node.followed.add(root);
    node.reply(root, "yes");
    node.connect().press(SWITCH).enter("move");
    node.c.type("a draft").press(SWITCH).enter("general").enter("/room warroom");
    node.c.found(new Outcome.Rejected<>("no-such-room", ""));
    assertThat(node.c.lastNote()).isEqualTo("there is no room #warroom; /create warroom makes it");
  }

  @Test
  void a_colleague_who_has_left_no_trace_is_found_by_their_account() {
    c.press(SWITCH).type("@").type("Z").type("o");
    c.answer(new Request.Names("zo"), new Outcome.Done<>(List.of("zoe", "zora")));
    assertThat(c.enter("r").current()).isEqualTo("@zora");
    assertThat(c.requests(Request.Names.class))
        .filteredOn(asked -> !asked.prefix().equals("ann"))
        .hasSize(1);
    c.press(SWITCH).send(new Msg.Pasted("yusuf"));
    List<String> full = IntStream.range(0, 50).mapToObj(i -> "yu" + i).toList();
    c.answer(new Request.Names("yu"), new Outcome.Done<>(full));
    c.answer(new Request.Names("yus"), new Outcome.Done<>(List.of("yusuf")));
    assertThat(c.press(Key.Name.ENTER).current()).isEqualTo("@yusuf");
  }

  @Test
  void names_that_arrive_late_are_listed_once_and_change_no_choice() {
    c.press(SWITCH).type("dan");
    c.answer(new Request.Names("da"), new Outcome.Done<>(List.of("dan", "dana.levi")));
    assertThat(c.screen()).containsSubsequence("@dan\n", "Dana Levi").containsOnlyOnce("Dana Levi");
    assertThat(c.press(Key.Name.ENTER).current()).isEqualTo("@dana.levi");
    c.answer(new Request.Names("da"), new Outcome.Done<>(List.of("dan")));
    assertThat(c.model.pane().mode()).isEqualTo(new Mode.Typing());
  }

  @Test
  void a_filter_loads_older_pages_and_says_where_it_has_stopped() {
    Account ann = new Account(80, 24, "ops");
    ann.mention("ops", "disk one");
    IntStream.range(0, 400).forEach(i -> ann.mention("ops", "noise"));
    ann.mention("ops", "disk two");
    IntStream.range(0, 120).forEach(i -> ann.mention("ops", "noise"));
    ann.connect().c.press(Key.Name.F3).type("disk");
    assertThat(ann.settle().c.screen())
        .contains("disk two", "only the newest 500 are filtered; Down loads older ones");
    assertThat(ann.press(Key.Name.DOWN).c.screen())
        .contains("disk two", "disk one")
        .doesNotContain("Down loads");
  }

  @Test
  void a_filter_that_is_too_long_matches_by_its_beginning() {
    String text = "the disk of the second database server in the Lisbon office is full again";
    Account ann = new Account(80, 24, "ops");
    ann.mention("ops", text);
    ann.connect().press(Key.Name.F3).c.send(new Msg.Pasted(text));
    assertThat(ann.c.screen()).contains("bob mentioned");
  }

  /** Prints how long a key takes, from its message to the finished frame. */
  @Tag("benchmark")
  @Test
  void it_finds_one_among_1000_rooms_and_1000_people() {
    TestClient large =
        company(
            IntStream.range(0, 1_000)
                .mapToObj(i -> ROOMS[i % ROOMS.length] + "-" + i)
                .toArray(String[]::new),
            IntStream.range(0, 1_000).mapToObj(i -> PEOPLE.get(i % PEOPLE.size()) + i).toList());
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    large.screen();
    for (int round = 0; round < (Boolean.getBoolean("dchat.benchmark") ? 20 : 1); round++) {
      List<Key> keys = new ArrayList<>(List.of(SWITCH, Key.of(Key.Name.END)));
      "er muller995".chars().forEach(letter -> keys.add(Key.ofChar(Character.toString(letter))));
      keys.add(Key.of(Key.Name.ENTER));
      LongSummaryStatistics nanos = new LongSummaryStatistics();
      for (Key key : keys) {
        long before = threads.getCurrentThreadCpuTime();
        large.view.draw(large.press(key).model);
        nanos.accept(threads.getCurrentThreadCpuTime() - before);
      }
      System.out.printf(
          "round %d: CPU time of a key: mean %.1f ms, max %.1f ms%n",
          round, nanos.getAverage() / 1e6, nanos.getMax() / 1e6);
      assertThat(large.current()).isEqualTo("@jonas.mueller995");
    }
  }
}
