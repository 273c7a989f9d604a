package dchat.client.importer;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.cli.Main;
import dchat.client.cli.common.ExitCode;
import dchat.client.demo.DemoCluster;
import dchat.client.fake.Cli;
import dchat.client.fake.RealNodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Imports into one real node. {@code -Ddchat.import.seeds=300} tries more random exports. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
@Tag("upgrades")
class ImportIT {
  private static final int SEEDS = Integer.getInteger("dchat.import.seeds", 24);
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Pattern LABEL = Pattern.compile("\\[(?:[CD]\\w+/\\w+|direct)]");
  private static final Pattern NUMBER = Pattern.compile("(?m)^ *([\\d,]+)  (.*)$");
  private static final Pattern EXPOSED = Pattern.compile("The limited account (\\S+) reads");
  private static final Pattern LIST_OPTION = Pattern.compile("--confirm-list=\\w+");
  private static final String GUEST = "~guest";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, Session> sessions = new TreeMap<>();
  private Path folder;
  private DemoCluster cluster;
  private Path adminToken;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    cluster = RealNodes.prepare(1, folder, Optional.empty());
    cluster.start();
    adminToken = folder.resolve("node0/admin-token");
    try (var client = new ClusterClient(ClientSettings.of(cluster.urls()))) {
      eventually(TIMEOUT, () -> assertThat(cluster.urls()).allMatch(client::isReady));
      for (String name : RandomChat.ACCOUNTS) {
        register(client, name);
      }
    }
  }

  private void register(ClusterClient client, String name) {
    assertThat(client.accounts(TIMEOUT).register(name, "correct horse", "register-" + name))
        .isInstanceOf(Outcome.Done.class);
    Outcome<Session> outcome = client.accounts(TIMEOUT).signIn(name, "correct horse", false, name);
    sessions.put(name, outcome.answer().orElseThrow());
  }

  @AfterAll
  void stop() throws Exception {
    http.close();
    cluster.close();
  }

  @Test
  void nobody_reads_more_than_before_and_the_numbers_add_up() throws Exception {
    Map<String, Long> total = new HashMap<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      var chat = new RandomChat(seed, seed >= SEEDS * 3 / 4);
      Set<String> oldRooms = new HashSet<>();
      for (String reader : sessions.keySet()) {
        oldRooms.addAll(get(reader, "/v1/rooms").findValuesAsText("name"));
        // Those with placeholders belong to an earlier chat.
        partners(reader).stream().filter(name -> name.contains("-imported")).forEach(oldRooms::add);
      }
      oldRooms.remove("general");
      Map<String, List<String>> seen = labels(oldRooms);
      interruptSomeImports(chat);
      if (seed % 2 == 1) {
        administer("/v1/accounts/cat/limited", "{\"rooms\":[]}");
      }
      for (int round = 0; round < 2; round++) {
        String output = importTwice(chat);
        String context = "seed " + seed + ", round " + round + ":\n" + output;
        Map<String, List<String>> now = labels(oldRooms);
        Set<String> arrived = checkReaders(chat, seen, now, context);
        Map<String, Long> result = numbers(output, "Result:");
        assertThat(result.remove("in the export")).as(context).isEqualTo(chat.messages());
        assertThat(result.values().stream().mapToLong(n -> n).sum())
            .as(context)
            .isEqualTo(chat.messages());
        assertThat(arrived).as(context).hasSize(result.get("imported").intValue());
        result.forEach((what, number) -> total.merge(what, number, Long::sum));
        seen = now;
        chat.change();
      }
      for (String name : sessions.keySet()) {
        if (get(name, "/v1/accounts/me").has("limited")) {
          total.merge(name.equals("cat") ? "limited before" : "limited guests", 1L, Long::sum);
          administer("DELETE", "/v1/accounts/" + name + "/limited", "");
        }
      }
    }
    assertThat(total.get("imported")).isGreaterThan(total.get("already here"));
    assertThat(total.get("already here")).isGreaterThan(SEEDS);
    assertThat(total.keySet().toString())
        .contains("other readers", "nobody has a confirmed account", "limited guests");
  }

  /** Leaves hidden rooms as an import of 0.3.0 did, which didn't say whether one is private. */
  private void interruptSomeImports(RandomChat chat) throws Exception {
    for (RandomChat.Channel channel : chat.channels) {
      Optional<String> id = chat.importId(channel);
      if (id.isPresent() && channel.name.matches("[!-~]+") && chat.chance(15)) {
        administer("/v1/imports/" + id.get(), "{\"room\":\"" + channel.name + "\"}");
      }
    }
  }

  /** Returns the output of the real import, after comparing it with that of a dry run. */
  private String importTwice(RandomChat chat) throws Exception {
    List<String> options = new ArrayList<>(chat.accountOptions());
    options.add(RandomExport.write(chat, folder).toString());
    LIST_OPTION
        .matcher(runAsAdministrator("--dry-run", options))
        .results()
        .forEach(option -> options.add(option.group()));
    String dryRun = runAsAdministrator("--dry-run", options);
    // A guest may have left a channel since the previous import.
    for (MatchResult guest : EXPOSED.matcher(dryRun).results().toList()) {
      administer("/v1/accounts/" + guest.group(1) + "/limited", "{\"rooms\":[]}");
    }
    String real = runAsAdministrator("--yes", options);
    assertThat(numbers(dryRun.replace("to import", "imported"), "Messages:"))
        .as(dryRun)
        .isEqualTo(numbers(real, "Result:"));
    return real;
  }

  /** Returns the labels of the messages that nobody could see before. */
  private static Set<String> checkReaders(
      RandomChat chat,
      Map<String, List<String>> before,
      Map<String, List<String>> now,
      String context) {
    Set<String> arrived = new HashSet<>();
    now.forEach(
        (reader, labels) -> {
          assertThat(labels).as(context).doesNotHaveDuplicates();
          List<String> fresh =
              labels.stream().filter(label -> !before.get(reader).contains(label)).toList();
          assertThat(fresh)
              .as("read by %s, %s", reader, context)
              .allMatch(label -> chat.mayRead(reader, label));
          arrived.addAll(fresh);
        });
    before.values().forEach(arrived::removeAll);
    arrived.removeIf(label -> label.endsWith("/topic]"));
    return arrived;
  }

  /** Returns the labels of the topics and messages that each reader sees outside some rooms. */
  private Map<String, List<String>> labels(Set<String> exceptRooms) throws Exception {
    Map<String, List<String>> labels = new HashMap<>();
    List<String> readers = new ArrayList<>(sessions.keySet());
    readers.add(GUEST);
    for (String reader : readers) {
      var texts = new StringBuilder();
      for (JsonNode room : get(reader, "/v1/rooms").path("rooms")) {
        String name = room.path("name").asText();
        if (!exceptRooms.contains(name)) {
          texts.append(room.path("topic"));
          texts.append(texts(reader, "/v1/rooms/" + name + "/messages?limit=200"));
        }
      }
      for (String name : partners(reader)) {
        if (!exceptRooms.contains(name)) {
          texts.append(texts(reader, "/v1/dms/" + name + "/messages?limit=200"));
        }
      }
      labels.put(reader, LABEL.matcher(texts).results().map(MatchResult::group).toList());
    }
    return labels;
  }

  private List<String> partners(String reader) throws Exception {
    return reader.equals(GUEST)
        ? List.of()
        : get(reader, "/v1/unread").path("dms").findValuesAsText("user");
  }

  private List<String> texts(String reader, String path) throws Exception {
    return get(reader, path)
        .path("messages")
        .valueStream()
        .map(one -> one.path("text").asText())
        .toList();
  }

  /** Returns the numbers in the paragraph below a heading. */
  private static Map<String, Long> numbers(String output, String heading) {
    String paragraph = output.substring(output.indexOf(heading)).split("\n\n", 2)[0];
    return NUMBER
        .matcher(paragraph)
        .results()
        .collect(
            Collectors.toMap(
                line -> line.group(2), line -> Long.valueOf(line.group(1).replace(",", ""))));
  }

  @Test
  void files_that_dont_fit_are_announced_stop_nothing_and_come_later() throws Exception {
    administer("/v1/accounts/ann/role", "{\"role\":\"owner\"}");
    administer("PATCH", "/v1/policy", "{\"files.max-mib\":1,\"files.mib-per-day\":1}");
    Path export = exportWithFiles(700_000, 700_000, 1_100_000, 0);

    assertThat(runAsAnn("--dry-run", export))
        .contains("1  files that are larger than the policy's files.max-mib", "1  empty files")
        .contains("2  files to store", "dchat policy set files.mib-per-day=2");
    assertThat(runAsAnn("--yes", export))
        .contains("1  files beyond the policy's files.mib-per-day", "Imported 4 messages.");
    assertThat(get("bob", "/v1/rooms/photos/messages").findValuesAsText("text"))
        .containsExactly("a", "a\n📎 1.bin", "a\n📎 2.bin", "a\n📎 3.bin");

    administer("PATCH", "/v1/policy", "{\"files.mib-per-day\":2}");
    assertThat(runAsAnn("--yes", export))
        .contains(
            "1  file to store",
            "4  already here",
            "1 message has its thread, account, reactions or files")
        .doesNotContain("mib-per-day");
    assertThat(get("bob", "/v1/rooms/photos/messages").findValuesAsText("name"))
        .containsExactly("0.bin", "1.bin");
  }

  @Test
  void somebody_who_registers_later_gets_private_messages_when_an_owner_confirms_it()
      throws Exception {
    Path export = exportWithLatecomer();
    assertThat(runAsAdministrator("--yes", List.of("--confirm=bob", export.toString())))
        .contains("1  former, archived", "wait for 1 person without an account: lea");
    assertThat(texts("bob", "/v1/dms/lea-imported/messages")).containsExactly("among us");
    try (var client = new ClusterClient(ClientSettings.of(cluster.urls()))) {
      register(client, "lea");
    }

    assertThat(runAsAdministrator("--yes", List.of(export.toString())))
        .contains("lea = lea, registered after");
    assertThat(partners("lea")).isEmpty();
    assertThat(get("lea", "/v1/rooms").findValuesAsText("name")).doesNotContain("plans");
    assertThat(get("lea", "/v1/accounts/lea/export").toString())
        .contains("for all")
        .doesNotContain("among");

    assertThat(runAsAdministrator("--yes", List.of("--confirm=lea", export.toString())))
        .contains("plans, continues an import, adds lea", "2 messages that are here get their");
    assertThat(texts("lea", "/v1/rooms/plans/messages")).containsExactly("among few");
    assertThat(texts("lea", "/v1/dms/bob/messages")).containsExactly("among us");
    eventually(TIMEOUT, () -> assertThat(texts("lea", "/v1/search?q=among")).hasSize(2));
    assertThat(runAsAdministrator("--yes", List.of(export.toString())))
        .contains("3  already here")
        .doesNotContain("--confirm", "other readers", "its thread");
    sessions.remove("lea");
  }

  /** Runs first, because real names count only in the first import from a chat. */
  @Test
  @Order(1)
  void a_namesake_gets_nothing_and_the_right_person_gets_everything_later() throws Exception {
    try (var client = new ClusterClient(ClientSettings.of(cluster.urls()))) {
      for (String name : List.of("max", "msmith", "ida", "tom")) {
        register(client, name);
      }
    }
    setRealName("max", "Max Kim");
    setRealName("ida", "Ida Berg");
    String user =
        "{'type':'user','user':{'username':'%s','first_name':'%s','last_name':'%s','teams':"
            + "[{'name':'n','channels':[{'name':'wages'}]}]}}\n";
    String post =
        "{'type':'post','post':{'team':'n','channel':'%s','user':'max','create_at':1,'message':'%s'}}\n";
    String direct =
        "{'type':'direct_post','direct_post':{'channel_members':['%s','ida'],'user':'%<s','create_at':1,'message':'secret'}}\n";
    String lines =
        "{'type':'version','version':1}\n"
            + "{'type':'channel','channel':{'team':'n','name':'wages','type':'P'}}\n"
            + "{'type':'channel','channel':{'team':'n','name':'lunch','type':'O'}}\n"
            + user.formatted("max", "Max", "Smith")
            + user.formatted("ida", "Ida", "Berg")
            + user.formatted("tom", "Tom", "Lind")
            + post.formatted("wages", "secret")
            + post.formatted("lunch", "pizza")
            + direct.formatted("max")
            + direct.formatted("tom");
    String export = write(folder.resolve("namesake"), Map.of("import.jsonl", lines)).toString();

    String first = runAsAdministrator("--yes", List.of(export));
    assertThat(partners("max")).isEmpty();
    assertThat(first)
        .contains("max (Max Smith) = max (Max Kim)", "ida (Ida Berg) = ida (Ida Berg)");
    assertThat(texts("ida", "/v1/dms/max-imported/messages")).containsExactly("secret");

    // Neither a changed name nor a repetition replaces the confirmation, or undoes a match.
    setRealName("ida", "Ida Holm");
    setRealName("max", "Max Smith");
    assertThat(runAsAdministrator("--yes", List.of(listOption(first), export), ExitCode.USAGE))
        .contains("has changed");
    setRealName("max", "Max Kim");
    assertThat(runAsAdministrator("--yes", List.of(export))).doesNotContain("other readers");
    assertThat(get("tom", "/v1/accounts/me").toString()).doesNotContain("Lind");
    for (String name : List.of("max", "tom")) {
      assertThat(get(name, "/v1/accounts/" + name + "/export").toString())
          .doesNotContain("secret", "pizza");
      assertThat(get(name, "/v1/rooms").findValuesAsText("name")).doesNotContain("wages");
      assertThat(partners(name)).isEmpty();
    }

    String dryRun = runAsAdministrator("--dry-run", List.of("--account=max=msmith", export));
    List<String> options = List.of("--account=max=msmith", listOption(dryRun), export);
    runAsAdministrator("--yes", options);
    for (String name : List.of("msmith", "tom")) {
      assertThat(texts(name, "/v1/dms/ida/messages")).containsExactly("secret");
      assertThat(texts(name, "/v1/rooms/wages/messages")).containsExactly("secret");
    }
    assertThat(get("msmith", "/v1/accounts/msmith/export").toString()).contains("pizza");
    assertThat(get("tom", "/v1/accounts/me").toString()).contains("Tom Lind");
    assertThat(partners("max")).isEmpty();
    assertThat(runAsAdministrator("--yes", options)).contains("4  already here");
    sessions.keySet().removeAll(List.of("max", "msmith", "ida", "tom"));
  }

  private void setRealName(String account, String name) throws Exception {
    administer("/v1/accounts/" + account + "/display-name", "{\"displayName\":\"" + name + "\"}");
  }

  private static String listOption(String output) {
    return LIST_OPTION.matcher(output).results().findFirst().orElseThrow().group();
  }

  @Test
  void a_guest_is_limited_to_their_channels_which_stay_public() throws Exception {
    try (var client = new ClusterClient(ClientSettings.of(cluster.urls()))) {
      register(client, "gil");
    }
    Path export =
        write(
            folder.resolve("guest"),
            Map.of(
                "users.json",
                    "[{'id':'V1','name':'bob'},{'id':'V2','name':'gil','is_restricted':true}]",
                "channels.json",
                    "[{'id':'V3','name':'inner'},{'id':'V4','name':'outer','members':['V2']}]"));
    List<String> options = List.of("--account=gil=gil", export.toString());
    assertThat(
            runAsAdministrator(
                "--dry-run", List.of("--confirm=bob,gil", "--unlimited=gil", export.toString())))
        .doesNotContain("private", "limited accounts");

    assertThat(runAsAdministrator("--yes", options)).contains("limited accounts: gil", "Warning: ");
    assertThat(get(GUEST, "/v1/rooms").findValuesAsText("name")).contains("inner", "outer");
    assertThat(get("gil", "/v1/rooms").findValuesAsText("name")).containsExactly("outer");

    administer("/v1/accounts/gil/limited", "{\"rooms\":[]}");
    assertThat(runAsAdministrator("--yes", options)).contains("won't be added: outer");
    assertThat(get("gil", "/v1/rooms").path("rooms")).isEmpty();

    administer("DELETE", "/v1/accounts/gil/limited", "");
    assertThat(runAsAdministrator("--yes", options, ExitCode.USAGE))
        .contains("--unlimited for: gil");
    assertThat(get("gil", "/v1/accounts/me").has("limited")).isFalse();
    sessions.remove("gil");
  }

  @Test
  void a_former_member_who_is_limited_here_gets_no_messages_of_other_channels() throws Exception {
    try (var client = new ClusterClient(ClientSettings.of(cluster.urls()))) {
      register(client, "gus");
    }
    administer("/v1/accounts/gus/limited", "{\"rooms\":[]}");
    Path export =
        write(
            folder.resolve("contractor"),
            Map.of(
                "users.json", "[{'id':'W1','name':'bob'},{'id':'W2','name':'gus'}]",
                "channels.json",
                    "[{'id':'W3','name':'staff'},{'id':'W4','name':'site','members':['W2']}]"));
    List<String> options = List.of("--account=gus=gus", export.toString());
    assertThat(runAsAdministrator("--yes", options)).containsPattern("gus is limited here.*: site");
    assertThat(get("gus", "/v1/rooms").findValuesAsText("name")).containsExactly("site");

    administer("/v1/accounts/gus/limited", "{\"rooms\":[\"staff\"]}");
    assertThat(runAsAdministrator("--yes", options)).doesNotContain("--keep-readers");
    write(export, Map.of("staff/2020-01-01.json", "[{'ts':'1','user':'W1','text':'internal'}]"));
    assertThat(runAsAdministrator("--dry-run", options)).contains("in their channels: staff");
    assertThat(runAsAdministrator("--yes", options, ExitCode.USAGE))
        .contains("--keep-readers for: staff");
    assertThat(texts("gus", "/v1/rooms/staff/messages")).isEmpty();

    assertThat(runAsAdministrator("--yes", List.of("--keep-readers=staff", export.toString())))
        .contains("in their channels: staff");
    assertThat(texts("gus", "/v1/rooms/staff/messages")).containsExactly("internal");
    sessions.remove("gus");
  }

  @Test
  void a_limited_namesake_of_a_member_needs_confirmation() throws Exception {
    String export = exportOfChannel("sales", "{'id':'sales2','name':'cat'}", "'sales2'");
    whileCatIsLimited(
        "",
        () -> {
          assertThat(runAsAdministrator("--yes", List.of(export), ExitCode.USAGE))
              .contains("only by name: cat");
          assertThat(get("cat", "/v1/rooms").findValuesAsText("name")).doesNotContain("sales");

          runAsAdministrator("--yes", List.of("--confirm=cat", export));
          assertThat(texts("cat", "/v1/rooms/sales/messages")).containsExactly("internal");
          assertThat(runAsAdministrator("--yes", List.of(export))).doesNotContain("only by name");
        });
  }

  @Test
  void a_deactivated_namesake_opens_no_channel_to_a_limited_account() throws Exception {
    String export =
        exportOfChannel("hall", "{'id':'hall2','name':'cat','deleted':true}", "'hall2'");
    runAsAdministrator("--yes", List.of(export));
    write(Path.of(export), Map.of("hall/2020-01-02.json", "[{'ts':'2','text':'later'}]"));
    whileCatIsLimited(
        "\"hall\"",
        () ->
            assertThat(runAsAdministrator("--yes", List.of(export), ExitCode.USAGE))
                .contains("--keep-readers for: hall"));
  }

  @Test
  void a_private_room_for_a_public_channel_is_checked_for_limited_readers() throws Exception {
    String cat = "{'id':'board2','name':'cat'}";
    String export = exportOfChannel("board", cat, "");
    List<String> options = List.of("--confirm=bob,cat", export);
    // Creates the private room that version 0.7.0 would have made for the whole team.
    write(
        Path.of(export),
        Map.of(
            "channels.json",
            "[{'id':'board','name':'board','is_private':true,'members':['board1','board2']}]"));
    runAsAdministrator("--yes", options);
    write(Path.of(export), Map.of("board/2020-01-02.json", "[{'ts':'2','text':'later'}]"));
    whileCatIsLimited(
        "",
        () -> {
          exportOfChannel("board", cat, "");
          assertThat(runAsAdministrator("--yes", options)).contains("board: left as it is");
          assertThat(texts("cat", "/v1/rooms/board/messages")).containsExactly("internal");
          assertThat(runAsAdministrator("--dry-run", List.of("--keep-readers=board", export)))
              .contains("board, continues");

          exportOfChannel("board", cat, "'board2'");
          runAsAdministrator("--yes", options);
          assertThat(texts("cat", "/v1/rooms/board/messages")).contains("later");
        });
  }

  @Test
  void an_older_export_leaves_rooms_with_newer_messages_unchanged() throws Exception {
    String newer = exportOfYears("newer", Map.of("years", "2024", "Y5", "2024"));
    String older = exportOfYears("older", Map.of("years", "2021", "Y5", "2021", "calm", "2021"));
    runAsAdministrator("--yes", List.of("--confirm=bob", newer));

    for (String mode : List.of("--dry-run", "--yes")) {
      assertThat(runAsAdministrator(mode, List.of(older)))
          .contains("years: left as it is", "2  left out: messages of", "--append-older")
          .containsPattern("#years: .* Jun 2021.* Jun 2024")
          .containsPattern("@bob,yan: .* Jun 2021.* Jun 2024")
          .doesNotContain("--keep-readers");
    }
    assertThat(texts("bob", "/v1/rooms/years/messages")).containsExactly("2024");
    assertThat(texts("bob", "/v1/dms/yan-imported/messages")).containsExactly("2024");
    assertThat(texts("bob", "/v1/rooms/calm/messages")).containsExactly("2021");

    runAsAdministrator("--yes", List.of("--append-older", older));
    assertThat(texts("bob", "/v1/rooms/years/messages")).containsExactly("2024", "2021");
    assertThat(texts("bob", "/v1/dms/yan-imported/messages")).containsExactly("2024", "2021");

    // The newest message counts, not the last one.
    String between = exportOfYears("between", Map.of("years", "2022"));
    assertThat(runAsAdministrator("--yes", List.of(between))).contains("years: left as it is");
    assertThat(runAsAdministrator("--yes", List.of(older))).doesNotContain("--append-older");

    // Neither do messages that were written here.
    send(
        Optional.of(sessions.get("bob").token()),
        request("/v1/rooms/calm/messages/today").PUT(BodyPublishers.ofString("{\"text\":\"now\"}")),
        201);
    String all = exportOfYears("all", Map.of("years", "2021 2024 2025", "calm", "2021 2022"));
    assertThat(runAsAdministrator("--yes", List.of(all)))
        .contains("Imported 2 messages.")
        .doesNotContain("--append-older");
  }

  @Test
  void an_import_that_stopped_within_a_millisecond_continues_in_order() throws Exception {
    administer("/v1/imports/slack.tied", "{\"room\":\"tied\"}");
    administer(
        "POST",
        "/v1/imports/slack.tied/messages",
        """
        {"messages":[{"id":"slack.tied.86400.000001","user":"bob","text":"a","at":86400000}]}
        """);
    String export = exportOfChannel("tied", "{'id':'tied2','name':'tia'}", "");
    String message = "{'ts':'%s','text':'%s'}";
    write(Path.of(export), Map.of("tied/2020-01-01.json", "[{'ts':'1','text':'early'}]"));
    assertThat(runAsAdministrator("--yes", List.of(export)))
        .contains("tied: left as it is")
        .doesNotContain("nobody in it");

    // Neither the names of the files nor the order in them decides.
    write(
        Path.of(export),
        Map.of(
            "tied/2020-01-01.json",
            List.of(message.formatted("99999.5", "d"), message.formatted("99999.1", "c"))
                .toString(),
            "tied/2020-01-02.json",
            List.of(message.formatted("86400.000002", "b"), message.formatted("86400.000001", "a"))
                .toString()));
    assertThat(runAsAdministrator("--yes", List.of(export))).doesNotContain("--append-older");
    assertThat(texts("bob", "/v1/rooms/tied/messages")).containsExactly("a", "b", "c", "d");
  }

  /** Writes an export in which each conversation has a message in June of the given years. */
  private String exportOfYears(String name, Map<String, String> years) throws IOException {
    Map<String, String> files = new HashMap<>();
    files.put("users.json", "[{'id':'Y1','name':'bob'},{'id':'Y2','name':'yan'}]");
    files.put("channels.json", "[{'id':'Y3','name':'years'},{'id':'Y4','name':'calm'}]");
    files.put("dms.json", "[{'id':'Y5','members':['Y1','Y2']}]");
    years.forEach(
        (conversation, all) -> {
          for (String year : all.split(" ")) {
            long at = Instant.parse(year + "-06-15T12:00:00Z").getEpochSecond();
            files.put(
                "%s/%s-06-15.json".formatted(conversation, year),
                "[{'ts':'%d','user':'Y1','text':'%s'}]".formatted(at, year));
          }
        });
    return write(folder.resolve(name), files).toString();
  }

  private interface Steps {
    void run() throws Exception;
  }

  private void whileCatIsLimited(String rooms, Steps steps) throws Exception {
    administer("/v1/accounts/cat/limited", "{\"rooms\":[" + rooms + "]}");
    try {
      steps.run();
    } finally {
      administer("DELETE", "/v1/accounts/cat/limited", "");
    }
  }

  /** Writes an export with Bob, another user, and a public channel that has one message. */
  private String exportOfChannel(String name, String user, String members) throws IOException {
    Map<String, String> files =
        Map.of(
            "users.json",
            "[{'id':'%s1','name':'bob'},%s]".formatted(name, user),
            "channels.json",
            "[{'id':'%s','name':'%<s','members':[%s]}]".formatted(name, members),
            name + "/2020-01-01.json",
            "[{'ts':'1','text':'internal'}]");
    return write(folder.resolve(name), files).toString();
  }

  private Path exportWithLatecomer() throws IOException {
    Path export = folder.resolve("late");
    String message = "[{'ts':'1','user':'L2','text':'%s'}]";
    Map<String, String> files =
        Map.of(
            "users.json", "[{'id':'L1','name':'bob'},{'id':'L2','name':'lea'}]",
            "channels.json", "[{'id':'L3','name':'former','is_archived':true,'members':['L2']}]",
            "groups.json", "[{'id':'L4','name':'plans','members':['L1','L2']}]",
            "dms.json", "[{'id':'L5','members':['L1','L2']}]",
            "former/2020-01-01.json", message.formatted("for all"),
            "plans/2020-01-01.json", message.formatted("among few"),
            "L5/2020-01-01.json", message.formatted("among us"));
    return write(export, files);
  }

  private static Path write(Path export, Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.createDirectories(export.resolve(file.getKey()).getParent());
      Files.writeString(export.resolve(file.getKey()), file.getValue().replace('\'', '"'));
    }
    return export;
  }

  private Path exportWithFiles(int... sizes) throws IOException {
    Path export = Files.createDirectories(folder.resolve("with-files/photos")).getParent();
    Files.writeString(export.resolve("channels.json"), "[{\"id\":\"P1\",\"name\":\"photos\"}]");
    List<String> messages = new ArrayList<>();
    for (int i = 0; i < sizes.length; i++) {
      Path upload = Files.createDirectories(export.resolve("__uploads/F" + i));
      Files.write(upload.resolve(i + ".bin"), new byte[sizes[i]]);
      messages.add(
          "{\"ts\":\"1%d\",\"text\":\"a\",\"files\":[{\"id\":\"F%<d\",\"name\":\"x\"}]}"
              .formatted(i));
    }
    Files.writeString(export.resolve("photos/2020-01-01.json"), messages.toString());
    return export;
  }

  private String runAsAdministrator(String mode, List<String> options) {
    return runAsAdministrator(mode, options, ExitCode.OK);
  }

  private String runAsAdministrator(String mode, List<String> options, int expected) {
    List<String> command = new ArrayList<>(List.of("import", mode, "--node", node()));
    command.addAll(List.of("--admin-token-file", adminToken.toString()));
    command.addAll(options);
    var output = new StringWriter();
    int code =
        Main.run(new PrintWriter(output), new PrintWriter(output), command.toArray(String[]::new));
    assertThat(code).as("%s", output).isEqualTo(expected);
    return output.toString();
  }

  /** The client finds sessions through its environment, so this needs another process. */
  private String runAsAnn(String mode, Path export) throws Exception {
    Session ann = sessions.get("ann");
    Path state = Files.createDirectories(folder.resolve("state/dchat/sessions"));
    JSON.writeValue(
        state.resolve("ann.json").toFile(),
        Map.of("chat", ann.chat().orElseThrow(), "token", ann.token(), "nodes", List.of(node())));
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(
                Cli.command("import", mode, "--name", "ann", "--node", node(), export.toString()))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("DCHAT_"));
    builder.environment().put("XDG_STATE_HOME", folder.resolve("state").toString());
    Process process = builder.start();
    assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).as(Files.readString(output)).isZero();
    return Files.readString(output);
  }

  private String node() {
    return cluster.urls().getFirst().toString();
  }

  private JsonNode get(String reader, String path) throws Exception {
    return send(Optional.ofNullable(sessions.get(reader)).map(Session::token), request(path));
  }

  private void administer(String path, String body) throws Exception {
    administer("PUT", path, body);
  }

  private void administer(String method, String path, String body) throws Exception {
    send(
        Optional.of(Files.readString(adminToken).strip()),
        request(path).method(method, BodyPublishers.ofString(body)));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(cluster.urls().getFirst().resolve(path)).timeout(TIMEOUT);
  }

  private JsonNode send(Optional<String> token, HttpRequest.Builder request) throws Exception {
    return send(token, request, 200);
  }

  private JsonNode send(Optional<String> token, HttpRequest.Builder request, int status)
      throws Exception {
    token.ifPresent(text -> request.header("Authorization", "Bearer " + text));
    HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    return JSON.readTree(response.body());
  }
}
