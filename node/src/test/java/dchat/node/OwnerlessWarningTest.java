package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.moderation.Moderation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnerlessWarningTest {
  private static Optional<Policy> registration(String value) {
    return Optional.of(Policy.DEFAULT.with(Map.of("registration", value)));
  }

  private static List<String> warnings(Optional<Policy> policy, Map<Long, Role> roles) {
    List<String> log = new ArrayList<>();
    var moderation = new Moderation(policy, roles, Map.of());
    var warning = new OwnerlessWarning("chat.example.org", () -> moderation, log::add);
    warning.run();
    warning.run();
    return log;
  }

  @Test
  void it_warns_once_if_anyone_can_register_the_first_account() {
    assertThat(warnings(registration("open"), Map.of()))
        .singleElement()
        .asString()
        .contains("chat.example.org", "registration=invite");
  }

  @Test
  void it_is_silent_if_the_chat_has_an_owner_or_needs_an_invitation() {
    assertThat(warnings(registration("open"), Map.of(7L, Role.OWNER))).isEmpty();
    assertThat(warnings(registration("invite"), Map.of())).isEmpty();
  }

  @Test
  void it_waits_for_the_first_policy() {
    assertThat(warnings(Optional.empty(), Map.of())).isEmpty();
  }
}
