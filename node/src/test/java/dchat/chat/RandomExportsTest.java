package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.account.Account;
import dchat.chat.command.AsMember;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.conversation.Visibility;
import dchat.export.Exported;
import dchat.raft.log.LogEntry;
import dchat.storage.Statements;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports the chats of random logs. {@code -Ddchat.export.seeds=100} tries more of them. */
@Tag("gate")
@Tag("heavy")
class RandomExportsTest {
  private static final int SEEDS = Integer.getInteger("dchat.export.seeds", 6);
  private static final int ENTRIES = 700;
  private static final String MESSAGES =
      " FROM chat_event WHERE type = 'chat' AND text IS NOT NULL";

  private static final String DESCRIPTION =
      """
      SELECT log_index || ' ' || text || ' [' || coalesce((
        SELECT string_agg(lower(hex(p.bytes)), ', ' ORDER BY f.place)
        FROM chat_file f JOIN chat_file_part p ON p.file = f.log_index AND p.number >= 0
        WHERE f.message = chat_event.log_index), '') || ']'\
      """;

  @TempDir Path folder;

  @Test
  void mattermost_accepts_the_export_and_everybody_reads_the_same_as_before() throws Exception {
    Set<String> differences = new TreeSet<>();
    List<String> wanted =
        List.of(
            "private-periods",
            "messages-in-deleted-rooms",
            "former-authors",
            "moved-times",
            "pages",
            "limited-accounts");
    // Each new command changes the random logs, so a rare case may need more seeds.
    for (int seed = 0; seed < (differences.containsAll(wanted) ? SEEDS : 5 * SEEDS); seed++) {
      try (var chat = new ChatFixture(folder.resolve("node" + seed))) {
        fill(chat, seed);
        Path backup = Exported.backUp(chat, folder.resolve(seed + ".backup"));
        Exported export = Exported.of(backup, folder.resolve(seed + ".zip"));
        compare(chat, export, "seed " + seed);
        export.json("manifest.json").get("leftOut").fieldNames().forEachRemaining(differences::add);
        export.json("manifest.json").get("changed").fieldNames().forEachRemaining(differences::add);
      }
    }
    assertThat(differences).containsAll(wanted);
  }

  private static void fill(ChatFixture chat, int seed) throws Exception {
    var log = new RandomLog(new Random(seed), chat);
    if (seed % 3 == 1) {
      log.useFormat(LogCommand.LATEST_FORMAT);
    } else if (seed % 3 == 2) {
      log.focusOnPages();
    }
    log.focusOn(List.of(AsMember.class, AsMember.class, InThread.class, ChangeRoom.class), 8);
    while (log.entries.size() < ENTRIES) {
      log.append();
    }
    // An export completes the erasures that are under way.
    LogEntry last = log.entries.getLast();
    byte[] cleanUp = new CleanUp(LogCommand.LATEST_FORMAT, 0).encoded();
    for (int i = 1; i <= 100 && !chat.rows("chat_erasure").isEmpty(); i++) {
      chat.apply(
          List.of(
              new LogEntry(
                  last.index() + i,
                  last.term(),
                  last.timestampMillis(),
                  LogEntry.Kind.COMMAND,
                  cleanUp)));
    }
    assertThat(chat.rows("chat_erasure")).as("seed %d", seed).isEmpty();
  }

  private static void compare(ChatFixture chat, Exported export, String seed) throws Exception {
    try (Statements sql = Statements.open(chat.data().chat().reader())) {
      for (Account account : chat.chat.accounts().beginningWith("").toList()) {
        String name = account.name().toLowerCase(Locale.ROOT);
        // Messages without a conversation are from rooms that early releases have deleted.
        String readable =
            DESCRIPTION
                + MESSAGES
                + " AND conversation IS NOT NULL AND "
                + Visibility.readableBy("" + account.id());
        List<String> before = sql.list(readable, row -> row.getString(1));
        List<String> after =
            export.readBy(name).stream().map(post -> describe(export, post)).toList();
        assertThat(after.stream().filter(one -> !before.contains(one)))
            .as("%s, gained by %s", seed, name)
            .isEmpty();
        assertThat(before.stream().filter(one -> !after.contains(one)))
            .as("%s, lost by %s", seed, name)
            .isEmpty();
        assertThat(after).as(seed).hasSameSizeAs(before);
        if (chat.chat.view().moderation().isDeactivated(account.id())) {
          assertThat(export.user(name).has("delete_at")).as("%s, %s", seed, name).isTrue();
        }
      }
      assertThat(export.all("user")).as(seed).allMatch(user -> user.get("teams").size() == 1);
      assertThat(export.all("direct_channel"))
          .as(seed)
          .allMatch(direct -> direct.get("members").equals(direct.get("shown_by")));
      // Former authors follow the accounts.
      assertThat(export.all("user").stream().skip(chat.chat.accounts().beginningWith("").count()))
          .as(seed)
          .hasSize((int) export.count("changed/former-authors"))
          .allMatch(user -> user.has("delete_at") && channels(user).equals(List.of("no-rooms")));
      assertThat(export.posts()).as(seed).hasSize((int) export.count("exported/messages"));
      assertThat(export.posts().size() + export.count("leftOut/messages-in-deleted-rooms"))
          .as(seed)
          .isEqualTo(sql.first("SELECT count(*)" + MESSAGES, row -> row.getLong(1)).orElseThrow());
    }
  }

  private static List<String> channels(JsonNode user) {
    return user.at("/teams/0/channels").findValuesAsText("name");
  }

  private static String describe(Exported export, Exported.Post post) {
    List<String> files = export.filesOf(post).stream().map(HexFormat.of()::formatHex).toList();
    return post.index() + " " + post.text() + " " + files;
  }
}
