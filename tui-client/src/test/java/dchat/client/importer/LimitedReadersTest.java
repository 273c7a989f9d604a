package dchat.client.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.importer.exports.Export;
import dchat.client.importer.exports.KnownPeople;
import dchat.client.importer.exports.Readers;
import dchat.client.importer.exports.Room;
import dchat.client.importer.exports.Spool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads random exports for a cluster in which random accounts are limited. */
@Tag("gate")
class LimitedReadersTest {
  private static final int SEEDS = Integer.getInteger("dchat.import.seeds", 120);

  @TempDir private Path folder;

  @Test
  void a_limited_account_gets_only_channels_that_it_had_joined() throws IOException {
    int memberships = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      var chat = new RandomChat(seed, true);
      List<String> limited = RandomChat.ACCOUNTS.stream().filter(name -> chat.chance(40)).toList();
      for (Room room : read(RandomExport.write(chat, folder), RandomChat.ACCOUNTS, limited)) {
        List<String> members = membersAmong(room, limited).orElse(List.of());
        assertThat(members)
            .as("seed %d, %s", seed, room)
            .allMatch(name -> chat.hadJoined(name, room.topic()));
        memberships += members.size();
      }
    }
    assertThat(memberships).isGreaterThan(SEEDS / 2);
  }

  @Test
  void colleagues_get_the_same_rooms_with_and_without_limited_accounts() throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      var chat = new RandomChat(seed, true);
      // A user who is called like two accounts gets the one with the login name, limited or not.
      List<String> limited =
          RandomChat.ACCOUNTS.stream()
              .filter(name -> chat.chance(60) && !chat.competesWithAnother(name))
              .toList();
      List<String> staff =
          RandomChat.ACCOUNTS.stream().filter(name -> !limited.contains(name)).toList();
      Path export = RandomExport.write(chat, folder);

      assertThat(read(export, RandomChat.ACCOUNTS, limited))
          .as("seed %d", seed)
          .map(room -> membersAmong(room, staff))
          .isEqualTo(read(export, staff, List.of()).stream().map(Room::members).toList());
    }
  }

  private static Optional<List<String>> membersAmong(Room room, List<String> accounts) {
    return room.members().map(all -> all.stream().filter(accounts::contains).toList());
  }

  private static List<Room> read(Path export, List<String> accounts, List<String> limited)
      throws IOException {
    var people = KnownPeople.confirmed(accounts, Map.of());
    var readers = new Readers(people, false, Set.of(), limited::contains, Set.of());
    try (Spool spool = new Spool()) {
      Export.open(export, people, readers, spool, Optional.empty()).close();
      return spool.rooms().stream().map(Spool.Contents::room).toList();
    }
  }
}
