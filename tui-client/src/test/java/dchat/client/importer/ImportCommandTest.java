package dchat.client.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.cli.common.ExitCode;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode.Request;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportCommandTest {
  private final FakeCluster cluster = new FakeCluster(1);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir private Path folder;

  @BeforeEach
  void open() throws IOException {
    Files.writeString(folder.resolve("users.json"), "[{\"id\":\"U1\",\"name\":\"ann\"}]");
    Files.writeString(folder.resolve("channels.json"), "[{\"id\":\"C1\",\"name\":\"ops\"}]");
    Files.createDirectory(folder.resolve("ops"));
    Files.writeString(
        folder.resolve("ops/2012-12-14.json"),
        "[{\"user\":\"U1\",\"text\":\"hi\",\"ts\":\"1355517523.000005\"}]");
    cluster.node(0).respond("/v1/accounts", "{\"names\":[\"ann\"],\"next\":null}");
    cluster.node(0).respond("/v1/policy", "{\"retention\":\"forever\"}");
    cluster.node(0).respond("/v1/rooms", "{\"rooms\":[{\"name\":\"general\"}]}");
    cluster
        .node(0)
        .respond("/v1/imports/", "{\"room\":\"ops-imported\",\"known\":false,\"added\":1}");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private int run(String... options) {
    List<String> command =
        List.of("import", "--node", cluster.urls().getFirst().toString(), folder.toString());
    return Main.run(
        new PrintWriter(out),
        new PrintWriter(err),
        Stream.concat(command.stream(), Stream.of(options)).toArray(String[]::new));
  }

  private List<String> changes() {
    return cluster.node(0).requests().stream()
        .filter(request -> !request.method().equals("GET") && !request.body().contains("preview"))
        .map(Request::path)
        .toList();
  }

  @Test
  void a_dry_run_shows_where_everything_goes_and_changes_nothing() {
    assertThat(run("--dry-run")).as("%s", err).isZero();

    int day = Instant.ofEpochSecond(1355517523).atZone(ZoneId.systemDefault()).getDayOfMonth();
    assertThat(out.toString())
        .contains("Slack: 1 room with 1 message, " + day + " Dec 2012")
        .contains("1  ops = ops-imported")
        .contains("ann")
        .endsWith("Nothing was changed.\n");
    assertThat(changes()).isEmpty();
  }

  @Test
  void a_dry_run_shows_a_display_name_that_a_room_cant_have() throws IOException {
    Files.writeString(
        folder.resolve("import.jsonl"),
        """
        {"type":"version","version":1}
        {"type":"channel","channel":{"team":"t","name":"x7f3","display_name":"Отдел","type":"O"}}
        """);

    assertThat(run("--dry-run")).as("%s", err).isZero();
    assertThat(out.toString()).contains("0  x7f3 \"Отдел\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"import.jsonl", "users.json", "channels.json", "ops/2012-12-14.json"})
  void a_file_in_another_encoding_is_named_and_nothing_is_imported(String file) throws IOException {
    String start = file.endsWith("l") ? "{\"type\":\"version\"}\n" : "";
    String text = start + " ".repeat(100_000) + "[{\"text\":\"schöne Grüße\"}]";
    Files.writeString(folder.resolve(file), text, Charset.forName("windows-1252"));

    assertThat(run("--yes")).isEqualTo(ExitCode.FAILED);
    assertThat(err.toString()).contains(file + " is damaged or isn't UTF-8");
    assertThat(changes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void a_file_with_a_byte_order_mark_keeps_its_letters(String charset) throws IOException {
    String slack = "\uFEFF[{\"id\":\"C1\",\"name\":\"grüße\"}]";
    Files.writeString(folder.resolve("channels.json"), slack, Charset.forName(charset));
    assertThat(run("--dry-run")).as("%s", err).isZero();

    String mattermost =
        """
        \uFEFF{"type":"version","version":1}
        \uFEFF{"type":"channel","channel":{"team":"t","name":"x","display_name":"Отдел","type":"O"}}
        """;
    Files.writeString(folder.resolve("import.jsonl"), mattermost, Charset.forName(charset));
    assertThat(run("--dry-run")).as("%s", err).isZero();
    assertThat(out.toString()).contains("grüße", "Отдел");
  }

  @Test
  void an_unconfirmed_match_cant_decide_whether_a_room_is_public() throws IOException {
    Files.writeString(
        folder.resolve("users.json"), "[{\"id\":\"U1\",\"name\":\"ann\",\"is_restricted\":true}]");
    assertThat(run("--yes")).isEqualTo(ExitCode.USAGE);

    Files.writeString(
        folder.resolve("import.jsonl"),
        """
        {"type":"version","version":1}
        {"type":"team","team":{"name":"t","type":"I"}}
        {"type":"channel","channel":{"team":"t","name":"ops","type":"O"}}
        {"type":"user","user":{"username":"ann","teams":[{"name":"t"}]}}
        """);
    cluster.node(0).respond("/v1/policy", "{\"guests\":\"deny\"}");
    assertThat(run("--yes")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString().lines()).filteredOn(line -> line.endsWith("public: ann")).hasSize(2);
    assertThat(changes()).isEmpty();
    assertThat(run("--yes", "--confirm=ann")).as("%s", err).isZero();
  }

  private void write(String file, String json) throws IOException {
    Files.writeString(folder.resolve(file), json.replace('\'', '"'));
  }

  private void respond(String path, String json) {
    cluster.node(0).respond(path, json.replace('\'', '"'));
  }

  private void annHas(String fields) {
    respond(
        "/v1/accounts",
        "{'names':['ann'],'accounts':[{'name':'ann','role':'member',%s}]}".formatted(fields));
    respond("/v1/accounts/ann/limited", "{'limited':true,'rooms':[]}");
  }

  /** Returns what was sent to the paths with this ending, except in previews. */
  private List<String> sent(String end) {
    return cluster.node(0).requests().stream()
        .filter(request -> !request.method().equals("GET") && request.path().endsWith(end))
        .map(Request::body)
        .filter(body -> !body.contains("preview"))
        .toList();
  }

  private String listOption() {
    return out.toString().replaceFirst("(?s).*(--confirm-list=\\w+).*", "$1");
  }

  private void annWasAGuestInOps() throws IOException {
    write("users.json", "[{'id':'U1','name':'ann','is_restricted':true}]");
    write("channels.json", "[{'id':'C1','name':'ops','members':['U1']}]");
  }

  /** Version 0.11.0 has stored no people. */
  private void opsWasImported(String people) {
    respond("/v1/imports/", "{'room':'ops','known':true,'visible':true}");
    respond("/v1/imports/slack/people", people);
  }

  @Test
  void confirming_a_guest_of_an_old_import_doesnt_undo_a_removal() throws IOException {
    annWasAGuestInOps();
    opsWasImported("{}");
    annHas("'limited':true");

    assertThat(run("--dry-run")).as("%s", err).isZero();
    assertThat(run("--yes", listOption())).as("%s", err).isZero();
    assertThat(sent("/limited")).isEmpty();
    assertThat(out.toString()).contains("won't be added: ops").doesNotContain("every public room");
  }

  @Test
  void confirming_a_guest_of_an_old_import_doesnt_restore_a_lifted_limit() throws IOException {
    annWasAGuestInOps();
    opsWasImported("{}");
    annHas("'limited':false");

    assertThat(run("--yes", "--confirm=ann")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("--unlimited for: ann");
    assertThat(sent("/limited")).isEmpty();

    opsWasImported("{'newAccounts':['ann']}");
    assertThat(run("--yes", "--confirm=ann")).as("%s", err).isZero();
    assertThat(sent("/limited")).containsExactly("{}", "{\"rooms\":[\"ops\"]}");
  }

  @Test
  void a_guest_whom_the_first_import_left_unconfirmed_gets_limit_and_rooms() throws IOException {
    annWasAGuestInOps();
    annHas("'limited':false");
    respond("/v1/imports/slack/people", "{'first':true}");
    assertThat(run("--yes", "--unlimited=ann")).as("%s", err).isZero();

    opsWasImported(sent("/people").getFirst());
    assertThat(run("--yes", "--confirm=ann")).as("%s", err).isZero();
    assertThat(sent("/limited")).containsExactly("{}", "{\"rooms\":[\"ops\"]}");
  }

  @Test
  void readers_from_an_old_import_have_to_be_confirmed_first() throws IOException {
    write("channels.json", "[{'id':'C1','name':'ops','is_private':true,'members':['U1']}]");
    respond("/v1/imports/", "{'room':'ops','known':true,'visible':true,'otherReaders':true}");

    assertThat(run("--yes")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("private conversations: ann");
    assertThat(out.toString()).contains("may already have given").doesNotContain("--keep-readers");
    assertThat(changes()).isEmpty();
    assertThat(run("--yes", listOption())).as("%s", err).isZero();
  }

  @Test
  void the_printed_code_confirms_a_limited_account_with_the_same_real_name() throws IOException {
    write("users.json", "[{'id':'U1','name':'ann','real_name':'Ann Lee'}]");
    respond("/v1/imports/slack/people", "{'first':true}");
    annHas("'limited':true,'displayName':'Ann Lee'");

    assertThat(run("--yes")).isEqualTo(ExitCode.USAGE);
    assertThat(out.toString()).contains("--confirm-list=").doesNotContain("--confirm=");
    assertThat(run("--yes", listOption())).as("%s", err).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Ann", "Ann Old"})
  void a_deactivated_users_messages_need_the_same_real_name(String here) throws IOException {
    write("users.json", "[{'id':'U1','name':'ann','real_name':'Ann Old','deleted':true}]");
    annHas("'displayName':'" + here + "'");

    assertThat(run("--yes")).as("%s", err).isZero();
    assertThat(sent("/messages").getFirst().contains("\"account\":\"ann\""))
        .isEqualTo(here.equals("Ann Old"));
    assertThat(out.toString()).contains("ann (Ann Old) = ann");

    assertThat(run("--yes", "--account=ann=ann")).as("%s", err).isZero();
    assertThat(sent("/messages").getLast()).contains("\"account\":\"ann\"");
  }

  @Test
  void copying_a_deactivated_users_names_after_an_import_gains_no_messages() throws IOException {
    write("users.json", "[{'id':'U1','name':'ann','real_name':'Ann Old','deleted':true}]");
    annHas("'displayName':'Ann Old'");
    respond("/v1/imports/slack/people", "{'newAccounts':['ann']}");

    assertThat(run("--yes")).as("%s", err).isZero();
    assertThat(sent("/messages").getFirst()).doesNotContain("\"account\":\"ann\"");
  }

  @Test
  void an_import_needs_agreement() {
    assertThat(run()).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("add --yes");
    assertThat(changes()).isEmpty();

    assertThat(run("--yes")).as("%s", err).isZero();
    assertThat(out.toString()).endsWith("Imported 1 message.\n");
    assertThat(changes())
        .containsExactly(
            "/v1/imports/slack.C1", "/v1/imports/slack.C1/messages", "/v1/imports/slack.C1/end");
  }

  @Test
  void nobody_loses_old_messages_without_a_decision() {
    cluster.node(0).respond("/v1/policy", "{\"retention\":\"30d\"}");
    assertThat(run("--yes")).isEqualTo(ExitCode.USAGE);
    assertThat(out.toString()).contains("This chat keeps messages for 30 days, and 1 of these");
    assertThat(err.toString()).contains("--old-messages=keep");
    assertThat(changes()).isEmpty();

    assertThat(run("--yes", "--old-messages=keep")).as("%s", err).isZero();
    assertThat(cluster.node(0).requests())
        .anyMatch(request -> request.body().contains("\"retention\":\"forever\""));
  }

  @Test
  void messages_that_a_retried_request_finds_count_as_imported() {
    cluster.node(0).respond("/v1/imports/slack.C1/messages", "{\"added\":0,\"known\":1}");

    assertThat(run("--yes")).as("%s", err).isZero();
    assertThat(out.toString()).contains("1  imported\n         0  already here");
  }

  @Test
  void the_numbers_add_up_when_an_import_stops() {
    cluster.node(0).refuse("/v1/imports/slack.C1/messages", "not-allowed", "No.");

    assertThat(run("--yes")).isEqualTo(ExitCode.REJECTED);
    assertThat(out.toString())
        .contains("1  in the export\n         0  imported\n         1  not confirmed");
    assertThat(err.toString()).contains("import again");
  }

  @Test
  void a_private_room_never_asks_for_the_name_general() throws IOException {
    Files.writeString(
        folder.resolve("groups.json"),
        "[{\"id\":\"G1\",\"name\":\"general\",\"members\":[\"U1\"]}]");
    cluster.node(0).respond("/v1/imports/slack.G1", "{\"room\":\"general-private\"}");

    assertThat(run("--yes", "--confirm=ann")).as("%s", err).isZero();
    assertThat(cluster.node(0).requests())
        .filteredOn(request -> request.path().equals("/v1/imports/slack.G1"))
        .hasSize(2)
        .allMatch(request -> request.body().contains("\"room\":\"general-private\""));
  }

  @Test
  void a_room_with_other_readers_needs_a_decision() throws IOException {
    Files.move(folder.resolve("channels.json"), folder.resolve("groups.json"));
    cluster
        .node(0)
        .respond(
            "/v1/imports/",
            "{\"room\":\"ops\",\"known\":true,\"visible\":true,\"otherReaders\":true}");
    cluster
        .node(0)
        .respond("/v1/imports/slack.C1/messages", "{\"missing\":[\"slack.C1.1355517523.000005\"]}");

    assertThat(run("--yes", "--account=ann=")).as("%s", err).isZero();
    assertThat(out.toString())
        .contains("1  left out: messages of rooms that have other readers", "--keep-readers=ops");
    assertThat(changes()).containsExactly("/v1/imports/slack/people");

    assertThat(run("--yes", "--keep-readers=ops")).as("%s", err).isZero();
    assertThat(changes()).contains("/v1/imports/slack.C1/messages");
  }

  @Test
  void a_dry_run_warns_of_new_readers_and_of_the_limit_of_rooms() {
    cluster.node(0).respond("/v1/accounts", "{\"names\":[\"ann\",\"zed\"],\"next\":null}");
    cluster.node(0).respond("/v1/policy", "{\"guests\":\"allow\",\"rooms.max\":2}");

    assertThat(run("--dry-run")).as("%s", err).isZero();
    assertThat(out.toString()).contains("guests=deny", "of the export: zed", "rooms.max (2)");
  }

  @Test
  void a_misspelt_team_or_room_is_reported() {
    assertThat(run("--public-team=slak")).isEqualTo(ExitCode.USAGE);
    assertThat(run("--keep-readers=opps")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("no public channels in slak", "has no room opps");
  }

  @Test
  void a_misspelt_account_is_reported() {
    assertThat(run("--account", "ann=nobody")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("there is no nobody");
    assertThat(run("--confirm=ann,anne")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("has the account anne");
  }

  @Test
  void messages_that_are_older_than_those_of_an_earlier_import_need_an_option() throws IOException {
    write("ops/2012-12-15.json", "[{'user':'U1','text':'late','ts':'1355600000.000001'}]");
    respond("/v1/imports/", "{'room':'ops','known':true,'visible':true}");
    String messages = "/v1/imports/slack.C1/messages";

    respond(messages, "{'missing':['slack.C1.1355600000.000001'],'newestAt':1355517523000}");
    assertThat(run("--dry-run")).as("%s", err).isZero();
    assertThat(out.toString()).doesNotContain("older than");

    respond(messages, "{'missing':['slack.C1.1355517523.000005'],'newestAt':1355600000000}");
    assertThat(run("--yes")).as("%s", err).isZero();
    assertThat(out.toString()).contains("#ops: 1 message", "--append-older", "start over");
    assertThat(changes()).isEmpty();

    assertThat(run("--yes", "--append-older")).as("%s", err).isZero();
    assertThat(changes()).contains(messages);
  }
}
