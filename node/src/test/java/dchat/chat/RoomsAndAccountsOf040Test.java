package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.AccountCommand.Register;
import dchat.chat.command.AccountCommand.RegisterFrom;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.RoomCommand.ChangeRoom;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While nodes of 0.4.0 may apply the log, its entries have the effect that they have there. */
class RoomsAndAccountsOf040Test {
  @TempDir private Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node, LogCommand.VERIFIED_REPLICAS);
    people.join("olga");
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void an_invitation_is_used_up_only_if_it_is_needed() {
    people.accepted(new Invite(people.by("olga"), "once", 1, 1_000_000));
    assertThat(register("ann")).isEqualTo("ok");

    people.accepted(new ChangePolicy(people.by("olga"), Map.of("registration", "invite")));
    assertThat(register("bob")).isEqualTo("ok");
    assertThat(register("eve")).isEqualTo("invitation-invalid");
  }

  private String register(String name) {
    return people.answer(
        new RegisterFrom(
            new Register(people.id(), name, "phc"),
            Optional.of("once"),
            "10.0.0.3",
            Optional.empty()));
  }

  @Test
  void a_member_keeps_messages_longer_than_the_policy() {
    people.join("ann");
    people.accepted(new ChangePolicy(people.by("olga"), Map.of("retention", "90d")));
    people.accepted(people.create("ann", "own"));

    var forever =
        new ChangeRoom(
            people.by("ann"),
            "own",
            Optional.empty(),
            OptionalInt.empty(),
            Optional.of("forever"),
            Optional.empty());
    assertThat(people.answer(forever)).isEqualTo("ok");
  }
}
