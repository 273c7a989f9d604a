package dchat.health;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.HealthCommand.Matter;
import dchat.chat.command.HealthCommand.UpdateMatters;
import dchat.chat.health.HealthRecord;
import dchat.chat.health.HealthRecord.LastBackup;
import dchat.chat.health.StoredMatter;
import dchat.health.Check.Facts;
import dchat.health.NodeReport.Certificate;
import dchat.health.NodeReport.Difference;
import dchat.health.NodeReport.Machine;
import dchat.health.NodeReport.Replicas;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.service.NodeName;
import dchat.service.Overload;
import dchat.service.PushOutcomes;
import dchat.service.SingleSignOn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the leaders of a simulated cluster propose, by a manual clock. */
@Tag("gate")
class FindingsTest {
  private static final Periods PERIODS = new Periods(Duration.ofMinutes(5));
  private static final long GIB = 1L << 30;
  private static final long YEAR = Duration.ofDays(365).toMillis();

  private final Map<String, Watcher> running = new TreeMap<>();
  private final Map<String, Machine> machines = new HashMap<>();
  private final Map<String, NodeName> names = new HashMap<>();
  private final Map<String, Map<String, String>> settings = new HashMap<>();
  private final Map<String, PushOutcomes.Report> pushes = new HashMap<>();
  private final Map<String, Overload.Streams> streams = new HashMap<>();
  private final List<String> issuers = new ArrayList<>();
  private final Map<String, String> troubles = new HashMap<>();
  private final Map<String, NodeReport.Files> files = new HashMap<>();
  private final Map<String, Map<String, List<String>>> warnings = new HashMap<>();

  /** "bc" means that b gets no answer from c. */
  private final Set<String> cut = new HashSet<>();

  /** The nodes that know no leader although there is one. */
  private final Set<String> leaderless = new HashSet<>();

  private final List<StoredMatter> open = new ArrayList<>();

  /** One line per command, with + for an opened matter, - for an ended one, ~ for a silent end. */
  private final List<String> commands = new ArrayList<>();

  private Membership members = voters("a", "b", "c");
  private Optional<String> leader = Optional.of("a");
  private Optional<LastBackup> backup = Optional.empty();
  private Replicas replicas = new Replicas(List.of(), List.of());
  private long term = 1;
  private long now = 1_700_000_000_000L;

  private record Watcher(Observations seen, Findings findings) {}

  @BeforeEach
  void startAll() {
    Stream.of("a", "b", "c").forEach(this::start);
    pass(120);
  }

  private static Membership voters(String... ids) {
    return new Membership(
        Stream.of(ids).map(id -> Member.voter(new NodeId(id), id + ":1")).toList());
  }

  private void start(String id) {
    running.put(
        id,
        new Watcher(
            new Observations(PERIODS, status(id)),
            new Findings(
                PERIODS,
                new SingleSignOn(false),
                node -> Optional.ofNullable(names.get(node.value())),
                new SettingsChecks.NoProvider(new SingleSignOn(false), () -> issuers))));
  }

  private void elect(String id) {
    leader = Optional.of(id);
    term++;
  }

  private RaftStatus status(String id) {
    Optional<Member> leading =
        leader.filter(any -> !leaderless.contains(id)).map(NodeId::new).flatMap(members::find);
    var role = RaftStatus.Role.FOLLOWER;
    return new RaftStatus(
        new NodeId(id), role, term, leading, 1, 1, 1, 1, members, true, false, Optional.empty());
  }

  private Facts facts(String id) {
    return new Facts(running.get(id).seen(), new HealthRecord(List.copyOf(open), backup), now);
  }

  private Health health() {
    return Health.of(facts("a"), running.get("a").findings().present(facts("a")));
  }

  private NodeReport report(String id) {
    Observations seen = running.get(id).seen();
    Machine machine = machines.getOrDefault(id, Machine.UNKNOWN);
    return new NodeReport(
        troubles.getOrDefault(id, ""),
        machine,
        replicas,
        seen.absentMillis(),
        seen.outageMillis(),
        seen.hadLeader(),
        files.getOrDefault(id, new NodeReport.Files(false, false)),
        warnings.getOrDefault(id, Map.of()),
        settings.getOrDefault(id, Map.of()),
        pushes.getOrDefault(id, PushOutcomes.Report.NONE),
        streams.getOrDefault(id, Overload.Streams.UNKNOWN));
  }

  private void pass(int seconds) {
    long round = PERIODS.round().toMillis();
    for (long left = seconds * 1_000L; left > 0; left -= round) {
      now += round;
      Map<NodeId, NodeReport> reports =
          running.keySet().stream().collect(Collectors.toMap(NodeId::new, this::report));
      running.forEach(
          (id, node) -> {
            var arrived = new HashMap<>(reports);
            arrived.keySet().removeIf(from -> cut.contains(id + from.value()));
            node.seen().record(status(id), arrived, node.seen().now() + round);
            node.seen().recordClock(now);
            UpdateMatters changes = node.findings().changes(facts(id));
            if (leader.equals(Optional.of(id))) {
              apply(changes);
            }
          });
    }
  }

  private void apply(UpdateMatters changes) {
    changes.ended().forEach(end -> open.removeIf(matter -> matter.name().equals(end.name())));
    changes.opened().forEach(matter -> open.add(new StoredMatter(matter, now, "", List.of())));
    String line =
        Stream.concat(
                changes.opened().stream().map(matter -> "+" + matter.name()),
                changes.ended().stream()
                    .map(end -> (end.text().isEmpty() ? "~" : "-") + end.name()))
            .collect(Collectors.joining(" "));
    if (!line.isEmpty()) {
      commands.add(line);
    }
  }

  @Test
  void every_node_names_the_leaders_failing_push_service_until_a_leader_reaches_it() {
    Set<String> service = Set.of("push.example.org:8443");
    elect("b");
    pushes.put(
        "b", new PushOutcomes.Report(true, service, Set.of(), Map.of("push.example.org:8443", 0)));
    pass(8);
    assertThat(health().matters())
        .extracting(Matter::name)
        .containsExactly("push/push.example.org/8443");
    pass(64);
    assertThat(commands).containsExactly("+push/push.example.org/8443");

    elect("c");
    pushes.put("b", new PushOutcomes.Report(true, service, service, Map.of()));
    pass(60);
    pushes.put("c", new PushOutcomes.Report(true, service, Set.of(), Map.of()));
    pass(3_600);
    assertThat(commands).hasSize(1);
    assertThat(health().state()).isEqualTo(Health.State.ATTENTION);

    pushes.put("c", new PushOutcomes.Report(true, service, service, Map.of()));
    pass(8);
    assertThat(commands).endsWith("-push/push.example.org/8443");
  }

  private void openStreams(int a, int b, int c) {
    streams.put("a", new Overload.Streams(a, 500));
    streams.put("b", new Overload.Streams(b, 500));
    streams.put("c", new Overload.Streams(c, 900));
  }

  @Test
  void a_peak_that_the_survivors_could_not_hold_is_reported_for_a_day() {
    openStreams(300, 300, 400);
    pass(600);
    openStreams(500, 500, 400);
    pass(12);
    openStreams(500, 500, 0);
    pass(600);
    assertThat(commands).as("clients that move count once").isEmpty();

    openStreams(300, 300, 401);
    pass(240);
    assertThat(commands).containsExactly("+capacity");
    assertThat(open.getFirst().matter().text()).contains("1001 chats", "hold 1000");

    openStreams(0, 0, 0);
    pass(23 * 3600);
    assertThat(commands).hasSize(1);
    pass(3 * 3600);
    assertThat(commands).containsExactly("+capacity", "-capacity");
  }

  @Test
  void no_peak_is_reported_while_a_node_of_the_previous_release_names_no_limit() {
    openStreams(500, 500, 500);
    streams.remove("c");
    pass(600);
    assertThat(commands).isEmpty();
  }

  @Test
  void the_page_shows_a_dead_node_at_once_and_the_message_comes_after_five_minutes() {
    running.remove("c");
    pass(12);
    assertThat(health().state()).isEqualTo(Health.State.AT_RISK);
    assertThat(health().matters()).extracting(Matter::name).containsExactly("away:c", "at-risk");
    pass(280);
    assertThat(commands).isEmpty();
    pass(20);
    assertThat(commands).containsExactly("+away:c +at-risk");

    start("c");
    pass(8);
    assertThat(health().state()).isEqualTo(Health.State.OK);
    assertThat(commands).hasSize(1);
    pass(60);
    assertThat(commands).containsExactly("+away:c +at-risk", "-away:c -at-risk");
  }

  @Test
  void elections_and_restarts_neither_postpone_nor_end_nor_repeat_a_warning() {
    running.remove("c");
    for (int i = 0; i < 30; i++) {
      String next = i % 2 == 0 ? "b" : "a";
      start(next);
      elect(next);
      pass(20);
      if (i == 16) {
        assertThat(commands).as("after 340 s").hasSize(1);
      }
    }
    assertThat(commands).containsExactly("+away:c +at-risk");

    Stream.of("a", "b").forEach(this::start);
    pass(600);
    assertThat(commands).hasSize(1);
  }

  @Test
  void a_node_that_keeps_crashing_is_one_matter() {
    for (int i = 0; i < 20; i++) {
      running.remove("c");
      pass(60);
      start("c");
      pass(20);
    }
    assertThat(commands).containsExactly("+away:c +at-risk");
  }

  @Test
  void a_rolling_update_and_a_scale_down_cause_no_message() {
    for (String id : List.of("c", "b", "a")) {
      elect(id.equals("a") ? "b" : "a");
      running.remove(id);
      pass(200);
      start(id);
    }
    elect("a");
    running.remove("c");
    members = voters("a", "b");
    pass(120);
    running.remove("b");
    members = voters("a");
    pass(900);
    assertThat(commands).isEmpty();
    assertThat(health().state()).isEqualTo(Health.State.OK);
  }

  @Test
  void removing_a_dead_node_leaves_the_risk() {
    running.remove("c");
    pass(320);
    members = voters("a", "b");
    pass(900);
    assertThat(commands).containsExactly("+away:c +at-risk", "-away:c");
  }

  @Test
  void five_voters_can_lose_one_and_observers_do_not_count() {
    var observer = Member.voter(new NodeId("o"), "o:1").with(Member.Suffrage.OBSERVER);
    members = voters("a", "b", "c", "d", "e").with(observer);
    start("d");
    pass(320);
    assertThat(commands).containsExactly("+away:e");
    assertThat(health().state()).isEqualTo(Health.State.ATTENTION);
  }

  @Test
  void a_lost_majority_is_reported_afterwards_without_the_nodes_that_are_back() {
    List.of("b", "c").forEach(running::remove);
    leader = Optional.empty();
    pass(1_200);
    assertThat(health().state()).isEqualTo(Health.State.STOPPED);
    start("b");
    elect("b");
    pass(4);
    start("c");
    pass(1_000);
    assertThat(commands).containsExactly("+outage", "~outage");
  }

  @Test
  void a_node_that_alone_had_no_leader_reports_no_outage_when_it_is_elected() {
    leaderless.add("c");
    pass(200);
    leaderless.clear();
    elect("c");
    pass(1_000);
    assertThat(commands).isEmpty();
  }

  @Test
  void an_outage_is_reported_if_the_other_nodes_were_frozen() {
    Map<String, Watcher> frozen = Map.of("b", running.remove("b"), "c", running.remove("c"));
    leader = Optional.empty();
    pass(1_200);
    running.putAll(frozen);
    elect("a");
    pass(1_000);
    assertThat(commands).containsExactly("+outage", "~outage");
  }

  @Test
  void a_broken_link_between_followers_is_reported_once_even_if_it_works_now_and_then() {
    cut.add("cb");
    pass(16);
    assertThat(health().state()).isEqualTo(Health.State.AT_RISK);
    assertThat(health().matters().getFirst().text()).startsWith("c can't reach b");
    pass(280);
    assertThat(commands).isEmpty();
    for (int i = 0; i < 10; i++) {
      cut.add("cb");
      pass(80);
      cut.clear();
      pass(20);
    }
    assertThat(commands).containsExactly("+link:b:c +at-risk");
    assertThat(health().state()).isEqualTo(Health.State.OK);
    pass(60);
    assertThat(commands).containsExactly("+link:b:c +at-risk", "-link:b:c -at-risk");
  }

  @Test
  void five_voters_with_a_broken_link_can_lose_only_one_until_an_end_is_removed() {
    members = voters("a", "b", "c", "d", "e");
    Stream.of("d", "e").forEach(this::start);
    cut.addAll(List.of("be", "eb"));
    pass(400);
    assertThat(health().summary()).endsWith("can survive the failure of one node.");
    members = voters("a", "b", "c", "d");
    running.remove("e");
    pass(8);
    assertThat(commands).containsExactly("+link:b:e", "-link:b:e");
  }

  @Test
  void a_disk_without_room_for_a_snapshot_is_reported_until_it_clearly_has_room() {
    for (long free : new long[] {60 * GIB, 40 * GIB, 51 * GIB, 40 * GIB}) {
      machines.put("b", new Machine(free, 100 * GIB, 40 * GIB, "", "", List.of()));
      pass(80);
    }
    assertThat(commands).containsExactly("+snapshot:b");
    machines.put("b", new Machine(70 * GIB, 130 * GIB, 40 * GIB, "", "", List.of()));
    pass(8);
    assertThat(commands).containsExactly("+snapshot:b", "-snapshot:b");
  }

  @Test
  void the_only_voter_needs_no_room_for_a_snapshot() {
    machines.put("a", new Machine(40 * GIB, 100 * GIB, 40 * GIB, "", "", List.of()));
    pass(80);
    members = voters("a");
    running.keySet().retainAll(Set.of("a"));
    pass(200);
    assertThat(commands).containsExactly("+snapshot:a", "~snapshot:a");
    assertThat(health().state()).isEqualTo(Health.State.OK);
  }

  @Test
  void the_summary_names_no_observer_that_lacks_room_for_a_snapshot() {
    members = voters("a", "b", "c", "d");
    members = members.withUpdated(members.members().getLast().with(Member.Suffrage.OBSERVER));
    start("d");
    machines.put("d", new Machine(40 * GIB, 100 * GIB, 40 * GIB, "", "", List.of()));
    pass(80);
    assertThat(health().summary()).endsWith("can survive the failure of one node.");
  }

  @Test
  void a_restarted_node_is_not_taken_for_a_broken_link() {
    running.remove("c");
    pass(20);
    start("c");
    for (int round = 0; round < 5; round++) {
      pass(4);
      assertThat(health().matters()).isEmpty();
      assertThat(running.get("c").findings().present(facts("c"))).isEmpty();
    }
  }

  @Test
  void a_folder_of_an_old_repair_is_not_blamed_if_the_disk_has_room() {
    troubles.put("c", "it is stuck applying entries.");
    machines.put("c", new Machine(60 * GIB, 100 * GIB, GIB, "aside-1", "", List.of()));
    pass(12);
    assertThat(health().matters().getFirst().advice())
        .startsWith("Check the node's log")
        .doesNotContain("aside-1");
  }

  @Test
  void a_repair_on_a_full_disk_also_names_the_folder_to_remove() {
    members = members.withUpdated(members.members().getLast().with(Member.Suffrage.LEARNER));
    troubles.put("c", "it is catching up.");
    machines.put("c", new Machine(0, 100 * GIB, 30 * GIB, "aside-20260101-020000", "", List.of()));
    pass(400);

    assertThat(open).map(StoredMatter::name).containsExactly("disk:c", "away:c", "at-risk");
    String[] aside = {"`aside-20260101-020000`", "`dchat manual operate/repair`."};
    assertThat(open.stream().map(stored -> stored.matter().advice()))
        .satisfiesExactly(
            advice -> assertThat(advice).contains("Enlarge the disk").contains(aside),
            advice -> assertThat(advice).contains("Check the node's log").contains(aside),
            advice -> assertThat(advice).startsWith("c will vote when it has caught up."));
  }

  @Test
  void a_damaged_file_is_reported_until_the_node_has_checked_its_files_again() {
    files.put("b", new NodeReport.Files(true, true));
    pass(20);
    files.put("b", new NodeReport.Files(false, true));
    files.put("c", new NodeReport.Files(true, true));
    pass(80);
    start("c");
    files.put("c", new NodeReport.Files(false, false));
    pass(200);
    assertThat(commands).containsExactly("+files:c");
    files.put("c", new NodeReport.Files(false, true));
    pass(8);
    assertThat(commands).containsExactly("+files:c", "-files:c");
  }

  @Test
  void unrecovered_messages_are_reported_until_the_node_says_that_there_are_none() {
    machines.put("b", new Machine(0, 0, 0, "aside-1", "", List.of()));
    machines.put("c", new Machine(0, 0, 0, "aside-1", "aside-2", List.of()));
    pass(80);
    assertThat(open.getFirst().matter().text()).contains("c has set aside in `aside-2`");
    running.remove("c");
    pass(40);
    assertThat(commands).containsExactly("+unrecovered:c");
    start("c");
    machines.put("c", new Machine(0, 0, 0, "aside-1", "", List.of()));
    pass(8);
    assertThat(commands).containsExactly("+unrecovered:c", "-unrecovered:c");
  }

  @Test
  void a_warning_of_several_nodes_is_one_message_and_outlasts_their_absence() {
    Stream.of("b", "c")
        .forEach(
            id ->
                warnings.put(
                    id, Map.of("CLOCK", List.of("Late."), "OF_A_LATER_VERSION", List.of("New."))));
    pass(8);
    assertThat(health().matters()).extracting(Matter::text).containsExactly("Late.");
    pass(80);
    warnings.remove("b");
    running.remove("c");
    pass(120);
    assertThat(commands).containsExactly("+clock");

    warnings.clear();
    start("c");
    pass(8);
    assertThat(health().state()).isEqualTo(Health.State.OK);
    pass(80);
    assertThat(commands).containsExactly("+clock", "-clock");
  }

  @Test
  void a_node_that_keeps_crashing_is_one_message_even_if_it_never_runs_for_a_minute() {
    warnings.put("c", Map.of("CRASHES", List.of("c keeps restarting.")));
    for (int i = 0; i < 4; i++) {
      running.remove("c");
      pass(20);
      start("c");
      pass(20);
    }
    assertThat(commands).containsExactly("+crashes");

    warnings.clear();
    pass(8);
    assertThat(health().state()).isEqualTo(Health.State.OK);
    pass(80);
    assertThat(commands).containsExactly("+crashes", "-crashes");
  }

  @Test
  void a_slow_node_shows_at_once_and_is_one_message_if_that_lasts() {
    warnings.put("c", Map.of("SLOW", List.of("c has a slow disk.")));
    pass(8);
    assertThat(health().state()).isEqualTo(Health.State.ATTENTION);
    assertThat(commands).isEmpty();
    pass(80);
    assertThat(commands).containsExactly("+slow");

    warnings.clear();
    pass(8);
    assertThat(health().state()).isEqualTo(Health.State.OK);
    pass(80);
    assertThat(commands).containsExactly("+slow", "-slow");
  }

  @Test
  void a_refused_version_is_a_problem_at_once() {
    warnings.put("a", Map.of("VERSION", List.of("Too old.")));
    pass(120);
    assertThat(commands).containsExactly("+version");
  }

  @Test
  void an_upgrade_is_a_problem_after_an_hour_whoever_leads() {
    for (String next : List.of("b", "c", "a")) {
      assertThat(health().state()).isEqualTo(Health.State.OK);
      assertThat(commands).isEmpty();
      warnings.clear();
      elect(next);
      pass(8);
      warnings.put(next, Map.of("UPGRADE", List.of("Unfinished.")));
      pass(25 * 60);
    }
    start("a");
    pass(120);
    assertThat(health().matters()).extracting(Matter::name).containsExactly("upgrade");
    assertThat(commands).containsExactly("+upgrade");
  }

  @Test
  void a_short_lived_certificate_is_reported_in_the_last_quarter_of_its_lifetime() {
    long end = now + Duration.ofHours(6).plusMinutes(5).toMillis();
    var daily = new Certificate("/x.pem", end, Duration.ofDays(1).toMillis(), false);
    var ordered = new Certificate("/acme.pem", end, daily.lifetimeMillis(), true);
    machines.put("c", new Machine(0, 0, 0, "", "", List.of(daily, ordered)));
    pass(280);
    assertThat(commands).isEmpty();
    pass(120);
    assertThat(commands).containsExactly("+certificate:c:/x.pem");
  }

  @Test
  void a_full_disk_stays_a_matter_while_it_is_near_the_limit_or_unknown() {
    for (long free : new long[] {4 * GIB, 6 * GIB, 4 * GIB}) {
      machines.put("b", new Machine(free, 100 * GIB, 0, "", "", List.of()));
      pass(80);
    }
    running.remove("b");
    start("a");
    pass(200);
    assertThat(commands).containsExactly("+disk:b");
    assertThat(health().matters()).extracting(Matter::name).contains("disk:b");
    machines.put("b", new Machine(8 * GIB, 100 * GIB, 0, "", "", List.of()));
    start("b");
    pass(80);
    assertThat(commands).containsExactly("+disk:b", "-disk:b");
  }

  @Test
  void a_certificate_is_a_matter_for_its_last_two_weeks() {
    long end = now + Duration.ofDays(14).plusMinutes(5).toMillis();
    machines.put(
        "c", new Machine(0, 0, 0, "", "", List.of(new Certificate("/x.pem", end, YEAR, false))));
    pass(280);
    assertThat(commands).isEmpty();
    pass(120);
    machines.put(
        "c",
        new Machine(0, 0, 0, "", "", List.of(new Certificate("/x.pem", 2 * end, YEAR, false))));
    pass(8);
    assertThat(commands).containsExactly("+certificate:c:/x.pem", "-certificate:c:/x.pem");
  }

  @Test
  void a_quick_repair_is_one_message_and_a_slow_one_two() {
    replicas = new Replicas(List.of(new Difference("b", 7, false, false)), List.of());
    pass(12);
    var repaired = new Difference("b", 7, false, true);
    replicas = new Replicas(List.of(repaired, new Difference("c", 9, true, false)), List.of());
    pass(120);
    replicas = new Replicas(List.of(), List.of());
    pass(120);
    assertThat(commands).containsExactly("+repaired:b", "+differs:c");
    replicas = new Replicas(List.of(new Difference("c", 11, false, true)), List.of("c"));
    pass(120);
    assertThat(commands).containsExactly("+repaired:b", "+differs:c", "+repaired:c ~differs:c");
  }

  @Test
  void a_missed_night_is_a_matter_until_the_next_backup() {
    backup = Optional.of(new LastBackup(true, now - Duration.ofHours(35).toMillis()));
    pass(3_500);
    assertThat(commands).isEmpty();
    pass(200);
    backup = Optional.of(new LastBackup(true, now));
    pass(8);
    assertThat(commands).containsExactly("+backup", "-backup");
  }

  @Test
  void damage_in_a_backup_folder_is_renewed_weekly_and_expires_without_reports() throws Exception {
    var matter = BackupDamage.report("x", "Broken.", facts("a").stored(), now).opened().getFirst();
    open.add(new StoredMatter(matter, now, "", List.of()));
    pass(60);
    assertThat(health().matters()).containsExactly(matter);
    assertThat(BackupDamage.report("x", "Broken.", facts("a").stored(), now).ended()).isEmpty();
    now += Duration.ofDays(8).toMillis();
    assertThat(health().matters()).contains(matter);
    assertThat(BackupDamage.report("x", "Broken.", facts("a").stored(), now).ended()).hasSize(1);
    now += Duration.ofDays(1).toMillis();
    pass(120);
    assertThat(commands).containsExactly("~backup-damage/x");
  }

  // --- names

  /** Node a has the address 1, and so on. */
  private void named(String id, String problem, List<String> records, int failedOrders) {
    List<String> own = List.of("192.0.2." + (id.charAt(0) - 'a' + 1));
    String url = problem.isEmpty() ? "https://" + id + ".chat.example.org" : "";
    String trouble = failedOrders > 0 ? "the CA is away" : "";
    names.put(
        id,
        new NodeName(url, List.of(), problem, false, own, own, records, trouble, failedOrders > 2));
  }

  private void allNamed(String problem, int... records) {
    List<String> addresses = IntStream.of(records).mapToObj(last -> "192.0.2." + last).toList();
    Stream.of("a", "b", "c").forEach(id -> named(id, problem, addresses, 0));
  }

  @Test
  void a_node_without_a_name_is_a_matter_unless_the_common_name_leads_to_a_load_balancer() {
    allNamed("it has no DNS record", 99);
    pass(200);
    assertThat(commands).isEmpty();

    allNamed("", 1, 2, 3);
    named("b", "it has no DNS record", names.get("a").commonAddresses(), 0);
    pass(80);
    allNamed("", 1, 2, 3);
    pass(8);
    assertThat(commands).containsExactly("+unnamed:b", "-unnamed:b");
  }

  @Test
  void the_records_of_the_common_name_must_be_those_of_the_members() {
    allNamed("", 1, 2, 4);
    pass(80);
    assertThat(health().matters())
        .singleElement()
        .extracting(Matter::text)
        .asString()
        .contains("c has none", "192.0.2.4 isn't a member");

    // A leader that has restarted knows nothing about a silent member.
    running.remove("c");
    names.remove("c");
    pass(80);
    start("c");
    allNamed("", 1, 2, 3);
    pass(8);
    assertThat(commands).containsExactly("+records", "-records");
  }

  @Test
  void the_name_of_a_replaced_node_must_lead_to_the_new_machine() {
    allNamed("", 1, 2, 3);
    NodeName lost = names.get("c");
    List<String> moved = List.of("192.0.2.9");
    names.put(
        "c",
        new NodeName(
            lost.url(), List.of(), "", false, lost.nameAddresses(), moved, List.of(), "", false));
    pass(80);

    assertThat(commands).containsExactly("+unnamed:c +records");
  }

  @Test
  void a_failed_order_shows_at_once_but_only_repeated_ones_cause_a_message() {
    named("b", "", List.of(), 1);
    pass(200);
    assertThat(health().matters()).extracting(Matter::name).containsExactly("renewal:b");
    assertThat(commands).isEmpty();

    named("b", "", List.of(), 3);
    pass(8);
    named("b", "", List.of(), 0);
    pass(8);
    assertThat(commands).containsExactly("+renewal:b", "-renewal:b");
  }

  @Test
  void settings_that_differ_are_named_until_all_nodes_agree() {
    settings.put("a", Map.of("issuer", "12ab", "client-id", "34cd", "contact", ""));
    settings.put("b", settings.get("a"));
    pass(120);
    assertThat(commands).as("a node without settings").isEmpty();

    settings.put("c", Map.of("issuer", "", "client-id", "", "contact", ""));
    pass(120);
    assertThat(health().matters())
        .extracting(Matter::text)
        .containsExactly("Settings differ between nodes: client-id, issuer (a, b versus c).");
    running.remove("c");
    pass(120);
    assertThat(commands).containsExactly("+settings");

    settings.put("c", settings.get("a"));
    start("c");
    pass(120);
    assertThat(commands).containsExactly("+settings", "-settings");
  }

  @Test
  void linked_accounts_without_a_provider_are_reported() {
    issuers.add("https://id.test");
    pass(120);
    issuers.clear();
    pass(120);
    assertThat(commands).containsExactly("+sso-provider", "-sso-provider");
  }
}
