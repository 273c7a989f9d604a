package dchat.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.http.SsoTest;
import dchat.sim.Situations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * In random histories, credentials work exactly as long as they should. With a provider, somebody
 * whose access has ended has no credential that reads, and the admin token can always get an owner
 * back in.
 */
@Tag("gate")
@Tag("search")
class AccessModelTest extends SsoTest {
  private static final int SEEDS = 20;
  private static final int SEEDS_WITH_PROVIDER = 10;
  private static final int SEEDS_WITH_PAGING = 3;

  private static final String SITUATIONS =
      """
      SESSION idle; SESSION expired; SESSION displaced; SESSION taken over; SESSION repeated
      SESSION banned; SESSION deactivated; SESSION deleted; SESSION reset; SESSION stopped
      a late command with a PASSWORD; a late command with a SESSION
      sign in: no code; sign in: used code; sign in: old recovery code; sign in: too many codes
      sign in: passwords off; sign in: PASSWORD holder deactivated; enrol at sign-in: ok
      turn off: required; remove a factor: own; renew codes: another session's request
      approve a device: expired; approve a device: used; approve a device: as BOT
      register: INVITATION expired; register: INVITATION used; register: INVITATION maker demoted
      reset: RESET expired; reset: RESET of another role; reset: RESET maker banned
      allow a reset: of MODERATOR; restrict: of MODERATOR; set a role: last owner
      renew a bot: a person; renew a bot: itself; call: HOOK renewed; call: HOOK maker muted
      limit: of MODERATOR; lift a limit: ok; set a role: limited; post: limited
      sign in: PASSWORD holder limited
      """;

  static LongStream seedsWithProvider() {
    return seeds(SEEDS_WITH_PROVIDER);
  }

  private static LongStream seeds(int usual) {
    long first = Long.getLong("dchat.access.first", 1);
    return LongStream.range(first, first + Long.getLong("dchat.access.seeds", usual));
  }

  @Test
  @Timeout(3_600)
  void every_response_is_predicted_without_single_sign_on() throws Exception {
    search(SEEDS, AccessRun::play, SITUATIONS);
  }

  @Test
  @Timeout(3_600)
  void so_are_those_about_pages() throws Exception {
    search(
        SEEDS_WITH_PAGING,
        AccessRun::playWithPaging,
        """
        turn paging on: as MEMBER; turn paging on: as BOT; turn paging off: as MEMBER
        take a page: ok; take a page: a bot; take a page: muted; take a page with a limit: ok
        take a page with a limit: not called; take a page with a limit: not in the room
        """);
  }

  private void search(int seeds, Consumer<AccessRun> player, String wanted) throws Exception {
    var situations = new Situations();
    Path folders = folder;
    for (long seed : seeds(seeds).toArray()) {
      folder = Files.createTempDirectory(folders, "node");
      try (var fresh = new AccessNode(this)) {
        player.accept(new AccessRun(seed, fresh, situations));
      }
    }
    situations.require("dchat.access.", wanted);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seedsWithProvider")
  @Timeout(600)
  void a_history(long seed) throws Exception {
    restart(
        """
        hooks.allowed-targets = ["%s"]
        limits.commands-at-once = 10000
        """
            .formatted(provider.issuer()));
    policy("sessions", "many");
    policy("sso.owners", "admins");
    node.apply(new CleanUp().encoded());
    try (var history = new AccessHistory(this, seed)) {
      history.play();
      long now = node.nowMillis;
      start("limits.commands-at-once = 10000");
      // A new fixture has the first moment again, whose codes are used up.
      node.nowMillis = now;
      node.logMillis = now;
      history.recoverEverybody();

      assertThat(history.findings())
          .withFailMessage("seed %d: %s%n%s", seed, history.findings(), history)
          .isEmpty();
    }
  }
}
